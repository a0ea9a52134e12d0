package org.tallystick.flow.imports.crypto;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectReader;
import java.io.CharConversionException;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.tallystick.codecs.DecimalText;
import org.tallystick.codecs.types.Side;
import org.tallystick.flow.FlowFormatException;
import org.tallystick.flow.imports.Importer;
import org.tallystick.flow.imports.JsonLines;
import org.tallystick.flow.imports.crypto.VenueRecord.Kind;

/** A log of Binance's depth stream or of Bitstamp's live orders, with one message a line. */
final class VenueLog implements VenueSource {
    static final Pattern ORDER_EVENT = Pattern.compile("order_(created|changed|deleted)");

    private static final Pattern MARKS = Pattern.compile("depthUpdate|lastUpdateId|order_(created|changed|deleted)\\W");
    private static final Pattern RECEIVED = Pattern.compile("(?<![\\d.])(\\d{10})\\.?(\\d{0,9})(?!\\d)");
    private static final Pattern NAMED = Pattern.compile("symbol=(\\w+)");
    private static final Pattern NUMBER = Pattern.compile("\\d{1,40}(\\.\\d{0,40})?([eE][-+]?\\d{1,2})?");
    private static final String ORDERS_CHANNEL = "live_orders_";
    private static final ObjectReader JSON =
            new ObjectMapper().reader().with(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS);

    private final JsonLines lines;
    private final CryptoFormat format;

    /** The messages of the current line that are still to come. */
    private final Deque<JsonNode> ofLine = new ArrayDeque<>();

    /** The levels of the current message that are still to come. */
    private Iterator<JsonNode> bids = Collections.emptyIterator();

    private Iterator<JsonNode> asks = Collections.emptyIterator();

    /** Of a message that names none. */
    private String symbol;

    private long timeNs;
    private long others;

    /** Opens a log; {@code onlySymbol} names the instrument if no message does. */
    VenueLog(Path file, CryptoFormat format, String onlySymbol) throws FlowFormatException {
        this.format = format;
        this.symbol = onlySymbol;
        this.lines = new JsonLines(file, MARKS);
    }

    @Override
    public boolean next(VenueRecord record) throws IOException {
        while (!bids.hasNext() && !asks.hasNext()) {
            while (ofLine.isEmpty()) {
                if (!lines.next()) {
                    return false;
                }
                readLine();
            }
            JsonNode line = ofLine.remove();
            if (format == CryptoFormat.BITSTAMP ? readOrder(line, record) : readDepth(line, record)) {
                lines.onMessage();
                if (format == CryptoFormat.BITSTAMP) {
                    return true;
                }
            } else {
                lines.onOther();
                others++;
            }
        }
        record.side = bids.hasNext() ? Side.BUY : Side.SELL;
        JsonNode level = bids.hasNext() ? bids.next() : asks.next();
        record.price = number("price", level.path(0));
        record.qty = number("quantity", level.path(1));
        return true;
    }

    /** A line may have several messages, or a list of them, and text of the recorder behind these. */
    private void readLine() throws IOException {
        long behind = 0;
        IOException failure = null;
        try (JsonParser json = lines.parser()) {
            for (JsonToken token = json.nextToken(); token != null; token = json.nextToken()) {
                if (token == JsonToken.START_OBJECT) {
                    ofLine.add(JSON.readTree(json));
                    behind = json.currentLocation().getByteOffset();
                }
            }
        } catch (JsonProcessingException | CharConversionException e) {
            failure = e;
        } catch (NumberFormatException e) {
            failure = new IOException("a number has too large an exponent", e);
        }
        if (failure != null && (behind == 0 || lines.hasMessageFrom(behind))) {
            ofLine.clear();
            lines.passOver(failure);
        }
    }

