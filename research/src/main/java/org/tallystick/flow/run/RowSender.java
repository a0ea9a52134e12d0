package org.tallystick.flow.run;

import java.util.function.IntUnaryOperator;
import org.tallystick.client.ExchangeCommands;
import org.tallystick.client.ExchangeSession;
import org.tallystick.client.order.ChangeBuilder;
import org.tallystick.client.order.OrderBuilder;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.Rules;
import org.tallystick.codecs.clearing.ClearingTerms;
import org.tallystick.codecs.clearing.MarginTerms;
import org.tallystick.codecs.schema.FieldKind;
import org.tallystick.codecs.types.QuantityMeaning;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.TrailUnit;
import org.tallystick.flow.FlowAction;
import org.tallystick.flow.FlowColumn;
import org.tallystick.flow.FlowRow;
import org.tallystick.flow.InstrumentSpec;
import org.tallystick.flow.Instruments;
import org.tallystick.flow.RowDetail;

/**
 * Turns rows into messages of one session, whose participant operates the exchange and owns all accounts of the flow.
 */
public class RowSender {
    private static final long ABSENT = ExchangeCommands.ABSENT;

    final ExchangeCommands session;
    final FlowNumbers numbers;
    private final CalendarRows calendarRows = new CalendarRows();

    /** Whether commands carry the times of their rows. */
    boolean isTimed = true;

    /** Sends the first flow of an exchange: its instruments and accounts have the numbers from 1. */
    public RowSender(ExchangeCommands session) {
        this(session, FlowNumbers.FIRST);
    }

    /** Sends a flow whose instruments and accounts have these numbers in the exchange. */
    RowSender(ExchangeCommands session, FlowNumbers numbers) {
        this.session = session;
        this.numbers = numbers;
    }

    /** Whether a message is sent for a row: it is the last of its message, all of whose rows the wire can carry. */
    public static boolean isSent(FlowRow row) {
        for (FlowRow each = row; each != null; each = each.linked) {
            if (whyNotSent(each) != RejectReason.NONE) {
                return false;
            }
        }
        return row.endsMessage();
    }

    /**
     * The same under a version of the rules. Where a bad entry rejects only itself, a mass quote is always sent, and
     * withdraws the sides that the wire cannot carry.
     */
    public static boolean isSent(FlowRow row, int rulesVersion) {
        return isSent(row)
                || row.action == FlowAction.QUOTE
                        && row.endsMessage()
                        && new Rules(rulesVersion).has(Rules.Feature.SEPARATE_QUOTES);
    }

    /** The row that lets time pass in place of one that cannot be sent. */
    public static FlowRow waitInstead(FlowRow row, Instruments instruments) {
        FlowRow wait = new FlowRow();
        wait.action = FlowAction.WAIT;
        wait.number = row.number;
        wait.timeNs = row.timeNs;
        wait.instrument = instruments.firstInstrument();
        return wait;
    }

    /** Why a row cannot be a message: a field that its action uses has more decimals than the instrument. */
    public static RejectReason whyNotSent(FlowRow row) {
        if (row.refusal != null && (row.command != null || row.action == FlowAction.TERMS)) {
            return row.refusal.reason();
        }
        RejectReason reason = ofDecimals(row);
        return reason == RejectReason.NONE || row.refusal == null ? reason : row.refusal.reason();
    }

    private static RejectReason ofDecimals(FlowRow row) {
        return switch (row.action) {
            case NEW -> {
                RejectReason reason = whyNotSent(row.price, row.qty);
                reason = reason == RejectReason.NONE ? whyNotSent(row.stopPrice, row.displayQty) : reason;
                yield reason == RejectReason.NONE ? whyNotSent(row.termWithTooManyDecimals()) : reason;
            }
            case REPLACE ->
                row.stopPrice == FlowRow.TOO_MANY_DECIMALS
                        ? RejectReason.PRICE_OFF_TICK
                        : whyNotSent(row.price, row.qty);
            case REDUCE -> whyNotSent(FlowRow.ABSENT, row.qty);
            case UNCROSS -> whyNotSent(row.price, FlowRow.ABSENT);
            case COMMAND -> RowCommands.whyNotSent(row.command);
            case QUOTE -> whyNotSent((RowDetail.Quote) row.detail);
            case CANCEL, MASS_CANCEL, PHASE, CANCEL_ALL, CALENDAR, WAIT, TERMS -> RejectReason.NONE;
        };
    }

