package org.tallystick.engine.randomflows;

import java.math.BigInteger;
import java.util.List;
import java.util.function.Consumer;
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

/** Makes the situations in continuous trading that versions 6 and 7 of the rules are for: slices, bands, locks, live prices and the price guard. */
final class GuardMaker extends SituationMaker {
    private static final String PRICE = "price";
    private static final String MARK = "MarkRequest";
    private static final String INDEX = "IndexRequest";
    private static final String REFERENCE = "ReferencePriceRequest";
    private static final String GUARD = "PriceGuardRequest";

    GuardMaker(
            Dice dice,
            OrderMaker orders,
            MarketTerms terms,
            ContractMaker contracts,
            ReferenceExchange shadow,
            MoneyMaker money) {
        super(dice, orders, terms, contracts, shadow, money, 500_000);
    }

    /** Adds some requests to a flow of which so many percent are made. */
    void act(int percentMade, Consumer<Request> to) {
        if (!begin(to) || shadow.rulesVersion() < 5) {
            return;
        }
        if (shadow.phase(listing.id()) != TradingPhase.CONTINUOUS) {
            reopen();
        }
        if (shadow.isStale(listing.id())) {
            send(about(MARK).with(PRICE, mark()));
        }
        if (dice.percent(60)) {
            clearBook();
        }
        Side side = dice.percent(50) ? Side.BUY : Side.SELL;
        if (shadow.rulesVersion() >= 7 && dice.percent(20)) {
            sweepToCollar(side);
        }
        switch (dice.weighted(15, 18, 8, 15, 22, 15, percentMade > 75 ? 30 : 0)) {
            case 0 -> sweepIcebergs(side);
            case 1 -> blockBand(side);
            case 2 -> repegBeyondBand(side);
            case 3 -> lockPart(holder());
            case 4 -> {
                if ("PERPETUAL".equals(contracts.contracts.get(listing.id()).text("clearingKind"))) {
                    fund();
                } else {
                    quoteBeyondBand(holder());
                }
            }
            case 5 -> keepDistance();
            default -> expireAtMark();
        }
        restoreSometimes();
    }

    /** So many ticks worse than the mark price for an order of a side. */
    private long worse(Side side, long ticks) {
        return Math.max(listing.tick(), mark() + (side == Side.BUY ? ticks : -ticks) * listing.tick());
    }

    private int anybody() {
        return funded(money.account());
    }

    private void take(Side side, long price, long quantity) {
        TimeInForce time = dice.oneOf(List.of(TimeInForce.GTC, TimeInForce.IOC, TimeInForce.FOK));
        if (dice.percent(75)) {
            flow.accept(order(anybody(), side, OrdType.LIMIT, time, quantity).at(price));
        } else {
            int account = dice.percent(50) ? holder() : anybody();
            flow.accept(order(account, side, OrdType.STOP, time, quantity)
                    .with(StatedTerms.NONE.with(StatedTerm.STOP_PRICE, mark()))
                    .flagged(Request.New.ON_MARK | (closing(account) == side ? Request.New.REDUCE_ONLY : 0)));
        }
    }

    private void sweepIcebergs(Side side) {
        for (int i = dice.between(1, 3); i > 0; i--) {
            flow.accept(limit(anybody(), opposite(side), worse(side, dice.between(0, 1)), 8 * listing.minQty())
                    .with(StatedTerms.NONE.with(StatedTerm.DISPLAY_QTY, listing.lot())));
        }
        for (int i = dice.between(1, 2); i > 0; i--) {
            take(side, worse(side, 1), dice.between(3, 10) * listing.minQty());
        }
    }

    private void setBands(int auctionPercent) {
        send(about("ProtectionRequest")
                .with(dice.percent(50) ? "dynamicBand" : "staticBand", 1)
                .with("minTicks", dice.between(1, 2))
                .with("auctionSeconds", dice.percent(auctionPercent) ? Integer.valueOf(1) : null));
    }

