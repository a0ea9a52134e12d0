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
import org.tallystick.codecs.InternalApi;
import org.tallystick.codecs.Rules;
import org.tallystick.codecs.clearing.ClearingTerms;
import org.tallystick.codecs.clearing.SettlementTerms;
import org.tallystick.codecs.events.FrameHeaderDecoder;
import org.tallystick.codecs.schema.Names;
import org.tallystick.codecs.types.LedgerAccount;

/**
 * A ledger that derives balances, margins and positions from the event stream alone. Between transactions, the figures
 * equal the exchange's. {@link org.tallystick.client.market.MarketFeed#ledger} returns a replica that the feed keeps up
 * to date. A standalone replica must be given all events, from the first one on.
 *
 * <p>An event costs constant time, and a mark price one step for each position. Figures are computed on each read, in
 * time that grows with the account's positions. Not thread-safe.
 */
public final class LedgerReplica implements LedgerView, EventHandler {
    final LedgerState state = new LedgerState();
    private final LedgerEvents events;
    private LedgerListener[] listeners = {};

    /** Creates an empty ledger. */
    public LedgerReplica() {
        events = new LedgerEvents(state);
    }

    /**
     * Applies one event, and skips events that do not concern money. Listeners are notified by {@link #onCommit()}.
     *
     * @param templateId the event's SBE template id
     * @param buffer     the buffer that holds the event
     * @param offset     the offset of the event's SBE message header
     */
    public void onEvent(int templateId, DirectBuffer buffer, int offset) {
        events.apply(templateId, buffer, offset);
    }

    @Override
    public void onEvent(long seq, int topic, int templateId, DirectBuffer buffer, int offset, int length) {
        events.apply(templateId, buffer, offset);
    }

    /**
     * Sets the engine time of the events that follow. Without this call or {@link #onBegin}, prices never become stale
     * by age, and the day of a liquidation budget never ends.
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

    /** Ends a transaction, and notifies the listeners of the changes on the calling thread. */
    public void onCommit() {
        state.publish(listeners);
    }

    @Override
    public void onCommit(FrameHeaderDecoder header) {
        onCommit();
    }

    /**
     * Subscribes a listener to all further changes. A listener that subscribes twice is still called only once.
     *
     * @param listener called at the end of each transaction that changes the ledger
     */
    public void subscribe(LedgerListener listener) {
        unsubscribe(listener);
        listeners = Arrays.copyOf(listeners, listeners.length + 1);
        listeners[listeners.length - 1] = listener;
    }

    /**
     * Unsubscribes a listener. Does nothing if the listener is not subscribed.
     *
     * @param listener the listener to remove
     */
    public void unsubscribe(LedgerListener listener) {
        listeners =
                Arrays.stream(listeners).filter(each -> !listener.equals(each)).toArray(LedgerListener[]::new);
    }

    /**
     * {@return false if this ledger has missed definitions, and so must be rebuilt from the first event} That happens
     * if an event refers to an unknown asset or instrument, or after loading a snapshot from an older release: one
     * without clearing if the exchange has assets, or one without version 4 or 5 of the rules if the exchange has
     * derivatives under that version.
     */
    public boolean isComplete() {
        return state.isComplete;
    }

    /** {@return whether the exchange runs version 4 of the rules or later, so derivatives have {@link Safeguards}} */
    public boolean hasSafeguards() {
        return state.hasSafeguards;
    }

    /**
     * {@return whether any collar and price bands of an instrument follow the {@linkplain Safeguards#anchor anchor}
     * instead of trades} That is so for a derivative with an index price, from version 5 of the rules on.
     *
     * @param instrumentId the instrument's id
     */
    public boolean anchorsBands(int instrumentId) {
        ReplicaInstrument instrument = state.instruments.get(instrumentId);
        return state.isFair && instrument != null && instrument.index != ReplicaInstrument.ABSENT;
    }

    /**
     * Forgets the settlement terms and the features of version 5 of the rules and later. A market feed calls this
     * before loading a snapshot of the public feed, so that a later basis or upgrade does not apply to the snapshot's
     * past events.
     */
    public void beforePublicSnapshot() {
        state.isFair = false;
        state.rules = LedgerState.FIRST_RULES;
        for (ReplicaInstrument each : state.instruments.values()) {
            each.settlementTerms = SettlementTerms.NONE;
        }
    }

