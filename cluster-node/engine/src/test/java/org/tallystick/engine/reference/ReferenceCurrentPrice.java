package org.tallystick.engine.reference;

import static org.tallystick.engine.reference.ReferenceInstrument.those;

import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import org.tallystick.codecs.types.OrdType;
import org.tallystick.codecs.types.RestateReason;
import org.tallystick.codecs.types.Standing;

/** What replaces the last trade price of an instrument: section 11 of {@code docs/reference/protection.md}. No flow has so many trades that one is forgotten. */
record ReferenceCurrentPrice(ReferenceMarket market, ReferenceInstrument instrument) {
    void given(long price) {
        instrument.givenPrice = price;
        instrument.givenAfterTradeId = market.lastTradeId;
        if (market.noteIf(Objects.equals(instrument.currentPrice, price), RareCase.GIVEN_PRICE_IS_CURRENT)) {
            return;
        }
        trailFirst();
        set(price, false);
        if (instrument.contract != null) {
            instrument.contract.lastPrice = null;
        }
        for (ReferenceOrder stop : untriggeredTrailingStops()) {
            stop.bestTrade = null;
            if (!instrument.isDerivative() && isReached(stop, stop.stopPrice())
                    || stop.stopPrice().equals(instrument.furthestStopPrice(stop.isBuy()))) {
                restart(stop, RareCase.RESTARTED_BY_OPERATOR);
            }
        }
    }

    void busted(Event.Trade trade) {
        boolean isEarlier =
                market.noteIf(trade.tradeId() <= instrument.givenAfterTradeId, RareCase.BUST_BEFORE_GIVEN_PRICE);
        trailFirst();
        Long price = countedPrice(trade);
        market.noteIf(price != trade.price(), RareCase.BUST_OF_TRADE_BEYOND_BAND);
        List<Long> standing = standingTrades().stream().map(this::countedPrice).toList();
        boolean isVoid = !standing.contains(price) && !price.equals(instrument.givenPrice);
        boolean changes = !isEarlier
                && price.equals(instrument.triggerPrice())
                && (standing.isEmpty() || !price.equals(standing.get(0)));
        if (changes && standing.isEmpty()) {
            market.note(
                    instrument.givenPrice == null
                            ? RareCase.BUST_LEAVES_NO_PRICE
                            : RareCase.BUST_RETURNS_TO_GIVEN_PRICE);
            set(instrument.givenPrice, false);
        } else if (changes) {
            market.note(RareCase.BUST_RETURNS_TO_TRADE);
            set(standing.get(0), true);
        }
        if (changes || market.noteIf(isVoid, RareCase.BUST_VOIDS_EARLIER_PRICE)) {
            instrument.protection.recentre(market, instrument.listing.nearestPrice(price), isVoid);
            forget(trade.price());
        }
        restartBehind(price, changes);
    }

    private Long countedPrice(Event.Trade trade) {
        return market.countedPrices.get(trade.tradeId());
    }

    private boolean isReached(ReferenceOrder stop, long stopPrice) {
        Long price = instrument.currentPrice;
        return price != null && (stop.isBuy() ? price >= stopPrice : price <= stopPrice);
    }

    private void trailFirst() {
        if (instrument.hasNewTrades) {
            market.noteIf(new ReferenceSettling(market, false).trail(instrument), RareCase.TRAILED_BEFORE_CORRECTION);
        }
    }

    /** Newest first. */
    private List<Event.Trade> standingTrades() {
        return market.recentTrades.values().stream()
                .filter(each -> each.instrumentId() == instrument.id
                        && each.tradeId() > instrument.givenAfterTradeId
                        && !market.bustedTrades.contains(each.tradeId())
                        && !market.customers.isClosed(each.buy().accountId())
                        && !market.customers.isClosed(each.sell().accountId()))
                .sorted(Comparator.comparing(Event.Trade::tradeId).reversed())
                .toList();
    }

    private void forget(Long price) {
        if (instrument.isDerivative()
                && market.noteIf(price.equals(instrument.contract.lastPrice), RareCase.BUST_LEAVES_COMPUTED_MARK)) {
            instrument.contract.lastPrice = null;
        }
    }

    private Long bestSinceEntry(ReferenceOrder stop) {
        List<Event.Trade> trades = standingTrades();
        int later = 0;
        for (int i = 0; i < trades.size(); i++) {
            if (Math.max(trades.get(i).buy().orderId(), trades.get(i).sell().orderId()) > stop.id) {
                later = i + 1;
            }
        }
        return trades.stream()
                .limit(later + 1L)
                .map(this::countedPrice)
                .reduce(stop.isBuy() ? Math::min : Math::max)
                .orElse(null);
    }

    private void restartBehind(Long price, boolean wasCurrent) {
        for (ReferenceOrder stop : untriggeredTrailingStops()) {
            if (price.equals(stop.bestTrade)) {
                stop.bestTrade = null;
            }
            if (wasCurrent && isReached(stop, stop.stopPrice())
                    || stop.stopPrice()
                            .equals(ReferenceSettling.atDistance(
                                    instrument, stop, instrument.listing.nearestPrice(price)))) {
                restart(stop, RareCase.RESTARTED_BY_BUST);
            }
        }
    }

    private void set(Long price, boolean isTraded) {
        instrument.currentPrice = price;
        instrument.isTraded = isTraded;
        instrument.touch();
        market.tell(Fields.of("CurrentPriceSet")
                .with("instrumentId", instrument.id)
                .with("price", price)
                .with("traded", isTraded ? 1 : 0));
    }

    private List<ReferenceOrder> untriggeredTrailingStops() {
        return those(instrument.ofType(OrdType.TRAILING_STOP), stop -> stop.standing == Standing.SLEEPING);
    }

    private void restart(ReferenceOrder stop, RareCase cause) {
        if (market.noteIf(instrument.expiring && stop.endsWithTheDay(), RareCase.NO_RESTART_WHILE_EXPIRING)) {
            return;
        }
        Long best = bestSinceEntry(stop);
        Long price = best == null
                ? null
                : ReferenceSettling.atDistance(instrument, stop, instrument.listing.nearestPrice(best));
        if (price == null || isReached(stop, price)) {
            price = ReferenceSettling.atDistance(instrument, stop, instrument.lastPriceOnTick());
        }
        market.note(price == null ? RareCase.RESTARTED_AT_FURTHEST_PRICE : cause);
        long next = Objects.requireNonNullElse(price, instrument.furthestStopPrice(stop.isBuy()));
        if (next != stop.stopPrice()) {
            stop.set(StatedTerm.STOP_PRICE, next);
            stop.bestTrade = null;
            market.move(stop, Standing.SLEEPING, RestateReason.RESTARTED);
            market.works.moved(stop);
        }
    }
}