    private static RejectReason whyNotSent(RowDetail.Quote quote) {
        if (quote.hasTooFinePrice()) {
            return RejectReason.PRICE_OFF_TICK;
        }
        return quote.hasTooFineQty() ? RejectReason.QUANTITY_OFF_LOT : RejectReason.NONE;
    }

    private static RejectReason whyNotSent(FlowColumn tooFine) {
        if (tooFine == null) {
            return RejectReason.NONE;
        }
        return tooFine.term().kind() == FieldKind.PRICE ? RejectReason.PRICE_OFF_TICK : RejectReason.QUANTITY_OFF_LOT;
    }

    private static RejectReason whyNotSent(long price, long quantity) {
        if (price == FlowRow.TOO_MANY_DECIMALS) {
            return RejectReason.PRICE_OFF_TICK;
        }
        return quantity == FlowRow.TOO_MANY_DECIMALS ? RejectReason.QUANTITY_OFF_LOT : RejectReason.NONE;
    }

    /** Defines an instrument or an asset of the flow. */
    public final long define(Instruments instruments, int index) {
        return define(instruments.get(index), numbers.instrumentId(index));
    }

    /** Defines an instrument or an asset under this number. */
    public final long define(InstrumentSpec stated, int id) {
        InstrumentSpec spec = stated.inWholeLots();
        if (spec.isAsset()) {
            return session.defineAsset(id, spec.symbol(), spec.qtyDecimals());
        }
        if (spec.clearing() != null) {
            return session.defineClearedInstrument(
                    id,
                    spec.symbol(),
                    description(spec.name()),
                    spec.priceDecimals(),
                    spec.tickSize(),
                    spec.qtyDecimals(),
                    spec.lotSize(),
                    spec.minQty(),
                    spec.maxQty(),
                    asDefined(spec.clearing(), asset -> numbers.instrumentId(asset - 1)));
        }
        return session.defineInstrument(
                id,
                spec.symbol(),
                description(spec.name()),
                spec.kind(),
                spec.priceDecimals(),
                spec.tickSize(),
                spec.qtyDecimals(),
                spec.lotSize(),
                spec.minQty(),
                spec.maxQty());
    }

    /** Completes the definition of a derivative that {@linkplain InstrumentSpec#hasPriceAge has a price age}. */
    public final long definePriceAge(InstrumentSpec spec, int id) {
        return session.marginTerms(id, MarginTerms.of(spec.clearing(), spec.maxPriceAgeMs()));
    }

    /** The terms with the exchange's numbers for their assets. Like all bounds of a flow, that of positions is the greatest. */
    static ClearingTerms asDefined(ClearingTerms terms, IntUnaryOperator ids) {
        boolean isUnbounded = terms.isDerivative() && terms.maxPositions() == ClearingTerms.ABSENT;
        return new ClearingTerms(
                terms.kind(),
                ids.applyAsInt(terms.quoteAssetId()),
                terms.isDerivative() ? ClearingTerms.ABSENT : ids.applyAsInt(terms.baseAssetId()),
                terms.multiplier(),
                terms.makerFeePpm(),
                terms.takerFeePpm(),
                terms.tiers(),
                terms.markIntervalMs(),
                terms.houseRangePpm(),
                isUnbounded ? MessageLimits.MAX_POSITIONS : terms.maxPositions());
    }

    /** As much of a name as the wire can carry. */
    private static String description(String name) {
        StringBuilder text = new StringBuilder();
        name.codePoints()
                .limit(MessageLimits.MAX_DESCRIPTION_LENGTH)
                .forEach(character -> text.append(character >= ' ' && character <= '~' ? (char) character : '?'));
        return text.toString();
    }

    public final long defineAccount(int accountId, String name) {
        return session.defineAccount(numbers.accountsBefore() + accountId, numbers.participantId(), name);
    }

    /** Sends a row that can be sent, at its time; answers its clientSeq, or the session's result. */
    final long trySend(FlowRow row) {
        session.transactTimeNs(isTimed ? row.timeNs + numbers.timeShiftNs() : ABSENT);
        return sendTimed(row);
    }

