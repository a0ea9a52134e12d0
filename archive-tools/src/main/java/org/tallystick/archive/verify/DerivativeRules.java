package org.tallystick.archive.verify;

import static java.math.BigInteger.valueOf;
import static org.tallystick.codecs.Rules.Feature.FAIR_CLEARING;
import static org.tallystick.codecs.Rules.Feature.FIRM_AUCTIONS;
import static org.tallystick.codecs.Rules.Feature.LASTING_STOPS;
import static org.tallystick.codecs.Rules.Feature.SOLVENCY;

import java.math.BigInteger;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.function.Predicate;
import org.tallystick.codecs.Rules;
import org.tallystick.codecs.clearing.Contract;
import org.tallystick.codecs.clearing.MarginTerms;
import org.tallystick.codecs.clearing.SettlementTerms;
import org.tallystick.codecs.events.InstrumentAmendedDecoder;
import org.tallystick.codecs.events.OrderStateDecoder;
import org.tallystick.codecs.events.TradeDecoder;
import org.tallystick.codecs.events.TradeSideDecoder;
import org.tallystick.codecs.schema.OrderNumber;
import org.tallystick.codecs.types.CancelReason;
import org.tallystick.codecs.types.MarkKind;
import org.tallystick.codecs.types.OrdType;
import org.tallystick.codecs.types.OrderTermsDecoder;
import org.tallystick.codecs.types.OutsidePrice;
import org.tallystick.codecs.types.PositionCause;
import org.tallystick.codecs.types.RestateReason;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.Standing;
import org.tallystick.codecs.types.TradingPhase;
import org.tallystick.engine.market.Instrument;

/** Checks the events of one derivative against the rules in force. Under version 3 it only follows them, for the upgrade. */
final class DerivativeRules {
    final Exposures exposures;
    final Valuation valuation;
    final PriceRules prices;
    final RunRules runs;
    final FundingRules funding;
    boolean isExpired;

    private final Predicate<Rules.Feature> inForce;

    /** The exposures whose reduce-only orders have yet to be checked against their positions. */
    private final Set<Exposure> unchecked = new LinkedHashSet<>();

    /**
     * Whether changes to orders may be waiting for an uncross in parts. No event marks its end, but the instrument accepts no
     * order until they are applied.
     */
    private boolean mayWait = true;

    DerivativeRules(Valuation valuation, Cover cover, Predicate<Rules.Feature> inForce) {
        this.valuation = valuation;
        this.inForce = inForce;
        exposures = new Exposures(valuation, cover);
        prices = new PriceRules(valuation, inForce);
        runs = new RunRules(exposures, inForce);
        funding = new FundingRules(valuation, prices, cover.asset);
    }

    void restore(Instrument saved) {
        funding.isContinuous = saved.phase() == TradingPhase.CONTINUOUS;
        mayWait = saved.hasDueOrders();
    }

    void onTerms(MarginTerms terms) {
        valuation.setTerms(terms.tiers(), terms.houseRangePpm());
        prices.maxPriceAgeMs = terms.maxPriceAgeMs();
    }

    void onTerms(SettlementTerms terms, long nowNs) {
        int oldIntervalMs = valuation.terms.fundingIntervalMs();
        valuation.amend(terms);
        funding.onTerms(oldIntervalMs, nowNs);
    }

    void onPhase(TradingPhase phase, long nowNs) {
        funding.accrue(nowNs);
        funding.isContinuous = phase == TradingPhase.CONTINUOUS;
        mayWait |= !funding.isContinuous;
    }

    void onAmended(InstrumentAmendedDecoder event, Contract contract, TicksAndLots sizes, long nowNs) {
        funding.accrue(nowNs);
        Contract.Units old = valuation.units;
        valuation.define(event.symbol(), contract);
        prices.onAmended(event, old.tickSize());
        funding.onAmended(old.tickSize(), event.indexPrice());
        exposures.all().forEach(each -> each.convert(old, sizes));
        exposures.touchAll();
    }

    void onIndex(long price, long nowNs) {
        prices.hasIndex = true;
        funding.onIndex(valuation.ticks(price), nowNs);
        if (inForce.test(SOLVENCY)) {
            prices.onIndex(valuation.ticks(price), funding.isContinuous, nowNs);
        }
    }

    void onMark(EventFields event, long nowNs) {
        long mark = valuation.ticks(event.number("price"));
        MarkKind kind = MarkKind.get((short) event.number("markKind"));
        funding.accrue(nowNs);
        if (inForce.test(SOLVENCY)) {
            runs.checkEnded(kind);
            prices.onMark(kind, mark, nowNs);
        }
        if (inForce.test(FAIR_CLEARING)) {
            checkFairMark(event, kind, mark, nowNs);
        }
        valuation.mark = mark;
        if (kind == MarkKind.FUNDING) {
            funding.onPaid(nowNs);
        } else if (kind == MarkKind.FINAL) {
            isExpired = true;
            prices.hasIndex = false;
            funding.onExpiry();
        }
        if (inForce.test(SOLVENCY)) {
            runs.begin(kind, FundingRules.perLot(event));
        }
        exposures.settle();
    }

