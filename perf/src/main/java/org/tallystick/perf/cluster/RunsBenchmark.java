package org.tallystick.perf.cluster;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.collections.IntArrayList;
import org.tallystick.client.EventHandler;
import org.tallystick.client.EventStreamReader;
import org.tallystick.client.ExchangeCommands;
import org.tallystick.client.FrameReader;
import org.tallystick.client.SessionListener;
import org.tallystick.codecs.entry.HashReportDecoder;
import org.tallystick.codecs.events.ClosedOutDecoder;
import org.tallystick.codecs.events.FrameHeaderDecoder;
import org.tallystick.codecs.events.MarkSetDecoder;
import org.tallystick.codecs.events.MessageHeaderDecoder;
import org.tallystick.codecs.events.RunSettledDecoder;
import org.tallystick.flow.run.ClusterAccess;
import org.tallystick.flow.run.EngineSession;
import org.tallystick.flow.run.MarketClient;
import org.tallystick.node.counters.NodeCounter;
import org.tallystick.node.local.ClusterStatus;
import org.tallystick.node.local.LocalCluster;
import org.tallystick.node.local.LocalClusterConfig;
import org.tallystick.node.local.SnapshotTaken;
import org.tallystick.perf.rig.BenchNotes;
import org.tallystick.perf.rig.Benchmark;

/**
 * How long runs over so many positions take, in the engine alone or in a cluster, where none may cause an election. Each
 * number of positions gets a new exchange.
 *
 * @param terms null for the engine alone
 * @param jvmFlags more flags for the nodes
 */
