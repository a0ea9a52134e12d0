package org.tallystick.client.trading;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Predicate;
import org.agrona.collections.Long2ObjectHashMap;
import org.tallystick.codecs.entry.ExecutionReportDecoder;
import org.tallystick.codecs.types.CancelReason;
import org.tallystick.codecs.types.ChangeKind;
import org.tallystick.codecs.types.ExecType;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.Standing;

/** The dialogs of one session. All calls about an order come from here, which is what enforces their grammar. */
final class Dialogs {
    private final Catalogue catalogue;
    private final Callbacks callbacks;
    private final int maxEnded;
    private final Long2ObjectHashMap<OrderDialog> byId = new Long2ObjectHashMap<>();
    private final Long2ObjectHashMap<OrderDialog> byOrderId = new Long2ObjectHashMap<>();
    private final Long2ObjectHashMap<OrderDialog> quoteSides = new Long2ObjectHashMap<>();
    private final ArrayDeque<OrderDialog> ended = new ArrayDeque<>();
    private final ArrayDeque<OrderDialog> pool = new ArrayDeque<>();

    /** From a random place above all client order ids that a builder gives: an id from elsewhere finds nothing. */
    private long nextId = 1L << 62 | ThreadLocalRandom.current().nextLong(1L << 61);

    private int round;

    /** The round that began with the last loss of reports: an order that is older may have had fills that nobody told. */
    private int lossRound;

    /** Sent and unanswered when this round began: their first reports may be lost. */
    private List<OrderDialog> unanswered = List.of();

    /** What the program believes of the orders that it has not heard of yet; null if it has no opinion. */
    private Map<Name, Belief> beliefs;

    private boolean isBeforeReport;

    private record Name(int accountId, long clOrdId) {}

    Dialogs(Catalogue catalogue, Callbacks callbacks, int maxEnded, List<Belief> stored) {
        if (stored != null) {
            beliefs = new LinkedHashMap<>();
            stored.forEach(belief -> beliefs.put(new Name(belief.accountId(), belief.clOrdId()), belief));
        }
        this.catalogue = catalogue;
        this.callbacks = callbacks;
        this.maxEnded = maxEnded;
    }

    long newId() {
        return nextId++;
    }

    OrderDialog open(int accountId, long clOrdId, int instrumentId, Side side, long price, long quantity) {
        OrderDialog order = pool.isEmpty() ? new OrderDialog(catalogue) : pool.pop();
        order.reset(newId());
        order.accountId = accountId;
        order.clOrdId = clOrdId;
        order.instrumentId = instrumentId;
        order.side = side;
        order.price = price;
        order.quantity = quantity;
        byId.put(order.id, order);
        return order;
    }

    OrderDialog get(long id) {
        return byId.get(id);
    }

    /** The same, but for a side that was kept the order that stands for it, unless that is forgotten. */
    OrderDialog standingFor(long id) {
        OrderDialog order = byId.get(id);
        return order == null || order.keptId == 0 ? order : byId.get(order.keptId);
    }

    /** The id of an order's dialog, also of an ended one; 0 where there is none. */
    long idOf(long orderId) {
        return byId.values().stream()
                .filter(order -> order.orderId == orderId)
                .mapToLong(Dialog::id)
                .findAny()
                .orElse(0);
    }

    /** The live side of an account's quote, or null. */
    OrderDialog quoted(int accountId, int instrumentId, Side side) {
        return quoteSides.get(quoteKey(accountId, instrumentId, side));
    }

    private static long quoteKey(int accountId, int instrumentId, Side side) {
        return (long) accountId << Integer.SIZE | (long) instrumentId << 1 | (side == Side.BUY ? 0 : 1);
    }

    OrderDialog placedAs(long orderId) {
        return byOrderId.get(orderId);
    }

    /** Those that have not ended and match, the oldest first. They are kept, so listeners may run during a walk. */
    List<OrderDialog> live(Predicate<OrderDialog> filter) {
        List<OrderDialog> live = new ArrayList<>();
        for (OrderDialog order : byId.values()) {
            if (!order.isOver && filter.test(order)) {
                order.keep();
                live.add(order);
            }
        }
        live.sort(Comparator.comparingLong(OrderDialog::id));
        return live;
    }

    /** A comparison begins: what is known so far may be out of date. */
    void beginRound() {
        round++;
        unanswered = live(order -> order.isSent && !order.isPlaced());
    }

    /** Whether this round has found an order of another session, in an instrument that was defined meanwhile. */
    boolean hasUnknownInstrument() {
        return !live(order ->
                        order.isHidden && order.round == round && catalogue.instrument(order.instrumentId) == null)
                .isEmpty();
    }

    /** Reports are lost, and the round for that has begun. */
    void onLoss() {
        lossRound = round;
    }

