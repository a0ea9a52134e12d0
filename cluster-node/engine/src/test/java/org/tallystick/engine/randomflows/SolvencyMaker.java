package org.tallystick.engine.randomflows;

import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.tallystick.codecs.types.ListKind;
import org.tallystick.codecs.types.OrdType;
import org.tallystick.codecs.types.PegType;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.TimeInForce;
import org.tallystick.codecs.types.TradingPhase;
import org.tallystick.engine.reference.Fields;
import org.tallystick.engine.reference.MarketTerms;
import org.tallystick.engine.reference.ReferenceExchange;
import org.tallystick.engine.reference.Request;
import org.tallystick.engine.reference.StatedTerm;
import org.tallystick.engine.reference.StatedTerms;

/**
 * Makes the commands that version 4 of the rules has added, the upgrade to it, and the situations that its rules are for.
 */
final class SolvencyMaker extends SituationMaker {

    private final LimitMaker limits;
    private final int upgradePercent;
    private final int upgradeVersion;
    private final int guardWeight;
    private final int limitWeight;

    SolvencyMaker(
            Dice dice,
            OrderMaker orders,
            MarketTerms terms,
            ContractMaker contracts,
            ReferenceExchange shadow,
            MoneyMaker money,
            int upgradeVersion) {
        super(dice, orders, terms, contracts, shadow, money, 1_000);
        this.upgradeVersion = upgradeVersion;
        limits = new LimitMaker(dice, orders, terms);
        upgradePercent = dice.between(20, 70);
        guardWeight = dice.percent(35) ? 12 : 0;
        limitWeight = dice.percent(35) ? 15 : 0;
    }

    /** Adds some requests to a flow of which so many percent are made. */
    void act(int percentMade, Consumer<Request> to) {
        boolean hasMark = begin(to);
        if (shadow.rulesVersion() < 4) {
            if (percentMade >= upgradePercent) {
                upgrade(hasMark);
            } else if (dice.percent(10)) {
                askTooEarly();
            }
        } else if (hasMark && shadow.isStale(listing.id()) && dice.percent(60)) {
            refreshPrice();
        } else if (hasMark && dice.percent(55)) {
            play();
        } else if (money.isDerivative(listing.id())
                || contracts.contracts.containsKey(listing.id()) && dice.percent(15)) {
            operate();
        }
    }

    private void upgrade(boolean hasMark) {
        if (hasMark) {
            holdLaterDerivatives();
        }
        if (hasMark && dice.percent(60)) {
            int account = holder();
            if (dice.percent(65)) {
                strain(account);
            } else {
                liquidate(account);
            }
        }
        restoreSometimes();
        flow.accept(new Request.Upgrade(upgradeVersion));
        restoreSometimes();
    }

    /** The upgrade's first run must know the stresses in derivatives that have not had theirs. */
    private void holdLaterDerivatives() {
        MarketTerms.Listing first = listing;
        for (MarketTerms.Listing later : terms.listings()) {
            if (later.id() > first.id() && shadow.mark(later.id()) != null) {
                listing = later;
                reopen();
                for (int account = 1; account <= terms.accounts(); account++) {
                    flow.accept(
                            limit(funded(account), account % 2 == 0 ? Side.BUY : Side.SELL, mark(), listing.minQty()));
                }
                listing = first;
                reopen();
                liquidate(holder());
            }
        }
    }

    private void askTooEarly() {
        switch (dice.between(0, 2)) {
            case 0 -> setBudget();
            case 1 -> send(limits.position(listing));
            default -> flow.accept(stop(money.account(), Side.BUY, orders.price(listing), listing.minQty()));
        }
    }

    private void operate() {
        switch (dice.weighted(14, 8, guardWeight, limitWeight, 2, 14, 2, 4)) {
            case 0 -> send(contracts.marginTerms(about("MarginTermsRequest"), listing.id()));
            case 1 -> setBudget();
            case 2 -> setGuard();
            case 3 -> send(limits.position(listing));
            case 4 -> sendRare(about("PriceConfirmationRequest").with("price", orders.price(listing)));
            case 5 -> send(about("IndexRequest").with("price", orders.price(listing)));
            case 6 -> money.repeatNextDay(asset()).forEach(flow);
            default -> send(Fields.of("ListRequest").with("list", ListKind.CLEARING));
        }
    }

    private void play() {
        if (shadow.phase(listing.id()) != TradingPhase.CONTINUOUS && dice.percent(80)) {
            reopen();
        }
        if (dice.percent(25)) {
            clearBook();
        }
        switch (dice.weighted(80, 30, 90, 30, 25, contracts.isCrowded ? 60 : 0, 15, 15, 2)) {
            case 0 -> liquidate(holder());
            case 1 -> stackReduceOnly(holder());
            case 2 -> sweepReduceOnly(holder());
            case 3 -> closeBracket();
            case 4 -> narrowBand();
            case 5 -> crowd();
            case 6 -> strain(holder());
            case 7 -> releasePegs(holder());
            default -> exhaustReduceOnly(holder());
        }
        restoreSometimes();
    }

    private void refreshPrice() {
        Long held = shadow.heldPrice(listing.id());
        if (held == null || held > Long.MAX_VALUE / 2 || dice.percent(20)) {
            send(about("IndexRequest").with("price", near(1)));
        } else {
            send(about("PriceConfirmationRequest")
                    .with("price", held + dice.between(-2, 2) * listing.tick() + dice.weighted(90, 10)));
        }
    }

