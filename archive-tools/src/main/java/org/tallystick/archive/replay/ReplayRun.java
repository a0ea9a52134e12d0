package org.tallystick.archive.replay;

import java.io.IOException;
import java.util.List;
import java.util.stream.Collectors;
import org.agrona.DirectBuffer;
import org.tallystick.archive.replay.ReplayResult.End;
import org.tallystick.archive.replay.ReplayResult.HashRequests;
import org.tallystick.archive.replay.ReplayResult.Hashes;
import org.tallystick.archive.replay.ReplayResult.Start;
import org.tallystick.archive.replay.ReplayResult.Tail;
import org.tallystick.archive.replay.ReplayResult.Work;
import org.tallystick.archive.source.JobProgress;
import org.tallystick.archive.source.LogEntry;
import org.tallystick.archive.source.LogReader;
import org.tallystick.archive.source.NodeSource;
import org.tallystick.codecs.HighWaterMark;
import org.tallystick.codecs.events.HashReportedDecoder;
import org.tallystick.codecs.events.TradeDecoder;
import org.tallystick.engine.ExchangeEngine;
import org.tallystick.node.storage.LogEntries;
import org.tallystick.node.storage.StorageException;

/** Replays the log of a node as a plan says. For one run. */
public final class ReplayRun {
    private static final int ENTRIES_BETWEEN = 4096;

    private final NodeSource node;
    private final ReplayPlan plan;
    private final JobProgress progress;

    private final HashReportedDecoder reported = new HashReportedDecoder();
    private HashRequests hashRequests = new HashRequests(0, 0, 0, 0, 0);
    private long events;
    private long trades;
    private long frameEnd;
    private RecordedComparison comparison;
    private ReplayFiles files;

    public ReplayRun(NodeSource node, ReplayPlan plan, JobProgress progress) {
        this.node = node;
        this.plan = plan;
        this.progress = progress;
    }

    /** Replays; a {@link StorageException} if the log or the snapshot cannot be read where it is to begin. */
    public ReplayResult run() throws IOException {
        long committed = node.committed();
        long wanted = plan.end(node, committed);
        try (LogReplay replay = open(wanted).tellingEvents(this::onEvent);
                RecordedComparison recorded =
                        plan.isCompared() ? new RecordedComparison(node, replay.eventPosition()) : null;
                ReplayFiles written =
                        plan.out() == null ? null : new ReplayFiles(plan.out(), replay.engine(), plan.hasEvents())) {
            comparison = recorded;
            files = written;
            ExchangeEngine engine = replay.engine();
            Start start = new Start(replay.logPosition(), replay.eventPosition(), engine.eventSeq());
            long wallNs = replay(replay, wanted);
            ReplayResult result = new ReplayResult(
                    node.name(),
                    start,
                    new End(
                            replay.logPosition(),
                            committed,
                            wanted,
                            replay.eventPosition(),
                            engine.eventSeq(),
                            engine.engineTimeNs()),
                    new Work(
                            replay.entries(),
                            engine.counts().commands(),
                            engine.counts().timerFirings(),
                            events,
                            trades,
                            engine.venue().exchange().openOrders(),
                            wallNs),
                    new Hashes(engine.marketHash(), engine.stateHash(), engine.runningHash()),
                    hashRequests,
                    compared(replay),
                    tail(committed),
                    replay.damage());
            if (files != null) {
                files.complete(result.json());
            }
            return result;
        }
    }

    private LogReplay open(long limit) {
        if (plan.start() == ReplayPlan.Start.OLDEST) {
            return LogReplay.fromOldest(node, limit, this::onFrame);
        }
        List<LogEntries.Snapshot> snapshots = node.snapshots();
        if (snapshots.isEmpty()) {
            throw new StorageException(node.name() + " has no snapshot to begin with");
        }
        boolean isLatest = plan.start() == ReplayPlan.Start.LATEST_SNAPSHOT;
        LogEntries.Snapshot snapshot = snapshots.stream()
                .filter(each -> isLatest || each.logPosition() == plan.fromPosition())
                .findFirst()
                .orElseThrow(() -> new StorageException(node.name() + " has no snapshot at log position "
                        + plan.fromPosition() + "; it has "
                        + snapshots.stream()
                                .map(each -> Long.toString(each.logPosition()))
                                .collect(Collectors.joining(", "))));
        return LogReplay.fromSnapshot(node, snapshot, limit, this::onFrame);
    }

    private long replay(LogReplay replay, long wanted) {
        long end = node.log().isStopped() ? Math.min(wanted, node.log().stopPosition()) : wanted;
        long first = replay.logPosition();
        long beginNs = System.nanoTime();
        while ((comparison == null || !comparison.isDifferent) && replay.next()) {
            if (replay.entries() % ENTRIES_BETWEEN == 0) {
                progress.onProgress("replaying", "bytes", replay.logPosition() - first, end - first);
            }
        }
        return System.nanoTime() - beginNs;
    }

    private void onFrame(long begin, long end, DirectBuffer buffer, int offset, int length) {
        frameEnd = end;
        if (comparison != null) {
            comparison.onFrame(begin, end, buffer, offset, length);
        }
    }

    private void onEvent(EventFrame event) {
        events++;
        if (event.templateId() == TradeDecoder.TEMPLATE_ID) {
            trades++;
        } else if (event.templateId() == HashReportedDecoder.TEMPLATE_ID) {
            reported.wrap(
                    event.buffer(),
                    event.block(),
                    HashReportedDecoder.BLOCK_LENGTH,
                    HashReportedDecoder.SCHEMA_VERSION);
            hashRequests = new HashRequests(
                    hashRequests.count() + 1, event.seq(), frameEnd, reported.marketHash(), reported.stateHash());
        }
        if (files != null) {
            files.onEvent(event);
        }
    }

    private ReplayResult.Record compared(LogReplay replay) {
        if (comparison == null) {
            return null;
        }
        replay.showHeldFrame(comparison::onHeldFrame);
        comparison.finish(replay.logPosition());
        return comparison.result(comparison.isDifferent ? ReplayDifference.of(node, comparison, replay) : null);
    }

    /** The committed position may lie inside a bundle, so the reading begins at the end of an entry before. */
    private Tail tail(long committed) {
        HighWaterMark mark = node.mark();
        long begin = Math.max(LogReader.beginBefore(node.log(), committed), mark == null ? 0 : mark.logPosition());
        long entries = 0;
        try (LogReader log = new LogReader(node.frames(node.log(), begin, Long.MAX_VALUE)).underRulesOf(node)) {
            LogEntry entry = new LogEntry();
            while (log.next(entry)) {
                entries += log.end() > committed ? 1 : 0;
            }
            return new Tail(entries, Math.max(0, log.end() - committed), plan.isUncommitted());
        }
    }
}
