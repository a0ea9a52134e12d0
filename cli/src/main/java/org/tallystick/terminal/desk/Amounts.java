package org.tallystick.terminal.desk;

import java.math.BigDecimal;
import java.math.RoundingMode;
import org.tallystick.client.ExchangeCommands;
import org.tallystick.client.clearing.Asset;
import org.tallystick.client.trading.Tradable;
import org.tallystick.codecs.DecimalText;
import org.tallystick.codecs.schema.ValueRange;
import org.tallystick.codecs.types.InstrumentKind;
import org.tallystick.codecs.types.RejectReason;

/** Prices and quantities as a user types them. Nothing is rounded: a refusal names the nearest valid values. */
public final class Amounts {
    private Amounts() {}

    /** Throws an {@link IllegalArgumentException} unless the text is a decimal number. */
    public static String number(String what, String text) {
        if (DecimalText.parse(text, 0) == DecimalText.NOT_A_NUMBER) {
            throw new IllegalArgumentException(
                    "'" + text + "' is not a valid " + what + ": expected a number like 100 or 10.05");
        }
        return text;
    }

    /** A whole number from 1 to the given one. */
    public static long whole(String what, String text, long most) {
        return whole(what, text, new ValueRange(1, most));
    }

    /** A whole number of a range. */
    public static long whole(String what, String text, ValueRange range) {
        long value = DecimalText.parse(text, 0);
        if (!DecimalText.isNumber(value) || value < range.min() || value > range.max()) {
            throw new IllegalArgumentException("'" + text + "' is not a valid " + what + ": expected a whole number"
                    + (range.isBounded() ? " from " + range.min() + " to " + range.max() : ""));
        }
        return value;
    }

    public static long price(Tradable instrument, String text) {
        BigDecimal tick = BigDecimal.valueOf(instrument.tickSize(), instrument.priceDecimals());
        return multiple(instrument, "price", text, tick, RejectReason.PRICE_OFF_TICK);
    }

    public static long quantity(Tradable instrument, String text) {
        BigDecimal lot = BigDecimal.valueOf(instrument.lotSize(), instrument.qtyDecimals());
        return multiple(instrument, "quantity", text, lot, RejectReason.QUANTITY_OFF_LOT);
    }

    /** Money above 0, in the smallest unit of its asset. */
    public static long money(Asset asset, String text) {
        long units = DecimalText.parse(number("amount", text), asset.decimals());
        if (units > 0) {
            return units;
        }
        String lead = "The amount " + text;
        if (new BigDecimal(text).signum() <= 0) {
            throw new CommandFailure(RejectReason.BAD_VALUE, lead + " is not above 0.");
        }
        boolean isTooLarge = units == DecimalText.TOO_LARGE;
        BigDecimal bound = asset.amount(isTooLarge ? Long.MAX_VALUE : 1);
        throw new CommandFailure(
                        RejectReason.BAD_VALUE,
                        lead
                                + (isTooLarge
                                        ? " is too large. The maximum is "
                                        : " has too many decimals. The smallest unit is ")
                                + asset.text(bound) + ".")
                .bounded("amount", bound.toPlainString());
    }

    /** A figure for a table, where a dash stands for null. */
    public static String text(BigDecimal figure) {
        return figure == null ? "-" : figure.toPlainString();
    }

    /** A price as text; null where it is absent. */
    public static String priceOrNull(Tradable instrument, long price) {
        return price == ExchangeCommands.ABSENT ? null : instrument.priceText(price);
    }

    private static long multiple(Tradable instrument, String what, String text, BigDecimal step, RejectReason offStep) {
        long value = DecimalText.parse(number(what, text), step.scale());
        if (value == DecimalText.TOO_LARGE) {
            throw new CommandFailure(
                    RejectReason.BAD_VALUE,
                    "The " + what + " " + text + " is too large for " + instrument.symbol() + ".");
        }
        if (DecimalText.isNumber(value) && value % step.unscaledValue().longValue() == 0) {
            return value;
        }
        BigDecimal below =
                new BigDecimal(text).divide(step, 0, RoundingMode.FLOOR).multiply(step);
        boolean isSigned = offStep == RejectReason.PRICE_OFF_TICK && instrument.kind() == InstrumentKind.SPREAD;
        String nearest = below.signum() > 0 || isSigned
                ? below.toPlainString() + " or " + below.add(step).toPlainString()
                : step.toPlainString();
        String sentence = new ReasonFacts().of(instrument).with(what, text).sentence("OrderRejected", offStep);
        throw new CommandFailure(
                        offStep,
                        sentence + "\nThe nearest valid " + what + " of " + instrument.symbol() + " is " + nearest
                                + ".")
                .bounded(what, step.toPlainString());
    }
}
