package org.tallystick.flow.imports;

import java.io.IOException;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.HashSet;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.TradingPhase;
import org.tallystick.flow.run.FlowRun;

/**
 * Reads NASDAQ TotalView-ITCH 5.0 files, also those of Nasdaq BX and PSX: binary messages, each behind its length in
 * two bytes. The names of the fields are those of Nasdaq's specification.
 */
public final class ItchImporter extends Importer {
    public static final int PRICE_DECIMALS = 4;

    private static final int LOCATE = 1;
    private static final int TIMESTAMP = 5;
    private static final int HEADER_LENGTH = 11;
    private static final int LOCATES = 1 << Short.SIZE;
    private static final int STOCK_LENGTH = 8;

    /** What the file says of a stock locate. */
    private static final class Stock {
        static final int NOT_DEFINED = -1;

        final String symbol;
        final boolean isWanted;
        /** Index of its instrument, from its first order on. */
        int instrument = NOT_DEFINED;
        /** Its last trading action, or null. */
        TradingPhase phase;

        Stock(String symbol, boolean isWanted) {
            this.symbol = symbol;
            this.isWanted = isWanted;
        }
    }

    private final Path file;
    private final long midnightNs;
    private final Set<String> symbols;
    private final Stock[] stocks = new Stock[LOCATES];
    private final Set<String> located = new HashSet<>();
    private ItchMessages message;
    private ImportedMarket market;

    /** Prepares to read the messages of some stocks, or of all where none is named. */
    public ItchImporter(Path file, Set<String> symbols, LocalDate date, ZoneId zone) {
        this.file = Objects.requireNonNull(file);
        this.symbols = Set.copyOf(symbols);
        this.symbols.forEach(Importer::checkSymbol);
        this.midnightNs = midnightNs(date, zone);
    }

    @Override
    protected void read(ImportedMarket into, FlowRun.Listener progress) throws IOException {
        market = into;
        try (ItchMessages messages = new ItchMessages(file)) {
            message = messages;
            while (messages.next()) {
                char type = messages.type();
                market.counts.message(type, apply(type));
                if (messages.number % MESSAGES_A_STEP == 0) {
                    progress.onProgress("importing", messages.file.bytesRead(), messages.file.length());
                }
            }
        }
    }

    private Outcome apply(char type) throws IOException {
        int expected = expectedLength(type);
        if (expected == 0) {
            return "YLVWKJhINO".indexOf(type) >= 0 ? Outcome.NO_EFFECT : Outcome.UNKNOWN_TYPE;
        }
        if (message.length != expected) {
            throw message.fault("length", message.length + " bytes, but type " + type + " has " + expected);
        }
        long timestamp = message.number(TIMESTAMP, 6);
        if (timestamp >= TimeUnit.DAYS.toNanos(1)) {
            throw message.fault("timestamp", timestamp + " is not nanoseconds after midnight");
        }
        market.at(midnightNs + timestamp);
        return switch (type) {
            case 'S' -> systemEvent();
            case 'R' -> stock(HEADER_LENGTH).isWanted ? Outcome.MAPPED : Outcome.OTHER_SYMBOL;
            case 'H' -> tradingAction();
            case 'A', 'F' -> addOrder();
            case 'P' -> isOtherSymbol() ? Outcome.OTHER_SYMBOL : Outcome.HIDDEN;
            case 'Q' -> isOtherSymbol() ? Outcome.OTHER_SYMBOL : Outcome.CROSS;
            case 'B' -> isOtherSymbol() ? Outcome.OTHER_SYMBOL : Outcome.BROKEN_TRADE;
            default -> orderChange(type);
        };
    }

    /** Length of a message that is read, 0 for the others. */
    static int expectedLength(char type) {
        return switch (type) {
            case 'S' -> 12;
            case 'R' -> 39;
            case 'H' -> 25;
            case 'A', 'C' -> 36;
            case 'F', 'Q' -> 40;
            case 'E' -> 31;
            case 'X' -> 23;
            case 'D', 'B' -> 19;
            case 'U' -> 35;
            case 'P' -> 44;
            default -> 0;
        };
    }

    private Outcome systemEvent() throws IOException {
        char event = message.letter(11);
        if ("OSQMEC".indexOf(event) < 0) {
            throw message.fault("event code", shown(event) + " is not one of O, S, Q, M, E, C");
        }
        return Outcome.NO_EFFECT;
    }

