package org.tallystick.engine.ledger;

import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.IntUnaryOperator;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.Rules;
import org.tallystick.codecs.clearing.ClearingTerms;
import org.tallystick.codecs.clearing.Contract;
import org.tallystick.codecs.clearing.ExactNumber;
import org.tallystick.codecs.types.LedgerAccount;
import org.tallystick.codecs.types.PositionCause;
import org.tallystick.codecs.types.TransferKind;
import org.tallystick.engine.index.DueHeap;
import org.tallystick.engine.request.EngineClock;
import org.tallystick.engine.request.InstrumentDefinition;
import org.tallystick.engine.request.NewOrder;
import org.tallystick.engine.risk.Shares;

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
    private final Deque<Holding> freeHoldings = new ArrayDeque<>();
    private final Shares shares;
    private final IntUnaryOperator participants;
    private final AccountBalances balances;
    private int[] positionsOfParticipant = {};
    private boolean keepsCover;
    private int positionCount;

    /** {@code participants} tells the owner of an account. */
    public Ledger(LedgerEvents events, EngineClock clock, Shares shares, IntUnaryOperator participants) {
        this.events = events;
        this.clock = clock;
        this.shares = shares;
        this.participants = participants;
        balances = new AccountBalances(shares, participants);
    }

    /** Where this brings cover, the stresses are wrong until each derivative is {@linkplain Settlement#recount recounted}. */
    public void follow(Rules rules) {
        if (!keepsCover && rules.has(Rules.Feature.SOLVENCY)) {
            keepsCover = true;
            balances.keepCover();
            instruments.values().forEach(ClearedInstrument::keepCover);
        }
    }

    /** Whether the rules have {@link Rules.Feature#SOLVENCY}. */
    public boolean keepsCover() {
        return keepsCover;
    }

    /** Ends the balances that have become empty, and throws if the transaction has left an account uncovered. */
    public void endTransaction() {
        balances.endTransaction();
    }

    AccountBalances balances() {
        return balances;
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
        return balances.count();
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
        balances.add(asset);
        return asset;
    }

    /** Its terms have passed the {@link ContractRules}. */
    public ClearedInstrument addInstrument(InstrumentDefinition definition, ClearingTerms terms) {
        Asset quote = assets.get(terms.quoteAssetId());
        Asset base = assets.get(terms.baseAssetId());
        Contract contract = new Contract(terms, ContractRules.units(definition, quote, base));
        ClearedInstrument instrument =
                new ClearedInstrument(definition.id(), contract, quote, base, timedMarks, clock, balances);
        if (keepsCover) {
            instrument.keepCover();
        }
        instruments.put(definition.id(), instrument);
        if (terms.isDerivative()) {
            quote.addPool(definition.id(), instrument.pool());
        }
        return instrument;
    }

    /** Whether an account has, or can get, a balance in an asset and in a second one, which may be null. */
    boolean hasRoom(int accountId, Asset asset, Asset second) {
        return balances.hasRoom(accountId, lacks(accountId, asset) + lacks(accountId, second));
    }

    static int lacks(int accountId, Asset asset) {
        return asset != null && !asset.balances().has(accountId) ? 1 : 0;
    }

    /** Whether a derivative can have so many positions more, whoever gets them. */
    boolean hasRoom(ClearedInstrument instrument, int more) {
        return instrument.positions().count() + more <= maxPositions(instrument)
                && positionCount + more <= MessageLimits.MAX_POSITIONS;
    }

    private static int maxPositions(ClearedInstrument instrument) {
        int stated = instrument.contract().terms().maxPositions();
        return stated == ClearingTerms.ABSENT ? MessageLimits.USUAL_MAX_POSITIONS : stated;
    }

    /** Whether a participant can have one more position in a derivative. */
    boolean hasRoomForPosition(ClearedInstrument instrument, int participantId) {
        if (!keepsCover) {
            return hasRoom(instrument, 1);
        }
        Holding own = instrument.holdings.get(participantId);
        return shares.allows(
                        maxPositions(instrument), instrument.positions().count(), own == null ? 0 : own.positions, 1)
                && shares.allows(
                        MessageLimits.MAX_POSITIONS,
                        positionCount,
                        participantId < positionsOfParticipant.length ? positionsOfParticipant[participantId] : 0,
                        1);
    }

    /** Whether an account can have so many more orders that do not count, where a derivative has this bound for them. */
    public boolean hasRoomForUncounted(ClearedInstrument instrument, int accountId, long bound, int more) {
        Holding own = instrument.holdings.get(participants.applyAsInt(accountId));
        return shares.allows(bound, instrument.uncountedOrders, own == null ? 0 : own.uncountedOrders, more);
    }

    void countUncounted(ClearedInstrument instrument, int accountId, int change) {
        Holding holding = holdingOf(instrument, accountId);
        holding.uncountedOrders += change;
        instrument.uncountedOrders += change;
        endIfEmpty(instrument, holding);
    }

    private Holding holdingOf(ClearedInstrument instrument, int accountId) {
        int participantId = participants.applyAsInt(accountId);
        Holding holding = instrument.holdings.get(participantId);
        if (holding == null) {
            holding = freeHoldings.isEmpty() ? new Holding() : freeHoldings.pop();
            holding.participantId = participantId;
            instrument.holdings.add(participantId, holding);
        }
        return holding;
    }

    private void endIfEmpty(ClearedInstrument instrument, Holding holding) {
        if (holding.positions == 0 && holding.uncountedOrders == 0) {
            instrument.holdings.remove(holding.participantId);
            freeHoldings.push(holding);
        }
    }

    private void countPosition(Holding holding, int change) {
        if (holding.participantId >= positionsOfParticipant.length) {
            positionsOfParticipant = Arrays.copyOf(positionsOfParticipant, 2 * holding.participantId + 1);
        }
        positionsOfParticipant[holding.participantId] += change;
        holding.positions += change;
        positionCount += change;
    }

    /** The balance of an account, which begins if there is none. */
    Balance open(Asset asset, int accountId) {
        Balance balance = asset.balances().get(accountId);
        return balance == null ? balances.begin(asset, accountId) : balance;
    }

    /** The position of an account or of the house, which begins if there is none. */
    Position open(ClearedInstrument instrument, int accountId) {
        Position position = accountId == Contract.HOUSE
                ? instrument.house()
                : instrument.positions().get(accountId);
        return position == null ? begin(instrument, accountId) : position;
    }

    private Position begin(ClearedInstrument instrument, int accountId) {
        Position position = freePositions.isEmpty() ? new Position() : freePositions.pop();
        position.balance = open(instrument.quote(), accountId);
        position.balance.users++;
        position.holding = holdingOf(instrument, accountId);
        instrument.positions().add(accountId, position);
        countPosition(position.holding, 1);
        return position;
    }

    /** Adds signed lots to a position at a price, without a trade. */
    void change(ClearedInstrument instrument, Position position, ExactNumber lots, long ticks, PositionCause why) {
        instrument.trade(position, lots, ticks);
        events.positionChanged(instrument, position, lots, instrument.price(ticks), why, NewOrder.ABSENT);
    }

    /** Ends a position that has nothing left. All its numbers are 0 then. */
    void closeIfEmpty(ClearedInstrument instrument, Position position) {
        if (position.balance != null && position.isFlat() && !position.hasOrders()) {
            instrument.positions().remove(position.accountId());
            countPosition(position.holding, -1);
            endIfEmpty(instrument, position.holding);
            balances.release(position.balance);
            freePositions.push(position);
        }
    }

    /** Moves cash. An amount of 0, or a payment to oneself, is no movement. */
    void transfer(Balance from, Balance to, long amount, TransferKind kind, LedgerEvents.Cause cause) {
        if (amount != 0 && !from.equals(to)) {
            move(from, to, amount);
            balances.changed(from);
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
        balances.changed(balance);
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

    static IllegalStateException broken(Balance balance, String what) {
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

    /** As a snapshot says, after the mark: the pool of a derivative. */
    public static void restore(ClearedInstrument instrument, long pool) {
        instrument.pool().cash = pool;
        instrument.findStep();
    }

    /** As a snapshot says, after the mark: a position. */
    public void restore(
            ClearedInstrument instrument, int accountId, ExactNumber lots, ExactNumber settledValue, ExactNumber cost) {
        Position position = open(instrument, accountId);
        position.lots.set(lots);
        position.settledValue.set(settledValue);
        position.cost.set(cost);
        if (position.balance != null) {
            instrument.revalue(position);
        }
    }
}
