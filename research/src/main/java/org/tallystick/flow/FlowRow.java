package org.tallystick.flow;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.tallystick.codecs.DecimalText;
import org.tallystick.codecs.schema.CommandParameter;
import org.tallystick.codecs.schema.FieldKind;
import org.tallystick.codecs.schema.OperatorCommand;
import org.tallystick.codecs.types.OrdType;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.TimeInForce;
import org.tallystick.codecs.types.TradingPhase;

/**
 * One row of a flow, filled anew for each. Values are the wire's: a row becomes a command by copying fields.
 *
 * <p>Prices and quantities are in the smallest unit of the instrument's decimals. Besides a number they can be {@link
 * #ABSENT} and {@link #TOO_MANY_DECIMALS}; {@link #isNumber} tells which.
 */
public final class FlowRow implements Cloneable {
    /** An empty price, quantity or id. The null value of the wire's optional numbers, too. */
    public static final long ABSENT = Long.MIN_VALUE;

    /** A price or quantity with more decimals than the instrument's: off every tick and every lot. */
    public static final long TOO_MANY_DECIMALS = DecimalText.TOO_MANY_DECIMALS;

    /** The account of rows that name none. */
    public static final int ANONYMOUS = 0;

    /** Bits in {@link #flags}, as on the wire. */
    public static final int POST_ONLY = 1;

    public static final int REDUCE_ONLY = 1 << 1;
    public static final int SHORT = 1 << 2;
    public static final int ON_MARK = 1 << 4;
    public static final int MMP = 1 << 5;
    public static final int KEEP_ON_DISCONNECT = 1 << 6;

    /** Number of the data row in its file, from 1. */
    public long number;

    /** Nanoseconds since the Unix epoch. */
    public long timeNs;

    public FlowAction action;

    /** Index of the instrument in {@link Instruments}. */
    public int instrument;

    /** Index of the account in {@link NameTable}, or {@link #ANONYMOUS}. */
    public int account;

    /** Id of the order, or {@link #ABSENT}. */
    public long clOrdId;

    /** Null if there is none. */
    public Side side;

    public OrdType type;
    public TimeInForce tif;

    /** The new phase with {@link FlowAction#PHASE}, else null. */
    public TradingPhase phase;

    /**
     * With {@link FlowAction#COMMAND} the command and all its values, else null. Its instrument and its account are their
     * indexes plus 1, and the flow's own participant and session are 1.
     */
    public OperatorCommand command;

    /** The other participants that the command names; it numbers them from 2. */
    List<String> participants;

    /** Of a quote, a mass cancel by conditions, a step of a calendar or new margin terms, else null. */
    public RowDetail detail;

    /** In a flow with assets: what is wrong with its first number that is {@link #TOO_MANY_DECIMALS}, or too large. Else null. */
    public RowRefusal refusal;

    /** Tells the reader the outcome of a row that {@link #takesOverSymbol}. Only command rows set it. */
    Consumer<Boolean> takeover;

    /** Whether the next row continues this mass quote or calendar. */
    public boolean isContinued;

    public long price;
    public long stopPrice;
    public long qty;
    public long displayQty;

    /** Bits of the wire's OrderFlags. */
    public int flags;

    /** Text id of the order, or empty. */
    public String clOrdText;

    /** Null unless the row is an order of a pair or bracket. */
    public Contingency contingency;

    /** A copy of the row before in the same message, or null. So the last row has the whole message. */
    public FlowRow linked;

    /** The values of the {@link FlowColumn#TERMS}; null until the row first has one, since most rows never do. */
    private long[] terms;

    /** A bit for each term that is filled in. */
    private long statedTerms;

    public FlowRow() {
        clearExtended();
        clear();
    }

    /** Whether it gives an instrument the symbol of another. Its sender calls {@link #onTakeover} before it reads on. */
    public boolean takesOverSymbol() {
        return command != null && takeover != null;
    }

    /** Decides which instrument later rows mean by that symbol. */
    public void onTakeover(boolean isApplied) {
        takeover.accept(isApplied);
    }

    /** Empties all fields; {@link #number} and {@link #timeNs} become 0, the action null. */
    public void clear() {
        number = 0;
        timeNs = 0;
        action = null;
        instrument = 0;
        account = ANONYMOUS;
        clOrdId = ABSENT;
        side = null;
        type = OrdType.LIMIT;
        tif = TimeInForce.DAY;
        phase = null;
        price = ABSENT;
        stopPrice = ABSENT;
        qty = ABSENT;
        displayQty = ABSENT;
        flags = 0;
        refusal = null;
        if (isExtended()) {
            clearExtended();
        }
    }

