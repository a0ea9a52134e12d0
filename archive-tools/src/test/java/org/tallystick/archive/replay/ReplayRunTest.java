package org.tallystick.archive.replay;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.archive.internal.JoinedSource;
import org.tallystick.archive.replay.ReplayDifference.Kind;
import org.tallystick.archive.scenario.ProtectedDay;
import org.tallystick.archive.scenario.Scenario;
import org.tallystick.archive.source.JobProgress;
import org.tallystick.archive.source.NodeFolder;
import org.tallystick.archive.source.NodeSource;
import org.tallystick.archive.source.PurgedNode;
import org.tallystick.codecs.entry.NewOrderSingleDecoder;
import org.tallystick.codecs.events.FrameHeaderDecoder;
import org.tallystick.codecs.events.MessageHeaderDecoder;
import org.tallystick.codecs.events.TradeDecoder;
import org.tallystick.codecs.types.ClockMode;
import org.tallystick.codecs.types.Side;
import org.tallystick.node.storage.Frames;
import org.tallystick.node.storage.LogEntries;
import org.tallystick.node.storage.StorageException;
import org.tallystick.testing.StoredNode;
import org.tallystick.testing.StoredRecording;

/** A log run through an engine again, and held against what the node recorded. */
class ReplayRunTest {
    private static final int AERON_SESSION_HEADER = 32;

    @TempDir
    private static Path shared;

    private static StoredNode stored;
    private static long marketHash;

    @TempDir
    private Path folder;

    /** A market with a snapshot in its middle. */
    @BeforeAll
    static void record() {
        stored = new StoredNode(shared.resolve("node"));
        try (RecordedMarket market = new RecordedMarket(stored.path, ClockMode.FLOW)) {
            market.trade(1, 200).hash().snapshot().trade(300, 1_500).hash();
            marketHash = market.marketHash();
        }
    }