    private Outcome tradingAction() throws IOException {
        Stock stock = stock(HEADER_LENGTH);
        char state = message.letter(19);
        TradingPhase phase = switch (state) {
            case 'H', 'P' -> TradingPhase.HALTED;
            case 'Q' -> TradingPhase.PRE_OPEN;
            case 'T' -> TradingPhase.CONTINUOUS;
            default -> throw message.fault("trading state", shown(state) + " is not one of H, P, Q, T");
        };
        if (!stock.isWanted) {
            return Outcome.OTHER_SYMBOL;
        }
        stock.phase = phase;
        if (stock.instrument != Stock.NOT_DEFINED) {
            market.phase(stock.instrument, phase);
        }
        return Outcome.MAPPED;
    }

    private Outcome addOrder() throws IOException {
        Stock stock = stock(24);
        char letter = message.letter(19);
        if (letter != 'B' && letter != 'S') {
            throw message.fault("buy/sell indicator", shown(letter) + " is neither B nor S");
        }
        if (!stock.isWanted) {
            return Outcome.OTHER_SYMBOL;
        }
        if (stock.instrument == Stock.NOT_DEFINED) {
            stock.instrument = market.defineStock(stock.symbol, PRICE_DECIMALS);
            if (stock.phase != null) {
                market.phase(stock.instrument, stock.phase);
            }
        }
        return add(
                stock.instrument,
                message.number(11, 8),
                letter == 'B' ? Side.BUY : Side.SELL,
                message.number(32, 4),
                message.number(20, 4));
    }

    private Outcome orderChange(char type) throws IOException {
        if (type == 'C') {
            char printable = message.letter(31);
            if (printable != 'Y' && printable != 'N') {
                throw message.fault("printable", shown(printable) + " is neither Y nor N");
            }
        }
        if (isOtherSymbol()) {
            return Outcome.OTHER_SYMBOL;
        }
        Stock stock = stocks[locate()];
        if (stock == null || stock.instrument == Stock.NOT_DEFINED) {
            return type == 'E' || type == 'C' ? market.executeUnknown() : Outcome.UNKNOWN_ORDER;
        }
        int instrument = stock.instrument;
        long id = message.number(11, 8);
        return switch (type) {
            case 'E' -> market.execute(instrument, id, market.book(instrument).price(id), message.number(19, 4));
            case 'C' -> market.execute(instrument, id, message.number(32, 4), message.number(19, 4));
            case 'X' -> market.reduce(instrument, id, message.number(19, 4));
            case 'D' -> market.cancel(instrument, id);
            default -> replaceOrder(instrument, id);
        };
    }

    /** The new order has a reference of its own and never the place of the old one. */
    private Outcome replaceOrder(int instrument, long id) throws IOException {
        Side side = market.book(instrument).side(id);
        if (side == null) {
            return Outcome.UNKNOWN_ORDER;
        }
        market.cancel(instrument, id);
        return add(instrument, message.number(19, 8), side, message.number(31, 4), message.number(27, 4));
    }

    /** A stock has no orders at zero, and is no spread. */
    private Outcome add(int instrument, long id, Side side, long price, long shares) {
        return price == 0 ? Outcome.NO_PRICE : market.add(instrument, id, side, price, shares);
    }

    private int locate() {
        return (int) message.number(LOCATE, 2);
    }

    /** Without a filter every locate is wanted, with one only those that were seen to be. */
    private boolean isOtherSymbol() {
        Stock stock = stocks[locate()];
        return stock == null ? !symbols.isEmpty() : !stock.isWanted;
    }

    /** The stock of the message's locate, which has the name at this offset. */
    private Stock stock(int at) throws IOException {
        int locate = locate();
        String symbol = message.text(at, STOCK_LENGTH);
        Stock known = stocks[locate];
        if (known != null && known.symbol.equals(symbol)) {
            return known;
        }
        if (!symbol.matches("[ -~]+")) {
            throw message.fault("stock", "not a symbol of printable ASCII characters");
        }
        if (known != null) {
            throw message.fault("stock", symbol + ", but locate " + locate + " is " + known.symbol);
        }
        if (!located.add(symbol)) {
            throw message.fault("stock", symbol + " has a different locate than " + locate);
        }
        stocks[locate] = new Stock(symbol, symbols.isEmpty() || symbols.contains(symbol));
        return stocks[locate];
    }

    private static String shown(char letter) {
        return letter > ' ' && letter <= '~' ? String.valueOf(letter) : String.format("0x%02x", (int) letter);
    }
}
