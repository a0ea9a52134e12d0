package org.tallystick.engine.reference;

import static java.math.BigInteger.ZERO;
import static org.tallystick.engine.reference.ReferenceChecks.refuseIf;
import static org.tallystick.engine.reference.ReferenceContract.big;
import static org.tallystick.engine.reference.ReferenceInstrument.those;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.tallystick.codecs.types.CancelReason;
import org.tallystick.codecs.types.OrdType;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.Standing;
import org.tallystick.codecs.types.TransferKind;
import org.tallystick.engine.reference.ReferenceLedger.Cause;
import org.tallystick.engine.reference.ReferenceLedger.Place;

/** The check of an order against money, and the holds of spot orders: sections 4 and 5 of {@code docs/reference/clearing.md}. */
record ReferenceFunds(ReferenceMarket market) {
    static boolean standsToCount(ReferenceOrder order) {
        return order.standing != Standing.SLEEPING
                && order.standing != Standing.ELECTED
                && order.standing != Standing.AT_BAND
                && order.standing != Standing.HELD;
    }

    private boolean isSpotSell(ReferenceOrder order) {
        return !order.isBuy() && !market.instrumentOf(order).isDerivative();
    }

    boolean counts(ReferenceOrder order) {
        return market.instrumentOf(order).contract != null
                && order.open > 0
                && standsToCount(order)
                && (order.limit() != null || isSpotSell(order));
    }

    List<ReferenceOrder> countedOrders(int accountId) {
        return those(market.live.values(), order -> order.request.accountId() == accountId && counts(order));
    }

    /** The asset that an order needs. */
    int assetOf(ReferenceOrder order) {
        ReferenceContract contract = market.instrumentOf(order).contract;
        return isSpotSell(order) ? contract.baseAssetId() : contract.quoteAssetId;
    }

    BigInteger holdOf(ReferenceOrder order) {
        ReferenceInstrument instrument = market.instrumentOf(order);
        if (!counts(order) || instrument.isDerivative()) {
            return ZERO;
        }
        if (!order.isBuy()) {
            return instrument.contract.base(order.open);
        }
        market.noteIf(order.holdsPerLot, RareCase.HOLD_FROM_BEFORE_UPGRADE);
        if (market.isVersion7() && !order.holdsPerLot) {
            BigInteger value = instrument.contract.value(big(order.open), order.limit());
            BigDecimal fee = new BigDecimal(value.multiply(big(instrument.contract.terms.number("takerFeePpm"))), 6);
            return value.add(fee.subtract(order.prepaid)
                    .setScale(0, RoundingMode.CEILING)
                    .toBigInteger());
        }
        BigInteger lot = instrument.contract.value(big(instrument.lot), order.limit());
        return lot.add(instrument.contract.takerFee(lot)).multiply(big(order.open / instrument.lot));
    }

    /** Books the difference between what an order holds and what it needs. */
    void hold(ReferenceOrder order) {
        BigInteger more = holdOf(order).subtract(order.held);
        if (more.signum() == 0) {
            return;
        }
        order.held = order.held.add(more);
        Place cash = Place.cash(assetOf(order), order.request.accountId());
        Place hold = Place.hold(assetOf(order), order.request.accountId());
        Cause cause = new Cause(TransferKind.HOLD, order.request.instrumentId(), order.id);
        if (more.signum() > 0) {
            market.ledger.move(more, cash, hold, cause);
        } else {
            market.ledger.move(more.negate(), hold, cash, cause.as(TransferKind.RELEASE));
        }
    }

    /** The accounts with a position, an unsettled amount or a counted order, ascending. The liquidation account is excluded. */
    Set<Integer> accountsIn(ReferenceInstrument derivative) {
        Set<Integer> accounts = new TreeSet<>(derivative.contract.positions.keySet());
        those(derivative.live, this::counts).forEach(order -> accounts.add(order.request.accountId()));
        accounts.remove(VenueAccess.HOUSE);
        return accounts;
    }

