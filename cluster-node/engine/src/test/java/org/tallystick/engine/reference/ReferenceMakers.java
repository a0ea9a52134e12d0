package org.tallystick.engine.reference;

import static org.tallystick.engine.reference.ReferenceChecks.blameIf;
import static org.tallystick.engine.reference.ReferenceChecks.refuseIf;
import static org.tallystick.engine.reference.ReferenceInstrument.those;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import org.tallystick.codecs.types.CancelReason;
import org.tallystick.codecs.types.MmpLimit;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.engine.reference.ReferenceMakerProtection.Scope;

/** Market maker protection: section 10 of {@code docs/reference/protection.md}. */
final class ReferenceMakers {
    private static final int MOST_OF_AN_ACCOUNT = 256;
    private static final int MOST_OF_A_PARTICIPANT = 8_192;
    private static final int MOST_ENTRIES = 65_536;
    private static final int STEPS_OF_ALL = 8;
    private static final long GREATEST_LIMIT = 100_000_000_000_000L * ReferenceLimitSet.ONE;
    private static final String ACCOUNT = "accountId";
    private static final String INSTRUMENT = "instrumentId";
    private static final String GROUP = "mmpGroup";
    private static final String QUANTITY = "quantityLimit";
    private static final String NET = "netLimit";
    private static final String WINDOW = "windowMs";
    private static final List<String> SETTINGS = List.of(QUANTITY, NET, WINDOW, "freezeMs");

    private record Trigger(MmpLimit limit, int sessionId) {}

    /** How many protections have triggered so far. */
    long triggerCount;

    private final ReferenceMarket market;
    private final Map<Scope, ReferenceMakerProtection> protections = new LinkedHashMap<>();

    /** Those that wait for the incoming order to finish. */
    private final Map<ReferenceMakerProtection, Trigger> triggered = new LinkedHashMap<>();

    ReferenceMakers(ReferenceMarket market) {
        this.market = market;
    }

    private List<ReferenceMakerProtection> all(Predicate<ReferenceMakerProtection> wanted) {
        return protections.values().stream()
                .filter(wanted)
                .sorted(Comparator.comparing(each -> each.scope.rank()))
                .toList();
    }

    private List<ReferenceMakerProtection> of(int accountId) {
        return all(each -> each.scope.accountId() == accountId);
    }

    private List<ReferenceMakerProtection> covering(ReferenceOrder order) {
        return all(each -> each.covers(order));
    }

    private Scope checkedScope(int sender, Fields command, boolean mayNameBoth) {
        Scope scope = Scope.of(command);
        RejectReason denied = market.customers.checkAccess(sender, scope.accountId());
        boolean isOperator = market.customers.isOperator(sender);
        refuseIf(!isOperator && denied == RejectReason.NOT_AUTHORIZED, denied);
        blameIf(!market.customers.accounts.containsKey(scope.accountId()), RejectReason.UNKNOWN_ACCOUNT, ACCOUNT);
        blameIf(!isOperator && denied == RejectReason.NOT_OWNER, denied, ACCOUNT);
        if (command.has(INSTRUMENT)) {
            blameIf(market.assets.containsKey(scope.instrumentId()), RejectReason.UNSUPPORTED, INSTRUMENT);
            blameIf(!market.instruments.containsKey(scope.instrumentId()), RejectReason.UNKNOWN_INSTRUMENT, INSTRUMENT);
            blameIf(command.has(GROUP) && !mayNameBoth, RejectReason.FIELD_NOT_ALLOWED, GROUP);
        }
        return scope;
    }

