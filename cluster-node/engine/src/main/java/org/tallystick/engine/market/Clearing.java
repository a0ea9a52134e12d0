package org.tallystick.engine.market;

import java.util.function.ObjIntConsumer;
import org.tallystick.codecs.clearing.ClearingTerms;
import org.tallystick.codecs.clearing.SettlementTerms;
import org.tallystick.codecs.types.ClearingKind;
import org.tallystick.codecs.types.InstrumentKind;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.TradingPhase;
import org.tallystick.engine.book.Orders;
import org.tallystick.engine.ledger.Asset;
import org.tallystick.engine.ledger.ClearedInstrument;
import org.tallystick.engine.ledger.ContractRules;
import org.tallystick.engine.ledger.FeeRates;
import org.tallystick.engine.ledger.Ledger;
import org.tallystick.engine.ledger.LostTransfers;
import org.tallystick.engine.ledger.Payments;
import org.tallystick.engine.ledger.ShardLinks;
import org.tallystick.engine.request.InstrumentDefinition;
import org.tallystick.engine.request.Problem;

/**
 * The entry point to all that {@code docs/reference/clearing.md} specifies. A method that can reject returns the
 * problem, or null on success.
 */
public final class Clearing {
    /** Balances that one timer event adds up, and orders whose holds it recomputes. */
    private static final int CHECKS_PER_STEP = 1_024;

    private final LiveOrders live;
    private final ListedInstruments instruments;
    private final Ledger ledger;
    private final Payments payments;
    private final ShardLinks shardLinks;
    private final LostTransfers lostTransfers;
    private final FeeRates feeRates;
    private final SettlementCycles cycles;
    private final Listings listings;
    private final MarketEvents events;

    /** The handle whose hold is checked next. It is not part of the state. */
    private int nextOrder;

    Clearing(LiveOrders live, FeeRates feeRates, SettlementCycles cycles, Listings listings, MarketEvents events) {
        this.listings = listings;
        this.live = live;
        this.feeRates = feeRates;
        this.cycles = cycles;
        this.events = events;
        instruments = live.instruments();
        ledger = live.ledger();
        payments = new Payments(ledger);
        shardLinks = new ShardLinks(ledger, events, live.clock());
        lostTransfers = new LostTransfers(ledger, shardLinks, events, live.blocks());
    }

    public Ledger ledger() {
        return ledger;
    }

    public Payments payments() {
        return payments;
    }

    public ShardLinks shardLinks() {
        return shardLinks;
    }

    public LostTransfers lostTransfers() {
        return lostTransfers;
    }

    public FeeRates feeRates() {
        return feeRates;
    }

    public SettlementCycles cycles() {
        return cycles;
    }

    /** Engine time. */
    public long nowNs() {
        return live.clock().nowNs;
    }

    /** The highest id that no instrument and no asset has; 0 where there is none. */
    public int freeId() {
        return instruments.highestFreeId();
    }

    public Problem defineAsset(int id, String symbol, int decimals) {
        Problem problem = Problem.of(instruments.checkNames(id, symbol));
        if (problem == null) {
            listings.makeRoom(symbol);
            instruments.ids().add(id);
            events.assetDefined(ledger.addAsset(id, symbol, decimals));
        }
        return problem;
    }

    /** Defines an instrument that is cleared, and begins {@code CLOSED}. */
    public Problem defineInstrument(InstrumentDefinition definition, ClearingTerms terms) {
        Problem problem = Problem.of(instruments.check(definition));
        if (problem == null) {
            problem = ContractRules.check(definition, terms, ledger.assets());
        }
        if (problem == null) {
            listings.makeRoom(definition.symbol());
            Instrument instrument = instruments.define(definition);
            instrument.cleared(ledger.addInstrument(definition, terms));
            events.instrumentDefined(instrument);
            events.clearingSet(instrument.cleared());
            if (instrument.isDerivative() && ledger.isFair()) {
                setTerms(
                        instrument.cleared(),
                        SettlementTerms.defaults(instrument.cleared().isPerpetual()),
                        null);
            }
        }
        return problem;
    }