    boolean hasRoom(ReferenceInstrument instrument, Integer... accountIds) {
        Set<Integer> accounts = accountsIn(instrument);
        accounts.addAll(List.of(accountIds));
        return !instrument.isDerivative() || accounts.size() <= instrument.contract.maxPositions();
    }

    /**
     * Checks an order as it would stand. It may cut the order, and give it a limit.
     *
     * @param replaced the live order in whose place it counts, or null
     * @param earlier  orders of its message that are not live yet
     */
    void check(ReferenceOrder order, ReferenceOrder replaced, List<ReferenceOrder> earlier) {
        ReferenceInstrument instrument = market.instrumentOf(order);
        if (instrument.contract == null) {
            return;
        }
        refuseIf(instrument.isDerivative() && instrument.contract.mark == null, RejectReason.NO_REFERENCE_PRICE);
        boolean lacksLimit = order.limit() == null && !isSpotSell(order);
        if (lacksLimit && order.isForOneAuction() && order.isReduceOnly() && market.isFair()) {
            cut(order, replaced == null);
            market.note(RareCase.MARKET_EXIT_FOR_AUCTION);
            return;
        }
        refuseIf(lacksLimit && (order.is(OrdType.PEGGED) || order.isForOneAuction()), RejectReason.PRICE_MISSING);
        boolean needsCover = market.keepsCover() && instrument.isDerivative();
        if (needsCover && replaced != null && market.noteIf(isHarmless(order, replaced), RareCase.HARMLESS_REPLACE)) {
            return;
        }
        if (order.isReduceOnly() && (needsCover ? order.standing != Standing.HELD : standsToCount(order))) {
            cut(order, replaced == null);
        }
        if (!standsToCount(order)) {
            return;
        }
        List<ReferenceOrder> others = those(countedOrders(order.request.accountId()), other -> other.id != order.id);
        others.addAll(those(earlier, this::counts));
        if (needsCover) {
            checkExposure(order, replaced, others);
        }
        ReferenceOrder best = instrument.bestAgainst(order.isBuy());
        if (lacksLimit && best == null) {
            market.note(RareCase.MARKET_ORDER_FACES_NOBODY);
            return;
        }
        checkRoom(order);
        if (lacksLimit) {
            takeWorstLimit(order, best.price, others);
        } else if (replaced == null || needsCover || !isNoDearer(order, replaced, others)) {
            checkMoney(order, others);
        }
        refuseIf(holdsLockedCash(order, replaced == null ? ZERO : replaced.held, others), RejectReason.STALE_PRICE);
    }

    private void checkRoom(ReferenceOrder order) {
        ReferenceInstrument instrument = market.instrumentOf(order);
        int account = order.request.accountId();
        refuseIf(
                !hasRoom(instrument, account) || !market.quotas.allowsPosition(instrument, account),
                RejectReason.BOUND_REACHED);
    }

    private boolean holdsLockedCash(ReferenceOrder order, BigInteger heldBefore, List<ReferenceOrder> others) {
        return market.noteIf(
                holdOf(order).compareTo(heldBefore) > 0
                        && marginsWith(order, others).isLocked(),
                RareCase.LOCKED_SPOT_ORDER);
    }

    /** The worst price at which a new market order would pass. Throws if it passes at none. */
    long worstPrice(ReferenceOrder order) {
        ReferenceInstrument instrument = market.instrumentOf(order);
        List<ReferenceOrder> others = countedOrders(order.request.accountId());
        if (instrument.isDerivative()) {
            checkExposure(order, null, others);
        }
        checkRoom(order);
        takeWorstLimit(order, instrument.furthestStopPrice(!order.isBuy()), others);
        return order.price;
    }

    private boolean isHarmless(ReferenceOrder order, ReferenceOrder replaced) {
        return counts(replaced)
                && order.open <= replaced.open
                && (order.isBuy() ? order.limit() <= replaced.limit() : order.limit() >= replaced.limit());
    }

