package org.tallystick.archive.export;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.agrona.concurrent.IdleStrategy;
import org.tallystick.archive.feed.ExportFeed;
import org.tallystick.archive.source.ArchiveAddress;
import org.tallystick.archive.source.JobProgress;
import org.tallystick.archive.source.StartNotices;
import org.tallystick.archive.table.ExportCheckpoint;
import org.tallystick.archive.table.ExportException;
import org.tallystick.base.BackgroundIdle;
import org.tallystick.base.Pulse;
import org.tallystick.client.ContradictingNodesException;
import org.tallystick.client.EventHandler;
import org.tallystick.client.EventStreamConfig;
import org.tallystick.client.EventStreamConfig.Checkpoint;
import org.tallystick.client.EventStreamException;
import org.tallystick.client.EventStreamListener;
import org.tallystick.client.EventStreamReader;
import org.tallystick.client.EventsPurgedException;
import org.tallystick.client.access.OutdatedSiteException;
import org.tallystick.client.access.Takeovers;
import org.tallystick.client.internal.EventRecord;
import org.tallystick.client.internal.NodeEvents;
import org.tallystick.client.internal.WholeRecord;
import org.tallystick.codecs.schema.Names;
import org.tallystick.node.ClientDriver;
import org.tallystick.node.Threading;

/** The stream of running nodes, which continues with another node if one is lost. */
final class LiveEvents implements EventStreamListener {
    private static final long FLUSH_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(250);
    private static final long GENESIS_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(5);

    /** A busy stream is written at least so often, even if its batch is not full. */
    private static final long BUSY_FLUSH_INTERVAL_NS = TimeUnit.SECONDS.toNanos(5);

    /** A stream with at least so many events in {@link #FLUSH_INTERVAL_NS} is busy. */
    private static final int BUSY_EVENTS = 100;

    private static final String CHANNEL = "aeron:udp?endpoint=";

    private final List<String> archives;
    private final JobProgress progress;
    private final StartNotices start;
    private final EventRecord backup;
    private final List<ArchiveAddress> addresses;
    private final Takeovers takeovers;
    private final Set<String> refused = new HashSet<>();
    private IdleStrategy idle;
    private boolean waitsForFullBatches;
    private String node = "the nodes";
    private String lost = "";

    LiveEvents(List<ArchiveAddress> archives, EventRecord backup, JobProgress progress, Takeovers takeovers) {
        this.takeovers = takeovers;
        this.backup = backup;
        this.addresses = archives;
        this.archives = archives.stream().map(address -> CHANNEL + address).toList();
        this.progress = progress;
        this.start = new StartNotices(progress, System.nanoTime());
    }

    /** Lets a busy stream fill its batches, for a store that nobody can read during the export. */
    LiveEvents inFullBatches(boolean isAllowed) {
        waitsForFullBatches = isAllowed;
        return this;
    }

    /** Reads until the feed is over or the export is stopped; {@code onCaughtUp} runs whenever nothing is left to read. */
    void read(ExportFeed feed, BooleanSupplier isStopped, Runnable onCaughtUp) {
        try (ClientDriver driver = ClientDriver.launch(Threading.AUTO)) {
            idle = new BackgroundIdle(driver.idleStrategy());
            EventStreamConfig config = EventStreamConfig.of(driver.folder(), archives)
                    .idle(driver.idleStrategy())
                    .responsesTo(ArchiveAddress.replyChannel(addresses))
                    .key(addresses.get(0).key())
                    .prefersFollowers(!ArchiveAddress.isOnlyFirstHere(addresses))
                    .paced();
            ExportCheckpoint begin = feed.begin();
            if (begin.lastSeq() > 0) {
                begin.checkCluster(clusterId(config, isStopped));
            }
            EventRecord record =
                    new WholeRecord(new NodeEvents(() -> config, this, takeovers), backup, progress::onNotice);
            try (EventRecord.Cursor reader = record.read(begin.place(), feed)) {
                if (feed.isRebuilding()) {
                    checkHistory(record, feed.fed().place(), isStopped);
                }
                follow(reader, feed, isStopped, onCaughtUp);
            } catch (ContradictingNodesException e) {
                throw ExportException.ofDivergedHistory(e.getMessage() + ". " + ExportCheckpoint.KEEP_STORE, e);
            } catch (EventStreamException e) {
                throw new ExportException(
                        "the stream of " + node + " does not continue where the store ends: " + e.getMessage()
                                + (e instanceof EventsPurgedException && backup == null
                                        ? ". Name a backup with --backup DIR"
                                        : ""),
                        e);
            }
        }
    }

