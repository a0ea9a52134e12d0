package org.tallystick.client;

import io.aeron.archive.client.AeronArchive;
import io.aeron.exceptions.AeronException;
import io.aeron.logbuffer.ControlledFragmentHandler;
import io.aeron.logbuffer.ControlledFragmentHandler.Action;
import io.aeron.logbuffer.Header;
import java.time.Duration;
import java.util.Arrays;
import java.util.LongSummaryStatistics;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.tallystick.base.JvmFlags;
import org.tallystick.client.EventStreamConfig.Checkpoint;
import org.tallystick.client.access.AccessRefusedException;
import org.tallystick.client.access.OutdatedSiteException;
import org.tallystick.client.access.Takeovers;
import org.tallystick.client.transport.ArchiveLogon;
import org.tallystick.client.transport.ArchiveReplay;
import org.tallystick.client.transport.ArchiveSite;
import org.tallystick.client.transport.ClientCredentials;
import org.tallystick.client.transport.DriverClient;
import org.tallystick.client.transport.OwnAddress;
import org.tallystick.client.transport.RecordedStream;
import org.tallystick.codecs.types.RejectReason;

/**
 * Reads the recorded event stream of an exchange: everything after a given event, then what comes, without a gap and
 * without a duplicate. Where a node is lost, or does not go on, the next one is asked for the rest: positions and bytes are the
 * same on all nodes, and the running hash shows that they are. Where they are not, as after a restore from a backup, it
 * ends with a {@link ContradictingNodesException}.
 *
 * <p>It reads what a node has recorded, one replay at a time, at its own pace; so a slow reader never holds up a node. No
 * thread of its own: all happens in {@link #poll}. One thread at a time.
 */
public final class EventStreamReader implements AutoCloseable {
    private enum State {
        /** Until the next node is tried. */
        WAITING,
        CONNECTING,
        /** Looking for the place of an event. */
        SEARCHING,
        /** Looking whether the node has the history that was read. */
        COMPARING,
        READING,
        CLOSED
    }

    private static final int FRAGMENT_LIMIT = 64;
    private static final long HOUSEKEEPING_NS = TimeUnit.MILLISECONDS.toNanos(1);
    private static final long MIN_DELAY_NS = TimeUnit.MILLISECONDS.toNanos(20);
    private static final long MAX_DELAY_NS = TimeUnit.SECONDS.toNanos(1);

    private final EventStreamListener listener;
    private final FrameChain chain;
    private final ControlledFragmentHandler onFragment = this::onFragment;
    private final DriverClient client;

    /** The oldest event of each node that has lacked a wanted one; else 0. */
    private final long[] oldestSeqs;

    private final ShortStreams shortStreams;
    private final NodeScout scout;
    /** Null once the configuration names the address for answers. */
    private OwnAddress ownAddress;

    private EventStreamConfig config;
    private Takeovers seen = new Takeovers();
    private ArchiveSite site = new ArchiveSite(seen);
    private State state = State.WAITING;
    private int node;
    private ArchiveLogon logon;
    private AeronArchive archive;
    private long clusterId;
    private RecordedStream recording;
    private EventSearch search;
    private FrameProbe probe;
    private ArchiveReplay replay;
    private long attemptNs;
    private long delayNs = MIN_DELAY_NS;
    private int lostInARow;
    private int refusals;
    private long housekeepingDeadlineNs;
    private long lastFrameNs;
    private RuntimeException failure;
    private RuntimeException lastFailure;
    private long replays;

    /** Whether the reader was caught up when it chose to move to this node. To its users, the move is no interruption. */
    private boolean hasMovedCaughtUp;

    /**
     * A reader that has not asked for anything yet.
     *
     * @param config  where to read and from which event on
     * @param handler takes the events
     * @throws IllegalStateException where Java was started without the {@linkplain JvmFlags flags} that are needed
     */
    public EventStreamReader(EventStreamConfig config, EventHandler handler) {
        this(config, handler, new EventStreamListener() {});
    }

    /**
     * A reader that tells which node it reads from.
     *
     * @param config   where to read and from which event on
     * @param handler  takes the events
     * @param listener hears of the nodes
     * @throws IllegalStateException where Java was started without the {@linkplain JvmFlags flags} that are needed
     */
    public EventStreamReader(EventStreamConfig config, EventHandler handler, EventStreamListener listener) {
        JvmFlags.checkClient();
        config.validate();
        this.config = config;
        this.ownAddress = OwnAddress.ON_THE_ROUTE.equals(config.responseChannel())
                ? OwnAddress.ofChannels(config.archives())
                : null;
        this.listener = listener;
        this.chain = new FrameChain(config, handler);
        this.client = new DriverClient(config.aeronFolder(), "tallystick-events", config.idle());
        this.oldestSeqs = new long[config.archives().size()];
        this.shortStreams = new ShortStreams(config.archives().size());
        this.scout = new NodeScout(client, config.archives().size());
        this.attemptNs = System.nanoTime();
    }

