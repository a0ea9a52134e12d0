package org.tallystick.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.schema.OperatorCommand;
import org.tallystick.codecs.types.ClockMode;
import org.tallystick.codecs.types.LimitKind;
import org.tallystick.codecs.types.TradingPhase;
import org.tallystick.engine.request.Owner;
import org.tallystick.engine.request.Step;

/** Limits and calendars are rejected one past their capacity, and accepted again once there is free space. */
class ControlBoundsTest {
    private static final long ABSENT = Long.MIN_VALUE;
    private static final long LATER_NS = 2 * EngineFixture.START_NS;
    private static final int INSTRUMENTS = 512;
    private static final String REFUSED = "CommandRejected BOUND_REACHED";

    private final EngineScenario scenario = new EngineScenario(ClockMode.LOG);
    private final EngineFixture log = scenario.log;

    @BeforeEach
    void followTheNewestRules() {
        log.rulesVersion = MessageLimits.MAX_RULES_VERSION;
    }

    private List<String> refusals() {
        return scenario.events().stream()
                .filter(event -> event.contains("Rejected") || event.contains("Refused"))
                .toList();
    }

    @Test
    void shouldBoundTheOwnersAndInstrumentsWithLimits() {
        log.maxInstruments = INSTRUMENTS + 1;
        log.open();
        for (int id = 2; id <= INSTRUMENTS + 1; id++) {
            log.instrument(id, "I" + id);
        }
        for (int set = 0; set < MessageLimits.MAX_LIMIT_SETS; set++) {
            int accountId = 2 + set / INSTRUMENTS;
            if (set % INSTRUMENTS == 0) {
                log.account(accountId, "A" + accountId);
            }
            limit(accountId, 2 + set % INSTRUMENTS, 5);
        }
        limit(2, 2, 6);
        assertEquals(List.of(), refusals());

        limit(2, 1, 5);
        assertEquals(List.of(REFUSED), refusals());

        limit(2, 2, ABSENT);
        limit(2, 1, 5);
        assertEquals(List.of(), refusals());
        assertEquals(scenario.stateHash(), scenario.output.restored(3).engine.stateHash());
    }

    private void limit(int accountId, int instrumentId, long value) {
        OperatorCommand limit = OperatorCommand.of("LimitRequest")
                .set("participantId", 1)
                .set("accountId", accountId)
                .set("instrumentId", instrumentId)
                .set("limitKind", LimitKind.ORDER_VALUE.value());
        log.command(value == ABSENT ? limit : limit.set("limitValue", value));
    }

    @Test
    void shouldBoundTheCalendars() {
        log.open();
        for (int i = 0; i < MessageLimits.MAX_CALENDARS; i++) {
            addSteps("c" + i, LATER_NS, 1);
        }
        assertEquals(List.of(), refusals());

        addSteps("more", LATER_NS, 1);
        assertEquals(List.of(REFUSED), refusals());

        log.calendar("c0", ABSENT, List.of());
        addSteps("more", LATER_NS, 1);
        assertEquals(List.of(), refusals());
    }

    @Test
    void shouldBoundTheStepsOfAllCalendarsTogether() {
        int each = MessageLimits.MAX_STEPS_PER_MESSAGE;
        log.open();
        for (int i = 0; i < MessageLimits.MAX_CALENDAR_STEPS / each; i++) {
            addSteps("c" + i % 100, LATER_NS + (long) i * each, each);
        }
        assertEquals(List.of(), refusals());

        addSteps("more", LATER_NS, 1);
        assertEquals(List.of(REFUSED), refusals());

        log.calendar("c0", ABSENT, List.of());
        addSteps("more", LATER_NS, 1);
        assertEquals(List.of(), refusals());
        assertEquals(scenario.stateHash(), scenario.output.restored(3).engine.stateHash());
    }

    private void addSteps(String calendar, long fromNs, int count) {
        log.calendar(
                calendar,
                fromNs,
                LongStream.range(fromNs, fromNs + count)
                        .mapToObj(timeNs -> new Step(timeNs, Owner.NO_ID, TradingPhase.CLOSED))
                        .toList());
    }
}
