package org.tallystick.engine.reference;

import static java.math.BigInteger.ZERO;
import static org.tallystick.engine.reference.ReferenceContract.big;
import static org.tallystick.engine.reference.ReferenceContract.share;

import java.math.BigInteger;
import java.math.RoundingMode;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.tallystick.codecs.types.CancelReason;
import org.tallystick.codecs.types.LedgerAccount;
import org.tallystick.codecs.types.MarkKind;
import org.tallystick.codecs.types.PositionCause;
import org.tallystick.codecs.types.TransferKind;
import org.tallystick.engine.reference.ReferenceLedger.Cause;
import org.tallystick.engine.reference.ReferenceLedger.Place;

/** One settlement cycle of a derivative: section 8 of {@code docs/reference/clearing.md}. */
final class ReferenceCycle {
    private static final Fields NO_FUNDING = Fields.of("MarkSet").with("fundingPerLot", 0);

    private final ReferenceMarket market;
    private final ReferenceInstrument instrument;
    private final ReferenceContract contract;
    private final MarkKind kind;
    private final Cause cause;
    private final Place settlement;
    private final Place pool;
    private final Place commonPool;

    ReferenceCycle(ReferenceMarket market, ReferenceInstrument instrument, MarkKind kind) {
        this.market = market;
        this.instrument = instrument;
        this.kind = kind;
        contract = instrument.contract;
        cause = new Cause(
                kind == MarkKind.FUNDING ? TransferKind.FUNDING : TransferKind.SETTLEMENT, instrument.id, null);
        settlement = Place.of(contract.quoteAssetId, LedgerAccount.SETTLEMENT);
        pool = Place.pool(instrument);
        commonPool = Place.of(contract.quoteAssetId, LedgerAccount.COMMON_POOL);
    }

    void run(long mark) {
        contract.lastCycleNs = market.nowNs;
        settle(mark, NO_FUNDING);
        finish();
    }

    /** The payment is given as its fields of {@code MarkSet}. */
    void fund(Fields payment) {
        if (!payment.has("scheduledTime")) {
            contract.lastCycleNs = market.nowNs;
        }
        if (market.isFair()
                && contract.positions.keySet().stream()
                        .anyMatch(
                                each -> contract.unsettled(each, contract.mark).signum() != 0)) {
            new ReferenceCycle(market, instrument, MarkKind.PRE_FUNDING).settle(contract.mark, NO_FUNDING);
        }
        settle(contract.mark, payment);
        finish();
    }

    private void finish() {
        new ReferenceLiquidation(market, instrument).run();
        market.reduceOnly.followAll(RareCase.FOLLOWS_POSITION);
        market.debts.collect();
        if (market.keepsCover()) {
            instrument.touch();
        }
    }

    void expire(long price) {
        market.cancelAll(instrument.live, CancelReason.FINAL_PRICE);
        contract.lastCycleNs = market.nowNs;
        settle(price, NO_FUNDING);
        for (int account : List.copyOf(contract.positions.keySet())) {
            if (market.isFair()) {
                reportExpiry(account);
            }
            market.clearing.changePosition(
                    instrument,
                    account,
                    contract.position(account).quantity().negate(),
                    Fields.of("PositionChanged").with("price", price).with("positionCause", PositionCause.EXPIRY));
        }
        mergePool();
        contract.expired = true;
        contract.nextFundingNs = null;
        contract.forecast = ReferenceFunding.NO_FORECAST;
        if (market.isFair()) {
            contract.safeguards.clearHeld();
        }
        market.phases.closeForGood(instrument);
    }

    private void reportExpiry(int account) {
        BigInteger position = contract.position(account).quantity();
        int session = market.clearing.sessionOf(contract, account);
        Fields expiry = event("PositionExpired").with("accountId", account).with("price", contract.mark);
        market.tell(expiry.with("position", position).with("sessionId", session));
        market.report(
                session,
                expiry.renamed("LiquidationReport")
                        .with("charge", 0)
                        .with("positionCause", PositionCause.EXPIRY)
                        .with("change", position.negate())
                        .with("position", 0));
    }

    void mergePool() {
        market.ledger.move(market.ledger.balance(pool), pool, commonPool, cause.as(TransferKind.POOL_MERGE));
    }

