package org.tallystick.gateway.fix.message;

import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Iterator;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.agrona.collections.Int2ObjectHashMap;
import org.tallystick.client.trading.Tradable;
import org.tallystick.codecs.types.RejectReason;
import quickfix.Field;
import quickfix.FieldMap;
import quickfix.Group;
import quickfix.Message;
import quickfix.field.ExpireDate;
import quickfix.field.MsgType;
import quickfix.field.NoQuoteEntries;
import quickfix.field.NoQuoteSets;

/**
 * Rejects a request with a tag that asks for something other than what the gateway would do, by the table of
 * {@link TagRule}.
 */
public final class TagCheck {
    /** Only the tags that need a look. */
    private static final Map<String, Int2ObjectHashMap<TagRule>> RULES = Stream.of(
                    "D E F G H q i Z AF AN x V e MM MG MZ".split(" "))
            .collect(Collectors.toMap(type -> type, TagCheck::conditionalRules));

    private static final Set<String> NAMING_AN_ORDER =
            Set.of(MsgType.ORDER_CANCEL_REQUEST, MsgType.ORDER_CANCEL_REPLACE_REQUEST, MsgType.ORDER_STATUS_REQUEST);

    /** What engines that must send a Symbol(55) put there in a request for all instruments. */
    private static final Set<String> PLACEHOLDERS = Set.of(FixFields.NO_SYMBOL, "N/A", "NA", "NONE", "*", "ALL", "ANY");

    private final ListedReference reference;
    private final String type;
    private final Int2ObjectHashMap<TagRule> rules;
    /** The instrument that a filter is tried on; null where a contradiction is rejected. */
    private final Tradable candidate;

    /** Whether quote sets and their entries are checked one by one. */
    private boolean skipsQuotes;

    private TagCheck(Message request, ListedReference reference, Tradable candidate) {
        this.reference = reference;
        this.candidate = candidate;
        type = FixFields.typeOf(request);
        rules = RULES.get(type);
    }

    private static Int2ObjectHashMap<TagRule> conditionalRules(String type) {
        Int2ObjectHashMap<TagRule> rules = new Int2ObjectHashMap<>();
        TagRule.of(type).forEach((tag, rule) -> {
            if (!rule.isAlwaysAccepted()) {
                rules.put(tag, rule);
            }
        });
        return rules;
    }

    /** Throws a {@link RefusedRequestException} that names the first such tag. */
    public static void require(Message request, ListedReference reference) {
        selects(request, reference, null);
    }

    /** Rejects a request for all instruments that also names one. {@code remedy} is what selects an instrument. */
    public static void requireNoInstrument(FieldMap request, ListedReference reference, String remedy) {
        String symbol = FixFields.get(request, FixFields.SYMBOL, FixFields.NO_SYMBOL);
        if (!PLACEHOLDERS.contains(symbol) || reference.lastIdOf(symbol) > 0) {
            throw new RefusedRequestException(
                    RejectReason.UNSUPPORTED,
                    "the request is for all instruments, but has a Symbol(55); leave it out, or state " + remedy);
        }
    }

    /** The same as {@link #require} for the tags outside quote sets and entries. It returns the check for those. */
    static TagCheck outsideQuotes(Message request, ListedReference reference) {
        TagCheck check = new TagCheck(request, reference, null);
        check.skipsQuotes = true;
        check.passes(request.getHeader(), request);
        check.passes(request, request);
        return check;
    }

    void requireQuote(FieldMap set, Group entry) {
        passes(set, set);
        passes(entry, entry);
    }

    /** For a request for a list: whether its tags describe this instrument. It still rejects unsupported tags. */
    public static boolean selects(Message request, ListedReference reference, Tradable security) {
        TagCheck check = new TagCheck(request, reference, security);
        return check.passes(request.getHeader(), request) && check.passes(request, request);
    }

    /** {@code named} is the entry or message whose Symbol(55) these fields describe. */
    private boolean passes(FieldMap fields, FieldMap named) {
        for (Iterator<Field<?>> all = fields.iterator(); all.hasNext(); ) {
            int tag = all.next().getTag();
            TagRule rule = rules.get(tag);
            if (rule != null && !passes(rule, fields, tag, named)) {
                return false;
            }
        }
        for (Iterator<Integer> counts = fields.groupKeyIterator(); counts.hasNext(); ) {
            int count = counts.next();
            if (skipsQuotes && (count == NoQuoteSets.FIELD || count == NoQuoteEntries.FIELD)) {
                continue;
            }
            for (Group entry : fields.getGroups(count)) {
                if (!passes(entry, entry.isSetField(FixFields.SYMBOL) ? entry : named)) {
                    return false;
                }
            }
        }
        return true;
    }

