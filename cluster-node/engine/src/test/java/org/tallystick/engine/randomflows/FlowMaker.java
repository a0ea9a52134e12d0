package org.tallystick.engine.randomflows;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.tallystick.codecs.CallPhases;
import org.tallystick.codecs.types.CapacityKind;
import org.tallystick.codecs.types.ChangeKind;
import org.tallystick.codecs.types.InstrumentKind;
import org.tallystick.codecs.types.OrdType;
import org.tallystick.codecs.types.QuantityMeaning;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.TradingPhase;
import org.tallystick.engine.reference.Event;
import org.tallystick.engine.reference.MarketTerms;
import org.tallystick.engine.reference.ReferenceExchange;
import org.tallystick.engine.reference.Request;
import org.tallystick.engine.reference.StatedTerm;
import org.tallystick.engine.reference.VenueAccess;

/**
 * Makes random flows. Names, prices and quantities come from small ranges, so that things collide. What is asked is tried
 * on a reference of its own, so that most changes are about orders that are live and most auctions have something to do;
 * but every part of a flow is a flow.
 */
public final class FlowMaker {
    private static final long PLENTY = 1_000_000;
    private static final List<Long> TICKS = List.of(1L, 1L, 5L, 100L);
    private static final List<Long> LOTS = List.of(1L, 1L, 10L);
    private static final List<TradingPhase> CALLS =
            List.of(TradingPhase.PRE_OPEN, TradingPhase.OPENING_AUCTION, TradingPhase.CLOSING_AUCTION);

    private static final List<TradingPhase> ALL_CALLS =
            Stream.of(TradingPhase.values()).filter(CallPhases::include).toList();
    private static final List<Integer> DECIMALS = List.of(0, 0, 0, 1, 2, 2, 3, 5, 8, 18);

    private final Dice dice;
    private final boolean wholeEngine;
    private final OrderMaker orders;
    private final int phaseWeight;
    private final boolean auctions;
    private final int timerWeight;
    private final MarketTerms terms;
    private final ReferenceExchange shadow;

    private long given;

    /** Null where the flow keeps to the requests of version 2 of the rules. */
    private final ControlMaker controls;

    /** Null where the flow has no money. */
    private final MoneyMaker money;

    /** The terms without the cleared instruments, which the flow defines itself. */
    private final MarketTerms initial;

    /** Null where the flow never comes to version 4 of the rules. */
    private final SolvencyMaker solvency;

    /** The same for version 5. */
    private final FairnessMaker fairness;

    /** The same for version 6 or 7. */
    private final UncrossMaker uncrosses;

    private final GuardMaker guards;

    /** Null unless the flow is one for market makers. */
    private final MakerSituations marketMakers;

    private final boolean changesVenue;

    /** Null where the flow has no money. */
    private final ContractMaker contracts;

    /** What a flow has; each includes those before. */
    private enum Content {
        ORDERS,
        CONTROLS,
        MONEY,
        COVER,
        CHANGES
    }

    private FlowMaker(long seed, boolean wholeEngine, Content content) {
        this(seed, wholeEngine, content, 4, false);
    }

