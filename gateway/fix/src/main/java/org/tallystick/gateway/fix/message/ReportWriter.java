package org.tallystick.gateway.fix.message;

import java.math.BigDecimal;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.LongUnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.tallystick.client.clearing.Asset;
import org.tallystick.client.clearing.Liquidation;
import org.tallystick.client.protection.Refusal;
import org.tallystick.client.trading.Tradable;
import org.tallystick.codecs.DecimalText;
import org.tallystick.codecs.EntryIds;
import org.tallystick.codecs.TaggedTerms;
import org.tallystick.codecs.entry.AdminReportDecoder;
import org.tallystick.codecs.entry.BusinessMessageRejectDecoder;
import org.tallystick.codecs.entry.ExecutionReportDecoder;
import org.tallystick.codecs.entry.LiquidationReportDecoder;
import org.tallystick.codecs.entry.MassCancelReportDecoder;
import org.tallystick.codecs.entry.MassQuoteReportDecoder;
import org.tallystick.codecs.entry.MmpReportDecoder;
import org.tallystick.codecs.entry.OrderCancelRejectDecoder;
import org.tallystick.codecs.entry.RequestEchoDecoder;
import org.tallystick.codecs.entry.TradeBustReportDecoder;
import org.tallystick.codecs.schema.DataDictionary;
import org.tallystick.codecs.schema.FieldDefinition;
import org.tallystick.codecs.types.AggressorSide;
import org.tallystick.codecs.types.ChangeKind;
import org.tallystick.codecs.types.ExecType;
import org.tallystick.codecs.types.OrdStatus;
import org.tallystick.codecs.types.OrdType;
import org.tallystick.codecs.types.OrderField;
import org.tallystick.codecs.types.OrderFlagsDecoder;
import org.tallystick.codecs.types.OrderTermsDecoder;
import org.tallystick.codecs.types.RefusalDecoder;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.RestateReason;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.Standing;
import org.tallystick.codecs.types.TrailUnit;
import quickfix.FieldMap;
import quickfix.field.Account;
import quickfix.field.AvgPx;
import quickfix.field.ClOrdLinkID;
import quickfix.field.CumQty;
import quickfix.field.CxlRejReason;
import quickfix.field.Designation;
import quickfix.field.ExecID;
import quickfix.field.ExecRefID;
import quickfix.field.ExecRestatementReason;
import quickfix.field.LastLiquidityInd;
import quickfix.field.LastPx;
import quickfix.field.LastQty;
import quickfix.field.LeavesQty;
import quickfix.field.ListID;
import quickfix.field.MDEntryID;
import quickfix.field.MiscFeeAmt;
import quickfix.field.MiscFeeCurr;
import quickfix.field.MiscFeeType;
import quickfix.field.MsgType;
import quickfix.field.NoMiscFees;
import quickfix.field.OrdRejReason;
import quickfix.field.OrdStatusReqID;
import quickfix.field.OrderID;
import quickfix.field.OrigClOrdID;
import quickfix.field.PeggedPrice;
import quickfix.field.PositionEffect;
import quickfix.field.SecondaryClOrdID;
import quickfix.field.SecondaryExecID;
import quickfix.field.Text;
import quickfix.field.TransactTime;

/** Writes the FIX message of an exchange's report. Every report is one message, and has the same ExecID(17) wherever it goes. */
public final class ReportWriter {
    private static final long ABSENT = FixValues.ABSENT;

    /** The ExecID(17) of a status, as FIX prescribes. */
    private static final String STATUS = "0";

    private static final char PENDING_CANCEL = '6';
    private static final char TRADE_CANCEL = 'H';
    private static final char CALCULATED = 'B';
    private static final Pattern LIQUIDATION_ID = Pattern.compile("L([1-9]\\d{0,17})(-\\w+)?");

    private final ListedReference reference;
    private final RecentOrders recent;
    private final MassReports mass;
    private final boolean sendsExtraTags;
    private final boolean sendsMakerTags;
    private final LongUnaryOperator generationAt;
    private final TaggedTerms tagged = new TaggedTerms();