    private void clearExtended() {
        statedTerms = 0;
        command = null;
        participants = List.of();
        detail = null;
        isContinued = false;
        clOrdText = "";
        contingency = null;
        linked = null;
    }

    /** Whether it has a term, a text id, a contingency, a command or a detail. */
    public boolean isExtended() {
        return statedTerms != 0 || !clOrdText.isEmpty() || contingency != null || command != null || detail != null;
    }

    /** The value of one of the {@link FlowColumn#TERMS}, or {@link #ABSENT}. That of an enumeration is its {@code value()}. */
    public long get(FlowColumn term) {
        return (statedTerms >>> term.termIndex() & 1) == 0 ? ABSENT : terms[term.termIndex()];
    }

    /** Fills in one of the {@link FlowColumn#TERMS}; {@link #ABSENT} empties it. */
    public void set(FlowColumn term, long value) {
        int index = Objects.checkIndex(term.termIndex(), Math.min(FlowColumn.TERMS.size(), Long.SIZE));
        if (value == ABSENT) {
            statedTerms &= ~(1L << index);
            return;
        }
        if (terms == null) {
            terms = new long[FlowColumn.TERMS.size()];
        }
        terms[index] = value;
        statedTerms |= 1L << index;
    }

    /** The first term that is {@link #TOO_MANY_DECIMALS}, or null. */
    public FlowColumn termWithTooManyDecimals() {
        for (long left = statedTerms; left != 0; left &= left - 1) {
            int index = Long.numberOfTrailingZeros(left);
            if (terms[index] == TOO_MANY_DECIMALS) {
                return FlowColumn.TERMS.get(index);
            }
        }
        return null;
    }

    /** Its word in the column {@code action}. */
    public String actionWord() {
        return command == null ? action.name() : command.definition().flow();
    }

    /** The index of its symbol in {@link Instruments}; -1 if it names none. */
    public int symbol() {
        if (command != null) {
            return indexOf(FieldKind.INSTRUMENT);
        }
        boolean hasNone = action == FlowAction.WAIT
                || action == FlowAction.CALENDAR
                || detail instanceof RowDetail.Conditions conditions && !conditions.hasInstrument();
        return hasNone ? -1 : instrument;
    }

    /** The index of the first instrument or account of its command; -1 if it names none. */
    public int indexOf(FieldKind kind) {
        CommandParameter parameter = command.definition().first(kind);
        long id = parameter == null ? ABSENT : command.number(parameter);
        return id == ABSENT ? -1 : (int) id - 1;
    }

    /** The participant that a parameter of its command names; null for the flow's own, and for any other parameter. */
    public String participant(CommandParameter parameter) {
        long number = parameter.kind() == FieldKind.PARTICIPANT ? command.number(parameter) : 1;
        return number > 1 && number - 1 <= participants.size() ? participants.get((int) number - 2) : null;
    }

    /** False if further rows of its message follow. */
    public boolean endsMessage() {
        return contingency == null ? !isContinued : position() == contingency.rows;
    }

    /** Its place in its message, from 1. */
    public int position() {
        return linked == null ? 1 : linked.position() + 1;
    }

    /** The rows of its message up to this one, the first in front. */
    public List<FlowRow> message() {
        List<FlowRow> rows = new ArrayList<>();
        for (FlowRow row = this; row != null; row = row.linked) {
            rows.add(0, row);
        }
        return rows;
    }

    public boolean hasTooManyDecimals() {
        return detail instanceof RowDetail.Quote quote && (quote.hasTooFinePrice() || quote.hasTooFineQty())
                || command != null && CommandColumns.tooFine(command) != null
                || price == TOO_MANY_DECIMALS
                || stopPrice == TOO_MANY_DECIMALS
                || qty == TOO_MANY_DECIMALS
                || displayQty == TOO_MANY_DECIMALS
                || termWithTooManyDecimals() != null;
    }

    @Override
    public FlowRow clone() {
        try {
            FlowRow copy = (FlowRow) super.clone();
            copy.terms = terms == null ? null : terms.clone();
            return copy;
        } catch (CloneNotSupportedException e) {
            throw new AssertionError(e);
        }
    }

    /** Whether a price or quantity is a number, so neither absent nor of too many decimals. */
    public static boolean isNumber(long value) {
        return DecimalText.isNumber(value);
    }
}
