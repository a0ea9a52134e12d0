package org.tallystick.codecs.clearing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.tallystick.codecs.clearing.ClearingTerms.ABSENT;
import static org.tallystick.codecs.clearing.SettlementTerms.NONE;

import java.util.Objects;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tallystick.codecs.events.SettlementTermsSetDecoder;
import org.tallystick.codecs.events.SettlementTermsSetEncoder;

final class SettlementTermsTest {
    @Test
    void shouldGiveOnlyAPerpetualAFundingPeriod() {
        assertEquals(new SettlementTerms(5_000, 28_800_000, ABSENT, ABSENT), SettlementTerms.defaults(true));
        assertEquals(new SettlementTerms(5_000, ABSENT, ABSENT, ABSENT), SettlementTerms.defaults(false));
    }

    @Test
    void shouldAmendAnUpgradedDerivativeOneTermAtATime() {
        assertEquals(new SettlementTerms(0, ABSENT, ABSENT, ABSENT), NONE.withFee(0));
        assertEquals(
                new SettlementTerms(5_000, ABSENT, ABSENT, ABSENT),
                NONE.withFee(7).withFee(ABSENT));
        assertEquals(new SettlementTerms(ABSENT, 28_800_000, 1_000, ABSENT), NONE.withFunding(ABSENT, 1_000));
        assertEquals(new SettlementTerms(ABSENT, ABSENT, ABSENT, -3), NONE.withBasis(-3));
        assertEquals(NONE, NONE.withBasis(-3).withBasis(0));
    }

    @Test
    void shouldKeepOmittedFundingTermsAndEndTheScheduleAtZero() {
        SettlementTerms terms = new SettlementTerms(7, 8_000, 2_000, ABSENT);

        assertEquals(terms, terms.withFunding(ABSENT, ABSENT));
        assertEquals(new SettlementTerms(7, 9_000, 2_000, ABSENT), terms.withFunding(9_000, ABSENT));
        assertEquals(new SettlementTerms(7, 8_000, ABSENT, ABSENT), terms.withFunding(ABSENT, 0));
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            # fee,   period, interval, basis, perpetual, future
                   ,     ,     ,        , true,  true
                  0,     ,     ,        , true,  true
                 -1,     ,     ,        , false, false
            1000001,     ,     ,        , false, false
                   , 1000, 1000,        , true,  false
                   ,  999,     ,        , false, false
                   , 1000,  999,        , false, false
                   ,     , 1000,        , false, false
                   ,     ,     , -500000, false, true
                   ,     ,     ,  500001, false, false
            """)
    void shouldKnowWhatEachKindCanHave(
            Integer fee, Integer period, Integer interval, Integer basis, boolean fitsPerpetual, boolean fitsFuture) {
        SettlementTerms terms =
                new SettlementTerms(orAbsent(fee), orAbsent(period), orAbsent(interval), orAbsent(basis));

        assertEquals(fitsPerpetual, terms.isValid(true));
        assertEquals(fitsFuture, terms.isValid(false));
    }

    private static int orAbsent(Integer value) {
        return Objects.requireNonNullElse(value, ABSENT);
    }

    @Test
    void shouldReadAnEvent() {
        UnsafeBuffer buffer = new UnsafeBuffer(new byte[SettlementTermsSetEncoder.BLOCK_LENGTH]);
        new SettlementTermsSetEncoder()
                .wrap(buffer, 0)
                .liquidationFeePpm(7)
                .fundingPeriodMs(8_000)
                .fundingIntervalMs(2_000)
                .basisPpm(SettlementTermsSetEncoder.basisPpmNullValue());

        assertEquals(
                new SettlementTerms(7, 8_000, 2_000, ABSENT),
                SettlementTerms.read(new SettlementTermsSetDecoder()
                        .wrap(buffer, 0, buffer.capacity(), SettlementTermsSetDecoder.SCHEMA_VERSION)));
    }
}
