package org.tallystick.gateway.fix.message;

import java.math.BigDecimal;
import java.time.YearMonth;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The expiry and the option series that a symbol shows. The exchange keeps neither. */
final class ContractSymbol {
    private static final String MONTH_CODES = "FGHJKMNQUVXZ";
    private static final String MONTH = "(JAN|FEB|MAR|APR|MAY|JUN|JUL|AUG|SEP|OCT|NOV|DEC)";
    private static final Pattern CODED = Pattern.compile(".+[" + MONTH_CODES + "]\\d{1,2}");
    private static final Pattern DATED = Pattern.compile(MONTH + "\\d\\d|(?<!\\d)[2-9]\\d(0[1-9]|1[0-2])");
    private static final Pattern MONTH_ALONE = Pattern.compile(".+[^A-Z]" + MONTH);
    private static final Pattern DAY = Pattern.compile("\\d{8}|(?!20)\\d{6}|(?<!\\d)\\d{1,2}" + MONTH);
    private static final Pattern CENTURY_OR_SEPARATOR = Pattern.compile("(?<!\\d)20(?=[2-9]\\d)|[^A-Za-z0-9]");
    private static final Pattern MATURITY = Pattern.compile("20\\d\\d(0[1-9]|1[0-2])(\\d\\d)?");
    private static final Pattern RIGHT_THEN_STRIKE =
            Pattern.compile(".+[^A-Z](?<right>[CP])(ALL|UT)?[-_ ]?(?<strike>\\d+(\\.\\d+)?)");
    private static final Pattern STRIKE_THEN_RIGHT =
            Pattern.compile(".*[^\\d.](?<strike>\\d+(\\.\\d+)?)[-_ ]?(?<right>[CP])(ALL|UT)?");
    /** An OCC symbol has its strike in thousandths, with so many digits. */
    private static final int OCC_DIGITS = 8;

    private final String symbol;
    private final String compact;
    /** The values of PutOrCall(201) and StrikePrice(202); null unless it shows an option. */
    final String putOrCall;

    final String strike;

    ContractSymbol(String symbol) {
        this.symbol = symbol;
        compact = CENTURY_OR_SEPARATOR.matcher(symbol).replaceAll("");
        Matcher option = RIGHT_THEN_STRIKE.matcher(symbol);
        if (option.matches() || option.usePattern(STRIKE_THEN_RIGHT).matches()) {
            String digits = option.group("strike");
            putOrCall = option.group("right").equals("C") ? "1" : "0";
            strike = new BigDecimal(digits)
                    .movePointLeft(digits.length() == OCC_DIGITS ? 3 : 0)
                    .toPlainString();
        } else {
            putOrCall = null;
            strike = null;
        }
    }

    static boolean isMaturity(String date) {
        return MATURITY.matcher(date).matches();
    }

    /** Whether it ends like ESH7. */
    boolean hasMonthCode() {
        return CODED.matcher(symbol).matches();
    }

    boolean showsAnyMaturity() {
        return CODED.matcher(compact).matches()
                || DATED.matcher(compact).find()
                || DATED.matcher(symbol).find()
                || MONTH_ALONE.matcher(symbol).matches();
    }

    /** Whether it has H7, H27, MAR27 or 2703 for March 2027. */
    boolean shows(String maturity) {
        return shows(monthOf(maturity), maturity.substring(6));
    }

    /** Whether a contract that shows only its month can expire on a date. Many commodities do so in the month before. */
    boolean mayExpireOn(String date) {
        return date.length() > 6
                && !DAY.matcher(symbol).find()
                && (shows(monthOf(date), "") || shows(monthOf(date).plusMonths(1), ""));
    }

    private boolean shows(YearMonth month, String day) {
        String digits = month.toString().replace("-", "").substring(2);
        String year = digits.substring(0, 2);
        String name = month.getMonth().name().substring(0, 3);
        char code = MONTH_CODES.charAt(month.getMonthValue() - 1);
        return compact.endsWith(code + year)
                || compact.endsWith(code + year.substring(1))
                || compact.contains(name + year)
                || symbol.endsWith(name) && MONTH_ALONE.matcher(symbol).matches()
                || symbol.contains(digits + day)
                || compact.endsWith(digits + day);
    }

    private static YearMonth monthOf(String date) {
        return YearMonth.of(Integer.parseInt(date, 0, 4, 10), Integer.parseInt(date, 4, 6, 10));
    }
}