    public ReportWriter(
            ListedReference reference,
            RecentOrders recent,
            boolean sendsExtraTags,
            boolean sendsMakerTags,
            LongUnaryOperator generationAt) {
        this.generationAt = generationAt;
        this.reference = reference;
        this.recent = recent;
        this.mass = new MassReports(reference, recent);
        this.sendsExtraTags = sendsExtraTags;
        this.sendsMakerTags = sendsMakerTags;
    }

    /** Null for an acknowledgement that QuoteResponseLevel(301) suppresses, and for a report that FIX has no message for. */
    public FixBody write(ExchangeReport report) {
        if (report.subject() != null && !reference.hasDecimals(report) && !report.isRejection()) {
            return withheld(report);
        }
        RequestEchoDecoder echo = report.echo();
        String cause = report.cause();
        String id = echo == null ? null : echo.requestText();
        return switch (report.templateId()) {
            case ExecutionReportDecoder.TEMPLATE_ID -> report.isOfSearch() ? null : execution(report, cause, id);
            case OrderCancelRejectDecoder.TEMPLATE_ID -> cancelReject(report, id);
            case MassCancelReportDecoder.TEMPLATE_ID -> mass.massCancel(report, eventId(report.eventSeq()));
            case MassQuoteReportDecoder.TEMPLATE_ID -> mass.quote(report, id, sendsMakerTags);
            case AdminReportDecoder.TEMPLATE_ID -> MmpMessages.result(report, reference);
            case MmpReportDecoder.TEMPLATE_ID -> MmpMessages.trigger(report, reference, sendsMakerTags);
            case TradeBustReportDecoder.TEMPLATE_ID -> bust(report);
            case LiquidationReportDecoder.TEMPLATE_ID -> liquidation(report);
            case BusinessMessageRejectDecoder.TEMPLATE_ID -> echo == null ? null : businessReject(report, cause, id);
            default -> null;
        };
    }

    private FixBody businessReject(ExchangeReport report, String cause, String id) {
        ResponseLevel level = report.responseLevel();
        if (!level.acknowledges(true)) {
            return null;
        }
        RejectReason reason = report.as(new BusinessMessageRejectDecoder()).reason();
        return level.echo(
                reason == RejectReason.SITE_CLOSED || reason == RejectReason.SITE_RETIRED
                        ? FixRejects.ofSite(report, reason, recent, eventId(report.eventSeq()))
                        : FixRejects.of(cause, report.echo().requestNumber(), id, reason, FixRejects.text(reason)));
    }

    /** Without the decimals, every price and quantity would be a guess. */
    private static FixBody withheld(ExchangeReport report) {
        ExecutionReportDecoder order = report.execution();
        String what = order == null
                ? "a bust, liquidation or expiry"
                : "the report " + order.execType() + " of the order " + RecentOrders.clOrdIdOf(order);
        return FixBody.news(
                "Reports may be missing",
                "This message replaces " + what
                        + ". Its instrument was delisted, and the history did not supply its decimals. A ResendRequest tries again.");
    }