    /** A feed that rebuilds books reads from an earlier place, and would wait for ever in a shorter history. */
    private void checkHistory(EventRecord record, Checkpoint endOfStore, BooleanSupplier isStopped) {
        try (EventRecord.Cursor reader = record.read(endOfStore, EventRecord.NO_HANDLER)) {
            while (!reader.confirms(endOfStore) && !isStopped.getAsBoolean()) {
                idle.idle(reader.poll());
            }
        }
    }

    private void follow(EventRecord.Cursor reader, ExportFeed feed, BooleanSupplier isStopped, Runnable onCaughtUp) {
        long checkedNs = System.nanoTime();
        long checkedSeq = reader.nextSeq();
        long flushedNs = checkedNs;
        boolean wasCaughtUp = false;
        try (Pulse pulse = Pulse.open()) {
            while (!feed.isOver() && !isStopped.getAsBoolean()) {
                pulse.beat(reader.isCaughtUp());
                int work = reader.poll();
                long nowNs = System.nanoTime();
                if (nowNs - checkedNs >= FLUSH_INTERVAL_NS) {
                    boolean isBusy = waitsForFullBatches && reader.nextSeq() - checkedSeq >= BUSY_EVENTS;
                    if (wasCaughtUp && reader.isCaughtUp() && reader.nextSeq() > checkedSeq) {
                        onNewEvents();
                    }
                    wasCaughtUp = reader.isCaughtUp();
                    checkedNs = nowNs;
                    checkedSeq = reader.nextSeq();
                    if (work == 0 && reader.isCaughtUp() && !feed.isRebuilding()) {
                        onCaughtUp.run();
                    }
                    if (!isBusy || nowNs - flushedNs >= BUSY_FLUSH_INTERVAL_NS) {
                        flushedNs = nowNs;
                        feed.flush();
                    }
                    String stage = feed.isRebuilding() ? "rebuilding the books from " : "following ";
                    progress.onProgress(stage + node, "events", reader.nextSeq() - 1, 0);
                }
                idle.idle(work);
            }
        }
    }

    /** A node serves its record before its cluster has a leader, so only new events show that the cluster works. */
    private void onNewEvents() {
        if (start.isWaiting()) {
            progress.onNotice("reading from " + node);
        }
        start.end();
    }

    /** 0 if no node answers in time, or the genesis was purged: then the place of the store decides. */
    private long clusterId(EventStreamConfig config, BooleanSupplier isStopped) {
        Names found = new Names();
        EventHandler learning =
                (seq, topic, templateId, buffer, offset, length) -> found.learn(templateId, buffer, offset);
        long deadlineNs = System.nanoTime() + GENESIS_TIMEOUT_NS;
        try (EventStreamReader reader = new EventStreamReader(config, learning)) {
            while (found.clusterId() == 0 && System.nanoTime() - deadlineNs < 0 && !isStopped.getAsBoolean()) {
                idle.idle(reader.poll());
            }
            return found.clusterId();
        } catch (EventStreamException e) {
            return 0;
        }
    }

    @Override
    public void onNode(String archive, long position) {
        node = archive.substring(CHANNEL.length());
        refused.clear();
        lost = "";
        if (!start.isWaiting()) {
            progress.onNotice("reading from " + node);
        }
    }

    /** Reports each reason once, though the reader tries again and again; the state of Aeron's streams is left out. */
    @Override
    public void onNodeLost(String archive, String detail) {
        String why = detail.contains("Archive connect timeout")
                ? "it does not answer"
                : detail.replaceFirst("^ERROR - ", "");
        String now = archive.substring(CHANNEL.length()) + " cannot be read: " + why;
        if (!start.explain(now, System.nanoTime()) && !now.equals(lost)) {
            lost = now;
            progress.onNotice(now);
        }
    }

    /** Ends after a round over all nodes, because it holds the store's lock, which the new site's export needs. */
    @Override
    public void onOutdatedSite(String archive, OutdatedSiteException refusal) {
        if (!refused.add(archive)) {
            throw new ExportException(
                    "the store belongs to the site of takeover " + refusal.seenId()
                            + ", which has replaced these nodes. Nothing of theirs was written; export them into another store",
                    refusal);
        }
    }
}
