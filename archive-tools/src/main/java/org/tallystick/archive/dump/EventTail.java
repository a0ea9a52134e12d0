package org.tallystick.archive.dump;

import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.agrona.concurrent.IdleStrategy;
import org.tallystick.archive.backup.Backup;
import org.tallystick.archive.source.ArchiveAddress;
import org.tallystick.archive.source.EventReader;
import org.tallystick.archive.source.JobProgress;
import org.tallystick.archive.source.NodeArchive;
import org.tallystick.archive.source.NodeLostException;
import org.tallystick.archive.source.NodeSource;
import org.tallystick.base.BackgroundIdle;
import org.tallystick.client.ContradictingNodesException;
import org.tallystick.client.EventHandler;
import org.tallystick.client.EventStreamConfig;
import org.tallystick.client.EventStreamListener;
import org.tallystick.client.EventStreamReader;
import org.tallystick.client.FrameReader;
import org.tallystick.codecs.internal.ClockResetRules;
import org.tallystick.codecs.schema.Names;
import org.tallystick.node.ClientDriver;
import org.tallystick.node.Threading;
import org.tallystick.node.storage.StorageException;

/** Writes the last events of a node or those from a number on, and may go on with what nodes record from now on. */
public final class EventTail {
    /** Where no event is named to begin with. */
    public static final long LAST = -1;

    private static final long PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(20);
    private static final long LOOK_NS = TimeUnit.MILLISECONDS.toNanos(500);
    private static final long SILENCE_NS = TimeUnit.SECONDS.toNanos(2);
    private static final String BEGIN_AGAIN = ". The last events that were written may be lost: run the command again";
    private static final long STOP_TIMEOUT_S = 3;
    private static final long FIRST_LOOK = 1_000;
    private static final long LOOK_FACTOR = 16;

    private final DumpFilter filter;
    private final EventRowWriter rows;
    private final RowOutput output;
    private final CountDownLatch ended = new CountDownLatch(1);
    private boolean countsTopics;
    private long nextSeq;
    private volatile boolean isStopped;

    public EventTail(DumpFilter filter, DumpFormat format, RowOutput output) {
        this.filter = filter;
        this.rows = EventRowWriter.of(filter, format);
        this.output = output;
    }

    /** Counts only events of the filter's topics as the last ones, however many others lie between and behind them. */
    public EventTail countTopics() {
        countsTopics = true;
        return this;
    }

