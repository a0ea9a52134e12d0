package org.tallystick.gateway.fix.message;

import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.tallystick.client.ExchangeSession;
import org.tallystick.client.order.ChangeBuilder;
import org.tallystick.client.order.MassCancelBuilder;
import org.tallystick.client.order.OrderBuilder;
import org.tallystick.client.order.QuoteBuilder;
import org.tallystick.client.trading.Tradable;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.Rules;
import org.tallystick.codecs.clearing.ClearingTerms;
import org.tallystick.codecs.entry.ExecutionReportDecoder;
import org.tallystick.codecs.schema.FieldDefinition;
import org.tallystick.codecs.schema.OperatorCommand;
import org.tallystick.codecs.types.ContingencyType;
import org.tallystick.codecs.types.RejectReason;
import quickfix.FieldMap;
import quickfix.Group;
import quickfix.Message;
import quickfix.field.Account;
import quickfix.field.ListID;
import quickfix.field.MassCancelRequestType;
import quickfix.field.MsgSeqNum;
import quickfix.field.NoOrders;
import quickfix.field.OrdStatusReqID;
import quickfix.field.OrderID;
import quickfix.field.OrigClOrdID;
import quickfix.field.QuoteCancelType;
import quickfix.field.QuoteID;
import quickfix.field.TotNoOrders;

/**
 * Sends the one command that a request of order entry stands for, with the request's MsgSeqNum(34). Its methods return what
 * the session does, and throw a {@link RefusedRequestException} before they send anything.
 */
public final class OrderCommands {
    /**
     * Stands for the MsgType(35) of a QuoteCancel of all quotes, so that its reports can be distinguished from those of
     * other cancels.
     */
    static final String CANCEL_OF_ALL_QUOTES = "*";

    private static final int CONTINGENCY_TYPE = 1385;
    private static final int PAIR = 2;
    private static final int BRACKET = 3;

    private final ExchangeSession session;
    private final ListedReference reference;
    private final RecentOrders recent;
    private final int participantId;

    public OrderCommands(ExchangeSession session, ListedReference reference, RecentOrders recent, int participantId) {
        this.session = session;
        this.reference = reference;
        this.recent = recent;
        this.participantId = participantId;
    }

    private long send(Message request, int idTag, LongSupplier command) {
        return session.numbered(
                FixFields.number(request.getHeader(), MsgSeqNum.FIELD),
                RequestKinds.of(FixFields.typeOf(request)),
                FixValues.id(request, idTag),
                command);
    }

    private int account(FieldMap request) {
        return reference.accountId(participantId, FixFields.get(request, Account.FIELD));
    }

    private int account(FieldMap request, ExecutionReportDecoder known) {
        return known == null || request.isSetField(Account.FIELD) ? account(request) : known.accountId();
    }

    /** The numeric client order id may be absent, here and for lists. */
    public long newOrder(Message request, long clOrdId, ExpiryDates dates) {
        Tradable security = reference.security(request);
        TagCheck.require(request, reference);
        OrderBuilder builder = session.order(security.id()).id(clOrdId).account(account(request));
        NewOrders.read(request, security, reference.names.rules(), dates, builder);
        return send(request, FixFields.CL_ORD_ID, builder::send);
    }

    /** Two orders are a pair, and three a bracket. */
    public long newList(Message request, long firstId, ExpiryDates dates) {
        List<Group> orders = request.getGroups(NoOrders.FIELD);
        if (orders.size() < PAIR
                || orders.size() > BRACKET
                || FixFields.number(request, TotNoOrders.FIELD) != orders.size()) {
            throw new RefusedRequestException(
                    RejectReason.BAD_GROUP, "a list has 2 orders (a pair) or 3 (a bracket), all in one message");
        }
        TagCheck.require(request, reference);
        int account = account(orders.get(0));
        boolean isBracket = orders.size() == BRACKET
                || Stream.of(request, orders.get(0))
                        .anyMatch(each ->
                                FixFields.number(each, CONTINGENCY_TYPE) == ContingencyType.ONE_TRIGGERS_OTHER.value());
        OrderBuilder builder = null;
        for (Group order : orders) {
            if (order.isSetField(Account.FIELD) && account(order) != account) {
                throw new RefusedRequestException(RejectReason.BAD_GROUP, "the orders of a list have one Account(1)");
            }
            Tradable security = reference.security(order);
            builder = builder == null
                    ? session.order(security.id()).account(account)
                    : builder.linkedOrder(security.id());
            builder.id(firstId == FixValues.ABSENT ? firstId : firstId + orders.indexOf(order));
            inherit(orders.get(0), security, builder);
            inherit(request, security, builder);
            NewOrders.read(order, security, reference.names.rules(), dates, builder);
            if (isBracket && orders.indexOf(order) > 0) {
                NewOrders.completeLeg(order, orders.get(0), mayRestReduceOnly(security), builder);
            }
        }
        return send(request, ListID.FIELD, builder::send);
    }

