package org.tallystick.engine.event;

import static org.tallystick.engine.book.SpecialTerms.ABSENT;

import org.agrona.MutableDirectBuffer;
import org.tallystick.codecs.Rules;
import org.tallystick.codecs.TaggedTerms;
import org.tallystick.codecs.entry.OrderEntryDecoder;
import org.tallystick.codecs.types.GroupSizeEncodingEncoder;
import org.tallystick.codecs.types.OrderField;
import org.tallystick.codecs.types.OrderTermsDecoder;
import org.tallystick.codecs.types.OrderTermsEncoder;
import org.tallystick.codecs.types.PegType;
import org.tallystick.codecs.types.RefusalEncoder;
import org.tallystick.codecs.types.SelfTradePrevention;
import org.tallystick.codecs.types.Standing;
import org.tallystick.codecs.types.TrailUnit;
import org.tallystick.engine.book.OrderTerms;
import org.tallystick.engine.book.OrderText;
import org.tallystick.engine.book.Orders;
import org.tallystick.engine.book.SpecialTerms;
import org.tallystick.engine.book.Term;
import org.tallystick.engine.request.LimitBreach;
import org.tallystick.engine.request.NewOrder;
import org.tallystick.engine.request.OrderChange;

/** The terms of an order to and from the wire: one place for commands, events, reports and snapshots. */
public final class TermsCodec {
    static final byte[] NO_TEXT = new OrderText().bytes();
    private static final LimitBreach NO_BREACH = new LimitBreach();
    private static final short NO_ENUM = Standing.NULL_VAL.value();
    private static final int NO_ID = OrderTermsEncoder.selfTradeGroupNullValue();

    private final OrderTerms terms;
    private final SpecialTerms ofOrder = new SpecialTerms();

    public TermsCodec(Orders orders) {
        terms = orders.terms();
    }

    public void write(int order, OrderTermsEncoder to) {
        write(of(order), to);
    }

    /** The terms of an order as they stand, until the next call. */
    public SpecialTerms of(int order) {
        terms.read(order, ofOrder);
        return ofOrder;
    }

    /** The version of the schema that a message with these terms states; null stands for none. */
    static int versionOf(SpecialTerms terms) {
        if (terms == null) {
            return 0;
        }
        return terms.tagged.isEmpty() ? 1 : TaggedTerms.VERSION;
    }

    static void write(SpecialTerms from, OrderTermsEncoder to) {
        to.stopPx(from.get(Term.STOP_PRICE))
                .displayQty(from.get(Term.DISPLAY_QTY))
                .displayedQty(from.get(Term.DISPLAYED_QTY))
                .expireTime(from.get(Term.EXPIRE_TIME))
                .minQty(from.get(Term.MIN_QTY))
                .trailOffset(from.get(Term.TRAIL_OFFSET))
                .pegOffset(from.get(Term.PEG_OFFSET))
                .pegLimit(from.get(Term.PEG_LIMIT))
                .ocoOrderId(from.get(Term.OCO_ORDER_ID))
                .bracketOrderId(from.get(Term.BRACKET_ORDER_ID))
                .selfTradeGroup(from.has(Term.SELF_TRADE_GROUP) ? (int) from.get(Term.SELF_TRADE_GROUP) : NO_ID)
                .trailUnit(TrailUnit.get(toEnum(from, Term.TRAIL_UNIT)))
                .pegType(PegType.get(toEnum(from, Term.PEG_TYPE)))
                .selfTradePrevention(SelfTradePrevention.get(toEnum(from, Term.SELF_TRADE_PREVENTION)))
                .standing(Standing.get(toEnum(from, Term.STANDING)))
                .putClOrdText(echo(from.text), 0);
    }

