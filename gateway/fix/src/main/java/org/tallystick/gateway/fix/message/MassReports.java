package org.tallystick.gateway.fix.message;

import java.util.StringJoiner;
import org.tallystick.codecs.entry.MassCancelReportDecoder;
import org.tallystick.codecs.entry.MassQuoteReportDecoder;
import org.tallystick.codecs.entry.RequestEchoDecoder;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.Side;
import quickfix.field.Account;
import quickfix.field.MassCancelRequestType;
import quickfix.field.MassCancelResponse;
import quickfix.field.MsgType;
import quickfix.field.OrderID;
import quickfix.field.QuoteID;
import quickfix.field.QuoteRejectReason;
import quickfix.field.QuoteStatus;
import quickfix.field.Text;
import quickfix.field.TotalAffectedOrders;
import quickfix.field.TransactTime;

/** Writes the responses to mass cancels and mass quotes. */
final class MassReports {
    private static final int CANCELED_FOR_SYMBOLS = 1;

    private final ListedReference reference;
    private final RecentOrders recent;

    MassReports(ListedReference reference, RecentOrders recent) {
        this.reference = reference;
        this.recent = recent;
    }

    FixBody massCancel(ExchangeReport report, String orderId) {
        MassCancelReportDecoder done = report.as(new MassCancelReportDecoder());
        RequestEchoDecoder echo = report.echo();
        boolean isOfOne = done.instrumentId() != MassCancelReportDecoder.instrumentIdNullValue();
        boolean isEchoed = echo != null && echo.requestNumber() == done.massCancelId();
        return new FixBody(MsgType.ORDER_MASS_CANCEL_REPORT)
                .add(FixFields.CL_ORD_ID, isEchoed ? echo.requestText() : recent.massCancel(done.massCancelId()))
                .add(OrderID.FIELD, orderId)
                .add(MassCancelRequestType.FIELD, isOfOne ? 1 : 7)
                .add(MassCancelResponse.FIELD, isOfOne ? 1 : 7)
                .add(TotalAffectedOrders.FIELD, done.cancelled())
                .add(
                        FixFields.SYMBOL,
                        isOfOne ? reference.security(done.instrumentId()).symbol() : null)
                .add(
                        FixFields.SIDE,
                        done.side() == Side.NULL_VAL
                                ? null
                                : String.valueOf((char) done.side().value()))
                .time(TransactTime.FIELD, report.timeMs());
    }

    FixBody quote(MassQuoteReportDecoder report, String cause, String id) {
        StringJoiner refused = new StringJoiner("; ");
        RejectReason first = RejectReason.NONE;
        boolean hasSide = false;
        for (MassQuoteReportDecoder.SidesDecoder side : report.sides()) {
            hasSide |= side.reason() == RejectReason.NONE;
            if (side.reason() != RejectReason.NONE) {
                first = first == RejectReason.NONE ? side.reason() : first;
                refused.add(reference.security(side.instrumentId()).symbol()
                        + (side.side() == Side.BUY ? " bid " : " offer ")
                        + side.reason());
            }
        }
        int accepted = switch (cause) {
            case MsgType.QUOTE_CANCEL -> CANCELED_FOR_SYMBOLS;
            case OrderCommands.CANCEL_OF_ALL_QUOTES -> QuoteStatus.CANCELED_ALL;
            default -> QuoteStatus.ACCEPTED;
        };
        return new FixBody(MsgType.MASS_QUOTE_ACKNOWLEDGEMENT)
                .add(QuoteID.FIELD, id)
                .add(QuoteStatus.FIELD, first == RejectReason.NONE || hasSide ? accepted : QuoteStatus.REJECTED)
                .add(
                        QuoteRejectReason.FIELD,
                        first == RejectReason.NONE ? null : Integer.toString(FixRejects.ofQuote(first)))
                .add(Account.FIELD, reference.accountName(report.accountId()))
                .add(Text.FIELD, refused.toString());
    }
}
