package org.tallystick.engine.reference;

import static org.tallystick.engine.reference.ReferenceChecks.refuseIf;
import static org.tallystick.engine.reference.ReferenceInstrument.those;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import org.tallystick.codecs.types.CapacityKind;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.TradingPhase;

/**
 * A market by the rules of {@code docs/reference/matching-rules.md}, {@code docs/reference/protection.md}, {@code docs/reference/clearing.md} and {@code docs/operating/changes.md}, as plainly as they can be
 * written. Requests are asked one by one, each is answered with its events.
 */
public final class ReferenceExchange {
    private static final int SHARD_SHIFT = 51;

    /** In clock mode {@code FLOW}, these bring no timed mark. */
    private static final Set<String> NO_ROWS = Set.of("ListRequest", "ParticipantDefinition", "AccountDefinition");

    /** Who may ask for what. */
    @FunctionalInterface
    public interface Access {
        /** Why a session may not use an account, or {@code NONE}. */
        RejectReason check(int sessionId, int accountId);
    }

    private final Access access;
    private final ReferenceMarket market;
    private final ReferenceEntry entry;
    private final ReferenceChanges changes;
    private final ReferenceControls controls;

    private long clockNs;
    private long firings;
    private ReferenceAuction.Rule auctionRule;

    /** An empty market with the instruments of its terms, all of them closed. */
    public ReferenceExchange(MarketTerms terms, boolean checksAccess) {
        market = new ReferenceMarket(terms);
        access = checksAccess ? market.customers::checkAccess : (session, account) -> RejectReason.NONE;
        entry = new ReferenceEntry(market, access);
        changes = new ReferenceChanges(market, access);
        controls = new ReferenceControls(market, new ReferenceQuotes(market, entry));
    }

    /** The first order id and the first trade id of a shard. */
    public static long firstId(int shard) {
        return ((long) shard << SHARD_SHIFT) + 1;
    }

    /** Asks for something, and returns what happens. */
    public List<Event> ask(Request request) {
        market.events = new ArrayList<>();
        auctionRule = null;
        boolean unknown =
                market.rulesVersion < request.firstRules() || !market.customers.sessions.contains(request.sessionId());
        market.reports.clear();
        market.rareCases.clear();
        market.budget.begin(request instanceof Request.Timer);
        if (request instanceof Request.Wait wait) {
            clockNs = wait.untilNs();
        } else if (request instanceof Request.Upgrade upgrade) {
            upgrade(upgrade.version());
        } else if (request instanceof Request.Join join) {
            market.customers.join(join.sessionId());
        } else if (request instanceof Request.StateMemory stated && !unknown) {
            market.capacities.state(stated.capacities());
        } else if (!(unknown || request instanceof Request.Restore || request instanceof Request.Repeat)) {
            transact(request);
        }
        market.reports.sort(Comparator.comparing(Event::toString));
        market.events.addAll(market.reports);
        return market.events;
    }

    /** Tells the hash over all events so far, from which a random end is drawn. */
    public void runningHash(long hash) {
        market.runningHash = hash;
    }

    /** The rare cases that the last request has reached. */
    public Set<RareCase> rareCases() {
        return market.rareCases;
    }

    private void upgrade(int version) {
        boolean wasFair = market.isFair();
        boolean bringsCover = version >= 4 && !market.keepsCover();
        if (bringsCover) {
            beginTransaction(false);
        }
        market.noteIf(
                version >= 6
                        && !market.isFirm()
                        && market.instruments.keySet().stream().anyMatch(this::isUncrossing),
                RareCase.UPGRADE_IN_UNCROSS);
        if (version >= 7 && !market.isVersion7()) {
            market.instruments.values().forEach(each -> each.live.forEach(order -> order.holdsPerLot = true));
        }
        market.rulesVersion = Math.max(market.rulesVersion, version);
        if (bringsCover) {
            market.instruments.values().forEach(market.schedules::tellNext);
            expireDueOrders();
            market.marks.upgrade();
        }
        if (!wasFair) {
            market.noteIf(
                    market.budget.eventsOf(
                                    () -> market.instruments.values().forEach(each -> each.protection.anchor(market)))
                            > 0,
                    RareCase.UPGRADE_ANCHORS_BANDS);
        }
        if (bringsCover) {
            new ReferenceSettling(market, false).settle();
            endTransaction();
        }
    }

    private void endTransaction() {
        market.debts.collect();
        market.funding.publishForecasts();
    }

    private void beginTransaction(boolean statesTime) {
        if ((statesTime || !market.terms.flowClock()) && clockNs >= market.nowNs) {
            market.makers.pass(clockNs - market.nowNs);
            market.funding.pass(clockNs - market.nowNs);
            market.nowNs = clockNs;
        }
        market.limits.beginTransaction();
    }