    /**
     * {@return whether an account's money is frozen, by a freeze of the account or of the whole participant}
     *
     * @param accountId the account's id
     */
    public boolean isFrozen(int accountId) {
        return state.frozenAccounts.contains(accountId)
                || state.frozenParticipants.contains(state.owners.get(accountId));
    }

    /**
     * {@return whether this ledger is {@linkplain #isComplete complete} and has no assets or participants' fee rates}
     */
    public boolean isEmpty() {
        return state.isComplete && state.assets.isEmpty() && state.makerFeesPpm.isEmpty();
    }

    /**
     * Writes a snapshot of the whole ledger, except definitions and freezes. Call this between transactions.
     *
     * @param out receives the bytes for {@link #restore}
     * @throws IOException if writing fails
     */
    public void save(DataOutput out) throws IOException {
        save(out, 0);
    }

    /**
     * Writes a snapshot of what a participant may see: the participant's accounts and fee rates, and the mark prices.
     * Call this between transactions.
     *
     * @param out           receives the bytes for {@link #restore}
     * @param participantId the participant's id; 0 for the whole ledger
     * @throws IOException if writing fails
     */
    public void save(DataOutput out, int participantId) throws IOException {
        SavedLedger.write(state, out, participantId);
    }

    /** {@return whether any listener is subscribed} */
    public boolean hasListeners() {
        return listeners.length > 0;
    }

    /**
     * Loads the snapshot of another replica, and notifies the listeners. This replica must first be given the other's
     * events for {@linkplain Names#isDefinition definitions}, {@linkplain Names#isChange changes of definitions} and
     * freezes.
     *
     * @param saved positioned at the first byte that {@link #save} wrote; afterwards, just past the last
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
    public boolean follows(Rules.Feature feature) {
        return state.rules.has(feature);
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
     * {@return a cleared instrument with the fee rates that a participant pays; null if the instrument is unknown or
     * not cleared}
     *
     * @param participantId the participant's id
     * @param instrumentId  the instrument's id
     */
    public ClearedInstrument instrumentOf(int participantId, int instrumentId) {
        ReplicaInstrument instrument = state.instruments.get(instrumentId);
        return instrument == null
                ? null
                : instrument.figures(
                        ownFeePpm(participantId, true),
                        ownFeePpm(participantId, false),
                        state.hasSafeguards,
                        state.timeNs);
    }

    /**
     * {@return a participant's own fee rate in parts per million; {@link ClearingTerms#ABSENT} without one}
     *
     * @param participantId the participant's id
     * @param isMaker       true for the maker's rate, false for the taker's
     */
    @InternalApi
    public int ownFeePpm(int participantId, boolean isMaker) {
        return (int)
                Math.max(ClearingTerms.ABSENT, (isMaker ? state.makerFeesPpm : state.takerFeesPpm).get(participantId));
    }

    @Override
    public List<Balance> balances() {
        return Stream.concat(accountIds().flatMap(id -> balances(id).stream()), exchangeBalances().stream())
                .toList();
    }

    /** {@return the exchange's own balances that are not 0: fees, common insurance funds, then derivatives' funds} */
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
     * {@return the equity, leverage and margin ratio of an account in one asset} An unknown account has zero amounts.
     *
     * @param accountId the account's id
     * @param assetId   the id of an asset that this ledger must know
     */
    public AccountRisk risk(int accountId, int assetId) {
        ReplicaAccount account = state.accounts.get(accountId);
        return (account == null ? new ReplicaAccount(accountId) : account).risk(asset(assetId));
    }

    /**
     * {@return a derivative's open interest: the total quantity of the long positions that this ledger sees} The result
     * is 0 for spot, and null if the instrument is unknown or not cleared.
     *
     * @param instrumentId the instrument's id
     */
    public BigDecimal openInterest(int instrumentId) {
        ReplicaInstrument instrument = state.instruments.get(instrumentId);
        return instrument == null ? null : instrument.quantity(instrument.longLots);
    }

    private Stream<Integer> accountIds() {
        return state.accounts.keySet().stream().sorted();
    }
}
