package org.tallystick.gateway.market;

import java.util.List;
import org.tallystick.archive.table.EventRow;

/** The events of the recent transactions, from which the answers to commands are made. */
final class RecentSteps {
    private static final StepLayout LAYOUT = new StepLayout();

    /** An event with the first of its transaction. It has either an order as the event left it, or the row of another event. */
    record Step(EventRow other, OrderInfo order, long firstSeq) {
        private static final Format<Step> FORMAT = new Format<>(
                (out, step) -> out.one(step.event(), Format.ROW)
                        .one(step.order, Format.ORDER)
                        .number(step.firstSeq),
                in -> new Step(in.one(Format.ROW), in.one(Format.ORDER), in.number()));

        EventRow event() {
            return order == null ? other : order.last();
        }

        long seq() {
            return order == null ? other.seq() : order.seq();
        }
    }

    private static final class StepLayout implements ItemRing.Layout<Step> {
        @Override
        public int width() {
            return 2;
        }

        @Override
        public void pack(Step step, ItemRing.Sink sink) {
            sink.add(step.order == null ? step.other : step.order, step.seq(), step.firstSeq, 0, 0);
        }

        @Override
        public Step unpack(Object subject, long[] numbers, int at) {
            return subject instanceof OrderInfo order
                    ? new Step(null, order, numbers[at + 1])
                    : new Step((EventRow) subject, null, numbers[at + 1]);
        }
    }

    final GatewayCommands ofGateways;
    private final Recent<Step> steps;

    RecentSteps(Recent.Room room, int keptOfGateways) {
        steps = new Recent<>(room, 0, LAYOUT);
        ofGateways = new GatewayCommands(keptOfGateways);
    }

    /** Takes the parts of a {@link Step}, and returns what {@link GatewayCommands#onStep} does. */
    boolean add(EventRow other, OrderInfo order, long firstSeq, int causeSessionId) {
        LAYOUT.pack(new Step(other, order, firstSeq), steps);
        return ofGateways.has(causeSessionId) && ofGateways.onStep(new Step(other, order, firstSeq), causeSessionId);
    }

    long lastSeq() {
        return steps.lastSeq();
    }

    void beginAfter(long seq) {
        steps.beginAfter(seq);
    }

    /** The steps of the transaction with an event; null where they are not all kept. */
    List<Step> transaction(long eventSeq) {
        List<Step> at = steps.after(eventSeq - 1, 1);
        if (at.isEmpty() || !steps.hasAllAfter(Math.min(eventSeq, at.get(0).firstSeq) - 1)) {
            return ofGateways.transaction(eventSeq);
        }
        long firstSeq = at.get(0).firstSeq;
        return steps.after(firstSeq - 1, Integer.MAX_VALUE).stream()
                .takeWhile(step -> step.firstSeq == firstSeq)
                .toList();
    }

    void save(Capture out) {
        steps.save(out, Step.FORMAT);
    }

    void load(StateInput in) {
        steps.load(in, Step.FORMAT);
    }
}
