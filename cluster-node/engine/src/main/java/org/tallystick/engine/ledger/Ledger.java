package org.tallystick.engine.ledger;

import static org.tallystick.engine.ledger.ExactTable.NONE;
import static org.tallystick.engine.ledger.Positions.COST;
import static org.tallystick.engine.ledger.Positions.LOTS;
import static org.tallystick.engine.ledger.Positions.SETTLED_VALUE;

import java.util.Arrays;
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
import org.tallystick.codecs.types.PositionCause;
import org.tallystick.codecs.types.TransferKind;
import org.tallystick.engine.index.DueHeap;
import org.tallystick.engine.request.EngineClock;
import org.tallystick.engine.request.InstrumentDefinition;
import org.tallystick.engine.request.NewOrder;
import org.tallystick.engine.risk.Quotas;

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
    private final CycleSchedule schedule;
    private final Debts debts;
    private final TrialBalance trialBalance;
    private final Quotas quotas;
    private final IntUnaryOperator participants;
    private final AccountBalances ofAccounts;
    private final Balances balances;
    private final Positions positions;
    private final Holdings holdings;
    private final QuoteLoss quoteLoss = new QuoteLoss();
    private int[] positionsOfParticipant = {};
    private boolean keepsCover;
    private boolean isFair;
    private boolean keepsStops;
    private boolean measuresGuards;
    private boolean keepsPricesLive;
    private boolean keepsDistances;
    private boolean locksByRisk;
    private boolean splitsFunding;
    private boolean roundsPerOrder;
    private boolean netsBustedFees;
    private boolean hasChangedDebtors;
    private boolean hasChangedFunding;
    private int positionCount;

    /** {@code participants} maps an account to its owner. */
    public Ledger(LedgerEvents events, EngineClock clock, Quotas quotas, IntUnaryOperator participants) {
        this.events = events;
        this.clock = clock;
        this.quotas = quotas;
        this.participants = participants;
        ofAccounts = new AccountBalances(quotas, participants, this::onDebtor);
        schedule = new CycleSchedule(clock, this::onFunding);
        debts = new Debts(this, ofAccounts, events);
        balances = ofAccounts.table;
        positions = new Positions(balances);
        holdings = positions.holdings;
        trialBalance = new TrialBalance(balances);
    }

    /** Where this brings cover, the stresses are wrong until each derivative is {@linkplain Settlement#recount recounted}. */
    public void follow(Rules rules) {
        isFair = rules.has(Rules.Feature.FAIR_CLEARING);
        keepsStops = rules.has(Rules.Feature.LASTING_STOPS);
        measuresGuards = rules.has(Rules.Feature.MEASURED_GUARDS);
        keepsPricesLive = rules.has(Rules.Feature.LIVE_PRICES);
        keepsDistances = keepsPricesLive && !rules.has(Rules.Feature.RESETTING_ANCHORS);
        locksByRisk = rules.has(Rules.Feature.RISK_LOCKS);
        splitsFunding = !rules.has(Rules.Feature.WHOLE_FUNDING);
        roundsPerOrder = rules.has(Rules.Feature.ORDER_FEES);
        netsBustedFees = rules.has(Rules.Feature.BUST_FEES);
        if (!keepsCover && rules.has(Rules.Feature.SOLVENCY)) {
            keepsCover = true;
            ofAccounts.keepCover();
            instruments.values().forEach(ClearedInstrument::keepCover);
        }
    }

    /** Whether the rules have {@link Rules.Feature#SOLVENCY}. */
    public boolean keepsCover() {
        return keepsCover;
    }

    /** Whether they have {@link Rules.Feature#FAIR_CLEARING}. */
    public boolean isFair() {
        return isFair;
    }

    /** Whether they have {@link Rules.Feature#LASTING_STOPS}. */
    public boolean keepsStops() {
        return keepsStops;
    }

    /** Whether the rules have {@link Rules.Feature#MEASURED_GUARDS}. */
    public boolean measuresGuards() {
        return measuresGuards;
    }

    /** Whether the rules have {@link Rules.Feature#LIVE_PRICES}. */
    public boolean keepsPricesLive() {
        return keepsPricesLive;
    }

    /** Whether an operator's reference price keeps its distance from the anchor, as under version 6 alone. */
    public boolean keepsDistances() {
        return keepsDistances;
    }

    /** Whether the rules lack {@link Rules.Feature#WHOLE_FUNDING}. */
    public boolean splitsFunding() {
        return splitsFunding;
    }

    /** Whether the rules have {@link Rules.Feature#ORDER_FEES}. */
    public boolean roundsPerOrder() {
        return roundsPerOrder;
    }

    /** Whether a bust books its refunds as fees and rebates, so that their sums in a statement are net. */
    public boolean netsBustedFees() {
        return netsBustedFees;
    }

    private void onDebtor(int balance) {
        debts.changed(balance);
        hasChangedDebtors = true;
    }

    private void onFunding() {
        hasChangedFunding = true;
    }

    public Debts debts() {
        return debts;
    }

    /** Takes debts from what has become available, before their accounts can spend it. */
    public void collectDebts() {
        if (hasChangedDebtors) {
            debts.collect();
            hasChangedDebtors = false;
        }
    }

    /** How much of an account's available balance stale prices lock. Older rules lock all or nothing. */
    long lockedByStale(Asset asset, int accountId) {
        if (measuresGuards) {
            return asset.doubtfulPrices.riskOfStale(accountId, locksByRisk);
        }
        return isFair && asset.doubtfulPrices.affect(accountId, false) ? Long.MAX_VALUE : 0;
    }

    /** How much of an account's available balance its orders must leave, because of stale prices and quotes beyond the band. */
    long locked(Asset asset, int accountId) {
        long stale = lockedByStale(asset, accountId);
        return measuresGuards
                ? stale
                        + Math.min(
                                asset.doubtfulPrices.lossAtQuotes(accountId, locksByRisk ? quoteLoss : null),
                                Long.MAX_VALUE - stale)
                : stale;
    }

    long locked(int balance) {
        return balances.hasUsers(balance) ? locked(ofAccounts.assetOf(balance), balances.accountId(balance)) : 0;
    }

    /** Collects debts, publishes funding forecasts and ends empty balances. It throws if an account is left uncovered. */
    public void endTransaction() {
        collectDebts();
        if (hasChangedFunding) {
            schedule.publishForecasts(events);
            hasChangedFunding = false;
        }
        ofAccounts.endTransaction();
    }

    public Balances balances() {
        return balances;
    }

    public Positions positions() {
        return positions;
    }

    /** A transfer in flight from this balance has ended. */
    void release(int balance) {
        ofAccounts.release(balance);
    }

    /** By id. For reading only. */
    public NavigableMap<Integer, Asset> assets() {
        return assets;
    }

    /** By id. For reading only. */
    public NavigableMap<Integer, ClearedInstrument> instruments() {
        return instruments;
    }

    /** The ids of the derivatives, by the time of their next timed mark price. */
    public DueHeap timedMarks() {
        return schedule.marks;
    }

    /** The same by the time of their next scheduled funding. */
    public DueHeap scheduledFundings() {
        return schedule.fundings;
    }

    public TrialBalance trialBalance() {
        return trialBalance;
    }

    public boolean hasSymbol(String symbol) {
        return symbols.contains(symbol);
    }

    public int balanceCount() {
        return ofAccounts.count();
    }

    public int positionCount() {
        return positionCount;
    }

    /** Its id and symbol are free. */
    public Asset addAsset(int id, String symbol, int decimals) {
        Asset asset = new Asset(id, symbol, decimals, balances, clock);
        assets.put(id, asset);
        symbols.add(symbol);
        trialBalance.add(asset);
        ofAccounts.add(asset);
        return asset;
    }

    /** Its clearing terms have passed the {@link ContractRules}. */
    public ClearedInstrument addInstrument(InstrumentDefinition definition, ClearingTerms terms) {
        Asset quote = assets.get(terms.quoteAssetId());
        Asset base = assets.get(terms.baseAssetId());
        Contract contract = new Contract(terms, ContractRules.units(definition, quote, base));
        ClearedInstrument instrument =
                new ClearedInstrument(definition.id(), contract, quote, base, schedule, clock, ofAccounts, positions);
        if (keepsCover) {
            instrument.keepCover();
        }
        instruments.put(definition.id(), instrument);
        if (terms.isDerivative()) {
            quote.addPool(definition.id(), instrument.pool());
            quote.doubtfulPrices.add(instrument);
        }
        return instrument;
    }

    void mergePool(ClearedInstrument instrument) {
        transfer(
                instrument.pool().row,
                instrument.quote().commonPool().row,
                instrument.pool().cash(),
                TransferKind.POOL_MERGE,
                new LedgerEvents.Cause().set(instrument.id(), NewOrder.ABSENT));
    }

    /** Removes a closed instrument without orders and positions. */
    public void remove(ClearedInstrument instrument) {
        mergePool(instrument);
        instrument.quote().removePool(instrument.id());
        instrument.quote().doubtfulPrices.remove(instrument);
        balances.remove(instrument.pool().row);
        positions.remove(instrument.house().row);
        instruments.remove(instrument.id());
    }

    /** Whether an account has a position, an unsettled amount or a counted order in any derivative. */
    public boolean hasPosition(int accountId) {
        if (hasFunds(accountId)) {
            for (ClearedInstrument each : instruments.values()) {
                if (each.positions().has(accountId)) {
                    return true;
                }
            }
        }
        return false;
    }

    /** Whether an account has money, a position, or a transfer in flight. */
    public boolean hasFunds(int accountId) {
        int each = ofAccounts.firstOf(accountId);
        while (each != NONE && balances.isEmpty(each)) {
            each = balances.next(each);
        }
        return each != NONE;
    }

    /** An account without funds is being closed. */
    public void forget(int accountId) {
        if (ofAccounts.firstOf(accountId) != NONE) {
            ofAccounts.endEmpty(accountId);
        }
        assets.values().forEach(asset -> asset.balances().retire(accountId));
        for (ClearedInstrument each : instruments.values()) {
            each.positions().retire(accountId);
            each.holdings.retire(participants.applyAsInt(accountId));
        }
    }

    /** Whether an account has, or can get, a balance in an asset and in a second one, which may be null. */
    boolean hasRoom(int accountId, Asset asset, Asset second) {
        return ofAccounts.hasRoom(accountId, lacks(accountId, asset) + lacks(accountId, second));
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
        int own = instrument.holdings.row(participantId);
        return quotas.allows(maxPositions(instrument), instrument.positions().count(), holdings.positions(own), 1)
                && quotas.allows(
                        MessageLimits.MAX_POSITIONS,
                        positionCount,
                        participantId < positionsOfParticipant.length ? positionsOfParticipant[participantId] : 0,
                        1);
    }

    /** Whether an account can have so many more orders that do not count, given a derivative's capacity limit for them. */
    public boolean hasRoomForUncounted(ClearedInstrument instrument, int accountId, long bound, int more) {
        int own = instrument.holdings.row(participants.applyAsInt(accountId));
        return quotas.allows(bound, instrument.uncountedOrders, holdings.uncountedOrders(own), more);
    }

    void countUncounted(ClearedInstrument instrument, int accountId, int change) {
        int holding = holdingOf(instrument, accountId);
        holdings.addUncountedOrders(holding, change);
        instrument.uncountedOrders += change;
        endIfEmpty(instrument, holding);
    }

    private int holdingOf(ClearedInstrument instrument, int accountId) {
        int participantId = participants.applyAsInt(accountId);
        int holding = instrument.holdings.row(participantId);
        if (holding == NONE) {
            holding = holdings.allocate(instrument.id(), participantId);
            instrument.holdings.add(participantId, holding);
        }
        return holding;
    }

    private void endIfEmpty(ClearedInstrument instrument, int holding) {
        if (holdings.positions(holding) == 0 && holdings.uncountedOrders(holding) == 0) {
            instrument.holdings.remove(holdings.participantId(holding));
            holdings.remove(holding);
        }
    }

    private void countPosition(int holding, int change) {
        int participantId = holdings.participantId(holding);
        if (participantId >= positionsOfParticipant.length) {
            positionsOfParticipant = Arrays.copyOf(positionsOfParticipant, 2 * participantId + 1);
        }
        positionsOfParticipant[participantId] += change;
        holdings.addPositions(holding, change);
        positionCount += change;
    }

    /** The balance of an account, which begins if there is none. */
    int open(Asset asset, int accountId) {
        int balance = asset.balances().row(accountId);
        return balance == NONE ? ofAccounts.begin(asset, accountId) : balance;
    }

    /** The position of a trader's account or of the liquidation account. It is opened if there is none. */
    int open(ClearedInstrument instrument, int accountId) {
        int position = accountId == Contract.HOUSE
                ? instrument.house().row
                : instrument.positions().row(accountId);
        return position == NONE ? begin(instrument, accountId) : position;
    }

    private int begin(ClearedInstrument instrument, int accountId) {
        int balance = open(instrument.quote(), accountId);
        balances.addUsers(balance, 1);
        int position = positions.begin(instrument.id(), accountId, balance, holdingOf(instrument, accountId));
        instrument.positions().add(accountId, position);
        countPosition(positions.holding(position), 1);
        return position;
    }

    /** Adds signed lots to a position at a price, without a trade. */
    void change(ClearedInstrument instrument, int position, ExactNumber lots, long ticks, PositionCause why) {
        instrument.trade(position, lots, ticks);
        events.positionChanged(instrument, position, lots, instrument.price(ticks), why, NewOrder.ABSENT);
    }

    /** Ends a position that has nothing left. All its numbers are 0 then. */
    void closeIfEmpty(ClearedInstrument instrument, int position) {
        if (positions.isOfAccount(position) && positions.isFlat(position) && !positions.hasOrders(position)) {
            instrument.positions().remove(positions.accountId(position));
            countPosition(positions.holding(position), -1);
            endIfEmpty(instrument, positions.holding(position));
            ofAccounts.release(positions.balance(position));
            positions.remove(position);
        }
    }

    /** Moves cash. An amount of 0, or a payment to oneself, is no movement. */
    void transfer(int from, int to, long amount, TransferKind kind, LedgerEvents.Cause cause) {
        if (amount != 0 && from != to) {
            balances.move(from, to, amount);
            ofAccounts.changed(from);
            ofAccounts.credited(to);
            trialBalance.onTransfer(from, to, amount);
            events.transferBooked(balances, from, to, amount, kind, cause);
        }
    }

    /** Moves cash to the hold, or back if the change is negative. */
    void hold(int balance, long change, int instrumentId, long orderId) {
        balances.moveToHold(balance, change);
        ofAccounts.changed(balance);
        events.holdChanged(balances, balance, change, instrumentId, orderId);
    }

    /** As a snapshot says: what the exchange has of an asset. */
    public void restore(Asset asset, long total, long fees, long commonPool) {
        balances.restoreCash(asset.outside.row, -total);
        balances.restoreCash(asset.fees().row, fees);
        balances.restoreCash(asset.commonPool().row, commonPool);
    }

    /** As a snapshot says: the cash and hold of an account, as cash. Its orders then take their holds. */
    public void restore(Asset asset, int accountId, long balance) {
        balances.restoreCash(open(asset, accountId), balance);
    }

    /** Restores a derivative's insurance fund from a snapshot, after its mark price. */
    public void restore(ClearedInstrument instrument, long pool) {
        balances.restoreCash(instrument.pool().row, pool);
        instrument.findStep();
    }

    /** Restores a position from a snapshot, after the mark price. */
    public void restore(
            ClearedInstrument instrument, int accountId, ExactNumber lots, ExactNumber settledValue, ExactNumber cost) {
        int position = open(instrument, accountId);
        positions.set(position, LOTS, lots);
        positions.set(position, SETTLED_VALUE, settledValue);
        positions.set(position, COST, cost);
        if (positions.isOfAccount(position)) {
            instrument.revalue(position);
        }
    }
}
