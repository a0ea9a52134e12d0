package org.tallystick.flow.imports;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Pattern;
import org.tallystick.flow.CsvRows;
import org.tallystick.flow.FlowColumn;
import org.tallystick.flow.FlowFormatException;
import org.tallystick.flow.InstrumentsFile;
import org.tallystick.flow.SourceFile;
import org.tallystick.flow.imports.internal.FileFaults;
import org.tallystick.flow.imports.kinds.OtherData;

/** Names the kind of a file that was given to the wrong command, format or option. */
final class WrongFile {
    private static final String JSON = "has JSON of a format that no importer reads; the logs that are read are"
            + " Coinbase's orders, Bitstamp's orders and Binance's depth, with one message a line";
    private static final String BINARY = "is a binary file of a format that no importer reads";
    private static final Pattern JSON_START = Pattern.compile("\\s*(\\{\\s*[\"']|\\[\\s*[\\[{]|\\[\\d+, ?\\[)");
    private static final Pattern BINARY_START = Pattern.compile("(?s).{0,31}[\\x00-\\x08]");
    private static final Pattern BINANCE_TRADE = Pattern.compile("[\"']e[\"']: ?[\"'](aggT|t)rade");

    /** A file of another kind fails as a whole, in its header or in its first row. */
    private static final Pattern AT_START = Pattern.compile(":| header| row 1\\b");

    private WrongFile() {}

    /** See {@link FileCheck#otherKind(Path, String)}. */
    static Optional<String> describe(Path file, String format) {
        try {
            return Files.isRegularFile(file) ? kind(file, format).map(kind -> file + ": " + kind) : Optional.empty();
        } catch (FlowFormatException e) {
            return Optional.of(e.getMessage());
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /** The same for the file of {@code --trades} or {@code --orderbook}; empty if the fault says more. */
    static Optional<String> describe(Path file, String format, String option, String fault) {
        String name = file.toString();
        if (!Files.isRegularFile(file)
                || !fault.startsWith(name)
                || !AT_START.matcher(fault.substring(name.length())).lookingAt()) {
            return Optional.empty();
        }
        try {
            boolean isTrades = "--trades".equals(option);
            String ending =
                    "; " + option + " needs " + (isTrades ? "the trades" : "the book") + " of --format " + format;
            OtherData data = OtherData.of(file).orElse(null);
            if (isTrades && data == OtherData.TRADES && fault.startsWith(name + " header")) {
                return Optional.of(fault + ". It has trades of another format" + ending);
            }
            boolean fits = isTrades
                    ? data == OtherData.TRADES
                            || BINANCE_TRADE.matcher(JsonLines.sample(file)).find()
                    : "lobster".equals(format) && (data == OtherData.LOBSTER_BOOK || data == OtherData.CHINESE_BOOKS);
            return fits ? Optional.empty() : kind(file, format).map(kind -> name + ": " + kind.split("; ")[0] + ending);
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /** Rejects a log of another venue in place of Coinbase's books: all its lines would be skipped. */
    static void checkNoOtherVenue(Path books) throws IOException {
        String log = JsonLines.sample(books);
        Optional<OtherVenue> venue = OtherVenue.of(log);
        if (venue.isPresent() && !log.contains("sequence")) {
            throw FileFaults.of(books, venue.get().toString());
        }
    }

    static Optional<String> kind(Path file, String format) throws IOException {
        if (!DbnReader.isDbn(file) && !ItchMessages.isItch(file)) {
            // Rejects archives and the files of other programs by name.
            SourceFile.openText(file).close();
            if (CsvRows.formOf(file, FlowColumn.headers(FlowColumn.REQUIRED)).isPresent()) {
                return Optional.ofNullable(format).map(any -> "is a flow already: tally flow run reads it");
            }
            if (CsvRows.formOf(file, InstrumentsFile.REQUIRED).isPresent()) {
                return Optional.of("has the instruments of a flow");
            }
        }
        RecordedFile recorded = RecordedFile.of(file);
        if (recorded == null) {
            // These two importers say more of such a file.
            String vague = "itch".equals(format) ? BINARY : "coinbase".equals(format) ? JSON : "";
            return content(file).filter(kind -> !kind.equals(vague));
        }
        return recorded.format().equals(format) || recorded.isGuess(file)
                ? Optional.empty()
                : Optional.of(
                        "has " + recorded.kind() + ": tally flow import --format " + recorded.format() + " reads it");
    }

    /** What a file has that no importer recognizes; empty if that is unknown too. */
    static Optional<String> content(Path file) throws IOException {
        String start;
        Optional<OtherData> data;
        try {
            start = OtherData.beginning(file);
            data = OtherData.of(file);
        } catch (FlowFormatException e) {
            // The file's reader names the place of the damage.
            return Optional.empty();
        }
        String log = JsonLines.sample(file);
        boolean isJson = !log.isEmpty() || JSON_START.matcher(start).lookingAt();
        return OtherVenue.of(start + log)
                .map(OtherVenue::toString)
                .or(() -> data.map(OtherData::toString))
                .or(() -> Optional.ofNullable(BINARY_START.matcher(start).lookingAt() ? BINARY : isJson ? JSON : null));
    }
}