    void set(int sender, Fields command) {
        for (String field : SETTINGS) {
            long value = command.number(field, 0);
            blameIf(value < 0 || value > GREATEST_LIMIT, RejectReason.BAD_VALUE, field);
        }
        Scope scope = checkedScope(sender, command, false);
        if (SETTINGS.stream().noneMatch(command::has)) {
            refuseIf(!protections.containsKey(scope), RejectReason.UNKNOWN_MMP);
            market.noteIf(!protections.remove(scope).members.isEmpty(), RareCase.MMP_GROUP_REMOVED);
        } else {
            blameIf(!command.has(QUANTITY) && !command.has(NET), RejectReason.MISSING_FIELD, QUANTITY);
            blameIf(command.number(QUANTITY, 1) == 0, RejectReason.BAD_VALUE, QUANTITY);
            blameIf(command.number(NET, 1) == 0, RejectReason.BAD_VALUE, NET);
            blameIf(!command.has(WINDOW), RejectReason.MISSING_FIELD, WINDOW);
            blameIf(command.number(WINDOW) == 0, RejectReason.BAD_VALUE, WINDOW);
            if (!protections.containsKey(scope)) {
                add(scope);
            }
            market.noteIf(protections.get(scope).isCounting(), RareCase.MMP_CHANGED_IN_WINDOW);
            market.noteIf(protections.get(scope).isFrozen(), RareCase.MMP_CHANGED_IN_FREEZE);
            protections.get(scope).settings = command;
        }
        market.tell(command.renamed("MmpSet"));
    }

    private void add(Scope scope) {
        int account = scope.accountId();
        refuseIf(
                market.noteIf(of(account).size() == MOST_OF_AN_ACCOUNT, RareCase.MMP_ACCOUNT_FULL),
                RejectReason.BOUND_REACHED);
        checkEntries(account);
        int present = those(market.live.values(), order -> order.isProtected() && order.request.accountId() == account)
                .size();
        refuseIf(
                market.noteIf(
                        of(account).isEmpty() && present > 0 && !allowsOrders(account, present),
                        RareCase.MMP_FIRST_WITH_TOO_MANY_ORDERS),
                RejectReason.BOUND_REACHED);
        protections.put(scope, new ReferenceMakerProtection(scope));
    }

    private void checkEntries(int account) {
        long own = 1 + entries(each -> VenueAccess.sessionOf(each.scope.accountId()) == VenueAccess.sessionOf(account));
        refuseIf(
                own > MOST_OF_A_PARTICIPANT || !market.quotas.allows(MOST_ENTRIES, 1 + entries(each -> true), own),
                RejectReason.BOUND_REACHED);
    }

    private long entries(Predicate<ReferenceMakerProtection> counted) {
        return all(counted).stream().mapToLong(each -> 1 + each.members.size()).sum();
    }

    private boolean allowsOrders(int account, int more) {
        List<ReferenceOrder> counted = those(
                market.live.values(),
                order -> order.isProtected() && !of(order.request.accountId()).isEmpty());
        int own = more
                + those(counted, order -> order.participantId() == VenueAccess.sessionOf(account))
                        .size();
        long most = market.terms.maxWorkPerStep();
        return own <= most && market.quotas.allows(STEPS_OF_ALL * most, counted.size() + more, own);
    }

    void group(int sender, Fields command) {
        Scope scope = checkedScope(sender, command, true);
        List<ReferenceMakerProtection> left = of(scope.accountId()).stream()
                .filter(each -> each.members.contains(scope.instrumentId()))
                .toList();
        ReferenceMakerProtection joined =
                command.has(GROUP) ? protections.get(new Scope(scope.accountId(), null, scope.group())) : null;
        blameIf(command.has(GROUP) ? joined == null : left.isEmpty(), RejectReason.UNKNOWN_MMP, GROUP);
        blameIf(joined != null && joined.isFrozen() && !left.contains(joined), RejectReason.MMP_FROZEN, GROUP);
        if (left.isEmpty()) {
            checkEntries(scope.accountId());
        }
        left.forEach(each -> each.members.remove(scope.instrumentId()));
        if (joined != null) {
            joined.members.add(scope.instrumentId());
        }
        market.tell(command.renamed("MmpGroupSet"));
    }

    void reset(int sender, Fields command) {
        Scope scope = checkedScope(sender, command, false);
        List<ReferenceMakerProtection> named = of(scope.accountId()).stream()
                .filter(each -> !command.has(GROUP) || each.scope.equals(scope))
                .filter(each -> !command.has(INSTRUMENT) || each.covers(scope.instrumentId()))
                .toList();
        refuseIf(named.isEmpty() && (command.has(GROUP) || command.has(INSTRUMENT)), RejectReason.UNKNOWN_MMP);
        named.forEach(ReferenceMakerProtection::reset);
        market.tell(command.renamed("MmpReset"));
    }

