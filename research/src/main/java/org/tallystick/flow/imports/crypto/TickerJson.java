package org.tallystick.flow.imports.crypto;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.JsonNode;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.tallystick.codecs.DecimalText;
import org.tallystick.flow.CsvRows;
import org.tallystick.flow.FlowFormatException;
import org.tallystick.flow.RowDetail.Recorded;
import org.tallystick.flow.SourceFile;
import org.tallystick.flow.imports.ImportCounts;
import org.tallystick.flow.imports.JsonLines;
import org.tallystick.flow.imports.internal.FileFaults;

/** Binance's mark prices and funding rates as JSON. */
abstract class TickerJson implements Ticker.Source {
    static final String EVENT = "markPriceUpdate";

    /** In 1973. A time in seconds is less. */
    private static final long EARLIEST_MS = 100_000_000_000L;

    /** That the user has given for the rates; else null. */
    private final RateUnit unit;

    TickerJson(RateUnit unit) {
        this.unit = unit;
    }

    final long time(JsonNode message, String key) throws FlowFormatException {
        BigDecimal stated = number(message, key);
        long number = stated == null ? -1 : DecimalText.parse(stated.toPlainString(), 0);
        if (number != 0 && number < EARLIEST_MS || VenueLog.nanos(number) == Long.MAX_VALUE) {
            throw unexpected(message, key, "a time in milliseconds");
        }
        return VenueLog.nanos(number);
    }

    final BigDecimal price(JsonNode message, String key) throws FlowFormatException {
        BigDecimal price = number(message, key);
        if (isEmpty(message, key) || price != null && price.signum() == 0) {
            return null;
        }
        if (!Recorded.isPrice(price)) {
            throw unexpected(message, key, Recorded.PRICE_EXPECTED);
        }
        return price;
    }

    final void readRate(Ticker ticker, JsonNode message, String key) throws FlowFormatException {
        if (!ticker.setRate(number(message, key), unit)) {
            throw unexpected(message, key, Ticker.RATE_EXPECTED);
        }
    }

    private static boolean isEmpty(JsonNode message, String key) {
        return message.path(key).asText("").isEmpty();
    }

    private static BigDecimal number(JsonNode message, String key) {
        String text = message.path(key).asText();
        return VenueLog.isNumber(text.startsWith("-") ? text.substring(1) : text) ? new BigDecimal(text) : null;
    }

    final FlowFormatException unexpected(JsonNode message, String key, String expected) {
        return fault(key + " \"" + JsonLines.shown(message.path(key).asText()) + "\" is not " + expected);
    }

    /** A log of the mark price stream, among any others. It can be read on after a bad message. */
    static final class Log extends TickerJson {
        private static final long SLACK_NS = TimeUnit.SECONDS.toNanos(5);

        private final Deque<JsonNode> ofLine = new ArrayDeque<>();
        private final JsonLines lines;
        private boolean isList;

        Log(Path file, RateUnit unit) throws FlowFormatException {
            super(unit);
            lines = new JsonLines(file, Pattern.compile(EVENT));
        }

        @Override
        public Ticker next() throws IOException {
            while (!ofLine.isEmpty() || nextLine()) {
                JsonNode line = ofLine.remove();
                JsonNode message = line.has("data") ? line.get("data") : line;
                if (message.isArray()) {
                    isList = true;
                    message.forEach(ofLine::add);
                } else if (EVENT.equals(message.path("e").asText())) {
                    return read(message);
                }
            }
            return null;
        }

        private boolean nextLine() throws IOException {
            try {
                while (ofLine.isEmpty() && lines.next()) {
                    if (lines.hasMessageFrom(0)) {
                        VenueLog.readLine(lines, ofLine);
                    }
                    lines.onMessage();
                }
            } finally {
                lines.onOther();
            }
            isList |= ofLine.size() > 1;
            return !ofLine.isEmpty();
        }