    /**
     * Shares what the client has seen of takeovers. The reader skips the nodes of an old site. Call it before the first poll.
     *
     * @param seen as from {@code ExchangeEndpoint.takeovers()}
     * @return this
     */
    public EventStreamReader takeovers(Takeovers seen) {
        this.seen = seen;
        site = new ArchiveSite(seen);
        return this;
    }

    /** {@return why it has refused the last node that answered, or null} It keeps trying all nodes. */
    public OutdatedSiteException outdatedSite() {
        return site.refusal();
    }

    /**
     * Reads what has arrived. Waits only for the answer of an archive that is asked for a replay. Whatever a node does, it
     * is told to the listener and another one is tried; what is thrown ends the reader, and is thrown again by the next call.
     *
     * @return how much was done, 0 where the caller may idle
     * @throws EventsPurgedException where no node holds the next event any more
     * @throws ContradictingNodesException where a node has another history than the one that was read
     * @throws EventStreamException  where the stream is damaged
     */
    public int poll() {
        if (failure != null) {
            throw failure;
        }
        if (state == State.CLOSED) {
            return 0;
        }
        long nowNs = System.nanoTime();
        try {
            if (chain.isInFrame()) {
                return readRest();
            }
            return client.hasDied(nowNs) ? onDriverDied(nowNs) : work(nowNs);
        } catch (AeronException e) {
            if (failure != null) {
                throw failure;
            }
            lastFailure = e;
            lose(nowNs, e.getMessage());
            endIfRefused(ClientCredentials.refusalOfReader(e, config.key()));
            return 1;
        } catch (OutdatedSiteException e) {
            String refused = config.archives().get(node);
            lastFailure = e;
            lose(nowNs, e.getMessage());
            listener.onOutdatedSite(refused, e);
            return 1;
        } catch (EventStreamException e) {
            failure = e;
            leaveNode();
            throw e;
        }
    }

    /** A node that starts or lags does not know every key yet, so a reader that has read before waits for it. */
    private void endIfRefused(AccessRefusedException refusal) {
        if (refusal != null
                && (refusal.reason() != RejectReason.UNKNOWN_KEY
                        || replays == 0 && ++refusals > config.archives().size())) {
            failure = refusal;
            throw refusal;
        }
    }

    private int onDriverDied(long nowNs) {
        lose(nowNs, "the media driver in " + config.aeronFolder() + " is gone" + client.because());
        client.close();
        return 1;
    }

    private int work(long nowNs) {
        return switch (state) {
            case WAITING -> nowNs - attemptNs < 0 ? 0 : connect(nowNs);
            case CONNECTING -> pollConnect(nowNs);
            case SEARCHING -> search(nowNs);
            case COMPARING -> compare(nowNs);
            case READING -> read(nowNs);
            default -> 0;
        };
    }

    private int pollConnect(long nowNs) {
        int step = logon.step();
        try {
            archive = logon.poll();
        } catch (AccessRefusedException e) {
            checkCluster();
            throw e;
        }
        if (archive == null) {
            return logon.step() == step ? 0 : 1;
        }
        refusals = 0;
        clusterId = clusterId == 0 ? logon.clusterId() : clusterId;
        begin(nowNs);
        return 1;
    }

    /** A new cluster at the same address refuses the key, so its events cannot be compared. Its challenge names it. */
    private void checkCluster() {
        long named = logon.clusterId();
        if (clusterId != 0 && named != 0 && named != clusterId) {
            throw new ContradictingNodesException(String.format(
                    "%s is of cluster %016x, and the events were of cluster %016x",
                    config.archives().get(node), named, clusterId));
        }
    }

    private int connect(long nowNs) {
        if (!client.connect(nowNs)) {
            lastFailure = client.lastFailure();
            attemptLater(nowNs);
            return 0;
        }
        if (ownAddress != null) {
            String answers = ownAddress.poll();
            if (answers == null) {
                return 0;
            }
            config = config.responsesTo(answers);
            ownAddress = null;
        }
        logon = new ArchiveLogon(client, config, node);
        state = State.CONNECTING;
        return 1;
    }

