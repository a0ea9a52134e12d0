package org.tallystick.engine.randomflows;

import java.math.BigInteger;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.tallystick.codecs.types.ListKind;
import org.tallystick.codecs.types.OrdType;
import org.tallystick.codecs.types.PayoutSource;
import org.tallystick.codecs.types.PegType;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.TimeInForce;
import org.tallystick.codecs.types.TradingPhase;
import org.tallystick.engine.reference.Fields;
import org.tallystick.engine.reference.MarketTerms;
import org.tallystick.engine.reference.ReferenceExchange;
import org.tallystick.engine.reference.Request;
import org.tallystick.engine.reference.StatedLink;
import org.tallystick.engine.reference.StatedTerm;
import org.tallystick.engine.reference.StatedTerms;
import org.tallystick.engine.reference.VenueAccess;

/**
 * Makes the commands that version 4 of the rules has added, the upgrade to it, and the situations that its rules are for. Each
 * request is sent before the next is made, so that it can build on what happened.
 */
final class SolvencyMaker {
    private final Dice dice;
    private final OrderMaker orders;
    private final MarketTerms terms;
    private final ContractMaker contracts;
    private final ReferenceExchange shadow;
    private final MoneyMaker money;
    private final LimitMaker limits;
    private final int upgradePercent;
    private final int guardWeight;
    private final int limitWeight;

    /** Above the names of all other orders. */
    private long lastName = 1_000;

    private Consumer<Request> flow;
    private MarketTerms.Listing listing;
    private int traderSession;

    SolvencyMaker(
            Dice dice,
            OrderMaker orders,
            MarketTerms terms,
            ContractMaker contracts,
            ReferenceExchange shadow,
            MoneyMaker money) {
        this.dice = dice;
        this.orders = orders;
        this.terms = terms;
        this.contracts = contracts;
        this.shadow = shadow;
        this.money = money;
        limits = new LimitMaker(dice, orders, terms);
        upgradePercent = dice.between(20, 70);
        guardWeight = dice.percent(35) ? 12 : 0;
        limitWeight = dice.percent(35) ? 15 : 0;
    }

