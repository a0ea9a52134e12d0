package org.tallystick.engine.market;

import org.tallystick.codecs.types.AggressorSide;
import org.tallystick.codecs.types.CancelReason;
import org.tallystick.codecs.types.ChangeKind;
import org.tallystick.codecs.types.PhaseReason;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.RestateReason;
import org.tallystick.codecs.types.TradingPhase;
import org.tallystick.engine.book.OrderText;
import org.tallystick.engine.ledger.LedgerEvents;
import org.tallystick.engine.request.MassCancel;
import org.tallystick.engine.request.NewOrder;
import org.tallystick.engine.request.OrderChange;

/** What happens in the market, in order. A handle is valid during the call only; its order is as after the event. */
public interface MarketEvents extends ControlEvents, LedgerEvents {
    /** A new order was accepted; its trades follow. */
    default void orderAccepted(int order) {}

    default void orderRejected(NewOrder request, RejectReason reason) {}

    /** An order has a new price, open quantity or name, and may have kept its place in the queue; its trades follow. */
    default void orderReplaced(
            int order,
            long previousClOrdId,
            long previousPrice,
            long previousLeavesQty,
            boolean priorityKept,
            OrderText previousText) {}

    /** The exchange changed an order, which has terms, by its rules; its trades follow. */
    default void orderRestated(int order, long previousLeavesQty, RestateReason reason) {}

    /** Quantity was taken off an order that keeps its place and stays live. */
    default void orderReduced(int order, long reducedQty) {}

    /** An order ended without being filled; its open quantity is 0 now and was {@code cancelledQty}. */
    default void orderCancelled(int order, long cancelledQty, CancelReason reason) {}

    /** An order ended with its day or its time; its open quantity is 0 now and was {@code expiredQty}. */
    default void orderExpired(int order, long expiredQty) {}

    /** A cancel, replace, reduce or status request was refused; nothing changed. */
    default void orderChangeRejected(OrderChange request, ChangeKind kind, RejectReason reason) {}

    /** The state of a live order was asked for. It is answered with a report and is no event of the stream. */
    default void orderStatus(int order) {}

    default void massCancelCompleted(MassCancel request, long affectedOrders) {}

    default void massCancelRejected(MassCancel request, RejectReason reason) {}

    /** Two orders traded, and stand as they are after it; the aggressor took liquidity, {@code NONE} in an auction. */
    default void trade(
            long tradeId, long price, long quantity, int buy, int sell, AggressorSide aggressor, boolean isSelfTrade) {}

    /** The indicative result of an auction changed; {@link Instrument#NO_PRICE} where nothing would trade. */
    default void auctionIndicativeChanged(Instrument instrument, long price, long volume, long surplus) {}

    /** The indicative result of an auction was asked for. It is answered with a report and is no event of the stream. */
    default void auctionIndicative(Instrument instrument, long price, long volume, long surplus) {}

    /** An uncross was carried out, its trades went before; {@link Instrument#NO_PRICE} where there was nothing to do. */
    default void auctionUncrossed(Instrument instrument, long price, long volume, long tradeCount) {}

    default void instrumentDefined(Instrument instrument) {}

    /** The reason is {@code NULL_VAL} where an operator set it. The price is that of a trade that a band prevented, if any. */
    default void phaseChanged(Instrument instrument, TradingPhase previous, PhaseReason reason, long triggerPrice) {}
}
