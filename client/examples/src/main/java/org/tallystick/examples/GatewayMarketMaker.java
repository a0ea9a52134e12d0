package org.tallystick.examples;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.tallystick.client.RestartException;
import org.tallystick.client.RestartPoint;
import org.tallystick.client.access.ClientKey;
import org.tallystick.client.access.ExchangeEndpoint;
import org.tallystick.client.access.GatewayEndpoint;
import org.tallystick.client.clearing.ClearedInstrument;
import org.tallystick.client.market.MarketFeed;
import org.tallystick.client.market.ReplicaBook;
import org.tallystick.client.order.QuoteBuilder;
import org.tallystick.client.trading.Bust;
import org.tallystick.client.trading.Dialog;
import org.tallystick.client.trading.Ending;
import org.tallystick.client.trading.MmpLimits;
import org.tallystick.client.trading.MmpTrigger;
import org.tallystick.client.trading.Tradable;
import org.tallystick.client.trading.Trader;
import org.tallystick.client.trading.TraderConfig;
import org.tallystick.client.trading.TraderListener;
import org.tallystick.client.trading.TradingException;
import org.tallystick.codecs.types.Side;

/**
 * A complete market maker for one spot instrument. The program connects over TLS with a key, and quotes around the last price
 * of the public feed under market maker protection. Stop or kill the program at any time: the exchange cancels the quotes, and
 * the next run counts every fill that the state file lacks.
 */
public final class GatewayMarketMaker implements TraderListener {
    private static final String USAGE = "usage: GatewayMarketMaker tls://HOST:PORT,... CA_FILE KEY_FILE SYMBOL"
            + " STATE_FILE [PRICE]\nPRICE is the middle of the quote until the instrument has traded.";

    // In multiples of the instrument's minimum quantity.
    private static final long SIZE = 10;
    private static final long PROTECTION_LIMIT = 5 * SIZE;
    private static final long MAX_POSITION = 100 * SIZE;

    private static final long SECOND_NS = TimeUnit.SECONDS.toNanos(1);

    private final String symbol;
    private final Path file;
    private final State state;
    private Trader trader;
    private ClearedInstrument cleared;
    private boolean hasUnsavedFills;
    private boolean isFrozen;
    private boolean hasLostFills;
    private long savedNs;
    private long pauseEndNs = System.nanoTime();

    private GatewayMarketMaker(String symbol, Path file) throws IOException {
        this.symbol = symbol;
        this.file = file;
        state = Files.exists(file) ? State.read(file, symbol) : new State();
    }

    /** Runs until the process is stopped. The exit code is 1 for a failure, and 2 for wrong arguments. */
    public static void main(String[] args) {
        if (args.length < 5 || args.length > 6) {
            System.err.println(USAGE);
            System.exit(2);
        }
        try {
            ClientKey key = ClientKey.read(Path.of(args[2]));
            ExchangeEndpoint exchange =
                    GatewayEndpoint.at(args[0]).trust(Path.of(args[1])).withKey(key);
            new GatewayMarketMaker(args[3], Path.of(args[4]))
                    .run(exchange, key.participant(), args.length > 5 ? args[5] : null);
        } catch (RestartException e) {
            System.err.println(args[4] + ": " + e.getMessage());
            System.exit(1);
        } catch (IOException | RuntimeException e) {
            System.err.println(e);
            System.exit(1);
        }
    }

    private void run(ExchangeEndpoint exchange, String participant, String firstPrice) throws IOException {
        TraderConfig config = TraderConfig.of(participant, "maker")
                .cancelOnExit()
                .restartFrom(state.point)
                .maxAge(Duration.ofMillis(500));
        try (Trader connected = Trader.connect(exchange, config, this);
                MarketFeed feed = new MarketFeed().connect(exchange.publicFeedConfig())) {
            trader = connected;
            Tradable instrument = trader.instrument(symbol);
            cleared = trader.funds().ledger().join().instrument(symbol);
            protect(instrument);
            save();
            long firstMiddle = firstPrice == null ? Dialog.ABSENT : instrument.price(firstPrice);
            System.out.println("quoting " + symbol + " with a position of " + instrument.quantityText(state.position));
            while (!Thread.currentThread().isInterrupted()) {
                trader.idle(trader.poll() + feed.poll());
                if (hasUnsavedFills || System.nanoTime() - savedNs >= SECOND_NS) {
                    save();
                }
                if (trader.isReady() && trader.pendingRequests() == 0 && System.nanoTime() - pauseEndNs >= 0) {
                    quote(feed.isCaughtUp() ? feed.book(symbol) : null, firstMiddle);
                }
            }
        }
    }

    private void protect(Tradable instrument) {
        String limit = instrument.quantityText(PROTECTION_LIMIT * instrument.minQty());
        trader.mmp()
                .set(symbol, MmpLimits.within(Duration.ofSeconds(1)).quantityLimit(limit))
                .join();
        // An earlier run may have ended while the protection was frozen.
        isFrozen = true;
    }

