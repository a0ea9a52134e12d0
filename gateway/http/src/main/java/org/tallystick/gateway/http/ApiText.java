package org.tallystick.gateway.http;

import com.fasterxml.jackson.databind.JsonNode;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.tallystick.codecs.DecimalText;
import org.tallystick.codecs.EngineTime;

/** Numbers and times as the API reads them from any input, and times as it writes them. */
public final class ApiText {
    private static final int MAX_EXPONENT = 100;
    private static final int NS_DIGITS = 9;
    private static final int MORE_DECIMALS_OF_AVERAGES = 6;
    private static final int WRITTEN_DIGITS = 6;
    private static final long NS_PER_MICROSECOND = 1000;

    /** A + that was not escaped in a query arrives as a blank. */
    private static final Pattern SCIENTIFIC = Pattern.compile("(-?\\d{1,100}(?:\\.\\d{0,100})?)[eE]([-+ ]?\\d{1,3})");

    private static final Pattern UNIX_TIME = Pattern.compile("\\d{1,19}(?:\\.\\d{1,100})?");
    private static final Pattern DATE = Pattern.compile("\\d{8}|\\d{4}-\\d\\d-\\d\\d");
    private static final Pattern DIGITS_OF_DATE = Pattern.compile("(?:19|2[012])\\d\\d(?:\\d{4})?");
    private static final Pattern DATE_AND_TIME = Pattern.compile(
            "(\\d{4}-\\d\\d-\\d\\d)(?:[T ](\\d\\d:\\d\\d(?::\\d\\d(?:\\.\\d+)?)?)(?: ?(?:Z|UTC|([-+ ]\\d\\d(?::?\\d\\d)?)))?)?",
            Pattern.CASE_INSENSITIVE);

    /** A Unix time below this is in seconds. Each further three digits make the unit a thousand times finer. */
    private static final BigDecimal MOST_SECONDS = BigDecimal.TEN.pow(11);

    private static final DateTimeFormatter TIME =
            new DateTimeFormatterBuilder().appendInstant(WRITTEN_DIGITS).toFormatter(Locale.ROOT);

    private ApiText() {}

    /** {@return a value of JSON as text; a number without its exponent, unless that is beyond the bound} */
    public static String of(JsonNode value) {
        return value.isNumber() ? number(value.asText()) : value.isValueNode() ? value.asText() : value.toString();
    }

    /** {@return a number without its exponent; any other text, and one with an exponent beyond 100, as it is} */
    public static String number(String text) {
        Matcher parts = SCIENTIFIC.matcher(text);
        if (!parts.matches()) {
            return text;
        }
        int exponent = Integer.parseInt(parts.group(2).strip());
        return Math.abs(exponent) > MAX_EXPONENT
                ? text
                : new BigDecimal(parts.group(1)).scaleByPowerOfTen(exponent).toPlainString();
    }

    /** {@return a number in units of so many decimals, or a failure of {@link DecimalText}} */
    public static long units(String text, int decimals) {
        return DecimalText.parse(number(text), decimals);
    }

    /** {@return the time that a user states in a field, in nanoseconds since 1970; an {@link ApiException} where it is none} */
    public static long timeNs(String field, String text) {
        String plain = number(text.strip());
        try {
            if (DIGITS_OF_DATE.matcher(plain).matches()) {
                // As seconds, 20240131 and 2024 would be in 1970, and select everything without a word.
                return EngineTime.parse(LocalDate.parse(plain, DateTimeFormatter.BASIC_ISO_DATE) + "T00:00Z");
            }
            return UNIX_TIME.matcher(plain).matches() ? unixNs(new BigDecimal(plain)) : EngineTime.parse(iso(plain));
        } catch (IllegalArgumentException | DateTimeException | ArithmeticException e) {
            ApiException refusal = ApiException.badValue(
                    field,
                    field
                            + " must be a time from 1678 to 2261, like 2026-03-02T09:30:00Z, 2026-03-02 09:30, 2026-03-02, or Unix seconds or milliseconds, not "
                            + ApiException.quote(text));
            refusal.addSuppressed(e);
            throw refusal;
        }
    }

    /** {@return whether a time is only a date} */
    public static boolean isDate(String text) {
        return DATE.matcher(text.strip()).matches();
    }

    private static long unixNs(BigDecimal time) {
        BigDecimal seconds = time;
        for (int finer = 0; finer < 3 && seconds.compareTo(MOST_SECONDS) >= 0; finer++) {
            seconds = seconds.movePointLeft(3);
        }
        return seconds.movePointRight(NS_DIGITS).toBigInteger().longValueExact();
    }

    private static String iso(String text) {
        Matcher parts = DATE_AND_TIME.matcher(text);
        if (!parts.matches()) {
            return text.replace(' ', '+');
        }
        return parts.group(1)
                + 'T'
                + Objects.requireNonNullElse(parts.group(2), "00:00")
                + (parts.group(3) == null
                        ? ZoneOffset.UTC
                        : ZoneOffset.of(parts.group(3).replace(' ', '+')));
    }

    /** {@return a time in UTC with six decimals, which most parsers accept, or with nine where six would lose data} */
    public static String time(long timeNs) {
        Instant time = Instant.EPOCH.plusNanos(timeNs);
        return timeNs % NS_PER_MICROSECOND == 0 ? TIME.format(time) : time.toString();
    }

    /** {@return an average price, with more decimals than a price only where it needs them} */
    public static String average(BigDecimal sum, BigDecimal weight, int priceDecimals) {
        BigDecimal average = sum.divide(weight, priceDecimals + MORE_DECIMALS_OF_AVERAGES, RoundingMode.HALF_EVEN)
                .stripTrailingZeros();
        return average.setScale(Math.max(priceDecimals, average.scale())).toPlainString();
    }
}
