package org.tallystick.engine.event;

import static org.tallystick.engine.event.OwnBytes.putByte;
import static org.tallystick.engine.event.OwnBytes.putInt;
import static org.tallystick.engine.event.OwnBytes.putLong;

import java.util.function.Consumer;
import org.agrona.concurrent.UnsafeBuffer;
import org.tallystick.codecs.TaggedTerms;
import org.tallystick.codecs.events.OrderAcceptedEncoder;
import org.tallystick.codecs.events.OrderCancelledEncoder;
import org.tallystick.codecs.events.OrderChangeRejectedEncoder;
import org.tallystick.codecs.events.OrderExpiredEncoder;
import org.tallystick.codecs.events.OrderReducedEncoder;
import org.tallystick.codecs.events.OrderRejectedEncoder;
import org.tallystick.codecs.events.OrderReplacedEncoder;
import org.tallystick.codecs.events.OrderRestatedEncoder;
import org.tallystick.codecs.events.OrderStateEncoder;
import org.tallystick.codecs.events.TradeEncoder;
import org.tallystick.codecs.events.TradeSideEncoder;
import org.tallystick.codecs.types.AggressorSide;
import org.tallystick.codecs.types.CancelReason;
import org.tallystick.codecs.types.ChangeKind;
import org.tallystick.codecs.types.OrderTermsEncoder;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.RestateReason;
import org.tallystick.codecs.types.Topic;
import org.tallystick.engine.FrameSink;
import org.tallystick.engine.book.OrderText;
import org.tallystick.engine.book.Orders;
import org.tallystick.engine.book.SpecialTerms;
import org.tallystick.engine.book.Term;
import org.tallystick.engine.book.TextIds;
import org.tallystick.engine.request.LimitBreach;
import org.tallystick.engine.request.NewOrder;
import org.tallystick.engine.request.OrderChange;

/**
 * The part of {@link FrameEncoder} for orders and trades. An event has the fields of schema version 1 only where it
 * needs them: an order without terms causes the same bytes under all rules.
 */
abstract class OrderEventEncoder implements EventSink {
    final FrameWriter writer;
    final UnsafeBuffer buffer;

    /** Named by its class so that calls are inlined. */
    final ReportEncoder reports;

    private final Orders orders;
    private final RowFrames rows;
    private final byte[] bytes;
    private final TermsCodec terms;
    private final Consumer<RejectReason> rejects;
    private final OrderTermsEncoder orderTerms = new OrderTermsEncoder();
    private final OrderRejectedEncoder orderRejected = new OrderRejectedEncoder();
    private final OrderReplacedEncoder orderReplaced = new OrderReplacedEncoder();
    private final OrderReducedEncoder orderReduced = new OrderReducedEncoder();
    private final OrderRestatedEncoder orderRestated = new OrderRestatedEncoder();
    private final OrderExpiredEncoder orderExpired = new OrderExpiredEncoder();
    private final OrderChangeRejectedEncoder orderChangeRejected = new OrderChangeRejectedEncoder();

    OrderEventEncoder(FrameSink sink, Orders orders, ReportEncoder reports, Consumer<RejectReason> rejects) {
        this.orders = orders;
        this.reports = reports;
        this.rejects = rejects;
        terms = new TermsCodec(orders);
        writer = new FrameWriter(sink);
        reports.events = writer;
        rows = new RowFrames(writer, reports);
        buffer = writer.buffer();
        bytes = writer.bytes();
    }

    public final RowFrames rows() {
        return rows;
    }

    final RejectReason counted(RejectReason reason) {
        rejects.accept(reason);
        return reason;
    }

    private int claim(Topic topic, int templateId, boolean isExtended, int firstLength, int blockLength) {
        return writer.claim(topic, templateId, isExtended ? 1 : 0, isExtended ? blockLength : firstLength, 0);
    }

    /** Begins an event about an order whose terms may be null, and writes the tagged ones; answers where the block is. */
    private int claim(int templateId, SpecialTerms of, int termsOffset, int blockLength) {
        if (of == null) {
            return writer.claim(Topic.ORDERS, templateId, 0, termsOffset, 0);
        }
        int body = writer.claim(Topic.ORDERS, templateId, TermsCodec.versionOf(of), blockLength, of.tagged.length());
        TermsCodec.write(of, orderTerms.wrap(buffer, body + termsOffset));
        of.tagged.write(buffer, body + blockLength);
        return body;
    }

