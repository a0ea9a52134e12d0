package org.tallystick.engine.market;

import java.util.Arrays;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.Rules;
import org.tallystick.codecs.types.AggressorSide;
import org.tallystick.engine.book.Orders;
import org.tallystick.engine.index.IdCounter;
import org.tallystick.engine.index.RecentTrades;
import org.tallystick.engine.ledger.ClearedInstrument;
import org.tallystick.engine.ledger.TradeBookings;
import org.tallystick.engine.request.RecentTrade;
import org.tallystick.engine.risk.Limits;
import org.tallystick.engine.risk.MakerProtections;
import org.tallystick.engine.risk.TradeEffect;

/** The one place for what follows a trade: its id, the last price, limits, every {@link TradeEffect}, its event, its booking, linked orders. */
public final class PostTradeEffects {
    private final IdCounter tradeIds = new IdCounter();
    private final LinkedOrders links;
    private final MarketEvents events;
    private final Orders orders;
    private final Limits limits;
    private final MakerProtections makers;
    private final TradeBookings bookings;
    private final RecentTrades recent = new RecentTrades(MessageLimits.MAX_RECENT_TRADES);
    private TradeEffect[] effects = {};
    private boolean keepsTrades;

    PostTradeEffects(LiveOrders live, LinkedOrders links, MarketEvents events) {
        this.orders = live.orders();
        this.limits = live.limits();
        this.bookings = new TradeBookings(
                live.ledger(), orders, live.counted(), live.holds(), events, live::participantOfAccount);
        this.makers = live.makers();
        this.links = links;
        this.events = events;
    }

    /** Adds an effect behind the others. */
    public void add(TradeEffect effect) {
        effects = Arrays.copyOf(effects, effects.length + 1);
        effects[effects.length - 1] = effect;
    }

    void follow(Rules rules) {
        keepsTrades = rules.has(Rules.Feature.CONTROLS);
    }

    /** The trades that can be busted. */
    public RecentTrades recent() {
        return recent;
    }

    TradeBookings bookings() {
        return bookings;
    }

    LinkedOrders links() {
        return links;
    }

    IdCounter tradeIds() {
        return tradeIds;
    }

    /** Both orders have been filled. The effects come before legs grow, so that the checks of those see them. */
    void trade(
            Instrument instrument,
            long price,
            long quantity,
            int buy,
            int sell,
            AggressorSide aggressor,
            boolean isSelfTrade) {
        long tradeId = tradeIds.take();
        instrument.traded(price, aggressor == AggressorSide.NONE);
        limits.traded(buy, sell, price, quantity);
        if (!makers.isEmpty()) {
            makers.onTrade(buy, sell, instrument.amounts(), quantity);
        }
        if (keepsTrades) {
            recent.add(tradeId, price, quantity, orders, buy, sell);
            if (instrument.currentPrice() != price) {
                recent.countAt(recent.numberOf(tradeId), instrument.currentPrice());
            }
        }
        for (TradeEffect effect : effects) {
            effect.onTrade(tradeId, price, quantity, buy, sell, aggressor);
        }
        if (instrument.cleared() == null) {
            recent.fees(0, 0);
            events.trade(tradeId, price, quantity, buy, sell, aggressor, isSelfTrade);
        } else {
            bookings.prepare(instrument.cleared(), price, quantity, buy, sell, aggressor);
            recent.fees(bookings.fee(0), bookings.fee(1));
            events.trade(tradeId, price, quantity, buy, sell, aggressor, isSelfTrade);
            bookings.book(instrument.cleared(), tradeId, buy, sell);
        }
        if (instrument.special() != null) {
            tellLinks(instrument, buy, quantity);
            tellLinks(instrument, sell, quantity);
        }
    }

    private void tellLinks(Instrument instrument, int order, long quantity) {
        if (instrument.cleared() != null) {
            links.positionChanged(instrument.cleared(), orders.accountId(order));
        }
        links.traded(order, quantity);
    }

    /** Books the opposite of a trade that has passed the check of its bust. */
    void bust(ClearedInstrument instrument, RecentTrade trade) {
        bookings.bust(instrument, trade.tradeId);
        links.positionChanged(instrument, trade.accountIds[0]);
        links.positionChanged(instrument, trade.accountIds[1]);
        links.followPositions();
    }
}
