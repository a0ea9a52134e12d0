package org.tallystick.engine.ledger;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.clearing.ClearingTerms;
import org.tallystick.codecs.clearing.Contract;
import org.tallystick.codecs.clearing.ExactNumber;
import org.tallystick.codecs.types.LedgerAccount;
import org.tallystick.codecs.types.TransferKind;
import org.tallystick.engine.index.DueHeap;
import org.tallystick.engine.request.EngineClock;
import org.tallystick.engine.request.InstrumentDefinition;

/**
 * All assets, balances and positions. Money moves only here, and always between two ledger accounts. An
 * {@link IllegalStateException} means that an invariant is broken, and stops the node.
 */
public final class Ledger {
    private final LedgerEvents events;
    private final EngineClock clock;
    private final NavigableMap<Integer, Asset> assets = new TreeMap<>();
    private final Set<String> symbols = new TreeSet<>();
    private final NavigableMap<Integer, ClearedInstrument> instruments = new TreeMap<>();
    private final DueHeap timedMarks = new DueHeap(new DueHeap.Places());
    private final Deque<Position> freePositions = new ArrayDeque<>();
    private final TrialBalance trialBalance = new TrialBalance();
    private int balanceCount;
    private int positionCount;

    public Ledger(LedgerEvents events, EngineClock clock) {
        this.events = events;
        this.clock = clock;
    }

    /** By id. For reading only. */
    public NavigableMap<Integer, Asset> assets() {
        return assets;
    }

    /** By id. For reading only. */
    public NavigableMap<Integer, ClearedInstrument> instruments() {
        return instruments;
    }

    /** The ids of the derivatives, by the time of their next timed mark. */
    public DueHeap timedMarks() {
        return timedMarks;
    }

    public TrialBalance trialBalance() {
        return trialBalance;
    }

    public boolean hasSymbol(String symbol) {
        return symbols.contains(symbol);
    }

    public int balanceCount() {
        return balanceCount;
    }

    public int positionCount() {
        return positionCount;
    }

    /** Its id and symbol are free. */
    public Asset addAsset(int id, String symbol, int decimals) {
        Asset asset = new Asset(id, symbol, decimals);
        assets.put(id, asset);
        symbols.add(symbol);
        trialBalance.add(asset);
        return asset;
    }

    /** Its terms have passed the {@link ContractRules}. */
    public ClearedInstrument addInstrument(InstrumentDefinition definition, ClearingTerms terms) {
        Asset quote = assets.get(terms.quoteAssetId());
        Asset base = assets.get(terms.baseAssetId());
        Contract contract = new Contract(terms, ContractRules.units(definition, quote, base));
        ClearedInstrument instrument = new ClearedInstrument(definition.id(), contract, quote, base, timedMarks, clock);
        instruments.put(definition.id(), instrument);
        if (terms.isDerivative()) {
            quote.addPool(definition.id(), instrument.pool());
        }
        return instrument;
    }

    /** Whether an account has, or can get, a balance in an asset and in a second one, which may be null. */
    boolean hasRoom(int accountId, Asset asset, Asset second) {
        return balanceCount + lacks(accountId, asset) + lacks(accountId, second) <= MessageLimits.MAX_BALANCES;
    }

    private static int lacks(int accountId, Asset asset) {
        return asset != null && !asset.balances().has(accountId) ? 1 : 0;
    }

    /** Whether a derivative can have so many positions more. */
    boolean hasRoom(ClearedInstrument instrument, int more) {
        int stated = instrument.contract().terms().maxPositions();
        return instrument.positions().count() + more
                        <= (stated == ClearingTerms.ABSENT ? MessageLimits.USUAL_MAX_POSITIONS : stated)
                && positionCount + more <= MessageLimits.MAX_POSITIONS;
    }

    /** The balance of an account, which begins if there is none. */
    Balance open(Asset asset, int accountId) {
        Balance balance = asset.balances().get(accountId);
        return balance == null ? begin(asset, accountId) : balance;
    }