    private FixBody execution(ExchangeReport report, String cause, String id) {
        ExecutionReportDecoder order = report.execution();
        if (order.execType() == ExecType.ORDER_STATUS && MsgType.ORDER_CANCEL_REQUEST.equals(cause)) {
            // The cancel waits for an uncross in parts.
            String execId = "P" + order.orderId() + "." + eventId(report.eventSeq());
            return order(report, id, execId, PENDING_CANCEL, report.eventSeq())
                    .add(OrigClOrdID.FIELD, RecentOrders.clOrdIdOf(order));
        }
        if (order.execType() == ExecType.ORDER_STATUS) {
            return status(report, report.eventSeq()).add(OrdStatusReqID.FIELD, id);
        }
        String clOrdId = RecentOrders.clOrdIdOf(order);
        String origClOrdId = null;
        if (RecentOrders.cancelIdOf(report) != null) {
            origClOrdId = clOrdId;
            clOrdId = id;
        } else if (order.execType() == ExecType.REPLACED) {
            origClOrdId = order.origClOrdText();
        }
        String execId =
                order.execType() == ExecType.TRADE ? fillId(order.tradeId(), order.side()) : eventId(report.eventSeq());
        ExecType execType = order.execType() == ExecType.TRIGGERED ? ExecType.RESTATED : order.execType();
        execType = ExchangeReport.isFilledByReplace(order) ? ExecType.REPLACED : execType;
        FixBody body =
                order(report, clOrdId, execId, execType, report.eventSeq()).add(OrigClOrdID.FIELD, origClOrdId);
        boolean isEntry = execType == ExecType.NEW || execType == ExecType.REJECTED;
        body.add(ListID.FIELD, isEntry && MsgType.ORDER_LIST.equals(cause) ? id : null);
        Tradable security = reference.labelsOf(report).security();
        return switch (execType) {
            case TRADE -> fill(body, order, reference.labelsOf(report));
            case CANCELED -> body.add(Text.FIELD, FixRejects.text(order.cancelReason()));
            case RESTATED ->
                body.add(ExecRestatementReason.FIELD, restatement(order.restateReason()))
                        .add(
                                Text.FIELD,
                                order.restateReason() == RestateReason.NULL_VAL
                                        ? null
                                        : FixRejects.text(order.restateReason()));
            case REJECTED ->
                body.add(OrdRejReason.FIELD, FixRejects.ofOrder(order.rejectReason()))
                        .add(Text.FIELD, why(order.rejectReason(), order.rejectField(), order.refusal(), security));
            default -> body;
        };
    }

    /** The state of an order as one of its reports has it. */
    public FixBody status(ExchangeReport report) {
        return status(report, BustedFills.NOW);
    }

    private FixBody status(ExchangeReport report, long eventSeq) {
        // The exchange ends such an order under its old id, but the client was notified that the new one was accepted.
        String replaceId =
                ExchangeReport.isFilledByReplace(report.execution()) ? RecentOrders.cancelIdOf(report) : null;
        String clOrdId = replaceId == null ? RecentOrders.clOrdIdOf(report.execution()) : replaceId;
        return order(report, clOrdId, STATUS, ExecType.ORDER_STATUS, eventSeq);
    }

    /** The status of no order; the instrument may be 0. */
    public FixBody noOrder(String clOrdId, int instrumentId, RejectReason reason, long timeMs) {
        return FixRejects.order(ExecType.ORDER_STATUS, STATUS, clOrdId, reason, timeMs)
                .add(FixFields.SYMBOL, reference.security(instrumentId).symbol())
                .add(FixFields.SIDE, FixRejects.UNDISCLOSED)
                .add(Text.FIELD, FixRejects.text(reason));
    }

    private String eventId(long eventSeq) {
        return uniqueId(Long.toString(eventSeq), generationAt.applyAsLong(eventSeq));
    }

    /** Sets an id apart from the same one in a history that a restore has lost. Many FIX engines keep only 32 characters. */
    public static String uniqueId(String id, long generation) {
        return generation == 0 ? id : id + "-" + Long.toString(generation, Character.MAX_RADIX);
    }

    /** A bust names the trade and not its event, so the trade's id is what its ExecRefID(19) can repeat. */
    private static String fillId(long tradeId, Side side) {
        return tradeId + (side == Side.BUY ? "B" : "S");
    }

    static FixOrderType typeOf(ExecutionReportDecoder order) {
        return FixOrderType.of(
                order.ordType(),
                order.side(),
                order.terms() == null ? null : order.terms().pegType());
    }

    private FixBody order(ExchangeReport report, String clOrdId, String execId, ExecType execType, long eventSeq) {
        return order(report, clOrdId, execId, (char) execType.value(), eventSeq);
    }

