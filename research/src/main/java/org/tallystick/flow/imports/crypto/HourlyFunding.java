package org.tallystick.flow.imports.crypto;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Turns observations of a continuous funding rate, in any order, into one payment at the end of each hour. */
final class HourlyFunding {
    static final long HOUR_NS = TimeUnit.HOURS.toNanos(1);

    private final int rateHours;
    private final Map<Long, Hour> byEndNs = new HashMap<>();

    private static final class Hour {
        final Ticker payment = new Ticker();
        BigDecimal sum = BigDecimal.ZERO;
        long observations;
    }

    /** Each rate is quoted for {@code rateHours}. */
    HourlyFunding(int rateHours) {
        this.rateHours = rateHours;
    }

    /** Returns the payment of the observation's hour: that hour's share of its mean rate so far. */
    Ticker add(Ticker observation) {
        long endNs = Math.floorDiv(observation.timeNs - 1, HOUR_NS) * HOUR_NS + HOUR_NS;
        Hour hour = byEndNs.computeIfAbsent(endNs, none -> new Hour());
        hour.sum = hour.sum.add(observation.rate);
        hour.observations++;
        Ticker payment = hour.payment;
        payment.timeNs = endNs;
        payment.isPaid = true;
        payment.unit = observation.unit;
        payment.file = observation.file;
        payment.row = observation.row;
        payment.rate = hour.sum.divide(
                BigDecimal.valueOf(hour.observations * rateHours), Perpetual.RATE_DECIMALS, RoundingMode.HALF_EVEN);
        return payment;
    }
}