    /** Stale prices and the position limit. */
    private void checkExposure(ReferenceOrder order, ReferenceOrder replaced, List<ReferenceOrder> others) {
        ReferenceInstrument derivative = market.instrumentOf(order);
        ReferenceMargins after = marginsWith(order, others);
        if (derivative.contract.safeguards.isStale(market.nowNs)
                || market.noteIf(!market.isFirm() && after.isLocked(), RareCase.LOCKED_BY_OTHER_DERIVATIVE)) {
            refuseIf(!after.fits(order), RejectReason.STALE_PRICE);
            market.note(RareCase.FITS_WHILE_STALE);
        }
        ReferenceMargins before = replaced == null
                ? new ReferenceMargins(market, after.accountId(), after.assetId(), others)
                : marginsWith(replaced, others);
        market.limits.checkPosition(order, before.exposure(derivative), after.exposure(derivative));
    }

    private boolean passesAsReducing(ReferenceOrder order, ReferenceMargins margins) {
        return margins.reduces(order)
                && !market.noteIf(market.keepsCover() && !margins.isCovered(), RareCase.REDUCING_ORDER_UNCOVERED);
    }

    private void cut(ReferenceOrder order, boolean mayBeCut) {
        BigInteger opposed = market.reduceOnly.opposed(order);
        if (market.reduceOnly.mayPrecedePosition(order)) {
            opposed = market.noteIf(opposed.signum() <= 0, RareCase.STOP_PRECEDES_POSITION)
                    ? big(order.open)
                    : market.reduceOnly.opposedAfterEntries(order);
        }
        refuseIf(opposed.signum() <= 0, RejectReason.NOT_REDUCING);
        if (opposed.compareTo(big(order.open)) < 0) {
            refuseIf(!mayBeCut, RejectReason.NOT_REDUCING);
            market.note(order.request.isStop() ? RareCase.REDUCE_ONLY_STOP_CUT : RareCase.REDUCE_ONLY_CUT);
            order.open = opposed.longValueExact();
        }
    }

    private ReferenceMargins marginsWith(ReferenceOrder order, List<ReferenceOrder> others) {
        List<ReferenceOrder> all = new ArrayList<>(others);
        all.add(order);
        return new ReferenceMargins(market, order.request.accountId(), assetOf(order), all);
    }

    private boolean isNoDearer(ReferenceOrder order, ReferenceOrder replaced, List<ReferenceOrder> others) {
        BigInteger after = marginsWith(order, others).available();
        boolean isNoDearer = after.compareTo(marginsWith(replaced, others).available()) >= 0;
        if (isNoDearer && after.signum() < 0) {
            market.note(RareCase.REPLACE_WITHOUT_MONEY);
        }
        return isNoDearer;
    }

    private void checkMoney(ReferenceOrder order, List<ReferenceOrder> others) {
        ReferenceMargins margins = marginsWith(order, others);
        BigInteger shortfall = margins.available().negate();
        if (shortfall.signum() > 0 && passesAsReducing(order, margins)) {
            market.note(RareCase.REDUCING_WITHOUT_MONEY);
        } else if (shortfall.signum() > 0) {
            Fields refusal = Fields.of("refusal")
                    .with("assetId", assetOf(order))
                    .with("shortfall", shortfall.min(ReferenceContract.GREATEST));
            throw new ReferenceChecks.FailedCheck(RejectReason.INSUFFICIENT_FUNDS, null, refusal);
        }
        refuseIf(
                market.noteIf(margins.spendsLockedCash(order), RareCase.LOCKED_EXIT_TOO_DEAR),
                RejectReason.STALE_PRICE);
    }

