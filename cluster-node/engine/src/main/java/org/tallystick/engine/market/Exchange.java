package org.tallystick.engine.market;

import static org.tallystick.codecs.types.RejectReason.NONE;

import java.util.function.IntConsumer;
import org.tallystick.codecs.Rules;
import org.tallystick.codecs.types.CancelReason;
import org.tallystick.codecs.types.ChangeKind;
import org.tallystick.codecs.types.ClockMode;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.Scope;
import org.tallystick.codecs.types.TraderStatus;
import org.tallystick.codecs.types.TradingPhase;
import org.tallystick.engine.book.Orders;
import org.tallystick.engine.index.IdCounter;
import org.tallystick.engine.index.OrderIds;
import org.tallystick.engine.ledger.Ledger;
import org.tallystick.engine.request.EngineClock;
import org.tallystick.engine.request.InstrumentDefinition;
import org.tallystick.engine.request.MassCancel;
import org.tallystick.engine.request.MassQuote;
import org.tallystick.engine.request.NewOrder;
import org.tallystick.engine.request.OrderChange;
import org.tallystick.engine.request.Owner;
import org.tallystick.engine.request.Problem;
import org.tallystick.engine.risk.AccountOwners;
import org.tallystick.engine.risk.Limits;
import org.tallystick.engine.risk.MakerProtections;
import org.tallystick.engine.risk.Quotas;
import org.tallystick.engine.risk.TraderBlocks;

/**
 * The market: instruments, their books, and the rules of {@code docs/reference/matching-rules.md}. Every request is validated
 * completely before it changes anything; what it causes is told to {@link MarketEvents} in order. Who may ask for what is
 * decided before: the account of a request belongs to whoever asks. A transaction is {@link #advance}, one request, and
 * {@link #settle}; or {@link #advanceByTimer} and {@link #onTimer}.
 */
public final class Exchange {
    private final LiveOrders live;
    private final EngineClock clock;
    private final Ledger ledger;
    private final ListedInstruments instruments;
    private final Executions executions;
    private final PendingWork work;
    private final FrequentRequests frequent;
    private final NewOrderRules newOrders;
    private final PreTradeChecks checks;
    private final PostTradeEffects effects;
    private final OrderEntry entry;
    private final OrderChanges changes;
    private final Cancellations cancellations;
    private final SelfTrades selfTrades;
    private final Cascades cascades;
    private final Expiries expiries;
    private final TradingPhases phases;
    private final MarketEvents events;
    private final TraderBlocks blocks;
    private final CancelJobs jobs;
    private final Quotes quotes;
    private final Timetable timetable;
    private final ScheduledSteps steps;
    private final Calendars calendars;
    private final PriceCorrections prices;
    private final Controls controls;
    private final SettlementCycles runs;
    private final Listings listings;
    private final Clearing clearing;
    private final Prefetch prefetch;
    private final WorkBudget budget;
    private long stepBudget;
    private boolean isTimerClock;