    /**
     * The exchange has listed all live orders, so those without a report in this round are gone. After a restart, a quote among them
     * was replaced by one that the earlier run sent.
     */
    void endRound(boolean isRestart) {
        unanswered = List.of();
        for (OrderDialog order : live(each -> each.isSent && each.round != round)) {
            if (isRestart && order.isQuote) {
                replaceQuote(order);
            } else {
                gone(order);
            }
        }
    }

    /** Announces the orders that were found, and how they differ from the beliefs. From then on, any order that is found is news. */
    void reveal() {
        live(each -> each.isHidden).forEach(this::reveal);
        if (beliefs != null) {
            beliefs.values().forEach(belief -> differ(null, belief, null));
        }
        beliefs = new LinkedHashMap<>();
    }

    private void reveal(OrderDialog order) {
        order.isHidden = false;
        Belief believed = takeBelief(order.accountId, order.clOrdId);
        if (beliefs != null && !Belief.of(order).equals(believed)) {
            differ(order, believed, Belief.of(order));
        }
        callbacks.tell(Callbacks.PLACED, order);
    }

    private Belief takeBelief(int accountId, long clOrdId) {
        return beliefs == null ? null : beliefs.remove(new Name(accountId, clOrdId));
    }

    /** Whether the listener is hearing what preceded the report at hand, and has yet to hear the report itself. */
    boolean isBeforeReport() {
        return isBeforeReport;
    }

    /** Applies a report during a restart. The listener hears of its order at once, unless the report is only an entry of a list. */
    void replay(ExecutionReportDecoder report) {
        OrderDialog order = report.execType() == ExecType.REJECTED ? null : placedAs(report.orderId());
        if (report.execType() == ExecType.ORDER_STATUS) {
            apply(order == null ? recover(report) : order, report);
            return;
        }
        isBeforeReport = true;
        if (order == null) {
            order = introduce(report);
        } else if (order.isHidden) {
            reveal(order);
        }
        isBeforeReport = false;
        apply(order, report);
    }

    /** Opens the dialog of an earlier run's order, as the order was before this report. */
    private OrderDialog introduce(ExecutionReportDecoder report) {
        OrderDialog order = recover(report);
        order.isHidden = false;
        order.round = round;
        if (report.execType() == ExecType.REJECTED) {
            return order;
        }
        order.take(report);
        order.filled = filledBefore(report);
        Belief believed = takeBelief(
                order.accountId, report.origClOrdId() == Dialog.ABSENT ? order.clOrdId : report.origClOrdId());
        if (believed != null && believed.filled() < order.filled) {
            differ(order, believed, Belief.of(order));
        }
        OrderDialog replaced = order.isQuote ? quoted(order.accountId, order.instrumentId, order.side) : null;
        if (replaced != null) {
            replaceQuote(replaced);
        }
        if (report.execType() != ExecType.NEW) {
            place(order, report.orderId());
        }
        return order;
    }

    /** The dialog for a report with an unknown order id: one whose acknowledgement is lost, or a new, hidden one. */
    OrderDialog recover(ExecutionReportDecoder report) {
        OrderDialog found = null;
        for (OrderDialog order : unanswered) {
            if (!order.isOver
                    && !order.isPlaced()
                    && order.clOrdId == report.clOrdId()
                    && order.accountId == report.accountId()
                    && order.instrumentId == report.instrumentId()
                    && order.side == report.side()) {
                // A program may have used an id of its own more than once.
                if (order.price == report.price() && order.quantity == report.orderQty()) {
                    return order;
                }
                found = found == null ? order : found;
            }
        }
        if (found == null) {
            found = open(report.accountId(), report.clOrdId(), report.instrumentId(), report.side(), 0, 0);
            found.isSent = true;
            found.isRecovered = true;
            found.isHidden = true;
        }
        return found;
    }

    void apply(OrderDialog order, ExecutionReportDecoder report) {
        ExecType type = report.execType();
        if (type == ExecType.ORDER_STATUS
                || type != ExecType.NEW
                        && type != ExecType.REJECTED
                        && (order.round != round || order.filled != filledBefore(report))) {
            isBeforeReport = true;
            catchUp(order, report);
            isBeforeReport = false;
        }
        order.round = round;
        order.take(report);
        switch (type) {
            case NEW -> place(order, report.orderId());
            case TRADE -> {
                fill(order, report.lastPx(), report.lastQty());
                if (order.isOver) {
                    end(order, Ending.FILLED);
                }
            }
            case REPLACED, RESTATED -> callbacks.tell(Callbacks.CHANGED, order);
            case TRIGGERED -> callbacks.tell(Callbacks.TRIGGERED, order);
            case CANCELED -> {
                order.cancelReason = report.cancelReason();
                end(order, Ending.CANCELLED);
            }
            case EXPIRED -> end(order, Ending.EXPIRED);
            case REJECTED -> {
                order.takeRefusal(report.refusal());
                reject(order, report.rejectReason());
            }
            default -> {
                // A status has no news beyond what was caught up with.
            }
        }
    }

