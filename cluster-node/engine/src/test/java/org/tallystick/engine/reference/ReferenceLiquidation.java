package org.tallystick.engine.reference;

import static java.math.BigInteger.ZERO;
import static org.tallystick.engine.reference.ReferenceContract.MILLION;
import static org.tallystick.engine.reference.ReferenceContract.big;
import static org.tallystick.engine.reference.ReferenceContract.share;
import static org.tallystick.engine.reference.ReferenceInstrument.those;

import java.math.BigInteger;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.tallystick.codecs.types.CancelReason;
import org.tallystick.codecs.types.LedgerAccount;
import org.tallystick.codecs.types.OrdType;
import org.tallystick.codecs.types.PositionCause;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.TimeInForce;
import org.tallystick.codecs.types.TradingPhase;
import org.tallystick.codecs.types.TransferKind;
import org.tallystick.engine.reference.ReferenceLedger.Cause;
import org.tallystick.engine.reference.ReferenceLedger.Place;

/** Steps 3 to 7 of one settlement cycle: section 8 of {@code docs/reference/clearing.md}. */
final class ReferenceLiquidation {
    private final ReferenceMarket market;
    private final ReferenceInstrument instrument;
    private final ReferenceContract contract;
    private final ReferenceSafeguards safeguards;
    private final Place pool;
    private final Place commonPool;
    private final Map<Integer, BigInteger> deposits = new TreeMap<>();
    private BigInteger charges = ZERO;

    ReferenceLiquidation(ReferenceMarket market, ReferenceInstrument instrument) {
        this.market = market;
        this.instrument = instrument;
        contract = instrument.contract;
        safeguards = contract.safeguards;
        pool = Place.pool(instrument);
        commonPool = Place.of(contract.quoteAssetId, LedgerAccount.COMMON_POOL);
    }

    void run() {
        List<Integer> liquidated = new ArrayList<>();
        for (int account : market.funds.accountsIn(instrument)) {
            if (liquidate(account)) {
                liquidated.add(account);
            }
        }
        cancelOrdersOf(liquidated, CancelReason.CLOSE_OUT);
        market.funds.accountsIn(instrument).forEach(this::callForMargin);
        if (market.keepsCover()) {
            market.funds.accountsIn(instrument).forEach(this::callForCover);
        }
        if (quantity(VenueAccess.HOUSE).signum() == 0) {
            market.noteIf(market.keepsCover() && !liquidated.isEmpty(), RareCase.LIQUIDATIONS_CANCEL_OUT);
        } else if (market.keepsCover()) {
            closeHouse();
        } else {
            tradeForHouse(worsened(
                    share(instrument.ticksOf(contract.mark), contract.houseRangePpm(), MILLION, RoundingMode.DOWN)));
        }
        refund();
    }

    private BigInteger quantity(int account) {
        return contract.position(account).quantity();
    }

    private ReferenceMargins margins(int account) {
        return ReferenceMargins.of(market, account, contract.quoteAssetId);
    }

    private Fields event(String message, Integer account) {
        return Fields.of(message).with("instrumentId", instrument.id).with("accountId", account);
    }

    private void cancelOrdersOf(List<Integer> accounts, CancelReason reason) {
        boolean isDeleveraging = reason == CancelReason.DELEVERAGED;
        cancel(
                those(
                        instrument.live,
                        order -> accounts.contains(order.request.accountId())
                                && !market.noteIf(
                                        protects(order) && (isDeleveraging || !market.funds.counts(order)),
                                        isDeleveraging
                                                ? RareCase.EXIT_SURVIVES_DELEVERAGING
                                                : RareCase.STOP_SURVIVES_LIQUIDATION)),
                reason);
        if (market.isFair() && !accounts.isEmpty()) {
            market.reduceOnly.followAll(RareCase.FOLLOWS_POSITION);
            cancel(
                    those(
                            instrument.live,
                            order -> accounts.contains(order.request.accountId())
                                    && market.funds.counts(order)
                                    && !margins(order.request.accountId()).isCovered()),
                    reason);
        }
    }