    private Fields event(String message) {
        return Fields.of(message).with("instrumentId", instrument.id);
    }

    private Place cash(int account) {
        return Place.cash(contract.quoteAssetId, account);
    }

    private static BigInteger sum(Map<Integer, BigInteger> amounts) {
        return amounts.values().stream().reduce(ZERO, BigInteger::add);
    }

    private BigInteger fundingOwed(int account, Fields payment) {
        BigInteger lots = contract.position(account).quantity().divide(big(instrument.lot));
        return lots.multiply(payment.wide("fundingPerLot"))
                .add(share(lots, payment.number("fundingFraction", 0), ReferenceFunding.BILLION, RoundingMode.CEILING));
    }

    /** Sets the mark price, collects and distributes. */
    private void settle(long mark, Fields payment) {
        contract.mark = mark;
        contract.changedNs = market.nowNs;
        market.tell(event("MarkSet").with("price", mark).with("markKind", kind).withAll(payment));
        Set<Integer> accounts = market.funds.accountsIn(instrument);
        Map<Integer, BigInteger> losses = new TreeMap<>();
        Map<Integer, BigInteger> gains = new TreeMap<>();
        for (int account : accounts) {
            BigInteger due = contract.unsettled(account, contract.mark).subtract(fundingOwed(account, payment));
            (due.signum() < 0 ? losses : gains).put(account, due.abs());
        }
        Map.copyOf(contract.positions)
                .forEach((account, position) -> contract.position(account, position.settled(contract)));

        losses.forEach((account, due) -> {
            BigInteger paid = due.min(market.ledger.balance(cash(account)));
            if (market.keepsCover()) {
                BigInteger spare = ReferenceMargins.of(market, account, contract.quoteAssetId)
                        .spare(instrument)
                        .max(ZERO);
                market.noteIf(spare.compareTo(paid) < 0, RareCase.LOSS_LIMITED_TO_SPARE);
                paid = paid.min(spare);
            }
            market.ledger.move(paid, cash(account), settlement, cause);
            tellIfShort("LossUnpaid", account, due, paid);
            if (market.isFair() && !paid.equals(due)) {
                market.debts.add(instrument, account, due.subtract(paid));
            }
        });
        BigInteger allGains = sum(gains);
        BigInteger collected = market.ledger.balance(settlement);
        BigInteger fromPool = cover(pool, allGains);
        BigInteger fromCommonPool = cover(commonPool, allGains);
        BigInteger money = market.ledger.balance(settlement);
        gains.forEach((account, due) -> {
            BigInteger paid =
                    money.compareTo(allGains) < 0 ? due.multiply(money).divide(allGains) : due;
            market.ledger.move(paid, settlement, cash(account), cause);
            tellIfShort("HaircutApplied", account, due, paid);
        });
        BigInteger left = market.ledger.balance(settlement);
        market.ledger.move(left, settlement, pool, cause.as(TransferKind.SURPLUS));
        if (allGains.compareTo(ReferenceContract.GREATEST) > 0) {
            market.note(RareCase.GAINS_BEYOND_63_BITS);
        }
        market.tell(event("RunSettled")
                .with("price", contract.mark)
                .with("positions", accounts.size())
                .with("losses", sum(losses))
                .with("gains", allGains)
                .with("collected", collected)
                .with("fromPool", fromPool)
                .with("fromCommonPool", fromCommonPool)
                .with("paid", money.subtract(left))
                .with("pool", market.ledger.balance(pool)));
    }

    private void tellIfShort(String message, int account, BigInteger due, BigInteger paid) {
        if (!paid.equals(due)) {
            market.tell(
                    event(message).with("accountId", account).with("due", due).with("paid", paid));
        }
    }

    /** Returns what an insurance fund has contributed. */
    private BigInteger cover(Place from, BigInteger gains) {
        BigInteger added =
                gains.subtract(market.ledger.balance(settlement)).max(ZERO).min(market.ledger.balance(from));
        market.ledger.move(added, from, settlement, cause.as(TransferKind.COVER));
        if (added.signum() > 0 && from.equals(commonPool)) {
            market.note(RareCase.COMMON_POOL_COVERS);
        }
        return added;
    }
}
