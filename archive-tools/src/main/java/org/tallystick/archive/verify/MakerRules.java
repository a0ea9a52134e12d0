package org.tallystick.archive.verify;

import java.math.BigDecimal;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.agrona.collections.Int2ObjectHashMap;
import org.agrona.collections.IntHashSet;
import org.agrona.collections.Long2LongHashMap;
import org.tallystick.archive.internal.MakerText;
import org.tallystick.archive.replay.ReferenceData;
import org.tallystick.codecs.events.AccountClosedDecoder;
import org.tallystick.codecs.events.ClockResetDecoder;
import org.tallystick.codecs.events.InstrumentDelistedDecoder;
import org.tallystick.codecs.events.MmpGroupSetDecoder;
import org.tallystick.codecs.events.MmpResetDecoder;
import org.tallystick.codecs.events.MmpSetDecoder;
import org.tallystick.codecs.events.MmpTriggeredDecoder;
import org.tallystick.codecs.events.OrderRejectedDecoder;
import org.tallystick.codecs.events.OrderStateDecoder;
import org.tallystick.codecs.events.PhaseChangedDecoder;
import org.tallystick.codecs.events.TradeDecoder;
import org.tallystick.codecs.events.TradeSideDecoder;
import org.tallystick.codecs.schema.Names;
import org.tallystick.codecs.schema.OrderNumber;
import org.tallystick.codecs.types.AggressorSide;
import org.tallystick.codecs.types.CancelReason;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.TradingPhase;
import org.tallystick.engine.ExchangeEngine;
import org.tallystick.engine.book.Orders;
import org.tallystick.engine.market.ExchangeState;
import org.tallystick.engine.market.Instrument;
import org.tallystick.engine.request.MakerLimits;
import org.tallystick.engine.request.MakerScope;
import org.tallystick.engine.request.NewOrder;
import org.tallystick.engine.risk.MakerAccount;

/** Works out from the fills when each market maker protection must trigger, and checks its cancels and its freeze. */
final class MakerRules {
    private static final int NO_INSTRUMENT = Integer.MIN_VALUE;

    /** Engine time. */
    long nowNs = Long.MIN_VALUE;

    /** Whether the rules let cancels wait for an uncross in parts. */
    boolean hasFirmAuctions;

    private final Names names;
    private final Int2ObjectHashMap<Account> accounts = new Int2ObjectHashMap<>();
    private final Deque<MakerWindow> dueTriggers = new ArrayDeque<>();
    private final NavigableSet<Long> dueCancels = new TreeSet<>();
    private final IntHashSet continuousInstruments = new IntHashSet();

    /**
     * By instrument, the covered orders whose cancels may wait for an uncross in parts. No event marks its end, but the
     * instrument accepts no order until they are gone.
     */
    private final Int2ObjectHashMap<NavigableSet<Long>> waitingCancels = new Int2ObjectHashMap<>();

    /** The aggressor's order id in the last trade; in an uncross, minus the instrument's id. */
    private long incoming;

    private static final class Account {
        /** The instruments of its live protected orders, by order id. */
        final Long2LongHashMap orders = new Long2LongHashMap(NO_INSTRUMENT);

        final Map<MakerScope, MakerWindow> protections = new HashMap<>();
        final Map<Integer, MakerWindow> groups = new HashMap<>();
    }

    MakerRules(Names names) {
        this.names = names;
    }

    void restore(ExchangeEngine engine) {
        nowNs = engine.engineTimeNs();
        for (MakerAccount saved : engine.venue().exchange().makers().accounts()) {
            Account account = account(saved.protections().get(0).scope.accountId());
            saved.protections().forEach(each -> account.protections.put(each.scope, new MakerWindow(each)));
            saved.members().forEach(id -> account.groups.put(id, account.protections.get(saved.groupOf(id).scope)));
        }
        Orders live = engine.orders();
        ExchangeState state = new ExchangeState(engine.venue().exchange());
        for (Instrument instrument : ReferenceData.instruments(engine)) {
            engine.venue().exchange().forEachOrder(instrument, order -> {
                if ((live.flags(order) & (NewOrder.QUOTE | NewOrder.MMP)) != 0) {
                    account(live.accountId(order)).orders.put(live.orderId(order), instrument.id());
                }
            });
            onPhase(instrument.id(), instrument.phase().value());
            state.forEachWaitingChange(instrument, change -> {
                if (change.cancelReason != CancelReason.NULL_VAL) {
                    addWaiting(instrument.id(), change.orderId);
                }
            });
        }
    }

    private void onPhase(int instrumentId, long phase) {
        if (phase == TradingPhase.CONTINUOUS.value()) {
            continuousInstruments.add(instrumentId);
        } else {
            continuousInstruments.remove(instrumentId);
        }
    }

    private void addWaiting(int instrumentId, long orderId) {
        waitingCancels.computeIfAbsent(instrumentId, id -> new TreeSet<>()).add(orderId);
    }

    private boolean isWaiting(int instrumentId, long orderId) {
        return waitingCancels.containsKey(instrumentId)
                && waitingCancels.get(instrumentId).contains(orderId);
    }