    private static ReplayResult run(StoredNode node, ReplayPlan plan) {
        try (NodeFolder opened = NodeFolder.open(node.path)) {
            return new ReplayRun(opened, plan, JobProgress.NONE).run();
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    private static ReplayResult run(ReplayPlan plan) {
        return run(stored, plan);
    }

    @Test
    void shouldRegenerateTheRecordByteForByte() {
        ReplayResult result = run(ReplayPlan.all());

        assertTrue(result.isGood(), () -> result.doubts().toString());
        assertNull(result.record().difference());
        assertEquals(result.end().eventSeq(), result.record().events());
        assertEquals(result.end().eventPosition(), result.record().end());
        assertEquals(result.end().committed(), result.end().logPosition());
        assertEquals(marketHash, result.hashes().market());
        assertEquals(2, result.hashRequests().count());
        assertEquals(marketHash, result.hashRequests().market());
        assertTrue(result.work().trades() > 50, () -> result.work().toString());
        assertEquals(0, result.record().framesBehind());
    }

    @Test
    void shouldWriteABustApartFromTheTrades() throws IOException {
        Scenario day = new ProtectedDay(ClockMode.LOG).node;

        ReplayResult result = new ReplayRun(day, ReplayPlan.all().writing(folder, false), JobProgress.NONE).run();

        assertNull(result.record().difference());
        assertEquals(4, result.work().trades());
        assertEquals(5, Files.readAllLines(folder.resolve("trades.csv")).size());
        assertEquals(
                "3,1709290922141000000,ABC,11.00,5,70,50",
                Files.readAllLines(folder.resolve("busts.csv")).get(1));
        assertNull(new ReplayRun(day, Plans.fromLatestSnapshot(), JobProgress.NONE)
                .run()
                .record()
                .difference());
    }

    @Test
    void shouldBeginWithASnapshotAndComeToTheSameEnd() {
        ReplayResult all = run(ReplayPlan.all());
        LogEntries.Snapshot snapshot = NodeFolder.open(stored.path).snapshots().get(0);

        ReplayResult latest = run(Plans.fromLatestSnapshot());
        ReplayResult named = run(Plans.fromSnapshot(snapshot.logPosition()));

        assertTrue(latest.isGood(), () -> latest.doubts().toString());
        assertEquals(snapshot.logPosition(), latest.start().logPosition());
        assertTrue(latest.start().eventSeq() > 0);
        assertEquals(all.hashes(), latest.hashes());
        assertEquals(all.hashes(), named.hashes());
        assertEquals(all.end(), latest.end());
        assertEquals(
                all.record().events() - latest.start().eventSeq(),
                latest.record().events());
    }

    @Test
    void shouldSayWhichSnapshotsThereAreWhereTheNamedOneIsNot() {
        StorageException failure = assertThrows(StorageException.class, () -> run(Plans.fromSnapshot(17)));

        long position = NodeFolder.open(stored.path).snapshots().get(0).logPosition();
        assertEquals(stored.path + " has no snapshot at log position 17; it has " + position, failure.getMessage());
    }

    @Test
    void shouldEndAtAPositionAndNotBehindIt() {
        ReplayResult all = run(ReplayPlan.all());
        long somewhere = all.end().logPosition() / 2;

        ReplayResult half = run(Plans.toPosition(somewhere));
        ReplayResult again = run(Plans.toPosition(half.end().logPosition()));
        ReplayResult before = run(Plans.toPosition(half.end().logPosition() - 1));

        assertTrue(half.isGood(), () -> half.doubts().toString());
        assertTrue(half.end().logPosition() <= somewhere);
        assertEquals(half.hashes(), again.hashes());
        assertEquals(half.work().entries() - 1, before.work().entries());
        assertNotEquals(all.hashes().market(), half.hashes().market());
    }

    @Test
    void shouldEndBehindTheLastTransactionOfATime() {
        ReplayResult all = run(ReplayPlan.all());
        long timeNs = run(Plans.toPosition(all.end().logPosition() / 2)).end().engineTimeNs();

        ReplayResult atTime = run(Plans.toTime(timeNs));
        ReplayResult before = run(Plans.toTime(timeNs - 1));

        assertTrue(atTime.isGood(), () -> atTime.doubts().toString());
        assertEquals(timeNs, atTime.end().engineTimeNs());
        assertEquals(lastEventUpTo(timeNs), atTime.end().eventSeq());
        assertTrue(before.end().engineTimeNs() < timeNs);
        assertEquals(lastEventUpTo(timeNs - 1), before.end().eventSeq());
        assertEquals(all.hashes(), run(Plans.toTime(all.end().engineTimeNs())).hashes());
    }

    private static long lastEventUpTo(long timeNs) {
        long last = 0;
        try (NodeFolder node = NodeFolder.open(stored.path);
                Frames frames = node.frames(node.events(), 0, Long.MAX_VALUE)) {
            EventFrame frame = new EventFrame();
            while (frames.next()) {
                frame.wrap(frames.buffer(), frames.dataOffset(), frames.dataLength());
                if (frame.header().engineTime() <= timeNs) {
                    last = frame.header().firstSeq() + frame.header().count() - 1;
                }
            }
        }
        return last;
    }

    @Test
    void shouldWriteTradesBookEventsAndFigures() throws IOException {
        ReplayResult result = run(ReplayPlan.all().writing(folder.resolve("new/out"), true));

        List<String> trades = Files.readAllLines(folder.resolve("new/out/trades.csv"));
        assertEquals("seq,time_ns,symbol,price,qty,buy_cl_ord_id,sell_cl_ord_id,aggressor", trades.get(0));
        assertEquals(result.work().trades() + 1, trades.size());
        assertTrue(trades.get(1).matches("1,1700000\\d{12},ABC,9\\.\\d\\d,7,\\d+,1000\\d{3},S"), trades.get(1));
        List<String> book = Files.readAllLines(folder.resolve("new/out/book.csv"));
        assertEquals("symbol,side,price,cl_ord_id,open_qty,displayed_qty", book.get(0));
        assertEquals(result.work().openOrders() + 1, book.size());
        List<String> events = Files.readAllLines(folder.resolve("new/out/events.txt"));
        assertEquals(result.end().eventSeq(), events.size());
        assertTrue(events.get(0).startsWith("1 GENESIS cluster="), events.get(0));
        String summary = Files.readString(folder.resolve("new/out/summary.json"));
        assertTrue(summary.contains("\"verdict\" : \"good\""), summary);
        assertTrue(summary.contains("\"trades\" : " + result.work().trades() + ","), summary);
    }

    @Test
    void shouldKnowTheNamesWhereItBeginsWithASnapshot() throws IOException {
        run(ReplayPlan.all().writing(folder.resolve("all"), true));
        run(Plans.fromLatestSnapshot().writing(folder.resolve("later"), true));

        for (String name : List.of("trades.csv", "events.txt")) {
            List<String> all = Files.readAllLines(folder.resolve("all").resolve(name));
            List<String> later = Files.readAllLines(folder.resolve("later").resolve(name));
            int header = name.equals("trades.csv") ? 1 : 0;
            assertEquals(
                    all.subList(all.size() - later.size() + header, all.size()), later.subList(header, later.size()));
        }
        assertEquals(-1, Files.mismatch(folder.resolve("all/book.csv"), folder.resolve("later/book.csv")));
    }

    @Test
    void shouldTellADifferenceInAnEvent() {
        StoredNode copy = stored.copyTo(folder.resolve("copy"));
        NodeFolder node = NodeFolder.open(copy.path);
        TradeDecoder trade = new TradeDecoder();
        long at = StoredRecording.find(
                node.events(), EventFrames.holding(event -> event.templateId() == TradeDecoder.TEMPLATE_ID));
        int[] seq = new int[1];
        StoredRecording.forge(node.events(), at, data -> {
            EventFrame frame = new EventFrame().wrap(data, 0, data.capacity());
            while (frame.next()) {
                if (frame.templateId() == TradeDecoder.TEMPLATE_ID) {
                    seq[0] = (int) frame.seq();
                    data.putLong(frame.block() + TradeDecoder.quantityEncodingOffset(), 70, ByteOrder.LITTLE_ENDIAN);
                    return;
                }
            }
        });

        ReplayResult result = run(copy, ReplayPlan.all());

        assertFalse(result.isGood());
        ReplayDifference difference = result.record().difference();
        assertEquals(Kind.OTHER_EVENTS, difference.kind());
        assertEquals(at, difference.eventPosition());
        assertEquals(seq[0], difference.seq());
        assertEquals(at, result.record().end());
        assertTrue(
                difference.command().matches("BETA/desk #\\d+ NEW ABC S 7 @ 9\\.\\d\\d LIMIT GTC cl=1000\\d{3}"),
                difference.command());
        assertTrue(difference.recorded().get(1).contains(" TRADE #1 ABC 70 @ "), difference.recorded()::toString);
        assertTrue(difference.regenerated().get(1).contains(" TRADE #1 ABC 7 @ "), difference.regenerated()::toString);
        assertTrue(
                difference
                        .detail()
                        .matches("event \\d+: Trade\\.quantity \\(byte \\d+ of the frame\\): recorded 70,"
                                + " the log gives 7"),
                difference.detail());
    }

    @Test
    void shouldTellADifferenceInAFramesHeader() {
        StoredNode copy = stored.copyTo(folder.resolve("copy"));
        NodeFolder node = NodeFolder.open(copy.path);
        long at = StoredRecording.find(
                node.events(), EventFrames.holding(event -> event.templateId() == TradeDecoder.TEMPLATE_ID));
        StoredRecording.forge(
                node.events(),
                at,
                data -> data.putLong(
                        MessageHeaderDecoder.ENCODED_LENGTH + FrameHeaderDecoder.logTimeEncodingOffset(),
                        17,
                        ByteOrder.LITTLE_ENDIAN));

        ReplayDifference difference = run(copy, ReplayPlan.all()).record().difference();

        assertEquals(Kind.OTHER_HEADER, difference.kind());
        assertTrue(
                difference
                        .detail()
                        .matches("FrameHeader\\.logTime \\(byte 24 of the frame\\): recorded 17, the log gives \\d+"),
                difference.detail());
    }

    @Test
    void shouldTellADifferenceInTheLog() {
        StoredNode copy = stored.copyTo(folder.resolve("copy"));
        NodeFolder node = NodeFolder.open(copy.path);
        long at = StoredRecording.find(node.log(), data -> isOrder(data, Side.BUY));
        StoredRecording.forge(
                node.log(),
                at,
                data -> data.putLong(
                        AERON_SESSION_HEADER
                                + MessageHeaderDecoder.ENCODED_LENGTH
                                + NewOrderSingleDecoder.orderQtyEncodingOffset(),
                        11,
                        ByteOrder.LITTLE_ENDIAN));

        ReplayDifference difference = run(copy, ReplayPlan.all()).record().difference();

        assertEquals(Kind.OTHER_EVENTS, difference.kind());
        assertTrue(difference.command().startsWith("ALPHA/orders #"), difference.command());
        assertTrue(difference.command().endsWith(" NEW ABC B 11 @ 9.01 LIMIT GTC cl=1(house)"), difference.command());
        assertTrue(difference.recorded().get(0).contains(" ACCEPTED #1 ABC B 10 @ 9.01 "));
        assertTrue(difference.regenerated().get(0).contains(" ACCEPTED #1 ABC B 11 @ 9.01 "));
        assertTrue(difference.detail().contains(": OrderAccepted.order.leavesQty (byte "), difference.detail());
        assertTrue(difference.detail().endsWith("recorded 10, the log gives 11"), difference.detail());
        String account = String.join("\n", difference.lines());
        assertTrue(account.contains("the same command gives different events than were recorded"), account);
    }

    /** A message of the log that is no order any more: its events were recorded, and the log does not give them. */
    @Test
    void shouldTellEventsThatTheLogDoesNotGive() {
        StoredNode copy = stored.copyTo(folder.resolve("copy"));
        NodeFolder node = NodeFolder.open(copy.path);
        long at = StoredRecording.find(node.log(), data -> isOrder(data, Side.BUY));
        // An order of a number that was used before leaves no trace.
        StoredRecording.forge(
                node.log(),
                at,
                data -> data.putLong(
                        AERON_SESSION_HEADER + MessageHeaderDecoder.ENCODED_LENGTH + Long.BYTES,
                        1,
                        ByteOrder.LITTLE_ENDIAN));

        ReplayDifference difference = run(copy, ReplayPlan.all()).record().difference();

        assertEquals(Kind.NOT_IN_LOG, difference.kind());
        assertTrue(difference.recorded().get(0).contains(" ACCEPTED #1 ABC B 10 "), difference.recorded()::toString);
        assertTrue(difference.command().startsWith("ALPHA/orders #1 NEW ABC B 10"), difference.command());
    }

    @Test
    void shouldTellEventsThatWereNotRecorded() {
        StoredNode copy = stored.copyTo(folder.resolve("copy"));
        NodeFolder node = NodeFolder.open(copy.path);
        // A frame gets the content of the one behind it, as if its command had not been recorded.
        long[] seq = new long[1];
        long at = StoredRecording.find(node.events(), data -> {
            seq[0] = frame(data).header().firstSeq();
            return seq[0] >= 40;
        });
        byte[][] next = new byte[1][];
        StoredRecording.find(node.events(), data -> {
            boolean isNext = frame(data).header().firstSeq() > seq[0];
            next[0] = isNext ? data.byteArray() : null;
            return isNext;
        });
        StoredRecording.forge(
                node.events(), at, data -> data.putBytes(0, next[0], 0, Math.min(next[0].length, data.capacity())));

        ReplayDifference difference = run(copy, ReplayPlan.all()).record().difference();

        assertEquals(Kind.NOT_RECORDED, difference.kind());
        assertEquals(seq[0], difference.seq());
        assertTrue(difference.detail().startsWith("the next recorded events were caused by log position "));
        assertTrue(difference.regenerated().get(0).startsWith(seq[0] + " "));
    }

    @Test
    void shouldTellARecordThatEndsEarlierApartFromADifference() {
        StoredNode copy = stored.copyTo(folder.resolve("copy")).withoutMark();
        long at;
        try (NodeFolder node = NodeFolder.open(copy.path)) {
            at = StoredRecording.find(
                    node.events(), data -> frame(data).header().firstSeq() > 500);
            StoredRecording.cut(node.events(), at);
        }

        ReplayResult result = run(copy, Plans.withUncommitted());

        assertNull(result.record().difference());
        assertTrue(result.isGood(), () -> result.doubts().toString());
        assertEquals(at, result.record().end());
        assertTrue(result.record().hasEnded());
        assertTrue(result.record().framesBehind() > 100);
        assertEquals(marketHash, result.hashes().market());
    }

    @Test
    void shouldSayThatARecordIsShorterThanTheNodeHadNoted() {
        StoredNode copy = stored.copyTo(folder.resolve("copy"));
        try (NodeFolder node = NodeFolder.open(copy.path)) {
            StoredRecording.cut(
                    node.events(),
                    StoredRecording.find(
                            node.events(), data -> frame(data).header().firstSeq() > 500));
        }

        ReplayResult result = run(copy, ReplayPlan.all());

        assertNull(result.record().difference());
        assertTrue(result.record().missingBytes() > 0);
        assertEquals(1, result.doubts().size());
        assertTrue(result.doubts().get(0).contains("before the node's high-water mark"), result.doubts()::toString);
    }

    @Test
    void shouldSayThatARecordIsTorn() {
        StoredNode copy = stored.copyTo(folder.resolve("copy")).withoutMark();
        try (NodeFolder node = NodeFolder.open(copy.path)) {
            StoredRecording.flip(
                    node.events(),
                    StoredRecording.find(
                                    node.events(), data -> frame(data).header().firstSeq() > 500)
                            + 100,
                    0);
        }

        ReplayResult result = run(copy, Plans.withUncommitted());

        assertNull(result.record().difference());
        assertTrue(result.record().damage().startsWith("the checksum of the frame at "), result.record()::toString);
    }

    @Test
    void shouldStopWhereTheLogIsKnownToBeCommittedAndTellTheTail() {
        StoredNode copy = stored.copyTo(folder.resolve("copy")).withoutMark();
        try (NodeFolder node = NodeFolder.open(copy.path)) {
            StoredRecording.cut(
                    node.events(),
                    StoredRecording.find(
                            node.events(), data -> frame(data).header().firstSeq() > 900));
        }
        ReplayResult all = run(copy, Plans.withUncommitted());

        ReplayResult committed = run(copy, ReplayPlan.all());

        assertTrue(committed.isGood(), () -> committed.doubts().toString());
        assertTrue(committed.end().logPosition() < all.end().logPosition());
        assertEquals(committed.end().committed(), committed.end().logPosition());
        assertEquals(
                all.work().entries() - committed.work().entries(),
                committed.tail().entries());
        assertEquals(
                all.end().logPosition() - committed.end().logPosition(),
                committed.tail().bytes());
        assertFalse(committed.tail().isReplayed());
    }

    @Test
    void shouldSayThatTheLogEndsBeforeWhatWasCommitted() {
        StoredNode copy = stored.copyTo(folder.resolve("copy"));
        try (NodeFolder node = NodeFolder.open(copy.path)) {
            long position = node.committed() / 2;
            StoredRecording.cut(node.log(), StoredRecording.find(node.log(), new Predicate<>() {
                private long bytes;

                @Override
                public boolean test(UnsafeBuffer data) {
                    bytes += data.capacity();
                    return bytes > position;
                }
            }));
        }

        ReplayResult result = run(copy, ReplayPlan.all());

        assertFalse(result.isGood());
        assertTrue(
                result.doubts().stream().anyMatch(doubt -> doubt.startsWith("the log ends at ")),
                result.doubts()::toString);
    }

    @Test
    void shouldTellWhatLiesBeforeTheBeginOfTheRecord() throws IOException {
        try (NodeFolder node = NodeFolder.open(stored.path)) {
            long at = StoredRecording.find(
                    node.events(), data -> frame(data).header().firstSeq() > 500);

            ReplayResult result = new ReplayRun(new PurgedNode(node, 0, at), ReplayPlan.all(), JobProgress.NONE).run();

            assertTrue(result.isGood(), () -> result.doubts().toString());
            assertTrue(result.record().framesBefore() > 100);
            assertEquals(result.end().eventPosition(), result.record().end());
            assertTrue(result.record().events() < result.end().eventSeq());
        }
    }

    @Test
    void shouldComparePurgedEventsWithThoseOfABackup() throws IOException {
        try (NodeFolder node = NodeFolder.open(stored.path)) {
            long at = StoredRecording.find(
                    node.events(), data -> frame(data).header().firstSeq() > 500);
            NodeSource joined = new JoinedSource(node, new PurgedNode(node, 0, at));

            ReplayResult result = new ReplayRun(joined, ReplayPlan.all(), JobProgress.NONE).run();

            assertTrue(result.isGood(), () -> result.doubts().toString());
            assertEquals(run(ReplayPlan.all()).record(), result.record());
        }
    }

    @Test
    void shouldBeginWithTheOldestSnapshotWhereTheLogWasPurged() throws IOException {
        try (NodeFolder node = NodeFolder.open(stored.path)) {
            long snapshot = node.snapshots().get(0).logPosition();

            ReplayResult result =
                    new ReplayRun(new PurgedNode(node, snapshot, 0), ReplayPlan.all(), JobProgress.NONE).run();

            assertTrue(result.isGood(), () -> result.doubts().toString());
            assertEquals(snapshot, result.start().logPosition());
            assertEquals(marketHash, result.hashes().market());
            StorageException failure = assertThrows(
                    StorageException.class,
                    () -> new ReplayRun(new PurgedNode(node, snapshot + 32, 0), ReplayPlan.all(), JobProgress.NONE)
                            .run());
            assertTrue(failure.getMessage().endsWith("no snapshot is there from which it could be replayed"));
        }
    }

    @Test
    void shouldReplaySeveralNodesThoughOneCannotBe() throws IOException, InterruptedException {
        StoredNode copy = stored.copyTo(folder.resolve("copy"));
        long[] greatest = new long[1];
        JobProgress progress = (stage, unit, done, total) -> {
            assertTrue(done <= total, () -> done + " of " + total);
            greatest[0] = Math.max(greatest[0], done);
        };
        try (NodeFolder good = NodeFolder.open(stored.path);
                NodeFolder other = NodeFolder.open(copy.path)) {
            NodeSource without = new PurgedNode(other, Long.MAX_VALUE, 0);

            List<ReplayRuns.Outcome> outcomes =
                    ReplayRuns.run(List.of(good, without, good), node -> ReplayPlan.all(), progress);

            assertEquals(
                    List.of(true, false, true),
                    outcomes.stream().map(ReplayRuns.Outcome::isGood).toList());
            assertTrue(outcomes.get(1).failure().startsWith("the log of " + copy.path + " begins at "));
            assertEquals(
                    outcomes.get(0).result().hashes(), outcomes.get(2).result().hashes());
            assertTrue(greatest[0] > 0);
        }
    }

    @Test
    void shouldReplayANodeThatRuns() throws IOException {
        Path running = folder.resolve("running");
        try (RecordedMarket market = new RecordedMarket(running, ClockMode.LOG)) {
            market.trade(1, 50);
            ReplayResult before = run(new StoredNode(running), ReplayPlan.all());
            market.trade(100, 50).hash();
            ReplayResult after = run(new StoredNode(running), ReplayPlan.all());

            assertTrue(before.isGood(), () -> before.doubts().toString());
            assertTrue(after.isGood(), () -> after.doubts().toString());
            assertTrue(before.record().events() > 50, before::toString);
            assertTrue(after.record().events() > before.record().events());
        }
    }

    @Test
    void shouldLeaveTheRecordAloneWhereItIsTold() {
        StoredNode copy = stored.copyTo(folder.resolve("copy"));
        try (NodeFolder node = NodeFolder.open(copy.path)) {
            StoredRecording.forge(node.events(), 0, data -> data.putByte(40, (byte) 1));
        }

        ReplayResult result = run(copy, Plans.withoutComparison());

        assertTrue(result.isGood());
        assertNull(result.record());
        assertEquals(marketHash, result.hashes().market());
    }

    /** What grows, grows with the orders; a command by itself takes nothing. */
    @Test
    void shouldAllocateNothingACommand() {
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        int windows = 0;
        int withoutAllocation = 0;
        try (NodeFolder node = NodeFolder.open(stored.path);
                RecordedComparison comparison = new RecordedComparison(node, 0);
                LogReplay replay = LogReplay.fromBeginning(node, node.committed(), comparison)) {
            while (replay.entries() < 1_000) {
                assertTrue(replay.next());
            }
            boolean goesOn = true;
            while (goesOn) {
                long before = threads.getCurrentThreadAllocatedBytes();
                for (int i = 0; i < 50 && goesOn; i++) {
                    goesOn = replay.next();
                }
                windows++;
                withoutAllocation += threads.getCurrentThreadAllocatedBytes() == before ? 1 : 0;
            }
            assertFalse(comparison.isDifferent);
        }
        String found = withoutAllocation + " of " + windows;
        assertTrue(windows > 30 && withoutAllocation > windows * 3 / 4, () -> found + " windows without allocation");
    }

    private static EventFrame frame(DirectBuffer data) {
        return new EventFrame().wrap(data, 0, data.capacity());
    }

    private static boolean isOrder(org.agrona.DirectBuffer data, Side side) {
        int header = AERON_SESSION_HEADER;
        if (data.capacity() < header + MessageHeaderDecoder.ENCODED_LENGTH + NewOrderSingleDecoder.BLOCK_LENGTH
                || data.getShort(header + 2, ByteOrder.LITTLE_ENDIAN) != NewOrderSingleDecoder.TEMPLATE_ID) {
            return false;
        }
        NewOrderSingleDecoder order = new NewOrderSingleDecoder()
                .wrap(
                        data,
                        header + MessageHeaderDecoder.ENCODED_LENGTH,
                        NewOrderSingleDecoder.BLOCK_LENGTH,
                        NewOrderSingleDecoder.SCHEMA_VERSION);
        return order.side() == side;
    }
}
