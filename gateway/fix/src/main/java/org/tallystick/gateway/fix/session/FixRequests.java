package org.tallystick.gateway.fix.session;

import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.tallystick.client.ExchangeSession;
import org.tallystick.client.order.Listing;
import org.tallystick.codecs.entry.ExecutionReportDecoder;
import org.tallystick.codecs.entry.MassCancelRequestDecoder;
import org.tallystick.codecs.entry.MassQuoteDecoder;
import org.tallystick.codecs.entry.NewOrderExtendedDecoder;
import org.tallystick.codecs.entry.NewOrderPairDecoder;
import org.tallystick.codecs.entry.OrderCancelReplaceRequestDecoder;
import org.tallystick.codecs.entry.OrderCancelRequestDecoder;
import org.tallystick.codecs.entry.OrderStatusRequestDecoder;
import org.tallystick.codecs.keys.KeyRole;
import org.tallystick.codecs.schema.DataDictionary;
import org.tallystick.codecs.types.ListKind;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.Side;
import org.tallystick.gateway.fix.message.ExchangeReport;
import org.tallystick.gateway.fix.message.ExpiryDates;
import org.tallystick.gateway.fix.message.FixBody;
import org.tallystick.gateway.fix.message.FixFields;
import org.tallystick.gateway.fix.message.FixRejects;
import org.tallystick.gateway.fix.message.FixValues;
import org.tallystick.gateway.fix.message.ListAnswers;
import org.tallystick.gateway.fix.message.ListedReference;
import org.tallystick.gateway.fix.message.MmpMessages;
import org.tallystick.gateway.fix.message.OrderCommands;
import org.tallystick.gateway.fix.message.QuoteCommand;
import org.tallystick.gateway.fix.message.QuoteNotes;
import org.tallystick.gateway.fix.message.RecentOrders;
import org.tallystick.gateway.fix.message.RefusedRequestException;
import org.tallystick.gateway.fix.message.ReportWriter;
import org.tallystick.gateway.fix.message.ResponseLevel;
import org.tallystick.gateway.fix.message.TagCheck;
import org.tallystick.gateway.fix.reader.ParticipantViews;
import org.tallystick.gateway.fix.reader.RefundSearch;
import org.tallystick.gateway.fix.reader.SharedReading;
import org.tallystick.gateway.fix.reader.Subscriptions;
import org.tallystick.gateway.fix.session.RequestStep.Answers;
import org.tallystick.gateway.fix.session.RequestStep.Command;
import org.tallystick.gateway.fix.session.RequestStep.Later;
import org.tallystick.gateway.fix.session.RequestStep.Listed;
import org.tallystick.gateway.fix.session.RequestStep.Reply;
import quickfix.FieldMap;
import quickfix.Message;
import quickfix.field.Account;
import quickfix.field.MassStatusReqID;
import quickfix.field.MassStatusReqType;
import quickfix.field.MsgSeqNum;
import quickfix.field.MsgType;
import quickfix.field.NoOrders;
import quickfix.field.NoQuoteEntries;
import quickfix.field.OrdStatusReqID;
import quickfix.field.OrigSendingTime;
import quickfix.field.PosReqType;
import quickfix.field.PossDupFlag;
import quickfix.field.PossResend;
import quickfix.field.QuoteCancelType;
import quickfix.field.SendingTime;
import quickfix.field.SubscriptionRequestType;

/** Decides what each application message of a session leads to. */
final class FixRequests {
    /** The same as the tolerance of SendingTime(52). */
    private static final long MOST_AGE_MS = TimeUnit.SECONDS.toMillis(120);

    private static final Set<String> PERISHABLE =
            Set.of(MsgType.ORDER_SINGLE, MsgType.ORDER_LIST, MsgType.ORDER_CANCEL_REPLACE_REQUEST, MsgType.MASS_QUOTE);

    private final FixServices services;
    private final FixLogon logon;
    private final ExchangeSession session;
    private final RecentOrders recent;
    private final ReportWriter reports;
    private final ReportDetails details;
    private final Subscriptions subscriptions;
    private final ListedReference reference;
    private final OrderCommands commands;
    private final ChangeRequests changes;
    private final QuoteNotes quoteNotes = new QuoteNotes();
    private final int participantId;

    /** The newest event that the session knows of. */
    private long eventSeq;

    /** The engine time of the session's last report about an order. */
    private long reportTimeNs;