    private void checkFairMark(EventFields event, MarkKind kind, long mark, long nowNs) {
        if (kind == MarkKind.FUNDING) {
            funding.checkPayment(event, inForce, nowNs);
            if (exposures.all().stream().anyMatch(each -> each.unsettledLoss().signum() != 0)) {
                throw Imbalance.ofRule(
                        "funding is mixed with unsettled amounts", "that a PRE_FUNDING cycle settles them first");
            }
            return;
        }
        funding.expectPerLot(event, BigInteger.ZERO);
        // Without positions, a delisting needs no price, and takes the mark.
        if (kind == MarkKind.FINAL
                && (mark != valuation.mark || exposures.all().stream().anyMatch(each -> each.lots.signum() != 0))) {
            prices.onOutsidePrice(OutsidePrice.FINAL, mark, nowNs);
        }
    }

    void onUnpaid(EventFields event) {
        if (inForce.test(FAIR_CLEARING)) {
            exposures.cover.debts.onUnpaid(
                    event.accountId(),
                    valuation.instrumentId,
                    event.exact("due").subtract(event.exact("paid")));
        }
    }

    void onPosition(EventFields event) {
        BigInteger lots = valuation.lots(event.exact("change"));
        long ticks = valuation.ticks(event.number("price"));
        PositionCause cause = PositionCause.get((short) event.number("positionCause"));
        if (inForce.test(SOLVENCY) && (cause == PositionCause.CLOSE_OUT || cause == PositionCause.DELEVERAGING)) {
            runs.onMove(event.accountId(), lots, ticks, "a liquidation or deleveraging");
        } else if (inForce.test(FAIR_CLEARING) && cause == PositionCause.EXPIRY) {
            runs.onMove(event.accountId(), lots, ticks, "a PositionExpired");
        }
        Exposure exposure = exposures.of(event.accountId());
        exposure.lots = exposure.lots.add(lots);
        exposure.settledValue = exposure.settledValue.add(valuation.value(lots, valueOf(ticks)));
    }

    /** Records an order's working state; its attributes may be null. */
    void onOrder(OrderStateDecoder order, OrderTermsDecoder terms) {
        long limit = terms != null && order.ordType() == OrdType.PEGGED ? terms.pegLimit() : order.price();
        exposures
                .of(order.accountId())
                .put(
                        order.orderId(),
                        new Exposure.LiveOrder(
                                lots(order.side(), order.leavesQty()),
                                valuation.ticks(limit),
                                standing(terms),
                                order.flags().reduceOnly()));
    }

    private static Standing standing(OrderTermsDecoder terms) {
        return terms == null ? Standing.ACTIVE : terms.standing();
    }

    private BigInteger lots(Side side, long quantity) {
        return valuation.lots(valueOf(side == Side.BUY ? quantity : -quantity));
    }

    void checkAccepted(OrderStateDecoder order, OrderTermsDecoder terms, boolean mustFit) {
        BigInteger lots = lots(order.side(), order.leavesQty());
        mayWait = false;
        if (order.accountId() == Contract.HOUSE) {
            runs.onHouseOrder(order.price(), lots.negate());
        } else if (mustFit && mayOpen(order, terms)) {
            throw notReducing(
                    "while prices are stale, order " + OrderNumber.text(order.orderId()) + " is accepted for",
                    lots,
                    exposures.of(order.accountId()));
        }
    }

    /** Whether a new order counts, and may open a position. A market order that faces an empty book does not count. */
    boolean addsMargin(OrderStateDecoder order, OrderTermsDecoder terms) {
        Exposure.LiveOrder live = exposures.of(order.accountId()).orders.get(order.orderId());
        return live != null && live.isCounted() && mayOpen(order, terms);
    }

    /** Whether an order needs funds, and does more than reduce its account's position. */
    private boolean mayOpen(OrderStateDecoder order, OrderTermsDecoder terms) {
        return Exposure.counts(standing(terms))
                && !exposures.of(order.accountId()).isReducedBy(lots(order.side(), order.leavesQty()));
    }

    /** The order is still recorded as live. */
    void checkCancelled(CancelReason reason, OrderStateDecoder order) {
        if (inForce.test(LASTING_STOPS) && (reason == CancelReason.CLOSE_OUT || reason == CancelReason.DELEVERAGED)) {
            Exposure exposure = exposures.of(order.accountId());
            Exposure.LiveOrder live = exposure.orders.get(order.orderId());
            if (live != null && live.protects(exposure.lots) && !live.isCounted()) {
                throw Imbalance.ofRule(
                        "the reduce-only order " + OrderNumber.text(order.orderId()) + " is cancelled",
                        "that it stays, for the position of " + valuation.quantity(exposure.lots));
            }
        }
    }