    private FixBody order(ExchangeReport report, String clOrdId, String execId, char execType, long eventSeq) {
        ExecutionReportDecoder order = report.execution();
        Tradable security = reference.labelsOf(report).security();
        FixOrderType type = typeOf(order);
        boolean hasDecimals = security.id() != 0;
        OrderTermsDecoder terms = hasDecimals ? order.terms() : null;
        BustedFills.Progress progress = recent.busts.progress(report, eventSeq);
        long price = hasDecimals ? order.price() : ABSENT;
        boolean hasPegPrice = order.ordType() == OrdType.PEGGED && terms != null && order.orderId() != ABSENT;
        FixBody body = new FixBody(MsgType.EXECUTION_REPORT)
                .add(OrderID.FIELD, order.orderId() == ABSENT ? FixFields.NONE : Long.toString(order.orderId()))
                .add(FixFields.CL_ORD_ID, clOrdId)
                .add(ExecID.FIELD, execId)
                .add(FixFields.EXEC_TYPE, execType)
                .add(
                        FixFields.ORD_STATUS,
                        execType == PENDING_CANCEL
                                ? PENDING_CANCEL
                                : (char) progress.status().value())
                .add(Account.FIELD, reference.labelsOf(report).account())
                .add(FixFields.SYMBOL, security.symbol())
                .add(
                        FixFields.SIDE,
                        order.flags().shortSale()
                                ? FixValues.SELL_SHORT.charAt(0)
                                : (char) order.side().value())
                .decimal(FixFields.ORDER_QTY, hasDecimals ? progress.orderQty() : ABSENT, security.qtyDecimals())
                .add(FixFields.ORD_TYPE, type.code)
                .decimal(FixFields.PRICE, hasPegPrice ? terms.pegLimit() : price, security.priceDecimals())
                .decimal(PeggedPrice.FIELD, hasPegPrice ? order.price() : ABSENT, security.priceDecimals())
                .add(FixFields.TIME_IN_FORCE, (char) order.timeInForce().value())
                .add(FixFields.EXEC_INST, instructions(type, order.flags()))
                .add(FixFields.TRIGGER_ON_MARK, sendsExtraTags && order.flags().onMark() ? "Y" : null)
                .decimal(LeavesQty.FIELD, order.leavesQty(), security.qtyDecimals())
                .decimal(CumQty.FIELD, progress.cumQty(), security.qtyDecimals())
                .add(AvgPx.FIELD, progress.fills().average(progress.cumQty(), security.priceDecimals()))
                .time(TransactTime.FIELD, report.timeMs());
        if (sendsMakerTags) {
            body.add(FixFields.MMP, order.flags().mmp() ? "Y" : null)
                    .add(FixFields.KEEP_ON_DISCONNECT, order.flags().keepOnDisconnect() ? "Y" : null)
                    .decimal(MDEntryID.FIELD, EntryIds.of(order), 0);
        }
        addQuoteIds(body, report);
        return terms == null ? body : terms(body, order, security);
    }

    /** An ExecutionReport of FIX 4.4 has no tags for these ids, and its ClOrdID(11) names the side in a cancel. */
    private FixBody addQuoteIds(FixBody body, ExchangeReport report) {
        QuoteIds.Quote quote = recent.quotes.of(report);
        return quote == null
                ? body
                : body.add(ClOrdLinkID.FIELD, quote.id()).add(SecondaryClOrdID.FIELD, quote.entryId());
    }

    private static String instructions(FixOrderType type, OrderFlagsDecoder flags) {
        if (!flags.postOnly() && !flags.reduceOnly()) {
            return type.instruction;
        }
        return Stream.of(
                        type.instruction,
                        flags.postOnly() ? NewOrders.POST_ONLY : null,
                        flags.reduceOnly() ? NewOrders.REDUCE_ONLY : null)
                .filter(Objects::nonNull)
                .collect(Collectors.joining(" "));
    }