    /** When that report came. */
    private long reportedNs = System.nanoTime() - Subscriptions.FEED_LAG_NS;

    /** When the period of the session's schedule began; 0 without one. */
    private long periodStartMs;

    /** Null unless one is being listed. */
    private MassStatus massStatus;

    /** The last job that reads the participant's view, or null. */
    private CompletableFuture<?> job;

    FixRequests(
            FixServices services,
            FixLogon logon,
            ExchangeSession session,
            RecentOrders recent,
            ReportDetails details,
            Subscriptions subscriptions) {
        this.services = services;
        this.logon = logon;
        this.session = session;
        this.recent = recent;
        this.details = details;
        reports = details.writer();
        this.subscriptions = subscriptions;
        reference = services.lists().reference;
        participantId = reference.participantId(logon.credential().participant());
        commands = new OrderCommands(session, reference, recent, participantId);
        changes = new ChangeRequests(session, commands, recent, details.fillSearches(), () -> eventSeq);
    }

    /** It and its steps may throw a {@link RefusedRequestException}. */
    RequestStep stepOf(Message request) {
        checkResend(request);
        String type = FixFields.typeOf(request);
        return switch (type) {
            case MsgType.ORDER_SINGLE ->
                once(
                        request,
                        request,
                        withDates(
                                request,
                                NewOrderExtendedDecoder.TEMPLATE_ID,
                                dates -> new Command(() -> recent.onSent(
                                        request,
                                        commands.newOrder(
                                                request, details.routes().nextClOrdId(), dates)))));
            case MsgType.ORDER_LIST ->
                once(
                        request,
                        request.getGroups(NoOrders.FIELD).stream().findFirst().orElse(null),
                        withDates(
                                request,
                                NewOrderPairDecoder.TEMPLATE_ID,
                                dates -> new Command(() -> commands.newList(
                                        request, details.routes().nextClOrdId(), dates))));
            case MsgType.ORDER_CANCEL_REQUEST -> {
                requireCommand(OrderCancelRequestDecoder.TEMPLATE_ID);
                yield changes.cancel(request);
            }
            case MsgType.ORDER_CANCEL_REPLACE_REQUEST ->
                withDates(
                        request,
                        OrderCancelReplaceRequestDecoder.TEMPLATE_ID,
                        dates -> changes.replace(request, dates));
            case MsgType.ORDER_STATUS_REQUEST -> status(request);
            case MsgType.ORDER_MASS_CANCEL_REQUEST ->
                command(MassCancelRequestDecoder.TEMPLATE_ID, () -> commands.massCancel(request));
            case MsgType.MASS_QUOTE -> quotes(request);
            case MsgType.QUOTE_CANCEL -> quoteCancel(request);
            case MmpMessages.LIMITS, MmpMessages.GROUPING, MmpMessages.RESET ->
                command(MmpMessages.definitionOf(type).message().templateId(), () -> commands.protect(request));
            case MsgType.ORDER_MASS_STATUS_REQUEST -> massStatus(request);
            case MsgType.REQUEST_FOR_POSITIONS -> positions(request);
            case MsgType.SECURITY_LIST_REQUEST ->
                withNewReference(
                        () -> Listed.of(ListAnswers.securities(request, reference, logon.sendsExtraTags(), newId())));
            case MsgType.MARKET_DATA_REQUEST -> subscribe(request, subscriptions::onBookRequest);
            case MsgType.SECURITY_STATUS_REQUEST -> subscribe(request, subscriptions::onStatusRequest);
            // Rejecting a reject could loop forever.
            case MsgType.BUSINESS_MESSAGE_REJECT -> Answers.of(List.of());
            default ->
                throw new RefusedRequestException(
                        RejectReason.UNKNOWN_TEMPLATE, "the gateway does not take MsgType(35) " + type);
        };
    }

    RequestStep refuse(Message request, RefusedRequestException refusal) {
        services.metrics().count(FixMetrics.Counted.REQUESTS_REFUSED);
        return reply(
                request,
                FixRejects.of(
                        request,
                        refusal,
                        recent,
                        "R" + newId(),
                        services.clock().time()),
                true);
    }

    /** The exchange learns the number of a request also if its QuoteResponseLevel(301) suppresses the response. */
    private static RequestStep reply(Message request, FixBody response, boolean isNegative) {
        return ResponseLevel.of(request).acknowledges(isNegative) ? new Reply(response) : Answers.of(List.of());
    }

