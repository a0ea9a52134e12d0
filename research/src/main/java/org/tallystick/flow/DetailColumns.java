package org.tallystick.flow;

import java.math.BigDecimal;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.tallystick.codecs.DecimalText;

/** The columns of the rows that have a {@link RowDetail}, and their fields as text. */
final class DetailColumns {
    static final String BID_PRICE = "bid_price";
    static final String BID_QTY = "bid_qty";
    static final String ASK_PRICE = "ask_price";
    static final String ASK_QTY = "ask_qty";
    static final String IDS = "ids";
    static final String PARTICIPANT = "participant";
    static final String SESSION = "session";
    static final String CALENDAR = "calendar";
    static final String FROM_NS = "from_ns";
    static final String STEP_NS = "step_ns";
    static final String RANDOM_END_SECONDS = "random_end_seconds";

    /** The word for all participants. */
    static final String ALL = "ALL";

    static final List<String> OF_QUOTE =
            List.of("symbol", "account", "cl_ord_id", "flags", BID_PRICE, BID_QTY, ASK_PRICE, ASK_QTY);
    static final List<String> OF_CONDITIONS = List.of("symbol", "account", "side", IDS, PARTICIPANT, SESSION);
    static final List<String> OF_STEP = List.of(CALENDAR, FROM_NS, STEP_NS, "type", RANDOM_END_SECONDS);
    static final List<String> OF_TERMS =
            Stream.concat(Stream.of("symbol"), TermsColumns.HEADERS.stream()).toList();

    static final List<String> HEADERS = Stream.of(OF_QUOTE, OF_CONDITIONS, OF_STEP, OF_TERMS)
            .flatMap(List::stream)
            .toList();

    private final Map<String, String> fields = new HashMap<>();

    private DetailColumns() {}

    /** Writes the fields of such a row, or of a {@code WAIT}, into a file that has these columns. */
    static void write(FlowRow row, List<String> headers, Instruments instruments, NameTable accounts, CsvFile csv) {
        DetailColumns texts = new DetailColumns();
        texts.put("time_ns", row.timeNs, 0);
        texts.fields.put("action", row.action.name());
        if (row.detail instanceof RowDetail.Quote quote) {
            texts.put(row, quote, instruments.get(row.instrument), accounts);
        } else if (row.detail instanceof RowDetail.Conditions conditions) {
            texts.put(row, conditions, instruments, accounts);
        } else if (row.detail instanceof RowDetail.Step step) {
            texts.put(step);
        } else if (row.detail instanceof RowDetail.Recorded recorded) {
            texts.fields.put("action", recorded.kind().name());
            texts.fields.put("symbol", instruments.get(row.instrument).symbol());
            texts.put("price", recorded.price());
            texts.put("rate", recorded.rate());
        } else if (row.detail instanceof RowDetail.Terms terms) {
            texts.fields.put("symbol", instruments.get(row.instrument).symbol());
            texts.fields.putAll(TermsColumns.fields(terms.terms(), instruments.amountDecimals(row.instrument)));
        }
        texts.fields.forEach((column, text) -> {
            if (!text.isEmpty() && !headers.contains(column)) {
                throw new IllegalArgumentException("the file has no column " + column);
            }
        });
        for (String column : headers) {
            String text = texts.fields.getOrDefault(column, "");
            if (Set.of("symbol", "account", CALENDAR).contains(column)) {
                csv.userText(text);
            } else {
                csv.text(text);
            }
        }
    }

    private void put(FlowRow row, RowDetail.Quote quote, InstrumentSpec instrument, NameTable accounts) {
        fields.put("symbol", instrument.symbol());
        fields.put("account", accounts.name(row.account));
        fields.put("flags", FlowWriter.flags(row.flags));
        put("cl_ord_id", row.clOrdId, 0);
        put(BID_PRICE, quote.bidPrice(), instrument.priceDecimals());
        put(BID_QTY, quote.bidQty(), instrument.qtyDecimals());
        put(ASK_PRICE, quote.askPrice(), instrument.priceDecimals());
        put(ASK_QTY, quote.askQty(), instrument.qtyDecimals());
    }

    private void put(FlowRow row, RowDetail.Conditions conditions, Instruments instruments, NameTable accounts) {
        fields.put(
                "symbol",
                conditions.hasInstrument() ? instruments.get(row.instrument).symbol() : "");
        fields.put("account", conditions.hasAccount() ? CommandColumns.accountText(row.account, accounts) : "");
        fields.put("side", FlowWriter.side(row.side));
        fields.put(IDS, conditions.clOrdIds().stream().map(String::valueOf).collect(Collectors.joining("+")));
        fields.put(PARTICIPANT, conditions.ofAllParticipants() ? ALL : "");
        fields.put(SESSION, conditions.hasSession() ? CommandColumns.OWN : "");
    }

    private void put(RowDetail.Step step) {
        fields.put(CALENDAR, step.calendar());
        fields.put("type", step.phase() == null ? "" : step.phase().name());
        put(FROM_NS, step.fromNs(), 0);
        put(STEP_NS, step.timeNs(), 0);
        put(RANDOM_END_SECONDS, step.randomEndSeconds(), 0);
    }

    private void put(String column, BigDecimal number) {
        fields.put(column, number == null ? "" : number.stripTrailingZeros().toPlainString());
    }

    private void put(String column, long number, int decimals) {
        fields.put(column, number == FlowRow.ABSENT ? "" : DecimalText.toString(number, decimals));
    }
}
