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
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.tallystick.codecs.DecimalText;
import org.tallystick.codecs.types.Side;
import org.tallystick.flow.FlowFormatException;
import org.tallystick.flow.imports.ImportCounts;
import org.tallystick.flow.imports.Importer;
import org.tallystick.flow.imports.JsonLines;
import org.tallystick.flow.imports.crypto.VenueRecord.Kind;
import org.tallystick.flow.imports.internal.PassedOver;

/** A log of Binance's depth and trade streams or of Bitstamp's live orders, with one message a line. */
final class VenueLog extends JsonLines implements VenueSource {
    static final Pattern ORDER_EVENT = Pattern.compile("order_(created|changed|deleted)");

    private static final Pattern MARKS =
            Pattern.compile("depthUpdate|lastUpdateId|\"e\": ?\"(aggT|t)rade\"|order_(created|changed|deleted)\\W");
    private static final Pattern RECEIVED = Pattern.compile("(?<![\\d.])(\\d{10})\\.?(\\d{0,9})(?!\\d)");
    private static final Pattern NAMED = Pattern.compile("symbol=(\\w+)");
    private static final Pattern NUMBER = Pattern.compile("\\d{1,40}(\\.\\d{0,40})?([eE][-+]?\\d{1,2})?");
    private static final Pattern PARTIAL = Pattern.compile("@depth\\d");
    private static final int PLAIN_DIGITS = 18;
    private static final Set<String> UPDATE_KEYS = PassedOver.names("e E T s symbol ps U u pu b a");
    private static final Set<String> BOOK_KEYS = PassedOver.names("lastUpdateId E T s symbol pair bids asks");
    private static final Set<String> TRADE_KEYS = PassedOver.names("e E T s symbol t p q m M X a b f l nq");
    private static final Set<String> ORDER_KEYS = PassedOver.names(
            "id id_str order_type order_subtype datetime microtimestamp amount amount_str amount_traded"
                    + " amount_at_create price price_str is_liquidation");

    /** Types of Binance's trades that take nothing from the book. */
    private static final Set<String> OFF_BOOK = Set.of("INSURANCE_FUND", "ADL", "NA");

    private static final String ORDERS_CHANNEL = "live_orders_";
    static final ObjectReader JSON =
            new ObjectMapper().reader().with(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS);

    final Path file;

    /** Whether it has met mark prices, which {@link TickerJson} reads. */
    boolean hasTickers;

    private final PassedOver passed;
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
    private long offBook;
    private long messages;

    /** Opens a log; {@code onlySymbol} names the instrument if no message does. */
    VenueLog(Path file, CryptoFormat format, String onlySymbol) throws FlowFormatException {
        super(file, MARKS);
        this.file = file;
        this.format = format;
        this.symbol = onlySymbol;
        this.passed = new PassedOver(file);
    }

    @Override
    public boolean next(VenueRecord record) throws IOException {
        while (!bids.hasNext() && !asks.hasNext()) {
            while (ofLine.isEmpty()) {
                if (!next()) {
                    return false;
                }
                readLine(this, ofLine);
            }
            JsonNode line = ofLine.remove();
            if (format == CryptoFormat.BITSTAMP ? readOrder(line, record) : readBinance(line, record)) {
                onMessage();
                if (record.price != null) {
                    return true;
                }
            } else {
                onOther();
                boolean isTicker = format == CryptoFormat.BINANCE
                        && TickerJson.EVENT.equals(line.findPath("e").asText());
                hasTickers |= isTicker;
                others += isTicker ? 0 : 1;
            }
        }
        record.side = bids.hasNext() ? Side.BUY : Side.SELL;
        JsonNode level = bids.hasNext() ? bids.next() : asks.next();
        record.price = number("price", level.path(0));
        record.qty = number("quantity", level.path(1));
        return true;
    }

