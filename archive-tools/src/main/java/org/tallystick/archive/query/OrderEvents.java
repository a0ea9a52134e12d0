package org.tallystick.archive.query;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.agrona.DirectBuffer;
import org.agrona.collections.IntHashSet;
import org.agrona.collections.LongHashSet;
import org.tallystick.codecs.Xxh64;
import org.tallystick.codecs.events.MessageHeaderDecoder;
import org.tallystick.codecs.events.OrderChangeRejectedDecoder;
import org.tallystick.codecs.events.OrderStateDecoder;
import org.tallystick.codecs.events.TradeBustedDecoder;
import org.tallystick.codecs.events.TradeDecoder;
import org.tallystick.codecs.schema.OrderView;
import org.tallystick.codecs.types.OrderTermsDecoder;

/** Collects the events of some orders, and rejected requests that named one by a client order id that it had last. */
final class OrderEvents {
    /** A set that is nearly empty answers most look-ups without a mispredicted branch. */
    private static final int SPARSE_CAPACITY = 1 << 10;

    /** By order id. */
    final NavigableMap<Long, List<FoundEvent>> byOrder = new TreeMap<>();

    private final Map<ClientId, Long> holders = new HashMap<>();

    // What mayNeed looks for.
    private final LongHashSet orderIds = new LongHashSet(SPARSE_CAPACITY);
    private final LongHashSet clOrdIds = new LongHashSet(SPARSE_CAPACITY);
    private final LongHashSet textHashes = new LongHashSet(SPARSE_CAPACITY);

    private final OrderView view = new OrderView();
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final TradeDecoder trade = new TradeDecoder();
    private final TradeBustedDecoder bust = new TradeBustedDecoder();
    private final OrderChangeRejectedDecoder rejected = new OrderChangeRejectedDecoder();

    /** Whether events were skipped in which another order may have taken over a client id. */
    private boolean hasSkipped;

    /** Whether a rejected request was taken for a watched order's by such an id. The search must then be repeated in full. */
    boolean isInDoubt;

    /** The name is a client order id or a text id. */
    record ClientId(int accountId, Object name) {
        /** The id by which a rejected request has named an order. */
        static ClientId of(OrderChangeRejectedDecoder request) {
            return new ClientId(
                    request.accountId(), hasNumber(request) ? request.origClOrdId() : request.origClOrdText());
        }

        /** Unlike a record's hash code, it is the same on every JVM. */
        int key() {
            return Mentions.keyOf((long) accountId << Integer.SIZE ^ name.hashCode());
        }
    }

    /** Collects an order's events from here on. Returns false if it does so already. */
    boolean watch(long orderId) {
        byOrder.putIfAbsent(orderId, new ArrayList<>());
        return orderIds.add(orderId);
    }

    /** The {@link Mentions} keys of the watched orders, and of the client ids that they hold. */
    IntHashSet keys() {
        IntHashSet keys = new IntHashSet();
        byOrder.keySet().forEach(orderId -> keys.add(Mentions.keyOf(orderId)));
        holders.forEach((name, orderId) -> {
            if (byOrder.containsKey(orderId)) {
                keys.add(name.key());
            }
        });
        return keys;
    }

    /** Notes that the search has passed over events, none of which had one of its {@link #keys}. */
    void onSkipped() {
        hasSkipped |= !holders.isEmpty();
    }

    /** The hash of the text id at an offset, which is padded with zeros. */
    static long hashOfText(DirectBuffer buffer, int offset) {
        return Xxh64.hash(buffer, offset, OrderTermsDecoder.clOrdTextLength(), 0);
    }

    static long hashOfText(OrderTermsDecoder terms) {
        return hashOfText(terms.buffer(), terms.offset() + OrderTermsDecoder.clOrdTextEncodingOffset());
    }

    /** Whether {@link #take} may need an event. Allocates nothing, because it sees all events of the record. */
    boolean mayNeed(int topic, int templateId, DirectBuffer buffer, int offset) {
        OrderStateDecoder order = view.of(templateId, buffer, offset);
        if (order != null) {
            return orderIds.contains(order.orderId())
                    || clOrdIds.contains(order.clOrdId())
                    || !textHashes.isEmpty() && hasText(view.terms(templateId, buffer, offset));
        }
        return switch (templateId) {
            case TradeDecoder.TEMPLATE_ID ->
                orderIds.contains(trade.wrapAndApplyHeader(buffer, offset, header)
                                .buy()
                                .orderId())
                        || orderIds.contains(trade.sell().orderId());
            case OrderChangeRejectedDecoder.TEMPLATE_ID ->
                orderIds.contains(rejected.wrapAndApplyHeader(buffer, offset, header)
                                .orderId())
                        || clOrdIds.contains(rejected.origClOrdId())
                        || !textHashes.isEmpty() && !hasNumber(rejected);
            default -> templateId == TradeBustedDecoder.TEMPLATE_ID;
        };
    }

    private boolean hasText(OrderTermsDecoder terms) {
        return terms != null && textHashes.contains(hashOfText(terms));
    }

    private static boolean hasNumber(OrderChangeRejectedDecoder request) {
        return request.origClOrdId() != OrderChangeRejectedDecoder.origClOrdIdNullValue();
    }

    void take(EventScan event) {
        OrderStateDecoder order = view.of(event.templateId, event.buffer, event.offset);
        if (order != null) {
            boolean isWanted = add(order.orderId(), event);
            if (hold(order, order.clOrdId(), isWanted)) {
                clOrdIds.add(order.clOrdId());
            }
            OrderTermsDecoder terms = view.terms(event.templateId, event.buffer, event.offset);
            if (terms != null && terms.clOrdText(0) != 0 && hold(order, terms.clOrdText(), isWanted)) {
                textHashes.add(hashOfText(terms));
            }
        } else if (event.templateId == TradeDecoder.TEMPLATE_ID) {
            trade.wrapAndApplyHeader(event.buffer, event.offset, header);
            add(trade.buy().orderId(), event);
            add(trade.sell().orderId(), event);
        } else if (event.templateId == TradeBustedDecoder.TEMPLATE_ID) {
            bust.wrapAndApplyHeader(event.buffer, event.offset, header);
            add(bust.buyOrderId(), event);
            add(bust.sellOrderId(), event);
        } else if (event.templateId == OrderChangeRejectedDecoder.TEMPLATE_ID) {
            rejected.wrapAndApplyHeader(event.buffer, event.offset, header);
            Long holder = holders.get(ClientId.of(rejected));
            boolean isWanted = add(holder == null ? rejected.orderId() : holder, event);
            isInDoubt |= isWanted && holder != null && hasSkipped;
        }
    }

    /** Returns whether a watched order has ever had the name. */
    private boolean hold(OrderStateDecoder order, Object name, boolean isWanted) {
        ClientId id = new ClientId(order.accountId(), name);
        boolean isOurs = isWanted || holders.containsKey(id);
        if (isOurs) {
            holders.put(id, order.orderId());
        }
        return isOurs;
    }

    private boolean add(long orderId, EventScan event) {
        List<FoundEvent> own = byOrder.get(orderId);
        // A request may name an order that does not exist yet.
        boolean isOurs = own != null && (!own.isEmpty() || OrderView.isIn(event.templateId));
        if (isOurs) {
            own.add(event.copy());
        }
        return isOurs;
    }
}