    /** The last version of the rules is the one to which a flow with cover comes. */
    private FlowMaker(long seed, boolean wholeEngine, Content content, int lastVersion, boolean hasMakers) {
        boolean isFair = lastVersion >= 5;
        boolean isFirm = lastVersion >= 6;
        boolean controlled = content != Content.ORDERS;
        boolean hasCover = content.compareTo(Content.COVER) >= 0;
        changesVenue = content == Content.CHANGES;
        boolean hasMoney = hasCover || content == Content.MONEY;
        dice = new Dice(seed);
        this.wholeEngine = wholeEngine;
        orders = new OrderMaker(dice, controlled);
        phaseWeight = dice.percent(20) ? 0 : dice.between(5, hasMoney ? 20 : 40);
        auctions = dice.percent(hasMoney ? 10 : 22);
        timerWeight = dice.percent(50) ? 30 : 100;
        contracts = hasMoney ? new ContractMaker(dice, orders, hasCover && dice.percent(6)) : null;
        int coverVersion = lastVersion == 7
                ? 4 + dice.weighted(5, 10, 40, 45)
                : isFirm ? 4 + dice.weighted(15, 30, 55) : isFair && dice.percent(55) ? 5 : 4;
        MarketTerms drawn =
                hasMoney ? cleared(terms(), hasCover, coverVersion) : controlled ? controlled(terms()) : terms();
        terms = isFirm ? withShortParts(drawn, coverVersion) : hasMakers ? forMakers(drawn) : drawn;
        initial = terms.with(terms.listings().stream()
                .filter(each -> !hasMoney || !contracts.contracts.containsKey(each.id()))
                .toList());
        shadow = Comparison.reference(new Flow(initial, wholeEngine, List.of()));
        money = hasMoney ? new MoneyMaker(dice, orders, terms, contracts, shadow) : null;
        controls = controlled ? new ControlMaker(dice, orders, terms, shadow) : null;
        solvency = hasCover ? new SolvencyMaker(dice, orders, terms, contracts, shadow, money, coverVersion) : null;
        fairness = isFair ? new FairnessMaker(dice, orders, terms, contracts, shadow, money) : null;
        uncrosses = isFirm ? new UncrossMaker(dice, orders, terms, contracts, shadow, money, lastVersion) : null;
        guards = isFirm ? new GuardMaker(dice, orders, terms, contracts, shadow, money) : null;
        marketMakers = hasMakers ? new MakerSituations(dice, orders, terms, contracts, shadow, money) : null;
    }

    /** The flow of a seed. */
    public static Flow make(long seed, int requests, boolean wholeEngine) {
        FlowMaker maker = new FlowMaker(seed, wholeEngine, Content.ORDERS);
        return new Flow(maker.terms, wholeEngine, maker.requests(requests));
    }

    /** The flow of a seed that also has what version 3 of the rules has added. It is for the whole engine. */
    public static Flow makeControlled(long seed, int requests) {
        FlowMaker maker = new FlowMaker(~seed, true, Content.CONTROLS);
        return new Flow(maker.terms, true, maker.requests(requests));
    }

    /** The flow of a seed that has money as well. It is for the whole engine, and ends with the lists of money. */
    public static Flow makeWithMoney(long seed, int requests) {
        return withClosingLists(new FlowMaker(Long.reverse(seed), true, Content.MONEY), requests);
    }

    /** The same with what version 4 of the rules has added. It begins under that version, or upgrades from version 3. */
    public static Flow makeWithCover(long seed, int requests) {
        return withClosingLists(new FlowMaker(~Long.reverse(seed), true, Content.COVER), requests);
    }

    /** The same with the commands of {@code docs/operating/changes.md}. */
    public static Flow makeWithChanges(long seed, int requests) {
        return withClosingLists(new FlowMaker(Long.reverseBytes(seed), true, Content.CHANGES), requests);
    }

    /** Either of these with what version 5 has added. It begins under that version, or upgrades from version 3 or 4. */
    public static Flow makeFair(long seed, int requests, boolean changesVenue) {
        return withClosingLists(
                new FlowMaker(~Long.reverseBytes(seed), true, changesVenue ? Content.CHANGES : Content.COVER, 5, false),
                requests);
    }

    /** The same with what version 6 has added. It begins under that version, or upgrades from version 3, 4 or 5. */
    public static Flow makeFirm(long seed, int requests, boolean changesVenue) {
        Content content = changesVenue ? Content.CHANGES : Content.COVER;
        return withClosingLists(new FlowMaker(Long.rotateLeft(seed, 32), true, content, 6, false), requests);
    }

    /** The same with what version 7 has changed. It begins under that version, or upgrades from an earlier one, mostly 6. */
    public static Flow makeForVersion7(long seed, int requests, boolean changesVenue) {
        Content content = changesVenue ? Content.CHANGES : Content.COVER;
        return withClosingLists(new FlowMaker(Long.rotateLeft(seed, 16), true, content, 7, false), requests);
    }

    /** Few fills make uncrosses in parts, and a step of at least 32 gives aggressors slices. */
    private MarketTerms withShortParts(MarketTerms drawn, int version) {
        return new MarketTerms(
                drawn.listings(),
                drawn.accounts(),
                drawn.shard(),
                dice.percent(85) ? version : 3,
                dice.percent(15),
                drawn.maxOpenOrders(),
                drawn.maxAuctionOrders(),
                dice.percent(60) ? dice.between(1, 4) : dice.between(5, 40),
                dice.percent(50) ? dice.between(1, 6) : dice.between(30, 160));
    }

