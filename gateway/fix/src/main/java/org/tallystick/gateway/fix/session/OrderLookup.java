package org.tallystick.gateway.fix.session;

import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.tallystick.client.ExchangeSession;
import org.tallystick.codecs.entry.ExecutionReportDecoder;
import org.tallystick.codecs.types.ListKind;
import org.tallystick.gateway.fix.message.ExchangeReport;
import org.tallystick.gateway.fix.message.FixFields;
import org.tallystick.gateway.fix.message.NamedOrder;

/**
 * The live orders of one account in one instrument, listed to find the order that a request names. A status request
 * would be shorter, but its report takes a MsgSeqNum(34), and so a message to the client.
 */
final class OrderLookup {
    /** Most orders that are kept beside the named one. */
    private static final int MOST = 16_384;

    /** A list of this length serves further requests for a short time. */
    private static final int LONG_LIST = 200;

    private static final long REUSE_NS = TimeUnit.SECONDS.toNanos(1);

    final MassStatus list;

    private final NamedOrder named;
    private final Map<String, ExchangeReport> byText = new HashMap<>();
    private int listed;
    private long completedNs;

    OrderLookup(ExchangeSession session, NamedOrder named) {
        this.named = named;
        list = new MassStatus(
                session,
                session.listing()
                        .begin(ListKind.PARTICIPANT_ORDERS)
                        .account(named.accountId)
                        .instrument(named.security.id()),
                this::isKept);
    }

    private boolean isKept(ExecutionReportDecoder order) {
        listed++;
        return listed <= MOST
                || order.orderId() == named.orderId
                || named.known != null && order.orderId() == named.known.orderId()
                || NamedOrder.textOf(order).equals(named.text);
    }

    /** Indexes the complete list. */
    void complete() {
        list.orders().forEach(order -> byText.put(NamedOrder.textOf(order.execution()), order));
        completedNs = System.nanoTime();
    }

    boolean isReusable(long nowNs) {
        return listed >= LONG_LIST && nowNs - completedNs < REUSE_NS;
    }

    /** The order that a request names; null if none is listed, or it has another id by now that the session has not seen. */
    ExchangeReport find(NamedOrder wanted) {
        if (wanted.accountId != named.accountId || wanted.security.id() != named.security.id()) {
            return null;
        }
        ExchangeReport order = list.order(wanted.orderId);
        if (order != null && wanted.namesByOrderId(order.execution())) {
            return order;
        }
        order = byText.get(wanted.text);
        return order == null && wanted.known != null ? list.order(wanted.known.orderId()) : order;
    }

    /** Whether a condition holds for every order that the request could name by an earlier id. */
    boolean holdsForAll(Predicate<ExecutionReportDecoder> condition) {
        if (named.orderId > 0) {
            ExchangeReport order = list.order(named.orderId);
            return order == null ? listed == 0 || FixFields.NONE.equals(named.text) : condition.test(order.execution());
        }
        Collection<ExchangeReport> orders = list.orders();
        return listed <= MOST && orders.stream().map(ExchangeReport::execution).allMatch(condition);
    }
}
