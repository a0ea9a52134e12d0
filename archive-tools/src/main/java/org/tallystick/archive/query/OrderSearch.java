package org.tallystick.archive.query;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import org.agrona.collections.Long2ObjectHashMap;
import org.tallystick.archive.source.JobProgress;
import org.tallystick.archive.source.NodeSource;
import org.tallystick.codecs.events.MessageHeaderDecoder;
import org.tallystick.codecs.events.OrderChangeRejectedDecoder;
import org.tallystick.codecs.events.OrderRejectedDecoder;
import org.tallystick.codecs.events.OrderStateDecoder;
import org.tallystick.codecs.events.TradeBustedDecoder;
import org.tallystick.codecs.events.TradeDecoder;
import org.tallystick.codecs.schema.FieldKind;
import org.tallystick.codecs.schema.MessageLines;
import org.tallystick.codecs.schema.Names;
import org.tallystick.codecs.schema.OrderNumber;
import org.tallystick.codecs.schema.OrderView;
import org.tallystick.codecs.schema.WireSchema;
import org.tallystick.codecs.types.OrderTermsDecoder;
import org.tallystick.codecs.types.Topic;
import org.tallystick.node.storage.StorageException;

/** Finds all events of orders, by the exchange's id or by the client's. */
public record OrderSearch(NodeSource node, JobProgress progress) {
    private static final long ORDERS = 1L << Topic.ORDERS.value();
    private static final long TRADES = 1L << Topic.TRADES.value();

    /** The name is a client order id or a text id. */
    private record ClientId(int accountId, Object name) {}

    /** The life of the order with this id of the exchange; a {@link StorageException} if there was none. */
    public OrderLives byOrderId(long orderId) {
        OrderLives lives = lives(Set.of(orderId), List.of());
        if (lives.orders().isEmpty()) {
            throw missing("order " + OrderNumber.text(orderId), lives.damage());
        }
        return lives;
    }

    /** All orders that had a client order id of an account, which may give it again; null for all accounts. */
    public OrderLives byClOrdId(long clOrdId, String account) {
        return byName("the client order id " + clOrdId, (id, terms) -> id == clOrdId, account);
    }

    /** The same for a text id. */
    public OrderLives byClOrdText(String text, String account) {
        return byName(
                "the text id " + text,
                (id, terms) -> terms != null && terms.clOrdText().equals(text),
                account);
    }

    private OrderLives byName(String name, BiPredicate<Long, OrderTermsDecoder> isNamed, String account) {
        Set<Long> ids = new TreeSet<>();
        List<FoundEvent> rejected = new ArrayList<>();
        OrderView view = new OrderView();
        OrderRejectedDecoder refused = new OrderRejectedDecoder();
        MessageHeaderDecoder header = new MessageHeaderDecoder();
        EventScan scan = EventScan.of(
                node,
                ORDERS,
                event -> {
                    OrderStateDecoder order = view.of(event.templateId, event.buffer, event.offset);
                    if (order != null) {
                        if (isNamed.test(order.clOrdId(), view.terms(event.templateId, event.buffer, event.offset))
                                && isOf(event, order.accountId(), account)) {
                            ids.add(order.orderId());
                        }
                    } else if (event.templateId == OrderRejectedDecoder.TEMPLATE_ID) {
                        refused.wrapAndApplyHeader(event.buffer, event.offset, header);
                        if (isNamed.test(refused.clOrdId(), refused.terms())
                                && isOf(event, refused.accountId(), account)) {
                            rejected.add(event.copy());
                        }
                    }
                },
                progress);
        if (account != null) {
            scan.names.oneEver(FieldKind.ACCOUNT, account);
        }
        if (ids.isEmpty() && rejected.isEmpty()) {
            String of = account == null ? "" : " of account " + account;
            throw missing("order with " + name + of, scan.damage);
        }
        return lives(ids, rejected);
    }

    private static boolean isOf(EventScan event, int accountId, String account) {
        return account == null || event.names.isCalled(FieldKind.ACCOUNT, accountId, account);
    }

    private StorageException missing(String what, String damage) {
        String reason = damage == null ? "" : ", as far as it can be read: " + damage;
        return new StorageException(node.name() + " has no " + what + reason);
    }

    private OrderLives lives(Set<Long> ids, List<FoundEvent> rejected) {
        Collector collector = new Collector(ids);
        EventScan scan = EventScan.of(node, ORDERS | TRADES, collector::take, progress);
        Names names = scan.names;
        MessageLines lines = new MessageLines(WireSchema.events(), names);
        List<OrderLife> lives = ids.stream()
                .filter(id -> !collector.events.get(id).isEmpty())
                .map(id -> OrderLife.of(id, collector.events.get(id), names, lines))
                .toList();
        List<OrderLives.Rejected> refusals = rejected.stream()
                .map(event -> OrderLives.Rejected.of(event, names, lines))
                .toList();
        return new OrderLives(lives, refusals, scan.damage);
    }

    /** Collects the events of some orders, and refused requests that named one by a client order id that it had last. */
    private static final class Collector {
        private final Long2ObjectHashMap<List<FoundEvent>> events = new Long2ObjectHashMap<>();
        private final Map<ClientId, Long> holders = new HashMap<>();
        private final OrderView view = new OrderView();
        private final MessageHeaderDecoder header = new MessageHeaderDecoder();
        private final TradeDecoder trade = new TradeDecoder();
        private final TradeBustedDecoder bust = new TradeBustedDecoder();
        private final OrderChangeRejectedDecoder refused = new OrderChangeRejectedDecoder();

        Collector(Set<Long> orderIds) {
            orderIds.forEach(id -> events.put(id, new ArrayList<>()));
        }

        void take(EventScan event) {
            OrderStateDecoder order = view.of(event.templateId, event.buffer, event.offset);
            if (order != null) {
                boolean isWanted = add(order.orderId(), event);
                hold(order, order.clOrdId(), isWanted);
                OrderTermsDecoder terms = view.terms(event.templateId, event.buffer, event.offset);
                if (terms != null && terms.clOrdText(0) != 0) {
                    hold(order, terms.clOrdText(), isWanted);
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
                refused.wrapAndApplyHeader(event.buffer, event.offset, header);
                boolean hasNumber = refused.origClOrdId() != OrderChangeRejectedDecoder.origClOrdIdNullValue();
                ClientId name =
                        new ClientId(refused.accountId(), hasNumber ? refused.origClOrdId() : refused.origClOrdText());
                add(holders.getOrDefault(name, refused.orderId()), event);
            }
        }

        private void hold(OrderStateDecoder order, Object name, boolean isWanted) {
            ClientId id = new ClientId(order.accountId(), name);
            if (isWanted || holders.containsKey(id)) {
                holders.put(id, order.orderId());
            }
        }

        private boolean add(long orderId, EventScan event) {
            List<FoundEvent> own = events.get(orderId);
            // A request may name an order that does not exist yet.
            boolean isOurs = own != null && (!own.isEmpty() || OrderView.isIn(event.templateId));
            if (isOurs) {
                own.add(event.copy());
            }
            return isOurs;
        }
    }
}
