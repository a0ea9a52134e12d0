package org.tallystick.gateway.feed;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.tallystick.client.EventHandler;
import org.tallystick.client.EventStreamConfig;
import org.tallystick.client.access.KeyTable;
import org.tallystick.client.market.MarketFeed;
import org.tallystick.client.market.PublicFeedPublisher;
import org.tallystick.client.market.ReaderState;
import org.tallystick.client.transport.SiteCheck;
import org.tallystick.codecs.events.FrameHeaderDecoder;
import org.tallystick.codecs.events.HashReportedDecoder;
import org.tallystick.codecs.events.KeyRevokedDecoder;
import org.tallystick.codecs.events.MessageHeaderDecoder;
import org.tallystick.codecs.feed.DropCopyStateEncoder;
import org.tallystick.codecs.feed.ReaderRequestKind;
import org.tallystick.codecs.keys.StatedSite;
import org.tallystick.codecs.types.SiteState;
import org.tallystick.gateway.common.KeyLookup;
import org.tallystick.gateway.common.Turns;

/** One history of the exchange, on the feed's thread: its state, the public feed, the history, and the readers that follow. */
final class ServedMarket implements AutoCloseable {
    private static final long EVENTS_A_SAVE = 100_000;
    /** A save forces a file for each participant, on a disk that may hold a node's log too. */
    private static final long LEAST_SAVE_PAUSE_NS = TimeUnit.SECONDS.toNanos(2);

    private static final long SAVE_INTERVAL_NS = TimeUnit.MINUTES.toNanos(1);
    private static final long PROGRESS_INTERVAL_NS = TimeUnit.SECONDS.toNanos(5);

    // Saving takes at most one part in so many of the thread's time, and so does making states for readers.
    private static final int SAVE_SHARE = 20;
    private static final int STATE_SHARE = 5;
    private static final long LEAST_STATE_PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(1);

    // For any thread.
    final KeyLookup keys;
    final SessionOwners owners = new SessionOwners();

    final FeedFolder folder;
    final History history;

    private final FeedConfig config;
    private final ReaderState state;
    private final MarketFeed feed;
    private final PublicFeedPublisher publisher;
    private final KeyTable logged = new KeyTable();
    private final HistoryReports reports;
    private final Followers followers;
    private final HistoryRebuild rebuild;
    private final Readers readers;

    /** By the participant of the key. Guarded by itself. */
    private final Turns<StateRequest> requests = new Turns<>();

    private final AtomicLong polledNs = new AtomicLong(System.nanoTime());
    private final long firstSeq;
    private long savedSeq;
    private long savedNs = System.nanoTime();
    private long saveDueNs = savedNs;
    private long stateDueNs = savedNs;
    private long toldNs = savedNs;
    private boolean hasCaughtUp;
    private boolean hasToldRefusal;
    private boolean hasToldWait;

    /** The last event, once the exchange has shown the running hash of the first snapshot; until then 0. */
    private volatile long checkedSeq;

    private volatile long clusterId;

    private volatile boolean isCaughtUp;
    private volatile boolean hasRequests;

    /** The market that the feed has rebuilt is not the exchange's. */
    static final class WrongMarketException extends RuntimeException {
        private static final long serialVersionUID = 1;

        WrongMarketException(long seq) {
            super("the market at event " + seq + " does not have the hash that the exchange reports");
        }
    }

    /** A snapshot for a reader, with its last event and the participant's last report. A server's snapshot is in its session's file. */
    record Cut(byte[] state, long seq, long reportSeq) {
        /** The snapshot does not have the participant, so only its history knows the last report. */
        static final long UNCOUNTED = Long.MAX_VALUE;
    }

    private record StateRequest(ReaderSession session, ReaderRequestKind kind, CompletableFuture<Cut> result) {}

    ServedMarket(FeedConfig config, ReaderState state, FeedFolder folder, Readers readers) {
        this.config = config;
        this.state = state;
        this.folder = folder;
        this.readers = readers;
        feed = state.feed().takeovers(readers.takeovers);
        firstSeq = feed.seq();
        savedSeq = firstSeq;
        history = new History(folder.history(), firstSeq, History.SEGMENT_LENGTH);
        rebuild = new HistoryRebuild(config, history);
        followers = new Followers(state, history);
        keys = readers.keysWith(logged);
        state.kept().replay(logged);
        state.kept().replay(owners);
        readers.lag.advance(firstSeq, 0);
        reports = HistoryReports.subscribe(feed, history);
        reports.copyTo(followers);
        feed.tap(new Tap());
        EventStreamConfig events = config.exchange().eventStreamConfig();
        publisher = new PublicFeedPublisher(state, events.aeronFolder(), config.channel(), events.idle());
    }