    /** Begins an event with the state of an order, and with its terms if it has any; answers where the block is. */
    private int claimOrder(int order, int templateId, int termsOffset, int blockLength) {
        int body = orders.hasTerms(order)
                ? claim(templateId, terms.of(order), termsOffset, blockLength)
                : writer.claim(Topic.ORDERS, templateId, 0, termsOffset, 0);
        putState(body, order);
        return body;
    }

    @Override
    public void orderAccepted(int order) {
        claimOrder(
                order,
                OrderAcceptedEncoder.TEMPLATE_ID,
                OrderAcceptedEncoder.termsEncodingOffset(),
                OrderAcceptedEncoder.BLOCK_LENGTH);
        reports.orderAccepted(order);
    }

    @Override
    public void orderRejected(NewOrder request, RejectReason reason) {
        boolean hasBreach = LimitBreach.comesWith(reason);
        SpecialTerms repeated = hasBreach ? request.terms : TermsCodec.repeated(request, reports.rules());
        int body = hasBreach || TermsCodec.versionOf(repeated) == TaggedTerms.VERSION
                ? claimRejection(repeated, hasBreach ? request.breach : null)
                : claim(
                        OrderRejectedEncoder.TEMPLATE_ID,
                        repeated,
                        OrderRejectedEncoder.termsEncodingOffset(),
                        OrderRejectedEncoder.refusalEncodingOffset());
        orderRejected
                .wrap(buffer, body)
                .clOrdId(request.clOrdId)
                .price(request.price)
                .orderQty(request.quantity)
                .stopPx(request.terms.get(Term.STOP_PRICE))
                .displayQty(request.terms.get(Term.DISPLAY_QTY))
                .accountId(request.accountId)
                .sessionId(request.sessionId)
                .instrumentId(request.instrumentId)
                .side(request.side)
                .ordType(request.ordType)
                .timeInForce(request.timeInForce)
                .reason(counted(reason));
        putByte(bytes, body + OrderRejectedEncoder.flagsEncodingOffset(), request.flags);
        if (repeated != null) {
            orderRejected.terms().stopPx(NewOrder.ABSENT).displayQty(NewOrder.ABSENT);
            orderRejected.rejectField(TermsCodec.optional(request.rejectField));
        }
        reports.orderRejected(request, reason);
    }

    /** Begins a rejection with the fields of schema version 2, and writes those. */
    private int claimRejection(SpecialTerms of, LimitBreach breach) {
        int length = OrderRejectedEncoder.BLOCK_LENGTH;
        int body = writer.claim(
                Topic.ORDERS,
                OrderRejectedEncoder.TEMPLATE_ID,
                TaggedTerms.VERSION,
                length,
                TermsCodec.groupLength(of));
        TermsCodec.write(of, orderRejected.wrap(buffer, body).terms());
        TermsCodec.write(breach, orderRejected.refusal());
        TermsCodec.writeGroup(of, buffer, body + length);
        return body;
    }

    @Override
    public void orderReplaced(
            int order,
            long previousClOrdId,
            long previousPrice,
            long previousLeavesQty,
            boolean priorityKept,
            OrderText previousText) {
        int body = claimOrder(
                order,
                OrderReplacedEncoder.TEMPLATE_ID,
                OrderReplacedEncoder.termsEncodingOffset(),
                OrderReplacedEncoder.BLOCK_LENGTH);
        putLong(bytes, body + OrderReplacedEncoder.previousClOrdIdEncodingOffset(), previousClOrdId);
        putLong(bytes, body + OrderReplacedEncoder.previousPriceEncodingOffset(), previousPrice);
        putLong(bytes, body + OrderReplacedEncoder.previousLeavesQtyEncodingOffset(), previousLeavesQty);
        putByte(bytes, body + OrderReplacedEncoder.priorityKeptEncodingOffset(), priorityKept ? 1 : 0);
        if (orders.hasTerms(order)) {
            orderReplaced.wrap(buffer, body).putPreviousClOrdText(previousText.bytes(), 0);
        }
        reports.orderReplaced(order, previousClOrdId, previousPrice, previousLeavesQty, priorityKept, previousText);
    }

