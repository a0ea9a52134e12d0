package org.tallystick.archive.query;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.tallystick.codecs.EventStreamFormat.TERM_LENGTH;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Arrays;
import java.util.List;
import java.util.function.LongPredicate;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.archive.scenario.Scenario;
import org.tallystick.archive.scenario.ScenarioClient;
import org.tallystick.archive.source.EventReader;
import org.tallystick.archive.source.JobProgress;
import org.tallystick.archive.source.NodeSource;
import org.tallystick.archive.source.PurgedNode;
import org.tallystick.codecs.Rules;
import org.tallystick.codecs.types.ClockMode;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.TimeInForce;
import org.tallystick.codecs.types.TradingPhase;
import org.tallystick.node.storage.Frames;
import org.tallystick.node.storage.LogEntries;
import org.tallystick.node.storage.Recording;
import org.tallystick.node.storage.StorageException;

/** Orders in a record of several terms, with a restore in the middle and a snapshot near the end. */
class LongRecordOrderTest {
    private static final int ABC = 1;
    private static final int OLD = 2;
    private static final int ALICE = 2;
    private static final int BOB = 3;

    private static Scenario node;
    private static long nextClOrdId = 1_000;
    private static long ofDelisted;
    private static long filled;
    private static long renamed;
    private static long resting;
    private static long afterRestore;
    private static long sameClOrdId;
    private static long newest;

    @TempDir
    private Path index;

    @BeforeAll
    static void trade() {
        node = new Scenario(ClockMode.LOG).open(genesis -> {
            genesis.rulesVersion = Rules.NEWEST.version();
        });
        ScenarioClient ops = node.client(Scenario.OPERATOR, "main");
        ops.defineParticipant(ALICE, "ALICE", 1);
        ops.defineParticipant(BOB, "BOB", 1);
        ops.defineAccount(ALICE, ALICE, "");
        ops.defineAccount(BOB, BOB, "");
        ops.instrument(ABC, "ABC").tradingPhase(ABC, TradingPhase.CONTINUOUS);
        ops.instrument(OLD, "OLD").tradingPhase(OLD, TradingPhase.CONTINUOUS);
        ScenarioClient alice = node.client("ALICE", "desk");
        ScenarioClient bob = node.client("BOB", "desk");
        ops.command("RenameRequest instrumentId=2 newSymbol=GONE");
        fill(bob, 1);

        alice.limit(ALICE, 1, OLD, Side.BUY, 500, 1);
        ofDelisted = lastOrder();
        alice.order(ABC).account(ALICE).id(2).text("first").sell(5).limit(1_000).send();
        filled = lastOrder();
        bob.limit(BOB, 1, ABC, Side.BUY, 1_000, 5);
        alice.limit(ALICE, 3, ABC, Side.SELL, 1_010, 5);
        renamed = lastOrder();
        alice.limit(ALICE, 4, ABC, Side.SELL, 1_020, 5);
        resting = lastOrder();
        ops.command("DelistRequest instrumentId=2");
        fill(bob, 2);

        alice.change(ABC).account(ALICE).id(3).newId(5).replace();
        alice.change(ABC).account(ALICE).text("first").cancel();
        alice.change(ABC).account(ALICE).id(2).cancel();
        ops.command("TradeBustRequest instrumentId=1 tradeId=1");
        node.restoreAsShard();
        alice = node.client("ALICE", "restored");
        bob = node.client("BOB", "restored");
        alice.limit(ALICE, 6, ABC, Side.SELL, 1_030, 5);
        afterRestore = lastOrder();
        ScenarioClient lateOps = node.client(Scenario.OPERATOR, "late");
        fill(bob, 3);

        // None of the next four terms defines a name, and each has one way to concern an older order.
        alice.order(ALICE, 1, ABC, Side.BUY, 900, 1, TimeInForce.IOC);
        sameClOrdId = lastOrder();
        fill(bob, 4);
        bob.order(BOB, 2, ABC, Side.BUY, 1_030, 15, TimeInForce.IOC);
        long lastTrade = node.engine().venue().exchange().nextTradeId() - 1;
        fill(bob, 5);
        lateOps.command("TradeBustRequest instrumentId=1 tradeId=" + lastTrade);
        fill(bob, 6);
        alice.change(ABC).account(ALICE).id(1).cancel();
        alice.change(ABC).account(ALICE).id(4).cancel();
        fill(bob, 7);

        node.snapshot();
        lateOps.command("RenameRequest instrumentId=1 newSymbol=XYZ");
        alice.change(ABC).account(ALICE).orderId(filled).cancel();
        alice.limit(ALICE, 7, ABC, Side.SELL, 1_040, 5);
        newest = lastOrder();
    }

    private static long lastOrder() {
        return node.engine().venue().exchange().nextOrderId() - 1;
    }

