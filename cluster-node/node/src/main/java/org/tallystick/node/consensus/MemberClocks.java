package org.tallystick.node.consensus;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.tallystick.node.storage.LogTime;

/** What a member knows of its own clock, of its peers' clocks, and of the log's time. For any thread. */
public final class MemberClocks {
    /** A peer that has just failed is still a witness in the election that follows. */
    private static final long MEMORY_NS = TimeUnit.SECONDS.toNanos(5);

    public final ClockRule rule;
    public final SteadyClock clock;

    private final AtomicReferenceArray<Peer> peers;
    private volatile LogTime logTime;
    private volatile long acceptedNs;

    /** A peer's reply. {@code offsetNs} is how far its clock is ahead, and {@code askedNs} is in ticks. */
    record Peer(long askedNs, long offsetNs, boolean needsConsent, boolean mayLead, LogTime logTime) {}

    /**
     * A verdict, and what it rests on.
     *
     * @param logTime of the newest log that any member has
     * @param peers   how many have replied
     */
    public record View(ClockRule.Reading own, LogTime logTime, int peers, ClockRule.Verdict verdict) {}

    public MemberClocks(ClockRule rule, SteadyClock clock, int members, LogTime atStart) {
        this.rule = rule;
        this.clock = clock;
        this.peers = new AtomicReferenceArray<>(members);
        this.logTime = atStart;
    }

    /** Lets a guard, before it is installed, ask the peers and act on the verdict. */
    public void attachTo(TermGuard guard) {
        guard.compare(this);
    }

    /** The member has applied an entry. After a snapshot, its term may be unknown. For one thread. */
    public void onApplied(long termId, long position, long timeNs, boolean isGuarded) {
        LogTime known = logTime;
        if (termId > known.termId() || position > known.position()) {
            logTime = new LogTime(Math.max(termId, known.termId()), position, timeNs, isGuarded || known.isGuarded());
        }
    }

    /** Of this member's own log. */
    public LogTime logTime() {
        return logTime;
    }

    public void onConsent(long timeNs) {
        acceptedNs = timeNs;
    }

    public View view() {
        return viewIfSetBy(0);
    }

    /** The view that the member would have if its clock were stepped forward by {@code stepNs}. */
    public View viewIfSetBy(long stepNs) {
        long nowNs = clock.exactNs();
        LogTime newest = logTime;
        List<ClockRule.Reading> readings = new ArrayList<>();
        for (int id = 0; id < peers.length(); id++) {
            Peer peer = peer(id);
            if (peer != null) {
                readings.add(new ClockRule.Reading(nowNs + peer.offsetNs, peer.needsConsent));
                newest = newest.orNewer(peer.logTime);
            }
        }
        long ownNs = nowNs + stepNs;
        ClockRule.Reading own = new ClockRule.Reading(
                ownNs, newest.isGuarded() && rule.needsConsent(ownNs, newest.timeNs(), acceptedNs));
        return new View(own, newest, readings.size(), rule.judge(peers.length(), own, readings, newest.timeNs()));
    }

    /** Null unless the peer has replied recently. */
    Peer peer(int id) {
        Peer peer = peers.get(id);
        return peer != null && clock.ticksNs() - peer.askedNs < MEMORY_NS ? peer : null;
    }

    /** A peer has read its clock at some time since the request. A reply that arrives out of order is ignored. */
    void onAnswer(int id, long askedNs, ClockRule.Reading reading, boolean mayLead, LogTime ofPeer) {
        Peer last = peers.get(id);
        long leastNs = reading.timeNs() - clock.exactNs();
        long roundTripNs = clock.ticksNs() - askedNs;
        if (roundTripNs >= 0 && (last == null || askedNs - last.askedNs >= 0)) {
            // A slow reply must not look like a wrong clock, so the offset changes only as far as the reply proves.
            long offsetNs = Math.max(leastNs, Math.min(leastNs + roundTripNs, last == null ? 0 : last.offsetNs));
            peers.set(id, new Peer(askedNs, offsetNs, reading.needsConsent(), mayLead, ofPeer));
        }
    }
}
