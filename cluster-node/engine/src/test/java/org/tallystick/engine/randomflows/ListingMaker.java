package org.tallystick.engine.randomflows;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.tallystick.codecs.types.CapacityKind;
import org.tallystick.codecs.types.ListKind;
import org.tallystick.codecs.types.OrdType;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.TimeInForce;
import org.tallystick.codecs.types.TradingPhase;
import org.tallystick.engine.reference.Fields;
import org.tallystick.engine.reference.MarketTerms;
import org.tallystick.engine.reference.ReferenceExchange;
import org.tallystick.engine.reference.Request;
import org.tallystick.engine.reference.StatedTerms;
import org.tallystick.engine.reference.VenueAccess;

/** Amends, renames, delists and relists the instruments of one flow. It keeps the listings and contracts of the other makers up to date. */
final class ListingMaker {
    private static final String INSTRUMENT = "instrumentId";
    private static final String SYMBOL = "symbol";
    private static final String TICK = "tickSize";
    private static final String LOT = "lotSize";
    private static final String AMEND = "AmendRequest";
    private static final List<String> SYMBOLS = List.of("I1", "I2", "I3", "X", "Y", "M0");

    private final ChangeScript script;
    private final Dice dice;
    private final ReferenceExchange shadow;
    private final OrderMaker orders;
    private final List<MarketTerms.Listing> listings;
    private final ContractMaker contracts;
    private final MoneyMaker money;
    private int lastId;

    ListingMaker(
            ChangeScript script,
            OrderMaker orders,
            List<MarketTerms.Listing> listings,
            ContractMaker contracts,
            MoneyMaker money) {
        this.script = script;
        this.orders = orders;
        this.listings = listings;
        this.contracts = contracts;
        this.money = money;
        dice = script.dice();
        shadow = script.shadow();
        lastId = dice.percent(3) ? 70_000 : 2 * MarketTerms.MAX_INSTRUMENTS;
    }

    void act() {
        MarketTerms.Listing listing = dice.oneOf(listings);
        switch (dice.weighted(55, 12, 8, 12, money.isDerivative(listing.id()) ? 10 : 0, 4)) {
            case 0 -> amend(listing);
            case 1 -> raiseFee(listing);
            case 2 -> script.change(money.about("RenameRequest", listing).with("newSymbol", dice.oneOf(SYMBOLS)));
            case 3 -> delist(listing);
            case 4 -> expireSeries(listing);
            default -> mistype(listing);
        }
    }

    /** Takes over amended sizes, and gives each delisted instrument a successor. */
    void follow() {
        // A successor may take the symbol or the slot of another that has expired.
        do {
            followEach();
        } while (listings.stream().anyMatch(each -> shadow.phase(each.id()) == null));
    }

    private void followEach() {
        for (int i = 0; i < listings.size(); i++) {
            MarketTerms.Listing old = listings.get(i);
            MarketTerms.Listing next = shadow.listing(shadow.phase(old.id()) == null ? relist(old) : old.id());
            if (!next.equals(old)) {
                listings.set(i, next);
                orders.firstTicks.put(next.id(), orders.firstTicks.getOrDefault(old.id(), old.tick()));
                Fields contract = contracts.contracts.remove(old.id());
                if (contract != null) {
                    Map<String, Object> values = new TreeMap<>(contract.values());
                    values.putAll(next.in(AMEND).values());
                    contracts.contracts.put(next.id(), new Fields(contract.message(), values));
                }
            }
        }
    }

    private void amend(MarketTerms.Listing listing) {
        long lot = dice.percent(40) ? resized(listing.lot()) : listing.lot();
        Fields command = money.about(AMEND, listing)
                .with(TICK, dice.percent(55) ? resized(listing.tick()) : null)
                .with(LOT, lot == listing.lot() ? null : lot)
                .with("minQty", dice.percent(12) ? dice.between(0, 2) * lot : null)
                .with(
                        "maxQty",
                        dice.percent(lot > listing.lot() ? 70 : 15)
                                ? dice.between(2, 25) * lot + dice.weighted(95, 5)
                                : null)
                .with("description", dice.percent(15) ? "Name " + dice.between(1, 9) : null);
        if (dice.percent(25)) {
            int taker = dice.between(0, 60_000);
            command = command.with("takerFeePpm", dice.percent(85) ? taker : null)
                    .with("makerFeePpm", dice.percent(70) ? dice.between(-taker, taker) : null);
        }
        if (dice.percent(15)) {
            meetInAuction(listing, command);
        } else {
            changeAmidWork(listing, command);
        }
        if (dice.percent(30)) {
            money.bustIfAny().forEach(script::ask);
        }
    }

    private long resized(long size) {
        long other = switch (dice.weighted(35, 10, 30, 10, 10, 3)) {
            case 0 -> 2 * size;
            case 1 -> 3 * size;
            case 2 -> size % 3 == 0 ? size / 3 : (size + 1) / 2;
            case 3 -> size + (size + 1) / 2;
            case 4 -> Math.max(1, size / 5);
            default -> dice.between(-1, 0);
        };
        return Math.min(other, 10_000);
    }

    /** Market orders need the last trade price, which may be off the new tick. */
    private void meetInAuction(MarketTerms.Listing listing, Fields command) {
        script.ask(new Request.ChangePhase(listing.id(), TradingPhase.OPENING_AUCTION));
        for (Side side : List.of(Side.BUY, Side.SELL)) {
            script.ask(order(money.account(), listing, side, null));
        }
        script.change(command);
        script.operate(money.about("AuctionEndRequest", listing));
    }

