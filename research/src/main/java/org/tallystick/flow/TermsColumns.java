package org.tallystick.flow;

import static org.tallystick.codecs.clearing.ClearingTerms.ABSENT;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.tallystick.codecs.DecimalText;
import org.tallystick.codecs.InternalApi;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.clearing.ClearingTerms.Tier;
import org.tallystick.codecs.clearing.MarginTerms;
import org.tallystick.codecs.types.RejectReason;

/** Reads and writes the columns of a {@code TERMS} row. The exchange checks every value that a message can carry. */
@InternalApi
public final class TermsColumns {
    static final String PRICE_AGE = "max_price_age_ms";
    static final String TIER_FORM = "tiers like 50000/20000/10000 250000/50000/25000";

    private static final String INITIAL = "initial_ppm";
    private static final String MAINTENANCE = "maintenance_ppm";
    private static final String TIERS = "tiers";
    private static final String HOUSE_RANGE = "house_range_ppm";
    private static final int TIER_PARTS = 3;

    static final List<String> HEADERS = List.of(INITIAL, MAINTENANCE, TIERS, HOUSE_RANGE, PRICE_AGE);

    private final FieldReader fields;
    private final CsvRows rows;

    TermsColumns(FieldReader fields) {
        this.fields = fields;
        this.rows = fields.rows;
    }

    /** The fields that state these margin parameters, by column. {@code decimals} are those of the quote asset. */
    public static Map<String, String> fields(MarginTerms terms, int decimals) {
        Map<String, String> texts = new LinkedHashMap<>();
        texts.put(INITIAL, text(terms.tiers().get(0).initialPpm(), ABSENT));
        texts.put(MAINTENANCE, text(terms.tiers().get(0).maintenancePpm(), ABSENT));
        texts.put(TIERS, furtherTiers(terms.tiers(), decimals));
        texts.put(HOUSE_RANGE, text(terms.houseRangePpm(), ABSENT));
        texts.put(PRICE_AGE, text(terms.maxPriceAgeMs(), ABSENT));
        texts.values().removeIf(String::isEmpty);
        return texts;
    }

    /** A field that is empty for its default. */
    static String text(int number, int usual) {
        return number == usual ? "" : Integer.toString(number);
    }

    static String furtherTiers(List<Tier> tiers, int decimals) {
        return tiers.stream()
                .skip(1)
                .map(tier -> DecimalText.toShortString(tier.fromValue(), decimals)
                        + '/'
                        + tier.initialPpm()
                        + '/'
                        + tier.maintenancePpm())
                .collect(Collectors.joining(" "));
    }

    /** The margin parameters of the current row. They mean nothing if the row is then rejected. */
    MarginTerms read(int decimals) throws FlowFormatException {
        List<Tier> tiers = new ArrayList<>(List.of(new Tier(0, required(INITIAL), required(MAINTENANCE))));
        if (!rows.isMissing(column(TIERS))) {
            for (String text : rows.text(column(TIERS)).strip().split("\\s+")) {
                tiers.add(tier(text, decimals));
            }
        }
        if (tiers.size() > MessageLimits.MAX_TIERS) {
            fields.refuse(new RowRefusal(
                    RejectReason.BAD_TIERS,
                    "tiers has " + (tiers.size() - 1) + " further tiers, but may have "
                            + (MessageLimits.MAX_TIERS - 1)));
        }
        return new MarginTerms(
                tiers, whole(HOUSE_RANGE, RejectReason.BAD_VALUE), whole(PRICE_AGE, RejectReason.BAD_VALUE));
    }

    private static int column(String header) {
        return FieldReader.HEADERS.indexOf(header);
    }

    private int required(String header) throws FlowFormatException {
        if (rows.isMissing(column(header))) {
            fields.refuse(new RowRefusal(RejectReason.BAD_TIERS, header + " is empty"));
        }
        return whole(header, RejectReason.BAD_TIERS);
    }

    private int whole(String header, RejectReason reason) throws FlowFormatException {
        return rows.isMissing(column(header))
                ? ABSENT
                : (int) number(header, rows.text(column(header)), 0, Integer.MAX_VALUE, reason);
    }

    private Tier tier(String text, int decimals) throws FlowFormatException {
        String[] parts = text.split("/", -1);
        if (parts.length != TIER_PARTS) {
            throw rows.unexpected(column(TIERS), TIER_FORM);
        }
        return new Tier(
                number(TIERS, parts[0], decimals, Long.MAX_VALUE, RejectReason.BAD_TIERS),
                (int) number(TIERS, parts[1], 0, Integer.MAX_VALUE, RejectReason.BAD_TIERS),
                (int) number(TIERS, parts[2], 0, Integer.MAX_VALUE, RejectReason.BAD_TIERS));
    }

    private long number(String header, String text, int decimals, long greatest, RejectReason reason)
            throws FlowFormatException {
        long number = rows.decimal(text, decimals);
        if (number == DecimalText.NOT_A_NUMBER) {
            throw rows.unexpected(
                    column(header),
                    TIERS.equals(header) ? TIER_FORM + ", with the decimal mark of the file" : "a whole number");
        }
        String field = RowRefusal.field(header, text);
        if (number == DecimalText.TOO_MANY_DECIMALS) {
            fields.refuse(new RowRefusal(reason, field + " has more than " + decimals + " decimals"));
        } else if (number == DecimalText.TOO_LARGE || number > greatest) {
            fields.refuse(new RowRefusal(
                    reason, field + " is beyond the maximum number " + DecimalText.toString(greatest, decimals)));
        } else if (number < 0) {
            fields.refuse(new RowRefusal(reason, field + " is negative"));
        }
        return number;
    }
}