    private void checkNoCancelWaits(int instrumentId) {
        if (waitingCancels.containsKey(instrumentId)) {
            throw Imbalance.ofMarket(
                    "order " + OrderNumber.text(waitingCancels.get(instrumentId).first())
                            + " is still live, and its instrument trades again",
                    "its cancel by the end of the uncross");
        }
    }

    private Account account(int accountId) {
        return accounts.computeIfAbsent(accountId, id -> new Account());
    }

    /** In the order in which they are judged. */
    private List<MakerWindow> covering(int accountId, int instrumentId) {
        Account account = accounts.get(accountId);
        if (account == null || account.protections.isEmpty()) {
            return List.of();
        }
        return Stream.of(
                        account.protections.get(new MakerScope(accountId, instrumentId, "")),
                        account.groups.get(instrumentId),
                        account.protections.get(new MakerScope(accountId, NO_INSTRUMENT, "")))
                .filter(Objects::nonNull)
                .toList();
    }

    void onAccepted(OrderStateDecoder order) {
        checkNothingIsDue();
        checkNoCancelWaits(order.instrumentId());
        if (order.flags().quote() || order.flags().mmp()) {
            for (MakerWindow each : covering(order.accountId(), order.instrumentId())) {
                checkNotFrozen(each, "a protected order is accepted");
            }
            account(order.accountId()).orders.put(order.orderId(), order.instrumentId());
        }
    }

    private void checkNotFrozen(MakerWindow protection, String action) {
        if (protection.isFrozen(nowNs)) {
            throw Imbalance.ofMarket(
                    action + " while " + name(protection.scope) + " is frozen",
                    "a reset or the end of the freeze first");
        }
    }

    void onEnded(int accountId, int instrumentId, long orderId) {
        NavigableSet<Long> waiting = waitingCancels.get(instrumentId);
        if (waiting != null && waiting.remove(orderId) && waiting.isEmpty()) {
            waitingCancels.remove(instrumentId);
        }
        Account account = accounts.get(accountId);
        if (account != null && account.orders.remove(orderId) != NO_INSTRUMENT && !dueCancels.isEmpty()) {
            dueCancels.remove(orderId);
        }
    }

    void checkPulled(int instrumentId, long orderId) {
        if (!isWaiting(instrumentId, orderId) && (dueCancels.isEmpty() || dueCancels.first() != orderId)) {
            throw Imbalance.ofMarket(
                    "market maker protection cancels order " + OrderNumber.text(orderId),
                    dueCancels.isEmpty()
                            ? "a trigger that covers it first"
                            : "the oldest covered order, " + OrderNumber.text(dueCancels.first()));
        }
    }

    void onTrade(TradeDecoder trade) {
        if (accounts.isEmpty() && waitingCancels.isEmpty()) {
            return;
        }
        long aggressor = trade.aggressorRaw() == AggressorSide.NONE.value()
                ? -trade.instrumentId()
                : (trade.aggressorRaw() == AggressorSide.BUY.value() ? trade.buy() : trade.sell()).orderId();
        if (aggressor == incoming) {
            checkNoCancelIsDue();
        } else {
            checkNothingIsDue();
        }
        if (trade.aggressorRaw() != AggressorSide.NONE.value()) {
            checkNoCancelWaits(trade.instrumentId());
        }
        incoming = aggressor;
        List<MakerWindow> buyer = count(trade, true);
        List<MakerWindow> seller = count(trade, false);
        judge(buyer, trade.buy());
        judge(seller, trade.sell());
    }

    private List<MakerWindow> count(TradeDecoder trade, boolean isBuy) {
        TradeSideDecoder side = isBuy ? trade.buy() : trade.sell();
        Account account = accounts.get(side.accountId());
        boolean isProtected = account != null && account.orders.containsKey(side.orderId());
        List<MakerWindow> protections = isProtected ? covering(side.accountId(), trade.instrumentId()) : List.of();
        for (MakerWindow each : protections) {
            if (!isWaiting(trade.instrumentId(), side.orderId())) {
                checkNotFrozen(each, "a protected order trades");
            }
            each.count(
                    isBuy,
                    BigDecimal.valueOf(
                            trade.quantity(),
                            names.instrument(trade.instrumentId()).qtyDecimals()),
                    nowNs);
        }
        if (side.leavesQty() == 0) {
            onEnded(side.accountId(), trade.instrumentId(), side.orderId());
        }
        return protections;
    }

    private void judge(List<MakerWindow> protections, TradeSideDecoder side) {
        for (MakerWindow each : protections) {
            if (each.judge(side.sessionId())) {
                dueTriggers.add(each);
            }
        }
    }