    /** An account offers its position at a loss that takes the margin of its other order. */
    private void strain(int account) {
        clearBook();
        beginCall();
        for (int i = 0; i < 2; i++) {
            flow.accept(limit(funded(account), opposite(closing(account)), mark(), whole(account)));
        }
        flow.accept(money.withdrawAll(asset(), account));
        Long edge = shadow.liquidationPrice(account, listing.id());
        long ticks =
                Math.max(-1_000, Math.min(1_000, ((edge == null ? listing.tick() : edge) - mark()) / listing.tick()));
        // The worst price that passes leaves no headroom for the others.
        for (int quarters = 6; quarters >= 3; quarters--) {
            flow.accept(
                    limit(account, closing(account), mark() + ticks * quarters / 4 * listing.tick(), whole(account)));
        }
    }

    /** An account without available money offers its position many times, and the mark price passes these orders. */
    private void stackReduceOnly(int account) {
        clearBook();
        flow.accept(money.withdrawAll(asset(), account));
        for (int i = dice.between(3, 7); i > 0; i--) {
            flow.accept(limit(account, closing(account), mark(), whole(account)).flagged(Request.New.REDUCE_ONLY));
        }
        send(about("MarkRequest")
                .with("price", mark() + position(account).signum() * dice.between(1, 3) * listing.tick()));
    }

    /** Two reduce-only pegs come back from an auction together, and both could trade. */
    private void releasePegs(int account) {
        beginCall();
        Side side = closing(funded(account));
        for (int i = 0; i < 2; i++) {
            flow.accept(peg(account, side, side == Side.SELL ? PegType.BID : PegType.ASK)
                    .at(mark())
                    .flagged(Request.New.REDUCE_ONLY));
        }
        flow.accept(limit(funded(other(account)), opposite(side), mark(), part(account)));
        send(about("AuctionEndRequest"));
    }

    /** Closing orders of any kind, together more than the position, meet one aggressor or an auction. */
    private void sweepReduceOnly(int account) {
        boolean inAuction = dice.percent(20);
        if (inAuction) {
            beginCall();
        }
        Side side = closing(funded(account));
        for (int i = dice.between(2, 5); i > 0; i--) {
            flow.accept(
                    switch (dice.weighted(60, 15, 25)) {
                        case 0 -> closingOrder(account, side);
                        case 1 ->
                            new Request.Linked(
                                    List.of(linked(closingOrder(account, side)), closingOrder(account, side)));
                        default -> bracket(account, dice.percent(50) ? side : opposite(side));
                    });
        }
        int taker = funded(dice.percent(15) ? account : other(account));
        TimeInForce time = inAuction || dice.percent(40) ? TimeInForce.GTC : TimeInForce.FOK;
        long quantity = dice.percent(25)
                ? listing.maxQty()
                : Math.min(part(account), listing.maxQty() - listing.lot()) + listing.lot();
        flow.accept(order(taker, opposite(side), OrdType.LIMIT, time, quantity)
                .at(mark() + (side == Side.SELL ? 2 : -2) * listing.tick())
                .flagged(dice.percent(10) ? Request.New.REDUCE_ONLY : 0));
        if (inAuction) {
            send(about("AuctionEndRequest"));
        }
    }

    private Request.New closingOrder(int account, Side side) {
        Request.New order = switch (dice.weighted(50, 15, 20, 15)) {
            case 0 -> limit(account, side, near(2), part(account));
            case 1 ->
                limit(account, side, near(2), part(account))
                        .with(StatedTerms.NONE.with(StatedTerm.DISPLAY_QTY, listing.lot() * dice.between(1, 2)));
            case 2 ->
                peg(account, side, PegType.get((short) dice.between(1, 3))).at(near(3));
            default -> stop(account, side, near(2), part(account));
        };
        return order.flagged(dice.percent(80) ? Request.New.REDUCE_ONLY : 0);
    }

    /** A bracket's entry trades in part, and another order closes the position. */
    private void closeBracket() {
        int account = funded(money.account());
        int other = funded(other(account));
        Side side = opposite(closing(account));
        flow.accept(bracket(account, side));
        flow.accept(limit(other, opposite(side), mark(), listing.minQty()));
        long price = mark() + (side == Side.BUY ? 1 : -1) * listing.tick();
        flow.accept(limit(account, opposite(side), price, part(account)));
        flow.accept(
                order(other, side, OrdType.LIMIT, dice.percent(50) ? TimeInForce.FOK : TimeInForce.IOC, part(account))
                        .at(near(3)));
    }

    /** The mark price stays off the index for a while, and new margin terms arrive before the funding. */
    private void narrowBand() {
        send(about("IndexRequest").with("price", near(8)));
        pass(dice.between(1, 20) * ControlMaker.BEAT_NS);
        send(contracts.marginTerms(about("MarginTermsRequest"), listing.id()));
        send(about("FundingRequest"));
    }

    private void crowd() {
        for (int account = dice.between(1, 2); account <= terms.accounts(); account += 2) {
            flow.accept(limit(account, Side.BUY, listing.tick(), listing.minQty()));
        }
    }

    private void exhaustReduceOnly(int account) {
        Side side = closing(account);
        long far = side == Side.SELL ? listing.tick() : 3 * mark();
        Supplier<Request.New> stops =
                () -> stop(account, side, far, listing.minQty()).flagged(Request.New.REDUCE_ONLY);
        int before = -1;
        while (shadow.liveCount() > before) {
            before = shadow.liveCount();
            flow.accept(new Request.Linked(List.of(stops.get(), stops.get())));
        }
        flow.accept(stops.get());
        flow.accept(closingOrder(account, side));
        flow.accept(order(account, side, OrdType.MARKET, TimeInForce.IOC, part(account))
                .flagged(Request.New.REDUCE_ONLY));
        send(about("MassCancelRequest").with("accountId", account));
    }
}