    /** For a response that the session's next command carries. */
    private String newId() {
        return ReportWriter.uniqueId(session.sessionId() + "-" + session.nextClientSeq(), session.generation());
    }

    private void require(int templateId) {
        if (!logon.credential().allows(templateId)) {
            throw new RefusedRequestException(
                    RejectReason.MISSING_ROLE,
                    "this needs one of the roles "
                            + KeyRole.of(DataDictionary.command(templateId).roles()));
        }
    }

    private RequestStep command(int templateId, LongSupplier sender) {
        requireCommand(templateId);
        return new Command(sender);
    }

    /** A command whose orders may have an ExpireDate(432), for which the calendar is read first. */
    private RequestStep withDates(Message request, int templateId, Function<ExpiryDates, RequestStep> next) {
        requireCommand(templateId);
        ExpiryDates dates = new ExpiryDates(request, reference, services.lists()::readSteps);
        return dates.isReady() ? next.apply(dates) : new Later(dates::isReady, () -> next.apply(dates));
    }

    private void requireCommand(int templateId) {
        if (logon.isDropCopy()) {
            throw new RefusedRequestException(
                    RejectReason.NOT_AUTHORIZED, "a drop copy session takes no requests about single orders or quotes");
        }
        require(templateId);
    }

    void onPeriod(long startMs) {
        periodStartMs = startMs;
    }

    /** An engine resends by itself whatever the gateway lacks, also after a long outage or a missed scheduled reset. */
    private void checkResend(Message request) {
        FieldMap header = request.getHeader();
        if (!FixFields.isYes(header, PossDupFlag.FIELD)) {
            return;
        }
        long firstSentMs = FixFields.timeMs(header, OrigSendingTime.FIELD);
        if (firstSentMs < periodStartMs) {
            throw new RefusedRequestException(
                    RejectReason.BAD_VALUE,
                    "OrigSendingTime(122) is before the scheduled reset at " + Instant.ofEpochMilli(periodStartMs)
                            + ", so this request is not applied again");
        }
        if (FixFields.number(header, MsgSeqNum.FIELD) < logon.number()) {
            checkAge(request, FixFields.timeMs(header, SendingTime.FIELD) - firstSentMs);
        }
    }

    /** Rejects an order, replace or quote that has waited so long that the market may have left its prices. */
    static void checkAge(Message request, long ageMs) {
        if (ageMs > MOST_AGE_MS && PERISHABLE.contains(FixFields.typeOf(request))) {
            throw new RefusedRequestException(
                    RejectReason.BAD_VALUE,
                    "the request is stale: it was first sent " + TimeUnit.MILLISECONDS.toSeconds(ageMs)
                            + " s ago, and is not applied. If it still holds, send it as a new message");
        }
    }

    private RequestStep quotes(Message request) {
        requireCommand(MassQuoteDecoder.TEMPLATE_ID);
        QuoteCommand quotes = commands.quotes(request, quoteNotes);
        RequestStep command = new Command(() -> quotes.send(details.routes().nextClOrdId()));
        return quotes.hasUnknownInstrument() ? new RequestStep.Provisional(command) : command;
    }

    private RequestStep quoteCancel(Message request) {
        if (FixFields.number(request, QuoteCancelType.FIELD) != QuoteCancelType.CANCEL_ALL_QUOTES) {
            return quotes(request);
        }
        requireCommand(MassQuoteDecoder.TEMPLATE_ID);
        TagCheck.require(request, reference);
        request.getGroups(NoQuoteEntries.FIELD)
                .forEach(entry -> TagCheck.requireNoInstrument(entry, reference, "QuoteCancelType(298) 1"));
        return list(
                request,
                0,
                order -> order.flags().quote(),
                quotes -> quotes.orders().isEmpty()
                        ? reply(request, FixRejects.noQuotes(request), false)
                        : new Command(commands.cancelOfQuotes(request, quotes.orders())));
    }

    /** An order with PossResend(97) is entered only if the participant never had one with its ClOrdID(11). */
    private RequestStep once(Message request, FieldMap order, RequestStep entry) {
        if (order == null || !FixFields.isYes(request.getHeader(), PossResend.FIELD)) {
            return entry;
        }
        return lookUp(order, known -> known == null ? entry : new Reply(reports.status(known)), failure -> {
            throw new RefusedRequestException(
                    RejectReason.HISTORY_LOST, "the gateway cannot tell whether it has had this order: " + failure);
        });
    }