    /** Any event but a trade or the state of an order. */
    void onEvent(EventFields event) {
        switch (event.message().templateId()) {
            case MmpSetDecoder.TEMPLATE_ID -> set(scope(event), event);
            case MmpGroupSetDecoder.TEMPLATE_ID -> assign(scope(event));
            case MmpResetDecoder.TEMPLATE_ID -> reset(scope(event));
            case MmpTriggeredDecoder.TEMPLATE_ID -> trigger(scope(event), event);
            case OrderRejectedDecoder.TEMPLATE_ID -> checkRejected(event);
            case PhaseChangedDecoder.TEMPLATE_ID -> onPhase(event.instrumentId(), event.number("phase"));
            case AccountClosedDecoder.TEMPLATE_ID -> accounts.remove(event.accountId());
            case InstrumentDelistedDecoder.TEMPLATE_ID -> {
                continuousInstruments.remove(event.instrumentId());
                accounts.forEachInt((id, account) -> {
                    account.protections.remove(new MakerScope(id, event.instrumentId(), ""));
                    account.groups.remove(event.instrumentId());
                });
            }
            case ClockResetDecoder.TEMPLATE_ID -> {
                nowNs = event.number("newTime");
                for (Account account : accounts.values()) {
                    account.protections.values().forEach(each -> each.setTimeBack(event.number("previousTime"), nowNs));
                }
            }
            default -> {
                // No other event changes a protection.
            }
        }
    }

    private static MakerScope scope(EventFields event) {
        return new MakerScope(event.accountId(), event.instrumentId(), event.text("mmpGroup"));
    }

    private MakerWindow existing(MakerScope scope) {
        MakerWindow protection = account(scope.accountId()).protections.get(scope);
        if (protection == null) {
            throw Imbalance.ofMarket("it names " + name(scope), "a protection that was set");
        }
        return protection;
    }

    private void set(MakerScope scope, EventFields event) {
        checkNothingIsDue();
        Account account = account(scope.accountId());
        MakerLimits settings = new MakerLimits(
                event.number("quantityLimit"), event.number("netLimit"), (int) event.number("windowMs"), (int)
                        event.number("freezeMs"));
        if (settings.equals(MakerLimits.NONE)) {
            account.groups.values().removeIf(existing(scope)::equals);
            account.protections.remove(scope);
        } else if (settings.windowMs() > 0) {
            account.protections.computeIfAbsent(scope, MakerWindow::new).settings = settings;
        } else {
            throw Imbalance.ofMarket(name(scope) + " has no window", "one of at least 1 ms");
        }
    }

    private void assign(MakerScope scope) {
        Map<Integer, MakerWindow> groups = account(scope.accountId()).groups;
        MakerWindow old = groups.remove(scope.instrumentId());
        if (scope.hasGroup()) {
            MakerWindow group = existing(new MakerScope(scope.accountId(), NO_INSTRUMENT, scope.group()));
            if (!group.equals(old)) {
                checkNotFrozen(group, "an instrument joins");
            }
            groups.put(scope.instrumentId(), group);
        }
    }

    private void reset(MakerScope scope) {
        checkNothingIsDue();
        if (scope.hasGroup()) {
            existing(scope).reset();
        } else if (scope.hasInstrument()) {
            covering(scope.accountId(), scope.instrumentId()).forEach(MakerWindow::reset);
        } else {
            account(scope.accountId()).protections.values().forEach(MakerWindow::reset);
        }
    }

    private void trigger(MakerScope scope, EventFields event) {
        checkNoCancelIsDue();
        MakerWindow due = dueTriggers.poll();
        if (due == null || !due.scope.equals(scope)) {
            throw Imbalance.ofMarket(
                    name(scope) + " triggers",
                    due == null ? "fills that reach a limit first" : "a trigger of " + name(due.scope));
        }
        due.onTriggered(event, nowNs);
        account(scope.accountId()).orders.forEachLong((orderId, instrumentId) -> {
            if (covering(scope.accountId(), (int) instrumentId).contains(due)) {
                expectCancel((int) instrumentId, orderId);
            }
        });
    }

    private void expectCancel(int instrumentId, long orderId) {
        if (hasFirmAuctions && !continuousInstruments.contains(instrumentId)) {
            addWaiting(instrumentId, orderId);
        } else if (!isWaiting(instrumentId, orderId)) {
            dueCancels.add(orderId);
        }
    }

    private void checkRejected(EventFields event) {
        if (event.number("reason") == RejectReason.MMP_FROZEN.value()
                && covering(event.accountId(), event.instrumentId()).stream().noneMatch(each -> each.isFrozen(nowNs))) {
            throw Imbalance.ofMarket("an order is rejected with MMP_FROZEN", "a frozen protection that covers it");
        }
    }

    /** The incoming order has finished. */
    void checkNothingIsDue() {
        checkNoCancelIsDue();
        if (!dueTriggers.isEmpty()) {
            throw Imbalance.ofMarket(
                    name(dueTriggers.element().scope) + " has reached a limit, and has not triggered",
                    "MmpTriggered right after the incoming order");
        }
    }

    private void checkNoCancelIsDue() {
        if (!dueCancels.isEmpty()) {
            throw Imbalance.ofMarket(
                    "order " + OrderNumber.text(dueCancels.first())
                            + " is still live after its protection has triggered",
                    "that all covered orders are cancelled at once");
        }
    }

    private String name(MakerScope scope) {
        return "the protection of " + MakerText.scope(scope, names);
    }
}