    /** Makes an empty market. The seed scatters the indexes, and never changes a result. */
    public Exchange(Orders orders, long indexSeed, MarketEvents events) {
        live = new LiveOrders(orders, indexSeed, events);
        this.events = events;
        prefetch = new Prefetch(live);
        budget = new WorkBudget(live, events);
        clock = live.clock();
        blocks = live.blocks();
        ledger = live.ledger();
        instruments = live.instruments();
        expiries = live.expiries();
        selfTrades = new SelfTrades(orders);
        PegPrices pegPrices = new PegPrices(orders);
        ReplaceRules replaces = new ReplaceRules(live, pegPrices);
        newOrders = new NewOrderRules(live);
        checks = new PreTradeChecks(live, newOrders, replaces, pegPrices, blocks);
        cancellations = new Cancellations(live, checks, events);
        effects = new PostTradeEffects(live, cancellations.links(), events);
        timetable = new Timetable(instruments, clock, events);
        executions = new Executions(live, cancellations, selfTrades, checks, effects, timetable, budget, events);
        Pegs pegs = new Pegs(live, pegPrices, executions, budget);
        work = new PendingWork(live, cancellations, budget, events);
        frequent = new FrequentRequests(live, executions, events);
        entry = new OrderEntry(live, executions, cancellations.links(), pegPrices, events);
        changes = new OrderChanges(live, executions, cancellations, replaces, events);
        Allocation allocation =
                new Allocation(live, executions, cancellations, changes, selfTrades, checks, effects, budget, events);
        EquilibriumPrice auction = new EquilibriumPrice(live, cancellations.links(), checks, budget);
        phases = new TradingPhases(
                live, executions, allocation, auction, cancellations, pegs, work, timetable, budget, events);
        cascades = new Cascades(live, executions, cancellations.links(), pegs, phases, budget, events);
        jobs = new CancelJobs(live, cancellations, budget, events);
        quotes = new Quotes(live, checks, executions, cancellations, changes, events);
        steps = new ScheduledSteps(timetable, phases, cascades, expiries, work, budget, events);
        calendars = new Calendars(instruments, timetable, steps, events);
        prices = new PriceCorrections(effects, new TrailingStops(live, executions, budget), events);
        controls = new Controls(live, blocks, jobs, effects, prices, events);
        DistressedOrders distressed = new DistressedOrders(live, cancellations, checks.funds(), events);
        runs = new SettlementCycles(live, distressed, frequent, phases, calendars, cascades, effects, budget, events);
        listings = new Listings(live, cancellations, runs, work, timetable, events);
        clearing = new Clearing(live, effects.bookings().rates(), runs, listings, events);
    }

    /** Fixes what a genesis fixes; in clock mode {@code FLOW}, long work is finished within its command. */
    public void begin(
            int shard,
            ClockMode clockMode,
            int maxInstruments,
            long maxOpenOrders,
            long maxFillsPerCommand,
            long maxWorkPerStep) {
        live.ids().begin(shard);
        effects.tradeIds().begin(shard);
        isTimerClock = clockMode != ClockMode.FLOW;
        timetable.begin(isTimerClock);
        bound(maxInstruments, maxOpenOrders, maxFillsPerCommand, maxWorkPerStep);
    }

    /** Sets capacity limits, none of them below its usage. */
    public void bound(int maxInstruments, long maxOpenOrders, long maxFillsPerCommand, long maxWorkPerStep) {
        live.quotas().bound(maxOpenOrders);
        listings.bound(maxInstruments);
        budget.bound(maxFillsPerCommand, maxWorkPerStep);
        stepBudget = isTimerClock ? maxWorkPerStep : Long.MAX_VALUE;
        work.bound(stepBudget);
        cascades.bound(stepBudget);
        jobs.bound(stepBudget);
        steps.bound(stepBudget);
        newOrders.maxFollowers = maxWorkPerStep;
        phases.begin(maxWorkPerStep);
        makers().bound(maxWorkPerStep);
    }

    /** Bounds the orders that rest in one book in a call phase, and so the trades of its uncross. */
    public void boundAuctions(long maxAuctionOrders) {
        newOrders.maxAuctionOrders = maxAuctionOrders;
    }

    /** Fixes the version of the rules, which is 1 unless something else is said. */
    public void follow(int rulesVersion, AccountOwners owners) {
        newOrders.rules = new Rules(rulesVersion);
        live.follow(newOrders.rules, owners);
        effects.follow(newOrders.rules);
        prices.follow(newOrders.rules);
        timetable.rules = newOrders.rules;
        executions.bands().follow(newOrders.rules);
        budget.follow(newOrders.rules, isTimerClock);
        selfTrades.owners(newOrders.rules.has(Rules.Feature.SELF_TRADE_PREVENTION) ? owners : null);
    }

