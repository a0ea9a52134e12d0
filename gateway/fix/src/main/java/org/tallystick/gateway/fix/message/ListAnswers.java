package org.tallystick.gateway.fix.message;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import org.tallystick.client.clearing.Asset;
import org.tallystick.client.clearing.Balance;
import org.tallystick.client.market.AccountPosition;
import org.tallystick.client.market.ReplicaBook;
import org.tallystick.client.trading.Tradable;
import org.tallystick.codecs.DecimalText;
import quickfix.Message;
import quickfix.field.Account;
import quickfix.field.AccountType;
import quickfix.field.ClearingBusinessDate;
import quickfix.field.InstrAttribType;
import quickfix.field.InstrAttribValue;
import quickfix.field.LastFragment;
import quickfix.field.LongQty;
import quickfix.field.MinTradeVol;
import quickfix.field.MsgType;
import quickfix.field.NoInstrAttrib;
import quickfix.field.NoPartyIDs;
import quickfix.field.NoPosAmt;
import quickfix.field.NoPositions;
import quickfix.field.NoRelatedSym;
import quickfix.field.PartyID;
import quickfix.field.PartyIDSource;
import quickfix.field.PartyRole;
import quickfix.field.PosAmt;
import quickfix.field.PosAmtType;
import quickfix.field.PosMaintRptID;
import quickfix.field.PosReqID;
import quickfix.field.PosReqResult;
import quickfix.field.PosReqStatus;
import quickfix.field.PosReqType;
import quickfix.field.PosType;
import quickfix.field.PriorSettlPrice;
import quickfix.field.RoundLot;
import quickfix.field.SecurityDesc;
import quickfix.field.SecurityListRequestType;
import quickfix.field.SecurityReqID;
import quickfix.field.SecurityRequestResult;
import quickfix.field.SecurityResponseID;
import quickfix.field.SettlPrice;
import quickfix.field.SettlPriceType;
import quickfix.field.ShortQty;
import quickfix.field.Text;
import quickfix.field.TotNoRelatedSym;
import quickfix.field.TotalNumPosReports;

/** The responses to requests for the list of instruments, and for positions. */
public final class ListAnswers {
    /** Stands in Account(1) for all accounts of the participant. */
    public static final String ALL_ACCOUNTS = "*";

    private static final int SECURITIES_PER_MESSAGE = 100;
    private static final int ATTRIBUTE_AS_TEXT = 99;

    /** A position, and its account's money in the quote asset. That is null if the instrument is not cleared. */
    public record Holding(AccountPosition position, Balance money) {
        public int accountId() {
            return position.accountId();
        }

        public int instrumentId() {
            return position.book().instrumentId();
        }
    }

    private ListAnswers() {}

    /** Responds to a SecurityListRequest. The id is unique among responses. */
    public static List<FixBody> securities(
            Message request, ListedReference reference, boolean sendsExtraTags, String id) {
        long type = FixFields.number(request, SecurityListRequestType.FIELD);
        if (type != SecurityListRequestType.SYMBOL && type != SecurityListRequestType.ALL_SECURITIES) {
            return List.of(securityList(request, id, SecurityRequestResult.INVALID_OR_UNSUPPORTED_REQUEST));
        }
        if (type == SecurityListRequestType.ALL_SECURITIES) {
            TagCheck.requireNoInstrument(request, reference, "SecurityListRequestType(559) 0");
        }
        String symbol = type == SecurityListRequestType.SYMBOL ? FixFields.get(request, FixFields.SYMBOL) : null;
        List<Tradable> all = reference.securities().stream()
                .filter(each -> symbol == null || symbol.equals(each.symbol()))
                .filter(each -> TagCheck.selects(request, reference, each))
                .toList();
        if (all.isEmpty()) {
            return List.of(securityList(
                    request, id, SecurityRequestResult.NO_INSTRUMENTS_FOUND_THAT_MATCH_SELECTION_CRITERIA));
        }
        List<FixBody> messages = new ArrayList<>();
        for (int from = 0; from < all.size(); from += SECURITIES_PER_MESSAGE) {
            int to = Math.min(all.size(), from + SECURITIES_PER_MESSAGE);
            FixBody message = securityList(request, id, SecurityRequestResult.VALID_REQUEST)
                    .add(TotNoRelatedSym.FIELD, all.size())
                    .add(LastFragment.FIELD, to == all.size())
                    .add(NoRelatedSym.FIELD, to - from);
            all.subList(from, to).forEach(each -> describe(message, each, reference, sendsExtraTags));
            messages.add(message);
        }
        return messages;
    }

    private static FixBody securityList(Message request, String id, int result) {
        return new FixBody(MsgType.SECURITY_LIST)
                .add(SecurityReqID.FIELD, FixFields.echo(FixFields.get(request, SecurityReqID.FIELD)))
                .add(SecurityResponseID.FIELD, id)
                .add(SecurityRequestResult.FIELD, result);
    }