    /** Orders rest beyond the band, in front of one within it. */
    private void blockBand(Side side) {
        setBands(15);
        send(about(REFERENCE).with(PRICE, mark()));
        for (int i = dice.between(1, 3); i > 0; i--) {
            int account = anybody();
            Request.New far = limit(account, opposite(side), worse(side, -dice.between(2, 4)), listing.minQty());
            flow.accept(
                    dice.percent(60)
                            ? far
                            : new Request.Linked(
                                    List.of(far, stop(account, opposite(side), worse(side, -9), listing.minQty()))));
        }
        flow.accept(limit(anybody(), opposite(side), mark(), 2 * listing.minQty()));
        take(side, worse(side, dice.between(-3, 1)), dice.between(1, 3) * listing.minQty());
        if (shadow.rulesVersion() >= 7 && dice.percent(40)) {
            restoreSometimes();
            money.bustIfAny().forEach(flow);
        }
    }

    /** A market order meets orders on both sides of the collar, with or without a wider band. */
    private void sweepToCollar(Side side) {
        send(about("ProtectionRequest")
                .with("collar", 1)
                .with("dynamicBand", dice.percent(50) ? Integer.valueOf(200_000) : null)
                .with("minTicks", dice.between(1, 2)));
        send(about(REFERENCE).with(PRICE, mark()));
        for (int i = dice.between(1, 3); i > 0; i--) {
            flow.accept(limit(anybody(), opposite(side), worse(side, dice.between(0, 4)), listing.minQty()));
        }
        if (dice.percent(50)) {
            OrdType type = dice.percent(70) ? OrdType.MARKET : OrdType.MARKET_TO_LIMIT;
            flow.accept(order(anybody(), side, type, TimeInForce.DAY, 3 * listing.minQty()));
        } else if (dice.percent(50)) {
            flow.accept(order(anybody(), side, OrdType.STOP_LIMIT, TimeInForce.GTC, 3 * listing.minQty())
                    .at(worse(side, 4))
                    .with(StatedTerms.NONE.with(StatedTerm.STOP_PRICE, mark()))
                    .flagged(Request.New.ON_MARK));
        } else {
            take(side, worse(side, 4), 3 * listing.minQty());
        }
    }

    private void repegBeyondBand(Side side) {
        setBands(90);
        send(about(REFERENCE).with(PRICE, mark()));
        flow.accept(order(anybody(), side, OrdType.PEGGED, TimeInForce.GTC, listing.minQty())
                .at(worse(side, 4))
                .with(StatedTerms.NONE.with(
                        StatedTerm.PEG_TYPE, (side == Side.BUY ? PegType.ASK : PegType.BID).value())));
        flow.accept(limit(anybody(), opposite(side), worse(side, 3), listing.minQty()));
    }

    private void withdrawPart(int account) {
        BigInteger part = shadow.available(account, asset()).shiftRight(dice.between(0, 3));
        send(MoneyMaker.payment("WithdrawalRequest", asset(), account, part));
    }

    /** While the guard holds a price, an account spends its money until only the locked part is left. */
    private void lockPart(int account) {
        send(about(GUARD).with("maxJump", 100_000));
        send(about(dice.percent(50) ? MARK : INDEX).with(PRICE, dice.between(2, 4) * mark()));
        MarketTerms.Listing stale = listing;
        for (int i = dice.between(1, 4); i > 0; i--) {
            withdrawPart(funded(account));
            listing = dice.oneOf(terms.listings());
            Side side = dice.percent(70) ? Side.BUY : Side.SELL;
            long price = shadow.mark(listing.id()) == null ? orders.price(listing) : mark();
            flow.accept(limit(funded(other(account)), opposite(side), price, listing.minQty()));
            flow.accept(order(account, side, OrdType.MARKET, TimeInForce.IOC, listing.minQty()));
            flow.accept(limit(account, side, price, dice.between(1, 10) * listing.minQty()));
            listing = stale;
        }
        money.bustIfAny().forEach(flow);
        send(about(GUARD));
    }