    /** Makes a market that now {@linkplain #follow follows} newer rules keep them. It takes the place of {@link #advance} and a request. */
    public void upgradeFrom(Rules before, long nowNs) {
        if (ledger.roundsPerOrder() && !before.has(Rules.Feature.ORDER_FEES)) {
            live.holds().firstUpgradedId(nextOrderId());
        }
        instruments.forEach(timetable::update);
        if (ledger.keepsCover() && !before.has(Rules.Feature.SOLVENCY)) {
            instruments.forEach(runs::countStresses);
            expire(nowNs);
            executions.followPositions();
            instruments.forEach(runs::restoreCover);
        }
        if (ledger.isFair() && !before.has(Rules.Feature.FAIR_CLEARING)) {
            instruments.forEach(runs.references()::onProtection);
        }
    }

    /** Begins a transaction at this engine time: orders that are due expire, and scheduled steps and timed marks are taken. */
    public void advance(long nowNs) {
        advance(nowNs, true);
    }

    /** The same. In clock mode {@code FLOW}, only what can be a row of a flow brings timed marks: then all modes run alike. */
    public void advance(long nowNs, boolean isFlowRow) {
        expire(nowNs);
        if (timetable.isDue(nowNs)) {
            steps.takeDue();
        }
        if (clock.firstMarkNs <= nowNs && (isFlowRow || isTimerClock)) {
            runs.takeDue(nowNs);
        }
        ledger.collectDebts();
    }

    /** Engine time falls. This takes the place of {@link #advance} and a request. */
    public void setTimeBack(long fromNs, long toNs) {
        clock.nowNs = toNs;
        limits().setTimeBack();
        makers().setTimeBack(fromNs, toNs);
        clearing.shardLinks().setTimeBack();
        instruments.forEach(instrument -> {
            if (instrument.isDerivative()) {
                instrument.cleared().setTimeBack(fromNs);
            }
            if (instrument.schedule() != null) {
                instrument.schedule().setTimeBack(fromNs, toNs);
                timetable.update(instrument);
            }
        });
        advance(toNs);
    }

    private void expire(long nowNs) {
        clock.nowNs = nowNs;
        if (expiries.areDue(nowNs)) {
            long before = events.eventSeq();
            expiries.expire(nowNs, budget.dueLimit(stepBudget), budget.isInForce(), cancellations);
            budget.onDue(before);
        }
    }

    /** As {@link #advance}, with the due orders and steps that earlier transactions have left. */
    public void advanceByTimer(long nowNs) {
        long hash = events.runningHash();
        budget.beginTimer();
        expiries.resume();
        // No order may expire between two parts of an uncross. Older rules let it.
        boolean expiresFirst = !live.uncrosses().areFirm();
        clock.nowNs = nowNs;
        if (expiresFirst) {
            expire(nowNs);
        }
        boolean hasUncrossed = phases.continueUncrosses();
        if (!expiresFirst) {
            expire(nowNs);
        }
        if (hasUncrossed) {
            cascades.afterCommand();
        }
        steps.onTimer(hash);
        if (isTimerClock && clock.firstMarkNs <= nowNs) {
            runs.takeDue(nowNs);
        }
    }

    /** Ends a transaction: pegs follow, stops run, and the ledger checks the accounts. */
    public void settle() {
        cascades.afterCommand();
        budget.endTransaction();
        ledger.endTransaction();
    }

    /** Begins or ends the hold of a restored shard. */
    public void holdMoney(boolean isHeld) {
        blocks.holdMoney(isHeld);
        events.moneyHoldChanged(isHeld);
        if (!isHeld) {
            resume();
        }
    }

    /** The steps and stops that have waited take their turn. */
    public void resume() {
        timetable.resume();
        steps.takeDue();
        instruments.forEach(Instrument::touched);
    }

    /** Cancels as many orders of a closed site as one step allows. Returns whether none is left. */
    public boolean cancelRestoredOrders() {
        return cancellations.withdrawAll(CancelReason.TAKEOVER, stepBudget);
    }

    /** Where a further check is added. */
    public PreTradeChecks checks() {
        return checks;
    }

