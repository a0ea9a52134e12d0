package org.tallystick.flow.imports;

import java.io.IOException;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.Collections;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.tallystick.flow.CsvRows;
import org.tallystick.flow.FlowFormatException;
import org.tallystick.flow.imports.china.ChinaExchange;
import org.tallystick.flow.imports.china.ChinaImporter;
import org.tallystick.flow.imports.china.TickTable;
import org.tallystick.flow.imports.china.WindFile;
import org.tallystick.flow.imports.crypto.CryptoFormat;
import org.tallystick.flow.imports.crypto.CryptoImporter;
import org.tallystick.flow.imports.kinds.OtherData;

/** A kind of recorded data, and how it is imported if nothing is said of its day, symbol and prices. */
record RecordedFile(String kind, String format, String form, Importer importer, Table alone) {
    private static final Pattern COINBASE_ORDERS =
            Pattern.compile("[\"'](received|open|done|noop|full|level3)[\"'](?!:)");
    private static final Pattern LOBSTER_MESSAGE =
            Pattern.compile("\\d{1,5}(\\.\\d+)?,[1-7],-?\\d+,\\d+,-?\\d+,-?1\\b");
    private static final ZoneId NEW_YORK = ZoneId.of("America/New_York");
    private static final Pattern COINBASE_KEYS = Pattern.compile("product_id|order_id|[\"']sequence[\"']");

    /** Orders and trades in files of their own make no flow without each other: they are only read. */
    @FunctionalInterface
    interface Table {
        long check(Path file) throws IOException;
    }

    RecordedFile(String kind, String format, String form, Importer importer) {
        this(kind, format, form, importer, null);
    }

    /** What a file has; null if no importer reads it. */
    static RecordedFile of(Path file) throws IOException {
        boolean isDbn = DbnReader.isDbn(file);
        if (isDbn) {
            // Rejects the other schemas.
            new DbnReader(file).close();
        }
        Optional<String> form =
                isDbn ? Optional.of("") : CsvRows.formOf(file, MboTable.REQUIRED, "ts_event", "ts_recv");
        if (form.isPresent()) {
            Importer importer =
                    new MboImporter(file, Set.of(), MboImporter.PriceFormat.AUTO, MboImporter.PRICE_DECIMALS);
            return new RecordedFile(isDbn ? "market by order as DBN" : "market by order", "mbo", form.get(), importer);
        }
        Optional<TickTable> ticks = TickTable.of(file);
        if (ticks.isPresent()) {
            TickTable table = ticks.get();
            LocalDate day = ChinaImporter.dayOf(file).orElse(LocalDate.EPOCH.plusYears(30));
            boolean isWhole = table.hasOrders() && table.hasTrades();
            Importer importer = isWhole ? new ChinaImporter(table.exchange, file, null, Set.of(), day) : null;
            return new RecordedFile(table.toString(), table.exchange.format, table.form(file), importer, table::check);
        }
        Optional<WindFile.Table> wind = WindFile.of(file);
        if (wind.isPresent()) {
            WindFile.Table table = wind.get();
            String format = Objects.requireNonNullElse(table.exchange(), ChinaExchange.SHENZHEN).format;
            return new RecordedFile(table.toString(), format, table.form(file), null, table::check);
        }
        String log = JsonLines.sample(file);
        for (CryptoFormat crypto : CryptoFormat.values()) {
            Optional<String> table = crypto.isInLog(log) ? Optional.of("") : crypto.formOf(file);
            if (table.isPresent()) {
                Importer importer = new CryptoImporter(crypto, file, null, Set.of(), null);
                return new RecordedFile(crypto.toString(), crypto.word(), table.get(), importer);
            }
        }
        LocalDate date = Importer.dateOf(file).orElse(LocalDate.EPOCH.plusYears(30));
        if (ItchMessages.isItch(file)) {
            return new RecordedFile("NASDAQ ITCH", "itch", "", new ItchImporter(file, Set.of(), date, NEW_YORK));
        }
        if (isCoinbase(file, log)) {
            return new RecordedFile(
                    "messages of Coinbase Exchange", "coinbase", "", new CoinbaseImporter(file, null, Set.of()));
        }
        String lobster = WrongFile.content(file).isPresent() ? null : formOfNumbers(file, 6, 7);
        if (lobster != null) {
            String symbol = Importer.symbolOf(file).orElse("SYMBOL");
            Importer importer = new LobsterImporter(file, null, symbol, date, NEW_YORK);
            return new RecordedFile("messages of LOBSTER", "lobster", lobster, importer);
        }
        return null;
    }

    private static boolean isCoinbase(Path file, String log) throws IOException {
        if (COINBASE_ORDERS.matcher(log).find()) {
            return log.contains("product_id") || OtherVenue.of(log).isEmpty();
        }
        return COINBASE_KEYS.matcher(log).find()
                && OtherVenue.of(log).isEmpty()
                && OtherData.of(file).isEmpty();
    }

    /** How a table of numbers without a header is written; null if it has not between so many fields. */
    private static String formOfNumbers(Path file, int least, int most) throws IOException {
        try (CsvRows rows = CsvRows.open(file)) {
            int fields = rows.withoutHeader(count -> Collections.nCopies(count, "a number"));
            return fields >= least && fields <= most ? rows.form() : null;
        } catch (FlowFormatException e) {
            return null;
        }
    }

    /** Any table of six numbers is taken for LOBSTER's, and JSON with some of its keys for Coinbase's. */
    boolean isGuess(Path file) throws IOException {
        return switch (format) {
            case "lobster" ->
                !LOBSTER_MESSAGE.matcher(OtherData.beginning(file)).lookingAt();
            case "coinbase" -> !COINBASE_ORDERS.matcher(JsonLines.sample(file)).find();
            default -> false;
        };
    }
}