    /** An untriggered order also covers what counted orders will add, unless it is the leg of an older, live entry. */
    private boolean coversEntries(OrderStateDecoder order, OrderTermsDecoder terms) {
        return inForce.test(LASTING_STOPS)
                && standing(terms) == Standing.SLEEPING
                && (terms.bracketOrderId() == OrderTermsDecoder.bracketOrderIdNullValue()
                        || terms.bracketOrderId() > order.orderId());
    }

    void checkRestated(RestateReason reason, OrderStateDecoder order, OrderTermsDecoder terms) {
        boolean isBuy = order.side() == Side.BUY;
        if (reason == RestateReason.POSITION_REDUCED) {
            Exposure exposure = exposures.of(order.accountId());
            BigInteger position = coversEntries(order, terms) ? exposure.withOrders(isBuy ? -1 : 1) : exposure.lots;
            exposures.expectLots(
                    "the rest of the reduce-only order",
                    valueOf(order.leavesQty()),
                    isBuy ? position.negate() : position);
        } else if (reason == RestateReason.TRIGGERED && order.flags().onMark() && terms != null) {
            long stop = valuation.ticks(terms.stopPx());
            if (isBuy ? valuation.mark < stop : valuation.mark > stop) {
                throw Imbalance.ofRule(
                        "a stop on the mark is triggered at the mark " + valuation.price(valuation.mark),
                        "a mark of " + valuation.price(stop) + (isBuy ? " or more" : " or less"));
            }
        }
    }

    /** The positions change after this event. */
    void onTrade(TradeDecoder trade) {
        onFill(Side.BUY, trade.buy(), trade.quantity());
        onFill(Side.SELL, trade.sell(), trade.quantity());
    }

    private void onFill(Side side, TradeSideDecoder filled, long quantity) {
        Exposure exposure = exposures.of(filled.accountId());
        Exposure.LiveOrder order = exposure.orders.get(filled.orderId());
        if (order == null) {
            throw new Imbalance("order " + OrderNumber.text(filled.orderId()) + " trades", "a live order");
        }
        if (order.isReduceOnly() && inForce.test(SOLVENCY) && !exposure.isReducedBy(lots(side, quantity))) {
            throw notReducing(
                    "the reduce-only order " + OrderNumber.text(filled.orderId()) + " trades",
                    lots(side, quantity),
                    exposure);
        }
        exposure.put(
                filled.orderId(),
                new Exposure.LiveOrder(
                        lots(side, filled.leavesQty()), order.limit(), order.standing(), order.isReduceOnly()));
    }

    private Imbalance notReducing(String what, BigInteger lots, Exposure exposure) {
        return Imbalance.ofRule(
                what + " " + valuation.quantity(lots),
                "that it only reduces the position of " + exposures.cover.owner(exposure.accountId) + ", which is "
                        + valuation.quantity(exposure.lots));
    }

    void endTransaction() {
        if (inForce.test(SOLVENCY)) {
            checkHouse();
            runs.checkEnded(MarkKind.NULL_VAL);
            funding.endTransaction();
            prices.checkBand(valuation.mark);
            exposures.changed().stream()
                    .filter(each -> !each.following.isEmpty())
                    .forEach(unchecked::add);
            if (!mayWait || !inForce.test(FIRM_AUCTIONS)) {
                unchecked.forEach(this::checkFollowing);
                unchecked.clear();
            }
        }
        mayWait |= !funding.isContinuous;
        exposures.endTransaction();
    }

    private void checkHouse() {
        Exposure house = exposures.house;
        if (house.lots.signum() != 0) {
            throw Imbalance.ofRule(
                    "the liquidation account keeps a position of " + valuation.quantity(house.lots) + " in "
                            + valuation.symbol,
                    "none");
        }
        if (house.settledValue.compareTo(exposures.pool()) > 0) {
            AssetBooks asset = exposures.cover.asset;
            throw Imbalance.ofRule(
                    "the insurance fund of " + valuation.symbol + " has " + asset.amount(exposures.pool()),
                    "at least the liquidation account's unsettled loss of " + asset.amount(house.settledValue));
        }
    }

    private void checkFollowing(Exposure exposure) {
        exposure.following.forEach((orderId, order) -> {
            boolean mayPrecede = inForce.test(LASTING_STOPS) && !Exposure.counts(order.standing());
            if (!mayPrecede && !exposure.isReducedBy(order.lots())) {
                throw notReducing(
                        "the reduce-only order " + OrderNumber.text(orderId) + " stays open for",
                        order.lots(),
                        exposure);
            }
        });
    }
}