    void pass(long timeNs) {
        protections.values().forEach(each -> each.pass(market, timeNs));
    }

    boolean isAnyRunning() {
        return !all(each -> each.isCounting() || each.isFrozen()).isEmpty();
    }

    /** Checks a new order of a message that has so many. */
    void check(ReferenceOrder order, int count) {
        int account = order.request.accountId();
        refuseIf(covering(order).stream().anyMatch(ReferenceMakerProtection::isFrozen), RejectReason.MMP_FROZEN);
        refuseIf(
                market.noteIf(
                        order.isProtected() && !of(account).isEmpty() && !allowsOrders(account, count),
                        RareCase.MMP_TOO_MANY_ORDERS),
                RejectReason.BOUND_REACHED);
    }

    void traded(ReferenceOrder buy, ReferenceOrder sell, long quantity) {
        BigDecimal exact =
                BigDecimal.valueOf(quantity, market.instrumentOf(buy).listing.qtyDecimals());
        covering(buy).forEach(each -> each.count(true, exact));
        covering(sell).forEach(each -> each.count(false, exact));
        for (ReferenceOrder order : List.of(buy, sell)) {
            for (ReferenceMakerProtection each : covering(order)) {
                if (each.reachedLimit() != null) {
                    triggered.putIfAbsent(each, new Trigger(each.reachedLimit(), order.request.sessionId()));
                }
            }
        }
    }

    /** An incoming order or an uncross has finished. */
    void cancelTriggered(RareCase cause) {
        market.noteIf(triggered.size() > 1, RareCase.MMP_SEVERAL_AT_ONCE);
        triggered.forEach((protection, trigger) -> {
            triggerCount++;
            market.note(cause);
            market.note(List.of(RareCase.MMP_OF_INSTRUMENT, RareCase.MMP_OF_GROUP, RareCase.MMP_OF_ACCOUNT)
                    .get(protection.scope.rank()));
            market.noteIf(protection.isFull(), RareCase.MMP_SUM_FULL);
            market.noteIf(protection.hasFineSums(), RareCase.MMP_FINE_SUMS);
            Fields report = protection.freeze(market.nowNs).with("mmpLimit", trigger.limit);
            market.tell(report.renamed("MmpTriggered").with("sessionId", trigger.sessionId));
            market.report(trigger.sessionId, report);
            those(market.live.values(), protection::covers).forEach(this::cancel);
        });
        triggered.clear();
    }

    void cancel(ReferenceOrder order) {
        if (order.open == 0
                || market.waits.defersCancel(order, CancelReason.MMP_TRIGGERED, RareCase.MMP_CANCEL_WAITS)) {
            return;
        }
        ReferenceOrder entry = market.links.entryOf(order);
        market.noteIf(!market.instrumentOf(order).placed().contains(order), RareCase.MMP_CANCELS_UNPLACED);
        market.noteIf(market.links.releaseStop(order, partner -> true), RareCase.MMP_LEAVES_STOP);
        market.cancel(order, CancelReason.MMP_TRIGGERED);
        if (market.noteIf(entry != null && entry.open > 0, RareCase.MMP_ENDS_ENTRY)) {
            market.cancel(entry, CancelReason.OCO);
        }
    }

    void delisted(int instrumentId) {
        market.noteIf(
                protections.keySet().removeIf(scope -> Objects.equals(scope.instrumentId(), instrumentId)),
                RareCase.MMP_DELISTED);
        protections
                .values()
                .forEach(each -> market.noteIf(each.members.remove(instrumentId), RareCase.MMP_MEMBER_DELISTED));
    }

    void closed(int accountId) {
        market.noteIf(protections.keySet().removeIf(scope -> scope.accountId() == accountId), RareCase.MMP_CLOSED);
    }

    List<Fields> list(int participantId) {
        List<Fields> entries = new ArrayList<>();
        for (ReferenceMakerProtection each : protections.values()) {
            if (market.customers.sees(participantId, VenueAccess.sessionOf(each.scope.accountId()))) {
                entries.add(each.listed(market.nowNs));
                each.members.forEach(id -> entries.add(
                        each.settings.as("ListedMmpMember", ACCOUNT, GROUP).with(INSTRUMENT, id)));
            }
        }
        return entries;
    }
}
