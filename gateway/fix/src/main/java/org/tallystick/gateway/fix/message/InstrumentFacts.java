package org.tallystick.gateway.fix.message;

import java.math.BigDecimal;
import java.time.Month;
import java.util.Currency;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.tallystick.client.clearing.Asset;
import org.tallystick.client.trading.NameDirectory;
import org.tallystick.client.trading.Tradable;
import org.tallystick.codecs.clearing.ClearingTerms;
import org.tallystick.codecs.types.ClearingKind;
import org.tallystick.codecs.types.InstrumentKind;
import quickfix.FieldMap;
import quickfix.field.SecurityAltIDSource;
import quickfix.field.SecurityID;
import quickfix.field.SecurityIDSource;

/** What the definition of an instrument says about the tags that describe it. */
final class InstrumentFacts {
    private static final Pattern DECLARED = Pattern.compile("\\b([0-9]{2,3})=([^\\s,;)]+)");
    private static final Pattern PAIR = Pattern.compile("([A-Z]{3,5})[/_-]?([A-Z]{3}|USD[A-Z])");
    private static final Pattern ISIN = Pattern.compile("[A-Z]{2}[A-Z0-9]{9}[0-9]");
    private static final String MONTH_CODES = "FGHJKMNQUVXZ";
    private static final Pattern CONTRACT = Pattern.compile(".+[" + MONTH_CODES + "][0-9]{1,2}");
    private static final Pattern MATURITY = Pattern.compile("20[0-9]{2}(0[1-9]|1[0-2])([0-9]{2})?");
    private static final Set<String> CURRENCIES = Currency.getAvailableCurrencies().stream()
            .map(Currency::getCurrencyCode)
            .collect(Collectors.toSet());

    private final Tradable security;
    private final NameDirectory names;
    private final Map<Integer, String> declared = new HashMap<>();
    /** Null where it is not known, as is the quote. */
    private final String base;

    private final String quote;
    private final String multiplier;
    private final boolean isSpot;
    private final boolean isPair;
    private final boolean isForex;
    private final boolean isFuture;
    private final boolean isPerpetual;

    InstrumentFacts(Tradable security, NameDirectory names) {
        this.security = security;
        this.names = names;
        DECLARED.matcher(security.description())
                .results()
                .forEach(each -> declared.put(Integer.valueOf(each.group(1)), each.group(2)));
        ClearingTerms terms = names.clearingTerms(security.id());
        String symbol = security.symbol();
        if (terms == null) {
            Matcher pair = PAIR.matcher(symbol);
            boolean isNamed = pair.matches()
                    && (CURRENCIES.contains(pair.group(2)) || pair.group(2).startsWith("USD") || symbol.contains("/"));
            base = isNamed ? pair.group(1) : null;
            quote = isNamed ? pair.group(2) : null;
            // Without clearing, a symbol such as ESH7 may be a share or a future.
            isFuture = CONTRACT.matcher(symbol).matches() || isSpread() || declared.containsValue("FUT");
            multiplier = "1";
        } else {
            base = symbolOf(names.assets().get(terms.baseAssetId()));
            quote = symbolOf(names.assets().get(terms.quoteAssetId()));
            isFuture = terms.isDerivative();
            multiplier = terms.multiplier().toPlainString();
        }
        isSpot = terms == null || !terms.isDerivative();
        isPerpetual = terms != null && terms.kind() == ClearingKind.PERPETUAL;
        isPair = base != null && quote != null && symbol.contains(base) && symbol.contains(quote);
        isForex = isPair && CURRENCIES.contains(base);
    }

    private static String symbolOf(Asset asset) {
        return asset == null ? null : asset.symbol();
    }

    private boolean isSpread() {
        return security.kind() == InstrumentKind.SPREAD;
    }

    /** Whether two values are the same text or the same number. */
    static boolean areEqual(String one, String other) {
        try {
            return one.equals(other)
                    || one.length() < Long.SIZE && new BigDecimal(one).compareTo(new BigDecimal(other)) == 0;
        } catch (NumberFormatException e) {
            return false;
        }
    }

