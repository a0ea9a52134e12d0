package org.tallystick.codecs.clearing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.tallystick.codecs.entry.ClearedInstrumentDefinitionDecoder;
import org.tallystick.codecs.entry.ClearedInstrumentDefinitionEncoder;
import org.tallystick.codecs.types.ClearingKind;

/** Clearing parameters are written as the generated codecs read them. */
final class ClearingTermsTest {
    private static final int GROUP = ClearedInstrumentDefinitionEncoder.BLOCK_LENGTH;
    private static final List<ClearingTerms.Tier> TIERS =
            List.of(new ClearingTerms.Tier(0, 20, 10), new ClearingTerms.Tier(1L << 40, 40, 30));

    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[512]);

    private static ClearingTerms perpetual(String multiplier) {
        return new ClearingTerms(
                ClearingKind.PERPETUAL, 9, ClearingTerms.ABSENT, new BigDecimal(multiplier), -1, 2, TIERS, 3, 4, 5);
    }

    private ClearedInstrumentDefinitionDecoder written(ClearingTerms terms) {
        int end = terms.write(
                new ClearedInstrumentDefinitionEncoder().wrap(buffer, 0).clearing(), GROUP);
        assertEquals(GROUP + terms.groupLength(), end);
        return new ClearedInstrumentDefinitionDecoder()
                .wrap(buffer, 0, GROUP, ClearedInstrumentDefinitionDecoder.SCHEMA_VERSION);
    }

    @Test
    void shouldBeReadAsTheyWereWritten() {
        for (ClearingTerms terms :
                List.of(perpetual("0.025"), perpetual("1").withMarkInterval(7), ClearingTerms.spot(8, 9, 1, 2))) {
            assertEquals(terms, ClearingTerms.read(written(terms).clearing(), GROUP));
        }
    }

    @Test
    void shouldWriteTheTiersAsTheGroupOfTheSchema() {
        List<ClearingTerms.Tier> found = new ArrayList<>();
        written(perpetual("1"))
                .tiers()
                .forEach(tier ->
                        found.add(new ClearingTerms.Tier(tier.fromValue(), tier.initialPpm(), tier.maintenancePpm())));

        assertEquals(TIERS, found);
        assertFalse(written(ClearingTerms.spot(8, 9, 1, 2)).tiers().hasNext());
    }

    @Test
    void shouldWriteAMultiplierWithAnExponentAsItsDigits() {
        assertEquals(1_000, written(perpetual("1E+3")).clearing().multiplier());
        assertEquals(0, written(perpetual("1E+3")).clearing().multiplierDecimals());
        assertThrows(ArithmeticException.class, () -> written(perpetual("1E+19")));
    }
}