    /** Begins to follow the exchange. */
    void connect() {
        EventStreamConfig events = config.exchange().eventStreamConfig();
        feed.connect(events.archives(ownNodeFirst(events, config.address())).feeds(List.of()));
        polledNs.set(System.nanoTime());
        readers.serve(this);
    }

    /**
     * Orders the nodes so that the first two feed processes read different followers, whichever node leads. The failure of
     * one node then stalls only one of them. Feed processes and nodes are listed in the same order.
     */
    static List<String> ownNodeFirst(EventStreamConfig events, String address) {
        List<String> archives = new ArrayList<>(events.archives());
        int own = events.feeds().indexOf(address);
        if (events.prefersFollowers() && own >= 0 && events.feeds().size() == archives.size()) {
            Collections.rotate(archives, -own);
            if (own == 0) {
                Collections.reverse(archives.subList(1, archives.size()));
            }
        }
        return archives;
    }

    /** Takes the events that the backup has after its snapshot, and saves the result. */
    void readBackup(BooleanSupplier isStopped) {
        config.read(feed, 0, () -> {
            if (feed.seq() - savedSeq >= EVENTS_A_SAVE) {
                saveInTurn(System.nanoTime());
            }
            tellProgress(System.nanoTime());
            return isStopped.getAsBoolean();
        });
        config.log().accept("the backup has brought it to event " + feed.seq());
        if (feed.seq() > savedSeq) {
            folder.awaitSaved();
            save();
        }
    }

    /** One handler for all parts, because the compiler cannot inline the calls of a list of handlers. */
    private final class Tap implements EventHandler {
        @Override
        public void onBegin(FrameHeaderDecoder frame) {
            reports.onBegin(frame);
        }

        @Override
        public void onEvent(long seq, int topic, int templateId, DirectBuffer buffer, int offset, int length) {
            if (!ReaderState.isOfOrders(templateId)) {
                logged.onEvent(seq, topic, templateId, buffer, offset, length);
                onControl(seq, templateId, buffer, offset);
                owners.onEvent(seq, topic, templateId, buffer, offset, length);
                reports.onEvent(seq, topic, templateId, buffer, offset, length);
            }
            followers.onEvent(seq, topic, templateId, buffer, offset, length);
        }

        @Override
        public void onCommit(FrameHeaderDecoder frame) {
            readers.lag.advance(feed.seq(), frame.logTime());
            followers.onCommit(frame);
        }

        @Override
        public void onCheckpointAt(long position, long nextSeq, long runningHash) {
            // The default allocates.
        }
    }

    private void onControl(long seq, int templateId, DirectBuffer buffer, int offset) {
        history.ended.onEvent(feed, templateId, buffer, offset);
        if (templateId == KeyRevokedDecoder.TEMPLATE_ID) {
            readers.closeRevoked(keys);
        } else if (templateId == HashReportedDecoder.TEMPLATE_ID && firstSeq > 0) {
            // A market that was built from the first event would come out the same again.
            long reported = new HashReportedDecoder()
                    .wrapAndApplyHeader(buffer, offset, new MessageHeaderDecoder())
                    .marketHash();
            if (reported != feed.market().marketHash()) {
                throw new WrongMarketException(seq);
            }
        }
    }

    int poll() {
        state.wantPackets(publisher.hasReaders() || !followers.isEmpty());
        int work = feed.poll() + publisher.poll();
        followers.handOver();
        history.cutOffDamage(feed, config.log());
        rebuild.poll();
        isCaughtUp = feed.isCaughtUp();
        hasCaughtUp |= isCaughtUp;
        if (checkedSeq != feed.seq() && (isCaughtUp || feed.seq() > firstSeq)) {
            if (clusterId == 0) {
                clusterId = feed.names().clusterId();
            }
            checkedSeq = feed.seq();
        }
        long nowNs = System.nanoTime();
        polledNs.lazySet(nowNs);
        if (hasRequests && nowNs - stateDueNs >= 0) {
            answer(nextRequest());
            stateDueNs = nowNs + Math.max(LEAST_STATE_PAUSE_NS, STATE_SHARE * (System.nanoTime() - nowNs));
            work++;
        }
        // In this order, a failed save is thrown now, and not when the disk has long had space again.
        if (!folder.isSaving() && isSaveDue(nowNs)) {
            saveInTurn(nowNs);
        }
        tellProgress(nowNs);
        return work;
    }

    /** Why it is not ready, or null. It logs the refusal of a site once. */
    String obstacle() {
        if (isCaughtUp) {
            hasToldRefusal = false;
            return feed.siteState() == SiteState.RETIRED ? SiteCheck.RETIRED : null;
        }
        if (feed.outdatedSite() == null) {
            return "it has not caught up with the event stream of any node";
        }
        if (!hasToldRefusal) {
            hasToldRefusal = true;
            config.log().accept(feed.obstacle());
        }
        return feed.obstacle();
    }