    /** Begins to read where the chain is to go on, or to search for it. */
    private void begin(long nowNs) {
        recording = RecordedStream.find(archive, chain.position());
        site.ask(archive, logon.clusterId(), nowNs);
        if (recording == null) {
            lose(nowNs, "the archive holds no event stream");
            return;
        }
        if (chain.needsProbe(recording)) {
            beginProbe(nowNs);
        } else if (!chain.isPlaced() || recording.startPosition() > chain.position()) {
            beginSearch();
        } else {
            beginReplay(recording.id(), nowNs);
        }
    }

    private void beginSearch() {
        search = new EventSearch(client.aeron(), archive, config, recording, chain.wantedSeq(), chain.position());
        state = State.SEARCHING;
    }

    /** A node that is behind is normal in a failover. It is looked into only when no other node was of use. */
    private void beginProbe(long nowNs) {
        boolean isBehind = chain.isPlaced() && recording.endPosition() < chain.position();
        if (recording.places() == 0
                || isBehind && lostInARow < config.archives().size()) {
            loseAsShort(nowNs);
            return;
        }
        try {
            probe = new FrameProbe(
                    client.aeron(),
                    archive,
                    config,
                    recording,
                    chain.probeBegin(recording),
                    chain.probePosition(recording));
        } catch (AeronException e) {
            chain.onProbeRefused();
            throw e;
        }
        lastFrameNs = nowNs;
        state = State.COMPARING;
    }

    private int compare(long nowNs) {
        int fragments = probe.poll(nowNs);
        if (!probe.isDone()) {
            lastFrameNs = fragments > 0 ? nowNs : lastFrameNs;
            if (nowNs - lastFrameNs >= config.timeout().toNanos()) {
                lose(nowNs, "no frame to compare for " + config.timeout());
            }
            return fragments;
        }
        String channel = config.archives().get(node);
        Checkpoint found = probe.place();
        FrameChain.Comparison comparison = chain.compare(channel, found, probe.logTimeNs());
        probe.stop();
        probe = null;
        switch (comparison) {
            case SAME -> beginReplay(recording.id(), nowNs);
            case TO_SEARCH -> beginSearch();
            default -> {
                boolean isLater = comparison == FrameChain.Comparison.SHORTER_AND_LATER;
                if (shortStreams.isOtherHistory(node, found.position(), isLater, nowNs)) {
                    throw chain.shorterAndLater(channel, found);
                }
                loseAsShort(nowNs);
            }
        }
        return 1;
    }

    /** The text stays the same while the node grows, so that a listener can tell it once. */
    private void loseAsShort(long nowNs) {
        lose(nowNs, "the recording ends before event " + (chain.wantedSeq() - 1));
    }

    private int search(long nowNs) {
        EventSearch.Outcome outcome = search.poll(nowNs);
        switch (outcome) {
            case SEARCHING -> {
                return search.isWaiting() ? 0 : 1;
            }
            case PURGED -> onPurged(nowNs);
            default -> {
                chain.place(outcome, search.position(), search.oldestSeq());
                long recordingId = search.recordingId();
                search.close();
                search = null;
                beginReplay(recordingId, nowNs);
            }
        }
        return 1;
    }

    /**
     * Another node may hold more. But a purge covers all nodes, so a minority that is down is asked twice and not waited for.
     */
    private void onPurged(long nowNs) {
        oldestSeqs[node] = search.oldestSeq();
        LongSummaryStatistics purged =
                Arrays.stream(oldestSeqs).filter(seq -> seq > chain.wantedSeq()).summaryStatistics();
        if (purged.getCount() == oldestSeqs.length
                || 2 * purged.getCount() > oldestSeqs.length && lostInARow >= 2 * oldestSeqs.length) {
            throw new EventsPurgedException(chain.wantedSeq(), purged.getMin());
        }
        lose(nowNs, "event " + chain.wantedSeq() + " was purged; the oldest is " + oldestSeqs[node]);
    }

    private void beginReplay(long recordingId, long nowNs) {
        try {
            replay = new ArchiveReplay(
                    client.aeron(), archive, config, recordingId, chain.position(), AeronArchive.REPLAY_ALL_AND_FOLLOW);
        } catch (AeronException e) {
            chain.onRefused();
            throw e;
        }
        replays++;
        lastFrameNs = nowNs;
        state = State.READING;
        scout.watch(node, logon, config, seen, nowNs);
        chain.onReplay(config.archives().get(node));
        listener.onNode(config.archives().get(node), chain.position());
    }