    /** Where a further effect of a trade is added. */
    public PostTradeEffects effects() {
        return effects;
    }

    public WorkBudget budget() {
        return budget;
    }

    public Prefetch prefetch() {
        return prefetch;
    }

    public SelfTrades selfTrades() {
        return selfTrades;
    }

    /** For reading only: {@link Controls} changes them, like the limits and blocks. */
    public Quotas quotas() {
        return live.quotas().quotas();
    }

    public Limits limits() {
        return live.limits();
    }

    public MakerProtections makers() {
        return live.makers();
    }

    public TraderBlocks blocks() {
        return blocks;
    }

    public Controls controls() {
        return controls;
    }

    public Clearing clearing() {
        return clearing;
    }

    public Listings listings() {
        return listings;
    }

    public TradingPhases phases() {
        return phases;
    }

    /** Auctions that price bands have started since the engine was made. It is no part of the state. */
    public long volatilityAuctions() {
        return executions.bands().auctions();
    }

    public Calendars calendars() {
        return calendars;
    }

    public CancelJobs cancelJobs() {
        return jobs;
    }

    /** Whether a session has live orders, or is part of unfinished work. */
    public boolean isSessionInUse(int sessionId) {
        return live.sessions().first(sessionId) != Orders.NONE || work.involves(sessionId) || jobs.involves(sessionId);
    }

    public boolean isMassCancelPending(int accountId) {
        return work.isMassCancelPending(accountId);
    }

    /** Whether a session has limits or a block of its own. */
    public boolean isSessionRestricted(int sessionId) {
        return limits().hasSession(sessionId) || blocks.statusOf(Scope.SESSION, sessionId) != TraderStatus.ACTIVE;
    }

    /** A session is removed, and its limits and its block with it. */
    public void forgetSession(int sessionId) {
        limits().forget(new Owner(Owner.NO_ID, Owner.NO_ID, sessionId));
        blocks.forgetSession(sessionId);
    }

    LinkedOrders links() {
        return cancellations.links();
    }

    public ListedInstruments instruments() {
        return instruments;
    }

    LiveOrders live() {
        return live;
    }

    IdCounter tradeIds() {
        return effects.tradeIds();
    }

    PendingWork work() {
        return work;
    }

    /** A new order; answers with {@link MarketEvents#orderAccepted} and what follows, or {@link MarketEvents#orderRejected}. */
    public RejectReason newOrder(NewOrder request) {
        Instrument instrument = instruments.get(request.instrumentId);
        boolean isOrdinary = request.isOrdinary();
        RejectReason reason = checks.newOrder(request, instrument, isOrdinary);
        if (reason != NONE) {
            events.orderRejected(request, reason);
        } else if (isOrdinary) {
            frequent.enter(request, instrument);
        } else {
            entry.enter(request, instrument);
        }
        return reason;
    }

    /** Orders of one account as a pair, or as a bracket: the entry, then its legs. All are accepted, or none. */
    public RejectReason newLinkedOrders(NewOrder[] requests) {
        Instrument instrument = instruments.get(requests[0].instrumentId);
        RejectReason reason = checks.linkedOrders(requests, instrument);
        if (reason == NONE) {
            entry.enterLinked(requests, instrument);
        } else {
            for (int leg = 0; leg < requests.length; leg++) {
                events.orderRejected(
                        requests[leg], leg == checks.refusedLeg() ? reason : RejectReason.LINKED_ORDER_REJECTED);
            }
        }
        return reason;
    }

    /** A mass quote with at least one instrument; answers why it is refused as a whole, or null. */
    public Problem quote(MassQuote quote) {
        return quotes.apply(quote, newOrders.rules);
    }

    public RejectReason cancel(OrderChange request) {
        return frequent.cancel(request) ? NONE : changes.cancel(request);
    }