    @Override
    public void orderRestated(int order, long previousLeavesQty, RestateReason reason) {
        int body = claimOrder(
                order,
                OrderRestatedEncoder.TEMPLATE_ID,
                OrderRestatedEncoder.termsEncodingOffset(),
                OrderRestatedEncoder.BLOCK_LENGTH);
        orderRestated.wrap(buffer, body).previousLeavesQty(previousLeavesQty).reason(reason);
        reports.orderRestated(order, previousLeavesQty, reason);
    }

    @Override
    public void orderReduced(int order, long reducedQty) {
        int body = claimOrder(
                order,
                OrderReducedEncoder.TEMPLATE_ID,
                OrderReducedEncoder.termsEncodingOffset(),
                OrderReducedEncoder.BLOCK_LENGTH);
        orderReduced.wrap(buffer, body).reducedQty(reducedQty);
        reports.orderReduced(order, reducedQty);
    }

    @Override
    public void orderCancelled(int order, long cancelledQty, CancelReason reason) {
        int body = claimOrder(
                order,
                OrderCancelledEncoder.TEMPLATE_ID,
                OrderCancelledEncoder.termsEncodingOffset(),
                OrderCancelledEncoder.BLOCK_LENGTH);
        putLong(bytes, body + OrderCancelledEncoder.cancelledQtyEncodingOffset(), cancelledQty);
        putByte(bytes, body + OrderCancelledEncoder.reasonEncodingOffset(), reason.value());
        reports.orderCancelled(order, cancelledQty, reason);
    }

    @Override
    public void orderExpired(int order, long expiredQty) {
        int body = claimOrder(
                order,
                OrderExpiredEncoder.TEMPLATE_ID,
                OrderExpiredEncoder.termsEncodingOffset(),
                OrderExpiredEncoder.BLOCK_LENGTH);
        orderExpired.wrap(buffer, body).expiredQty(expiredQty);
        reports.orderExpired(order, expiredQty);
    }

    @Override
    public void orderChangeRejected(OrderChange request, ChangeKind kind, RejectReason reason) {
        boolean hasBreach = LimitBreach.comesWith(reason);
        boolean isExtended = hasBreach || TermsCodec.isExtended(request);
        int templateId = OrderChangeRejectedEncoder.TEMPLATE_ID;
        int body = hasBreach
                ? writer.claim(
                        Topic.ORDERS, templateId, TaggedTerms.VERSION, OrderChangeRejectedEncoder.BLOCK_LENGTH, 0)
                : claim(
                        Topic.ORDERS,
                        templateId,
                        isExtended,
                        OrderChangeRejectedEncoder.origClOrdTextEncodingOffset(),
                        OrderChangeRejectedEncoder.refusalEncodingOffset());
        orderChangeRejected
                .wrap(buffer, body)
                .origClOrdId(request.origClOrdId)
                .orderId(request.orderId)
                .clOrdId(request.clOrdId)
                .accountId(request.accountId)
                .sessionId(request.sessionId)
                .instrumentId(request.instrumentId)
                .kind(kind)
                .reason(counted(reason));
        if (isExtended) {
            orderChangeRejected
                    .putOrigClOrdText(TermsCodec.echo(request.origText), 0)
                    .putClOrdText(TermsCodec.echo(request.text), 0)
                    .rejectField(TermsCodec.optional(request.rejectField));
        }
        if (hasBreach) {
            TermsCodec.write(request.breach, orderChangeRejected.refusal());
        }
        reports.orderChangeRejected(request, kind, reason);
    }

    @Override
    public void tradeFees(long buyFee, long sellFee) {
        reports.tradeFees(buyFee, sellFee);
    }