    private void quoteBeyondBand(int account) {
        Side side = closing(account);
        send(about(INDEX).with(PRICE, mark()));
        long ticks = mark() / listing.tick() / dice.between(4, 20);
        for (int level = dice.between(1, 3); level > 0; level--) {
            flow.accept(limit(funded(other(account)), side, worse(side, ticks + level), listing.minQty()));
        }
        if (shadow.rulesVersion() >= 7) {
            quoteInAnyPhase(side, ticks);
        }
        flow.accept(money.withdrawAll(asset(), funded(account)));
        withdrawPart(account);
        flow.accept(limit(account, opposite(side), worse(side, ticks + 4), dice.between(1, 10) * listing.minQty()));
    }

    /** One position backs several reduce-only quotes, a peg joins them, and a call phase may begin. */
    private void quoteInAnyPhase(Side side, long ticks) {
        int quoter = funded(holder());
        for (int i = closing(quoter) == side ? dice.between(0, 3) : 0; i > 0; i--) {
            flow.accept(
                    limit(quoter, side, worse(side, ticks + 4), part(quoter)).flagged(Request.New.REDUCE_ONLY));
        }
        if (dice.percent(70)) {
            flow.accept(order(quoter, side, OrdType.PEGGED, TimeInForce.GTC, listing.minQty())
                    .at(worse(side, ticks + dice.between(3, 6)))
                    .with(StatedTerms.NONE
                            .with(StatedTerm.PEG_TYPE, (side == Side.BUY ? PegType.BID : PegType.ASK).value())
                            .with(StatedTerm.PEG_OFFSET, side == Side.BUY ? 1L : -1L)));
        }
        if (dice.percent(50)) {
            flow.accept(new Request.ChangePhase(listing.id(), TradingPhase.PRE_OPEN));
        }
    }

    private void setMaintenance(int ppm) {
        Fields tier = Fields.of("tiers")
                .with("fromValue", 0)
                .with("initialPpm", ppm + 50_000)
                .with("maintenancePpm", ppm);
        send(about("MarginTermsRequest").with("tiers", List.of(tier)));
    }

    /** Index prices move the mark price of scheduled funding, or a given rate meets the guard. */
    private void fund() {
        if (dice.percent(35)) {
            if (dice.percent(50)) {
                setMaintenance(dice.oneOf(List.of(1, 900, 2_000, 4_000)));
            }
            send(about(GUARD).with("maxJump", 333_333));
            send(about("FundingRequest").with("rate", dice.between(-8_000_000, 8_000_000) >> dice.between(0, 1) * 19));
            return;
        }
        send(about("FundingTermsRequest").with("fundingIntervalMs", 1_000));
        for (int i = dice.between(2, 4); i > 0; i--) {
            flow.accept(limit(anybody(), dice.percent(50) ? Side.BUY : Side.SELL, near(2), listing.minQty()));
            send(about(dice.percent(80) ? INDEX : MARK).with(PRICE, near(2)));
            restoreSometimes();
        }
    }

    private void keepDistance() {
        send(about(REFERENCE).with(PRICE, near(9)));
        for (int i = dice.between(2, 5); i > 0; i--) {
            switch (dice.weighted(55, 15, 15, 15)) {
                case 0 -> send(about(INDEX).with(PRICE, near(5)));
                case 1 -> send(about(MARK).with(PRICE, near(3)));
                case 2 -> send(about("BasisRequest").with("basisPpm", dice.between(-100_000, 100_000)));
                default -> setBands(30);
            }
            restoreSometimes();
        }
    }

    /** A computed mark leaves the anchor, and the final price is near either. */
    private void expireAtMark() {
        clearBook();
        // The band must leave the mark price some ticks.
        setMaintenance(300_000);
        send(about(MARK).with(PRICE, mark()));
        send(about(GUARD).with("maxJump", 1));
        int buyer = anybody();
        long price = worse(Side.BUY, 3);
        flow.accept(limit(buyer, Side.BUY, price, 2 * listing.minQty()));
        flow.accept(limit(funded(other(buyer)), Side.SELL, price, listing.minQty()));
        send(about(MARK));
        send(about("FinalPriceRequest").with(PRICE, worse(Side.BUY, dice.weighted(20, 60, 20))));
    }
}