    public RejectReason replace(OrderChange request) {
        Instrument instrument = instruments.get(request.instrumentId);
        int order = changes.find(request);
        RejectReason reason = changes.checkFound(request, order);
        if (reason == NONE) {
            reason = checks.replace(request, order, instrument);
        }
        if (reason != NONE) {
            events.orderChangeRejected(request, ChangeKind.REPLACE, reason);
        } else if (!frequent.move(request, order, instrument)) {
            changes.replace(request, order, instrument);
        }
        return reason;
    }

    public RejectReason reduce(OrderChange request) {
        return changes.reduce(request);
    }

    public RejectReason status(OrderChange request) {
        return changes.status(request);
    }

    /** Cancels all orders of an account that match; a request that is kept beyond the call is copied. */
    public RejectReason massCancel(MassCancel request) {
        RejectReason reason = NONE;
        if (request.instrumentId != MassCancel.ALL_INSTRUMENTS && instruments.refusalOf(request.instrumentId) != NONE) {
            reason = instruments.refusalOf(request.instrumentId);
        } else if (work.isMassCancelPending(request.accountId)) {
            reason = RejectReason.WORK_PENDING;
        }
        if (reason == NONE) {
            work.massCancel(request.copy());
        } else {
            events.massCancelRejected(request, reason);
        }
        return reason;
    }

    /** The client of a session stayed away: its live orders are to be cancelled, not those accepted later. */
    public void cancelOnDisconnect(int sessionId) {
        work.disconnect(sessionId);
    }

    /** To be called after {@link #cancelOnDisconnect}, once for all sessions that stayed away: their orders have one step together. */
    public void beginCancels() {
        work.begin();
    }

    /** Defines an instrument, which begins {@code CLOSED}; answers why not, or {@code NONE}. */
    public RejectReason defineInstrument(InstrumentDefinition definition) {
        RejectReason reason = instruments.check(definition);
        if (reason == NONE) {
            listings.makeRoom(definition.symbol());
            events.instrumentDefined(instruments.define(definition));
        }
        return reason;
    }

    public RejectReason changePhase(int instrumentId, TradingPhase phase) {
        return phases.change(instrumentId, phase);
    }

    /** Uncrosses a book at a price, {@link NewOrder#ABSENT} to compute it; answers why not, or {@code NONE}. */
    public RejectReason uncross(int instrumentId, long price) {
        return phases.uncross(instrumentId, price, newOrders.rules);
    }

    public RejectReason indicative(int instrumentId) {
        return phases.indicative(instrumentId);
    }

    public void onTimer(long firing) {
        work.beginRequested();
        long forJobs = work.count() == 0 ? stepBudget : stepBudget - stepBudget / 2;
        work.step(stepBudget - jobs.step(forJobs));
        if (isTimerClock) {
            cascades.onTimer(firing);
        }
        phases.publishIndicatives(firing);
        clearing.onTimer();
        budget.endTimer();
        ledger.endTransaction();
    }

    /** Visits an instrument's live orders as snapshots have them: bids, asks, then those outside the book, each by priority. */
    public void forEachOrder(Instrument instrument, IntConsumer visitor) {
        instrument.sides().forEach(side -> side.forEachOrder(visitor));
    }

    /** Finds live orders by id and by owner. For reading only. */
    public OrderIds orderIds() {
        return live.byId();
    }

    public int restingOrders(Instrument instrument) {
        return instrument.book().orderCount();
    }

    public long nextOrderId() {
        return live.ids().next();
    }

    public long nextTradeId() {
        return effects.tradeIds().next();
    }

    public int pendingWork() {
        return work.count();
    }

    public int openOrders() {
        return live.orders().liveCount();
    }

    /** What counts against {@code maxOpenOrders}: live orders, and their earlier ids. */
    public long orderUsage() {
        return (long) openOrders() + live.oldIds();
    }

    /** Number of the client order ids that live orders have given up. */
    public int oldNames() {
        return live.names().aliasCount();
    }

    public long memoryBytes() {
        return live.memoryBytes() + instruments.memoryBytes();
    }
}