    private boolean mayRestReduceOnly(Tradable security) {
        ClearingTerms terms = reference.names.clearingTerms(security.id());
        return terms != null && terms.isDerivative() && reference.names.rules().has(Rules.Feature.SOLVENCY);
    }

    private static void inherit(FieldMap from, Tradable security, OrderBuilder builder) {
        for (FixFields.PlainField field : FixFields.PLAIN) {
            if (field.definition().role() == FieldDefinition.Role.INHERITED && from.isSetField(field.tag())) {
                builder.set(field.definition(), FixValues.of(from, field, security));
            }
        }
    }

    public long cancel(Message request) {
        return send(request, FixFields.CL_ORD_ID, name(request, OrigClOrdID.FIELD)::cancel);
    }

    public long status(Message request) {
        return send(request, OrdStatusReqID.FIELD, name(request, FixFields.CL_ORD_ID)::status);
    }

    /** {@code bustedQty} is what the exchange counts as filled, and the client no longer does. */
    public long replace(Message request, long bustedQty, ExpiryDates dates) {
        Tradable security = security(request, OrigClOrdID.FIELD);
        TagCheck.require(request, reference);
        ExecutionReportDecoder known = known(request, OrigClOrdID.FIELD);
        long stop = NewOrders.isFiller(request, FixFields.STOP_PX, security)
                ? FixValues.ABSENT
                : FixValues.price(request, FixFields.STOP_PX, security);
        long limit = NewOrders.isFiller(request, FixFields.PRICE, security)
                ? FixValues.ABSENT
                : FixValues.price(request, FixFields.PRICE, security);
        if (known != null && known.leavesQty() > 0 && known.instrumentId() == security.id()) {
            FixedTerms.check(request, known, security, dates);
            // FIX restates all order attributes, and the exchange rejects a stop price for an order that was triggered.
            stop = known.terms() != null && known.terms().stopPx() == stop ? FixValues.ABSENT : stop;
        }
        long total = FixValues.quantity(request, FixFields.ORDER_QTY, security);
        ChangeBuilder change = name(request, OrigClOrdID.FIELD)
                .newText(FixValues.id(request, FixFields.CL_ORD_ID))
                .limit(limit)
                .stop(stop)
                .total(total > 0 ? total + Math.min(bustedQty, Long.MAX_VALUE - total) : total);
        return send(request, FixFields.CL_ORD_ID, change::replace);
    }

    /** The instrument of the order that a replace names. */
    public int replacedInstrument(Message request) {
        return security(request, OrigClOrdID.FIELD).id();
    }

    /** Recognizes that order among others. */
    public Predicate<ExecutionReportDecoder> replacedOrder(Message request) {
        ExecutionReportDecoder known = known(request, OrigClOrdID.FIELD);
        int accountId = account(request, known);
        long orderId = known == null ? orderId(request, OrigClOrdID.FIELD) : known.orderId();
        String id = FixFields.get(request, OrigClOrdID.FIELD);
        return order -> order.accountId() == accountId
                && (order.orderId() == orderId || RecentOrders.clOrdIdOf(order).equals(id));
    }

    private ExecutionReportDecoder known(FieldMap request, int tag) {
        ExchangeReport report = recent.find(request, tag);
        return report == null ? null : report.execution();
    }

    /** After a rename, a client still knows its live order by the symbol of the last report. */
    private Tradable security(FieldMap request, int tag) {
        ExchangeReport last = recent.find(request, tag);
        Tradable reported =
                last == null || last.labels() == null ? null : last.labels().security();
        boolean isMeant = reported != null
                && last.execution().leavesQty() > 0
                && reported.tickSize() > 0
                && reported.symbol().equals(FixFields.get(request, FixFields.SYMBOL));
        if (!isMeant) {
            return reference.security(request);
        }
        // The order may have outlived the tick of its last report.
        Tradable listed = reference.security(reported.id());
        return listed.id() == 0 ? reported : listed;
    }

