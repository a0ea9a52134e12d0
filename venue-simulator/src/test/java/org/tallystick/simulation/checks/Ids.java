package org.tallystick.simulation.checks;

import org.agrona.DirectBuffer;
import org.agrona.collections.LongHashSet;
import org.tallystick.codecs.clearing.Contract;
import org.tallystick.codecs.events.AlertSetDecoder;
import org.tallystick.codecs.events.ExchangeRestoredDecoder;
import org.tallystick.codecs.events.FrameHeaderDecoder;
import org.tallystick.codecs.events.OrderAcceptedDecoder;
import org.tallystick.codecs.events.OrderStateDecoder;
import org.tallystick.codecs.events.TradeDecoder;
import org.tallystick.simulation.venue.Part;
import org.tallystick.simulation.venue.Shard;
import org.tallystick.simulation.venue.ShardListener;
import org.tallystick.simulation.venue.Venue;
import org.tallystick.simulation.venue.Violation;

/** No id is issued twice, on any shard or in any lost history, and no order is entered twice. */
public final class Ids implements Part {
    private static final String UNIQUE = "no id is issued twice";

    private final LongHashSet orders = new LongHashSet();
    private final LongHashSet trades = new LongHashSet();

    public Ids(Venue venue) {
        venue.shards().forEach(shard -> shard.listen(new Issuer(shard)));
    }

    private final class Issuer implements ShardListener {
        private final Shard shard;
        private final LongHashSet alerts = new LongHashSet();
        private final LongHashSet generations = new LongHashSet();
        private final LongHashSet requests = new LongHashSet();

        Issuer(Shard shard) {
            this.shard = shard;
        }

        @Override
        public void onEvent(FrameHeaderDecoder header, int templateId, DirectBuffer buffer, int offset) {
            switch (templateId) {
                case OrderAcceptedDecoder.TEMPLATE_ID ->
                    onOrder(Shard.decode(new OrderAcceptedDecoder(), buffer, offset));
                case TradeDecoder.TEMPLATE_ID ->
                    issue(
                            trades,
                            "trade",
                            Shard.decode(new TradeDecoder(), buffer, offset).tradeId());
                case AlertSetDecoder.TEMPLATE_ID ->
                    issue(
                            alerts,
                            "alert",
                            Shard.decode(new AlertSetDecoder(), buffer, offset)
                                    .alert()
                                    .alertId());
                case ExchangeRestoredDecoder.TEMPLATE_ID ->
                    issue(
                            generations,
                            "generation",
                            Shard.decode(new ExchangeRestoredDecoder(), buffer, offset)
                                    .generation());
                default -> {
                    // Operators choose the other ids.
                }
            }
        }

        private void onOrder(OrderAcceptedDecoder event) {
            OrderStateDecoder order = event.order();
            issue(orders, "order", order.orderId());
            long clOrdId = order.clOrdId();
            // A FIX client's id is the text. Its gateway adds a number from the session's, which a restore sets back.
            String text = event.terms() == null ? "" : event.terms().clOrdText();
            if (order.accountId() != Contract.HOUSE && !order.flags().quote()) {
                Violation.require(
                        requests.add(clOrdId ^ text.hashCode() * 0x9E37_79B9_7F4A_7C15L),
                        "an order is entered once",
                        () -> "client order id " + clOrdId + " on " + shard);
            }
        }

        private void issue(LongHashSet issued, String kind, long id) {
            Violation.require(issued.add(id), UNIQUE, () -> kind + " " + id + " on " + shard);
        }
    }
}
