package org.tallystick.gateway.fix.message;

import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.concurrent.TimeUnit;
import org.tallystick.client.trading.Tradable;
import org.tallystick.codecs.DecimalText;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.schema.ValueRange;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.Side;
import quickfix.FieldException;
import quickfix.FieldMap;
import quickfix.FieldNotFound;

/** Reads the values of a request exactly, or rejects it with a {@link RefusedRequestException}. */
public final class FixValues {
    static final long ABSENT = Long.MIN_VALUE;
    static final String SELL_SHORT = "5";

    private FixValues() {}

    /** A text that the exchange keeps or repeats; empty where the request lacks it. */
    static String id(FieldMap request, int tag) {
        String text = FixFields.get(request, tag, "");
        boolean isGood = text.length() <= MessageLimits.MAX_CL_ORD_TEXT_LENGTH;
        for (int i = 0; isGood && i < text.length(); i++) {
            isGood = text.charAt(i) >= ' ' && text.charAt(i) <= '~';
        }
        if (!isGood) {
            throw new RefusedRequestException(
                    RejectReason.BAD_TEXT,
                    "tag " + tag + " has " + MessageLimits.MAX_CL_ORD_TEXT_LENGTH
                            + " printable ASCII characters at most");
        }
        return text;
    }

    /** Null where the request has none. */
    public static Side side(FieldMap request) {
        return switch (FixFields.get(request, FixFields.SIDE, "")) {
            case "" -> null;
            case "1" -> Side.BUY;
            case "2", SELL_SHORT -> Side.SELL;
            default -> throw new RefusedRequestException(RejectReason.UNSUPPORTED, "Side(54) must be 1, 2 or 5");
        };
    }

    public static boolean isShortSale(FieldMap request) {
        return SELL_SHORT.equals(FixFields.get(request, FixFields.SIDE));
    }

    static long price(FieldMap request, int tag, Tradable security) {
        return decimal(request, tag, security.priceDecimals(), RejectReason.PRICE_OFF_TICK);
    }

    static long quantity(FieldMap request, int tag, Tradable security) {
        return decimal(request, tag, security.qtyDecimals(), RejectReason.QUANTITY_OFF_LOT);
    }

    static long whole(FieldMap request, int tag) {
        return decimal(request, tag, 0, RejectReason.BAD_VALUE);
    }

    static long decimal(FieldMap request, int tag, int decimals, RejectReason ofMoreDecimals) {
        String text = FixFields.get(request, tag);
        if (text == null) {
            return ABSENT;
        }
        long units = DecimalText.parse(text, decimals);
        if (units == DecimalText.NOT_A_NUMBER) {
            // FIX also allows a point with digits on one side only.
            units = DecimalText.parse(text.replaceFirst("^(-?)\\.", "$10.").replaceFirst("\\.$", ""), decimals);
        }
        if (units == DecimalText.TOO_MANY_DECIMALS) {
            throw new RefusedRequestException(ofMoreDecimals, "tag " + tag + " has " + decimals + " decimals at most");
        }
        if (!DecimalText.isNumber(units)) {
            throw new RefusedRequestException(RejectReason.BAD_VALUE, "tag " + tag + " is not a number of 63 bits");
        }
        return units;
    }

    static long of(FieldMap request, FixFields.PlainField field, Tradable security) {
        return switch (field.definition().kind()) {
            case PRICE -> price(request, field.tag(), security);
            case QUANTITY -> quantity(request, field.tag(), security);
            case TIME -> time(request, field.tag());
            default -> {
                long value = whole(request, field.tag());
                ValueRange range = field.definition().range();
                if (value != ABSENT && (value < range.min() || value > range.max())) {
                    throw new RefusedRequestException(
                            RejectReason.BAD_VALUE,
                            "tag " + field.tag() + " must be " + range.min() + " to " + range.max());
                }
                yield value;
            }
        };
    }

    // The rejection is a response to the client, and has no stack trace.
    @SuppressWarnings("PMD.PreserveStackTrace")
    static long time(FieldMap request, int tag) {
        try {
            return request.isSetField(tag) ? nanos(request.getUtcTimeStamp(tag)) : ABSENT;
        } catch (FieldNotFound | FieldException e) {
            // The dictionary checks only the form, so it lets the 31st of February through.
            throw new RefusedRequestException(
                    RejectReason.BAD_VALUE, "tag " + tag + " must be a time as YYYYMMDD-HH:MM:SS");
        }
    }

    // The rejection is a response to the client, and has no stack trace.
    @SuppressWarnings("PMD.PreserveStackTrace")
    static LocalDate date(FieldMap request, int tag) {
        try {
            return LocalDate.parse(FixFields.get(request, tag), DateTimeFormatter.BASIC_ISO_DATE);
        } catch (DateTimeParseException e) {
            throw new RefusedRequestException(RejectReason.BAD_VALUE, "tag " + tag + " must be a date as YYYYMMDD");
        }
    }

    /** In UTC. */
    static long endOfDay(LocalDate day) {
        return nanos(day.plusDays(1).atStartOfDay());
    }

    private static long nanos(LocalDateTime time) {
        long seconds = time.toEpochSecond(ZoneOffset.UTC);
        if (seconds < 0 || seconds >= TimeUnit.NANOSECONDS.toSeconds(Long.MAX_VALUE)) {
            throw new RefusedRequestException(RejectReason.BAD_VALUE, "a time must be in the years 1970 to 2261");
        }
        return TimeUnit.SECONDS.toNanos(seconds) + time.getNano();
    }
}