    private FixBody terms(FixBody body, ExecutionReportDecoder order, Tradable security) {
        OrderTermsDecoder terms = order.terms();
        if (terms.trailOffset() != ABSENT) {
            boolean isInTicks = terms.trailUnit() != TrailUnit.BASIS_POINTS;
            body.add(FixFields.PEG_OFFSET, terms.trailOffset())
                    .add(FixFields.PEG_OFFSET_TYPE, isInTicks ? NewOrders.IN_TICKS : NewOrders.IN_BASIS_POINTS);
        } else if (terms.pegOffset() != ABSENT) {
            body.add(FixFields.PEG_OFFSET, terms.pegOffset()).add(FixFields.PEG_OFFSET_TYPE, NewOrders.IN_TICKS);
        }
        Standing standing = terms.standing();
        if (order.leavesQty() > 0 && standing != Standing.NULL_VAL) {
            body.add(
                    FixFields.WORKING,
                    standing == Standing.ACTIVE || standing == Standing.ELECTED || standing == Standing.IN_AUCTION);
        }
        if (sendsExtraTags) {
            tagged.read(order);
        }
        for (FixFields.PlainField field : FixFields.PLAIN) {
            long value = field.isExtra() && !sendsExtraTags
                    ? ABSENT
                    : field.definition().valueIn(terms, tagged);
            if (value != ABSENT) {
                switch (field.definition().kind()) {
                    case PRICE -> body.decimal(field.tag(), value, security.priceDecimals());
                    case QUANTITY -> body.decimal(field.tag(), value, security.qtyDecimals());
                    case TIME -> body.time(field.tag(), TimeUnit.NANOSECONDS.toMillis(value));
                    default -> body.add(field.tag(), value);
                }
            }
        }
        return body;
    }

    private FixBody fill(FixBody body, ExecutionReportDecoder order, ReportLabels labels) {
        Tradable security = labels.security();
        body.decimal(LastQty.FIELD, order.lastQty(), security.qtyDecimals())
                .decimal(LastPx.FIELD, order.lastPx(), security.priceDecimals())
                .add(SecondaryExecID.FIELD, order.tradeId());
        if (order.aggressor() != AggressorSide.NONE) {
            body.add(
                    LastLiquidityInd.FIELD,
                    order.aggressor().value() == order.side().value() ? 2 : 1);
        }
        return fee(body, labels.feeAsset(), order.fee(), MiscFeeType.EXCHANGE_FEES);
    }

    private static FixBody fee(FixBody body, Asset asset, long amount, String type) {
        if (amount != ABSENT && asset != null) {
            body.add(NoMiscFees.FIELD, 1)
                    .decimal(MiscFeeAmt.FIELD, amount, asset.decimals())
                    .add(MiscFeeCurr.FIELD, asset.symbol())
                    .add(MiscFeeType.FIELD, type);
        }
        return body;
    }

    /** ExecRestatementReason(378): repricing, partial decline, or the market's option. */
    static int restatement(RestateReason reason) {
        return switch (reason) {
            case REPEGGED, TRAILED, AMENDED, RESTARTED -> 3;
            case NULL_VAL, DECREMENTED, OTHER_FILLED, POSITION_REDUCED -> 5;
            default -> 8;
        };
    }

    private String why(RejectReason reason, OrderField field, RefusalDecoder refused, Tradable security) {
        Refusal refusal =
                refused == null || security.id() == 0 || !Refusal.comesWith(reason) ? null : Refusal.of(refused);
        String text = refusal == null
                ? FixRejects.text(reason)
                : reason + ": "
                        + refusal.text(
                                security.priceDecimals(),
                                reference.names.assets().get(refusal.assetId()));
        String bound = switch (reason) {
            case PRICE_OFF_TICK -> ", " + DecimalText.toString(security.tickSize(), security.priceDecimals());
            case QUANTITY_OFF_LOT -> ", " + DecimalText.toString(security.lotSize(), security.qtyDecimals());
            case QUANTITY_BELOW_MINIMUM -> ": " + DecimalText.toString(security.minQty(), security.qtyDecimals());
            case QUANTITY_ABOVE_MAXIMUM -> ": " + DecimalText.toString(security.maxQty(), security.qtyDecimals());
            default -> "";
        };
        FieldDefinition named = DataDictionary.field(field);
        boolean hasTerms = security.id() != 0 && security.tickSize() > 0;
        return text
                + (hasTerms ? bound : "")
                + (named == null || named.fix() == null ? "" : " (tag " + named.fix() + ")");
    }

