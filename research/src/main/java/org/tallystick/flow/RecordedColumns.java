package org.tallystick.flow;

import java.math.BigDecimal;
import java.util.List;
import java.util.Locale;
import org.tallystick.flow.RowDetail.Recorded;

/** Reads the mark prices, index prices and fundings of a perpetual in a flow without assets. */
final class RecordedColumns {
    private static final int ACTION = FlowColumn.ACTION.ordinal();
    private static final int SYMBOL = FlowColumn.SYMBOL.ordinal();
    private static final int PRICE = FlowColumn.PRICE.ordinal();
    private static final int RATE = FieldReader.HEADERS.indexOf("rate");
    private static final List<String> OF_PRICE = List.of("symbol", "price");
    private static final List<String> OF_FUNDING = List.of("symbol", "price", "rate");

    private RecordedColumns() {}

    /** Reads the present row behind its time; false if it is another command. */
    static boolean read(FieldReader fields, FlowRow row) throws FlowFormatException {
        CsvRows rows = fields.rows;
        Recorded.Kind kind = fields.instruments.hasAssets() ? null : kindOf(rows.text(ACTION));
        if (kind == null || !fields.instruments.isRecordedPerpetual(fields.instrument(SYMBOL))) {
            return false;
        }
        boolean isFunding = kind == Recorded.Kind.FUNDING;
        fields.takeOnly(kind.name(), isFunding ? OF_FUNDING : OF_PRICE);
        BigDecimal price = rows.number(PRICE);
        if (!Recorded.isPrice(price) && !(isFunding && rows.isMissing(PRICE))) {
            throw rows.unexpected(PRICE, Recorded.PRICE_EXPECTED);
        }
        BigDecimal rate = isFunding ? rows.number(RATE) : null;
        if (isFunding && !Recorded.isRate(rate)) {
            throw rows.unexpected(RATE, Recorded.RATE_EXPECTED);
        }
        row.action = FlowAction.WAIT;
        row.instrument = fields.instrument(SYMBOL);
        row.detail = new Recorded(kind, price, rate);
        return true;
    }

    private static Recorded.Kind kindOf(String action) {
        return switch (action.strip().toUpperCase(Locale.ROOT)) {
            case "MARK" -> Recorded.Kind.MARK;
            case "INDEX" -> Recorded.Kind.INDEX;
            case "FUNDING" -> Recorded.Kind.FUNDING;
            default -> null;
        };
    }
}
