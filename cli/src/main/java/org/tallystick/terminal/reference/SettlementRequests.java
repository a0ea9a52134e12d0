package org.tallystick.terminal.reference;

import static org.tallystick.terminal.desk.Wording.require;
import static org.tallystick.terminal.reference.MarginOptions.percent;
import static org.tallystick.terminal.reference.MarginOptions.percentNumber;

import java.math.BigDecimal;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.tallystick.client.trading.Tradable;
import org.tallystick.codecs.clearing.SettlementTerms;
import org.tallystick.codecs.schema.OperatorCommand;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.terminal.console.Interval;
import org.tallystick.terminal.desk.CommandFailure;

/**
 * Turns typed percentages and durations into the requests for settlement terms. Their ranges are checked here, so that
 * a bad one is found before an instrument is defined.
 */
record SettlementRequests(Tradable instrument) {
    private static final Pattern RATE = Pattern.compile("([-+]?(?:\\d{1,5}(?:\\.\\d*)?|\\.\\d+)) ?(%|bps?|ppm)?");
    private static final Pattern DURATION_PART =
            Pattern.compile("\\G(\\d+(?:\\.\\d+)?) ?(ms|(?:second|sec|minute|min|hour|hr|day)s?|[smhd]) ?");

    OperatorRequest fee(String typed, int rangePpm) {
        OperatorRequest request = new OperatorRequest("LiquidationFeeRequest", instrument);
        return "default".equalsIgnoreCase(typed)
                ? request
                : request.units(
                        "liquidationFeePpm",
                        ppm(
                                "liquidation fee",
                                typed,
                                0,
                                rangePpm,
                                "The highest is the liquidation range, which --house-range and the maintenance margin set."));
    }

    static boolean isOff(String interval) {
        return interval.matches("(?i)off|none|never|0[a-z]*");
    }

    /** Null leaves a value as it is. */
    OperatorRequest funding(String period, String interval) {
        boolean isOff = interval != null && isOff(interval);
        return new OperatorRequest("FundingTermsRequest", instrument)
                .units("fundingPeriodMs", millis("funding period", period))
                .units("fundingIntervalMs", isOff ? 0 : millis("funding interval", interval));
    }

    /** The maximum may be null. */
    OperatorRequest basis(String typed, String max) {
        return new OperatorRequest("BasisRequest", instrument)
                .units("basisPpm", basisPpm(typed, max))
                .units("maxBasisPpm", maxBasisPpm(max));
    }

    static int basisPpm(String typed, String max) {
        int most = maxBasisPpm(max);
        return ppm("basis", typed, -most, most, "If it is right, give it to 'tally money basis' with a higher --max.");
    }

    private static int maxBasisPpm(String typed) {
        return typed == null
                ? SettlementTerms.DEFAULT_MAX_BASIS_PPM
                : ppm("maximum basis", typed, 0, SettlementTerms.MAX_BASIS_PPM, "Beyond that, give mark prices.");
    }

    private static int ppm(String what, String typed, int least, int most, String advice) {
        Matcher rate = RATE.matcher(MarginOptions.OFF.equalsIgnoreCase(typed) ? "0" : plain(typed));
        String problem = "'" + typed + "' is not a valid " + what
                + ": expected a percentage with at most four decimals, like 0.5, 0.5% or 50bp";
        require(rate.matches(), problem);
        int places = switch (String.valueOf(rate.group(2))) {
            case "ppm" -> 0;
            case "bp", "bps" -> 2;
            default -> 4;
        };
        BigDecimal exact = new BigDecimal(rate.group(1)).movePointRight(places);
        require(exact.stripTrailingZeros().scale() <= 0, problem);
        int ppm = exact.intValueExact();
        if (ppm < least || ppm > most) {
            throw outOfRange(
                    what,
                    percent(ppm),
                    percent(least) + " to " + percent(most) + ". " + advice,
                    percentNumber(ppm < least ? least : most));
        }
        return ppm;
    }

    private static long millis(String what, String typed) {
        if (typed == null) {
            return OperatorCommand.ABSENT;
        }
        // A comma may separate thousands here.
        String text = "0".equals(typed) ? "0s" : typed.strip().toLowerCase(Locale.ROOT);
        Matcher part = DURATION_PART.matcher(text);
        double millis = 0;
        int end = -1;
        while (part.find()) {
            String unit = "ms".equals(part.group(2)) ? "ms" : part.group(2).substring(0, 1);
            millis += Double.parseDouble(part.group(1))
                    * new Interval().convert("1" + unit).toMillis();
            end = part.end();
        }
        require(
                end == text.length(),
                "'" + typed + "' is not a valid " + what + ": expected a number and its unit, like 8h, 30m or 1h30m");
        if (millis < SettlementTerms.MIN_FUNDING_MS || millis > Integer.MAX_VALUE) {
            throw outOfRange(
                    what,
                    typed,
                    "1s to 24d. For no scheduled funding, give --funding-every off.",
                    millis > Integer.MAX_VALUE ? "24d" : "1s");
        }
        return Math.round(millis);
    }

    private static String plain(String typed) {
        return typed.strip().toLowerCase(Locale.ROOT).replace(',', '.');
    }

    private static CommandFailure outOfRange(String what, String value, String range, String bound) {
        return new CommandFailure(
                        RejectReason.BAD_VALUE,
                        "Nothing was changed. The " + what + " of " + value + " is outside " + range)
                .bounded(what.replace(' ', '-'), bound);
    }
}