    private boolean protects(ReferenceOrder order) {
        return market.isFair()
                && order.isReduceOnly()
                && market.reduceOnly.opposed(order).signum() > 0;
    }

    private void cancel(List<ReferenceOrder> orders, CancelReason reason) {
        for (ReferenceOrder order : ReferenceMarket.byAccount(orders)) {
            if (order.open > 0) {
                market.noteIf(market.links.releaseStop(order, this::protects), RareCase.STOP_OUTLIVES_PARTNER_IN_CYCLE);
                market.cancel(order, reason);
            }
        }
    }

    private boolean liquidate(int account) {
        if (quantity(account).signum() == 0) {
            return false;
        }
        ReferenceMargins margins = margins(account);
        BigInteger backing = margins.backing(instrument);
        BigInteger money = market.keepsCover() ? backing.min(margins.spare(instrument)) : backing;
        if (money.compareTo(margins.maintenance(instrument)) >= 0) {
            return false;
        }
        market.noteIf(!backing.equals(margins.cash()), RareCase.CLOSE_OUT_WITH_OTHER_POSITIONS);
        market.noteIf(!backing.equals(money), RareCase.LIQUIDATED_BY_SPARE);
        Fields event = event("ClosedOut", account)
                .with("price", contract.mark)
                .with("position", quantity(account))
                .with("cash", margins.cash())
                .with("backing", money)
                .with("maintenance", margins.maintenance(instrument));
        BigInteger closed = quantity(account);
        BigInteger charge = backing.max(ZERO);
        if (market.keepsCover()) {
            closed = leastToClose(closed.abs(), money).multiply(big(closed.signum()));
            BigInteger due = contract.value(closed.abs(), safeguards.range());
            charge = due.min(margins.spare(instrument).max(ZERO));
            market.noteIf(!closed.equals(quantity(account)), RareCase.LIQUIDATED_IN_PART);
            market.noteIf(!charge.equals(due), RareCase.CHARGE_CUT);
            event = event.with("closed", closed)
                    .with("charge", charge)
                    .with("sessionId", market.clearing.sessionOf(contract, account));
        }
        moveToHouse(event, closed, PositionCause.CLOSE_OUT);
        market.ledger.move(
                charge,
                Place.cash(contract.quoteAssetId, account),
                pool,
                new Cause(TransferKind.CLOSE_OUT, instrument.id, null));
        charges = charges.add(charge);
        if (hasFee()) {
            BigInteger fee = share(
                    contract.value(closed.abs(), contract.mark),
                    contract.settlementTerms.number(ReferenceSettlementTerms.FEE),
                    MILLION,
                    RoundingMode.UP);
            deposits.put(account, charge.subtract(fee).max(ZERO));
        }
        market.noteIf(market.isFair() && !hasFee(), RareCase.LIQUIDATED_ON_OLD_TERMS);
        return true;
    }

    private boolean hasFee() {
        return contract.settlementTerms.has(ReferenceSettlementTerms.FEE);
    }

    private void refund() {
        BigInteger all = deposits.values().stream().reduce(ZERO, BigInteger::add);
        BigInteger left =
                all.add(contract.unsettled(VenueAccess.HOUSE, contract.mark).min(ZERO));
        if (left.signum() > 0) {
            market.noteIf(deposits.size() > 1 && !left.equals(all), RareCase.CLOSING_COST_SHARED);
            deposits.forEach((account, deposit) -> market.ledger.move(
                    deposit.multiply(left).divide(all),
                    pool,
                    Place.cash(contract.quoteAssetId, account),
                    new Cause(TransferKind.REFUND, instrument.id, null)));
        }
    }

    /** Each further lot frees more margin than it costs, so halving finds the fewest. */
    private BigInteger leastToClose(BigInteger size, BigInteger money) {
        BigInteger lot = big(instrument.lot);
        BigInteger tooFew = ZERO;
        BigInteger enough = size.divide(lot);
        while (enough.subtract(tooFew).compareTo(BigInteger.ONE) > 0) {
            BigInteger lots = enough.add(tooFew).shiftRight(1);
            BigInteger left = money.subtract(contract.value(lots.multiply(lot), safeguards.range()));
            if (left.compareTo(contract.initial(contract.value(size.subtract(lots.multiply(lot)), contract.mark)))
                    >= 0) {
                enough = lots;
            } else {
                tooFew = lots;
            }
        }
        return enough.multiply(lot);
    }

