package org.tallystick.gateway.fix.session;

import java.util.List;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.tallystick.client.ExchangeSession;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.gateway.fix.message.ExchangeReport;
import org.tallystick.gateway.fix.message.ExpiryDates;
import org.tallystick.gateway.fix.message.FixFields;
import org.tallystick.gateway.fix.message.NamedOrder;
import org.tallystick.gateway.fix.message.OrderCommands;
import org.tallystick.gateway.fix.message.RecentOrders;
import org.tallystick.gateway.fix.message.RefusedRequestException;
import org.tallystick.gateway.fix.session.RequestStep.Answers;
import org.tallystick.gateway.fix.session.RequestStep.Command;
import org.tallystick.gateway.fix.session.RequestStep.Later;
import org.tallystick.gateway.fix.session.RequestStep.Question;
import quickfix.Message;
import quickfix.field.OrigClOrdID;

/**
 * Finds the order of a cancel or replace, so that the request is compared with it before the command is sent. A session
 * knows its own live orders from their reports, and asks the exchange for all others.
 */
final class ChangeRequests {
    private final ExchangeSession session;
    private final OrderCommands commands;
    private final RecentOrders recent;
    private final Supplier<FillSearch> fillSearches;
    private final LongSupplier eventSeq;

    /** Null unless orders are being listed. */
    private OrderLookup pending;

    /** Null unless a long list may serve further requests. */
    private OrderLookup last;

    /** The clientSeq of the status request in flight; not positive without one. */
    private long searchSeq;

    /** The report of the last such request; null before it comes, and if it was lost. */
    private ExchangeReport searchReport;

    /** {@code eventSeq} returns the newest event that the session knows of. */
    ChangeRequests(
            ExchangeSession session,
            OrderCommands commands,
            RecentOrders recent,
            Supplier<FillSearch> fillSearches,
            LongSupplier eventSeq) {
        this.session = session;
        this.commands = commands;
        this.recent = recent;
        this.fillSearches = fillSearches;
        this.eventSeq = eventSeq;
    }

    RequestStep cancel(Message request) {
        return commands.statesAccount(request) ? cancelNow(request) : afterReport(request, () -> cancelNow(request));
    }

    /** A cancel that agrees with what the session knows never waits. */
    private RequestStep cancelNow(Message request) {
        NamedOrder named = commands.named(request, OrigClOrdID.FIELD);
        if (named.known != null && named.describes(named.known.execution())) {
            return cancelOf(named, named.known);
        }
        Message entry = recent.unanswered(named.text);
        if (entry != null && !isOwnAndLive(named.known) && named.hasSideOf(entry)) {
            return cancelOf(named, null);
        }
        return entry == null && isOwnAndLive(named.known)
                ? cancelOf(named, named.known)
                : lookUp(named, lookup -> cancelListed(named, lookup));
    }

    private RequestStep cancelListed(NamedOrder named, OrderLookup lookup) {
        ExchangeReport order = lookup.find(named);
        return order != null || lookup.holdsForAll(named::describes)
                ? cancelOf(named, order)
                : search(named, found -> cancelOf(named, found));
    }

    private RequestStep cancelOf(NamedOrder named, ExchangeReport order) {
        return command(named, order, () -> commands.cancel(named, order == null ? null : order.execution()));
    }

    private RequestStep command(NamedOrder named, ExchangeReport order, LongSupplier sender) {
        return new Command(() -> {
            try {
                return recent.onSent(named.request, sender.getAsLong());
            } catch (RefusedRequestException refusal) {
                refusal.about(order);
                throw refusal;
            }
        });
    }

    RequestStep replace(Message request, ExpiryDates dates) {
        String id = FixFields.get(request, OrigClOrdID.FIELD);
        RequestStep step = Later.afterExchange(
                () -> session.unacknowledged() == 0 || recent.unanswered(id) == null, () -> replaceNow(request, dates));
        return commands.statesAccount(request) ? step : afterReport(request, () -> step);
    }

    private RequestStep replaceNow(Message request, ExpiryDates dates) {
        NamedOrder named = commands.named(request, OrigClOrdID.FIELD);
        if (isOwnAndLive(named.known)) {
            return afterBusts(named, named.known, eventSeq.getAsLong(), dates);
        }
        return lookUp(named, lookup -> {
            ExchangeReport order = lookup.find(named);
            if (order != null) {
                return afterBusts(named, order, lookup.list.eventSeq(), dates);
            }
            // The exchange rejects the replace of an order that has ended, and finds an order by its earlier ids.
            return named.known != null || lookup.holdsForAll(each -> commands.isRestated(named, each, dates))
                    ? command(named, null, () -> commands.replaceUnlisted(named))
                    : search(named, found -> afterBusts(named, found, found.eventSeq(), dates));
        });
    }

    /** The new OrderQty(38) leaves out the order's busted fills, so they must be known first. */
    private RequestStep afterBusts(NamedOrder named, ExchangeReport order, long includedSeq, ExpiryDates dates) {
        RequestStep command = command(
                named,
                order,
                () -> commands.replace(named, order.execution(), recent.busts.quantityOf(order.orderId()), dates));
        if (!recent.busts.isEnabled()) {
            return command;
        }
        FillSearch fills = fillSearches.get();
        return new Later(() -> fills.isDone(order, Stream::empty, includedSeq), () -> command);
    }

    /** A request may follow its order at once, and only the order's report gives its account. */
    private RequestStep afterReport(Message request, Supplier<RequestStep> next) {
        return Later.afterExchange(
                () -> session.unacknowledged() == 0 || recent.find(request, OrigClOrdID.FIELD) != null, next);
    }

    /** A session gets every report of its own orders, but does not learn when another session's order ends. */
    private boolean isOwnAndLive(ExchangeReport report) {
        return report != null
                && report.isOrderOf(session.sessionId())
                && report.execution().leavesQty() > 0;
    }

    private RequestStep lookUp(NamedOrder named, Function<OrderLookup, RequestStep> next) {
        if (last != null && !recent.busts.isEnabled() && last.find(named) != null) {
            return next.apply(last);
        }
        OrderLookup lookup = new OrderLookup(session, named);
        pending = lookup;
        return Later.afterExchange(lookup.list::isComplete, () -> {
            pending = null;
            lookup.complete();
            last = lookup;
            onTimer(System.nanoTime());
            return next.apply(lookup);
        });
    }

    /** For an order that is not listed under the stated id. If it is live, a Heartbeat takes the number of its status. */
    private RequestStep search(NamedOrder named, Function<ExchangeReport, RequestStep> next) {
        LongSupplier sender = () -> {
            searchReport = null;
            searchSeq = commands.search(named);
            return searchSeq;
        };
        return new Question(sender, Later.afterExchange(() -> searchSeq <= 0, () -> {
            if (searchReport == null) {
                throw new RefusedRequestException(
                        RejectReason.WORK_PENDING, "the order was not found in time; ask again");
            }
            return searchReport.execution() == null ? Answers.of(List.of()) : next.apply(searchReport);
        }));
    }

    void onTimer(long nowNs) {
        last = last != null && last.isReusable(nowNs) ? last : null;
    }

    void onReport(ExchangeReport report) {
        if (searchSeq > 0 && report.header().clientSeq() == searchSeq) {
            searchReport = report;
            searchSeq = 0;
        }
        if (pending != null) {
            pending.list.onReport(report);
        }
    }

    void onReportsLost() {
        searchSeq = 0;
        if (pending != null) {
            pending.list.onReportsLost();
        }
    }
}
