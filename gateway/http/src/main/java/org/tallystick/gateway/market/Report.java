package org.tallystick.gateway.market;

import com.fasterxml.jackson.databind.node.ObjectNode;
import org.tallystick.archive.table.EventRow;

/** An item of the channel {@code reports}: an event of an order or of an alert. The other is null. */
record Report(long channelSeq, OrderInfo order, AlertInfo alert) {
    static final Format<Report> FORMAT = new Format<>(
            (out, report) -> out.numbers(report.channelSeq)
                    .one(report.event(), Format.ROW)
                    .one(report.order, Format.ORDER)
                    .one(report.alert, Format.ALERT),
            in -> {
                long channelSeq = in.number();
                // The order or the alert has the same row.
                in.one(Format.ROW);
                return new Report(channelSeq, in.one(Format.ORDER), in.one(Format.ALERT));
            });

    static final ItemRing.Layout<Report> LAYOUT = new ItemRing.Layout<>() {
        @Override
        public int width() {
            return 2;
        }

        @Override
        public void pack(Report report, ItemRing.Sink sink) {
            if (report.order == null) {
                sink.add(report.alert, report.alert.event().seq(), report.channelSeq, 0, 0);
            } else {
                sink.add(report.order, report.order.seq(), report.channelSeq, 0, 0);
            }
        }

        @Override
        public Report unpack(Object subject, long[] numbers, int at) {
            return subject instanceof OrderInfo order
                    ? new Report(numbers[at + 1], order, null)
                    : new Report(numbers[at + 1], null, (AlertInfo) subject);
        }
    };

    private EventRow event() {
        return order == null ? alert.event() : order.last();
    }

    ObjectNode json() {
        ObjectNode json = Sparse.at(event()).put("reportSeq", channelSeq);
        if (order == null) {
            return json.put("event", "ALERT_" + alert.status()).set("alert", alert.json());
        }
        json.put("event", OrderInfo.eventName(event())).set("order", order.json());
        return order.fill() == null ? json : json.set("fill", order.fill().json());
    }
}
