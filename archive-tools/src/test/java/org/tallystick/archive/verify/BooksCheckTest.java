package org.tallystick.archive.verify;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tallystick.archive.replay.EventFrame;
import org.tallystick.archive.scenario.ClearedDay;
import org.tallystick.archive.scenario.Scenario;
import org.tallystick.archive.source.JobProgress;
import org.tallystick.codecs.Xxh64;
import org.tallystick.codecs.events.FrameHeaderEncoder;
import org.tallystick.codecs.events.MessageHeaderEncoder;
import org.tallystick.codecs.events.SharesSetDecoder;
import org.tallystick.codecs.events.TransferBookedEncoder;
import org.tallystick.codecs.schema.WireSchema;
import org.tallystick.codecs.types.ClockMode;
import org.tallystick.codecs.types.LedgerAccount;
import org.tallystick.node.storage.Frames;
import org.tallystick.testing.Golden;

/** The ledger of a cleared day balances, and no longer does when a figure of an event is changed. */
final class BooksCheckTest {
    private static final Scenario DAY = new ClearedDay(ClockMode.LOG).node;

    private static BooksCheck check(long fromSeq, Consumer<EventFrame> change) {
        return check(DAY, fromSeq, change);
    }

    static BooksCheck check(Scenario day, long fromSeq, Consumer<EventFrame> change) {
        BooksCheck check = new BooksCheck(day);
        EventFrame frame = new EventFrame();
        try (Frames frames = day.frames(day.events(), 0, Long.MAX_VALUE)) {
            while (frames.next()) {
                UnsafeBuffer copy = new UnsafeBuffer(new byte[frames.dataLength()]);
                copy.putBytes(0, frames.buffer(), frames.dataOffset(), copy.capacity());
                frame.wrap(copy, 0, copy.capacity());
                while (frame.next()) {
                    change.accept(frame);
                }
                if (frame.header().firstSeq() >= fromSeq) {
                    check.onFrame(frame.wrap(copy, 0, copy.capacity()), () -> Finding.Place.in(Parts.EVENTS, null));
                }
            }
        }
        check.finish();
        return check;
    }

    private static List<Long> eventsOf(String name) {
        List<Long> found = new ArrayList<>();
        check(1, event -> {
            if (WireSchema.events().nameOf(event.templateId()).equals(name)) {
                found.add(event.seq());
            }
        });
        assertTrue(!found.isEmpty(), name);
        return found;
    }

    /** Changes the lowest bit of a field. */
    static Consumer<EventFrame> flip(long seq, String field) {
        return event -> {
            if (event.seq() == seq) {
                int at = event.block()
                        + WireSchema.events()
                                .message(event.templateId())
                                .field(field)
                                .offset();
                event.buffer().byteArray()[at] ^= 1;
            }
        };
    }

    /** Turns an event into one that says nothing about money. */
    static Consumer<EventFrame> drop(long seq) {
        return event -> {
            if (event.seq() == seq) {
                new MessageHeaderEncoder()
                        .wrap((UnsafeBuffer) event.buffer(), event.offset())
                        .templateId(SharesSetDecoder.TEMPLATE_ID);
            }
        };
    }

    private static String found(Consumer<EventFrame> change) {
        return check(1, change).run.findings().stream()
                .filter(finding -> finding.problem() == Problem.BOOKS_UNBALANCED)
                .map(finding -> finding.found() + "; expected " + finding.expected())
                .collect(Collectors.joining("\n"));
    }