    private ChangeBuilder name(Message request, int tag) {
        ExecutionReportDecoder known = known(request, tag);
        ChangeBuilder change = session.change(security(request, tag).id()).account(account(request, known));
        long orderId = orderId(request, tag);
        if (orderId > 0) {
            return change.orderId(orderId);
        }
        // The side of a quote has no text id, and its reports show its number instead.
        boolean hasOnlyNumber = known != null
                && (known.terms() == null || known.terms().clOrdText().isEmpty());
        return change.id(hasOnlyNumber ? known.clOrdId() : FixValues.ABSENT).text(FixValues.id(request, tag));
    }

    /** The OrderID(37) of a request that names its order by that; else not positive. */
    public static long orderId(FieldMap request, int clOrdIdTag) {
        return FixFields.NONE.equals(FixFields.get(request, clOrdIdTag)) ? FixFields.number(request, OrderID.FIELD) : 0;
    }

    public long massCancel(Message request) {
        String type = FixFields.get(request, MassCancelRequestType.FIELD);
        if (!"1".equals(type) && !"7".equals(type)) {
            throw new RefusedRequestException(RejectReason.UNSUPPORTED, "MassCancelRequestType(530) must be 1 or 7");
        }
        long number = FixFields.number(request.getHeader(), MsgSeqNum.FIELD);
        TagCheck.require(request, reference);
        MassCancelBuilder cancel = session.cancelWhere().id(number).side(FixValues.side(request));
        if ("1".equals(type)) {
            cancel.instrument(reference.security(request).id());
        }
        if (request.isSetField(Account.FIELD)) {
            cancel.account(account(request));
        }
        recent.addMassCancel(number, FixValues.id(request, FixFields.CL_ORD_ID));
        return send(request, FixFields.CL_ORD_ID, cancel::send);
    }

    /** Sets, groups or resets market maker protection. */
    public long protect(Message request) {
        TagCheck.require(request, reference);
        OperatorCommand command = MmpMessages.read(request, account(request), reference);
        return send(request, MmpMessages.REQUEST_ID, () -> session.command(command));
    }

    /** Reads a MassQuote, or a QuoteCancel by symbols. */
    public QuoteCommand quotes(Message request, QuoteNotes notes) {
        if (request.isSetField(QuoteCancelType.FIELD) && FixFields.number(request, QuoteCancelType.FIELD) != 1) {
            throw new RefusedRequestException(RejectReason.UNSUPPORTED, "QuoteCancelType(298) must be 1 or 4");
        }
        return new QuoteCommand(session, reference, notes, request, account(request));
    }

    /**
     * What takes back the quotes that these sides belong to, with as many commands as that needs. Only the last has the
     * request's number, so another gateway asks for the request again unless all were applied.
     */
    public LongSupplier cancelOfQuotes(Message request, Collection<ExchangeReport> sides) {
        String id = FixValues.id(request, QuoteID.FIELD);
        long number = FixFields.number(request.getHeader(), MsgSeqNum.FIELD);
        int kind = RequestKinds.of(CANCEL_OF_ALL_QUOTES, ResponseLevel.of(request));
        Map<Integer, Set<Integer>> instruments = new TreeMap<>();
        for (ExchangeReport side : sides) {
            instruments
                    .computeIfAbsent(side.execution().accountId(), any -> new TreeSet<>())
                    .add(side.execution().instrumentId());
        }
        Deque<LongSupplier> parts = new ArrayDeque<>();
        instruments.forEach((account, ids) -> {
            List<Integer> all = List.copyOf(ids);
            for (int from = 0; from < all.size(); from += MessageLimits.MAX_QUOTES) {
                List<Integer> part = all.subList(from, Math.min(all.size(), from + MessageLimits.MAX_QUOTES));
                parts.add(() -> {
                    QuoteBuilder quote = session.quote(part.get(0)).account(account);
                    part.subList(1, part.size()).forEach(quote::and);
                    return quote.send();
                });
            }
        });
        return () -> {
            long result;
            do {
                result = session.numbered(parts.size() == 1 ? number : number - 1, kind, id, parts.peek());
                if (result > 0) {
                    parts.remove();
                }
            } while (result > 0 && !parts.isEmpty());
            return result;
        };
    }
}
