package org.tallystick.node.consensus;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ClockRuleTest {
    private static final long LOG_NS = TimeUnit.DAYS.toNanos(20_000);
    private static final long DAY_NS = TimeUnit.DAYS.toNanos(1);
    private static final ClockRule RULE = ClockRule.DEFAULT;

    /** Clocks are days after the log's last time. */
    @ParameterizedTest
    @CsvSource({
        "3, 0 0 365,     PLAUSIBLE PLAUSIBLE OUTVOTED",
        "3, 0 0 -1,      PLAUSIBLE PLAUSIBLE OUTVOTED",
        "3, 0 2,         PLAUSIBLE DISPUTED",
        "3, 2 -1,        PLAUSIBLE DISPUTED",
        "3, 0 2 2,       OUTVOTED PLAUSIBLE PLAUSIBLE",
        "3, 0 365 365,   PLAUSIBLE NEEDS_CONSENT NEEDS_CONSENT",
        "3, 30 31 31,    OUTVOTED NEEDS_CONSENT NEEDS_CONSENT",
        "3, -9 60 60,    OUTVOTED NEEDS_CONSENT NEEDS_CONSENT",
        "3, -365 -365 0, PLAUSIBLE PLAUSIBLE OUTVOTED",
        "3, 1 2 3,       PLAUSIBLE DISPUTED DISPUTED",
        "5, 0 2 2,       PLAUSIBLE DISPUTED DISPUTED",
        "1, 30,          PLAUSIBLE",
        "1, 31,          NEEDS_CONSENT",
        "1, -365,        PLAUSIBLE"
    })
    void shouldJudgeEachClock(int members, String days, String findings) {
        List<ClockRule.Reading> all = Stream.of(days.split(" "))
                .map(day -> LOG_NS + Long.parseLong(day) * DAY_NS)
                .map(clock -> new ClockRule.Reading(clock, RULE.needsConsent(clock, LOG_NS, ClockRule.NO_TIME)))
                .toList();
        StringJoiner found = new StringJoiner(" ");
        for (ClockRule.Reading own : all) {
            List<ClockRule.Reading> peers = new ArrayList<>(all);
            peers.remove(own);
            found.add(RULE.judge(members, own, peers, LOG_NS).finding().name());
        }
        assertEquals(findings, found.toString());
    }

    @Test
    void shouldBindAConsentToOneGap() {
        long acceptedNs = LOG_NS + 60 * DAY_NS;
        assertFalse(RULE.needsConsent(acceptedNs + DAY_NS, LOG_NS, acceptedNs));
        assertTrue(RULE.needsConsent(acceptedNs + 2 * DAY_NS, LOG_NS, acceptedNs));
        assertTrue(new ClockRule(0, DAY_NS / 24).needsConsent(acceptedNs + DAY_NS, acceptedNs, acceptedNs));
    }
}