    private void transact(Request request) {
        boolean byTimer = request instanceof Request.Timer;
        boolean statesTime = !byTimer && !(request instanceof Request.StayAway);
        if (isClockReset(request)) {
            resetClock();
        }
        beginTransaction(statesTime);
        if (byTimer) {
            continueUncrossesAndExpire();
        } else {
            expireDueOrders();
        }
        market.schedules.takeDueSteps(byTimer);
        boolean isNoRow = request instanceof Request.Command command
                && NO_ROWS.contains(command.fields().message());
        if (!market.terms.flowClock() || statesTime && !isNoRow) {
            market.marks.takeDue();
        }
        if (!byTimer) {
            market.debts.collect();
        }
        try {
            if (!isClockReset(request)) {
                apply(request);
            }
        } catch (ReferenceChecks.FailedCheck failed) {
            market.events.add(new Event.Refused(failed.reason));
            market.tell(failed.detail);
        }
        if (byTimer) {
            new ReferenceSettling(market, true).settle(++firings);
            market.phases.publishIndicatives(firings);
            market.payments.forgetOldReferences();
            market.budget.endTimer();
        } else {
            new ReferenceSettling(market, false).settle();
        }
        endTransaction();
    }

    private static boolean isClockReset(Request request) {
        return request instanceof Request.Command command
                && "ClockResetRequest".equals(command.fields().message());
    }

    /** Market maker protections count the time that they have left, so they need no change. */
    private void resetClock() {
        long backNs = market.nowNs - clockNs;
        market.noteIf(market.makers.isAnyRunning(), RareCase.MMP_AT_CLOCK_RESET);
        market.tell(Fields.of("ClockReset").with("newTime", clockNs).with("previousTime", market.nowNs));
        market.nowNs = clockNs;
        for (ReferenceInstrument instrument : market.instruments.values()) {
            ReferenceStep end = instrument.timetable.auctionEnd;
            if (end != null) {
                instrument.timetable.auctionEnd = end.at(Math.max(clockNs, end.timeNs() - backNs));
                market.schedules.tellNext(instrument);
            }
        }
    }

    /** It models only a clock reset that is accepted, and only in a market without calendars, limits and money. */
    public boolean canResetClockTo(long timeNs) {
        return market.keepsCover()
                && !market.terms.flowClock()
                && market.nowNs - timeNs > ReferenceStep.SECOND_NS
                && market.assets.isEmpty()
                && market.limits.list().isEmpty()
                && market.instruments.values().stream().allMatch(each -> each.timetable.calendar == null);
    }

    private void continueUncrossesAndExpire() {
        market.instruments.values().forEach(instrument -> instrument.dueOrdersLeft = false);
        if (!market.isFirm()) {
            expireDueOrders();
        }
        boolean hasContinued = market.phases.continueUncrosses();
        if (market.isFirm()) {
            expireDueOrders();
        }
        if (hasContinued) {
            new ReferenceSettling(market, false).settle();
        }
    }

    private void expireDueOrders() {
        List<ReferenceOrder> due = those(
                market.live.values(), order -> market.isOverdue(order) && !market.instrumentOf(order).dueOrdersLeft);
        due.sort(Comparator.comparing(order -> order.terms.get(StatedTerm.EXPIRE_TIME)));
        long left = market.budget.dueLimit();
        for (ReferenceOrder order : due) {
            if (order.open > 0 && left > 0) {
                left--;
                market.budget.takeDue(() -> market.expire(order));
            } else if (order.open > 0 && !market.budget.applies()) {
                market.instrumentOf(order).dueOrdersLeft = true;
            }
        }
    }

    private void apply(Request request) {
        refuseIf(market.rulesVersion == 1 && request.hasNewValue(), RejectReason.BAD_ENUM);
        refuseIf(!market.keepsCover() && request.hasFlag(Request.New.ON_MARK), RejectReason.BAD_ENUM);
        refuseIf(
                market.noteIf(
                        !market.isFair() && request.hasFlag(Request.New.OF_VERSION_5), RareCase.FLAG_BEFORE_VERSION_5),
                RejectReason.BAD_ENUM);
        if (request instanceof Request.New order) {
            entry.enter(List.of(order));
        } else if (request instanceof Request.Linked linked) {
            entry.enter(linked.orders());
        } else if (request instanceof Request.Change change) {
            changes.change(change);
        } else if (request instanceof Request.MassCancel cancel) {
            market.works.massCancel(cancel, access.check(cancel.sessionId(), cancel.accountId()));
        } else if (request instanceof Request.ChangePhase change) {
            market.phases.change(change);
        } else if (request instanceof Request.Uncross uncross) {
            auctionRule = market.phases.uncross(uncross);
        } else if (request instanceof Request.AskIndicative ask) {
            market.phases.askIndicative(ask);
        } else if (request instanceof Request.SetSelfTradeDefault set) {
            market.selfTradeDefaults.put(set.participantId(), set.mode());
        } else if (request instanceof Request.StayAway stayAway) {
            market.works.disconnect(stayAway.sessionId());
        } else if (request instanceof Request.Command command) {
            controls.apply(command.sessionId(), command.fields());
        } else {
            market.works.onTimer();
        }
    }