    /** A flow with market maker protection and replaced prices. Half have money, and half of these change the venue. */
    public static Flow makeForMakers(long seed, int requests) {
        Dice dice = new Dice(seed);
        Content content = dice.oneOf(List.of(Content.CONTROLS, Content.CONTROLS, Content.COVER, Content.CHANGES));
        return withClosingLists(
                new FlowMaker(dice.next(), true, content, content == Content.CONTROLS ? 4 : 5, true), requests);
    }

    /** The step also limits protected orders, so it is mostly longer than in other flows. */
    private MarketTerms forMakers(MarketTerms drawn) {
        return drawn.withRules(3 + dice.weighted(5, 25, 70))
                .withCapacity(
                        CapacityKind.WORK_PER_STEP, dice.percent(45) ? drawn.maxWorkPerStep() : dice.between(5, 30));
    }

    private static Flow withClosingLists(FlowMaker maker, int requests) {
        List<Request> made =
                new ArrayList<>(maker.requests(requests - MoneyMaker.closing().size()));
        made.addAll(MoneyMaker.closing());
        return new Flow(maker.initial, true, made);
    }

    /** The first instrument is cleared, and most others. */
    private MarketTerms cleared(MarketTerms plain, boolean hasCover, int coverVersion) {
        orders.lowestTick = dice.oneOf(hasCover ? List.of(1, 5, 15, 40, 60, 150) : List.of(1, 1, 5, 15, 60));
        List<MarketTerms.Listing> listings = new ArrayList<>();
        for (MarketTerms.Listing each : plain.listings()) {
            listings.add(listings.isEmpty() || dice.percent(changesVenue ? 70 : 90) ? contracts.clear(each) : each);
        }
        return new MarketTerms(
                listings,
                contracts.isCrowded ? 12 : dice.between(2, 6),
                plain.shard(),
                hasCover && dice.percent(changesVenue ? 85 : 55) ? coverVersion : 3,
                plain.flowClock(),
                plain.maxOpenOrders(),
                plain.maxAuctionOrders(),
                plain.maxFillsPerCommand(),
                plain.maxWorkPerStep());
    }

    private MarketTerms controlled(MarketTerms plain) {
        List<MarketTerms.Listing> listings = new ArrayList<>();
        for (MarketTerms.Listing each : plain.listings()) {
            listings.add(new MarketTerms.Listing(
                    each.id(),
                    each.kind(),
                    each.tick(),
                    each.lot(),
                    each.minQty(),
                    each.maxQty(),
                    dice.oneOf(DECIMALS),
                    dice.oneOf(DECIMALS)));
        }
        return plain.with(listings).withRules(dice.percent(15) ? 2 : 3);
    }

    private MarketTerms terms() {
        List<MarketTerms.Listing> listings = new ArrayList<>();
        int rulesVersion = dice.percent(20) ? 1 : 2;
        int id = 0;
        for (int i = dice.between(1, 3); i > 0; i--) {
            id += dice.percent(80) ? 1 : 2;
            InstrumentKind kind = rulesVersion > 1 && dice.percent(25) ? InstrumentKind.SPREAD : InstrumentKind.SPOT;
            long lot = dice.oneOf(LOTS);
            long minQty = dice.percent(88) ? lot : 2 * lot;
            long maxQty = orders.hugeQuantities ? Long.MAX_VALUE - Long.MAX_VALUE % lot : 20 * lot;
            listings.add(new MarketTerms.Listing(id, kind, dice.oneOf(TICKS), lot, minQty, maxQty));
        }
        return new MarketTerms(
                listings,
                dice.between(1, 4),
                dice.percent(50) ? 0 : dice.between(0, 4095),
                rulesVersion,
                dice.percent(40),
                dice.percent(25) ? dice.between(3, 30) : PLENTY,
                dice.percent(20) ? dice.between(2, 20) : PLENTY,
                dice.percent(35) ? dice.between(1, 4) : orders.hugeQuantities ? 40 : PLENTY,
                dice.percent(80) ? dice.between(1, 6) : PLENTY);
    }