    private FixBody cancelReject(ExchangeReport report, String id) {
        OrderCancelRejectDecoder reject = report.as(new OrderCancelRejectDecoder());
        String named = reject.origClOrdText().isEmpty() ? FixFields.NONE : reject.origClOrdText();
        ExchangeReport ended = recent.ended(reject);
        if (reject.responseTo() == ChangeKind.STATUS && !report.isOfSearch()) {
            return (ended == null || !reference.hasDecimals(ended)
                            ? noOrder(named, reject.instrumentId(), reject.reason(), report.timeMs())
                            : status(ended, report.eventSeq()))
                    .add(OrdStatusReqID.FIELD, id);
        }
        RequestEchoDecoder echo = report.echo();
        long orderId = reject.orderId();
        OrdStatus status = OrdStatus.REJECTED;
        if (ended != null) {
            orderId = ended.execution().orderId();
            status = recent.busts.progress(ended, report.eventSeq()).status();
        } else if (echo != null && echo.orderId() != ABSENT) {
            orderId = echo.orderId();
            ExchangeReport state = report.orderState();
            status = state == null || state.execution().ordStatus() != echo.ordStatus()
                    ? echo.ordStatus()
                    : recent.busts.progress(state, report.eventSeq()).status();
        }
        // The history has no id of a cancel.
        String clOrdId = id != null ? id : reject.clOrdText().isEmpty() ? named : reject.clOrdText();
        String type = reject.responseTo() == ChangeKind.CANCEL || MsgType.ORDER_CANCEL_REQUEST.equals(report.cause())
                ? MsgType.ORDER_CANCEL_REQUEST
                : MsgType.ORDER_CANCEL_REPLACE_REQUEST;
        return FixRejects.change(type, clOrdId, named, orderId, status)
                .add(
                        CxlRejReason.FIELD,
                        ended == null ? FixRejects.ofChange(reject.reason()) : CxlRejReason.TOO_LATE_TO_CANCEL)
                .time(TransactTime.FIELD, report.timeMs())
                .add(
                        Text.FIELD,
                        ended == null
                                ? why(
                                        reject.reason(),
                                        reject.rejectField(),
                                        reject.refusal(),
                                        reference.security(reject.instrumentId()))
                                : reject.reason() + ": too late, the order is " + status);
    }

    /** Firms keep positions from fills, so it is the only fill of an order that they did not send. */
    private FixBody liquidation(ExchangeReport report) {
        long charge = report.liquidation().charge();
        FixBody body = closingOrder(report, ExecType.TRADE);
        return charge == 0 ? body : charge(body, report, charge, "charge before refund");
    }

    /** The status of that order, whose fee is what the liquidation has cost in the end. */
    public FixBody liquidationStatus(ExchangeReport report, long refund) {
        long charge = report.liquidation().charge();
        FixBody body = closingOrder(report, ExecType.ORDER_STATUS);
        return charge == 0 ? body : charge(body, report, charge - refund, "charge after refund");
    }

    /** The event of the liquidation, deleveraging or expiry that a status request names; 0 if it names none. */
    public long liquidationSeqOf(FieldMap request) {
        Matcher id = LIQUIDATION_ID.matcher(FixFields.get(request, OrderID.FIELD, ""));
        long eventSeq = id.matches() ? Long.parseLong(id.group(1)) : 0;
        return eventSeq > 0 && id.group().equals(closingOrderId(eventSeq)) ? eventSeq : 0;
    }

    private String closingOrderId(long eventSeq) {
        return "L" + eventId(eventSeq);
    }

    /** Clients parse Text(58), so the remark is in the report's other stock tag for free text. */
    private FixBody charge(FixBody body, ExchangeReport report, long amount, String remark) {
        return fee(
                body.add(Designation.FIELD, remark), reference.labelsOf(report).feeAsset(), amount, MiscFeeType.OTHER);
    }