    /** Makes the calls of the reports that are missing before this one, as far as it shows them. */
    private void catchUp(OrderDialog order, ExecutionReportDecoder report) {
        long missed = filledBefore(report) - order.filled;
        boolean wasPlaced = order.isPlaced();
        boolean showsState =
                wasPlaced && (report.execType() == ExecType.ORDER_STATUS || report.execType() == ExecType.TRADE);
        boolean isTriggered = showsState && isSleeping(order.report()) && !isSleeping(report);
        boolean isChanged = showsState
                && (order.price != report.price()
                        || order.quantity != report.orderQty()
                        || order.clOrdId != report.clOrdId()
                        || stopPrice(order.report()) != stopPrice(report));
        if (!wasPlaced || missed > 0 || isChanged || isTriggered) {
            differ(
                    order,
                    wasPlaced ? Belief.of(order) : null,
                    new Belief(
                            order.accountId,
                            report.clOrdId(),
                            report.price(),
                            report.orderQty(),
                            filledBefore(report)));
        }
        order.take(report);
        if (!wasPlaced) {
            place(order, report.orderId());
        }
        if (isTriggered) {
            callbacks.tell(Callbacks.TRIGGERED, order);
        }
        if (isChanged) {
            callbacks.tell(Callbacks.CHANGED, order);
        }
        if (missed > 0) {
            fill(order, Dialog.ABSENT, missed);
        }
    }

    private static long filledBefore(ExecutionReportDecoder report) {
        return report.cumQty() - (report.execType() == ExecType.TRADE ? report.lastQty() : 0);
    }

    private static boolean isSleeping(ExecutionReportDecoder report) {
        return report != null && report.terms() != null && report.terms().standing() == Standing.SLEEPING;
    }

    private static long stopPrice(ExecutionReportDecoder report) {
        return report == null || report.terms() == null
                ? Dialog.ABSENT
                : report.terms().stopPx();
    }

    private void place(OrderDialog order, long orderId) {
        order.orderId = orderId;
        byOrderId.put(orderId, order);
        if (order.isQuote) {
            quoteSides.put(quoteKey(order.accountId, order.instrumentId, order.side), order);
        }
        callbacks.tell(Callbacks.PLACED, order);
        order.settle();
    }

    /** With another id than its own, it is a kept order whose reports are lost; the comparison brings its fills. */
    void placeQuote(OrderDialog side, long orderId, long clOrdId) {
        side.round = side.clOrdId == clOrdId ? round : side.round;
        side.clOrdId = clOrdId;
        place(side, orderId);
    }

    /** The old side of a quote stays in the place of a new one, with the new one's quantity open. */
    void keep(OrderDialog old, OrderDialog side) {
        if (old.open() != side.quantity) {
            old.quantity = old.filled + side.quantity;
            callbacks.tell(Callbacks.CHANGED, old);
        }
        side.keptId = old.id;
        side.settleAs(old);
        end(side, Ending.KEPT);
    }

    void replaceQuote(OrderDialog old) {
        if (old.round < lossRound) {
            gone(old);
        } else {
            old.cancelReason = CancelReason.QUOTE_REPLACED;
            end(old, Ending.CANCELLED);
        }
    }

    private void fill(OrderDialog order, long price, long quantity) {
        order.fill(price, quantity);
        callbacks.tell(Callbacks.FILL, order, price, quantity);
    }

    void refuseChange(OrderDialog order, ChangeKind kind, RejectReason reason) {
        if (order.isOver) {
            return;
        }
        if (reason == RejectReason.UNKNOWN_ORDER) {
            gone(order);
        } else if (order.isPlaced()) {
            callbacks.tell(Callbacks.REFUSED, order, kind.value(), reason.value());
        }
    }

    void reject(OrderDialog order, RejectReason reason) {
        order.rejectReason = reason;
        end(order, Ending.REJECTED);
    }

    private void gone(OrderDialog order) {
        order.isOver = true;
        differ(order, Belief.of(order), null);
        end(order, Ending.GONE);
    }

    /** The order is null for a belief without a dialog. */
    private void differ(OrderDialog order, Belief believed, Belief actual) {
        if (order == null || !order.isHidden) {
            Discrepancy discrepancy = new Discrepancy(catalogue.venue, order == null ? 0 : order.id, believed, actual);
            callbacks.tell(listener -> listener.onDiscrepancy(discrepancy));
        }
    }

    void end(OrderDialog order, Ending ending) {
        order.ending = ending;
        order.isOver = true;
        order.isCancelPending = false;
        byOrderId.remove(order.orderId);
        if (order.isQuote && quoted(order.accountId, order.instrumentId, order.side) == order) {
            quoteSides.remove(quoteKey(order.accountId, order.instrumentId, order.side));
        }
        callbacks.tell(Callbacks.ENDED, order);
        order.listener = null;
        order.settle();
        if (ended.size() == maxEnded) {
            OrderDialog oldest = ended.removeFirst();
            byId.remove(oldest.id);
            if (!oldest.isKept) {
                pool.push(oldest);
            }
        }
        ended.addLast(order);
    }
}