    private Balance begin(Asset asset, int accountId) {
        Balance balance = new Balance(asset.id(), LedgerAccount.CASH, accountId);
        asset.balances().add(accountId, balance);
        balanceCount++;
        return balance;
    }

    /** The position of an account or of the house, which begins if there is none. */
    Position open(ClearedInstrument instrument, int accountId) {
        Position position = accountId == Contract.HOUSE
                ? instrument.house()
                : instrument.positions().get(accountId);
        if (position == null) {
            position = freePositions.isEmpty() ? new Position() : freePositions.pop();
            position.balance = open(instrument.quote(), accountId);
            instrument.positions().add(accountId, position);
            positionCount++;
        }
        return position;
    }

    /** Ends a position that has nothing left. All its numbers are 0 then. */
    void closeIfEmpty(ClearedInstrument instrument, Position position) {
        if (position.balance != null && position.isFlat() && !position.hasOrders()) {
            instrument.positions().remove(position.accountId());
            positionCount--;
            freePositions.push(position);
        }
    }

    /** Moves cash. An amount of 0, or a payment to oneself, is no movement. */
    void transfer(Balance from, Balance to, long amount, TransferKind kind, LedgerEvents.Cause cause) {
        if (amount != 0 && !from.equals(to)) {
            move(from, to, amount);
            trialBalance.onTransfer(from, to, amount);
            events.transferBooked(from, to, amount, kind, cause);
        }
    }

    private static void move(Balance from, Balance to, long amount) {
        if (amount < 0 || from.cash < amount || from.assetId() != to.assetId()) {
            requireFromOutside(from, to, amount);
        }
        from.cash -= amount;
        to.cash += amount;
    }

    private static void requireFromOutside(Balance from, Balance to, long amount) {
        if (amount < 0
                || from.kind() != LedgerAccount.OUTSIDE
                || from.cash < amount - Long.MAX_VALUE
                || from.assetId() != to.assetId()) {
            throw broken(from, "cannot pay " + amount + " to " + to.kind() + " of asset " + to.assetId());
        }
    }

    /** Moves cash to the hold, or back if the change is negative. */
    void hold(Balance balance, long change, int instrumentId, long orderId) {
        hold(balance, change);
        events.holdChanged(balance, change, instrumentId, orderId);
    }

    /** The same without an event, for an order of a snapshot. */
    static void hold(Balance balance, long change) {
        if (change > balance.cash || -change > balance.hold) {
            throw broken(balance, "cannot change its hold by " + change);
        }
        balance.cash -= change;
        balance.hold += change;
    }

    private static IllegalStateException broken(Balance balance, String what) {
        return new IllegalStateException("the ledger does not balance: " + balance.kind()
                + (balance.accountId() > 0 ? " of account " + balance.accountId() : "") + " has " + balance.cash
                + " of asset " + balance.assetId() + ", holds " + balance.hold + ", and " + what);
    }

    /** As a snapshot says: what the exchange has of an asset. */
    public static void restore(Asset asset, long total, long fees, long commonPool) {
        asset.outside.cash = -total;
        asset.fees().cash = fees;
        asset.commonPool().cash = commonPool;
    }

    /** As a snapshot says: the cash and hold of an account, as cash. Its orders then take their holds. */
    public void restore(Asset asset, int accountId, long balance) {
        open(asset, accountId).cash = balance;
    }

    /** As a snapshot says: the pool of a derivative. */
    public static void restore(ClearedInstrument instrument, long pool) {
        instrument.pool().cash = pool;
    }

    /** As a snapshot says, after the mark: a position. */
    public void restore(
            ClearedInstrument instrument, int accountId, ExactNumber lots, ExactNumber settledValue, ExactNumber cost) {
        Position position = open(instrument, accountId);
        position.lots.set(lots);
        position.settledValue.set(settledValue);
        position.cost.set(cost);
        if (position.balance != null) {
            instrument.review(position);
        }
    }
}
