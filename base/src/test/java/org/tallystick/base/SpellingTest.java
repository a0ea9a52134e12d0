package org.tallystick.base;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SpellingTest {
    private static final List<String> KNOWN = List.of(
            "symbol", "price", "stop_price", "maker_fee_ppm", "taker_fee_ppm", "initial_ppm", "multiplier", "max_qty");

    @ParameterizedTest
    @CsvSource({
        "taker_fee,taker_fee_ppm",
        "Taker Fee (bps),taker_fee_ppm",
        "fee_taker,taker_fee_ppm",
        "takerfee,taker_fee_ppm",
        "makerFee,maker_fee_ppm",
        "initial_margin,initial_ppm",
        "contract_multiplier,multiplier",
        "maximum_quantity,max_qty",
        "StopPx,stop_price",
        "prcie,price",
        "comment,",
        "'',"
    })
    void shouldFindTheNearestName(String typed, String nearest) {
        assertEquals(nearest, Spelling.nearest(typed, KNOWN).orElse(null));
    }
}
