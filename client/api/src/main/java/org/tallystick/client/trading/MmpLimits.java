package org.tallystick.client.trading;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.Objects;
import org.tallystick.client.protection.Limit;
import org.tallystick.codecs.entry.ListedMmpDecoder;
import org.tallystick.codecs.schema.OperatorCommand;

/**
 * The settings of a market maker protection, for {@link Mmp}:
 * {@code MmpLimits.within(Duration.ofSeconds(1)).quantityLimit("500")}. A protection can span instruments, so the
 * limits are decimal quantities with up to four decimals, not counts of a smallest unit. Ranges are checked only when
 * the settings are sent.
 *
 * @param quantityLimit the sum of bought and sold quantity that triggers the protection; null for no limit
 * @param netLimit      the difference between bought and sold quantity that triggers the protection; null for no limit
 * @param window        how long fills are added up, from the first fill; whole milliseconds, above zero
 * @param freeze        how long protected orders are rejected after a trigger, in whole milliseconds; zero means until
 *                      a reset
 */
public record MmpLimits(BigDecimal quantityLimit, BigDecimal netLimit, Duration window, Duration freeze) {
    public MmpLimits {
        Objects.requireNonNull(window, "window");
        Objects.requireNonNull(freeze, "freeze");
    }

    /** Returns settings with this window, a freeze that lasts until a reset, and no limit yet. Add one or both. */
    public static MmpLimits within(Duration window) {
        return new MmpLimits(null, null, window, Duration.ZERO);
    }

    /** Returns a copy with this limit on bought plus sold quantity, in decimal text such as "2.5". */
    public MmpLimits quantityLimit(String limit) {
        return new MmpLimits(new BigDecimal(limit), netLimit, window, freeze);
    }

    /** Returns a copy with this limit on the difference between bought and sold quantity, such as "2.5". */
    public MmpLimits netLimit(String limit) {
        return new MmpLimits(quantityLimit, new BigDecimal(limit), window, freeze);
    }

    /** Returns a copy whose freeze ends this long after a trigger; with zero, only a reset ends the freeze. */
    public MmpLimits freeze(Duration time) {
        return new MmpLimits(quantityLimit, netLimit, window, time);
    }

    static MmpLimits of(ListedMmpDecoder listed) {
        return new MmpLimits(
                decimal(listed.quantityLimit()),
                decimal(listed.netLimit()),
                Duration.ofMillis(listed.windowMs()),
                Duration.ofMillis(Math.max(0, listed.freezeMs())));
    }

    /** Null for an absent number of the wire. */
    static BigDecimal decimal(long units) {
        return units == Dialog.ABSENT ? null : new BigDecimal(Limit.decimalText(units));
    }

    /** Nothing is rounded: a value that its field cannot hold is an {@link IllegalArgumentException}. */
    void writeTo(OperatorCommand request) {
        try {
            request.set("quantityLimit", units(quantityLimit)).set("netLimit", units(netLimit));
            request.set("windowMs", millis(window)).set("freezeMs", millis(freeze));
        } catch (ArithmeticException e) {
            throw new IllegalArgumentException(this + " has a number that is too large, or has too many decimals", e);
        }
    }

    private static long units(BigDecimal limit) {
        return limit == null
                ? OperatorCommand.ABSENT
                : limit.scaleByPowerOfTen(Limit.DECIMALS).longValueExact();
    }

    private static long millis(Duration time) {
        if (!Duration.ofMillis(time.toMillis()).equals(time)) {
            throw new IllegalArgumentException(time + " is not a whole number of milliseconds");
        }
        return time.toMillis();
    }
}
