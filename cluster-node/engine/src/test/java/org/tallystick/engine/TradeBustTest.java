package org.tallystick.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.tallystick.engine.EngineFixture.INSTRUMENT;
import static org.tallystick.engine.EngineScenario.values;

import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.types.ClockMode;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.TimeInForce;
import org.tallystick.engine.reference.ReferenceExchange;

/** The window of trades that can be busted. */
class TradeBustTest {
    private static final long FIRST_ID = ReferenceExchange.firstId(3);

    private final EngineScenario scenario = new EngineScenario(ClockMode.LOG);
    private final EngineFixture log = scenario.log;

    private void bust(long number) {
        log.command("TradeBustRequest", "instrumentId", INSTRUMENT, "tradeId", FIRST_ID + number);
    }

    @Test
    @Tag("slow")
    void shouldKeepTheNewestTradesAlsoInASnapshot() {
        log.rulesVersion = 3;
        log.open().order(1, Side.BUY, 1_000, Long.MAX_VALUE / 2, TimeInForce.GTC);
        int trades = MessageLimits.MAX_RECENT_TRADES + 100;
        for (int i = 0; i < trades; i++) {
            log.order(2, Side.SELL, 1_000, i + 1, TimeInForce.IOC);
        }
        bust(200);
        scenario.skip();
        EngineOutput restored = scenario.output.restored(5);
        int cut = log.log.size();

        LongStream.of(99, 100, 200, trades - 1, trades).forEach(this::bust);

        List<String> events = scenario.fullEvents();
        assertEquals(List.of("101", String.valueOf(trades)), values(events, "TradeBusted", "quantity"));
        assertEquals(
                List.of("UNKNOWN_TRADE", "ALREADY_BUSTED", "UNKNOWN_TRADE"),
                values(events, "CommandRejected", "reason"));
        assertEquals(List.of("BUY", "SELL", "BUY", "SELL"), values(scenario.fullReports(1), "TradeBustReport", "side"));
        log.log.subList(cut, log.log.size()).forEach(input -> input.apply(restored.engine));
        assertEquals(scenario.stateHash(), restored.engine.stateHash());
    }
}
