package org.tallystick.gateway.fix.message;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Currency;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.tallystick.client.clearing.Asset;
import org.tallystick.client.trading.NameDirectory;
import org.tallystick.client.trading.Tradable;
import org.tallystick.codecs.clearing.ClearingTerms;
import org.tallystick.codecs.types.ClearingKind;
import org.tallystick.codecs.types.InstrumentKind;
import quickfix.FieldMap;
import quickfix.field.CFICode;
import quickfix.field.MaturityDate;
import quickfix.field.MaturityMonthYear;
import quickfix.field.OptAttribute;
import quickfix.field.PutOrCall;
import quickfix.field.SecurityAltIDSource;
import quickfix.field.SecurityID;
import quickfix.field.SecurityIDSource;
import quickfix.field.SecuritySubType;
import quickfix.field.SecurityType;
import quickfix.field.StrikeCurrency;
import quickfix.field.StrikePrice;
import quickfix.field.SymbolSfx;

/**
 * What the definition of an instrument says about the tags that describe it. As a filter, a tag selects the instruments that
 * are known to match. Beside a symbol, it passes unless it contradicts the instrument or names another one.
 */
final class InstrumentFacts {
    private static final Pattern DECLARED = Pattern.compile("\\b([0-9]{2,3})=([^\\s,;)]+)");
    private static final Pattern PAIR = Pattern.compile("([A-Z]{3,5})[/_-]?([A-Z]{3}|USD[A-Z])");
    private static final Pattern OWN_ID = Pattern.compile("[0-9]{1,9}");
    private static final Pattern ISIN = Pattern.compile("[A-Z]{2}[A-Z0-9]{9}[0-9]");
    /** Beside the symbol of a security, these name a contract on it. */
    private static final Set<String> CONTRACT_TYPES =
            Set.of("OPT", "WAR", "MLEG", "FORWARD", "REPO", "BUYSELL", "SECLOAN", "SECPLEDGE");

    private static final Set<String> UNDATED_TYPES = Set.of("NONE", "?", "CS", "PS", "MF", "FOR");
    /** T+1 to T+5. */
    private static final Set<String> SPOT_SETTLEMENT = Set.of("2", "3", "4", "5", "9");
    /** T+5 across a weekend and holidays. */
    private static final int SPOT_DAYS = 10;
    /** In foreign exchange, a week is a forward. */
    private static final int FOREX_SPOT_DAYS = 6;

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
    private final ContractSymbol contract;
    private final boolean isCleared;
    private final boolean isSpot;
    private final boolean isPair;
    private final boolean isForex;
    private final boolean isFuture;
    private final boolean isPerpetual;
    private List<ContractSymbol> longerSymbols;

