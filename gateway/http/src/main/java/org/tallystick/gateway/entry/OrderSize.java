package org.tallystick.gateway.entry;

import java.math.BigDecimal;
import java.util.function.LongPredicate;
import org.tallystick.client.clearing.AccountRisk;
import org.tallystick.client.clearing.OrderCost;
import org.tallystick.gateway.market.Asset;

/** The size of an order in money, in percent of funds or as a leverage. A preview turns it into whole lots, rounding down. */
record OrderSize(Unit unit, BigDecimal amount) {
    static final String SIZE = "size";
    private static final String SIZE_IN = "sizeIn";
    private static final int DECIMALS = 2;
    private static final BigDecimal ALL_PERCENT = BigDecimal.valueOf(100);

    enum Unit {
        VALUE,
        PERCENT,
        LEVERAGE
    }

    /** {@return null where the request has none} */
    static OrderSize read(Fields fields, Asset asset) {
        if (!fields.has(SIZE)) {
            fields.forbid(SIZE_IN, "needs a size");
            return null;
        }
        fields.require(SIZE_IN);
        Unit unit = fields.word(SIZE_IN, Unit.class, null);
        if (asset.clearing() == null) {
            fields.forbid(SIZE, "applies only to a cleared instrument; give qty");
        }
        if (unit == Unit.LEVERAGE && (!asset.isDerivative() || fields.flag(OrderForm.REDUCE_ONLY))) {
            fields.forbid(SIZE_IN, "can be leverage only in a derivative, and not for a reduce-only order");
        }
        BigDecimal amount = unit == Unit.VALUE
                ? BigDecimal.valueOf(
                        fields.amount(SIZE, asset.currency()), asset.currency().decimals())
                : BigDecimal.valueOf(fields.decimal(SIZE, DECIMALS, "BAD_VALUE", 1), DECIMALS);
        if (amount.signum() <= 0 || unit == Unit.PERCENT && amount.compareTo(ALL_PERCENT) > 0) {
            throw fields.refusal(
                    "BAD_VALUE", SIZE, amount.signum() > 0 ? "must be at most 100 percent" : "must be above zero");
        }
        return new OrderSize(unit, amount);
    }

    /** {@return at most the instrument's maximum; 0 where the size is too small for a lot} */
    long lots(OrderForecast forecast, Asset asset, boolean isReduceOnly) {
        long most = asset.maxQty() / asset.lotSize();
        long opposite = forecast.oppositeLots();
        return switch (unit) {
            case VALUE -> largest(most, lots -> forecast.value(lots).compareTo(amount) <= 0);
            case LEVERAGE -> largest(most, lots -> lots <= opposite || isWithinLeverage(forecast.risk(lots)));
            case PERCENT -> {
                if (isReduceOnly) {
                    yield Math.min(most, shareOf(opposite));
                }
                // Reversing a position adds no margin, so the smallest share of the funds would do it.
                yield opposite > 0
                        ? shareOf(largest(
                                most,
                                lots -> lots <= opposite
                                        ? forecast.cost(lots).passes()
                                        : isAffordable(forecast.cost(lots), asset, ALL_PERCENT)))
                        : largest(most, lots -> isAffordable(forecast.cost(lots), asset, amount));
            }
        };
    }

    private long shareOf(long lots) {
        return BigDecimal.valueOf(lots).multiply(amount).movePointLeft(2).longValue();
    }

    private boolean isWithinLeverage(AccountRisk risk) {
        return risk.exposure().compareTo(risk.equity().subtract(risk.hold()).multiply(amount)) <= 0;
    }

    /** A spot hold includes the fee. Margin does not, and the fee would leave the account in a margin call. */
    private static boolean isAffordable(OrderCost cost, Asset asset, BigDecimal percent) {
        BigDecimal spent = asset.isDerivative() ? cost.needed().add(cost.takerFee()) : cost.needed();
        BigDecimal funds = cost.available().add(cost.needed());
        return cost.passes() && spent.compareTo(funds.multiply(percent).movePointLeft(2)) <= 0;
    }

    /** {@return the last number from 1 that passes a test which fails from some number on; 0 if none does} */
    static long largest(long most, LongPredicate passes) {
        long low = 0;
        long high = most;
        while (low < high) {
            long middle = low + 1 + Math.min(low, (high - low - 1) / 2);
            if (passes.test(middle)) {
                low = middle;
            } else {
                high = middle - 1;
            }
        }
        return low;
    }
}
