package org.tallystick.archive.verify;

import java.util.NavigableMap;
import java.util.TreeMap;
import org.agrona.DirectBuffer;
import org.agrona.collections.Int2ObjectHashMap;
import org.tallystick.codecs.events.MessageHeaderDecoder;
import org.tallystick.codecs.events.OrderRestatedDecoder;
import org.tallystick.codecs.events.OrderStateDecoder;
import org.tallystick.codecs.events.TradeDecoder;
import org.tallystick.codecs.schema.Name;
import org.tallystick.codecs.schema.Names;
import org.tallystick.codecs.schema.OrderNumber;
import org.tallystick.codecs.schema.OrderView;
import org.tallystick.codecs.types.OrderTermsDecoder;
import org.tallystick.codecs.types.Standing;

/** Checks each order and trade against the tick and lot that its instrument has then. It keeps no orders, and allocates nothing for them. */
final class TicksAndLots {
    private static final String ORDER = "order ";

    private final Names names;
    private final Int2ObjectHashMap<Sizes> listed = new Int2ObjectHashMap<>();
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final OrderView view = new OrderView();
    private final TradeDecoder trade = new TradeDecoder();

    /** By order id, the finding for each limit that an amendment has left off the tick, unless it is rounded next. */
    private final NavigableMap<Long, Runnable> unrounded = new TreeMap<>();

    record Sizes(long tick, long lot) {}

    TicksAndLots(Names names) {
        this.names = names;
    }

    static boolean isAbout(int templateId) {
        return OrderView.isIn(templateId) || templateId == TradeDecoder.TEMPLATE_ID;
    }

    void set(int instrumentId, long tick, long lot) {
        listed.put(instrumentId, new Sizes(tick, lot));
    }

    void delist(int instrumentId) {
        listed.remove(instrumentId);
    }

    Sizes of(int instrumentId) {
        Sizes sizes = listed.get(instrumentId);
        if (sizes == null) {
            throw Imbalance.ofTerms("it names " + names.symbol(instrumentId), "an instrument that is listed");
        }
        return sizes;
    }

    void onEvent(int templateId, DirectBuffer buffer, int offset) {
        OrderStateDecoder order = view.of(templateId, buffer, offset);
        if (order != null) {
            check(ORDER, order.orderId(), order.instrumentId(), order.price(), order.leavesQty());
            OrderTermsDecoder terms = view.terms(templateId, buffer, offset);
            if (terms != null) {
                check(ORDER, order.orderId(), order.instrumentId(), terms.stopPx(), terms.displayQty());
                if (!unrounded.isEmpty()
                        && templateId == OrderRestatedDecoder.TEMPLATE_ID
                        && terms.standing() != Standing.ACTIVE) {
                    unrounded.remove(order.orderId());
                }
            }
        } else if (templateId == TradeDecoder.TEMPLATE_ID) {
            trade.wrapAndApplyHeader(buffer, offset, header);
            check("trade ", trade.tradeId(), trade.instrumentId(), trade.price(), trade.quantity());
        }
    }

    /** An order has survived an amendment. One outside the book may still have its limit rounded. */
    void checkKept(long orderId, int instrumentId, long price, long quantity) {
        check(ORDER, orderId, instrumentId, 0, quantity);
        if (isOff(price, of(instrumentId).tick)) {
            unrounded.put(orderId, () -> check(ORDER, orderId, instrumentId, price, quantity));
        }
    }

    void checkAtEndOfTransaction() {
        if (!unrounded.isEmpty()) {
            unrounded.pollFirstEntry().getValue().run();
        }
    }

    /** Price and quantity may be absent. */
    void check(String what, long id, int instrumentId, long price, long quantity) {
        Sizes sizes = of(instrumentId);
        if (isOff(price, sizes.tick)) {
            Name name = names.instrument(instrumentId);
            throw Imbalance.ofTerms(
                    what + OrderNumber.text(id) + " of " + name.text() + " has the price " + name.price(price),
                    "a multiple of the tick " + name.price(sizes.tick));
        }
        if (isOff(quantity, sizes.lot)) {
            Name name = names.instrument(instrumentId);
            throw Imbalance.ofTerms(
                    what + OrderNumber.text(id) + " of " + name.text() + " has the quantity " + name.quantity(quantity),
                    "a multiple of the lot " + name.quantity(sizes.lot));
        }
    }

    private static boolean isOff(long value, long unit) {
        return unit > 1 && value != OrderStateDecoder.priceNullValue() && value % unit != 0;
    }
}