    private void takeWorstLimit(ReferenceOrder order, long bestPrice, List<ReferenceOrder> others) {
        ReferenceOrder trial = order.copy();
        trial.price = bestPrice;
        checkMoney(trial, others);
        refuseIf(market.isFirm() && holdsLockedCash(trial, ZERO, others), RejectReason.STALE_PRICE);
        order.price = market.instrumentOf(order).furthestPrice(order.isBuy(), price -> {
            trial.price = price;
            ReferenceMargins margins = marginsWith(trial, others);
            return (margins.available().signum() >= 0 || passesAsReducing(trial, margins))
                    && !market.noteIf(margins.spendsLockedCash(trial), RareCase.LOCK_LIMITS_MARKET_ORDER)
                    && !(market.isFirm() && holdsLockedCash(trial, ZERO, others));
        });
        market.note(RareCase.MARKET_ORDER_GOT_LIMIT);
    }

    /** An elected order is about to count. If it fails, it is cancelled or waits at a band, and this returns true. */
    boolean cancelIfUnfunded(ReferenceOrder order) {
        ReferenceOrder active = order.copy();
        Long collar =
                market.isVersion7() ? market.instrumentOf(order).protection.collar(order.isBuy()) : null;
        if (collar != null && order.price != null && order.accepts(collar)) {
            market.noteIf(!collar.equals(order.price), RareCase.TRIGGERED_LIMIT_CAPPED);
            active.price = collar;
        }
        if (market.noteIf(cancelIfFails(order, active), RareCase.ELECTED_ORDER_FAILED)) {
            return true;
        }
        order.open = active.open;
        order.price = active.price;
        return false;
    }

    /** The same before a fill in an uncross, for an order that has waited without counting. */
    boolean cancelIfUnfunded(ReferenceOrder order, long price, long quantity) {
        if (market.instrumentOf(order).contract == null || counts(order)) {
            return false;
        }
        ReferenceOrder fill = order.copy();
        fill.price = price;
        fill.open = quantity;
        fill.prepaid = BigDecimal.ZERO;
        fill.holdsPerLot = false;
        market.note(
                market.instrumentOf(order).isDerivative()
                        ? RareCase.AUCTION_FILL_CHECKED
                        : RareCase.SPOT_AUCTION_FILL_CHECKED);
        return market.noteIf(cancelIfFails(order, fill), RareCase.AUCTION_FILL_FAILED);
    }

    private boolean waitsUnfunded(ReferenceOrder order, RejectReason reason) {
        ReferenceInstrument instrument = market.instrumentOf(order);
        ReferenceOrder best = instrument.bestAgainst(order.isBuy());
        return (reason == RejectReason.INSUFFICIENT_FUNDS
                        || reason == RejectReason.STALE_PRICE
                        || reason == RejectReason.PRICE_COLLAR)
                && order.request.runsAsMarketOrder()
                && (order.standing == Standing.IN_AUCTION
                        || best != null && !instrument.protection.letsThrough(market, order.isBuy(), best.price))
                && market.trading.waitAtBand(order);
    }

    private boolean cancelIfFails(ReferenceOrder order, ReferenceOrder active) {
        active.standing = Standing.ACTIVE;
        try {
            check(active, null, List.of());
        } catch (ReferenceChecks.FailedCheck failed) {
            fail(order, failed.reason);
            return true;
        }
        return false;
    }

    /** An order that was about to count has failed its check. It waits at a band, or is cancelled. */
    void fail(ReferenceOrder order, RejectReason reason) {
        RareCase wait = order.standing == Standing.IN_AUCTION
                ? RareCase.UNFUNDED_STOP_LEAVES_AUCTION
                : RareCase.UNFUNDED_STOP_WAITS_AT_BAND;
        if (!market.noteIf(waitsUnfunded(order, reason), wait)) {
            market.cancel(
                    order,
                    switch (reason) {
                        case BOUND_REACHED -> CancelReason.POSITION_BOUND;
                        case LIMIT_EXCEEDED -> CancelReason.POSITION_LIMIT;
                        case PRICE_COLLAR -> CancelReason.PRICE_BAND;
                        default -> CancelReason.valueOf(reason.name());
                    });
        }
    }
}
