package org.tallystick.engine.randomflows;

import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.tallystick.codecs.types.ChangeKind;
import org.tallystick.codecs.types.OrdType;
import org.tallystick.codecs.types.OrderIdKind;
import org.tallystick.codecs.types.QuantityMeaning;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.TimeInForce;
import org.tallystick.codecs.types.TradingPhase;
import org.tallystick.engine.reference.Event;
import org.tallystick.engine.reference.Fields;
import org.tallystick.engine.reference.MarketTerms;
import org.tallystick.engine.reference.ReferenceExchange;
import org.tallystick.engine.reference.Request;
import org.tallystick.engine.reference.StatedTerm;
import org.tallystick.engine.reference.StatedTerms;
import org.tallystick.engine.reference.VenueAccess;

/** Makes auctions whose orders drop out, requests between the parts of an uncross, and the upgrade to version 6 or 7 of the rules. */
final class UncrossMaker extends SituationMaker {
    private static final int EXIT = Request.New.REDUCE_ONLY;

    private final int lastVersion;
    private final int upgradePercent;
    private boolean hasMark;
    private long middle;

    UncrossMaker(
            Dice dice,
            OrderMaker orders,
            MarketTerms terms,
            ContractMaker contracts,
            ReferenceExchange shadow,
            MoneyMaker money,
            int lastVersion) {
        super(dice, orders, terms, contracts, shadow, money, 300_000);
        this.lastVersion = lastVersion;
        upgradePercent = dice.between(5, lastVersion == 6 ? 40 : 70);
    }

    /** Adds some requests to a flow of which so many percent are made. */
    void act(int percentMade, Consumer<Request> to) {
        hasMark = begin(to);
        boolean upgrades = shadow.rulesVersion() < lastVersion && percentMade >= upgradePercent;
        if (shadow.rulesVersion() < (upgrades ? 4 : 6)) {
            return;
        }
        middle = hasMark ? mark() : Math.floorMod(orders.price(listing), 1_000 * listing.tick());
        middle -= middle % listing.tick();
        finishUncross();
        collectOrders();
        if (dice.percent(80)) {
            send(about("AuctionEndRequest"));
        } else {
            flow.accept(new Request.Uncross(listing.id(), dice.percent(50) ? null : Long.valueOf(price(Side.BUY))));
        }
        if (upgrades) {
            restoreSometimes();
            flow.accept(new Request.Upgrade(lastVersion));
        }
        if (hasFundedOrder() && dice.percent(40)) {
            restoreSometimes();
            send(about("HaltRequest"));
        }
        for (int i = dice.between(2, 10); i > 0 && shadow.isUncrossing(listing.id()) && shadow.liveCount() > 0; i--) {
            interfere(shadow.live(Math.max(0, shadow.liveCount() - dice.between(1, 12))));
            restoreSometimes();
        }
        finishUncross();
    }

    private boolean hasFundedOrder() {
        return IntStream.range(0, shadow.liveCount())
                .mapToObj(shadow::live)
                .anyMatch(order -> order.ordType() == OrdType.MARKET && order.price() != null);
    }

    private void finishUncross() {
        for (int i = 0; i < 12 && shadow.isUncrossing(listing.id()); i++) {
            flow.accept(new Request.Timer());
        }
    }

    /** Mostly a price that crosses those of the other side. */
    private long price(Side side) {
        return Math.max(listing.tick(), middle + (side == Side.BUY ? 1 : -1) * dice.between(-1, 3) * listing.tick());
    }

    private long quantity() {
        return dice.between(1, 6) * listing.minQty();
    }

    private Side side() {
        return dice.percent(50) ? Side.BUY : Side.SELL;
    }

    private Request.New crossing(int account, Side side) {
        Request.New order = limit(account, side, price(side), quantity());
        return switch (dice.weighted(50, 25, 12, 13)) {
            case 0 -> order;
            case 1 -> order.with(StatedTerms.NONE.with(StatedTerm.DISPLAY_QTY, listing.lot()));
            case 2 -> order.flagged(money.isDerivative(listing.id()) ? EXIT : 0);
            default ->
                order(account, side, OrdType.LIMIT, TimeInForce.GTD, quantity())
                        .at(price(side))
                        .with(StatedTerms.NONE.with(StatedTerm.EXPIRE_TIME, orders.nowNs + ControlMaker.BEAT_NS));
        };
    }

    private void collectOrders() {
        if (dice.percent(50)) {
            clearBook();
        }
        int holder = hasMark ? holder() : money.account();
        Side entry = side();
        boolean hasBracket = hasMark && dice.percent(35);
        if (hasBracket) {
            flow.accept(bracket(funded(holder), entry));
            flow.accept(limit(funded(other(holder)), opposite(entry), mark(), listing.minQty()));
        }
        flow.accept(new Request.ChangePhase(
                listing.id(), dice.percent(85) ? TradingPhase.OPENING_AUCTION : TradingPhase.CLOSING_AUCTION));
        if (hasBracket) {
            long takeProfit = mark() + (entry == Side.BUY ? 2 : -2) * listing.tick();
            flow.accept(limit(funded(other(holder)), entry, takeProfit, quantity()));
        }
        for (int i = hasBracket && dice.percent(40) ? 0 : dice.between(2, 10); i > 0; i--) {
            addOrder(funded(dice.percent(30) ? holder : money.account()), side());
        }
        if (hasMark && dice.percent(50)) {
            Side side = closing(holder);
            for (int i = dice.between(1, 4); i > 0; i--) {
                flow.accept(limit(funded(other(holder)), opposite(side), nearOrFar(side), listing.minQty()));
            }
            for (int i = dice.between(1, 3); i > 0; i--) {
                flow.accept(order(holder, side, OrdType.MARKET, TimeInForce.DAY, part(holder))
                        .flagged(EXIT));
            }
        }
        if (lastVersion >= 7 && dice.percent(60)) {
            narrowCollar();
        }
        if (dice.percent(40)) {
            flow.accept(money.withdrawAll(asset(), holder));
        }
        flow.accept(dice.percent(50) ? new Request.Timer() : new Request.AskIndicative(listing.id()));
    }

