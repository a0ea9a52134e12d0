package org.tallystick.engine.reference;

import static org.tallystick.engine.reference.ReferenceInstrument.those;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.tallystick.codecs.types.AggressorSide;
import org.tallystick.codecs.types.Standing;

/** One search for an auction price: "What counts for the price" in section 6 of the matching rules. */
final class ReferenceSearch {
    private static final int LAST_SEARCH = 8;
    private static final int VISITS_PER_UNIT = 32;

    final ReferenceMarketOrders marketOrders;

    /** The market orders that the last search has left out. */
    final Set<ReferenceOrder> leftOut = new HashSet<>();

    ReferenceAuction auction;

    private long candidates;

    /** Orders and slices. */
    private long visits;

    private final ReferenceMarket market;
    private final ReferenceInstrument book;

    ReferenceSearch(ReferenceMarket market, ReferenceInstrument book) {
        this.market = market;
        this.book = book;
        marketOrders = new ReferenceMarketOrders(market, book);
        if (!market.isFirm()) {
            choose(book.inAuction(true), book.inAuction(false));
            return;
        }
        leftOut.addAll(those(marketOrders.all(), each -> marketOrders.worstPrice(each) == null));
        if (market.isVersion7()) {
            search();
            return;
        }
        for (int count = 1; ; count++) {
            if (count == LAST_SEARCH) {
                leftOut.addAll(marketOrders.all());
            }
            search();
            Long price = auction.price();
            if (!leftOut.addAll(those(marketOrders.all(), each -> price == null || !marketOrders.pays(each, price)))) {
                return;
            }
            market.note(price == null ? RareCase.SEARCH_REPEATED_WITHOUT_PRICE : RareCase.SEARCH_REPEATED);
        }
    }

    /** The units that the search costs a timer event. */
    long work() {
        return candidates + visits / VISITS_PER_UNIT;
    }

    private void choose(List<ReferenceOrder> buys, List<ReferenceOrder> sells) {
        auction = ReferenceAuction.best(market, book, buys, sells);
        candidates += ReferenceAuction.crossedPrices(market, book, buys, sells);
    }

    /** What counts is what trades, or stays in the auction, in a copy of the market. */
    private void search() {
        if (!book.needsUncross()) {
            auction = ReferenceAuction.NOTHING;
            return;
        }
        ReferenceMarket trial = market.copyFor(book);
        ReferenceInstrument copy = trial.instruments.get(book.id);
        List<ReferenceOrder> buys = copy.inAuction(true);
        List<ReferenceOrder> sells = copy.inAuction(false);
        for (ReferenceOrder order : marketOrders.all()) {
            ReferenceOrder tried = trial.live.get(order.id);
            tried.open = leftOut.contains(order) ? 0 : marketOrders.quantity(order);
            tried.worstPrice = market.isVersion7() ? marketOrders.worstPrice(order) : null;
            if (tried.open == 0) {
                trial.forget(tried);
            }
        }
        allocate(trial, copy);
        visits += crossing(true) + crossing(false) + trial.trading.refreshes;
        market.noteIf(trial.rareCases.contains(RareCase.REDUCE_ONLY_DROPS_OUT), RareCase.REDUCE_ONLY_DROPS_OUT);
        choose(counted(buys), counted(sells));
    }

    private long crossing(boolean buy) {
        return those(book.inAuction(buy), book.inAuction(!buy).get(0)::crosses).size();
    }

    private void allocate(ReferenceMarket trial, ReferenceInstrument copy) {
        while (copy.firstOrdersCross()) {
            ReferenceOrder buy = copy.ranked(true).get(0);
            ReferenceOrder sell = copy.ranked(false).get(0);
            if (buy.rankPrice() < sell.rankPrice()) {
                return;
            }
            if (!market.noteIf(trial.links.keepApart(sell, buy), RareCase.LINKED_SELL_DROPS_OUT)
                    && !trial.reduceOnly.ends(buy, RareCase.REDUCE_ONLY_DROPS_OUT)
                    && !trial.reduceOnly.ends(sell, RareCase.REDUCE_ONLY_DROPS_OUT)) {
                long quantity = trial.trading.refreshes < market.budget.slicesOfUncross()
                        ? Math.min(buy.displayed(), sell.displayed())
                        : Math.min(buy.open, sell.open);
                // The price of a trial's trade decides nothing.
                trial.trading.trade(buy, sell, book.tick, quantity, AggressorSide.NONE);
            }
        }
    }

    /** Copies of the orders with the quantity that counts. A market order has the worst price that it can pay. */
    private List<ReferenceOrder> counted(List<ReferenceOrder> tried) {
        List<ReferenceOrder> counted = new ArrayList<>();
        for (ReferenceOrder each : tried) {
            ReferenceOrder order = market.live.get(each.id);
            ReferenceOrder part = order.copy();
            part.open = each.filled + (each.standing == order.standing ? each.open : 0);
            if (order.standing == Standing.IN_AUCTION) {
                part.price = marketOrders.all().contains(order) ? marketOrders.worstPrice(order) : null;
            } else if (part.open < order.open) {
                noteDropOut(order, each, part.open);
            }
            if (part.open > 0) {
                counted.add(part);
            }
        }
        return counted;
    }

    private void noteDropOut(ReferenceOrder order, ReferenceOrder tried, long counted) {
        if (tried.standing == Standing.ELECTED) {
            market.note(RareCase.TAKE_PROFIT_DROPS_OUT);
        } else if (!market.links.legsOf(order).isEmpty()) {
            market.note(RareCase.ENTRY_DROPS_OUT);
        } else if (market.links.partnerOf(order) != null) {
            market.note(counted == 0 ? RareCase.PARTNER_DROPS_OUT : RareCase.PARTNER_DROPS_OUT_IN_PART);
        }
    }
}
