package org.tallystick.node.access;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.tallystick.codecs.entry.MessageHeaderDecoder;
import org.tallystick.codecs.entry.MessageHeaderEncoder;
import org.tallystick.codecs.entry.RetirementEncoder;
import org.tallystick.codecs.keys.StatedSite;
import org.tallystick.codecs.types.SiteState;
import org.tallystick.engine.ExchangeEngine;
import org.tallystick.engine.session.Generations;
import org.tallystick.node.Member;

/**
 * Judges the marks of takeovers for one node, and keeps clients' commands out of the log from the sight of a later takeover until the
 * retirement is applied. Any thread may use it.
 */
public final class Fence {
    /** Firings of the timer after which a retirement that has not arrived is sent again. */
    private static final int RESEND_FIRINGS = 5;

    private final Gate gate;
    private final AtomicReference<DirectBuffer> unsent = new AtomicReference<>();
    private volatile boolean isHolding;
    private volatile long takeoverId;

    /** The generation that began with this site's takeover, which is the time of its first start; 0 without a takeover. */
    private volatile long takeoverRanMs;

    /** The leader's clock at the last timer event. */
    private volatile long logTimeMs;

    private volatile List<Member> members = List.of();
    private volatile boolean isRetired;
    private volatile boolean isCaughtUp;
    private volatile TakeoverMark accepted;

    /** The highest id among the marks that wait for a verdict. */
    private long undecidedId;

    private int firings;

    /** What a node makes of a mark, the most decisive first. */
    public enum Verdict {
        RETIRED("it is retired"),
        ACCEPTED("it takes no more commands, and its leader will log the retirement"),
        UNDECIDED("it takes no commands until it has joined its cluster and checked the mark"),
        NOT_NEWER("it runs this takeover, or a later one"),
        OTHER_EXCHANGE("the mark is of another exchange or shard"),
        UNSIGNED("the mark has no valid signature of the nodes' key, a bootstrap key or an operator's admin key");

        public final String text;

        Verdict(String text) {
            this.text = text;
        }

        public boolean retires() {
            return this == RETIRED || this == ACCEPTED;
        }

        public boolean isInvalid() {
            return this == OTHER_EXCHANGE || this == UNSIGNED;
        }
    }

    Fence(Gate gate) {
        this.gate = gate;
    }

    /** Names this site's members, before the first mark is judged. */
    public void members(List<Member> ofSite) {
        members = ofSite;
    }

    /** Before the node has replayed its log, it knows neither its own takeover nor which keys are registered and revoked. */
    public Verdict judge(TakeoverMark mark) {
        boolean isFinal = isCaughtUp;
        long clusterId = gate.genesis().clusterId();
        if (mark.clusterId() != clusterId && (clusterId != 0 || isFinal)) {
            return Verdict.OTHER_EXCHANGE;
        }
        if (mark.id() <= takeoverId || mark.id() == takeoverRanMs - 1 || mayNotHaveRun(mark)) {
            return Verdict.NOT_NEWER;
        }
        if (!isFinal) {
            return Verdict.UNDECIDED;
        }
        if (!isTrusted(mark)) {
            return Verdict.UNSIGNED;
        }
        accepted = mark;
        review();
        return isRetired ? Verdict.RETIRED : Verdict.ACCEPTED;
    }

    /**
     * Whether the mark may be that of an own member which was first restored from another copy of the old site's backup. The id
     * of such a mark is the time of that copy. A site that has really run from it has a later {@link #firstStartOf} too. While
     * this site's start lies in the future, as after a wrong clock, every mark counts, because two open sites are worse than none.
     */
    private boolean mayNotHaveRun(TakeoverMark mark) {
        return mark.id() < takeoverRanMs
                && takeoverRanMs <= logTimeMs
                && members.size() > 1
                && members.equals(mark.newMembers());
    }

