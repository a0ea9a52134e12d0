package org.tallystick.archive.query;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import org.agrona.DirectBuffer;
import org.agrona.collections.MutableLong;
import org.agrona.concurrent.UnsafeBuffer;
import org.tallystick.archive.dump.Definitions;
import org.tallystick.archive.source.EventReader;
import org.tallystick.archive.source.EventSkim;
import org.tallystick.archive.source.JobProgress;
import org.tallystick.archive.source.NodeSource;
import org.tallystick.client.EventHandler;
import org.tallystick.codecs.events.MessageHeaderDecoder;
import org.tallystick.codecs.events.OrderAcceptedDecoder;
import org.tallystick.codecs.events.OrderRejectedDecoder;
import org.tallystick.codecs.events.OrderStateDecoder;
import org.tallystick.codecs.schema.FieldKind;
import org.tallystick.codecs.schema.MessageLines;
import org.tallystick.codecs.schema.Names;
import org.tallystick.codecs.schema.OrderNumber;
import org.tallystick.codecs.schema.OrderView;
import org.tallystick.codecs.schema.WireSchema;
import org.tallystick.codecs.types.OrderTermsDecoder;
import org.tallystick.node.storage.Recording;
import org.tallystick.node.storage.StorageException;

/**
 * Finds all events of orders, by the exchange's id or by the client's. Every search goes on to the end of the record, because a bust
 * or a rejected request may name an order at any time after its end. An {@link OrderIndex} lets it skip most of the way.
 */
public record OrderSearch(NodeSource node, JobProgress progress) {
    /** Terms in which a bisection step looks for a new order, before it settles for an earlier begin. */
    private static final int PROBED_TERMS = 4;

    /** Whether an order has the wanted name. The terms may be null. */
    @FunctionalInterface
    private interface NameTest {
        boolean isNamed(long clOrdId, OrderTermsDecoder terms);
    }

    /** The life of the order with this id of the exchange; a {@link StorageException} if there was none. */
    public OrderLives byOrderId(long orderId) {
        return byOrderId(orderId, null);
    }

    /** The same with an index of the node's events, which may be null. */
    public OrderLives byOrderId(long orderId, OrderIndex index) {
        Names names = new Names();
        long namedUpToSeq = Definitions.fromSnapshot(node, Long.MAX_VALUE, names);
        long from = positionBefore(orderId, namedUpToSeq);
        OrderEvents events = watch(Set.of(orderId));
        String damage = collect(events, names, from, Long.MAX_VALUE, index);
        if (events.isInDoubt) {
            return byOrderId(orderId);
        }
        List<FoundEvent> found = events.byOrder.get(orderId);
        if (found.isEmpty()) {
            throw missing("order " + OrderNumber.text(orderId), damage);
        }
        if (from > begin() && !found.stream().allMatch(event -> event.isNamedBy(names))) {
            // A snapshot lacks what was removed before it.
            Names earlier = new Names();
            String earlierDamage = collect(new OrderEvents(), earlier, begin(), from, index);
            earlier.add(names);
            names.add(earlier);
            damage = damage == null ? earlierDamage : damage;
        }
        return lives(events, List.of(), names, damage);
    }

    /** All orders that had a client order id of an account, which may give it again; null for all accounts. */
    public OrderLives byClOrdId(long clOrdId, String account) {
        return byName("the client order id " + clOrdId, (id, terms) -> id == clOrdId, account);
    }

    /** The same for a text id. */
    public OrderLives byClOrdText(String text, String account) {
        byte[] padded = Arrays.copyOf(text.getBytes(StandardCharsets.US_ASCII), OrderTermsDecoder.clOrdTextLength());
        long hash = OrderEvents.hashOfText(new UnsafeBuffer(padded), 0);
        return byName(
                "the text id " + text,
                (id, terms) -> terms != null
                        && OrderEvents.hashOfText(terms) == hash
                        && terms.clOrdText().equals(text),
                account);
    }

    private OrderLives byName(String name, NameTest test, String account) {
        Names names = new Names();
        if (begin() > 0) {
            Definitions.fromSnapshot(node, 1, names);
        }
        NamedOrders named = new NamedOrders(test, account);
        String damage =
                new EventScan(names, named::mayNeed, named::take).read(node, begin(), Long.MAX_VALUE, progress).damage;
        if (account != null) {
            names.oneEver(FieldKind.ACCOUNT, account);
        }
        OrderEvents events = named.events;
        if (events.byOrder.isEmpty() && named.rejected.isEmpty()) {
            String of = account == null ? "" : " of account " + account;
            throw missing("order with " + name + of, damage);
        }
        if (named.lacksEarlierEvents) {
            events = watch(events.byOrder.keySet());
            long from = positionBefore(events.byOrder.firstKey(), Long.MAX_VALUE);
            damage = collect(events, names, from, Long.MAX_VALUE, null);
        }
        return lives(events, named.rejected, names, damage);
    }