    /** Adds some requests to a flow of which so many percent are made. */
    void act(int percentMade, Consumer<Request> to) {
        flow = to;
        traderSession = dice.percent(30) ? VenueAccess.SESSIONS : VenueAccess.TRADER;
        List<MarketTerms.Listing> derivatives = terms.listings().stream()
                .filter(each -> money.isDerivative(each.id()))
                .toList();
        listing = dice.oneOf(derivatives.isEmpty() || dice.percent(10) ? terms.listings() : derivatives);
        boolean hasMark = shadow.mark(listing.id()) != null && mark() < Long.MAX_VALUE / 4;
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
        flow.accept(new Request.Upgrade(4));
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

    private void reopen() {
        beginCall();
        send(about("AuctionEndRequest"));
    }

    private void askTooEarly() {
        switch (dice.between(0, 2)) {
            case 0 -> setBudget();
            case 1 -> send(limits.position(listing));
            default -> flow.accept(stop(money.account(), Side.BUY, orders.price(listing), listing.minQty()));
        }
    }

    private void restoreSometimes() {
        if (dice.percent(25)) {
            flow.accept(new Request.Restore(dice.next()));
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

    private void setGuard() {
        List<Integer> jumps = List.of(1, 25_000, 100_000, 333_333, 1_000_000);
        sendRare(about("PriceGuardRequest").with("maxJump", dice.percent(20) ? null : dice.oneOf(jumps)));
    }

    /** A rare command comes more often from somebody who may not give it. */
    private void sendRare(Fields command) {
        flow.accept(new Request.Command(dice.percent(8) ? traderSession : VenueAccess.OPERATOR, command));
    }

    private void setBudget() {
        send(about("LiquidationBudgetRequest")
                .with(
                        "amount",
                        dice.percent(15)
                                ? dice.oneOf(List.of(-1L, 0L, Long.MAX_VALUE))
                                : money.amount(asset()).shiftRight(dice.between(0, 6))));
    }

    /** The mark price reaches or passes a liquidation price, and the liquidation order may find a match there. */
    private void liquidate(int account) {
        flow.accept(money.withdrawAll(asset(), account));
        Long price = shadow.liquidationPrice(account, listing.id());
        if (price == null || price > Long.MAX_VALUE / 4) {
            return;
        }
        long worse = -position(account).signum() * listing.tick();
        if (dice.percent(60)) {
            if (shadow.rulesVersion() >= 4 && dice.percent(50)) {
                setBudget();
                send(Fields.of("InsuranceRequest").with("instrumentId", asset()).with("amount", money.amount(asset())));
            }
            flow.accept(limit(
                    funded(other(account)),
                    opposite(closing(account)),
                    price + dice.between(0, 12) * worse,
                    part(account)));
        }
        send(about("MarkRequest").with("price", price + dice.weighted(70, 10, 10, 10) * worse));
        if (dice.percent(25)) {
            send(about("PayoutRequest").with("source", PayoutSource.POOL).with("amount", money.amount(asset())));
        }
    }

    private void clearBook() {
        send(about("MassCancelRequest").with("allParticipants", 1));
    }

    private void beginCall() {
        flow.accept(new Request.ChangePhase(listing.id(), TradingPhase.OPENING_AUCTION));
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

    private Request.New linked(Request.New first) {
        return first.with(first.terms()
                .with(StatedTerm.CONTINGENCY_TYPE, dice.percent(50) ? null : StatedLink.ONE_REDUCES_OTHER.value()));
    }

    /** Its entry is at the mark price, and its legs are reduce-only. */
    private Request bracket(int account, Side side) {
        long profit = (side == Side.BUY ? 1 : -1) * listing.tick();
        long quantity = dice.between(1, 4) * listing.minQty();
        return new Request.Linked(List.of(
                linked(limit(account, side, mark(), quantity)),
                limit(account, opposite(side), mark() + dice.between(1, 2) * profit, quantity)
                        .flagged(Request.New.REDUCE_ONLY),
                stop(account, opposite(side), mark() - dice.between(1, 3) * profit, quantity)
                        .flagged(Request.New.REDUCE_ONLY)));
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

    /** Mostly an account with a position. */
    private int holder() {
        if (money.holders(listing).isEmpty() || dice.percent(20)) {
            int buyer = funded(money.account());
            long quantity = orders.quantity(listing);
            flow.accept(limit(buyer, Side.BUY, mark(), quantity));
            flow.accept(limit(funded(other(buyer)), Side.SELL, mark(), quantity));
        }
        return money.holders(listing).isEmpty() ? money.account() : dice.oneOf(money.holders(listing));
    }

    private int funded(int account) {
        BigInteger amount = money.amount(asset());
        if (shadow.available(account, asset()).compareTo(amount) < 0) {
            send(MoneyMaker.payment("DepositRequest", asset(), account, amount));
        }
        return account;
    }

    private int other(int account) {
        return (account + dice.between(0, terms.accounts() - 2)) % terms.accounts() + 1;
    }

    private BigInteger position(int account) {
        return shadow.position(account, listing.id());
    }

    private long whole(int account) {
        return Math.max(
                listing.minQty(),
                position(account)
                        .abs()
                        .min(BigInteger.valueOf(listing.maxQty()))
                        .longValue());
    }

    /** The whole position, or some of it. */
    private long part(int account) {
        long whole = whole(account);
        return dice.percent(50)
                ? whole
                : dice.between(listing.minQty() / listing.lot(), whole / listing.lot()) * listing.lot();
    }

    private Side closing(int account) {
        return position(account).signum() > 0 ? Side.SELL : Side.BUY;
    }

    private static Side opposite(Side side) {
        return side == Side.BUY ? Side.SELL : Side.BUY;
    }

    private Request.New limit(int account, Side side, long price, long quantity) {
        return order(account, side, OrdType.LIMIT, TimeInForce.GTC, quantity).at(price);
    }

    private Request.New peg(int account, Side side, PegType type) {
        return order(account, side, OrdType.PEGGED, TimeInForce.GTC, part(account))
                .with(StatedTerms.NONE.with(StatedTerm.PEG_TYPE, type.value()));
    }

    private Request.New stop(int account, Side side, long price, long quantity) {
        return order(account, side, OrdType.STOP, TimeInForce.DAY, quantity)
                .with(StatedTerms.NONE.with(StatedTerm.STOP_PRICE, price))
                .flagged(dice.percent(50) ? Request.New.ON_MARK : 0);
    }

    private Request.New order(int account, Side side, OrdType type, TimeInForce time, long quantity) {
        int session = VenueAccess.sessionOf(account);
        lastName++;
        return new Request.New(
                session == VenueAccess.TRADER ? traderSession : session,
                account,
                listing.id(),
                lastName,
                side,
                type,
                time,
                null,
                quantity,
                0,
                StatedTerms.NONE);
    }

    /** A timed mark price may move it at any request. Prices are made from it, so it leaves headroom above. */
    private long mark() {
        return Math.min(shadow.mark(listing.id()), Long.MAX_VALUE / 4);
    }

    private long near(int ticks) {
        return mark() + dice.between(-ticks, ticks) * listing.tick();
    }

    private int asset() {
        return money.isDerivative(listing.id())
                ? contracts.contracts.get(listing.id()).id("quoteAssetId")
                : contracts.asset(0);
    }

    private Fields about(String message) {
        return money.about(message, listing);
    }

    private void send(Fields command) {
        flow.accept(money.sent(command));
    }

    private void pass(long timeNs) {
        orders.nowNs += timeNs;
        flow.accept(new Request.Wait(orders.nowNs));
    }
}