public record RunsBenchmark(ClusterTerms terms, List<Long> positions, int rounds, List<String> jvmFlags)
        implements Benchmark {
    private static final Duration TIMEOUT = Duration.ofSeconds(120);
    private static final double MS = 1e6;

    @Override
    public void run(Path folder, BenchNotes notes, Listener listener) throws IOException {
        notes.remark(
                terms == null
                        ? "the engine alone; wall times, the first round with cold code"
                        : "from sending a settlement cycle's command to its answer; new nodes for each"
                                + " number of positions");
        notes.row("cycle|positions|events|liquidations|ms|%s", terms == null ? "MB of events" : "elections");
        List<String> doubts = new ArrayList<>();
        for (long count : positions) {
            Trial trial = new Trial((int) count, notes, doubts, listener);
            if (terms == null) {
                trial.inEngine();
            } else {
                trial.inCluster(folder.resolve("cluster-" + count));
            }
        }
        notes.doubt(doubts);
    }

    /** What the events of the last settlement cycle were. */
    private static final class RunEvents implements EventHandler {
        private final MessageHeaderDecoder header = new MessageHeaderDecoder();
        private final RunSettledDecoder settled = new RunSettledDecoder();
        private long events;
        private long closeOuts;
        private long settledPositions;
        private boolean isRun;

        @Override
        public void onEvent(long seq, int topic, int templateId, DirectBuffer buffer, int offset, int length) {
            if (templateId == MarkSetDecoder.TEMPLATE_ID) {
                isRun = true;
                events = 0;
                closeOuts = 0;
            } else if (templateId == RunSettledDecoder.TEMPLATE_ID) {
                settledPositions =
                        settled.wrapAndApplyHeader(buffer, offset, header).positions();
            } else if (templateId == ClosedOutDecoder.TEMPLATE_ID) {
                closeOuts++;
            }
            events += isRun ? 1 : 0;
        }

        @Override
        public void onCommit(FrameHeaderDecoder frame) {
            isRun = false;
        }
    }

    private final class Trial {
        private final RunEvents seen = new RunEvents();
        private final int count;
        private final BenchNotes notes;
        private final List<String> doubts;
        private final Listener listener;

        Trial(int count, BenchNotes notes, List<String> doubts, Listener listener) {
            this.count = count;
            this.notes = notes;
            this.doubts = doubts;
            this.listener = listener;
        }

        void inEngine() throws IOException {
            OpenPositions market = new OpenPositions(new EngineVenue(), count);
            for (int round = 0; round < rounds; round++) {
                listener.onProgress(of("running"), "rounds", round, rounds);
                market.open();
                market.run();
                notes.sample();
            }
        }

        void inCluster(Path folder) throws IOException {
            listener.onProgress("starting nodes", "", 0, 0);
            LocalClusterConfig.Builder config = terms.config(folder);
            CollectionLogs.FLAGS.forEach(config::jvmFlag);
            jvmFlags.forEach(config::jvmFlag);
            try (LocalCluster cluster = LocalCluster.start(config.build());
                    ClusterAccess access = new ClusterAccess(cluster);
                    MarketClient client = new MarketClient(cluster)) {
                terms.describe(notes, cluster);
                client.begin(OpenPositions.genesis(count));
                client.attach("runs", new SessionListener() {});
                try (EventStreamReader reader = access.events(seen)) {
                    ClusterVenue venue = new ClusterVenue(cluster, client, reader);
                    long firstTerm = venue.settle();
                    CollectionLogs collections = new CollectionLogs(cluster, folder);
                    OpenPositions market = new OpenPositions(venue, count);
                    for (int round = 0; round < rounds; round++) {
                        listener.onProgress(of("running"), "rounds", round, rounds);
                        market.open();
                        venue.snapshot();
                        market.run();
                        notes.sample();
                    }
                    notes.figure(of("longest pause of a snapshot"), "ms").set(venue.longestPauseMs);
                    notes.figure(of("longest garbage collection"), "ms").set(collections.longestMs());
                    notes.cost(of("elections in all rounds"), "elections").set(venue.settle() - firstTerm);
                }
            }
        }

        private String of(String figure) {
            return String.format(Locale.ROOT, "%s, %,d positions", figure, count);
        }

        private void note(String run, long timeNs, int closeOuts, String lastCell) {
            if (seen.settledPositions != count || seen.closeOuts != closeOuts) {
                doubts.add(
                        of(run) + ": " + seen.settledPositions + " were settled and " + seen.closeOuts + " liquidated");
            }
            notes.figure(of(run), "ms").add(timeNs / MS);
            notes.row(
                    "%s|%,d|%,d|%,d|%.1f|%s",
                    run, seen.settledPositions, seen.events, seen.closeOuts, timeNs / MS, lastCell);
        }

        /** Keeps the frames of a settlement cycle, and reads them when its time is taken. */
        private final class EngineVenue implements OpenPositions.Venue {
            private final ExpandableArrayBuffer frames = new ExpandableArrayBuffer(count * 512);
            private final IntArrayList ends = new IntArrayList();
            private final FrameReader reader = new FrameReader(seen);
            private final EngineSession session = new EngineSession(this::onFrame);
            private int end;

            EngineVenue() {
                session.open(OpenPositions.genesis(count));
            }

            private void onFrame(DirectBuffer buffer, int offset, int length) {
                frames.putBytes(end, buffer, offset, length);
                end += length;
                ends.addInt(end);
            }

            private void apply(LongSupplier command) {
                if (command.getAsLong() < 0) {
                    throw new IllegalStateException("the engine did not take a command");
                }
            }

            private void read() {
                for (int i = 0; i < ends.size(); i++) {
                    int start = i == 0 ? 0 : ends.getInt(i - 1);
                    reader.onFrame(frames, start, ends.getInt(i) - start);
                }
                ends.clear();
                end = 0;
            }

            @Override
            public ExchangeCommands session() {
                return session;
            }

            @Override
            public void send(LongSupplier command) {
                apply(command);
                read();
            }

            @Override
            public void time(String run, LongSupplier command, int closeOuts) {
                long beganNs = System.nanoTime();
                apply(command);
                long timeNs = System.nanoTime() - beganNs;
                String size = String.format(Locale.ROOT, "%.1f", end / 1e6);
                read();
                note(run, timeNs, closeOuts, size);
            }
        }

        private final class ClusterVenue implements OpenPositions.Venue {
            private final LocalCluster cluster;
            private final MarketClient client;
            private final EventStreamReader reader;
            private double longestPauseMs;

            ClusterVenue(LocalCluster cluster, MarketClient client, EventStreamReader reader) {
                this.cluster = cluster;
                this.client = client;
                this.reader = reader;
            }

            @Override
            public ExchangeCommands session() {
                return client.session();
            }

            @Override
            public void send(LongSupplier command) throws IOException {
                client.send(command);
                client.pollOnly();
                reader.poll();
            }

            @Override
            public void time(String run, LongSupplier command, int closeOuts) throws IOException {
                long term = settle();
                long beganNs = System.nanoTime();
                client.send(command);
                client.awaitAnswers();
                long timeNs = System.nanoTime() - beganNs;
                note(run, timeNs, closeOuts, Long.toString(electionsSince(term, run)));
            }

            void snapshot() throws IOException {
                long term = settle();
                Aside<SnapshotTaken> taking = Aside.begin("the snapshot", () -> cluster.snapshot(TIMEOUT));
                while (!taking.isDone()) {
                    rest();
                }
                taking.get();
                long elections = electionsSince(term, "snapshot");
                double pauseMs = NodeReadings.greatest(cluster, NodeCounter.SNAPSHOT_DURATION) / MS;
                notes.figure(of("pause of a snapshot"), "ms").add(pauseMs);
                longestPauseMs = Math.max(longestPauseMs, pauseMs);
                notes.row("pause of a snapshot|%,d|0|0|%.1f|%d", count, pauseMs, elections);
            }

            private long electionsSince(long term, String cause) throws IOException {
                long elections = settle() - term;
                notes.details()
                        .put("elections", notes.details().path("elections").asLong() + elections);
                if (elections > 0) {
                    doubts.add(of(cause) + ": " + elections + " elections");
                }
                return elections;
            }

            /**
             * Waits until the reader and all nodes have all events, and the nodes take part. An election that was begun has
             * ended by then. Returns the leader's term.
             */
            private long settle() throws IOException {
                client.awaitAnswers();
                HashReportDecoder hash = client.request(client.session()::hash).first(HashReportDecoder::new);
                long lastSeq = hash.eventSeq();
                long deadlineNs = System.nanoTime() + TIMEOUT.toNanos();
                while (reader.nextSeq() <= lastSeq || !haveAll(lastSeq)) {
                    if (System.nanoTime() - deadlineNs > 0) {
                        throw new IOException(
                                "after " + TIMEOUT.toSeconds() + " s a node or the reader lacks event " + lastSeq);
                    }
                    rest();
                }
                return NodeReadings.term(cluster);
            }

            private boolean haveAll(long eventSeq) throws IOException {
                ClusterStatus status = cluster.glance();
                return status.nodes().stream().allMatch(node -> status.takesPart(node.id()))
                        && Arrays.stream(NodeReadings.of(cluster, NodeCounter.EVENT_SEQUENCE))
                                .allMatch(seq -> seq >= eventSeq);
            }

            private void rest() {
                if (client.pollOnly() + reader.poll() == 0) {
                    LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(1));
                }
            }
        }
    }
}