    /** Sends a row that can be sent, under the time that the session was given. */
    public final long sendTimed(FlowRow row) {
        int account = accountId(row.account);
        int instrument = numbers.instrumentId(row.instrument);
        return switch (row.action) {
            case NEW ->
                row.isExtended()
                        ? order(row).account(account).send()
                        : session.newOrder(
                                account,
                                row.clOrdId,
                                instrument,
                                row.side,
                                row.type,
                                row.tif,
                                row.price,
                                row.qty,
                                row.flags,
                                row.stopPrice,
                                displayQty(row),
                                ABSENT);
            case CANCEL ->
                row.clOrdId == ABSENT
                        ? change(row, account).cancel()
                        : session.cancel(account, row.clOrdId, ABSENT, instrument);
            case REPLACE ->
                row.clOrdId == ABSENT || row.stopPrice != ABSENT
                        ? change(row, account)
                                .limit(row.price)
                                .stop(row.stopPrice)
                                .open(row.qty)
                                .replace()
                        : session.replace(
                                account,
                                row.clOrdId,
                                ABSENT,
                                ABSENT,
                                instrument,
                                row.price,
                                row.qty,
                                QuantityMeaning.OPEN,
                                ABSENT);
            case REDUCE ->
                row.clOrdId == ABSENT
                        ? change(row, account).reduce(row.qty)
                        : session.reduce(account, row.clOrdId, ABSENT, instrument, row.qty);
            case MASS_CANCEL -> session.massCancel(account, ABSENT, instrument, null);
            case PHASE, UNCROSS, COMMAND -> RowCommands.command(row, this);
            case QUOTE -> RowCommands.quote(row, this);
            case CANCEL_ALL -> RowCommands.cancelAll(row, this);
            case CALENDAR -> calendarRows.send(row, this);
            case TERMS -> session.marginTerms(instrument, ((RowDetail.Terms) row.detail).terms());
            // A question changes nothing, but its transaction does what is due.
            case WAIT -> session.indicative(instrument);
        };
    }

    /** The number that an account of the flow has in the exchange. */
    protected int accountId(int index) {
        return numbers.accountsBefore() + index + 1;
    }

    /** The number of another participant that a row names. This sender knows none, so the exchange rejects the row. */
    protected int participantId(String name) {
        return Integer.MAX_VALUE;
    }

    /** A session that has no number of its own feeds an engine in which it is the first. */
    final int sessionId() {
        return session instanceof ExchangeSession attached ? attached.sessionId() : 1;
    }

    /** A time that a row states, or {@link FlowRow#ABSENT}, as the exchange's clock has it. */
    protected long exchangeTime(long timeNs) {
        long shiftNs = numbers.timeShiftNs();
        return timeNs == ABSENT ? ABSENT : Math.min(timeNs, Long.MAX_VALUE - shiftNs) + shiftNs;
    }

    /** Builds the order of a row, behind those that it is linked with. */
    private OrderBuilder order(FlowRow row) {
        int instrument = numbers.instrumentId(row.instrument);
        OrderBuilder order = row.linked == null
                ? session.order(instrument)
                : order(row.linked).linkedOrder(instrument);
        if (row.get(FlowColumn.TRAIL_OFFSET) != ABSENT) {
            order.set(FlowColumn.TRAIL_UNIT.term(), TrailUnit.TICKS.value());
        }
        if (row.linked == null && row.contingency != null && row.contingency.link != null) {
            order.set(FlowColumn.CONTINGENCY_TYPE.term(), row.contingency.link.value());
        }
        for (int i = 0; i < FlowColumn.TERMS.size(); i++) {
            FlowColumn column = FlowColumn.TERMS.get(i);
            long value = row.get(column);
            if (value != ABSENT) {
                boolean isTime = column.term().kind() == FieldKind.TIME;
                order.set(column.term(), isTime ? exchangeTime(value) : value);
            }
        }
        // Type and time in force come last, since the calls before imply some.
        return (row.side == Side.BUY ? order.buy(row.qty) : order.sell(row.qty))
                .id(row.clOrdId)
                .text(row.clOrdText)
                .limit(row.price)
                .stop(row.stopPrice)
                .display(displayQty(row))
                .flags(row.flags)
                .type(row.type)
                .timeInForce(row.tif);
    }

    /** A flow may display more than the quantity, which the wire refuses; it means all of it. */
    private static long displayQty(FlowRow row) {
        return Math.min(row.displayQty, row.qty);
    }

    private ChangeBuilder change(FlowRow row, int account) {
        ChangeBuilder change =
                session.change(numbers.instrumentId(row.instrument)).account(account);
        return row.clOrdId == ABSENT ? change.text(row.clOrdText) : change.id(row.clOrdId);
    }
}