    /** The event has the account, the price and the session to report to. */
    private void moveToHouse(Fields event, BigInteger closed, PositionCause cause) {
        int account = event.id("accountId");
        Fields why = event.as("PositionChanged", "price").with("positionCause", cause);
        market.tell(event);
        market.reduceOnly.note(instrument.id, account);
        market.clearing.changePosition(instrument, account, closed.negate(), why);
        market.clearing.changePosition(instrument, VenueAccess.HOUSE, closed, why);
        if (event.has("sessionId")) {
            market.report(
                    event.id("sessionId"),
                    event.as("LiquidationReport", "instrumentId", "accountId", "price")
                            .with("charge", event.number("charge", 0))
                            .with("positionCause", cause)
                            .with("change", closed.negate())
                            .with("position", quantity(account)));
        }
    }

    private void callForMargin(int account) {
        ReferenceMargins margins = margins(account);
        if (margins.available().signum() < 0) {
            call(
                    margins,
                    those(
                            margins.ordersIn(instrument),
                            order -> !market.noteIf(margins.reduces(order), RareCase.REDUCING_ORDER_STAYS)
                                    && !market.noteIf(
                                            market.waits.isNeeded(order), RareCase.MARGIN_CALL_SPARES_ORDER)));
        }
    }

    private void callForCover(int account) {
        ReferenceMargins margins = margins(account);
        if (market.noteIf(
                !margins.ordersIn(instrument).isEmpty() && !margins.isCovered(), RareCase.SECOND_MARGIN_CALL)) {
            call(margins, margins.ordersIn(instrument));
        }
    }

    private void call(ReferenceMargins margins, List<ReferenceOrder> lost) {
        if (!lost.isEmpty()) {
            market.tell(event("MarginCalled", margins.accountId())
                    .with("available", margins.available())
                    .with("orders", lost.size()));
            cancel(lost, CancelReason.INSUFFICIENT_FUNDS);
        }
    }

    /** The mark price, so many ticks worse for the liquidation account, within the range of valid prices. */
    private long worsened(BigInteger ticks) {
        BigInteger move = quantity(VenueAccess.HOUSE).signum() < 0 ? ticks : ticks.negate();
        return instrument.priceOf(instrument
                .ticksOf(contract.mark)
                .add(move)
                .max(BigInteger.ONE)
                .min(instrument.ticksOf(Long.MAX_VALUE)));
    }

    private void closeHouse() {
        BigInteger position = quantity(VenueAccess.HOUSE);
        BigInteger perTick = contract.value(position.abs(), instrument.tick);
        BigInteger ticks = charges.divide(perTick).min(instrument.ticksOf(safeguards.range()));
        long price = worsened(ticks);
        tradeForHouse(worsened(ticks.add(usableBudget().divide(perTick))));
        BigInteger left = quantity(VenueAccess.HOUSE);
        deleverage(price);
        BigInteger loss = contract.unsettled(VenueAccess.HOUSE, contract.mark).negate();
        long spent = loss.subtract(charges).max(ZERO).longValueExact();
        if (market.noteIf(spent > 0, RareCase.BUDGET_SPENT)) {
            safeguards.spend(spent, market.nowNs);
        }
        market.ledger.move(
                loss.subtract(market.ledger.balance(pool)).max(ZERO),
                commonPool,
                pool,
                new Cause(TransferKind.BUDGET, instrument.id, null));
        market.tell(event("LiquidationEnded", null)
                .with("price", price)
                .with("position", position)
                .with("deleveraged", left)
                .with("charges", charges)
                .with("spent", spent)
                .with("spentToday", safeguards.spentToday(market.nowNs)));
    }