    InstrumentFacts(Tradable security, NameDirectory names) {
        this.security = security;
        this.names = names;
        DECLARED.matcher(security.description())
                .results()
                .forEach(each -> declared.put(Integer.valueOf(each.group(1)), each.group(2)));
        ClearingTerms terms = names.clearingTerms(security.id());
        String symbol = security.symbol();
        contract = new ContractSymbol(symbol);
        isCleared = terms != null;
        if (terms == null) {
            Matcher pair = PAIR.matcher(symbol);
            boolean isNamed = pair.matches()
                    && (CURRENCIES.contains(pair.group(2)) || pair.group(2).startsWith("USD") || symbol.contains("/"));
            base = isNamed ? pair.group(1) : null;
            quote = isNamed ? pair.group(2) : null;
            // Without clearing, a symbol such as ESH7 may be a share or a future.
            isFuture = contract.hasMonthCode() || isSpread() || declared.containsValue("FUT");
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
        return matches(rule, fields, tag, value, isNamed) || isNamed && isPossible(rule, fields, tag, value);
    }

    private boolean matches(TagRule rule, FieldMap fields, int tag, String value, boolean isNamed) {
        return switch (rule) {
            case VENUE -> true;
            case DESCRIPTION -> isNamed || value.equals(security.description());
            case SECURITY_ID ->
                value.equals(Integer.toString(security.id())) || isNamed && isForeignId(fields, tag, value);
            case SECURITY_TYPE -> hasType(value);
            case CFI_CODE -> hasType(typeOfCfi(value));
            case PRODUCT -> isFuture && isNamed || hasProduct(value);
            case MATURITY -> isFuture && !isPerpetual && ContractSymbol.isMaturity(value) && contract.shows(value);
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

    /** Whether the definition leaves open what a tag states. */
    private boolean isPossible(TagRule rule, FieldMap fields, int tag, String value) {
        return switch (rule) {
            case SECURITY_TYPE -> mayHaveType(value);
            case CFI_CODE -> mayHaveType(typeOfCfi(value));
            case PRODUCT -> !isForex && (!"4".equals(value) || mayHaveType("FOR"));
            case MATURITY -> !isPerpetual && ContractSymbol.isMaturity(value) && mayMature(fields, value);
            case MULTIPLIER, QUANTITY_TYPE -> !isCleared && !isForex;
            case UNDERLYING -> !UNDATED_TYPES.contains(statedType(fields));
            case OTHER_INSTRUMENT, OTHER_INSTRUMENT_UNLESS_ZERO -> mayHaveAttribute(fields, tag, value);
            case SETTLEMENT_TYPE ->
                SPOT_SETTLEMENT.contains(value) || "6".equals(value) && (isFuture || "FUT".equals(statedType(fields)));
            case SETTLEMENT_DATE -> isSpotDate(value) || matches(TagRule.MATURITY, fields, tag, value, true);
            case PRICE_TYPE -> "1".equals(value) && !isCleared && isDebt(statedType(fields));
            default -> false;
        };
    }

    private boolean mayHaveType(String type) {
        String known = declaredType();
        if (!"NONE".equals(known)) {
            return type.equals(known) || isDebt(type) && isDebt(known);
        }
        if ("OPT".equals(type) || "WAR".equals(type)) {
            return contract.strike != null || declared.containsKey(StrikePrice.FIELD);
        }
        boolean isKnownByClearing = "FUT".equals(type) || "FOR".equals(type);
        return isSpot && !isForex && !CONTRACT_TYPES.contains(type) && !(isCleared && isKnownByClearing);
    }

    /** The type that the request or the operator states. The request's own tag is checked separately. */
    private String statedType(FieldMap fields) {
        String type = typeOf(FixFields.get(fields, SecurityType.FIELD), FixFields.get(fields, CFICode.FIELD));
        return "NONE".equals(type) ? declaredType() : type;
    }

    private String declaredType() {
        return typeOf(declared.get(SecurityType.FIELD), declared.get(CFICode.FIELD));
    }

    private static String typeOf(String securityType, String cfiCode) {
        if (securityType != null) {
            return securityType;
        }
        return cfiCode == null ? "NONE" : typeOfCfi(cfiCode);
    }

    /** All other types of FIX 4.4 are bonds, loans and money market paper. */
    private static boolean isDebt(String type) {
        return !"FUT".equals(type) && !UNDATED_TYPES.contains(type) && !CONTRACT_TYPES.contains(type);
    }

    private boolean mayMature(FieldMap fields, String date) {
        String type = statedType(fields);
        if (contract.showsAnyMaturity() && !isDebt(type)) {
            return contract.shows(date) || contract.mayExpireOn(date);
        }
        String expiry = declared.getOrDefault(MaturityMonthYear.FIELD, declared.get(MaturityDate.FIELD));
        if (expiry != null) {
            return expiry.regionMatches(0, date, 0, 6);
        }
        return (isFuture || !UNDATED_TYPES.contains(type))
                && longerSymbols().stream().noneMatch(each -> each.shows(date));
    }

    /** ES with a maturity names ESH7, if that is listed too. */
    private List<ContractSymbol> longerSymbols() {
        if (longerSymbols == null) {
            longerSymbols = names.instruments().all().stream()
                    .filter(each -> each.id() != security.id() && each.symbol().startsWith(security.symbol()))
                    .map(each -> new ContractSymbol(each.symbol()))
                    .toList();
        }
        return longerSymbols;
    }

    private boolean mayHaveAttribute(FieldMap fields, int tag, String value) {
        return switch (tag) {
            case SymbolSfx.FIELD ->
                Stream.of(".", "-", "/", "_", " ")
                        .anyMatch(mark -> security.symbol().endsWith(mark + value));
            case PutOrCall.FIELD -> value.equals(contract.putOrCall);
            case StrikePrice.FIELD -> contract.strike != null && areEqual(value, contract.strike);
            case OptAttribute.FIELD, StrikeCurrency.FIELD -> mayHaveType("OPT");
            case SecuritySubType.FIELD -> true;
            default -> isDebt(statedType(fields));
        };
    }

    private boolean isSpotDate(String date) {
        LocalDate today = LocalDate.now(ZoneOffset.UTC);
        return IntStream.rangeClosed(1, isForex ? FOREX_SPOT_DAYS : SPOT_DAYS)
                .anyMatch(days -> DateTimeFormatter.BASIC_ISO_DATE
                        .format(today.plusDays(days))
                        .equals(date));
    }

    /** Order systems add an ISIN or a RIC to the symbol. The exchange has no such register, so it sees only a clash. */
    private boolean isForeignId(FieldMap fields, int tag, String id) {
        String source =
                FixFields.get(fields, tag == SecurityID.FIELD ? SecurityIDSource.FIELD : SecurityAltIDSource.FIELD, "");
        if (source.isEmpty()
                && OWN_ID.matcher(id).matches()
                && names.instruments().get(Integer.parseInt(id)) != null) {
            return false;
        }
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
        String group = (code + "XX").substring(0, 2);
        return switch (group) {
            case "XX" -> "NONE";
            case "ES", "EX" -> "CS";
            case "MR", "IF", "TC" -> "FOR";
            case "EP", "EF" -> "PS";
            case "EU" -> "MF";
            default ->
                switch (group.charAt(0)) {
                    case 'E' -> "CS";
                    case 'C' -> "MF";
                    case 'F' -> "FUT";
                    case 'O', 'H' -> "OPT";
                    case 'R' -> "WAR";
                    case 'J', 'S' -> "FORWARD";
                    case 'K' -> "MLEG";
                    case 'L' -> "REPO";
                    default -> code;
                };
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
}