    /** What decided the price of the uncross that was just asked for; null where none was. */
    public ReferenceAuction.Rule auctionRule() {
        return auctionRule;
    }

    /** False for a client that the engine may turn away, because the reference lets every client in, and for some clock resets. */
    public boolean canModel(Request request) {
        if (isClockReset(request)) {
            return canResetClockTo(clockNs);
        }
        if (request instanceof Request.Join) {
            return market.customers.canJoin(request.sessionId()) && market.capacities.hasSpareSessions();
        }
        return !(request instanceof Request.StayAway)
                || market.customers.hasJoined(request.sessionId()) && market.capacities.hasSpareSessions();
    }

    public int rulesVersion() {
        return market.rulesVersion;
    }

    public long capacity(CapacityKind kind) {
        return market.capacities.of(kind);
    }

    public long usage(CapacityKind kind) {
        return market.capacities.usage(kind);
    }

    /** The ids of the open accounts. */
    public List<Integer> accounts() {
        return List.copyOf(market.customers.accounts.keySet());
    }

    /** The present sizes of an instrument. */
    public MarketTerms.Listing listing(int instrumentId) {
        return market.instruments.get(instrumentId).listing;
    }

    public int liveCount() {
        return market.live.size();
    }

    /** One of the live orders, counted from 0 by order id. */
    public Event.OrderState live(int index) {
        return new ArrayList<>(market.live.values()).get(index).state();
    }

    /** The order that a request names, or null. */
    public Event.OrderState find(Request.Change request) {
        ReferenceOrder order = changes.find(request);
        return order == null ? null : order.state();
    }

    /** Whether the bound of live orders is reached for somebody. */
    public boolean isFull() {
        return !market.hasRoomFor(VenueAccess.OPERATOR, 1) || !market.hasRoomFor(VenueAccess.TRADER, 1);
    }

    /** Present phase of an instrument; null where there is no such instrument. */
    public TradingPhase phase(int instrumentId) {
        ReferenceInstrument instrument = market.instruments.get(instrumentId);
        return instrument == null ? null : instrument.phase;
    }

    /** Whether an instrument's book is crossed or locked. */
    public boolean isCrossed(int instrumentId) {
        return market.instruments.get(instrumentId).isCrossedOrLocked();
    }

    /** Whether timer events have yet to finish an instrument's uncross, or to apply what has waited for it. */
    public boolean isUncrossing(int instrumentId) {
        ReferenceInstrument instrument = market.instruments.get(instrumentId);
        return instrument != null && market.phases.isUnfinished(instrument);
    }

    /** Whether an instrument's day orders are still being expired. */
    public boolean isExpiring(int instrumentId) {
        return market.instruments.get(instrumentId).expiring;
    }

    /** The mark of an instrument; null where it has none. */
    public Long mark(int instrumentId) {
        ReferenceInstrument instrument = market.instruments.get(instrumentId);
        return instrument == null || instrument.contract == null ? null : instrument.contract.mark;
    }

    /** The price that the guard of a derivative holds, or null. */
    public Long heldPrice(int instrumentId) {
        return market.instruments.get(instrumentId).contract.safeguards.heldPrice;
    }

    /** Whether the outside prices of a derivative are stale. */
    public boolean isStale(int instrumentId) {
        return market.instruments.get(instrumentId).contract.safeguards.isStale(clockNs);
    }

    /** The position of an account in a derivative. */
    public BigInteger position(int accountId, int instrumentId) {
        return market.instruments.get(instrumentId).contract.position(accountId).quantity();
    }

    /** The liquidation price of an account's position; null where it has none. */
    public Long liquidationPrice(int accountId, int instrumentId) {
        ReferenceInstrument derivative = market.instruments.get(instrumentId);
        return position(accountId, instrumentId).signum() == 0
                ? null
                : ReferenceMargins.of(market, accountId, derivative.contract.quoteAssetId)
                        .liquidationPrice(derivative);
    }

    /** What an account has available in an asset. */
    public BigInteger available(int accountId, int assetId) {
        return ReferenceMargins.of(market, accountId, assetId).available();
    }

    /** The whole state that an observer can see. */
    public List<MarketView> view() {
        List<MarketView> views = new ArrayList<>();
        for (ReferenceInstrument instrument : market.instruments.values()) {
            List<ReferenceOrder> orders = instrument.placed();
            views.add(new MarketView(
                    instrument.id,
                    instrument.phase,
                    instrument.lastTradePrice,
                    instrument.expiring,
                    instrument.dueOrdersLeft,
                    instrument.electedOrdersLeft,
                    orders.stream().map(ReferenceOrder::state).toList(),
                    orders.stream().map(order -> Set.copyOf(order.names)).toList()));
        }
        return views;
    }
}