    private BigInteger usableBudget() {
        BigInteger left = big(Math.max(0, safeguards.budget - safeguards.spentToday(market.nowNs)));
        BigInteger pools = market.ledger
                .balance(pool)
                .add(market.ledger.balance(commonPool))
                .subtract(charges);
        market.noteIf(pools.compareTo(left) < 0, RareCase.BUDGET_LIMITED_BY_POOLS);
        market.noteIf(!safeguards.spent.isEmpty() && safeguards.spentToday(market.nowNs) == 0, RareCase.BUDGET_RENEWED);
        return left.min(pools);
    }

    private void deleverage(long price) {
        List<Integer> deleveraged = new ArrayList<>();
        while (quantity(VenueAccess.HOUSE).signum() != 0) {
            BigInteger wanted = quantity(VenueAccess.HOUSE).negate();
            List<Integer> opposite = market.funds.accountsIn(instrument).stream()
                    .filter(each -> quantity(each).signum() == wanted.signum())
                    .toList();
            int account = Collections.min(opposite, this::compareSparePerLot);
            market.noteIf(account != opposite.get(0), RareCase.DELEVERAGED_BEFORE_LOWER_ID);
            BigInteger closed = wanted.signum() > 0 ? wanted.min(quantity(account)) : wanted.max(quantity(account));
            moveToHouse(
                    event("Deleveraged", account)
                            .with("price", price)
                            .with("markPrice", contract.mark)
                            .with("position", quantity(account))
                            .with("closed", closed)
                            .with("spare", margins(account).spare(instrument))
                            .with("sessionId", market.clearing.sessionOf(contract, account)),
                    closed,
                    PositionCause.DELEVERAGING);
            deleveraged.add(account);
        }
        cancelOrdersOf(deleveraged, CancelReason.DELEVERAGED);
    }

    private int compareSparePerLot(int one, int other) {
        int bySpare = margins(one)
                .spare(instrument)
                .multiply(quantity(other).abs())
                .compareTo(
                        margins(other).spare(instrument).multiply(quantity(one).abs()));
        return bySpare == 0 ? Integer.compare(one, other) : bySpare;
    }

    private void tradeForHouse(long limit) {
        if (instrument.phase != TradingPhase.CONTINUOUS || instrument.dueOrdersLeft) {
            return;
        }
        boolean buys = quantity(VenueAccess.HOUSE).signum() < 0;
        BigInteger resultAtLimit = contract.unsettled(VenueAccess.HOUSE, limit);
        market.budget.beginLiquidation();
        boolean hasMet = sendOrder(limit, quantity(VenueAccess.HOUSE).abs());
        while (hasFee() && hasMet && instrument.bestAgainst(buys) != null && market.budget.mayLiquidate()) {
            long price = instrument.bestAgainst(buys).price;
            BigInteger savings = contract.unsettled(VenueAccess.HOUSE, limit).subtract(resultAtLimit);
            BigInteger costOfLot = contract.value(big(instrument.lot), buys ? price - limit : limit - price);
            BigInteger size = costOfLot.signum() > 0
                    ? savings.divide(costOfLot)
                            .multiply(big(instrument.lot))
                            .min(quantity(VenueAccess.HOUSE).abs())
                    : ZERO;
            hasMet = market.noteIf(size.signum() > 0, RareCase.SAVINGS_PAY_FURTHER_ORDER) && sendOrder(price, size);
        }
    }

    /** Returns whether the order has met a resting one. */
    private boolean sendOrder(long limit, BigInteger size) {
        BigInteger position = quantity(VenueAccess.HOUSE);
        long quantity =
                size.min(big(Long.MAX_VALUE - Long.MAX_VALUE % instrument.lot)).longValueExact();
        long id = ++market.lastOrderId;
        ReferenceOrder order = new ReferenceOrder(
                id,
                new Request.New(
                        VenueAccess.HOUSE,
                        VenueAccess.HOUSE,
                        instrument.id,
                        id,
                        position.signum() < 0 ? Side.BUY : Side.SELL,
                        OrdType.LIMIT,
                        TimeInForce.IOC,
                        limit,
                        quantity,
                        0,
                        StatedTerms.NONE));
        market.add(order);
        market.events.add(new Event.Accepted(order.state()));
        long met = market.trading.place(order);
        market.noteIf(order.filled > 0, RareCase.HOUSE_TRADED);
        return met > 0;
    }
}