    private boolean readDepth(JsonNode line, VenueRecord record) throws FlowFormatException {
        JsonNode message = line.path("data").isObject() ? line.get("data") : line;
        boolean isSnapshot = message.has("lastUpdateId");
        if (!isSnapshot && !"depthUpdate".equals(message.path("e").asText())) {
            return false;
        }
        String stream = line.path("stream").asText();
        Matcher named = NAMED.matcher(lines.inFront());
        if (message.has("s") || message.has("symbol")) {
            symbol = message.path(message.has("s") ? "s" : "symbol").asText();
        } else if (stream.contains("@") || named.find()) {
            symbol = (stream.contains("@") ? stream.split("@", -1)[0] : named.group(1)).toUpperCase(Locale.ROOT);
        }
        // A partial stream, such as depth5, calls its whole books updates.
        record.kind = isSnapshot || stream.matches(".*@depth\\d.*") ? Kind.SNAPSHOT : Kind.UPDATE;
        record.id = whole("the number of the update", message.path(isSnapshot ? "lastUpdateId" : "u"));
        record.previousId = message.has("pu")
                ? whole("pu", message.get("pu"))
                : message.has("U") ? whole("U", message.get("U")) - 1 : VenueRecord.NO_NUMBER;
        record.message = lines.row();
        JsonNode time = message.path(message.has("T") ? "T" : "E");
        place(record, time.isMissingNode() ? receivedNs(timeNs) : TimeUnit.MILLISECONDS.toNanos(whole("time", time)));
        bids = message.path(isSnapshot ? "bids" : "b").elements();
        asks = message.path(isSnapshot ? "asks" : "a").elements();
        return true;
    }

    /** Before 2019, the event stood in front of the order, and the order had no time but that of its entry. */
    private boolean readOrder(JsonNode line, VenueRecord record) throws FlowFormatException {
        JsonNode event = line.findParent("event");
        Matcher kind = ORDER_EVENT.matcher(
                event == null ? lines.inFront() : event.get("event").asText());
        if (!kind.find()) {
            return false;
        }
        JsonNode order = event == null ? line : event.path("data");
        String channel = event == null ? "" : event.path("channel").asText();
        if (channel.startsWith(ORDERS_CHANNEL)) {
            symbol = channel.substring(ORDERS_CHANNEL.length()).toUpperCase(Locale.ROOT);
        }
        record.kind = switch (kind.group(1)) {
            case "created" -> Kind.NEW;
            case "changed" -> Kind.CHANGED;
            default -> Kind.DELETED;
        };
        record.id = whole("id", order.path("id"));
        record.side = whole("order_type", order.path("order_type")) == 0 ? Side.BUY : Side.SELL;
        record.price = number("price", order.path(order.has("price_str") ? "price_str" : "price"));
        record.qty = number("amount", order.path(order.has("amount_str") ? "amount_str" : "amount"));
        long time = order.has("microtimestamp")
                ? TimeUnit.MICROSECONDS.toNanos(whole("microtimestamp", order.get("microtimestamp")))
                : receivedNs(0);
        place(record, time > 0 ? time : TimeUnit.SECONDS.toNanos(whole("datetime", order.path("datetime"))));
        return true;
    }

    private void place(VenueRecord record, long time) throws FlowFormatException {
        if (!Importer.isRecordedSymbol(symbol)) {
            throw fault("the symbol is not " + Importer.SYMBOL_EXPECTED);
        }
        timeNs = time;
        record.symbol = symbol;
        record.timeNs = time;
    }

    /** The time in front of the message: seconds since 1970, whose decimals may lack the point. */
    private long receivedNs(long otherwise) {
        Matcher time = RECEIVED.matcher(lines.inFront());
        long ns = time.find() ? DecimalText.parse(time.group(1) + '.' + time.group(2) + '0', 9) : -1;
        return ns < 0 ? otherwise : ns;
    }

    private long whole(String name, JsonNode value) throws FlowFormatException {
        boolean isWhole = value.canConvertToLong() && value.canConvertToExactIntegral();
        long number = isWhole ? value.longValue() : DecimalText.parse(value.asText(), 0);
        if (number < 0) {
            throw unexpected(name, value, "a whole number");
        }
        return number;
    }

    private BigDecimal number(String name, JsonNode value) throws FlowFormatException {
        if (!NUMBER.matcher(value.asText()).matches()) {
            throw unexpected(name, value, "a decimal number of 0 or more");
        }
        return new BigDecimal(value.asText());
    }

    private FlowFormatException unexpected(String name, JsonNode value, String expected) {
        return fault(name + " \"" + JsonLines.shown(value.asText()) + "\" is not " + expected);
    }

    @Override
    public FlowFormatException fault(String problem) {
        return lines.fault(problem);
    }

    @Override
    public List<String> remarks() {
        List<String> remarks = lines.remarks();
        if (others > 0) {
            remarks.add("messages of other channels, skipped: " + others);
        }
        return remarks;
    }

    @Override
    public long bytesRead() {
        return lines.bytesRead();
    }

    @Override
    public long fileLength() {
        return lines.fileLength();
    }

    @Override
    public void close() throws IOException {
        lines.close();
    }
}
