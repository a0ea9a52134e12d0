package org.tallystick.archive.dump;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.archive.listing.NodeLister;
import org.tallystick.archive.source.ArchiveAddress;
import org.tallystick.archive.source.JobProgress;
import org.tallystick.archive.source.NodeFolder;
import org.tallystick.archive.source.NodeLostException;
import org.tallystick.archive.source.RunningNode;
import org.tallystick.client.EventStreamListener;
import org.tallystick.codecs.types.ClockMode;
import org.tallystick.node.local.TestPorts;
import org.tallystick.testing.Polling;

@Timeout(180)
@Order(1)
@Tag("slow")
final class EventTailTest {
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(30);

    private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();

    @TempDir
    private Path folder;

    private List<String> lines() {
        synchronized (bytes) {
            return bytes.toString(StandardCharsets.UTF_8).lines().toList();
        }
    }

    /** A print stream that writes while another thread reads what was written. */
    private PrintStream out() {
        return new PrintStream(bytes, true) {
            @Override
            public void write(byte[] chunk, int offset, int length) {
                synchronized (bytes) {
                    super.write(chunk, offset, length);
                }
            }
        };
    }

    @Test
    void shouldShowTheLastEvents() {
        DumpedDay day = new DumpedDay(ClockMode.LOG).trade();
        List<String> all = day.events(DumpFormat.TEXT, new DumpFilter());

        assertEquals(all.subList(all.size() - 3, all.size()), show(day, new DumpFilter(), EventTail.LAST, 3));
        assertEquals(all, show(day, new DumpFilter(), EventTail.LAST, 1_000));
        assertEquals(List.of(), show(day, new DumpFilter(), EventTail.LAST, 0));
        assertEquals(all.subList(4, all.size()), show(day, new DumpFilter(), 5, 1));
        assertEquals(all.subList(4, 6), show(day, new DumpFilter().limit(2), 5, 1));
        assertEquals(
                all.stream().filter(line -> line.contains(" TRADE ")).toList(),
                show(day, new DumpFilter().topic("trades"), EventTail.LAST, 5));
    }

    private List<String> show(DumpedDay day, DumpFilter filter, long fromSeq, long last) {
        bytes.reset();
        try (RowOutput output = RowOutput.to(new PrintStream(bytes))) {
            assertNull(new EventTail(filter, DumpFormat.TEXT, output)
                    .show(day.scenario, fromSeq, last)
                    .damage());
        }
        return lines();
    }

    @Test
    void shouldFollowAFolderWhoseNodeIsStoppedAndStarted() throws InterruptedException {
        follow(tail -> tail.follow(folder, EventTail.LAST, 5));
    }

    @Test
    void shouldFollowAnArchiveWhoseNodeIsStoppedAndStarted() throws InterruptedException {
        follow(tail ->
                tail.follow(List.of(ArchiveAddress.parse(address)), EventTail.LAST, 5, new EventStreamListener() {}));
    }

    @Test
    void shouldStopWhereItsFolderGetsAnotherHistory() throws Exception {
        Path followed = folder.resolve("node");
        Path other = folder.resolve("other");
        try (RunningNode node = new RunningNode(followed)) {
            node.bids(1, 100);
        }
        try (RunningNode node = new RunningNode(other)) {
            node.bids(1, 10);
        }
        try (RowOutput output = RowOutput.to(out())) {
            EventTail tail = new EventTail(new DumpFilter().topic("orders"), DumpFormat.TEXT, output);
            FutureTask<DumpResult> following = new FutureTask<>(() -> tail.follow(followed, 1, 0));
            new Thread(following).start();
            try {
                await("cl=100(house)");
                Files.move(followed, folder.resolve("replaced"));
                Files.move(other, followed);

                ExecutionException failure =
                        assertThrows(ExecutionException.class, () -> following.get(TIMEOUT_NS, TimeUnit.NANOSECONDS));
                assertTrue(failure.getMessage().contains("has a history that diverged"), failure::getMessage);
            } finally {
                tail.stop();
            }
        }
    }

    private String address;

    private void follow(Function<EventTail, DumpResult> follower) throws InterruptedException {
        try (RunningNode node = new RunningNode(folder);
                RowOutput output = RowOutput.to(out())) {
            node.bids(1, 100);
            address = node.archive();
            EventTail tail = new EventTail(new DumpFilter().topic("orders"), DumpFormat.TEXT, output);
            DumpResult[] result = new DumpResult[1];
            Thread following = new Thread(() -> result[0] = follower.apply(tail));
            following.start();
            await("cl=100(house)");
            node.bids(101, 50);
            await("cl=150(house)");
            node.stop();
            node.start();
            node.rejoin();
            node.bids(151, 50);
            await("cl=200(house)");

            tail.stop();

            following.join(TimeUnit.NANOSECONDS.toMillis(TIMEOUT_NS));
            assertFalse(following.isAlive(), "it ends when it is told to");
            assertNull(result[0].damage());
            assertOrdersTo(200);
        }
    }

    private void await(String last) {
        Polling.until(
                this::lines, now -> !now.isEmpty() && now.get(now.size() - 1).endsWith(last));
    }

    /** Each once, from the first shown on, with its name. */
    private void assertOrdersTo(int last) {
        List<String> lines = lines();
        int first = last - lines.size() + 1;
        assertTrue(first > 90, "the first is " + first);
        for (int i = 0; i < lines.size(); i++) {
            assertTrue(lines.get(i).endsWith(" LIMIT GTC cl=" + (first + i) + "(house)"), lines.get(i));
        }
    }

    @Test
    void shouldSayThatNoNodeAnswers() {
        try (RowOutput output = RowOutput.to(out())) {
            EventTail tail = new EventTail(new DumpFilter(), DumpFormat.TEXT, output);
            assertThrows(
                    NodeLostException.class,
                    () -> tail.follow(
                            List.of(ArchiveAddress.parse("127.0.0.1:" + TestPorts.next())),
                            EventTail.LAST,
                            5,
                            new EventStreamListener() {}));
        }
    }

    @Test
    void shouldLeaveTheFolderAsItIs() throws IOException {
        try (RunningNode node = new RunningNode(folder)) {
            node.bids(1, 10);
        }
        String before = Fingerprint.of(folder);
        try (NodeFolder node = NodeFolder.open(folder);
                RowOutput output = RowOutput.to(out())) {
            new EventTail(new DumpFilter(), DumpFormat.JSONL, output).show(node, 1, 1);
            DumpedDay.commands(node, DumpFormat.CSV, new DumpFilter());
            NodeLister.list(node, true, JobProgress.NONE);
        }
        assertEquals(before, Fingerprint.of(folder));
    }
}