    @ParameterizedTest
    @CsvSource({
        "TransferBooked, amount fromBalance toBalance",
        "PositionChanged, change position settledValue price",
        "RunSettled, losses gains collected fromPool fromCommonPool paid pool"
    })
    void shouldNameTheEventWithAChangedFigure(String name, String fields) {
        for (long seq : eventsOf(name)) {
            for (String field : fields.split(" ")) {
                String found = found(flip(seq, field));
                assertTrue(
                        found.startsWith("event " + seq + ", " + name + ": ")
                                && found.lines().count() == 1,
                        field + " of " + seq + ": " + found);
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"LossUnpaid, due", "LossUnpaid, paid", "HaircutApplied, due", "HaircutApplied, paid"})
    void shouldHoldWhatWasNotPaidAgainstThePosition(String name, String field) {
        for (long seq : eventsOf(name)) {
            String found = found(flip(seq, field));
            assertTrue(found.matches("event \\d+, RunSettled: FIRM/\\w+ (still owes|is still due) .*"), found);
        }
    }

    @Test
    void shouldFindAValueThatNoEnumerationHas() {
        long seq = eventsOf("MarkSet").get(0);
        int kind = WireSchema.events().message("MarkSet").field("markKind").offset();

        String found = found(event -> {
            if (event.seq() == seq) {
                event.buffer().byteArray()[event.block() + kind] = 99;
            }
        });

        assertTrue(found.startsWith("event " + seq + ", MarkSet: it has an invalid value"), found);
    }

    @Test
    void shouldMissAnyPositionMarkOrRunThatIsLeftOut() {
        for (String name : List.of("PositionChanged", "RunSettled", "MarkSet")) {
            eventsOf(name).forEach(seq -> assertTrue(!found(drop(seq)).isEmpty(), name + " " + seq));
        }
    }

    @Test
    void shouldSayWhichInvariantIsBroken() throws IOException {
        List<Long> transfers = eventsOf("TransferBooked");
        Golden.check(
                "verify/imbalances.txt",
                Stream.of(
                                flip(transfers.get(1), "toBalance"),
                                flip(transfers.get(0), "assetId"),
                                drop(transfers.get(2)),
                                flip(eventsOf("OrderAccepted").get(0), "leavesQty"),
                                flip(eventsOf("Trade").get(0), "buyFee"),
                                drop(eventsOf("PositionChanged").get(0)),
                                flip(eventsOf("MarkSet").get(1), "price"),
                                drop(eventsOf("RunSettled").get(1)))
                        .map(BooksCheckTest::found)
                        .collect(Collectors.joining("\n", "", "\n")));
    }

    @Test
    void shouldRefuseANegativeBalanceThoughItIsStatedRightly() {
        long deposit = eventsOf("TransferBooked").get(0);
        String found = found(event -> {
            if (event.seq() == deposit) {
                new TransferBookedEncoder()
                        .wrap((UnsafeBuffer) event.buffer(), event.block())
                        .fromLedger(LedgerAccount.FEES);
            }
        });
        assertEquals(
                "event " + deposit
                        + ", TransferBooked: FEES has -1000.00 USD; expected that outside alone is below 0, and never above",
                found);
    }

    @Test
    void shouldBeginAtASnapshotWhereEarlierEventsAreGone() {
        BooksCheck whole = check(1, event -> {});
        BooksCheck late = check(eventsOf("Trade").get(0), event -> {});

        assertEquals(VerifyReport.Outcome.OK, whole.run.outcome());
        assertEquals(VerifyReport.Outcome.PARTLY, late.run.outcome());
        assertEquals(whole.trialBalance(), late.trialBalance());
        assertTrue(
                check(eventsOf("Trade").get(0), flip(eventsOf("HaircutApplied").get(0), "paid"))
                        .run
                        .hasFound());
        assertEquals(
                Map.of(), check(eventsOf("HaircutApplied").get(0), event -> {}).trialBalance());
    }

    @Test
    void shouldPrintATrialBalance(@TempDir Path folder) throws IOException {
        VerifyReport report = new RecordVerification(List.of(DAY.writeTo(folder)), false, JobProgress.NONE).run();

        Golden.check(
                "verify/trial-balance.txt",
                ReportText.lines(report).stream()
                        .filter(line -> line.matches("  (books|trial balance|USD|GOLD|WEI) .*"))
                        .collect(Collectors.joining("\n", "", "\n")));
        assertEquals(
                "-9.000",
                ReportJson.of(report).at("/nodes/0/trialBalance/0/OUTSIDE").asText());
    }

    /** The forger also fixes the running hashes, and the log is not replayed. */
    @Test
    void shouldFindAForgeryThatOnlyTheBooksShow(@TempDir Path folder) throws IOException {
        long seq = eventsOf("TransferBooked").get(1);
        long[] hash = {0};
        Scenario forged = new Scenario(ClockMode.LOG).forging(bytes -> {
            EventFrame frame = new EventFrame().wrap(bytes, 0, bytes.capacity());
            while (frame.next()) {
                flip(seq, "toBalance").accept(frame);
            }
            hash[0] = Xxh64.hash(bytes, EventFrame.EVENTS_OFFSET, bytes.capacity() - EventFrame.EVENTS_OFFSET, hash[0]);
            new FrameHeaderEncoder()
                    .wrap(bytes, MessageHeaderEncoder.ENCODED_LENGTH)
                    .runningHash(hash[0]);
        });
        Path node = new ClearedDay(forged.open(ClearedDay::withClearing)).node.writeTo(folder);

        VerifyReport report = new RecordVerification(List.of(node), true, JobProgress.NONE).run();

        List<Finding> ofEvents = report.findings().stream()
                .filter(finding -> Parts.EVENTS.equals(finding.place().part()))
                .toList();
        assertEquals(
                List.of(Problem.BOOKS_UNBALANCED),
                ofEvents.stream().map(Finding::problem).toList());
        assertTrue(ofEvents.get(0).severity().isBad());
        assertTrue(ofEvents.get(0).found().startsWith("event " + seq + ", "), ofEvents::toString);
    }
}
