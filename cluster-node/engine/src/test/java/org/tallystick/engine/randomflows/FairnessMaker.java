package org.tallystick.engine.randomflows;

import java.math.BigInteger;
import java.util.List;
import java.util.function.Consumer;
import org.tallystick.codecs.types.ChangeKind;
import org.tallystick.codecs.types.ListKind;
import org.tallystick.codecs.types.OrdType;
import org.tallystick.codecs.types.QuantityMeaning;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.TimeInForce;
import org.tallystick.codecs.types.TradingPhase;
import org.tallystick.codecs.types.TrailUnit;
import org.tallystick.engine.reference.Fields;
import org.tallystick.engine.reference.MarketTerms;
import org.tallystick.engine.reference.ReferenceExchange;
import org.tallystick.engine.reference.Request;
import org.tallystick.engine.reference.StatedTerm;
import org.tallystick.engine.reference.StatedTerms;

/** Makes the commands that version 5 of the rules has added, the upgrade to it from version 4, and the situations that its rules are for. */
final class FairnessMaker extends SituationMaker {
    private static final String PRICE = "price";
    private static final String MARK = "MarkRequest";
    private static final String INDEX = "IndexRequest";
    private static final int EXIT = Request.New.REDUCE_ONLY;

    private final int upgradePercent;

    FairnessMaker(
            Dice dice,
            OrderMaker orders,
            MarketTerms terms,
            ContractMaker contracts,
            ReferenceExchange shadow,
            MoneyMaker money) {
        super(dice, orders, terms, contracts, shadow, money, 100_000);
        upgradePercent = dice.between(5, 50);
    }

    /** Adds some requests to a flow of which so many percent are made. */
    void act(int percentMade, Consumer<Request> to) {
        boolean hasMark = begin(to);
        if (shadow.rulesVersion() == 4 && percentMade >= upgradePercent) {
            restoreSometimes();
            flow.accept(new Request.Upgrade(5));
            restoreSometimes();
        } else if (dice.percent(shadow.rulesVersion() < 5 ? 5 : 30)) {
            sendRare(settlementTerms());
        } else if (shadow.rulesVersion() >= 5 && hasMark) {
            play(percentMade > 75);
        } else if (shadow.rulesVersion() >= 5 && !money.isDerivative(listing.id()) && dice.percent(25)) {
            stopIntoAuction();
        }
    }

    private Integer sometimes(int percent, Integer... values) {
        return dice.percent(percent) ? dice.oneOf(List.of(values)) : null;
    }

    private Fields settlementTerms() {
        return switch (dice.between(0, 2)) {
            case 0 ->
                about("LiquidationFeeRequest")
                        .with("liquidationFeePpm", sometimes(80, -1, 0, 0, 1, 777, 10_000, 60_000, 1_000_000));
            case 1 ->
                about("FundingTermsRequest")
                        .with("fundingPeriodMs", sometimes(70, 0, 999, 1_000, 2_500, 7_000, Integer.MAX_VALUE))
                        .with("fundingIntervalMs", sometimes(70, 0, 999, 1_000, 1_000, 1_750, 60_000));
            default ->
                about("BasisRequest")
                        .with(
                                "basisPpm",
                                dice.oneOf(List.of(0, 33_333, 100_000, 100_001, 500_000)) * dice.oneOf(List.of(1, -1)))
                        .with("maxBasisPpm", sometimes(40, -1, 0, 500_000, 500_000, 500_001));
        };
    }

    private void play(boolean isNearEnd) {
        if (shadow.phase(listing.id()) != TradingPhase.CONTINUOUS && dice.percent(85)) {
            reopen();
        }
        if (shadow.isStale(listing.id()) && dice.percent(80)) {
            send(about(MARK).with(PRICE, mark()));
        }
        if (dice.percent(50)) {
            clearBook();
        }
        switch (dice.weighted(12, 10, 10, isNearEnd ? 12 : 3, 22, 8, 8, 22, 2)) {
            case 0 -> leaveIndex();
            case 1 -> gap(holder());
            case 2 -> lock(holder());
            case 3 -> mistype(isNearEnd);
            case 4 -> stopAtBand(holder());
            case 5 -> closeInAuction(holder());
            case 6 -> stopBeforeEntry(funded(money.account()));
            case 7 -> liquidateProtected(holder());
            default -> stopIntoAuction();
        }
        restoreSometimes();
        if (dice.percent(8)) {
            send(about("AmendRequest")
                    .with(
                            "tickSize",
                            listing.tick() % 2 == 0 && dice.percent(50) ? listing.tick() / 2 : 2 * listing.tick()));
        }
    }

