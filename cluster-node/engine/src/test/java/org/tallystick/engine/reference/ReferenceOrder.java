package org.tallystick.engine.reference;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.HashSet;
import java.util.Set;
import org.tallystick.codecs.types.OrdType;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.Standing;
import org.tallystick.codecs.types.TimeInForce;
import org.tallystick.codecs.types.TradingPhase;

/** One order that was accepted. */
final class ReferenceOrder {
    final long id;
    final Request.New request;
    /** All numbers and texts it ever had; each of them finds it. */
    final Set<Object> names = new HashSet<>();

    /** As they are now, links included; without standing and slice. */
    StatedTerms terms;

    Standing standing = Standing.ACTIVE;
    OrdType type;
    long clOrdId;
    Long price;
    long open;
    long filled;
    /** What the ledger holds for it. */
    BigInteger held = BigInteger.ZERO;

    /** The fractions of a unit by which its fees were rounded up, and its rebates down. */
    BigDecimal prepaid = BigDecimal.ZERO;

    BigDecimal accrued = BigDecimal.ZERO;

    /** Whether it was live at the upgrade to version 7, and so keeps rounding its hold for each lot. */
    boolean holdsPerLot;

    /** Of a market order in an uncross, the price at which it ranks; null if it ranks first. */
    Long worstPrice;

    /** Of an iceberg, what is left of its slice if enough is open. */
    Long slice;
    /** Of a trailing stop, the best trade price that it has not followed yet. */
    Long bestTrade;

    /** Of a trailing leg: whether only the last trade counts, because trailing stops have not moved since it woke. */
    boolean isJustWoken;

    /** What it is valued at while it has neither a price nor a stop price. */
    private long lastPrice;

    ReferenceOrder(long id, Request.New request) {
        this.id = id;
        this.request = request;
        terms = request.terms();
        type = request.ordType();
        clOrdId = request.clOrdId();
        price = request.price();
        open = request.quantity();
    }

    /** For a trial of what would trade, or of what a replace would make of it. */
    ReferenceOrder copy() {
        ReferenceOrder copy = new ReferenceOrder(id, request);
        copy.terms = terms;
        copy.standing = standing;
        copy.price = price;
        copy.open = open;
        copy.slice = slice;
        copy.prepaid = prepaid;
        copy.holdsPerLot = holdsPerLot;
        return copy;
    }

    /** What it takes of the bound of live orders. */
    int countedNames() {
        return names.size() - (terms.text().isEmpty() ? 0 : 1);
    }

    int participantId() {
        return VenueAccess.sessionOf(request.accountId());
    }

    /** It is entered, or its participant gets its first limit. */
    void beginValue(ReferenceInstrument instrument) {
        lastPrice = instrument.currentPrice == null ? 0 : instrument.currentPrice;
        lastPrice = valuePrice();
    }

    /** The price at which it counts for limits. */
    long valuePrice() {
        return price != null ? price : stopPrice() != null ? stopPrice() : lastPrice;
    }

    /** Takes another price, or none. */
    void price(Long other) {
        lastPrice = valuePrice();
        price = other;
    }

    boolean isBuy() {
        return request.side() == Side.BUY;
    }

    boolean is(OrdType type) {
        return request.ordType() == type;
    }

    boolean isAllOrNothing() {
        return request.timeInForce() == TimeInForce.FOK || terms.has(StatedTerm.MIN_QTY);
    }

    boolean isReduceOnly() {
        return request.has(Request.New.REDUCE_ONLY);
    }

    boolean isProtected() {
        return request.has(Request.New.MMP) || request.has(Request.New.QUOTE);
    }

    boolean outlivesDisconnect() {
        return request.isDark() || request.has(Request.New.KEEP_ON_DISCONNECT);
    }

    boolean endsWithTheDay() {
        return request.timeInForce() == TimeInForce.DAY || request.isIocOrFok();
    }

    boolean isOnMark() {
        return request.has(Request.New.ON_MARK);
    }

    boolean awaitsRise() {
        return request.isDark() ? type == OrdType.DARK_ABOVE : isBuy();
    }

    boolean isForOneAuction() {
        return request.isAtOpeningOrClose() || standing == Standing.IN_AUCTION;
    }

    /** Where an order for one auction stands in a phase. */
    Standing standingIn(TradingPhase phase) {
        boolean opening = phase == TradingPhase.PRE_OPEN || phase == TradingPhase.OPENING_AUCTION;
        boolean closing = phase == TradingPhase.CLOSING_AUCTION;
        boolean joins = opening && request.timeInForce() != TimeInForce.AT_THE_CLOSE
                || closing && request.timeInForce() != TimeInForce.AT_THE_OPENING
                || ReferenceInstrument.isCall(phase) && !request.isAtOpeningOrClose();
        return !joins ? Standing.AWAITING_AUCTION : request.runsAsMarketOrder() ? Standing.IN_AUCTION : Standing.ACTIVE;
    }

    /** The worst price at which it may trade, or null. */
    Long limit() {
        return is(OrdType.PEGGED) ? terms.get(StatedTerm.PEG_LIMIT) : price;
    }

    Long stopPrice() {
        return terms.get(StatedTerm.STOP_PRICE);
    }

    void set(StatedTerm term, Long value) {
        terms = terms.with(term, value);
    }

    /** It is to take a new place, where an iceberg has a whole slice. */
    void stand(Standing where) {
        standing = where;
        slice = terms.get(StatedTerm.DISPLAY_QTY);
    }

    long displayed() {
        return slice == null ? open : Math.min(slice, open);
    }

    /** Whether it would trade at a price that somebody else's order has. */
    boolean accepts(long otherPrice) {
        return price == null || (isBuy() ? otherPrice <= price : otherPrice >= price);
    }

    /** Whether this order and one of the other side would trade with each other at some price. */
    boolean crosses(ReferenceOrder other) {
        return standing == Standing.IN_AUCTION || other.standing == Standing.IN_AUCTION || accepts(other.price);
    }

    /** The limit at which it ranks in an uncross. */
    long rankPrice() {
        if (standing != Standing.IN_AUCTION) {
            return price;
        }
        return worstPrice != null ? worstPrice : isBuy() ? Long.MAX_VALUE : Long.MIN_VALUE;
    }

    Event.OrderState state() {
        return new Event.OrderState(
                id,
                clOrdId,
                price,
                open,
                filled,
                request.accountId(),
                request.sessionId(),
                request.instrumentId(),
                request.side(),
                type,
                request.timeInForce(),
                request.flags(),
                terms.with(StatedTerm.STANDING, standing.value())
                        .with(StatedTerm.DISPLAYED_QTY, slice == null ? null : displayed()));
    }
}
