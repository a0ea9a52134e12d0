package org.tallystick.client.clearing;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.agrona.collections.Int2IntHashMap;
import org.agrona.collections.Int2ObjectHashMap;
import org.agrona.collections.IntHashSet;
import org.agrona.collections.Long2LongHashMap;
import org.agrona.collections.Long2ObjectHashMap;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.Rules;
import org.tallystick.codecs.clearing.ExactNumber;
import org.tallystick.codecs.events.InstrumentAmendedDecoder;

/** What a {@link LedgerReplica} knows, and what the current transaction has changed. */
final class LedgerState {
    static final Rules FIRST_RULES = new Rules(MessageLimits.MIN_RULES_VERSION);

    final Int2ObjectHashMap<Asset> assets = new Int2ObjectHashMap<>();
    final Int2ObjectHashMap<ReplicaInstrument> instruments = new Int2ObjectHashMap<>();
    final Int2ObjectHashMap<ReplicaAccount> accounts = new Int2ObjectHashMap<>();
    final Int2IntHashMap owners = new Int2IntHashMap(0);

    // By asset.
    final Long2LongHashMap fees = new Long2LongHashMap(0);
    final Long2LongHashMap commonPools = new Long2LongHashMap(0);

    // By participant.
    final Long2LongHashMap makerFeesPpm = new Long2LongHashMap(Long.MIN_VALUE);
    final Long2LongHashMap takerFeesPpm = new Long2LongHashMap(Long.MIN_VALUE);

    final IntHashSet frozenAccounts = new IntHashSet();
    final IntHashSet frozenParticipants = new IntHashSet();

    final IntHashSet changedAssets = new IntHashSet();
    final IntHashSet changedInstruments = new IntHashSet();

    final List<Liquidation> liquidations = new ArrayList<>();

    boolean isComplete = true;
    boolean hasSafeguards;

    /** Whether the rules have settlement terms, debts and locks. */
    boolean isFair;

    /** The newest rules that an event or a saved ledger has stated. A saved ledger states none before version 6. */
    Rules rules = FIRST_RULES;

    long timeNs;

    final Long2ObjectHashMap<ReplicaPosition.CountedOrder> orders = new Long2ObjectHashMap<>();
    private final Deque<ReplicaPosition.CountedOrder> unusedOrders = new ArrayDeque<>();
    private final Deque<ReplicaPosition> unusedPositions = new ArrayDeque<>();
    private final List<ReplicaAccount> changedAccounts = new ArrayList<>();
    private final List<Consumer<LedgerListener>> notices = new ArrayList<>();
    private final List<ReplicaPosition> settledToZero = new ArrayList<>();
    private final ExactNumber scratch = new ExactNumber();

    void follow(int rulesVersion) {
        rules = new Rules(Math.max(rules.version(), rulesVersion));
    }

    /** The account, which is about to change. */
    ReplicaAccount account(int accountId) {
        ReplicaAccount account = accounts.computeIfAbsent(accountId, ReplicaAccount::new);
        onChanged(account);
        return account;
    }

    private void onChanged(ReplicaAccount account) {
        if (!account.isChanged) {
            account.isChanged = true;
            changedAccounts.add(account);
        }
    }

    /** The position, which is about to change. */
    ReplicaPosition position(int accountId, ReplicaInstrument instrument) {
        ReplicaAccount account = account(accountId);
        ReplicaPosition position = instrument.positions.get(accountId);
        if (position == null) {
            position = unusedPositions.isEmpty() ? new ReplicaPosition() : unusedPositions.pop();
            position.account = account;
            position.instrument = instrument;
            position.cost.set(0);
            instrument.positions.put(accountId, position);
            account.positions.put(instrument.id, position);
        }
        return position;
    }

    void dropIfEmpty(ReplicaPosition position) {
        if (position.isEmpty()) {
            position.instrument.positions.remove(position.account.id);
            position.account.positions.remove(position.instrument.id);
            unusedPositions.push(position);
        }
    }

    void count(
            ReplicaPosition position, long orderId, boolean isBuy, boolean isReduceOnly, long limitTicks, long lots) {
        ReplicaPosition.CountedOrder order =
                unusedOrders.isEmpty() ? new ReplicaPosition.CountedOrder() : unusedOrders.pop();
        order.orderId = orderId;
        order.isBuy = isBuy;
        order.isReduceOnly = isReduceOnly;
        order.limitTicks = limitTicks;
        order.lots = lots;
        orders.put(orderId, order);
        position.add(order, scratch);
    }