    /** So many ticks worse than the mark price for an order of a side. */
    private long worse(Side side, long ticks) {
        return Math.max(listing.tick(), mark() + (side == Side.BUY ? ticks : -ticks) * listing.tick());
    }

    /** A perpetual pays for its premium on schedule. A future is quoted away from its anchor, and a holder tries to withdraw. */
    private void leaveIndex() {
        int account = holder();
        if ("PERPETUAL".equals(contracts.contracts.get(listing.id()).text("clearingKind"))) {
            send(about("FundingTermsRequest")
                    .with("fundingPeriodMs", sometimes(80, 1_000, 3_000))
                    .with("fundingIntervalMs", dice.between(4, 8) * 250));
            send(about(INDEX).with(PRICE, near(5)));
            send(about(MARK).with(PRICE, near(5)));
            pass(dice.between(1, 12) * ControlMaker.BEAT_NS);
            if (dice.percent(70)) {
                flow.accept(new Request.Timer());
            }
        } else {
            send(about("BasisRequest").with("basisPpm", dice.between(-100_000, 100_000)));
            send(about(INDEX).with(PRICE, near(1)));
            flow.accept(limit(
                    funded(other(account)),
                    closing(account),
                    worse(closing(account), dice.between(1, 20)),
                    listing.minQty()));
            flow.accept(money.withdrawAll(asset(), funded(account)));
        }
        send(Fields.of("ListRequest").with("list", ListKind.CLEARING));
    }

    private void inEachDerivative(Runnable step) {
        MarketTerms.Listing chosen = listing;
        for (MarketTerms.Listing each : terms.listings()) {
            if (shadow.mark(each.id()) != null) {
                listing = each;
                step.run();
            }
        }
        listing = chosen;
    }

    private void open(int account, Side side, long quantity) {
        flow.accept(limit(funded(other(account)), opposite(side), mark(), quantity));
        flow.accept(limit(funded(account), side, mark(), quantity));
    }

    private void bidElsewhere(int account) {
        for (MarketTerms.Listing each : terms.listings()) {
            if (each.id() != listing.id()) {
                flow.accept(money.limit(account, each, Side.BUY, each.tick(), each.minQty()));
            }
        }
    }

    /** Mark prices pass an account's bankruptcy price, and come back. What else it has keeps its debt alive. */
    private void gap(int account) {
        inEachDerivative(() -> open(account, opposite(closing(account)), listing.minQty()));
        bidElsewhere(account);
        flow.accept(money.withdrawAll(asset(), account));
        inEachDerivative(() -> {
            if (dice.percent(75)) {
                long before = mark();
                send(about(MARK).with(PRICE, closing(account) == Side.SELL ? listing.tick() : 3 * before));
                send(about(MARK).with(PRICE, before));
            }
        });
        send(Fields.of("ListRequest").with("list", ListKind.BALANCES));
        restoreSometimes();
        money.bustIfAny().forEach(flow);
    }

    private void holdPrice(String command) {
        send(about("PriceGuardRequest").with("maxJump", 333_333));
        send(about(command).with(PRICE, 3 * mark()));
    }

    private void clearGuard() {
        send(about("PriceGuardRequest"));
        send(about(MARK).with(PRICE, mark()));
    }

