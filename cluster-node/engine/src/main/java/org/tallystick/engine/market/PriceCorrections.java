package org.tallystick.engine.market;

import java.util.function.IntPredicate;
import java.util.function.LongPredicate;
import org.tallystick.codecs.PriceProtection;
import org.tallystick.codecs.Rules;
import org.tallystick.engine.index.RecentTrades;
import org.tallystick.engine.index.StandingTrades;
import org.tallystick.engine.ledger.ClearedInstrument;
import org.tallystick.engine.request.RecentTrade;

/** Replaces a price that no longer holds, after a bust or an operator's reference price, and whatever was derived from it. */
final class PriceCorrections {
    private static final long NO_PRICE = Instrument.NO_PRICE;

    private final PostTradeEffects effects;
    private final TrailingStops trailingStops;
    private final ControlEvents events;
    private boolean isInForce;

    PriceCorrections(PostTradeEffects effects, TrailingStops trailingStops, ControlEvents events) {
        this.effects = effects;
        this.trailingStops = trailingStops;
        this.events = events;
    }

    void follow(Rules rules) {
        isInForce = rules.has(Rules.Feature.CURRENT_PRICES);
    }

    void onReferencePrice(Instrument instrument, long price) {
        if (!isInForce) {
            return;
        }
        instrument.given(new Instrument.GivenPrice(price, effects.tradeIds().next()));
        if (price != instrument.currentPrice()) {
            trailingStops.catchUp(instrument);
            set(instrument, price, false);
            forgetForMarks(instrument, last -> true);
            trailingStops.restartReached(instrument);
        }
    }

    /** The trade is already marked as busted. */
    void onBust(Instrument instrument, RecentTrade trade, IntPredicate isOpen) {
        Instrument.GivenPrice given = instrument.given();
        if (!isInForce) {
            return;
        }
        trailingStops.catchUp(instrument);
        RecentTrades recent = effects.recent();
        long busted = trade.countedPrice;
        StandingTrades standing = recent.standing(instrument.id(), given.nextTradeId(), isOpen);
        long newest = standing.newest();
        boolean wasCurrent =
                trade.tradeId >= given.nextTradeId() && instrument.triggerPrice() == busted && newest != busted;
        boolean isVoid = !standing.has(busted) && given.price() != busted;
        if (wasCurrent) {
            set(
                    instrument,
                    newest == NO_PRICE && recent.reachesBackTo(given.nextTradeId()) ? given.price() : newest,
                    newest != NO_PRICE);
        }
        if (wasCurrent || isVoid) {
            long onTick = instrument.definition().nearestPrice(trade.price);
            recentre(instrument, instrument.definition().nearestPrice(busted), isVoid);
            forgetForMarks(instrument, last -> last == onTick);
        }
        trailingStops.restartBehind(instrument, busted, wasCurrent, standing);
    }

    private void set(Instrument instrument, long price, boolean isTraded) {
        instrument.currentPrice(price, isTraded);
        instrument.touched();
        events.currentPriceSet(instrument);
    }

    /** Otherwise the collar around a busted price would reject the orders at the right one. */
    private void recentre(Instrument instrument, long busted, boolean isVoid) {
        PriceProtection protection = instrument.protection();
        if (protection == null || protection.isAnchored()) {
            return;
        }
        long current = instrument.currentPriceOnTick();
        long dynamic = protection.reference() == busted ? current : protection.reference();
        long fixed = isVoid && protection.staticReference() == busted ? current : protection.staticReference();
        if (dynamic != protection.reference() || fixed != protection.staticReference()) {
            protection.references(dynamic == NO_PRICE ? fixed : dynamic, fixed == NO_PRICE ? dynamic : fixed);
            // Readers take an event without settings and prices as the end of the protection.
            if (protection.reference() == NO_PRICE && protection.settings().equals(PriceProtection.Settings.NONE)) {
                instrument.unprotect();
            }
            instrument.touched();
            events.protectionSet(instrument, protection);
        }
    }

    /** A computed mark price then takes the last mark in place of the last trade. */
    private static void forgetForMarks(Instrument instrument, LongPredicate isVoid) {
        ClearedInstrument cleared = instrument.cleared();
        if (instrument.isDerivative() && isVoid.test(cleared.price(cleared.prices().lastTrade))) {
            cleared.prices().lastTrade = ClearedInstrument.NO_TICKS;
        }
    }
}