    /** Sends orders that end at once, until the record has so many terms. */
    private static void fill(ScenarioClient client, long terms) {
        while (EventReader.end(node).position() < terms * TERM_LENGTH) {
            for (int i = 0; i < 2_000; i++) {
                client.order(BOB, nextClOrdId++, ABC, Side.BUY, 900, 1, TimeInForce.IOC);
            }
        }
    }

    private static String text(OrderLives lives) {
        StringWriter text = new StringWriter();
        lives.print(new PrintWriter(text));
        return text.toString();
    }

    private static String life(NodeSource source, long orderId) {
        return text(new OrderSearch(source, JobProgress.NONE).byOrderId(orderId));
    }

    private OrderLives withIndex(NodeSource source, long orderId) {
        return new OrderSearch(source, JobProgress.NONE).byOrderId(orderId, new OrderIndex(source, index, TERM_LENGTH));
    }

    private Path fileOfTerm(long term) {
        return index.resolve("orders/" + term * TERM_LENGTH);
    }

    @Test
    void shouldTellTheSameWithAnIndexAsWithout() {
        withIndex(node, filled);

        for (long order : List.of(ofDelisted, filled, renamed, resting, afterRestore, sameClOrdId, newest)) {
            assertEquals(life(node, order), text(withIndex(node, order)));
        }
        assertTrue(life(node, afterRestore).matches("(?s).*TRADE .*BUST.*"), life(node, afterRestore));
        assertTrue(life(node, sameClOrdId).contains("REJECTED"));
        assertFalse(life(node, ofDelisted).contains("REJECTED"));
        assertThrows(StorageException.class, () -> withIndex(node, afterRestore - 1));
    }

    @Test
    void shouldSkipTheTermsThatAnEarlierSearchHasIndexed() {
        Watched first = new Watched(false, position -> false);
        Watched second = new Watched(false, position -> false);
        withIndex(first, newest);

        assertEquals(life(node, filled), text(withIndex(second, filled)));
        assertTrue(first.bytes > 7L * TERM_LENGTH, () -> first.bytes + " bytes");
        assertTrue(second.bytes < 4L * TERM_LENGTH, () -> second.bytes + " bytes");
    }

    @Test
    void shouldRebuildAFileOfTheIndexThatIsDamagedOrOfOtherEvents() throws IOException {
        withIndex(node, filled);
        byte[] ofTrade = Files.readAllBytes(fileOfTerm(4));
        byte[] ofBust = Files.readAllBytes(fileOfTerm(5));
        Files.copy(fileOfTerm(3), fileOfTerm(4), StandardCopyOption.REPLACE_EXISTING);
        Files.write(fileOfTerm(5), Arrays.copyOf(Arrays.copyOf(ofBust, 3 * Long.BYTES), ofBust.length));
        Files.write(fileOfTerm(6), new byte[0]);

        assertEquals(life(node, afterRestore), text(withIndex(node, afterRestore)));
        assertArrayEquals(ofTrade, Files.readAllBytes(fileOfTerm(4)));
        assertArrayEquals(ofBust, Files.readAllBytes(fileOfTerm(5)));
    }

    @Test
    void shouldNotTrustACopiedIndex(@TempDir Path elsewhere) throws IOException {
        withIndex(node, filled);
        Path original = Files.move(index.resolve("orders"), elsewhere.resolve("orders"));
        Files.createDirectory(index.resolve("orders"));
        for (Path file : List.of(fileOfTerm(3), fileOfTerm(4), fileOfTerm(5), fileOfTerm(6))) {
            Files.copy(original.resolve(file.getFileName()), file);
        }
        Watched source = new Watched(false, position -> false);

        withIndex(source, filled);

        assertTrue(source.bytes > 7L * TERM_LENGTH, () -> source.bytes + " bytes");
    }

    @Test
    void shouldIndexNoTermWhoseEndIsMissing() {
        NodeSource source = new Watched(true, position -> position / 4_096 == 5L * TERM_LENGTH / 4_096 - 1);

        String damage = withIndex(source, afterRestore).damage();

        assertTrue(damage.contains("the frame at position 20,971,520 begins with event"), damage);
        assertTrue(Files.exists(fileOfTerm(3)));
        assertFalse(Files.exists(fileOfTerm(4)));
    }

    @Test
    void shouldDeleteTheIndexOfPurgedTerms() throws IOException {
        withIndex(node, filled);
        Files.delete(fileOfTerm(6));

        assertEquals(
                life(node, afterRestore), text(withIndex(new PurgedNode(node, 0, 2L * TERM_LENGTH), afterRestore)));
        assertFalse(Files.exists(fileOfTerm(1)));
        assertTrue(Files.exists(fileOfTerm(2)));
    }

