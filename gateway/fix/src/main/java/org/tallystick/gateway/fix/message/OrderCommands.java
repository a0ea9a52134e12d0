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
import org.tallystick.codecs.types.OrderTermsDecoder;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.Standing;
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

    /** The numeric client order id may be absent, here and for lists. */
    public long newOrder(Message request, long clOrdId, ExpiryDates dates) {
        Tradable security = reference.security(request);
        TagCheck.require(request, reference);
        OrderBuilder builder = session.order(security.id()).id(clOrdId).account(account(request));
        read(request, security, dates, builder);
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
            read(order, security, dates, builder);
            if (isBracket && orders.indexOf(order) > 0) {
                NewOrders.completeLeg(order, orders.get(0), mayRestReduceOnly(security), builder);
            }
        }
        return send(request, ListID.FIELD, builder::send);
    }

    private void read(FieldMap order, Tradable security, ExpiryDates dates, OrderBuilder builder) {
        NewOrders.read(order, security, reference.names.rules(), dates, builder);
        if (closes(order, security)) {
            builder.reduceOnly();
        }
    }

    /** In a derivative, PositionEffect(77) C must not open a position. */
    private boolean closes(FieldMap order, Tradable security) {
        return NewOrders.isToClose(order) && mayRestReduceOnly(security);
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

    /** Whether the account of a request is known without a report of its order. */
    public boolean statesAccount(Message request) {
        return request.isSetField(Account.FIELD) || reference.hasOneAccount(participantId);
    }

    /** Reads how a cancel, replace or status request names its order. */
    public NamedOrder named(Message request, int clOrdIdTag) {
        return new NamedOrder(request, clOrdIdTag, reference, recent, participantId);
    }

    /** The order is null if it is not known. */
    public long cancel(NamedOrder named, ExecutionReportDecoder order) {
        TagCheck.require(named.request, reference);
        if (order != null) {
            named.requireDescribes(order);
        }
        return send(named.request, FixFields.CL_ORD_ID, named.begin(session, order, false)::cancel);
    }

    public long status(Message request) {
        NamedOrder named = named(request, FixFields.CL_ORD_ID);
        TagCheck.require(request, reference);
        ExecutionReportDecoder order = named.known == null ? null : named.known.execution();
        return send(request, OrdStatusReqID.FIELD, named.begin(session, order, false)::status);
    }

    /**
     * Asks for the order of a cancel or replace, which the exchange finds by any id that it has had. A rejection is the
     * response to that request. The request itself is not applied yet, so this has the number before it.
     */
    public long search(NamedOrder named) {
        return session.numbered(
                FixFields.number(named.request.getHeader(), MsgSeqNum.FIELD) - 1,
                RequestKinds.ofSearchFor(FixFields.typeOf(named.request)),
                FixValues.id(named.request, FixFields.CL_ORD_ID),
                named.begin(session, null, false)::status);
    }

    /** Whether a replace has the values of an order in all attributes that it cannot change. */
    public boolean isRestated(NamedOrder named, ExecutionReportDecoder order, ExpiryDates dates) {
        try {
            requireRestated(named, order, dates);
            return true;
        } catch (RefusedRequestException e) {
            return false;
        }
    }

    private void requireRestated(NamedOrder named, ExecutionReportDecoder order, ExpiryDates dates) {
        FixedTerms.check(named.request, order, named.security, closes(named.request, named.security), dates);
        named.requireDescribes(order);
    }

    /** Replaces a live order. {@code bustedQty} is what the exchange counts as filled, and the client no longer does. */
    public long replace(NamedOrder named, ExecutionReportDecoder order, long bustedQty, ExpiryDates dates) {
        TagCheck.require(named.request, reference);
        requireRestated(named, order, dates);
        return replace(named, order, bustedQty);
    }

    /** Replaces an order that has ended, or that has no attribute which the request could contradict. */
    public long replaceUnlisted(NamedOrder named) {
        TagCheck.require(named.request, reference);
        return replace(named, named.known == null ? null : named.known.execution(), 0);
    }

    private long replace(NamedOrder named, ExecutionReportDecoder order, long bustedQty) {
        Message request = named.request;
        long stop = NewOrders.price(request, FixFields.STOP_PX, named.security);
        long limit = NewOrders.price(request, FixFields.PRICE, named.security);
        if (FixOrderType.IF_TOUCHED.code.equals(FixFields.get(request, FixFields.ORD_TYPE))) {
            boolean keepsStop = stop == FixValues.ABSENT && order != null && order.terms() != null;
            limit = NewOrders.limitIfTouched(
                    request, named.security, keepsStop ? order.terms().stopPx() : stop, limit);
        }
        long total = FixValues.quantity(request, FixFields.ORDER_QTY, named.security);
        ChangeBuilder change = named.begin(session, order, true)
                .newText(FixValues.id(request, FixFields.CL_ORD_ID))
                .limit(limit)
                .stop(wasTriggeredAt(order, stop) ? FixValues.ABSENT : stop)
                .total(total > 0 ? total + Math.min(bustedQty, Long.MAX_VALUE - total) : total);
        return send(request, FixFields.CL_ORD_ID, change::replace);
    }

    /** FIX restates all order attributes, and the exchange rejects a stop price for an order that was triggered. */
    private static boolean wasTriggeredAt(ExecutionReportDecoder order, long stop) {
        OrderTermsDecoder terms = order == null ? null : order.terms();
        return terms != null
                && terms.stopPx() == stop
                && (terms.standing() == Standing.ACTIVE || terms.standing() == Standing.IN_AUCTION);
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
        if (FixValues.isShortSale(request)) {
            throw new RefusedRequestException(
                    RejectReason.UNSUPPORTED, "a mass cancel cannot select short sales; Side(54) 2 cancels all sells");
        }
        MassCancelBuilder cancel = session.cancelWhere().id(number).side(FixValues.side(request));
        if ("1".equals(type)) {
            cancel.instrument(reference.security(request).id());
        } else {
            TagCheck.requireNoInstrument(request, reference, "MassCancelRequestType(530) 1");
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