    /** Above 325 bytes of bytecode, so that the JIT compiler leaves this method out of the matching loop, which has no room for it. */
    @Override
    public void trade(
            long tradeId, long price, long quantity, int buy, int sell, AggressorSide aggressor, boolean isSelfTrade) {
        TextIds texts = orders.terms().texts();
        boolean hasFees = (reports.buyFee | reports.sellFee) != 0;
        boolean isExtended = hasFees || isSelfTrade || texts.isNamed(buy) || texts.isNamed(sell);
        int body = hasFees
                ? writer.claim(
                        Topic.TRADES, TradeEncoder.TEMPLATE_ID, TaggedTerms.VERSION, TradeEncoder.BLOCK_LENGTH, 0)
                : claim(
                        Topic.TRADES,
                        TradeEncoder.TEMPLATE_ID,
                        isExtended,
                        TradeEncoder.buyClOrdTextEncodingOffset(),
                        TradeEncoder.buyFeeEncodingOffset());
        putLong(bytes, body + TradeEncoder.tradeIdEncodingOffset(), tradeId);
        putLong(bytes, body + TradeEncoder.priceEncodingOffset(), price);
        putLong(bytes, body + TradeEncoder.quantityEncodingOffset(), quantity);
        putInt(bytes, body + TradeEncoder.instrumentIdEncodingOffset(), orders.instrumentId(buy));
        putByte(bytes, body + TradeEncoder.aggressorEncodingOffset(), aggressor.value());
        putSide(body + TradeEncoder.buyEncodingOffset(), buy);
        putSide(body + TradeEncoder.sellEncodingOffset(), sell);
        if (isExtended) {
            putText(body + TradeEncoder.buyClOrdTextEncodingOffset(), buy);
            putText(body + TradeEncoder.sellClOrdTextEncodingOffset(), sell);
            putByte(bytes, body + TradeEncoder.selfTradeEncodingOffset(), isSelfTrade ? 1 : 0);
        }
        if (hasFees) {
            putLong(bytes, body + TradeEncoder.buyFeeEncodingOffset(), reports.buyFee);
            putLong(bytes, body + TradeEncoder.sellFeeEncodingOffset(), reports.sellFee);
            reports.tradeWithFees(tradeId, price, quantity, buy, sell, aggressor, isSelfTrade);
        } else {
            reports.trade(tradeId, price, quantity, buy, sell, aggressor, isSelfTrade);
        }
    }

    private void putText(int at, int order) {
        System.arraycopy(terms.textOf(order), 0, bytes, at, TradeEncoder.buyClOrdTextLength());
    }

    /** Makes no event: nothing happened, it was only asked. */
    @Override
    public void orderStatus(int order) {
        reports.orderStatus(order);
    }

    /** All is read before anything is written: the compiler then finds the record once. */
    private void putState(int at, int order) {
        int instrumentId = orders.instrumentId(order);
        int kind = orders.kindBytes(order);
        putSide(at, order);
        putInt(bytes, at + OrderStateEncoder.instrumentIdEncodingOffset(), instrumentId);
        putInt(bytes, at + OrderStateEncoder.sideEncodingOffset(), kind);
    }

    /** The side of a trade, with which the state of an order begins too. */
    private void putSide(int at, int order) {
        byte[] bytes = this.bytes;
        long orderId = orders.orderId(order);
        long clOrdId = orders.clOrdId(order);
        long price = orders.price(order);
        long leavesQty = orders.leavesQty(order);
        long cumQty = orders.cumQty(order);
        int accountId = orders.accountId(order);
        int sessionId = orders.sessionId(order);
        putLong(bytes, at + TradeSideEncoder.orderIdEncodingOffset(), orderId);
        putLong(bytes, at + TradeSideEncoder.clOrdIdEncodingOffset(), clOrdId);
        putLong(bytes, at + TradeSideEncoder.priceEncodingOffset(), price);
        putLong(bytes, at + TradeSideEncoder.leavesQtyEncodingOffset(), leavesQty);
        putLong(bytes, at + TradeSideEncoder.cumQtyEncodingOffset(), cumQty);
        putInt(bytes, at + TradeSideEncoder.accountIdEncodingOffset(), accountId);
        putInt(bytes, at + TradeSideEncoder.sessionIdEncodingOffset(), sessionId);
    }
}