    /** While the guard holds a price, an account tries each way to move its money. */
    private void lock(int account) {
        open(account, dice.percent(50) ? Side.BUY : Side.SELL, dice.between(1, 10) * listing.minQty());
        if (dice.percent(50)) {
            flow.accept(money.withdrawAll(asset(), account));
        }
        Side side = closing(account);
        flow.accept(limit(funded(other(account)), opposite(side), worse(side, dice.between(1, 4)), listing.minQty()));
        holdPrice(dice.percent(50) ? MARK : INDEX);
        restoreSometimes();
        money.bustIfAny().forEach(flow);
        send(MoneyMaker.payment(
                        dice.percent(50) ? "WithdrawalRequest" : "TransferRequest", asset(), account, BigInteger.ONE)
                .with("toAccountId", account > 2 ? account - 2 : account + 2));
        bidElsewhere(account);
        flow.accept(order(account, side, OrdType.MARKET, TimeInForce.IOC, listing.lot())
                .flagged(EXIT));
        flow.accept(limit(account, side, worse(side, dice.between(1, mark() / listing.tick())), listing.lot())
                .flagged(EXIT));
        if (dice.percent(75)) {
            clearGuard();
        }
    }

    /** A final price and a funding rate meet the guard. */
    private void mistype(boolean mayExpire) {
        holdPrice(dice.percent(50) ? "FinalPriceRequest" : "DelistRequest");
        if (shadow.mark(listing.id()) == null) {
            return;
        }
        restoreSometimes();
        send(about("FundingRequest").with("rate", dice.between(-400_000_000, 400_000_000)));
        if (mayExpire) {
            send(about("PriceConfirmationRequest").with(PRICE, 3 * mark() + dice.weighted(70, 30)));
        } else {
            clearGuard();
        }
    }

    private void setBands(int ticks, int auctionPercent) {
        send(about("ProtectionRequest")
                .with(dice.percent(50) ? "dynamicBand" : "staticBand", 1)
                .with("minTicks", ticks)
                .with("auctionSeconds", sometimes(auctionPercent, 1)));
    }

    private Request.New stopLoss(int account, Side side, int ticks, long quantity) {
        StatedTerms trigger = StatedTerms.NONE.with(StatedTerm.STOP_PRICE, worse(side, ticks));
        Request.New stop = switch (dice.weighted(55, 25, 20)) {
            case 0 -> stop(account, side, worse(side, ticks), quantity);
            case 1 ->
                order(account, side, OrdType.STOP_LIMIT, TimeInForce.GTC, quantity)
                        .with(trigger)
                        .at(worse(side, ticks + dice.between(0, 6)));
            default ->
                order(account, side, OrdType.TRAILING_STOP, TimeInForce.GTC, quantity)
                        .with(StatedTerms.NONE
                                .with(StatedTerm.TRAIL_UNIT, TrailUnit.TICKS.value())
                                .with(StatedTerm.TRAIL_OFFSET, ticks));
        };
        return stop.flagged(EXIT);
    }

    /** Stop-losses are triggered with too little inside the bands. Then the bands, the book or the stops change. */
    private void stopAtBand(int account) {
        Side side = closing(funded(account));
        int other = funded(other(account));
        setBands(1, 45);
        send(about(dice.percent(50) ? MARK : INDEX).with(PRICE, mark()));
        Request.New stop = stopLoss(account, side, 1, whole(account));
        flow.accept(stop);
        if (dice.percent(40)) {
            flow.accept(stopLoss(account, side, 1, part(account)));
        }
        if (dice.percent(80)) {
            flow.accept(limit(
                    other, opposite(side), worse(side, dice.percent(70) ? dice.between(3, 5) : 100), part(account)));
        }
        if (dice.percent(35)) {
            flow.accept(money.withdrawAll(asset(), account));
        }
        flow.accept(limit(other, opposite(side), worse(side, 1), listing.minQty()));
        flow.accept(limit(funded(other(other)), side, worse(side, 1), listing.minQty()));
        send(about(MARK).with(PRICE, worse(side, 1)));
        restoreSometimes();
        if (shadow.phase(listing.id()) != TradingPhase.CONTINUOUS && dice.percent(80)) {
            if (dice.percent(60)) {
                flow.accept(money.withdrawAll(asset(), account));
            }
            send(about("AuctionEndRequest"));
        }
        switch (dice.between(0, 4)) {
            case 0 -> send(about("ProtectionRequest"));
            case 1 -> send(about("ReferencePriceRequest").with(PRICE, worse(side, 3)));
            case 2 -> send(about(INDEX).with(PRICE, worse(side, 2)));
            case 3 -> flow.accept(limit(other, opposite(side), near(1), part(account)));
            default ->
                flow.accept(new Request.Change(
                        ChangeKind.REPLACE,
                        stop.sessionId(),
                        account,
                        listing.id(),
                        stop.clOrdId(),
                        null,
                        null,
                        null,
                        null,
                        null,
                        QuantityMeaning.OPEN,
                        near(3),
                        "",
                        ""));
        }
    }