    /** Whether a tag fits. {@code isNamed} says that the request has this symbol, so that the tag need not select it. */
    boolean agrees(TagRule rule, FieldMap fields, int tag, boolean isNamed) {
        String value = FixFields.get(fields, tag);
        if (rule == TagRule.SECURITY_ID && value.equals(security.symbol())) {
            return true;
        }
        if (declared.containsKey(tag)) {
            return areEqual(value, declared.get(tag));
        }
        return switch (rule) {
            case VENUE -> true;
            case DESCRIPTION -> isNamed || value.equals(security.description());
            case SECURITY_ID ->
                value.equals(Integer.toString(security.id())) || isNamed && isForeignId(fields, tag, value);
            case SECURITY_TYPE -> hasType(value);
            case CFI_CODE -> hasType(typeOfCfi(value));
            case PRODUCT -> isFuture && isNamed || hasProduct(value);
            case MATURITY -> !isPerpetual && hasMaturity(value);
            case MULTIPLIER -> areEqual(value, multiplier) || areEqual(value, "0");
            case QUANTITY_TYPE -> "0".equals(value) ? areEqual(multiplier, "1") : isFuture;
            case UNDERLYING -> value.equals(security.symbol()) || value.equals(base) || isFuture && isNamed;
            // In foreign exchange, an order's currency is that of its quantity.
            case DEALT_CURRENCY -> isForex ? value.equals(base) : hasCurrency(value);
            case CURRENCY -> hasCurrency(value);
            case SETTLEMENT_CURRENCY ->
                quote == null
                        ? value.equals(FixFields.get(fields, quickfix.field.Currency.FIELD, value))
                        : value.equals(quote) || isPair && value.equals(base);
            case OTHER_INSTRUMENT_UNLESS_ZERO -> areEqual(value, "0");
            default -> false;
        };
    }

    /** Order systems add an ISIN or a RIC to the symbol. The exchange has no such register, so it sees only a clash. */
    private boolean isForeignId(FieldMap fields, int tag, String id) {
        String source = FixFields.get(
                fields,
                tag == SecurityID.FIELD ? SecurityIDSource.FIELD : SecurityAltIDSource.FIELD,
                SecurityIDSource.EXCHANGE_SYMBOL);
        return names.instruments().get(id) == null
                && (ISIN.matcher(id).matches()
                        ? !ISIN.matcher(security.symbol()).matches()
                        : !SecurityIDSource.EXCHANGE_SYMBOL.equals(source));
    }

    private boolean hasCurrency(String value) {
        return quote == null
                || value.equals(quote)
                || value.equals(base)
                || !isSpot && security.symbol().startsWith(value);
    }

    private boolean hasType(String type) {
        return switch (type) {
            case "NONE", "?" -> true;
            case "CS" -> isSpot && !isForex;
            case "FOR" -> isPair;
            case "FUT" -> isFuture;
            case "MLEG" -> isSpread();
            default -> declared.containsValue(type);
        };
    }

    /** The categories and groups of ISO 10962. FIX 4.4 has MRC for a currency. */
    private static String typeOfCfi(String code) {
        return switch ((code + "XX").substring(0, 2)) {
            case "XX" -> "NONE";
            case "ES", "EX" -> "CS";
            case "MR", "IF", "TC" -> "FOR";
            default -> code.startsWith("F") ? "FUT" : code.startsWith("O") ? "OPT" : code;
        };
    }

    private boolean hasProduct(String product) {
        return switch (product) {
            case "2" -> isPair && (!isForex || base.startsWith("X"));
            case "4" -> isPair;
            case "5" -> hasType("CS");
            default -> "12".equals(product);
        };
    }

    /** The exchange keeps no expiry date, so the symbol must show it: H7, H27, MAR27 or 2703 for March 2027. */
    private boolean hasMaturity(String date) {
        if (!MATURITY.matcher(date).matches()) {
            return false;
        }
        String symbol = security.symbol();
        Month month = Month.of(Integer.parseInt(date, 4, 6, 10));
        String year = date.substring(2, 4);
        char code = MONTH_CODES.charAt(month.ordinal());
        return isFuture
                && (symbol.endsWith(code + year)
                        || symbol.endsWith(code + year.substring(1))
                        || symbol.contains(month.name().substring(0, 3) + year)
                        || symbol.contains(date.substring(2)));
    }
}