    private List<Request> requests(int count) {
        List<Request> requests = new ArrayList<>();
        if (money != null) {
            money.opening().forEach(request -> add(requests, request));
        }
        for (MarketTerms.Listing listing : terms.listings()) {
            TradingPhase phase = auctions || dice.percent(15) ? dice.oneOf(CALLS) : TradingPhase.CONTINUOUS;
            add(requests, new Request.ChangePhase(listing.id(), phase));
        }
        for (int participant = 1; participant <= 2; participant++) {
            if (dice.percent(50)) {
                add(requests, new Request.SetSelfTradeDefault(participant, orders.prevention()));
            }
        }
        if (controls != null) {
            controls.opening().forEach(request -> add(requests, request));
        }
        Runnable changes = solvency == null ? () -> {} : changes(requests);
        while (requests.size() < count) {
            changes.run();
            if (marketMakers != null && dice.percent(money == null ? 25 : 45)) {
                marketMakers.act(100 * requests.size() / count, request -> add(requests, request));
                continue;
            }
            if (uncrosses != null && dice.percent(4)) {
                uncrosses.act(100 * requests.size() / count, request -> add(requests, request));
                continue;
            }
            if (guards != null && dice.percent(10)) {
                guards.act(100 * requests.size() / count, request -> add(requests, request));
                continue;
            }
            if (fairness != null && dice.percent(changesVenue ? 4 : 10)) {
                fairness.act(100 * requests.size() / count, request -> add(requests, request));
                continue;
            }
            if (solvency != null && dice.percent(10)) {
                solvency.act(100 * requests.size() / count, request -> add(requests, request));
                continue;
            }
            if (money != null && dice.percent(28)) {
                money.requests(dice.oneOf(terms.listings()), requests.size() > count * 3 / 4)
                        .forEach(request -> add(requests, request));
                continue;
            }
            if (controls != null && dice.percent(16)) {
                control(requests);
                continue;
            }
            orders.plain = shadow.rulesVersion() == 1 && dice.percent(90);
            Request request = request();

            add(requests, request);
            if (request instanceof Request.Wait && dice.percent(6)) {
                add(requests, new Request.StayAway(dice.between(1, 2)));
            } else if (request instanceof Request.New order && phaseWeight > 0 && shadow.liveCount() > 0) {
                Event.OrderState youngest = shadow.live(shadow.liveCount() - 1);
                if (youngest.clOrdId() == order.clOrdId() && dice.percent(rarity(order))) {
                    pursue(requests, youngest);
                }
            }
        }
        return requests.subList(0, count);
    }

    /** What may change the venue between two other steps of a flow. */
    private Runnable changes(List<Request> requests) {
        ChangeScript script =
                new ChangeScript(changesVenue ? dice : new Dice(0), shadow, request -> add(requests, request));
        ListingMaker listings = new ListingMaker(script, orders, terms.listings(), contracts, money);
        if (!changesVenue) {
            // Any definition can delist an expired derivative.
            return listings::follow;
        }
        CustomerMaker customers = new CustomerMaker(script, orders, terms, contracts, money);
        List<Runnable> makers = List.of(listings::act, customers::act, script::changeCapacity);
        int[] weights = {dice.between(2, 12), dice.between(0, 12), dice.between(1, 4)};
        int percent = dice.between(8, 30);
        return () -> {
            listings.follow();
            if (shadow.rulesVersion() >= 4 && dice.percent(percent)) {
                makers.get(dice.weighted(weights)).run();
                listings.follow();
            }
        };
    }

    private void control(List<Request> requests) {
        if (shadow.rulesVersion() < 3 && dice.percent(8)) {
            add(requests, new Request.Upgrade(3));
            controls.opening().forEach(request -> add(requests, request));
        } else {
            controls.requests(dice.oneOf(terms.listings())).forEach(request -> add(requests, request));
        }
    }

    private TradingPhase call() {
        return dice.oneOf(controls == null ? CALLS : ALL_CALLS);
    }

