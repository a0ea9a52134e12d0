package org.tallystick.flow.imports.crypto;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import org.tallystick.flow.CsvRows;

/** The formats of crypto venues, with the columns that their tables must have. */
public enum CryptoFormat {
    TARDIS("price levels of Tardis", "symbol", "timestamp", "is_snapshot", "side", "price", "amount"),
    BINANCE("price levels of Binance", "timestamp", "side", "update_type", "price", "qty"),
    BITSTAMP("orders of Bitstamp", "id", "timestamp", "price", "volume", "action", "direction");

    /** The columns of Tardis's tables with one whole book a row. */
    static final List<String> WIDE = List.of("symbol", "timestamp", "asks[0].price", "bids[0].price");

    /** Binance's best bids and offers have a {@code lastUpdateId} too. */
    private static final Pattern BINANCE_DEPTH =
            Pattern.compile("depthUpdate|(?s)\\A(?=.*lastUpdateId)(?=.*(bids|asks))");

    /** Gate uses Binance's words in these. */
    private static final Pattern GATE_RESULT = Pattern.compile("result[\"']: ?\\{[\"']t[\"'][^{}]*");

    final List<String> required;
    private final String text;

    CryptoFormat(String text, String... required) {
        this.text = text;
        this.required = List.of(required);
    }

    /** What the importer's users call it. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** How a table of this format is written, for people; empty if the file is none. */
    public Optional<String> formOf(Path file) throws IOException {
        Optional<String> form = CsvRows.formOf(file, required);
        return form.isEmpty() && this == TARDIS ? CsvRows.formOf(file, WIDE) : form;
    }

    /** Whether the beginning of a log has messages of this format. */
    public boolean isInLog(String sample) {
        return switch (this) {
            case TARDIS -> false;
            case BINANCE ->
                BINANCE_DEPTH
                        .matcher(GATE_RESULT.matcher(sample).replaceAll(""))
                        .find();
            case BITSTAMP -> VenueLog.ORDER_EVENT.matcher(sample).find();
        };
    }

    @Override
    public String toString() {
        return text;
    }
}
