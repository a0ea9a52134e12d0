package org.tallystick.client.clearing;

import java.io.DataOutput;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.agrona.DirectBuffer;
import org.tallystick.client.EventHandler;
import org.tallystick.codecs.Rules;
import org.tallystick.codecs.clearing.ClearingTerms;
import org.tallystick.codecs.clearing.SettlementTerms;
import org.tallystick.codecs.events.FrameHeaderDecoder;
import org.tallystick.codecs.schema.Names;
import org.tallystick.codecs.types.LedgerAccount;

/**
 * Balances, margins and positions from the event stream alone, equal to the exchange's lists between transactions. A
 * {@code MarketReplica} has one, and so has a {@code MarketFeed}. By itself, it takes all events from the first one on.
 *
 * <p>An event costs constant time, and a mark one step for each position. Figures are computed when they are read, in
 * time that grows with the account's positions. One thread at a time.
 */
public final class LedgerReplica implements LedgerView, EventHandler {
    final LedgerState state = new LedgerState();
    private final LedgerEvents events;
    private LedgerListener[] listeners = {};

    /** An empty ledger. */
    public LedgerReplica() {
        events = new LedgerEvents(state);
    }

    /**
     * Takes one event. Those that change no money are skipped.
     *
     * @param templateId of its message in the schema of events
     * @param buffer     holding the event
     * @param offset     of its SBE message header
     */
    public void onEvent(int templateId, DirectBuffer buffer, int offset) {
        events.apply(templateId, buffer, offset);
    }

    @Override
    public void onEvent(long seq, int topic, int templateId, DirectBuffer buffer, int offset, int length) {
        events.apply(templateId, buffer, offset);
    }

    /**
     * States the engine time of the events that follow. Without it, no anchor ages and no day of a budget ends.
     *
     * @param timeNs nanoseconds since the epoch
     */
    public void onTime(long timeNs) {
        state.timeNs = timeNs;
    }

    @Override
    public void onBegin(FrameHeaderDecoder header) {
        onTime(header.engineTime());
    }

    /** A transaction has ended: the listeners are notified of its changes. */
    public void onCommit() {
        state.publish(listeners);
    }

    @Override
    public void onCommit(FrameHeaderDecoder header) {
        onCommit();
    }

    /**
     * Subscribes a listener to all further changes.
     *
     * @param listener takes the changes
     */
    public void subscribe(LedgerListener listener) {
        unsubscribe(listener);
        listeners = Arrays.copyOf(listeners, listeners.length + 1);
        listeners[listeners.length - 1] = listener;
    }

    /**
     * Ends a subscription.
     *
     * @param listener takes the changes
     */
    public void unsubscribe(LedgerListener listener) {
        listeners =
                Arrays.stream(listeners).filter(each -> !listener.equals(each)).toArray(LedgerListener[]::new);
    }

    /**
     * {@return false if an event referred to an asset or an instrument whose definition it has missed} That happens
     * after loading a snapshot that a release without clearing has saved from an exchange with assets, or one without
     * version 4 or 5 of the rules from an exchange with derivatives under that version. Then read all events again.
     */
    public boolean isComplete() {
        return state.isComplete;
    }

    /** {@return whether the exchange has version 4 of the rules or later, so that its derivatives have {@link Safeguards}} */
    public boolean hasSafeguards() {
        return state.hasSafeguards;
    }

    /**
     * {@return whether any collar and price bands of an instrument follow its anchor, and not its trades} Those of a derivative with
     * an index do, from version 5 of the rules on.
     *
     * @param instrumentId number of the instrument
     */
    public boolean anchorsBands(int instrumentId) {
        ReplicaInstrument instrument = state.instruments.get(instrumentId);
        return state.isFair && instrument != null && instrument.index != ReplicaInstrument.ABSENT;
    }

    /** Prepares for the past events in a snapshot of the public feed. A later basis or upgrade must not apply to them. */
    public void beforePublicSnapshot() {
        state.isFair = false;
        state.measuresLocks = false;
        for (ReplicaInstrument each : state.instruments.values()) {
            each.settlementTerms = SettlementTerms.NONE;
        }
    }

    /**
     * {@return whether the money of an account is frozen, by itself or with its participant}
     *
     * @param accountId number of the account
     */
    public boolean isFrozen(int accountId) {
        return state.frozenAccounts.contains(accountId)
                || state.frozenParticipants.contains(state.owners.get(accountId));
    }

    /**
     * {@return whether any account of a participant has a position, or an order that needs margin, in a derivative}
     *
     * @param participantId number of the participant
     * @param instrumentId  number of the instrument
     */
    public boolean isExposed(int participantId, int instrumentId) {
        ReplicaInstrument instrument = state.instruments.get(instrumentId);
        return instrument != null
                && instrument.positions.values().stream()
                        .anyMatch(each -> state.owners.get(each.account.id) == participantId);
    }

    /** {@return whether no event has been about money} */
    public boolean isEmpty() {
        return state.isComplete && state.assets.isEmpty() && state.makerFeesPpm.isEmpty();
    }

    /**
     * Saves everything but the definitions, between transactions.
     *
     * @param out takes the bytes for {@link #restore}
     * @throws IOException where that fails
     */
    public void save(DataOutput out) throws IOException {
        save(out, 0);
    }