    /** Ends it from another thread, and waits a moment until it has ended. */
    public void stop() {
        isStopped = true;
        try {
            ended.await(STOP_TIMEOUT_S, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Writes what a node has recorded by now, from an event on or, with {@link #LAST}, so many last ones. */
    public DumpResult show(NodeSource node, long fromSeq, long last) {
        long first = prepare(node, fromSeq, last);
        try (EventReader reader = reader(node, first)) {
            reader.readWhile(() -> !isOver() && reader.nextSeq() < nextSeq);
            output.flush();
            rows.matcher.checkUnambiguous();
            return new DumpResult(output.rows(), reader.damage());
        } finally {
            ended.countDown();
        }
    }

    /** Writes what the node of a folder has recorded and records from now on; it may be restarted meanwhile. */
    public DumpResult follow(Path folder, long fromSeq, long last) {
        NodeSource node = Backup.orNode(folder);
        boolean isLive = node.isLive();
        long first = prepare(node, fromSeq, last);
        EventReader reader = reader(node, first);
        try {
            long lookNs = System.nanoTime();
            long readNs = lookNs;
            boolean isBehind = false;
            while (!isOver() && (reader.damage() == null || !isLive || isBehind)) {
                while (!isOver() && !isBehind && reader.next()) {
                    readNs = System.nanoTime();
                }
                flush();
                LockSupport.parkNanos(PAUSE_NS);
                if (System.nanoTime() - lookNs >= LOOK_NS || reader.damage() != null && isLive && !isBehind) {
                    lookNs = System.nanoTime();
                    NodeSource now = look(folder, node);
                    boolean isChanged =
                            isBehind || now.isLive() != isLive || !node.events().equals(now.events());
                    if (isChanged || reader.damage() != null || isLive && lookNs - readNs >= SILENCE_NS) {
                        isBehind = !continues(now, reader);
                    }
                    if (isChanged && !isBehind) {
                        long next = Math.max(first, reader.nextSeq());
                        reader.close();
                        node = now;
                        isLive = now.isLive();
                        reader = reader(node, next);
                    }
                }
            }
            return new DumpResult(output.rows(), isLive && !isBehind ? reader.damage() : null);
        } finally {
            reader.close();
            ended.countDown();
        }
    }

    /**
     * Whether a node has the events that a reader has passed; false while it has fewer, as one that is reseeded. Throws
     * where it has others, or fewer and newer ones.
     */
    private static boolean continues(NodeSource node, EventReader passed) {
        try (EventReader reader = new EventReader(node)) {
            reader.seekSeq(passed.nextSeq());
            if (reader.nextSeq() == passed.nextSeq() && reader.runningHash() == passed.runningHash()) {
                return true;
            }
            if (reader.nextSeq() < passed.nextSeq()
                    && reader.logPositionBehind() == EventReader.UNKNOWN
                    && !ClockResetRules.isLater(reader.logTimeNs(), passed.logTimeNs(), System.currentTimeMillis())) {
                return false;
            }
        } catch (StorageException | UncheckedIOException e) {
            // The folder is being replaced.
            return false;
        }
        throw new StorageException(node.name() + " has a history that diverged from the one that was read up to event "
                + (passed.nextSeq() - 1) + ", as after a restore from a backup" + BEGIN_AGAIN);
    }

    /** A folder whose node is just being started may not be readable for a moment. */
    private static NodeSource look(Path folder, NodeSource before) {
        try {
            NodeSource now = Backup.orNode(folder);
            boolean isSameBackup = now instanceof Backup && now.mark().equals(before.mark());
            return now.events() == null || isSameBackup ? before : now;
        } catch (StorageException | UncheckedIOException e) {
            return before;
        }
    }

    /** Writes the same of the first running node that answers, and the rest of the next if that is lost. */
    public DumpResult follow(List<ArchiveAddress> archives, long fromSeq, long last, EventStreamListener listener) {
        try (ClientDriver driver = ClientDriver.launch(Threading.AUTO)) {
            long first = prepare(archives, fromSeq, last);
            List<String> channels =
                    archives.stream().map(ArchiveAddress::channel).toList();
            EventStreamConfig config = EventStreamConfig.of(driver.folder(), channels)
                    .key(archives.get(0).key())
                    .responsesTo(ArchiveAddress.replyChannel(archives))
                    .topics(EventDump.topics(filter))
                    .idle(driver.idleStrategy())
                    .startAt(first);
            IdleStrategy idle = new BackgroundIdle(config.idle());
            try (EventStreamReader reader = new EventStreamReader(config, rows, listener)) {
                while (!isOver()) {
                    int work = reader.poll();
                    if (work == 0) {
                        flush();
                    }
                    idle.idle(work);
                }
            } catch (ContradictingNodesException e) {
                throw new StorageException(e.getMessage() + BEGIN_AGAIN);
            }
            return new DumpResult(output.rows(), null);
        } finally {
            ended.countDown();
        }
    }

    /** Asks the first node that answers where to begin, and what was defined before. */
    private long prepare(List<ArchiveAddress> archives, long fromSeq, long last) {
        NodeLostException lost = null;
        for (ArchiveAddress address : archives) {
            try (NodeArchive node = NodeArchive.connect(address)) {
                return prepare(node, fromSeq, last);
            } catch (NodeLostException e) {
                lost = lost == null ? e : lost;
            }
        }
        throw lost;
    }

    /** Learns what was defined before the first event to be written, and gives its number. */
    private long prepare(NodeSource node, long fromSeq, long last) {
        nextSeq = EventReader.end(node).nextSeq();
        long first = fromSeq;
        if (fromSeq == LAST) {
            first = countsTopics ? lastOfTopics(node, last) : Math.max(1, nextSeq - last);
        }
        Definitions.before(node, first, rows.names, JobProgress.NONE);
        rows.begin(output, Long.MAX_VALUE);
        return first;
    }

    private EventReader reader(NodeSource node, long first) {
        EventReader reader = new EventReader(node, rows).topics(EventDump.topics(filter));
        reader.seekSeq(first);
        return reader;
    }

    /** Looks further and further back until there are as many events of the topics. */
    private long lastOfTopics(NodeSource node, long last) {
        Deque<Long> found = new ArrayDeque<>();
        EventHandler handler = (seq, topic, templateId, buffer, offset, length) -> {
            found.add(seq);
            if (found.size() > last) {
                found.remove();
            }
        };
        long begin = nextSeq;
        for (long back = FIRST_LOOK; found.size() < last && begin > 1; back *= LOOK_FACTOR) {
            begin = Math.max(1, nextSeq - back);
            found.clear();
            try (EventReader reader = new EventReader(node, handler)
                    .topics(filter.topics == 0 ? FrameReader.ALL_TOPICS : filter.topics)) {
                reader.seekSeq(begin);
                reader.readThrough(nextSeq - 1);
            }
        }
        return found.isEmpty() ? nextSeq : found.peek();
    }

    /** Takes the names that were defined before the first event that it reads. */
    public EventTail knowing(Names names) {
        rows.names.add(names);
        return this;
    }

    /** A reader that its caller polls. It learns names from all that it reads, and writes what the filter wants. */
    public EventStreamReader reader(EventStreamConfig config) {
        rows.begin(output, Long.MAX_VALUE);
        return new EventStreamReader(config.topics(EventDump.topics(filter)), rows);
    }

    /** Writes the rows so far; returns whether more are wanted. */
    public boolean flush() {
        if (!output.flush()) {
            isStopped = true;
        }
        rows.matcher.checkUnambiguous();
        return !isOver();
    }

    private boolean isOver() {
        return isStopped || rows.isDone;
    }
}
