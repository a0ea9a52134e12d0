package org.tallystick.node.counters;

import io.aeron.Aeron;
import io.aeron.Counter;
import java.util.EnumMap;
import java.util.Map;
import java.util.function.ToLongFunction;
import org.agrona.concurrent.UnsafeBuffer;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.engine.EngineCounts;
import org.tallystick.engine.ExchangeEngine;
import org.tallystick.engine.TradingVenue;

/** Writes the counters of a node, from its service's thread; they go with the service's Aeron client. */
public final class NodeCounters {
    private final Map<NodeCounter, Counter> counters = new EnumMap<>(NodeCounter.class);
    private final Map<TimeMetric, Counter[]> histograms = new EnumMap<>(TimeMetric.class);
    private final ApplyTimes applyTimes = new ApplyTimes();
    private final ProtectionCounters protection = new ProtectionCounters(this::set);
    private final RejectCounters rejects;
    private final ToLongFunction<RejectReason> refusals;
    private final ToLongFunction<RejectReason> allRejects;
    private EngineCounts counts;

    /** {@code refusals} are those of the node itself, which never reach the log. */
    public NodeCounters(Aeron aeron, int memberId, ToLongFunction<RejectReason> refusals) {
        this.refusals = refusals;
        this.allRejects = reason -> counts.rejects(reason) + refusals.applyAsLong(reason);
        for (NodeCounter counter : NodeCounter.values()) {
            if (!counter.isOneOfMany()) {
                counters.put(counter, allocate(aeron, counter, memberId, 0, ""));
                set(counter, NodeCounter.UNKNOWN);
            }
        }
        for (TimeMetric metric : TimeMetric.values()) {
            Counter[] buckets = new Counter[TimeMetric.BUCKETS];
            for (int bucket = 0; bucket < buckets.length; bucket++) {
                String bound = bucket == buckets.length - 1 ? "longer" : "to " + metric.boundNs(bucket) + " ns";
                buckets[bucket] = allocate(aeron, metric.buckets, memberId, bucket, bound);
            }
            histograms.put(metric, buckets);
        }
        rejects = new RejectCounters(aeron, memberId);
        set(NodeCounter.RULES_VERSION_KNOWN, MessageLimits.MAX_RULES_VERSION);
    }

    public ApplyTimes applyTimes() {
        return applyTimes;
    }

    public void set(NodeCounter counter, long value) {
        counters.get(counter).setRelease(value);
    }

    public void publish(ExchangeEngine engine) {
        counts = engine.counts();
        TradingVenue venue = engine.venue();
        set(NodeCounter.EVENT_SEQUENCE, engine.eventSeq());
        set(NodeCounter.DUPLICATES, counts.duplicates());
        set(NodeCounter.RING_BYTES, counts.ringBytes());
        set(NodeCounter.RING_BYTES_BOUND, counts.ringBytesBound());
        set(NodeCounter.RULES_VERSION, engine.hasGenesis() ? venue.genesis().rulesVersion() : 0);
        set(NodeCounter.JOINS_FRAMES, engine.takesRows() && venue.sessions().joinsFrames() ? 1 : 0);
        set(NodeCounter.SESSIONS, counts.sessions());
        set(NodeCounter.BOOKS, counts.instruments());
        set(NodeCounter.LIVE_ORDERS, counts.openOrders());
        set(NodeCounter.PENDING_WORK, counts.pendingWork());
        protection.publish(engine);
        rejects.publish(allRejects);
        long refused = 0;
        for (RejectReason reason : RejectCounters.REASONS) {
            refused += refusals.applyAsLong(reason);
        }
        set(NodeCounter.ACCESS_REFUSED, refused);
        set(NodeCounter.COMMANDS, applyTimes.messages());
        set(NodeCounter.APPLY_TIME_MAX, applyTimes.greatestNs());
        publish(applyTimes);
    }

    void publish(TimeHistogram times) {
        set(times.metric.sum, times.sumNs());
        Counter[] buckets = histograms.get(times.metric);
        for (int bucket = 0; bucket < buckets.length; bucket++) {
            buckets[bucket].setRelease(times.count(bucket));
        }
    }

    private static Counter allocate(Aeron aeron, NodeCounter counter, int memberId, int detail, String detailText) {
        UnsafeBuffer key = NodeCounter.key(memberId, detail);
        UnsafeBuffer label = counter.label(memberId, detailText);
        return aeron.addCounter(counter.typeId, key, 0, key.capacity(), label, 0, label.capacity());
    }
}