        private Ticker read(JsonNode message) throws FlowFormatException {
            Ticker ticker = new Ticker();
            ticker.symbol = message.path("s").asText(null);
            ticker.timeNs = time(message, "E");
            ticker.mark = price(message, "p");
            ticker.index = price(message, "i");
            if (!isEmpty(message, "r")) {
                readRate(ticker, message, "r");
            }
            ticker.dueNs = isEmpty(message, "T") ? 0 : time(message, "T");
            ticker.isOfWholeMarket = isList;
            ticker.slackNs = SLACK_NS;
            return ticker;
        }

        @Override
        public long row() {
            return lines.row();
        }

        @Override
        public FlowFormatException fault(String problem) {
            return lines.fault(problem);
        }

        @Override
        public void addPassedOver(ImportCounts counts) {
            counts.remarks.addAll(lines.remarks());
        }

        @Override
        public void close() throws IOException {
            lines.close();
        }
    }

    /** Responses to {@code GET /fapi/v1/fundingRate}, or ccxt's history or polled rates, on any number of lines. */
    static final class History extends TickerJson {
        private static final List<String> TIME_KEYS = List.of("fundingTime", "timestamp", "datetime");
        private static final String HOURLY_RATE = "interest_1h";
        private static final int MAX_LENGTH = 1 << 26;

        private final Path file;
        private final JsonParser json;
        private long line = 1;
        private long entries;

        /** Whether the beginning of a file has the keys of such a history. */
        static boolean isIn(String beginning) {
            return beginning.contains("{")
                    && (beginning.contains("\"fundingTime\"")
                            || beginning.contains("\"fundingRate\"")
                                    && TIME_KEYS.stream().anyMatch(key -> beginning.contains('"' + key + '"')));
        }

        History(Path file, RateUnit unit) throws IOException {
            super(unit);
            this.file = file;
            ByteArrayOutputStream text = new ByteArrayOutputStream();
            byte[] chunk = new byte[1 << 16];
            try (SourceFile source = SourceFile.openText(file)) {
                int length;
                while ((length = source.read(chunk, chunk.length)) > 0) {
                    text.write(chunk, 0, length);
                    if (text.size() > MAX_LENGTH) {
                        throw fault("a funding history may have at most " + MAX_LENGTH + " bytes: split the file");
                    }
                }
            }
            json = VenueLog.JSON.createParser(text.toString(StandardCharsets.UTF_8));
        }

        @Override
        public Ticker next() throws IOException {
            try {
                for (JsonToken token = json.nextToken(); token != null; token = json.nextToken()) {
                    if (token == JsonToken.START_OBJECT) {
                        line = json.currentLocation().getLineNr();
                        entries++;
                        return read(VenueLog.JSON.readTree(json));
                    }
                }
                return null;
            } catch (JsonProcessingException | NumberFormatException e) {
                line = json.currentLocation().getLineNr();
                FlowFormatException fault = fault("no JSON: " + JsonLines.shown(e.getMessage()));
                fault.addSuppressed(e);
                throw fault;
            }
        }

        private Ticker read(JsonNode entry) throws FlowFormatException {
            Ticker ticker = new Ticker();
            ticker.symbol = entry.path("symbol").asText(null);
            String key = TIME_KEYS.stream().filter(entry::has).findFirst().orElse(TIME_KEYS.get(0));
            long dateNs = CsvRows.timeOfDate(entry.path(key).asText());
            ticker.timeNs = dateNs > 0 ? dateNs : time(entry, key);
            ticker.isCertain = TIME_KEYS.get(0).equals(key);
            ticker.setFunding(
                    entry.hasNonNull("fundingTimestamp") ? time(entry, "fundingTimestamp") : 0,
                    entry.path("interval").asText());
            readRate(ticker, entry, "fundingRate");
            JsonNode info = entry.path("info");
            if (info.hasNonNull(HOURLY_RATE) && !ticker.setHourlyRate(number(info, HOURLY_RATE))) {
                throw unexpected(info, HOURLY_RATE, Recorded.RATE_EXPECTED);
            }
            ticker.mark = price(entry, "markPrice");
            return ticker;
        }

        @Override
        public long row() {
            return entries;
        }

        @Override
        public FlowFormatException fault(String problem) {
            return FileFaults.of(file + " line " + line, problem);
        }

        @Override
        public void close() throws IOException {
            json.close();
        }
    }
}
