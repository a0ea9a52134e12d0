package org.tallystick.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.tallystick.engine.EngineScenario.values;

import java.util.ArrayList;
import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.entry.MessageHeaderDecoder;
import org.tallystick.codecs.entry.ReportNumberDecoder;
import org.tallystick.codecs.entry.RequestEchoDecoder;
import org.tallystick.codecs.schema.WireSchema;
import org.tallystick.codecs.types.ClockMode;
import org.tallystick.codecs.types.ListKind;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.TimeInForce;

/** A session keeps the sequence numbers of a gateway's own protocol. */
class SessionNotesTest {
    private static final long NO_MARK = Long.MIN_VALUE;
    private static final int HEADER = MessageHeaderDecoder.ENCODED_LENGTH;

    private final EngineScenario scenario = new EngineScenario(ClockMode.LOG);
    private final EngineFixture log = scenario.log;

    @BeforeEach
    void open() {
        log.rulesVersion = 3;
        log.open();
        scenario.skip();
    }

    private EngineFixture buy(long clOrdId) {
        return log.order(1, 1, clOrdId, Side.BUY, 100, 1, TimeInForce.DAY);
    }

    /** The first number of each report that has one, with the request that it echoes. */
    private List<String> numbers() {
        scenario.apply();
        List<String> numbers = new ArrayList<>();
        UnsafeBuffer view = new UnsafeBuffer(0, 0);
        for (long seq = 1; scenario.engine.pollReport(1, seq, view); seq++) {
            int templateId = new MessageHeaderDecoder().wrap(view, 0).templateId();
            int at = WireSchema.orderEntry().message(templateId).length(view, 0);
            if (at < view.capacity()) {
                ReportNumberDecoder number =
                        new ReportNumberDecoder().wrapAndApplyHeader(view, at, new MessageHeaderDecoder());
                String echo = "";
                if (at + HEADER + ReportNumberDecoder.BLOCK_LENGTH < view.capacity()) {
                    echo = " "
                            + new RequestEchoDecoder()
                                    .wrapAndApplyHeader(view, number.limit(), new MessageHeaderDecoder())
                                    .requestText();
                }
                numbers.add(number.number() + echo);
            }
        }
        return numbers;
    }

    @Test
    void shouldNumberReportsAndNotesFromTheFirstNoteOn() {
        buy(1).note(0, false, NO_MARK).note(1, false, NO_MARK);
        buy(2).note(5, false, NO_MARK).list(ListKind.INSTRUMENTS, same -> {});
        log.numbered(7, "cancel").cancel(1, 1, 2).note(1, true, NO_MARK);
        buy(3);

        assertEquals(List.of("1", "1", "2", "3", "8 cancel", "1", "2"), numbers());
        scenario.assertSameFromAnySnapshot();
    }

    @Test
    void shouldKeepTheNumberOfARequestThatWasRefused() {
        log.note(0, false, NO_MARK).numbered(4, "late").cancel(1, 1, 99).note(0, false, NO_MARK);

        assertEquals(List.of("0", "4"), values(scenario.fullReports(1), "NoteReport", "requestNumber"));
        scenario.assertSameFromAnySnapshot();
    }

    @Test
    void shouldKeepTheMarkAlsoThroughARestart() {
        log.note(1, false, 20).note(1, true, NO_MARK).note(2, false, 30);

        List<String> reports = scenario.fullReports(1);
        assertEquals(List.of("20", "20", "30"), values(reports, "NoteReport", "mark"));
        assertEquals(List.of("0", "20", "20"), values(reports, "NoteReport", "previousMark"));
        scenario.assertSameFromAnySnapshot();
    }

    @Test
    void shouldTellTheMarketNothing() {
        log.note(3, true, 20);

        assertEquals(List.of(), scenario.events());
    }

    @Test
    void shouldRefuseMoreNumbersThanTheBound() {
        log.note(MessageLimits.MAX_NOTE_NUMBERS + 1, false, NO_MARK);

        assertEquals(List.of("BusinessMessageReject BAD_VALUE"), scenario.reports(1));
    }

    @Test
    void shouldBeUnknownUnderOlderRules() {
        EngineScenario old = new EngineScenario(ClockMode.LOG);
        old.log.rulesVersion = 2;
        old.log.open();
        old.skip();
        old.log.note(1, false, NO_MARK).numbered(1, "").cancel(1, 1, 1);

        assertEquals(
                List.of("UNKNOWN_TEMPLATE", "TRAILING_BYTES"), values(old.fullEvents(), "MessageRefused", "reason"));
    }
}
