package org.tallystick.archive.verify;

import java.util.function.IntPredicate;
import java.util.function.IntToLongFunction;
import org.tallystick.archive.replay.EventFrame;
import org.tallystick.codecs.Rules;
import org.tallystick.codecs.events.ClockResetDecoder;
import org.tallystick.codecs.events.MessageHeaderDecoder;
import org.tallystick.codecs.events.OrderAcceptedDecoder;
import org.tallystick.codecs.events.OrderCancelledDecoder;
import org.tallystick.codecs.events.OrderRestatedDecoder;
import org.tallystick.codecs.events.OrderStateDecoder;
import org.tallystick.codecs.events.TradeDecoder;
import org.tallystick.codecs.schema.Names;
import org.tallystick.codecs.schema.OrderNumber;
import org.tallystick.codecs.schema.OrderView;
import org.tallystick.codecs.schema.WireMessage;
import org.tallystick.codecs.types.CancelReason;
import org.tallystick.codecs.types.OrderTermsDecoder;
import org.tallystick.codecs.types.RestateReason;
import org.tallystick.engine.ExchangeEngine;

/** The checks that need no ledger: market maker protection, the current price, and orders that survive a disconnect. */
final class MarketRules {
    private final MakerRules makers;
    private final CurrentPrices prices;
    private final OrderView view = new OrderView();
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final TradeDecoder trade = new TradeDecoder();
    private final OrderCancelledDecoder cancelled = new OrderCancelledDecoder();
    private final OrderRestatedDecoder restated = new OrderRestatedDecoder();

    MarketRules(Names names, IntPredicate isDerivative, IntToLongFunction tickSizes) {
        makers = new MakerRules(names);
        prices = new CurrentPrices(names, isDerivative, tickSizes);
    }

    /** Continues from an engine that has just loaded a snapshot. */
    void restore(ExchangeEngine engine) {
        makers.restore(engine);
        prices.restore(engine);
    }

    /** The frame of a clock reset states the new time, but its earlier events were due by the old one. */
    void onFrame(EventFrame frame) {
        boolean isSetBack = frame.header().engineTime() < makers.nowNs;
        makers.nowNs = frame.header().engineTime();
        makers.hasFirmAuctions = new Rules(frame.header().rulesVersion()).has(Rules.Feature.FIRM_AUCTIONS);
        if (isSetBack) {
            EventFrame ahead = new EventFrame().wrap(frame.buffer());
            while (ahead.next()) {
                if (ahead.templateId() == ClockResetDecoder.TEMPLATE_ID
                        && ahead.blockLength() >= ClockResetDecoder.BLOCK_LENGTH) {
                    makers.nowNs = new ClockResetDecoder()
                            .wrapAndApplyHeader(ahead.buffer(), ahead.offset(), header)
                            .previousTime();
                }
            }
        }
    }

    /** The event has all its fields, but its enumerations may have any value. */
    void onEvent(WireMessage message, EventFrame event) {
        OrderStateDecoder order = view.of(message.templateId(), event.buffer(), event.offset());
        if (order != null) {
            onOrder(event, order);
        } else if (message.templateId() == TradeDecoder.TEMPLATE_ID) {
            makers.onTrade(trade.wrapAndApplyHeader(event.buffer(), event.offset(), header));
            prices.onTrade(trade, new Rules(event.header().rulesVersion()));
        } else {
            EventFields fields = new EventFields(message, event.buffer(), event.offset());
            makers.onEvent(fields);
            prices.onEvent(fields, new Rules(event.header().rulesVersion()));
        }
    }

    private void onOrder(EventFrame event, OrderStateDecoder order) {
        int templateId = event.templateId();
        prices.onOrder(event, order);
        if (templateId == OrderAcceptedDecoder.TEMPLATE_ID) {
            makers.onAccepted(order);
        } else if (templateId == OrderCancelledDecoder.TEMPLATE_ID) {
            onCancelled(
                    order,
                    cancelled
                            .wrapAndApplyHeader(event.buffer(), event.offset(), header)
                            .reasonRaw());
        } else if (templateId == OrderRestatedDecoder.TEMPLATE_ID
                && restated.wrapAndApplyHeader(event.buffer(), event.offset(), header)
                                .reasonRaw()
                        == RestateReason.TRIGGERED.value()
                && !order.flags().onMark()) {
            OrderTermsDecoder terms = view.terms(templateId, event.buffer(), event.offset());
            if (terms != null) {
                prices.checkTriggered(order, terms.stopPx());
            }
        }
        if (order.leavesQty() == 0) {
            makers.onEnded(order.accountId(), order.instrumentId(), order.orderId());
        }
    }

    private void onCancelled(OrderStateDecoder order, short reason) {
        if (reason == CancelReason.MMP_TRIGGERED.value()) {
            makers.checkPulled(order.instrumentId(), order.orderId());
        } else if (reason == CancelReason.DISCONNECT.value() && order.flags().keepOnDisconnect()) {
            throw Imbalance.ofMarket(
                    "a disconnect cancels order " + OrderNumber.text(order.orderId()),
                    "that an order with keepOnDisconnect stays");
        }
    }

    void checkAtEndOfTransaction() {
        makers.checkNothingIsDue();
        prices.checkNothingIsDue();
    }
}