    /** The rate may be absent. A price that is held stays so. */
    public void setPriceGuard(ClearedInstrument derivative, long maxJump) {
        derivative.guard().maxJump = maxJump;
        events.priceGuardSet(derivative);
    }

    public Problem setBudget(ClearedInstrument derivative, long amount) {
        if (amount < 0) {
            return new Problem(RejectReason.BAD_VALUE, "amount", 0);
        }
        derivative.budget().amount = amount;
        events.liquidationBudgetSet(derivative);
        return null;
    }

    /** The fee may be absent. */
    public Problem setLiquidationFee(ClearedInstrument derivative, int feePpm) {
        return setTerms(
                derivative,
                derivative.settlementTerms().withFee(feePpm),
                ContractRules.checkLiquidationFee(derivative, feePpm));
    }

    /** Period and interval may be absent. */
    public Problem setFundingTerms(ClearedInstrument derivative, int periodMs, int intervalMs) {
        return setTerms(
                derivative,
                derivative.settlementTerms().withFunding(periodMs, intervalMs),
                ContractRules.checkFunding(derivative, periodMs, intervalMs));
    }

    /** The maximum may be absent. */
    public Problem setBasis(ClearedInstrument derivative, int basisPpm, int maxPpm) {
        return setTerms(
                derivative,
                derivative.settlementTerms().withBasis(basisPpm),
                ContractRules.checkBasis(derivative, basisPpm, maxPpm));
    }

    private Problem setTerms(ClearedInstrument derivative, SettlementTerms terms, Problem problem) {
        if (problem == null) {
            derivative.settlementTerms(terms);
            events.settlementTermsSet(derivative);
        }
        return problem;
    }

    void onTimer() {
        ledger.trialBalance().step(CHECKS_PER_STEP);
        Orders orders = live.orders();
        int count = ledger.instruments().isEmpty() ? 0 : Math.min(CHECKS_PER_STEP, orders.handleCount());
        for (int i = 0; i < count; i++) {
            nextOrder = (nextOrder + 1) % orders.handleCount();
            Instrument instrument = orders.isLive(nextOrder) ? instruments.of(nextOrder) : null;
            live.holds()
                    .verify(instrument == null || instrument.isDerivative() ? null : instrument.cleared(), nextOrder);
        }
    }

    /** As a snapshot says, after the instruments: an asset. */
    public Asset restoreAsset(int id, String symbol, int decimals) {
        if (instruments.checkNames(id, symbol) != RejectReason.NONE || decimals > Instrument.MAX_DECIMALS) {
            throw new IllegalStateException("bad asset " + id);
        }
        instruments.ids().add(id);
        return ledger.addAsset(id, symbol, decimals);
    }

    /** Restores an instrument's clearing terms from a snapshot, after the assets. */
    public ClearedInstrument restoreTerms(int id, ClearingTerms terms) {
        Instrument instrument = instruments.get(id);
        if (instrument == null
                || instrument.cleared() != null
                || terms.kind() == ClearingKind.NULL_VAL
                || instrument.definition().kind() != InstrumentKind.SPOT
                || ContractRules.check(instrument.definition(), terms, ledger.assets()) != null) {
            throw new IllegalStateException("bad terms of clearing of instrument " + id);
        }
        instrument.cleared(ledger.addInstrument(instrument.definition(), terms));
        return instrument.cleared();
    }

    /** Once a snapshot's balances, positions and orders are loaded, counts the orders and checks that the ledger balances. */
    public void finishRestore() {
        for (ClearedInstrument cleared : ledger.instruments().values()) {
            Instrument instrument = instruments.get(cleared.id());
            cleared.restorePhase(instrument.phase() == TradingPhase.CONTINUOUS);
            cycles.references().restore(instrument);
            if (cleared.prices().isExpired) {
                instruments.expired().add(instrument);
            }
            ObjIntConsumer<ClearedInstrument> count =
                    cleared.isDerivative() ? live.counted()::recount : live.holds()::restore;
            instrument.sides().forEach(side -> side.forEachOrder(order -> count.accept(cleared, order)));
        }
        ledger.trialBalance().checkAll();
        ledger.endTransaction();
    }
}