    /** What it tells a reader that logs in. For any thread. */
    StatedSite site() {
        return new StatedSite(clusterId, readers.takeovers.id(clusterId), false);
    }

    private void tellProgress(long nowNs) {
        if (!hasCaughtUp && nowNs - toldNs >= PROGRESS_INTERVAL_NS) {
            toldNs = nowNs;
            if (feed.seq() > firstSeq) {
                config.log().accept("has read " + feed.seq() + " events");
            } else if (!hasToldWait) {
                hasToldWait = true;
                config.log().accept("waiting for events");
            }
        }
    }

    private boolean isSaveDue(long nowNs) {
        return checkedSeq > savedSeq && (checkedSeq - savedSeq >= EVENTS_A_SAVE || nowNs - savedNs >= SAVE_INTERVAL_NS);
    }

    private void saveInTurn(long nowNs) {
        if (nowNs - saveDueNs >= 0 && !folder.isSaving()) {
            save();
            savedNs = nowNs;
            saveDueNs = nowNs + Math.max(LEAST_SAVE_PAUSE_NS, SAVE_SHARE * (System.nanoTime() - nowNs));
        }
    }

    private void save() {
        savedSeq = feed.seq();
        folder.save(history.flush(savedSeq), state::save, () -> history.expire(config.keep()));
        history.release(id -> History.isAbsent(feed, id));
    }

    void saveLast() {
        folder.awaitSaved();
        if (checkedSeq > savedSeq) {
            save();
            folder.awaitSaved();
        }
    }

    private StateRequest nextRequest() {
        synchronized (requests) {
            hasRequests = requests.count() > 0;
            return requests.next();
        }
    }

    /** A request for which there is no capacity waits for its next turn. */
    private void answer(StateRequest request) {
        ReaderSession session = request == null ? null : request.session;
        if (session == null || !readers.hasRoomForState(session.holderId())) {
            return;
        }
        if (request.kind == ReaderRequestKind.READER_STATE) {
            session.holdState(folder.spool(state));
            request.result.complete(new Cut(null, feed.seq(), Cut.UNCOUNTED));
            return;
        }
        int id = session.participantId();
        long reportSeq =
                History.isAbsent(feed, id) ? Cut.UNCOUNTED : feed.dropCopy().lastReportSeq(id);
        byte[] saved = switch (request.kind) {
            case DROP_COPY -> dropCopyState(reportSeq);
            case FOLLOW -> state.saveViewOf(id);
            default -> feed.save();
        };
        session.holdState(saved.length);
        if (request.kind == ReaderRequestKind.FOLLOW) {
            followers.add(session);
        } else if (request.kind == ReaderRequestKind.DROP_COPY) {
            followers.addDropCopy(session);
        }
        request.result.complete(new Cut(saved, feed.seq(), reportSeq));
    }

    private byte[] dropCopyState(long reportSeq) {
        byte[] bytes = new byte[DropCopyStateEncoder.BLOCK_LENGTH];
        new DropCopyStateEncoder()
                .wrap(new UnsafeBuffer(bytes), 0)
                .eventSeq(feed.seq())
                .lastReportSeq(reportSeq)
                .clusterId(feed.names().clusterId())
                .generation(feed.generation());
        return bytes;
    }

    /**
     * Asks for a snapshot between two transactions. A participant's session gets all transactions after it. For any
     * thread.
     */
    CompletableFuture<Cut> cut(ReaderSession session, ReaderRequestKind kind) {
        StateRequest request = new StateRequest(session, kind, new CompletableFuture<>());
        List<Integer> holder = List.of(session.holderId());
        request.result.whenComplete((state, cancelled) -> {
            synchronized (requests) {
                requests.remove(holder, request);
            }
        });
        synchronized (requests) {
            hasRequests = requests.add(holder, request);
        }
        return request.result;
    }

    /**
     * The last event of the oldest snapshot that readers, or the feed's next start, may resume from. For any thread.
     */
    long oldestStateSeq() {
        return folder.oldestSeq().orElse(firstSeq);
    }

    /** Time since its last poll. For any thread. */
    long stalledNs() {
        return System.nanoTime() - polledNs.get();
    }

    /** For any thread. */
    long checkedSeq() {
        return checkedSeq;
    }

    /** For any thread. */
    boolean isCaughtUp() {
        return isCaughtUp;
    }

    @Override
    public void close() {
        readers.serve(null);
        CloseHelper.closeAll(rebuild, publisher, feed);
    }
}
