package org.tallystick.flow.paper;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.Executor;

/** The clock of a backtest, and the messages in flight. On one leg, no message overtakes another. */
final class Timeline {
    /** {@code isOfRow} says that a row of the flow has caused it. */
    record Message(Lane lane, long dueNs, boolean isOfRow, Runnable arrival) {
        boolean travelsWith(Message other) {
            return other != null && other.dueNs == dueNs && other.isOfRow == isOfRow;
        }
    }

    final Lane entry;
    final Lane feed;
    final Lane response;
    long nowNs;
    boolean isInRow;

    private final Latency latency;
    private final Lane[] lanes;

    Timeline(Latency latency) {
        this.latency = latency;
        entry = new Lane(Latency.Leg.ENTRY);
        feed = new Lane(Latency.Leg.FEED);
        response = new Lane(Latency.Leg.RESPONSE);
        lanes = new Lane[] {entry, feed, response};
    }

    boolean hasLatency() {
        return entry.isDelayed || feed.isDelayed || response.isDelayed;
    }

    /** The message that arrives next, or null. */
    Message next() {
        Message first = null;
        for (Lane lane : lanes) {
            Message head = lane.inFlight.peek();
            if (head != null
                    && (first == null
                            || head.dueNs < first.dueNs
                            || head.dueNs == first.dueNs && first.isOfRow && !head.isOfRow)) {
                first = head;
            }
        }
        return first;
    }

    void deliver(Message next) {
        nowNs = Math.max(nowNs, next.dueNs);
        next.lane.inFlight.remove().arrival.run();
        // A report must not wake a strategy before its account has the same transaction.
        while (next.lane.equals(response) && next.travelsWith(response.inFlight.peek())) {
            response.inFlight.remove().arrival.run();
        }
    }

    /** When the strategy next learns of a row that was played; {@link Long#MAX_VALUE} if it knows all. */
    long nextNewsNs() {
        return Math.min(feed.nextNewsNs(), response.nextNewsNs());
    }

    /** Runs each task when its message arrives, which without a delay is immediately. */
    final class Lane implements Executor {
        final boolean isDelayed;
        private final Latency.Leg leg;
        private final Deque<Message> inFlight = new ArrayDeque<>();

        Lane(Latency.Leg leg) {
            this.leg = leg;
            isDelayed = latency.delays(leg);
        }

        @Override
        public void execute(Runnable arrival) {
            long dueNs = nowNs + Math.min(latency.delayNs(leg, nowNs), Long.MAX_VALUE - 1 - nowNs);
            if (inFlight.isEmpty() && dueNs <= nowNs) {
                arrival.run();
            } else {
                inFlight.add(new Message(
                        this,
                        inFlight.isEmpty() ? dueNs : Math.max(dueNs, inFlight.getLast().dueNs),
                        isInRow,
                        arrival));
            }
        }

        private long nextNewsNs() {
            for (Message message : inFlight) {
                if (message.isOfRow) {
                    return message.dueNs;
                }
            }
            return Long.MAX_VALUE;
        }
    }
}