    /** The exchange knows only live orders. */
    private RequestStep status(Message request) {
        String id = FixFields.echo(FixFields.get(request, OrdStatusReqID.FIELD));
        long liquidationSeq = reports.liquidationSeqOf(request);
        if (liquidationSeq > 0) {
            return liquidationStatus(liquidationSeq, id);
        }
        RequestStep question = command(OrderStatusRequestDecoder.TEMPLATE_ID, () -> commands.status(request));
        if (find(request) != null) {
            return question;
        }
        return lookUp(
                request,
                known -> known == null || known.execution().leavesQty() > 0
                        ? question
                        : new Reply(reports.status(known).add(OrdStatusReqID.FIELD, id)),
                failure -> question);
    }

    private RequestStep liquidationStatus(long liquidationSeq, String id) {
        require(OrderStatusRequestDecoder.TEMPLATE_ID);
        long includedSeq = Math.min(eventSeq, liquidationSeq);
        return read(
                () -> new RefundSearch(liquidationSeq).read(services.views(), participantId, includedSeq),
                found -> {
                    FixBody status = found.report() == null
                            ? reports.noOrder(
                                    FixFields.NONE,
                                    0,
                                    RejectReason.UNKNOWN_ORDER,
                                    services.clock().time())
                            : reports.liquidationStatus(found.report(), found.refund());
                    return new Reply(status.add(OrdStatusReqID.FIELD, id));
                },
                failure -> {
                    throw new RefusedRequestException(RejectReason.HISTORY_LOST, failure);
                });
    }

    private ExchangeReport find(FieldMap order) {
        return recent.find(order, FixFields.CL_ORD_ID);
    }

    /** Finds an order's last report, or null, once the session's earlier commands have their responses. */
    private RequestStep lookUp(
            FieldMap order, Function<ExchangeReport, RequestStep> next, Function<String, RequestStep> onFailure) {
        return new Later(() -> session.unacknowledged() == 0, () -> {
            if (find(order) != null) {
                return labelled(find(order), next, onFailure);
            }
            String clOrdId = FixFields.get(order, FixFields.CL_ORD_ID);
            long orderId = OrderCommands.orderId(order, FixFields.CL_ORD_ID);
            long includedSeq = eventSeq;
            return read(
                    () -> services.views().lastReport(participantId, clOrdId, orderId, includedSeq),
                    known -> known == null ? next.apply(null) : labelled(known, next, onFailure),
                    onFailure);
        });
    }

    private RequestStep labelled(
            ExchangeReport report,
            Function<ExchangeReport, RequestStep> next,
            Function<String, RequestStep> onFailure) {
        LabelSearch search = new LabelSearch(services, participantId);
        FillSearch fills = details.fillSearches().get();
        long includedSeq = eventSeq;
        return new Later(
                () -> search.isDone(report) && fills.isDone(report, Stream::empty, includedSeq),
                () -> reference.hasDecimals(report) || report.isOfUnknownSubject()
                        ? next.apply(report)
                        : onFailure.apply("the history lacks its delisted instrument"));
    }

    private <T> RequestStep read(
            Supplier<T> reader, Function<T, RequestStep> next, Function<String, RequestStep> onFailure) {
        CompletableFuture<T> result = services.views().submit(participantId, reader);
        job = result;
        return new Later(
                result::isDone,
                () -> result.isCompletedExceptionally()
                        ? onFailure.apply(ParticipantViews.failureOf(result))
                        : next.apply(result.join()));
    }

    private RequestStep withNewReference(Supplier<RequestStep> next) {
        SharedReading reading = services.lists().referenceReading;
        long number = reading.next();
        return new Later(() -> reading.has(number), next);
    }