    /**
     * The unsigned mark that identifies this site by its first start. Two restores from one copy of a backup to the same
     * addresses have equal marks, and differ only in this one. Its id lies just below the generation, so members of release
     * 0.5.0 ignore it too. Empty before the start, after a wrong clock, and for one member, whose takeover's id is unique.
     */
    public Optional<TakeoverMark> firstStartOf(TakeoverMark own) {
        long id = takeoverRanMs - 1;
        return Optional.of(own)
                .filter(mark -> isCaughtUp && isOwn(mark) && id > mark.id() && mayNotHaveRun(mark))
                .map(mark -> new TakeoverMark(
                        mark.clusterId(),
                        id,
                        mark.restoredSeq(),
                        mark.restoredHash(),
                        mark.oldMembers(),
                        mark.newMembers(),
                        Map.of()));
    }

    public boolean isTrusted(TakeoverMark mark) {
        return mark.isSignedBy(this::trusts);
    }

    public boolean trusts(String publicKey) {
        return gate.isNodeKey(publicKey) || gate.isAdministrator(publicKey);
    }

    /** Whether this site has made that takeover, and is still the exchange. */
    public boolean isOwn(TakeoverMark mark) {
        return !isRetired
                && mark.id() == takeoverId
                && mark.clusterId() == gate.genesis().clusterId();
    }

    /** Holds commands unless this site has that takeover or a later one; 0 if no mark waits. */
    public synchronized void awaitVerdict(long id) {
        undecidedId = id;
        review();
    }

    private synchronized void review() {
        isHolding = !isRetired && Math.max(undecidedId, accepted == null ? 0 : accepted.id()) > takeoverId;
    }

    /** What the node tells its clients. */
    public StatedSite stated() {
        return new StatedSite(gate.genesis().clusterId(), takeoverId, isRetired);
    }

    /** The archive's answer to a reader's question about the site. */
    long answer(int question) {
        long starting = isCaughtUp ? 0 : StatedSite.STARTING;
        return question == StatedSite.ASK_CLUSTER ? gate.genesis().clusterId() : stated().word() | starting;
    }

    public boolean isHolding() {
        return isHolding;
    }

    /** Whether a client's message must stay out of the log. Its session sends it again later. */
    boolean drops(DirectBuffer buffer, int offset) {
        return isHolding
                && (buffer.capacity() < offset + MessageHeaderDecoder.ENCODED_LENGTH
                        || new MessageHeaderDecoder().wrap(buffer, offset).templateId()
                                != RetirementEncoder.TEMPLATE_ID);
    }

    /** On the engine's thread. */
    public void follow(ExchangeEngine engine) {
        Generations generations = engine.venue().sessions().generations();
        if (generations.takeoverId() != takeoverId || takeoverId > 0 && takeoverRanMs == 0) {
            takeoverRanMs = generations.restores().stream()
                    .mapToLong(Generations.Restore::generation)
                    .filter(generation -> generation >= generations.takeoverId())
                    .findFirst()
                    .orElse(0);
        }
        takeoverId = generations.takeoverId();
        logTimeMs = TimeUnit.NANOSECONDS.toMillis(engine.logTimeNs());
        boolean wasRetired = isRetired;
        isRetired = engine.venue().exchange().blocks().site() == SiteState.RETIRED;
        if (isRetired && !wasRetired) {
            gate.sweepSoon();
        }
        if (isHolding) {
            review();
        }
    }

    /** On the engine's thread. */
    public void onTimer(ExchangeEngine engine) {
        follow(engine);
        isCaughtUp = gate.hasJoined();
        TakeoverMark mark = accepted;
        if (isHolding && mark != null) {
            if (firings == 0) {
                unsent.set(retirement(mark));
            }
            firings = (firings + 1) % RESEND_FIRINGS;
        }
    }

    private static DirectBuffer retirement(TakeoverMark mark) {
        return new RetirementEncoder()
                .wrapAndApplyHeader(
                        new UnsafeBuffer(
                                new byte[MessageHeaderEncoder.ENCODED_LENGTH + RetirementEncoder.BLOCK_LENGTH]),
                        0,
                        new MessageHeaderEncoder())
                .clusterId(mark.clusterId())
                .takeoverId(mark.id())
                .restoredSeq(mark.restoredSeq())
                .buffer();
    }

    /** The retirement to send, once, or null. */
    public DirectBuffer take() {
        return unsent.get() == null ? null : unsent.getAndSet(null);
    }
}
