package org.tallystick.node.service;

import io.aeron.Aeron;
import io.aeron.AeronCounters;
import io.aeron.cluster.service.ClusterCounters;
import java.util.function.ToLongFunction;
import org.agrona.concurrent.status.CountersReader;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.engine.ExchangeEngine;
import org.tallystick.node.NodeContexts;
import org.tallystick.node.access.Fence;
import org.tallystick.node.capacity.ClientCapacity;
import org.tallystick.node.counters.ApplyTimes;
import org.tallystick.node.counters.NodeCounter;
import org.tallystick.node.counters.NodeCounters;
import org.tallystick.node.memory.MemoryWatch;
import org.tallystick.node.throttle.ThrottleLink;

/** What the service notes about itself: plain numbers with every message, written to counters when the timer fires. */
final class ServiceWatch {
    private static final long NOT_TIMED = Long.MIN_VALUE;

    private final CountersReader aeronCounters;
    private final NodeCounters counters;
    private final ApplyTimes applyTimes;
    private int commitPositionId = CountersReader.NULL_COUNTER_ID;
    private long otherInputs;
    private long timerGreatestNs;
    private long stalls;
    private long leadershipTermId = Aeron.NULL_VALUE;

    ServiceWatch(Aeron aeron, int memberId, ToLongFunction<RejectReason> refusals) {
        aeronCounters = aeron.countersReader();
        counters = new NodeCounters(aeron, memberId, refusals);
        applyTimes = counters.applyTimes();
        counters.set(NodeCounter.STALLS, 0);
    }

    /** A message comes; what it answers is handed to {@link #endMessage}. */
    long beginMessage() {
        return applyTimes.isNextTimed() ? System.nanoTime() : NOT_TIMED;
    }

    /** The commands of a bundle share its time. */
    void endMessage(long began, int commands) {
        otherInputs += commands - 1;
        if (began != NOT_TIMED) {
            applyTimes.record((System.nanoTime() - began) / commands);
        }
    }

    void onConnection() {
        otherInputs++;
    }

    void onSite(ExchangeEngine engine, Fence fence) {
        counters.set(
                NodeCounter.SITE_STATE,
                engine.venue().exchange().blocks().site().value());
        counters.set(NodeCounter.SITE_FENCED, fence.isHolding() ? 1 : 0);
    }

    /** A restore takes effect with a term, and whoever has started the node asks before the first timer. */
    void afterNewTerm(ExchangeEngine engine) {
        counters.set(NodeCounter.MONEY_HELD, engine.venue().exchange().blocks().isMoneyHeld() ? 1 : 0);
    }

    /** The timer fired, and all that it causes is done; in the callback of the timer. */
    void onTimer(
            long beganNs, long logPosition, int connections, ExchangeEngine engine, Egress egress, long recordingLag) {
        otherInputs++;
        counters.publish(engine);
        counters.set(NodeCounter.LOG_POSITION, logPosition);
        counters.set(NodeCounter.LOG_LAG, Math.max(0, commitPosition() - logPosition));
        counters.set(NodeCounter.EVENT_RECORDING_LAG, Math.max(0, recordingLag));
        counters.set(NodeCounter.TRANSACTIONS, applyTimes.messages() + otherInputs);
        counters.set(NodeCounter.CONNECTIONS, connections);
        counters.set(NodeCounter.SESSIONS_ATTACHED, egress.attached());
        counters.set(NodeCounter.SESSIONS_BLOCKED, egress.blocked());
        counters.set(NodeCounter.SESSIONS_SKIPPED, egress.skipped());
        counters.set(NodeCounter.REPORT_BACKLOG_BYTES, egress.backlogs().bytes());
        counters.set(NodeCounter.REPORT_BACKLOG_LIMIT, egress.backlogs().limitBytes());
        counters.set(NodeCounter.REPORTS_DROPPED, egress.backlogs().dropped());
        counters.set(NodeCounter.REPLIES_WAITING_BYTES, egress.waitingReplyBytes());

        long nowNs = System.nanoTime();
        timerGreatestNs = Math.max(timerGreatestNs, nowNs - beganNs);
        counters.set(NodeCounter.TIMER_TIME_MAX, timerGreatestNs);
        counters.set(NodeCounter.TIMER_FIRED, nowNs);
    }

    void onTime(TimeListener listener, long logPosition, long logTimeNs, ExchangeEngine engine) {
        listener.onTimer(leadershipTermId, logPosition, logTimeNs, engine, counters);
    }

    void onForeignMessages(long total) {
        counters.set(NodeCounter.FOREIGN_MESSAGES, total);
    }

    void onRoom(ClientCapacity room) {
        room.publish(counters);
    }

    void onThrottle(ThrottleLink throttle) {
        counters.set(NodeCounter.MESSAGES_DELAYED, throttle.delayed());
        counters.set(NodeCounter.MESSAGES_SHED, throttle.shed());
        counters.set(NodeCounter.MESSAGES_WAITING, throttle.waiting());
        counters.set(NodeCounter.MESSAGES_WINDOW, throttle.window());
    }

    void onMemory(MemoryWatch memory) {
        memory.publish(counters);
    }

    void set(NodeCounter counter, long value) {
        counters.set(counter, value);
    }

    void onStall() {
        counters.set(NodeCounter.STALLS, ++stalls);
    }

    void onLeadership(long termId, int leaderMemberId) {
        leadershipTermId = termId;
        counters.set(NodeCounter.LEADER, leaderMemberId);
        counters.set(NodeCounter.LEADERSHIP_TERM, termId);
    }

    void onSnapshotCopy(long bytes) {
        counters.set(NodeCounter.SNAPSHOT_COPY_BYTES, bytes);
    }

    void onSnapshotPause(long beganNs) {
        counters.set(NodeCounter.SNAPSHOT_DURATION, System.nanoTime() - beganNs);
    }

    void onSnapshotWhole(long logPosition, long bytes) {
        counters.set(NodeCounter.SNAPSHOT_BYTES, bytes);
        counters.set(NodeCounter.SNAPSHOT_LOG_POSITION, logPosition);
        counters.set(NodeCounter.SNAPSHOT_TIME, System.currentTimeMillis());
    }

    void onSnapshotLoaded(long beganNs, long logPosition) {
        counters.set(NodeCounter.SNAPSHOT_LOAD_DURATION, System.nanoTime() - beganNs);
        counters.set(NodeCounter.SNAPSHOT_LOG_POSITION, logPosition);
    }

    /** The consensus module's counter, which may come after the service. */
    private long commitPosition() {
        if (commitPositionId == CountersReader.NULL_COUNTER_ID) {
            commitPositionId = ClusterCounters.find(
                    aeronCounters, AeronCounters.CLUSTER_COMMIT_POSITION_TYPE_ID, NodeContexts.CLUSTER_ID);
        }
        return commitPositionId == CountersReader.NULL_COUNTER_ID ? 0 : aeronCounters.getCounterValue(commitPositionId);
    }
}