    private boolean passes(TagRule rule, FieldMap fields, int tag, FieldMap named) {
        String value = FixFields.get(fields, tag);
        if (rule == TagRule.UNSUPPORTED) {
            throw unsupported(tag, "");
        } else if (rule == TagRule.SETTLEMENT_DATE) {
            if (!isDateOf(value, Instant.now()) && !suitsInstrument(rule, fields, tag, named)) {
                throw unsupported(tag, ", except with a spot date: a later one names a forward");
            }
        } else if (rule == TagRule.EXPIRY_DATE) {
            requireExpiryDate(fields, FixFields.get(fields, FixFields.TIME_IN_FORCE, "0"));
        } else if (rule.neutral.isEmpty()) {
            return describes(rule, fields, tag, named);
        } else if (rule.neutral.stream().noneMatch(each -> InstrumentFacts.areEqual(value, each))) {
            if (rule != TagRule.SETTLEMENT_TYPE && rule != TagRule.PRICE_TYPE) {
                throw unsupported(tag, ", except with the value " + String.join(" or ", rule.neutral));
            }
            if (!suitsInstrument(rule, fields, tag, named)) {
                throw unsupported(tag, " with the value " + FixFields.echo(value) + " for this instrument");
            }
        }
        return true;
    }

    private boolean suitsInstrument(TagRule rule, FieldMap fields, int tag, FieldMap named) {
        if (!FixFields.hasSymbol(named)) {
            return false;
        }
        Tradable security = securityOf(named);
        return security == null || reference.factsOf(security).agrees(rule, fields, tag, true);
    }

    /** Null for a request about an order that has the symbol from before a rename. */
    private Tradable securityOf(FieldMap named) {
        return NAMING_AN_ORDER.contains(type)
                ? reference.names.instruments().get(FixFields.get(named, FixFields.SYMBOL))
                : reference.security(named);
    }

    /** Rejects an ExpireDate(432) that contradicts a value of TimeInForce(59), or the order's ExpireTime(126). */
    static void requireExpiryDate(FieldMap order, String timeInForce) {
        int tag = ExpireDate.FIELD;
        String date = FixFields.get(order, tag);
        if ("1".equals(timeInForce) || "0".equals(timeInForce) && !isDateOf(date, Instant.now())) {
            throw unsupported(tag, " without TimeInForce(59) 6");
        }
        long timeNs = FixValues.time(order, FixFields.EXPIRE_TIME);
        if (timeNs != FixValues.ABSENT && !isDateOf(date, Instant.EPOCH.plusNanos(timeNs))) {
            throw unsupported(tag, " with an ExpireTime(126) on another day");
        }
    }

    private boolean describes(TagRule rule, FieldMap fields, int tag, FieldMap named) {
        boolean isNamed = FixFields.hasSymbol(named);
        if (candidate != null) {
            return reference.factsOf(candidate).agrees(rule, fields, tag, isNamed);
        }
        if (!isNamed) {
            // Other requests are rejected for the lack of a symbol.
            boolean isForAll = MsgType.ORDER_MASS_CANCEL_REQUEST.equals(type)
                    || MsgType.ORDER_MASS_STATUS_REQUEST.equals(type)
                    || MsgType.QUOTE_CANCEL.equals(type);
            if (isForAll
                    && !reference.names.instruments().all().stream()
                            .allMatch(each -> reference.factsOf(each).agrees(rule, fields, tag, false))) {
                throw unsupported(tag, " as a filter; ask by Symbol(55)");
            }
            return true;
        }
        Tradable security = securityOf(named);
        if (security != null && !reference.factsOf(security).agrees(rule, fields, tag, true)) {
            throw new RefusedRequestException(
                    RejectReason.UNKNOWN_INSTRUMENT,
                    "tag " + tag + " is " + FixFields.echo(FixFields.get(fields, tag))
                            + ", which does not agree with the definition of " + security.symbol()
                            + (rule == TagRule.DEALT_CURRENCY
                                            && reference.factsOf(security).agrees(TagRule.CURRENCY, fields, tag, true)
                                    ? "; a currency pair is dealt in its first currency"
                                    : ""));
        }
        return true;
    }

    /** In any time zone, since the date is the client's local one. */
    private static boolean isDateOf(String date, Instant time) {
        return IntStream.of(-12, 0, 14)
                .mapToObj(hours -> LocalDate.ofInstant(time, ZoneOffset.ofHours(hours)))
                .anyMatch(day -> DateTimeFormatter.BASIC_ISO_DATE.format(day).equals(date));
    }

    private static RefusedRequestException unsupported(int tag, String condition) {
        return new RefusedRequestException(
                RejectReason.UNSUPPORTED, "the exchange does not support tag " + tag + condition);
    }
}