    /** Market orders of both sides get worst prices among the limits. */
    private void narrowCollar() {
        for (int i = dice.between(0, 3); i > 0; i--) {
            int account = hasMark ? holder() : funded(money.account());
            flow.accept(order(account, hasMark ? closing(account) : side(), OrdType.MARKET, TimeInForce.DAY, quantity())
                    .flagged(hasMark ? EXIT : 0));
        }
        send(about("ProtectionRequest").with("collar", 1).with("minTicks", dice.between(1, 3)));
        if (dice.percent(70)) {
            send(about("ReferencePriceRequest").with("price", price(side())));
        }
    }

    /** A price that an order of a side may be unable to pay. */
    private long nearOrFar(Side side) {
        return dice.percent(50) ? price(side) : side == Side.BUY ? 2 * middle : listing.tick();
    }

    private void addOrder(int account, Side side) {
        switch (dice.weighted(55, 22, 7, 8, 8)) {
            case 0 -> flow.accept(crossing(account, side));
            case 1 ->
                flow.accept(new Request.Linked(List.of(linked(crossing(account, side)), crossing(account, side()))));
            case 2 -> flow.accept(quote(account));
            case 3 ->
                flow.accept(order(account, side, OrdType.MARKET, TimeInForce.DAY, quantity())
                        .flagged(hasMark ? EXIT : 0));
            default -> {
                send(Fields.of("MmpRequest")
                        .with("accountId", account)
                        .with("quantityLimit", 1)
                        .with("windowMs", 250)
                        .with("freezeMs", 250));
                flow.accept(crossing(account, side).flagged(Request.New.MMP));
                flow.accept(crossing(account, side).flagged(Request.New.MMP));
            }
        }
    }

    private Request quote(int account) {
        Fields quote = about("quotes")
                .with("bidPx", middle + listing.tick())
                .with("bidQty", quantity())
                .with("askPx", middle + dice.between(2, 3) * listing.tick())
                .with("askQty", listing.minQty());
        return new Request.Command(
                VenueAccess.sessionOf(account),
                Fields.of("MassQuote")
                        .with("accountId", account)
                        .with("quoteId", 400_000 + 2 * dice.between(0, 10_000))
                        .with("flags", 0)
                        .with("quotes", List.of(quote)));
    }

    /** Tries to take an order away from the uncross. */
    private void interfere(Event.OrderState order) {
        int account = order.accountId();
        boolean isQuote = (order.flags() & Request.New.QUOTE) != 0;
        Fields owner = Fields.of("owner")
                .with("participantId", VenueAccess.sessionOf(account))
                .with("accountId", account);
        switch (dice.weighted(14, 16, 6, 6, 6, 4, 4, isQuote ? 200 : 2, 6, 8, 4, 14)) {
            case 0 -> change(ChangeKind.CANCEL, order, null);
            case 1 -> change(ChangeKind.REDUCE, order, dice.between(1, 3) * listing.lot());
            case 2 ->
                send(owner.renamed("MassCancelRequest")
                        .with("idKind", OrderIdKind.ORDER_ID)
                        .with("ids", List.of(Fields.of("ids").with("listedId", order.orderId()))));
            case 3 -> send(owner.renamed("MassCancelRequest"));
            case 4 -> flow.accept(new Request.MassCancel(order.sessionId(), account, null, null, null));
            case 5 -> {
                send(owner.renamed("KillRequest"));
                finishUncross();
                flow.accept(new Request.Timer());
                send(owner.renamed("ReleaseRequest"));
            }
            case 6 -> flow.accept(new Request.StayAway(order.sessionId()));
            case 7 -> flow.accept(quote(account));
            case 8 -> pass(ControlMaker.BEAT_NS);
            case 9 -> moveMark(account);
            case 10 -> send(about("HaltRequest"));
            default -> flow.accept(new Request.Timer());
        }
    }

    private void moveMark(int account) {
        if (hasMark && dice.percent(30)) {
            liquidate(account);
        } else if (hasMark) {
            flow.accept(money.withdrawAll(asset(), account));
            send(about("MarkRequest").with("price", near(1)));
        }
    }

    private void change(ChangeKind kind, Event.OrderState order, Long quantity) {
        flow.accept(new Request.Change(
                kind,
                order.sessionId(),
                order.accountId(),
                order.instrumentId(),
                null,
                order.orderId(),
                null,
                null,
                quantity,
                null,
                QuantityMeaning.OPEN,
                null,
                "",
                ""));
    }
}