    /** A stop that opens a position, or buys spot, starts an auction. Its money may be gone by the uncross. */
    private void stopIntoAuction() {
        int account = funded(money.account());
        long price = orders.price(listing);
        clearBook();
        setBands(1, 100);
        send(about("ReferencePriceRequest").with(PRICE, price));
        // An overflow makes a bad price, which is welcome, but not the wire's value for none.
        long offer = Math.max(-Long.MAX_VALUE, price + 2 * listing.tick());
        flow.accept(limit(funded(other(account)), Side.SELL, offer, orders.quantity(listing)));
        flow.accept(order(account, Side.BUY, OrdType.STOP, TimeInForce.GTC, 2 * listing.minQty())
                .with(StatedTerms.NONE.with(StatedTerm.STOP_PRICE, listing.tick())));
        if (dice.percent(40)) {
            flow.accept(money.withdrawAll(asset(), account));
        }
        restoreSometimes();
        send(about("AuctionEndRequest"));
    }

    /** Market orders close positions in an auction, which the first of them may start. */
    private void closeInAuction(int account) {
        if (dice.percent(50)) {
            beginCall();
        } else {
            setBands(1, 100);
        }
        Side side = closing(account);
        flow.accept(limit(funded(other(account)), opposite(side), worse(side, dice.between(0, 15)), part(account)));
        for (int each : List.of(account, holder())) {
            flow.accept(order(
                            each,
                            closing(each),
                            OrdType.MARKET,
                            dice.percent(80) ? TimeInForce.DAY : TimeInForce.AT_THE_OPENING,
                            part(each))
                    .flagged(EXIT));
        }
        if (dice.percent(30)) {
            liquidate(account);
        } else {
            flow.accept(money.withdrawAll(asset(), account));
        }
        restoreSometimes();
        send(about("AuctionEndRequest"));
    }

    private void stopBeforeEntry(int account) {
        Side side = dice.percent(50) ? Side.BUY : Side.SELL;
        flow.accept(limit(account, side, mark(), 3 * listing.minQty()));
        flow.accept(stopLoss(account, opposite(side), 2, dice.between(2, 5) * listing.minQty()));
        restoreSometimes();
        flow.accept(limit(funded(other(account)), opposite(side), mark(), listing.minQty()));
    }

    /** Holders have take-profits and distant stop-losses. One or two are liquidated into a ladder of small orders. */
    private void liquidateProtected(int account) {
        Side side = closing(account);
        int maker = other(account);
        for (int each : List.of(other(maker), account)) {
            long quantity = dice.between(2, 8) * listing.minQty();
            flow.accept(limit(funded(maker), side, mark(), quantity));
            flow.accept(limit(funded(each), opposite(side), mark(), quantity));
            flow.accept(money.withdrawAll(asset(), each));
        }
        for (int each : money.holders(listing)) {
            if (dice.percent(60)) {
                flow.accept(new Request.Linked(List.of(
                        linked(limit(each, closing(each), worse(closing(each), -dice.between(1, 60)), whole(each))
                                .flagged(EXIT)),
                        stopLoss(each, closing(each), dice.between(1, 100), whole(each)))));
            }
        }
        Long edge = shadow.liquidationPrice(account, listing.id());
        if (edge == null || edge > Long.MAX_VALUE / 8) {
            return;
        }
        if (dice.percent(25)) {
            setBands(dice.between(1, 4), 50);
        }
        long before = mark();
        long ticks = Math.abs(edge - before) / listing.tick() + dice.between(0, 1);
        long first = dice.between(0, ticks + 1);
        long gap = dice.between(1, 1 + ticks / 2);
        for (int level = dice.between(-1, 4); level >= 0; level--) {
            flow.accept(limit(funded(maker), opposite(side), worse(side, first + level * gap), listing.minQty()));
        }
        send(about(MARK).with(PRICE, worse(side, ticks)));
        if (dice.percent(50)) {
            send(about(MARK).with(PRICE, before));
        }
    }
}