    @Test
    void shouldSearchWhereNoIndexCanBeWritten() throws IOException {
        Files.createFile(index.resolve("orders"));

        assertEquals(life(node, filled), text(withIndex(node, filled)));
    }

    @Test
    void shouldReadOnlyTheLastTermsForANewOrderOrOneThatDoesNotExistYet() {
        Watched source = new Watched(true, position -> false);
        assertTrue(life(source, newest).contains("SELL XYZ, account ALICE, session ALICE/restored"));
        assertThrows(StorageException.class, () -> life(source, newest + 1));

        // Each search reads the last term twice: for the size of its job, and for the order.
        assertTrue(source.bytes < 2L * TERM_LENGTH, () -> source.bytes + " bytes");
    }

    @Test
    void shouldTellTheSameAsFromTheFirstEvent() {
        for (long order : List.of(1L, ofDelisted, filled, renamed, resting, afterRestore - 1, afterRestore, newest)) {
            NodeSource withoutSnapshot = new Watched(false, position -> false);
            if (order == afterRestore - 1) {
                assertThrows(StorageException.class, () -> life(withoutSnapshot, order));
                assertThrows(StorageException.class, () -> life(node, order));
            } else {
                assertEquals(life(withoutSnapshot, order), life(node, order));
            }
        }
        assertTrue(life(node, ofDelisted).contains("GONE B 1 @ 5.00"));
    }

    @Test
    void shouldFindWhatNamesAnOrderLongAfterItsEnd() {
        OrderLife life = new OrderSearch(node, JobProgress.NONE)
                .byOrderId(filled)
                .orders()
                .get(0);

        assertEquals(
                List.of(
                        "OrderAccepted",
                        "Trade",
                        "OrderChangeRejected",
                        "OrderChangeRejected",
                        "TradeBusted",
                        "OrderChangeRejected"),
                life.events().stream().map(step -> step.at().event()).toList());
    }

    @Test
    void shouldTellTheWholeLifeByAnyOfItsNames() {
        OrderSearch search = new OrderSearch(node, JobProgress.NONE);

        assertEquals(life(node, filled), text(search.byClOrdText("first", null)));
        assertEquals(life(node, renamed), text(search.byClOrdId(3, "ALICE")));
        assertEquals(life(node, renamed), text(search.byClOrdId(5, "ALICE")));
    }

    @Test
    void shouldTakeTheNamesOfAPurgedRecordFromItsSnapshot() {
        NodeSource purged = new PurgedNode(node, 0, 2L * TERM_LENGTH);

        assertEquals(life(node, afterRestore), life(purged, afterRestore));
        assertEquals(life(node, afterRestore), text(new OrderSearch(purged, JobProgress.NONE).byClOrdId(6, "ALICE")));
        assertThrows(StorageException.class, () -> life(purged, filled));
    }

    @Test
    void shouldReportAFrameThatIsMissingAmongTheSkippedOnes() {
        NodeSource source = new Watched(true, position -> position / 1_000 == (3L * TERM_LENGTH + 50_000) / 1_000);

        String damage =
                new OrderSearch(source, JobProgress.NONE).byOrderId(resting).damage();

        assertTrue(damage.contains("a frame that begins with event"), damage);
        assertFalse(life(source, newest).isEmpty());
    }

    /** The record, which counts the bytes of events that are read. It may lack its snapshot, and frames at some positions. */
    private static final class Watched implements NodeSource {
        private final boolean hasSnapshot;
        private final LongPredicate isLost;
        private long bytes;

        Watched(boolean hasSnapshot, LongPredicate isLost) {
            this.hasSnapshot = hasSnapshot;
            this.isLost = isLost;
        }

        @Override
        public String name() {
            return node.name();
        }

        @Override
        public boolean isLive() {
            return false;
        }

        @Override
        public Recording log() {
            return node.log();
        }

        @Override
        public Recording events() {
            return node.events();
        }

        @Override
        public List<Recording> recordings() {
            return node.recordings();
        }

        @Override
        public List<LogEntries.Snapshot> snapshots() {
            return hasSnapshot ? node.snapshots() : List.of();
        }

        @Override
        public Frames frames(Recording recording, long from, long limit) {
            Frames all = node.frames(recording, from, limit);
            return !recording.equals(events())
                    ? all
                    : new Frames() {
                        @Override
                        public boolean next() {
                            boolean hasNext = all.next();
                            while (hasNext && isLost.test(all.position())) {
                                hasNext = all.next();
                            }
                            position = all.position();
                            end = all.end();
                            buffer = all.buffer();
                            dataLength = all.dataLength();
                            bytes += hasNext ? end - position : 0;
                            return hasNext;
                        }

                        @Override
                        public void close() {
                            all.close();
                        }
                    };
        }
    }
}