    /** Without a current book or a price, the quote is withdrawn. */
    private void quote(ReplicaBook book, long firstMiddle) {
        if (isFrozen) {
            trader.mmp().reset(symbol);
            isFrozen = false;
        }
        Tradable instrument = trader.instrument(symbol);
        long middle = book == null ? Dialog.ABSENT : book.lastPrice() == Dialog.ABSENT ? firstMiddle : book.lastPrice();
        long tick = instrument.tickSize();
        long size = SIZE * instrument.minQty();
        long room = MAX_POSITION * instrument.minQty() - size;
        long bid = middle == Dialog.ABSENT || state.position > room ? Dialog.ABSENT : (middle / tick - 1) * tick;
        long ask = middle == Dialog.ABSENT || -state.position > room ? Dialog.ABSENT : (middle / tick + 1) * tick;
        if (bid == quotedPrice(Side.BUY) && ask == quotedPrice(Side.SELL)) {
            return;
        }
        QuoteBuilder quote = trader.quote(symbol);
        if (bid != Dialog.ABSENT) {
            quote.bid(size, bid);
        }
        if (ask != Dialog.ABSENT) {
            quote.ask(size, ask);
        }
        quote.send();
    }

    private long quotedPrice(Side side) {
        Dialog order = trader.quoted(symbol, side);
        return order == null ? Dialog.ABSENT : order.price();
    }

    /** Stores the point in one write with the figures that the reports before the point have changed. */
    private void save() throws IOException {
        if (hasLostFills) {
            throw new IOException("fills may be missing: take the position from the exchange, and remove " + file);
        }
        state.point = trader.restartPoint();
        state.write(file, symbol, cash());
        hasUnsavedFills = false;
        savedNs = System.nanoTime();
    }

    /** The change of cash, in the smallest unit of the quote asset. */
    private long cash() {
        Tradable instrument = trader.instrument(symbol);
        int decimals = instrument.priceDecimals() + instrument.qtyDecimals();
        int shift = cleared == null ? 0 : cleared.quote().decimals() - decimals;
        return BigDecimal.valueOf(state.proceeds).movePointRight(shift).longValueExact() - state.fees;
    }

    @Override
    public void onFill(Dialog order, long price, long quantity) {
        // The price is absent only after onHistoryMissing.
        if (price != Dialog.ABSENT) {
            state.add(order.side() == Side.BUY ? quantity : -quantity, price);
            state.fees += order.lastFee();
            state.fills++;
            hasUnsavedFills = true;
        }
    }

    /** A bust also refunds the fee. Only the account's statement names that amount, so this program does not count the refund. */
    @Override
    public void onBust(Bust bust) {
        state.add(bust.side() == Side.BUY ? -bust.quantity() : bust.quantity(), bust.price());
        hasUnsavedFills = true;
    }

    @Override
    public void onHistoryMissing(String venue, long fromReportSeq, long nextReportSeq) {
        System.err.println("no history has the reports " + fromReportSeq + " to " + (nextReportSeq - 1));
        hasLostFills = true;
        hasUnsavedFills = true;
    }

    @Override
    public void onMmpTriggered(MmpTrigger trigger) {
        isFrozen = true;
        pauseEndNs = System.nanoTime() + SECOND_NS;
    }

    @Override
    public void onEnded(Dialog order) {
        if (order.ending() == Ending.REJECTED && !isFrozen) {
            System.err.println(order);
            pauseEndNs = System.nanoTime() + SECOND_NS;
        }
    }

    @Override
    public void onStopped(String venue, TradingException cause) {
        throw cause;
    }

    /** What the program has traded since the state file was made, in the smallest units, and the matching restart point. */
    private static final class State {
        private RestartPoint point;
        private long position;
        /** Price times quantity of the sales, less the same for the purchases. */
        private long proceeds;

        private long fees;
        private long fills;

        static State read(Path file, String symbol) throws IOException {
            List<String> lines = Files.readAllLines(file);
            if (!symbol.equals(value(lines, "symbol"))) {
                throw new IOException(file + " is for the symbol " + value(lines, "symbol"));
            }
            State state = new State();
            state.point = RestartPoint.parse(value(lines, "point"));
            state.position = Long.parseLong(value(lines, "position"));
            state.proceeds = Long.parseLong(value(lines, "proceeds"));
            state.fees = Long.parseLong(value(lines, "fees"));
            state.fills = Long.parseLong(value(lines, "fills"));
            return state;
        }

        private static String value(List<String> lines, String key) throws IOException {
            return lines.stream()
                    .filter(line -> line.startsWith(key + "="))
                    .map(line -> line.substring(key.length() + 1).strip())
                    .findFirst()
                    .orElseThrow(() -> new IOException("the state file has no line '" + key + "='"));
        }

        void add(long bought, long price) {
            position += bought;
            proceeds = Math.subtractExact(proceeds, Math.multiplyExact(bought, price));
        }

        /** A crash leaves the old file or the new one, and each is consistent. */
        void write(Path file, String symbol, long cash) throws IOException {
            String text = String.join(
                    "\n",
                    "symbol=" + symbol,
                    "position=" + position,
                    "cash=" + cash,
                    "proceeds=" + proceeds,
                    "fees=" + fees,
                    "fills=" + fills,
                    "point=" + point + "\n");
            Path next = file.resolveSibling(file.getFileName() + ".next");
            Files.write(
                    next,
                    text.getBytes(StandardCharsets.US_ASCII),
                    StandardOpenOption.CREATE,
                    StandardOpenOption.TRUNCATE_EXISTING,
                    StandardOpenOption.SYNC);
            Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
        }
    }
}