    /** Few orders of some kinds live long enough to see another phase by chance. */
    private static int rarity(Request.New order) {
        if (order.isIocOrFok() || order.ordType() == OrdType.MARKET_TO_LIMIT) {
            return 70;
        }
        return order.runsAsMarketOrder() && order.isAtOpeningOrClose()
                ? 30
                : order.isAtOpeningOrClose() || order.runsAsMarketOrder() ? 5 : 0;
    }

    /** Takes an order into any phase, asks everything of it there, and goes back. */
    private void pursue(List<Request> requests, Event.OrderState order) {
        int id = order.instrumentId();
        TradingPhase present = shadow.phase(id);
        TradingPhase other = dice.percent(50) ? call() : dice.percent(35) ? TradingPhase.HALTED : TradingPhase.CLOSED;
        add(requests, new Request.ChangePhase(id, other));
        for (ChangeKind kind : List.of(ChangeKind.STATUS, ChangeKind.REPLACE)) {
            add(requests, change(kind, order));
        }
        add(
                requests,
                switch (dice.between(0, 2)) {
                    case 0 -> change(ChangeKind.REDUCE, order);
                    case 1 -> change(ChangeKind.CANCEL, order);
                    default -> new Request.MassCancel(order.sessionId(), order.accountId(), null, id, order.side());
                });
        while (shadow.isExpiring(id)) {
            add(requests, new Request.Timer());
        }
        add(requests, new Request.ChangePhase(id, present));
    }

    private List<Event> add(List<Request> requests, Request made) {
        Request request = marketMakers == null ? made : marketMakers.flagged(made);
        requests.add(request);
        List<Event> events = shadow.ask(request);
        if (marketMakers != null) {
            marketMakers.note(events);
        }
        if (controls != null) {
            controls.note(events);
        }
        if (money != null) {
            money.note(request, events);
        }
        return events;
    }

    private Request request() {
        MarketTerms.Listing listing = dice.oneOf(terms.listings());
        TradingPhase phase = shadow.phase(listing.id());
        if ((phase == TradingPhase.HALTED || phase == TradingPhase.CLOSED) && dice.percent(12)) {
            return new Request.ChangePhase(listing.id(), phase());
        }
        if (shadow.isCrossed(listing.id()) && dice.percent(auctions ? 10 : 5)) {
            return uncross(listing);
        }
        int changes = shadow.liveCount() > 60 ? 200 : 30;
        return switch (dice.weighted(
                550, changes, 30, 130, 25, 8, timerWeight, phaseWeight, 8, 8, 12, 3, 25, 4, 1, 6)) {
            case 0 -> newOrder(listing);
            case 1 -> change(ChangeKind.CANCEL);
            case 2 -> change(ChangeKind.REDUCE);
            case 3 -> change(ChangeKind.REPLACE);
            case 4 -> change(ChangeKind.STATUS);
            case 5 -> massCancel(listing);
            case 6 -> new Request.Timer();
            case 7 -> new Request.ChangePhase(instrument(listing), phase());
            case 8 -> uncross(listing);
            case 9 -> new Request.AskIndicative(instrument(listing));
            case 10 -> new Request.Restore(dice.next());
            case 11 ->
                new Request.StayAway(
                        wholeEngine
                                ? dice.between(1, controls == null ? 3 : VenueAccess.SESSIONS)
                                : dice.between(1, 2));
            case 12 ->
                controls != null
                        ? controls.later()
                        : new Request.Wait(orders.nowNs += dice.percent(75) ? 1 : dice.between(2, 25));
            case 13 -> new Request.SetSelfTradeDefault(dice.between(1, 2), orders.prevention());
            case 14 -> new Request.Upgrade(2);
            default -> wholeEngine ? new Request.Repeat() : new Request.Timer();
        };
    }

    private Request uncross(MarketTerms.Listing listing) {
        return new Request.Uncross(instrument(listing), dice.percent(80) ? null : Long.valueOf(orders.price(listing)));
    }

    private TradingPhase phase() {
        return switch (dice.weighted(auctions ? 10 : 50, auctions ? 60 : 25, 8, 12)) {
            case 0 -> TradingPhase.CONTINUOUS;
            case 1 -> call();
            case 2 -> TradingPhase.HALTED;
            default -> TradingPhase.CLOSED;
        };
    }

