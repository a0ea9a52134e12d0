package org.tallystick.engine.market;

import java.util.Arrays;
import org.tallystick.codecs.types.AggressorSide;
import org.tallystick.engine.index.IdCounter;
import org.tallystick.engine.risk.TradeEffect;

/** The one place for what follows a trade: its id, the last price, every {@link TradeEffect}, its event, linked orders. */
public final class PostTradeEffects {
    private final IdCounter tradeIds = new IdCounter();
    private final LinkedOrders links;
    private final MarketEvents events;

    private TradeEffect[] effects = {};

    PostTradeEffects(LinkedOrders links, MarketEvents events) {
        this.links = links;
        this.events = events;
    }

    /** Adds an effect behind the others. */
    public void add(TradeEffect effect) {
        effects = Arrays.copyOf(effects, effects.length + 1);
        effects[effects.length - 1] = effect;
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
        instrument.traded(price);
        for (TradeEffect effect : effects) {
            effect.onTrade(tradeId, price, quantity, buy, sell, aggressor);
        }
        events.trade(tradeId, price, quantity, buy, sell, aggressor, isSelfTrade);
        if (instrument.special() != null) {
            links.traded(buy, quantity);
            links.traded(sell, quantity);
        }
    }
}