    private int read(long nowNs) {
        if (nowNs - housekeepingDeadlineNs >= 0) {
            housekeepingDeadlineNs = nowNs + HOUSEKEEPING_NS;
            CandidateNode better = scout.poll(chain.position(), nowNs);
            if (better != null) {
                moveTo(better);
                return 1;
            }
            if (site.isDue(nowNs)) {
                site.ask(archive, logon.clusterId(), nowNs);
            }
        }
        if (scout.isPausing()) {
            return 0;
        }
        int fragments = replay.poll(onFragment, FRAGMENT_LIMIT, nowNs);
        if (chain.isMisplaced()) {
            lose(nowNs, "an event other than " + chain.wantedSeq() + " is at position " + chain.position());
        } else if (fragments > 0) {
            if (lostInARow > 0) {
                shortStreams.clear();
            }
            lastFrameNs = nowNs;
            lostInARow = 0;
            delayNs = MIN_DELAY_NS;
        } else if (replay.isOver()) {
            lose(nowNs, "the replay has ended");
        } else if (oldestSeqs.length > 1
                && nowNs - lastFrameNs >= config.stallTimeout().toNanos()) {
            lose(nowNs, "no event for " + config.stallTimeout());
        }
        return fragments;
    }

    /** Continues as after the loss of a node, so the same checks apply. */
    private void moveTo(CandidateNode better) {
        boolean wasCaughtUp = isCaughtUp();
        replay.stop();
        leaveNode();
        hasMovedCaughtUp = wasCaughtUp;
        node = better.node;
        logon = better.logon;
        state = State.CONNECTING;
    }

    private int readRest() {
        try {
            chain.readRest();
            return 1;
        } catch (RuntimeException e) {
            failure = e;
            throw e;
        }
    }

    private Action onFragment(DirectBuffer buffer, int offset, int length, Header header) {
        try {
            if (!chain.onFrame(buffer, offset, length, header.position())) {
                return Action.ABORT;
            }
        } catch (RuntimeException e) {
            failure = e;
            throw e;
        }
        return chain.nextSeq() > chain.untilSeq ? Action.BREAK : Action.CONTINUE;
    }

    /** The node is of no use now: the next one is tried, after a delay where all of them were. */
    private void lose(long nowNs, String detail) {
        String lost = config.archives().get(node);
        leaveNode();
        node = (node + 1) % config.archives().size();
        lostInARow++;
        attemptLater(nowNs);
        listener.onNodeLost(lost, detail);
    }

    private void attemptLater(long nowNs) {
        state = State.WAITING;
        boolean wereAll = lostInARow % config.archives().size() == 0;
        attemptNs = nowNs + (wereAll ? delayNs : MIN_DELAY_NS);
        if (wereAll) {
            delayNs = Math.min(MAX_DELAY_NS, 2 * delayNs);
        }
    }

    private void leaveNode() {
        if (search != null) {
            search.close();
        }
        CloseHelper.quietCloseAll(scout, probe, replay, logon);
        hasMovedCaughtUp = false;
        probe = null;
        logon = null;
        archive = null;
        search = null;
        replay = null;
    }

    /**
     * Polls until an event has been read.
     *
     * @param seq     number of the event
     * @param timeout after which it is given up
     * @return whether it has been read
     */
    public boolean pollUntil(long seq, Duration timeout) {
        long deadlineNs = System.nanoTime() + timeout.toNanos();
        chain.untilSeq = seq;
        try {
            while (chain.nextSeq() <= seq && System.nanoTime() - deadlineNs < 0) {
                config.idle().idle(poll());
            }
            return chain.nextSeq() > seq;
        } finally {
            chain.untilSeq = Long.MAX_VALUE;
        }
    }

    /** {@return the number of the next event, from 1} */
    public long nextSeq() {
        return chain.nextSeq();
    }

    /** {@return whether it reads from a node, and has read all that the node had recorded when the reader came} */
    public boolean isCaughtUp() {
        return failure == null
                && !chain.isInFrame()
                && (hasMovedCaughtUp
                        || state == State.READING && chain.isChecked() && chain.position() >= recording.endPosition());
    }

    /** {@return the archive position behind the last frame read} */
    public long position() {
        return Math.max(0, chain.position());
    }

    /**
     * The last place between two transactions that was reached. To be stored with what was made of the events before it, in
     * one transaction; see {@link EventHandler#onCheckpoint}.
     *
     * @return where a later reader may continue
     */
    public Checkpoint checkpoint() {
        return chain.checkpoint();
    }

    /** {@return how many replays were begun to read from; more than one where some broke, or the reader moved} */
    public long replays() {
        return replays;
    }

    /** {@return why a node was last lost or could not be had, null where nothing failed} */
    public RuntimeException lastFailure() {
        return lastFailure;
    }

    /** Ends the replay and everything else. */
    @Override
    public void close() {
        if (state != State.CLOSED) {
            state = State.CLOSED;
            if (replay != null) {
                replay.stop();
            }
            leaveNode();
            client.close();
        }
    }
}
