package org.tallystick.gateway.fix.message;

import java.util.ArrayList;
import java.util.List;
import org.tallystick.codecs.entry.MassCancelReportDecoder;
import org.tallystick.codecs.entry.MassQuoteReportDecoder;
import org.tallystick.codecs.entry.RequestEchoDecoder;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.Side;
import quickfix.field.Account;
import quickfix.field.MDEntryID;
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
record MassReports(ListedReference reference, RecentOrders recent) {
    private static final int CANCELED_FOR_SYMBOLS = 1;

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

    /** Null if the request's QuoteResponseLevel(301) asks for no acknowledgement. */
    FixBody quote(ExchangeReport report, String id, boolean sendsMakerTags) {
        MassQuoteReportDecoder quote = report.as(new MassQuoteReportDecoder());
        RejectedSides left = report.rejectedSides;
        QuoteEntries entries = report.quoteEntries();
        List<String> texts = new ArrayList<>();
        if (left != null && !left.sides().isEmpty()) {
            texts.add(left.sides());
        }
        int code = left == null ? 0 : left.code();
        int accepted = 0;
        for (MassQuoteReportDecoder.SidesDecoder side : quote.sides()) {
            if (side.reason() == RejectReason.NONE) {
                accepted++;
            } else {
                code = code == 0 ? FixRejects.ofQuote(side.reason()) : code;
                texts.add(RejectedSides.describe(
                        reference.security(side.instrumentId()).symbol(), side.side(), side.reason()));
                QuoteEntries.Entry entry = entries.of(side.instrumentId());
                if (entry != null) {
                    entry.reject(side.side(), side.reason());
                }
            }
        }
        ResponseLevel level = report.responseLevel();
        if (!level.acknowledges(code != 0)) {
            return null;
        }
        int status = switch (report.cause()) {
            case MsgType.QUOTE_CANCEL -> CANCELED_FOR_SYMBOLS;
            case OrderCommands.CANCEL_OF_ALL_QUOTES -> QuoteStatus.CANCELED_ALL;
            default -> code == 0 || accepted > 0 ? QuoteStatus.ACCEPTED : QuoteStatus.REJECTED;
        };
        if (left != null) {
            // Clients expect a rejection by the gateway to begin with its reason, and a partial one with its sides.
            texts.add(status == QuoteStatus.REJECTED ? 0 : texts.size(), left.why());
        }
        FixBody body = new FixBody(MsgType.MASS_QUOTE_ACKNOWLEDGEMENT)
                .add(QuoteID.FIELD, id)
                .add(QuoteStatus.FIELD, status)
                .add(QuoteRejectReason.FIELD, code == 0 ? null : Integer.toString(code))
                .add(Account.FIELD, reference.accountName(quote.accountId()))
                .add(Text.FIELD, String.join(RejectedSides.SEPARATOR, texts));
        level.echo(body);
        boolean listsSides = sendsMakerTags && accepted > 0;
        if (listsSides) {
            addAcceptedSides(body.add(FixFields.NO_QUOTE_SIDES, accepted), quote);
        }
        boolean listsAccepted = level == ResponseLevel.EACH && MsgType.MASS_QUOTE.equals(report.cause());
        // Beside NoQuoteSides, a program without a dictionary takes every Symbol for an accepted side.
        return body.add(entries.groups(listsAccepted, !listsSides));
    }

    private void addAcceptedSides(FixBody body, MassQuoteReportDecoder quote) {
        for (MassQuoteReportDecoder.SidesDecoder side : quote.sbeRewind().sides()) {
            if (side.reason() == RejectReason.NONE) {
                body.add(OrderID.FIELD, side.orderId())
                        .add(
                                FixFields.SYMBOL,
                                reference.security(side.instrumentId()).symbol())
                        .add(FixFields.SIDE, (char) side.side().value())
                        .decimal(MDEntryID.FIELD, side.entryId(), 0);
            }
        }
    }
}