    /** A line may have several messages, or a list of them, and text of the recorder behind these. */
    static void readLine(JsonLines lines, Deque<JsonNode> ofLine) throws IOException {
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

    /** Leaves the record without a price if its levels follow, or if it is to be skipped. */
    private boolean readBinance(JsonNode line, VenueRecord record) throws FlowFormatException {
        JsonNode message = line.path("data").isObject() ? line.get("data") : line;
        String event = message.path("e").asText();
        boolean isSnapshot = message.has("lastUpdateId");
        boolean isDepth = isSnapshot || "depthUpdate".equals(event);
        if (!isDepth && !"trade".equals(event) && !"aggTrade".equals(event)) {
            return false;
        }
        String stream = line.path("stream").asText();
        JsonNode time = message.path(message.has("T") ? "T" : "E");
        record.price = null;
        record.message = ++messages;
        record.hasLocalTime = time.isMissingNode();
        place(record, symbolOf(message, stream), record.hasLocalTime ? receivedNs(timeNs) : nanos(whole("time", time)));
        if (isDepth) {
            symbol = record.symbol;
            // A partial stream, such as depth5, calls its whole books updates.
            record.kind = isSnapshot || PARTIAL.matcher(stream).find() ? Kind.SNAPSHOT : Kind.UPDATE;
            readDepth(message, isSnapshot, record);
        } else if (OFF_BOOK.contains(message.path("X").asText())) {
            offBook++;
        } else {
            record.kind = "trade".equals(event) ? Kind.TRADE : Kind.AGGREGATE;
            readTrade(message, record);
        }
        return true;
    }

    /** Milliseconds, unless the recorder has asked for microseconds. */
    static long nanos(long number) {
        long ns = TimeUnit.MILLISECONDS.toNanos(number);
        return ns == Long.MAX_VALUE ? TimeUnit.MICROSECONDS.toNanos(number) : ns;
    }

    private String symbolOf(JsonNode message, String stream) {
        if (message.has("s") || message.has("symbol")) {
            return message.path(message.has("s") ? "s" : "symbol").asText();
        }
        if (stream.contains("@")) {
            return stream.split("@", -1)[0].toUpperCase(Locale.ROOT);
        }
        Matcher named = NAMED.matcher(inFront());
        return named.find() ? named.group(1).toUpperCase(Locale.ROOT) : symbol;
    }

    private void readTrade(JsonNode message, VenueRecord record) throws FlowFormatException {
        checkKeys(message, TRADE_KEYS);
        String last = record.kind == Kind.TRADE ? "t" : "l";
        record.id = message.has(last) ? whole(last, message.get(last)) : VenueRecord.NO_NUMBER;
        record.tradeId = record.id;
        record.previousId = (message.has("f") ? whole("f", message.get("f")) : record.id) - 1;
        record.side = switch (message.path("m").asText("")) {
            case "true" -> Side.BUY;
            case "false" -> Side.SELL;
            case "" -> null;
            default -> throw unexpected("m", message.get("m"), "true or false");
        };
        record.price = number("price", message.path("p"));
        record.qty = number("quantity", message.path("q"));
    }

    private void checkKeys(JsonNode message, Set<String> known) {
        message.fieldNames().forEachRemaining(name -> passed.key(name, known));
    }

    private void readDepth(JsonNode message, boolean isSnapshot, VenueRecord record) throws FlowFormatException {
        checkKeys(message, isSnapshot ? BOOK_KEYS : UPDATE_KEYS);
        record.id = whole("the number of the update", message.path(isSnapshot ? "lastUpdateId" : "u"));
        record.previousId = message.has("pu")
                ? whole("pu", message.get("pu"))
                : message.has("U") ? whole("U", message.get("U")) - 1 : VenueRecord.NO_NUMBER;
        bids = message.path(isSnapshot ? "bids" : "b").elements();
        asks = message.path(isSnapshot ? "asks" : "a").elements();
        if (!bids.hasNext() && !asks.hasNext() && message.has(isSnapshot ? "bids" : "b")) {
            // A message without levels still has its number, and an empty book replaces the one before.
            record.side = Side.BUY;
            record.price = BigDecimal.ZERO;
            record.qty = BigDecimal.ZERO;
        }
    }

    /** Before 2019, the event stood in front of the order, and the order had no time but that of its entry. */
    private boolean readOrder(JsonNode line, VenueRecord record) throws FlowFormatException {
        JsonNode event = line.findParent("event");
        Matcher kind = ORDER_EVENT.matcher(
                event == null ? inFront() : event.get("event").asText());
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
        checkKeys(order, ORDER_KEYS);
        record.id = whole("id", order.path("id"));
        record.side = whole("order_type", order.path("order_type")) == 0 ? Side.BUY : Side.SELL;
        record.price = number("price", order.path(order.has("price_str") ? "price_str" : "price"));
        record.qty = number("amount", order.path(order.has("amount_str") ? "amount_str" : "amount"));
        long time = order.has("microtimestamp")
                ? TimeUnit.MICROSECONDS.toNanos(whole("microtimestamp", order.get("microtimestamp")))
                : receivedNs(0);
        place(record, symbol, time > 0 ? time : TimeUnit.SECONDS.toNanos(whole("datetime", order.path("datetime"))));
        return true;
    }

    private void place(VenueRecord record, String name, long time) throws FlowFormatException {
        if (!Importer.isRecordedSymbol(name)) {
            throw fault("the symbol is not " + Importer.SYMBOL_EXPECTED);
        }
        timeNs = time;
        record.symbol = name;
        record.timeNs = time;
    }

    /** The time in front of the message: seconds since 1970, whose decimals may lack the point. */
    private long receivedNs(long otherwise) {
        Matcher time = RECEIVED.matcher(inFront());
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
        if (!isNumber(value.asText())) {
            throw unexpected(name, value, "a decimal number of 0 or more");
        }
        return new BigDecimal(value.asText());
    }

    static boolean isNumber(String text) {
        return isPlain(text) || NUMBER.matcher(text).matches();
    }

    /** Nearly all numbers are, and the pattern is slow. */
    private static boolean isPlain(String text) {
        int point = text.indexOf('.', 1);
        boolean isPlain = !text.isEmpty() && text.length() <= PLAIN_DIGITS;
        for (int i = 0; isPlain && i < text.length(); i++) {
            isPlain = i == point || text.charAt(i) >= '0' && text.charAt(i) <= '9';
        }
        return isPlain;
    }

    private FlowFormatException unexpected(String name, JsonNode value, String expected) {
        return fault(name + " \"" + shown(value.asText()) + "\" is not " + expected);
    }

    @Override
    public void addPassedOver(ImportCounts counts) {
        counts.remarks.addAll(remarks());
        counts.remark("messages of other channels, skipped", others);
        counts.remark("trades outside the book, such as those of the insurance fund, skipped", offBook);
        passed.addTo(counts);
    }
}