    private long begin() {
        return EventSkim.eventsOf(node).startPosition();
    }

    private static OrderEvents watch(Set<Long> orderIds) {
        OrderEvents events = new OrderEvents();
        orderIds.forEach(events::watch);
        return events;
    }

    /** Returns what ended the reading early, or null. */
    private String collect(OrderEvents events, Names names, long from, long limit, OrderIndex index) {
        return index == null
                ? new EventScan(names, events::mayNeed, events::take).read(node, from, limit, progress).damage
                : index.collect(events, names, from, limit, progress);
    }

    /** The begin of a term that is neither after an order's entry nor after an event. Order ids rise, also across a restore. */
    private long positionBefore(long orderId, long seq) {
        Recording recording = EventSkim.eventsOf(node);
        long term = EventReader.lastTerm(recording, each -> seq > 1 && beginsBefore(recording, each, orderId, seq));
        return Math.max(recording.startPosition(), term * recording.termLength());
    }

    private boolean beginsBefore(Recording recording, long term, long orderId, long seq) {
        long from = term * recording.termLength();
        MutableLong firstId = new MutableLong();
        MutableLong firstSeq = new MutableLong();
        EventHandler handler = (eventSeq, topic, templateId, buffer, offset, length) -> {
            if (templateId == OrderAcceptedDecoder.TEMPLATE_ID && firstId.get() == 0) {
                firstId.set(new OrderView().of(templateId, buffer, offset).orderId());
                firstSeq.set(eventSeq);
            }
        };
        try (EventSkim skim = new EventSkim(
                node,
                from,
                from + (long) PROBED_TERMS * recording.termLength(),
                (topic, templateId, buffer, offset) -> templateId == OrderAcceptedDecoder.TEMPLATE_ID,
                handler)) {
            boolean hasMore = true;
            while (hasMore && firstId.get() == 0) {
                hasMore = skim.next();
            }
        }
        return firstId.get() != 0 && firstId.get() <= orderId && firstSeq.get() <= seq;
    }

    private StorageException missing(String what, String damage) {
        String reason = damage == null ? "" : ", as far as it can be read: " + damage;
        return new StorageException(node.name() + " has no " + what + reason);
    }

    private static OrderLives lives(OrderEvents events, List<FoundEvent> rejected, Names names, String damage) {
        MessageLines lines = new MessageLines(WireSchema.events(), names);
        List<OrderLife> lives = events.byOrder.entrySet().stream()
                .filter(order -> !order.getValue().isEmpty())
                .map(order -> OrderLife.of(order.getKey(), order.getValue(), names, lines))
                .toList();
        List<OrderLives.Rejected> refusals = rejected.stream()
                .map(event -> OrderLives.Rejected.of(event, names, lines))
                .toList();
        return new OrderLives(lives, refusals, damage);
    }

    /** Finds the orders of a name, and collects their events from where they got it. */
    private static final class NamedOrders {
        private final NameTest test;
        private final String account;
        private final OrderEvents events = new OrderEvents();
        private final List<FoundEvent> rejected = new ArrayList<>();
        private final OrderView view = new OrderView();
        private final OrderRejectedDecoder rejection = new OrderRejectedDecoder();
        private final MessageHeaderDecoder header = new MessageHeaderDecoder();

        /** Whether an order got the name after its entry. */
        private boolean lacksEarlierEvents;

        NamedOrders(NameTest test, String account) {
            this.test = test;
            this.account = account;
        }

        boolean mayNeed(int topic, int templateId, DirectBuffer buffer, int offset) {
            return isNamed(templateId, buffer, offset) || events.mayNeed(topic, templateId, buffer, offset);
        }

        private boolean isNamed(int templateId, DirectBuffer buffer, int offset) {
            OrderStateDecoder order = view.of(templateId, buffer, offset);
            if (order != null) {
                return test.isNamed(order.clOrdId(), view.terms(templateId, buffer, offset));
            }
            return templateId == OrderRejectedDecoder.TEMPLATE_ID
                    && test.isNamed(
                            rejection.wrapAndApplyHeader(buffer, offset, header).clOrdId(), rejection.terms());
        }

        void take(EventScan event) {
            if (isNamed(event.templateId, event.buffer, event.offset)) {
                OrderStateDecoder order = view.of(event.templateId, event.buffer, event.offset);
                int accountId = order == null ? rejection.accountId() : order.accountId();
                boolean isOfAccount = account == null || event.names.isCalled(FieldKind.ACCOUNT, accountId, account);
                if (isOfAccount && order == null) {
                    rejected.add(event.copy());
                } else if (isOfAccount && events.watch(order.orderId())) {
                    lacksEarlierEvents |= event.templateId != OrderAcceptedDecoder.TEMPLATE_ID;
                }
            }
            events.take(event);
        }
    }
}
