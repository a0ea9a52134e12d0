package org.tallystick.flow.imports.crypto;

import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.tallystick.flow.FlowFormatException;

/** Rejects a funding history whose rows only observe a rate, since paying each would multiply the funding. Trust does not settle that. */
final class PaymentSpacing {
    /** No venue settles more often. */
    private static final long SHORTEST_INTERVAL_NS = TimeUnit.MINUTES.toNanos(30);

    private PaymentSpacing() {}

    /** Throws if the source's current payment is too close to its neighbour in time, which may be null. */
    static void check(Ticker payment, Map.Entry<Long, Ticker> neighbour, Ticker.Source source)
            throws FlowFormatException {
        if (neighbour == null) {
            return;
        }
        Ticker other = neighbour.getValue();
        long apartNs = Math.abs(payment.timeNs - other.timeNs);
        // A venue may shorten its interval, but a row that lacks the hour's rate of its neighbours still spans its own.
        long intervalNs = payment.isHourly == other.isHourly
                ? Math.min(payment.intervalNs, other.intervalNs)
                : (payment.isHourly ? other : payment).intervalNs;
        if (apartNs < intervalNs - TickerFile.MAX_SLACK_NS) {
            long hours = TimeUnit.NANOSECONDS.toHours(intervalNs);
            throw source.fault("the rate is for an interval of " + hours + " h, but another row is only "
                    + TimeUnit.NANOSECONDS.toSeconds(apartNs) + " s away. If funding is continuous, give --rate-hours "
                    + hours + "; if each was paid in full, name the time funding_time and leave out the interval");
        }
        if (apartNs < SHORTEST_INTERVAL_NS && !payment.isCertain) {
            throw source.fault("less than 30 minutes from another row, so the rates seem to be forecasts, not payments."
                    + " If funding is continuous, give the hours that a rate is for, as in --rate-hours 8; if each was"
                    + " paid, name the time funding_time, in JSON fundingTime");
        }
    }
}