    private RequestStep massStatus(Message request) {
        require(OrderStatusRequestDecoder.TEMPLATE_ID);
        long type = FixFields.number(request, MassStatusReqType.FIELD);
        if (type != MassStatusReqType.STATUS_FOR_ORDERS_FOR_A_SECURITY
                && type != MassStatusReqType.STATUS_FOR_ALL_ORDERS) {
            throw new RefusedRequestException(RejectReason.UNSUPPORTED, "MassStatusReqType(585) must be 1 or 7");
        }
        TagCheck.require(request, reference);
        if (type == MassStatusReqType.STATUS_FOR_ALL_ORDERS) {
            TagCheck.requireNoInstrument(request, reference, "MassStatusReqType(585) 1");
        }
        Side side = FixValues.side(request);
        boolean isForShortSales = FixValues.isShortSale(request);
        String id = FixFields.echo(FixFields.get(request, MassStatusReqID.FIELD));
        return list(
                request,
                type == MassStatusReqType.STATUS_FOR_ALL_ORDERS
                        ? 0
                        : reference.security(request).id(),
                order -> isForShortSales ? order.flags().shortSale() : side == null || side == order.side(),
                status -> withNewReference(() -> {
                    // An order whose instrument or account has gone meanwhile is no longer live.
                    status.orders().removeIf(order -> !reference.label(order));
                    return new Later(
                            status.whenFilled(details.fillSearches().get()),
                            () -> new Listed(status.answer(id, recent, reports)));
                }));
    }

    /** Lists the live orders in the request's Account(1), or in all. The instrument may be 0. */
    private RequestStep list(
            Message request,
            int instrumentId,
            Predicate<ExecutionReportDecoder> isWanted,
            Function<MassStatus, RequestStep> next) {
        Listing listing = session.listing().begin(ListKind.PARTICIPANT_ORDERS);
        if (instrumentId > 0) {
            listing.instrument(instrumentId);
        }
        if (request.isSetField(Account.FIELD)) {
            listing.account(reference.accountId(participantId, FixFields.get(request, Account.FIELD)));
        }
        MassStatus status = new MassStatus(session, listing, isWanted);
        massStatus = status;
        return new Later(status::isComplete, () -> {
            massStatus = null;
            return next.apply(status);
        });
    }

    private RequestStep positions(Message request) {
        require(OrderStatusRequestDecoder.TEMPLATE_ID);
        if (FixFields.number(request, PosReqType.FIELD) != PosReqType.POSITIONS
                || FixFields.number(request, SubscriptionRequestType.FIELD) > 0) {
            throw new RefusedRequestException(
                    RejectReason.UNSUPPORTED, "PosReqType(724) must be 0, and positions have no subscription");
        }
        String name = FixFields.get(request, Account.FIELD);
        int accountId = ListAnswers.ALL_ACCOUNTS.equals(name) ? 0 : reference.accountId(participantId, name);
        int instrumentId =
                FixFields.hasSymbol(request) ? reference.security(request).id() : 0;
        Function<List<ListAnswers.Holding>, RequestStep> answer =
                all -> withNewReference(() -> Listed.of(ListAnswers.positions(
                        request,
                        all.stream()
                                .filter(each -> reference.owns(participantId, each.accountId()))
                                .filter(each ->
                                        TagCheck.selects(request, reference, reference.security(each.instrumentId())))
                                .filter(each -> (accountId == 0 || each.accountId() == accountId)
                                        && (instrumentId == 0 || each.instrumentId() == instrumentId))
                                .toList(),
                        reference,
                        logon.credential().participant(),
                        newId())));
        return new Later(() -> session.unacknowledged() == 0, () -> {
            long includedSeq = eventSeq;
            return read(() -> services.views().positions(participantId, includedSeq), answer, failure -> {
                throw new RefusedRequestException(RejectReason.WORK_PENDING, failure);
            });
        });
    }

    private RequestStep subscribe(Message request, Consumer<Message> handler) {
        return new Later(subscriptions.readiness(request, reportTimeNs, reportedNs), () -> {
            handler.accept(request);
            return Answers.of(subscriptions.take());
        });
    }

    void onReport(ExchangeReport report) {
        quoteNotes.follow(report);
        eventSeq = Math.max(eventSeq, report.eventSeq());
        if (report.hasPosition()) {
            reportTimeNs = report.header().transactTime();
            reportedNs = System.nanoTime();
        }
        changes.onReport(report);
        if (massStatus != null) {
            massStatus.onReport(report);
        }
    }

    void onTimer(long nowNs) {
        changes.onTimer(nowNs);
    }

    void onReportsLost() {
        quoteNotes.onReportsLost();
        changes.onReportsLost();
        if (massStatus != null) {
            massStatus.onReportsLost();
        }
    }

    void close() {
        if (job != null) {
            job.cancel(false);
        }
    }
}