    private int instrument(MarketTerms.Listing listing) {
        if (money != null && dice.between(1, 300) == 1) {
            // Mostly an asset.
            return MarketTerms.MAX_INSTRUMENTS;
        }
        return dice.percent(1) ? dice.between(1, 9) : listing.id();
    }

    /** Accounts of odd numbers are used by session 1, those of even ones by sessions 2 and 4; session 3 may use none. */
    private int session(int account) {
        if (controls != null && VenueAccess.sessionOf(account) == VenueAccess.TRADER && dice.percent(35)) {
            return VenueAccess.SESSIONS;
        }
        return wholeEngine && dice.percent(4) ? dice.between(1, 3) : VenueAccess.sessionOf(account);
    }

    private int account() {
        if (changesVenue && dice.percent(40)) {
            return dice.oneOf(shadow.accounts());
        }
        if (wholeEngine && dice.percent(3)) {
            return terms.accounts() + 1;
        }
        return dice.percent(30) ? 1 : dice.between(1, terms.accounts());
    }

    private Request newOrder(MarketTerms.Listing listing) {
        int account = account();
        given++;
        Request request = orders.request(session(account), account, instrument(listing), listing);
        return money == null ? request : money.fit(request, listing);
    }

    private Request change(ChangeKind kind) {
        int live = shadow.liveCount();
        return change(kind, live == 0 || dice.percent(7) ? null : shadow.live(dice.between(0, live - 1)));
    }

    private Request change(ChangeKind kind, Event.OrderState order) {
        MarketTerms.Listing listing = dice.oneOf(terms.listings());
        int account = account();
        long name = orders.name();
        long orderId = orderId();
        if (order != null) {
            listing = listing(order.instrumentId());
            account = dice.percent(98) ? order.accountId() : account;
            name = order.clOrdId();
            orderId = order.orderId();
        }
        String text = dice.percent(40)
                ? ""
                : order == null ? orders.text() : order.terms().text();
        boolean byName = dice.percent(text.isEmpty() ? 85 : 10);
        boolean byId = !byName && text.isEmpty() || dice.percent(3);
        boolean stop = order != null && order.terms().has(StatedTerm.STOP_PRICE);
        int reprices = order != null && order.price() == null ? 15 : 55;
        if (wholeEngine && dice.percent(1)) {
            byName = false;
            byId = false;
        }
        boolean replaces = kind == ChangeKind.REPLACE;
        boolean resizes = kind == ChangeKind.REDUCE || replaces && dice.percent(60);
        return new Request.Change(
                kind,
                session(account),
                account,
                dice.percent(98) ? listing.id() : instrument(dice.oneOf(terms.listings())),
                byName ? name : null,
                byId ? orderId : null,
                replaces && dice.percent(30) ? Long.valueOf(orders.name()) : null,
                replaces && dice.percent(reprices) ? Long.valueOf(orders.price(listing)) : null,
                resizes ? Long.valueOf(orders.quantity(listing)) : null,
                replaces && dice.percent(15) ? Long.valueOf(assumed(listing)) : null,
                dice.percent(60) ? QuantityMeaning.OPEN : QuantityMeaning.TOTAL,
                replaces && dice.percent(stop ? 50 : 1) ? Long.valueOf(orders.price(listing)) : null,
                text,
                replaces ? orders.text() : "");
    }

    private MarketTerms.Listing listing(int id) {
        return terms.listings().stream()
                .filter(listing -> listing.id() == id)
                .findFirst()
                .orElseThrow();
    }

    private long assumed(MarketTerms.Listing listing) {
        return dice.percent(60) ? 0 : dice.between(1, 10) * listing.lot();
    }

    /** Any id that was given, or will be soon. */
    private long orderId() {
        return ReferenceExchange.firstId(terms.shard()) - 1 + dice.between(1, given + 1);
    }

    private Request massCancel(MarketTerms.Listing listing) {
        int account = account();
        return new Request.MassCancel(
                session(account),
                account,
                dice.percent(80) ? Long.valueOf(dice.between(1, 1000)) : null,
                dice.percent(40) ? Integer.valueOf(instrument(listing)) : null,
                dice.percent(60) ? null : dice.percent(50) ? Side.BUY : Side.SELL);
    }
}