    public static void read(OrderTermsDecoder from, SpecialTerms into) {
        into.set(Term.STOP_PRICE, from.stopPx())
                .set(Term.DISPLAY_QTY, from.displayQty())
                .set(Term.DISPLAYED_QTY, from.displayedQty())
                .set(Term.EXPIRE_TIME, from.expireTime())
                .set(Term.MIN_QTY, from.minQty())
                .set(Term.TRAIL_OFFSET, from.trailOffset())
                .set(Term.PEG_OFFSET, from.pegOffset())
                .set(Term.PEG_LIMIT, from.pegLimit())
                .set(Term.OCO_ORDER_ID, from.ocoOrderId())
                .set(Term.BRACKET_ORDER_ID, from.bracketOrderId())
                .set(Term.SELF_TRADE_GROUP, ofId(from.selfTradeGroup()))
                .set(Term.TRAIL_UNIT, ofEnum(from.trailUnit().value()))
                .set(Term.PEG_TYPE, ofEnum(from.pegType().value()))
                .set(
                        Term.SELF_TRADE_PREVENTION,
                        ofEnum(from.selfTradePrevention().value()))
                .set(Term.STANDING, ofEnum(from.standing().value()));
        from.getClOrdText(into.text.bytes(), 0);
        into.text.filled();
    }

    public static void read(OrderEntryDecoder from, SpecialTerms into) {
        into.set(Term.STOP_PRICE, from.stopPx())
                .set(Term.DISPLAY_QTY, from.displayQty())
                .set(Term.EXPIRE_TIME, from.expireTime())
                .set(Term.MIN_QTY, from.minQty())
                .set(Term.TRAIL_OFFSET, from.trailOffset())
                .set(Term.PEG_OFFSET, from.pegOffset())
                .set(Term.SELF_TRADE_GROUP, ofId(from.selfTradeGroup()))
                .set(Term.TRAIL_UNIT, ofEnum(from.trailUnit().value()))
                .set(Term.PEG_TYPE, ofEnum(from.pegType().value()))
                .set(
                        Term.SELF_TRADE_PREVENTION,
                        ofEnum(from.selfTradePrevention().value()));
        from.getClOrdText(into.text.bytes(), 0);
        into.text.filled();
    }

    /** The text id of an order, until the next call. */
    byte[] textOf(int order) {
        terms.texts().read(order, ofOrder.text);
        return ofOrder.text.bytes();
    }

    /** Only printable text goes out, whatever came in. */
    static byte[] echo(OrderText text) {
        return text.isEmpty() || text.isPrintable() ? text.bytes() : NO_TEXT;
    }

    static OrderField optional(OrderField field) {
        return field == null ? OrderField.NULL_VAL : field;
    }

    /** Whether the refusal of a request needs the fields of schema version 1. */
    static boolean isExtended(OrderChange request) {
        return request.rejectField != null || !request.origText.isEmpty() || !request.text.isEmpty();
    }

    /** The terms that the refusal of an order repeats; null where it needs no fields of schema version 1. */
    static SpecialTerms repeated(NewOrder request, Rules rules) {
        boolean isExtended = request.rejectField != null || !request.terms.areAbsent();
        return isExtended && rules.has(Rules.Feature.ORDER_TERMS) ? request.terms : null;
    }

    /** Null stands for none. */
    static void write(LimitBreach breach, RefusalEncoder to) {
        LimitBreach from = breach == null ? NO_BREACH : breach;
        to.limitValue(from.value)
                .limitAsked(from.asked)
                .collarPrice(from.collarPrice)
                .shortfall(from.shortfall)
                .assetId(from.assetId)
                .limitKind(from.kind)
                .limitScope(from.scope);
    }

    /** Length of the tagged terms in a message of schema version 2, which has their group even without any. */
    static int groupLength(SpecialTerms terms) {
        return Math.max(terms.tagged.length(), GroupSizeEncodingEncoder.ENCODED_LENGTH);
    }

    static void writeGroup(SpecialTerms terms, MutableDirectBuffer buffer, int offset) {
        TaggedTerms.beginGroup(buffer, offset);
        terms.tagged.appendTo(buffer, offset, 0);
    }

    private static short toEnum(SpecialTerms from, Term term) {
        return from.has(term) ? (short) from.get(term) : NO_ENUM;
    }

    private static long ofEnum(short value) {
        return value == NO_ENUM ? ABSENT : value;
    }

    private static long ofId(int id) {
        return id == NO_ID ? ABSENT : id;
    }
}