    /** FIX 4.4 has no tags for the tick and the greatest quantity, so the text has them too. */
    private static void describe(
            FixBody message, Tradable security, ListedReference reference, boolean sendsExtraTags) {
        Asset quote = reference.names.quoteAsset(security.id());
        String tick = DecimalText.toString(security.tickSize(), security.priceDecimals());
        String maxQty = DecimalText.toString(security.maxQty(), security.qtyDecimals());
        message.add(FixFields.SYMBOL, security.symbol()).add(SecurityDesc.FIELD, security.description());
        if (reference.names.isUnprotected(security.id())) {
            message.add(NoInstrAttrib.FIELD, 1)
                    .add(InstrAttribType.FIELD, ATTRIBUTE_AS_TEXT)
                    .add(InstrAttribValue.FIELD, "unprotected");
        }
        message.add(quickfix.field.Currency.FIELD, quote == null ? null : quote.symbol())
                .decimal(RoundLot.FIELD, security.lotSize(), security.qtyDecimals())
                .decimal(MinTradeVol.FIELD, security.minQty(), security.qtyDecimals())
                .add(Text.FIELD, "tick=" + tick + " maxQty=" + maxQty)
                .add(FixFields.MIN_PRICE_INCREMENT, sendsExtraTags ? tick : null)
                .add(FixFields.MAX_TRADE_VOL, sendsExtraTags ? maxQty : null);
    }

    /** Responds to a RequestForPositions with an acknowledgement, and a report for each position. */
    public static List<FixBody> positions(
            Message request, List<Holding> positions, ListedReference reference, String participant, String id) {
        int result =
                positions.isEmpty() ? PosReqResult.NO_POSITIONS_FOUND_THAT_MATCH_CRITERIA : PosReqResult.VALID_REQUEST;
        List<FixBody> messages = new ArrayList<>();
        messages.add(begin(MsgType.REQUEST_FOR_POSITIONS_ACK, request, id, positions.size(), result, participant)
                .add(PosReqStatus.FIELD, PosReqStatus.COMPLETED)
                .add(Account.FIELD, FixFields.echo(FixFields.get(request, Account.FIELD))));
        for (Holding holding : positions) {
            AccountPosition position = holding.position();
            ReplicaBook book = position.book();
            BigDecimal quantity = position.quantity();
            messages.add(begin(
                            MsgType.POSITION_REPORT,
                            request,
                            id + "-" + messages.size(),
                            positions.size(),
                            result,
                            participant)
                    .add(PosReqType.FIELD, PosReqType.POSITIONS)
                    .add(ClearingBusinessDate.FIELD, FixFields.echo(FixFields.get(request, ClearingBusinessDate.FIELD)))
                    .add(Account.FIELD, reference.accountName(position.accountId()))
                    .add(FixFields.SYMBOL, book.symbol())
                    .decimal(
                            SettlPrice.FIELD,
                            book.lastPrice() == FixValues.ABSENT ? 0 : book.lastPrice(),
                            book.priceDecimals())
                    .add(SettlPriceType.FIELD, SettlPriceType.THEORETICAL)
                    .add(PriorSettlPrice.FIELD, 0)
                    .add(NoPositions.FIELD, 1)
                    .add(PosType.FIELD, PosType.TOTAL_TRANSACTION_QTY)
                    .add(LongQty.FIELD, quantity.max(BigDecimal.ZERO).toPlainString())
                    .add(ShortQty.FIELD, quantity.negate().max(BigDecimal.ZERO).toPlainString())
                    .add(NoPosAmt.FIELD, 1)
                    .add(PosAmtType.FIELD, PosAmtType.CASH_AMOUNT)
                    .add(PosAmt.FIELD, position.cash().toPlainString())
                    .add(Text.FIELD, textOf(holding.money())));
        }
        return messages;
    }

    /** Further entries of NoPosAmt(753) would mislead a client that reads only one. */
    private static String textOf(Balance money) {
        return money == null
                ? null
                : "currency=%s balance=%s available=%s debt=%s"
                        .formatted(
                                money.asset().symbol(),
                                money.balance().toPlainString(),
                                money.available().toPlainString(),
                                money.debt().toPlainString());
    }

    private static FixBody begin(String type, Message request, String id, int count, int result, String participant) {
        return new FixBody(type)
                .add(PosMaintRptID.FIELD, id)
                .add(PosReqID.FIELD, FixFields.echo(FixFields.get(request, PosReqID.FIELD)))
                .add(TotalNumPosReports.FIELD, count)
                .add(PosReqResult.FIELD, result)
                .add(NoPartyIDs.FIELD, 1)
                .add(PartyID.FIELD, participant)
                .add(PartyIDSource.FIELD, PartyIDSource.PROPRIETARY_CUSTOM_CODE)
                .add(PartyRole.FIELD, PartyRole.EXECUTING_FIRM)
                .add(AccountType.FIELD, FixFields.get(request, AccountType.FIELD));
    }
}