    private FixBody closingOrder(ExchangeReport report, ExecType execType) {
        boolean isFill = execType == ExecType.TRADE;
        LiquidationReportDecoder stated = report.liquidation();
        Tradable security = reference.labelsOf(report).security();
        Liquidation closed = Liquidation.of(stated, security.symbol());
        String quantity = new BigDecimal(closed.change().abs(), security.qtyDecimals()).toPlainString();
        String left = new BigDecimal(closed.position(), security.qtyDecimals()).toPlainString();
        return new FixBody(MsgType.EXECUTION_REPORT)
                .add(OrderID.FIELD, closingOrderId(stated.eventSeq()))
                .add(ExecID.FIELD, isFill ? eventId(stated.eventSeq()) : STATUS)
                .add(FixFields.EXEC_TYPE, (char) execType.value())
                .add(FixFields.ORD_STATUS, (char) OrdStatus.FILLED.value())
                .add(Account.FIELD, reference.labelsOf(report).account())
                .add(FixFields.SYMBOL, closed.symbol())
                .add(FixFields.SIDE, (char) closed.side().value())
                .add(FixFields.ORDER_QTY, quantity)
                .add(FixFields.ORD_TYPE, FixOrderType.MARKET.code)
                .add(PositionEffect.FIELD, PositionEffect.CLOSE)
                .add(LastQty.FIELD, isFill ? quantity : null)
                .decimal(LastPx.FIELD, isFill ? closed.price() : ABSENT, security.priceDecimals())
                .add(LeavesQty.FIELD, 0)
                .add(CumQty.FIELD, quantity)
                .decimal(AvgPx.FIELD, closed.price(), security.priceDecimals())
                .time(TransactTime.FIELD, report.timeMs())
                .add(Text.FIELD, closed.cause() + ": the position is now " + left);
    }

    /** The exchange's report of a bust lacks the state of the order. */
    private FixBody bust(ExchangeReport report) {
        TradeBustReportDecoder bust = report.bust();
        Tradable security = reference.labelsOf(report).security();
        String fill = fillId(bust.tradeId(), bust.side());
        ExchangeReport last = report.orderState();
        ExecutionReportDecoder order = last == null ? null : last.execution();
        BustedFills.Progress progress = last == null ? null : recent.busts.progress(last, report.eventSeq());
        long orderQty = last != null && recent.busts.isEnabled() ? progress.orderQty() : ABSENT;
        FixBody body = new FixBody(MsgType.EXECUTION_REPORT)
                .add(OrderID.FIELD, bust.orderId())
                .add(FixFields.CL_ORD_ID, order == null ? null : RecentOrders.clOrdIdOf(order))
                .add(ExecID.FIELD, "X" + fill)
                .add(ExecRefID.FIELD, fill)
                .add(FixFields.EXEC_TYPE, TRADE_CANCEL)
                .add(
                        FixFields.ORD_STATUS,
                        order == null ? CALCULATED : (char) progress.status().value())
                .add(Account.FIELD, reference.labelsOf(report).account())
                .add(FixFields.SYMBOL, security.symbol())
                .add(FixFields.SIDE, (char) bust.side().value())
                .decimal(FixFields.ORDER_QTY, orderQty, security.qtyDecimals())
                .decimal(LastQty.FIELD, bust.quantity(), security.qtyDecimals())
                .decimal(LastPx.FIELD, bust.price(), security.priceDecimals())
                .add(SecondaryExecID.FIELD, bust.tradeId())
                .decimal(LeavesQty.FIELD, order == null ? 0 : order.leavesQty(), security.qtyDecimals())
                .decimal(CumQty.FIELD, order == null ? 0 : progress.cumQty(), security.qtyDecimals())
                .add(
                        AvgPx.FIELD,
                        order == null ? "0" : progress.fills().average(progress.cumQty(), security.priceDecimals()))
                .time(TransactTime.FIELD, report.timeMs());
        long refund = bust.fee() == 0 ? ABSENT : bust.fee();
        return fee(addQuoteIds(body, report), reference.labelsOf(report).feeAsset(), refund, MiscFeeType.EXCHANGE_FEES);
    }
}