    /**
     * Saves what a participant may see: its accounts and rates, and the marks.
     *
     * @param out           takes the bytes for {@link #restore}
     * @param participantId number of the participant; 0 for everything
     * @throws IOException where that fails
     */
    public void save(DataOutput out, int participantId) throws IOException {
        save(out, participantId, Rules.NEWEST.schemaVersion());
    }

    /**
     * Saves the same in the layout that a reader knows.
     *
     * @param out           takes the bytes for {@link #restore}
     * @param participantId number of the participant; 0 for everything
     * @param schemaVersion of the reader
     * @throws IOException where that fails
     */
    public void save(DataOutput out, int participantId, int schemaVersion) throws IOException {
        SavedLedger.write(state, out, participantId, schemaVersion);
    }

    /** {@return whether anybody hears its changes} */
    public boolean hasListeners() {
        return listeners.length > 0;
    }

    /**
     * Resumes from the snapshot of another replica. This one must have had that one's
     * {@linkplain Names#isDefinition definitions}, their {@linkplain Names#isChange changes}, and the freezes.
     *
     * @param saved at the first byte that {@link #save} wrote; it is left behind the last
     */
    public void restore(ByteBuffer saved) {
        SavedLedger.read(state, saved);
        onCommit();
    }

    @Override
    public boolean isLocked(int accountId, int assetId) {
        return state.isFair && LedgerView.super.isLocked(accountId, assetId);
    }

    @Override
    public boolean measuresLocks() {
        return state.measuresLocks;
    }

    @Override
    public List<Asset> assets() {
        return new ArrayList<>(state.assets.values())
                .stream().sorted(Comparator.comparing(Asset::symbol)).toList();
    }

    @Override
    public Asset asset(int assetId) {
        return state.assets.get(assetId);
    }

    @Override
    public List<ClearedInstrument> instruments() {
        return state.instruments.keySet().stream()
                .map(this::instrument)
                .sorted(Comparator.comparing(ClearedInstrument::symbol))
                .toList();
    }

    @Override
    public ClearedInstrument instrument(int instrumentId) {
        return instrumentOf(0, instrumentId);
    }

    @Override
    public ClearedInstrument instrumentFor(int accountId, int instrumentId) {
        return instrumentOf(state.owners.get(accountId), instrumentId);
    }

    /**
     * {@return a cleared instrument with the fee rates of a participant, or null}
     *
     * @param participantId number of the participant
     * @param instrumentId  number of the instrument
     */
    public ClearedInstrument instrumentOf(int participantId, int instrumentId) {
        ReplicaInstrument instrument = state.instruments.get(instrumentId);
        return instrument == null
                ? null
                : instrument.figures(
                        (int) Math.max(ClearingTerms.ABSENT, state.makerFeesPpm.get(participantId)),
                        (int) Math.max(ClearingTerms.ABSENT, state.takerFeesPpm.get(participantId)),
                        state.hasSafeguards,
                        state.timeNs);
    }

    @Override
    public List<Balance> balances() {
        return Stream.concat(accountIds().flatMap(id -> balances(id).stream()), exchangeBalances().stream())
                .toList();
    }

    /** {@return the fees, common pools and pools that are not 0} */
    public List<Balance> exchangeBalances() {
        List<Balance> own = new ArrayList<>();
        state.fees.forEachLong(
                (id, units) -> own.add(Balance.unheld(LedgerAccount.FEES, 0, 0, asset((int) id), units)));
        state.commonPools.forEachLong(
                (id, units) -> own.add(Balance.unheld(LedgerAccount.COMMON_POOL, 0, 0, asset((int) id), units)));
        for (ReplicaInstrument each : state.instruments.values()) {
            own.add(Balance.unheld(LedgerAccount.POOL, 0, each.id, each.quote, each.pool));
        }
        return own.stream()
                .filter(each -> !each.isEmpty())
                .sorted(Balance.ORDER)
                .toList();
    }

    @Override
    public List<Balance> balances(int accountId) {
        ReplicaAccount account = state.accounts.get(accountId);
        return account == null ? List.of() : account.balances(state.assets::get);
    }

    @Override
    public List<Position> positions() {
        return accountIds().flatMap(id -> positions(id).stream()).toList();
    }

    @Override
    public List<Position> positions(int accountId) {
        ReplicaAccount account = state.accounts.get(accountId);
        return account == null ? List.of() : account.positions(each -> true, state.hasSafeguards);
    }

    @Override
    public Position position(int accountId, int instrumentId) {
        ReplicaAccount account = state.accounts.get(accountId);
        List<Position> found = account == null
                ? List.of()
                : account.positions(each -> each.instrument.id == instrumentId, state.hasSafeguards);
        return found.isEmpty() ? null : found.get(0);
    }

    /**
     * {@return the equity, leverage and margin ratio of an account}
     *
     * @param accountId number of the account
     * @param assetId   number of an asset that the ledger has
     */
    public AccountRisk risk(int accountId, int assetId) {
        ReplicaAccount account = state.accounts.get(accountId);
        return (account == null ? new ReplicaAccount(accountId) : account).risk(asset(assetId));
    }

    /**
     * {@return the sum of the long positions that this ledger sees; null where the instrument is not cleared}
     *
     * @param instrumentId number of the instrument
     */
    public BigDecimal openInterest(int instrumentId) {
        ReplicaInstrument instrument = state.instruments.get(instrumentId);
        return instrument == null ? null : instrument.quantity(instrument.longLots);
    }

    private Stream<Integer> accountIds() {
        return state.accounts.keySet().stream().sorted();
    }
}