    private Request.New order(int account, MarketTerms.Listing listing, Side side, Long price) {
        return new Request.New(
                VenueAccess.sessionOf(account),
                account,
                listing.id(),
                orders.name(),
                side,
                price == null ? OrdType.MARKET : OrdType.LIMIT,
                TimeInForce.DAY,
                price,
                listing.minQty(),
                0,
                StatedTerms.NONE);
    }

    /** The command may meet an expiry of day orders, a mass cancel, an alert, or whatever has become due. */
    private void changeAmidWork(MarketTerms.Listing listing, Fields command) {
        int account = money.account();
        switch (dice.weighted(12, 12, 20, 56)) {
            case 0 -> script.ask(new Request.ChangePhase(listing.id(), TradingPhase.CLOSED));
            case 1 -> {
                script.ask(
                        new Request.MassCancel(VenueAccess.sessionOf(account), account, null, listing.id(), Side.BUY));
                script.operate(money.about("MassCancelRequest", listing).with("side", Side.SELL));
            }
            case 2 -> {
                orders.nowNs += dice.between(1, 25) * ControlMaker.BEAT_NS;
                script.ask(new Request.Wait(orders.nowNs));
            }
            default -> script.ask(orders.alert(account, listing));
        }
        script.change(command);
        if (shadow.phase(listing.id()) == TradingPhase.CLOSED) {
            script.ask(new Request.Timer());
            script.ask(new Request.ChangePhase(listing.id(), TradingPhase.CONTINUOUS));
        }
    }

    /** An account with single and linked buys has no money for a higher fee. */
    private void raiseFee(MarketTerms.Listing listing) {
        if (contracts.contracts.containsKey(listing.id()) && !money.isDerivative(listing.id())) {
            int account = money.account();
            int asset = contracts.contracts.get(listing.id()).id("quoteAssetId");
            script.operate(MoneyMaker.payment("DepositRequest", asset, account, money.amount(asset)));
            for (int i = dice.between(2, 4); i > 0; i--) {
                Request.New buy = order(account, listing, Side.BUY, dice.between(1, 5) * listing.tick());
                script.ask(
                        dice.percent(50)
                                ? buy
                                : new Request.Linked(List.of(buy, order(account, listing, Side.BUY, listing.tick()))));
            }
            script.ask(money.withdrawAll(asset, account));
        }
        script.change(money.about(AMEND, listing).with("takerFeePpm", dice.oneOf(List.of(50_000, 400_000, 1_000_000))));
    }

    /** An absurd size, and its correction. */
    private void mistype(MarketTerms.Listing listing) {
        long size = dice.oneOf(List.of(1_000_000L, 1L << 40, Long.MAX_VALUE / 3));
        Fields command = Fields.of(AMEND).with(INSTRUMENT, listing.id());
        script.change(
                dice.percent(70)
                        ? command.with(TICK, size)
                        : command.with(LOT, size).with("maxQty", size));
        script.operate(listing.in(AMEND));
    }

    private void delist(MarketTerms.Listing listing) {
        changeAmidWork(
                listing,
                money.about("DelistRequest", listing)
                        .with(
                                "price",
                                dice.percent(money.isDerivative(listing.id()) ? 60 : 20)
                                        ? orders.price(listing)
                                        : null));
        script.list(dice.oneOf(List.of(ListKind.LIMITS, ListKind.DIRECTORY, ListKind.BALANCES)));
    }

    private int relist(MarketTerms.Listing old) {
        Fields definition = contracts.contracts.getOrDefault(
                old.id(),
                old.in("InstrumentDefinition")
                        .with("kind", old.kind())
                        .with("priceDecimals", 0)
                        .with("qtyDecimals", 0));
        if (dice.percent(25)) {
            script.operate(definition.with(SYMBOL, "RETIRED"));
        }
        int id = list(definition, dice.oneOf(SYMBOLS));
        script.ask(new Request.ChangePhase(id, TradingPhase.CONTINUOUS));
        if (money.isDerivative(old.id()) && dice.percent(90)) {
            script.operate(Fields.of("MarkRequest").with(INSTRUMENT, id).with("price", orders.price(old)));
        }
        return id;
    }

    private int list(Fields definition, String symbol) {
        lastId += dice.between(1, 2);
        while (!script.operate(definition.with(INSTRUMENT, lastId).with(SYMBOL, symbol))) {
            script.makeRoom(CapacityKind.INSTRUMENTS);
            if (script.operate(definition.with(INSTRUMENT, lastId).with(SYMBOL, "S" + lastId))) {
                break;
            }
            // An asset has taken the id.
            lastId++;
        }
        return lastId;
    }

    /** Derivatives that never trade end in another order than that of their ids, and may then meet the capacity limit. */
    private void expireSeries(MarketTerms.Listing model) {
        List<Integer> series = new ArrayList<>();
        boolean isLong = dice.percent(8);
        for (int i = isLong ? 34 : dice.between(1, 3); i > 0; i--) {
            series.add(
                    dice.between(0, series.size()),
                    list(contracts.contracts.get(model.id()), isLong ? "F" + lastId : dice.oneOf(SYMBOLS)));
        }
        for (int id : series) {
            if (!isLong) {
                script.operate(
                        Fields.of("InsuranceRequest").with(INSTRUMENT, id).with("amount", 7));
                orders.nowNs++;
                script.ask(new Request.Wait(orders.nowNs));
            }
            script.operate((dice.percent(isLong ? 3 : 20)
                            ? Fields.of("DelistRequest")
                            : Fields.of("FinalPriceRequest").with("price", model.tick()))
                    .with(INSTRUMENT, id));
        }
        if (!isLong && dice.percent(50)) {
            script.setCapacity(CapacityKind.INSTRUMENTS, shadow.usage(CapacityKind.INSTRUMENTS) + dice.between(0, 2));
        }
    }
}