    /** An order has a lower open quantity, or counts no longer if that is 0. Orders that do not count are skipped. */
    void lower(long orderId, long leavesQty) {
        ReplicaPosition.CountedOrder order = orders.get(orderId);
        if (order == null) {
            return;
        }
        ReplicaPosition position = order.position;
        onChanged(position.account);
        if (leavesQty == 0) {
            position.remove(order, scratch);
            unusedOrders.push(orders.remove(orderId));
            dropIfEmpty(position);
        } else {
            long lots = leavesQty / position.instrument.lotSize();
            position.count(order, lots - order.lots, scratch);
            order.lots = lots;
        }
    }

    void run(ReplicaInstrument instrument) {
        for (ReplicaPosition position : instrument.positions.values()) {
            position.settle();
            onChanged(position.account);
            if (position.isEmpty()) {
                settledToZero.add(position);
            }
        }
        while (!settledToZero.isEmpty()) {
            dropIfEmpty(settledToZero.remove(settledToZero.size() - 1));
        }
    }

    void amend(ReplicaInstrument instrument, InstrumentAmendedDecoder event) {
        instrument.amend(event);
        instrument.positions.values().forEach(position -> onChanged(position.account));
        changedInstruments.add(instrument.id);
    }

    void delist(int instrumentId) {
        ReplicaInstrument instrument = instruments.remove(instrumentId);
        if (instrument != null) {
            // It still has positions only if a later snapshot is being loaded.
            for (ReplicaPosition position : instrument.positions.values()) {
                position.account.positions.remove(instrumentId);
            }
            changedInstruments.remove(instrumentId);
            notices.add(listener -> listener.onDelisted(instrumentId));
        }
    }

    void refund(int accountId, int instrumentId, long amount) {
        notices.add(listener -> listener.onRefund(accountId, instrumentId, amount));
    }

    void closeAccount(int accountId) {
        changedAccounts.remove(accounts.remove(accountId));
        owners.remove(accountId);
        frozenAccounts.remove(accountId);
        notices.add(listener -> listener.onAccountClosed(accountId));
    }

    void closeParticipant(int participantId) {
        makerFeesPpm.remove(participantId);
        takerFeesPpm.remove(participantId);
        frozenParticipants.remove(participantId);
    }

    /** Account 0 stands for the whole participant. */
    void freeze(int participantId, int accountId, boolean isFrozen) {
        IntHashSet frozen = accountId == 0 ? frozenParticipants : frozenAccounts;
        int id = accountId == 0 ? participantId : accountId;
        if (isFrozen ? frozen.add(id) : frozen.remove(id)) {
            notices.add(listener -> listener.onFreeze(participantId, accountId, isFrozen));
        }
    }

    /** Forgets all but the definitions. */
    void clear() {
        for (ReplicaAccount account : accounts.values()) {
            account.amounts.clear();
            account.debts = Map.of();
            account.positions.clear();
            onChanged(account);
        }
        for (ReplicaInstrument instrument : instruments.values()) {
            instrument.positions.clear();
            instrument.longLots.set(0);
            changedInstruments.add(instrument.id);
        }
        orders.clear();
        List.of(fees, commonPools, makerFeesPpm, takerFeesPpm).forEach(Long2LongHashMap::clear);
    }

    /** Reports the changes, and clears them. */
    void publish(LedgerListener... listeners) {
        if (changedAccounts.isEmpty() && changedAssets.isEmpty() && changedInstruments.isEmpty() && notices.isEmpty()) {
            return;
        }
        for (LedgerListener listener : listeners) {
            if (!liquidations.isEmpty()) {
                liquidations.forEach(listener::onLiquidation);
            }
            if (!notices.isEmpty()) {
                notices.forEach(notice -> notice.accept(listener));
            }
            for (IntHashSet.IntIterator ids = changedAssets.iterator(); ids.hasNext(); ) {
                listener.onAsset(ids.nextValue());
            }
            for (IntHashSet.IntIterator ids = changedInstruments.iterator(); ids.hasNext(); ) {
                listener.onInstrument(ids.nextValue());
            }
            for (ReplicaAccount account : changedAccounts) {
                listener.onAccount(account.id);
            }
        }
        for (ReplicaAccount account : changedAccounts) {
            account.isChanged = false;
        }
        liquidations.clear();
        notices.clear();
        changedAccounts.clear();
        changedAssets.clear();
        changedInstruments.clear();
    }
}
