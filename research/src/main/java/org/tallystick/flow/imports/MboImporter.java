package org.tallystick.flow.imports;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.tallystick.codecs.DecimalText;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.TradingPhase;
import org.tallystick.flow.FlowFormatException;
import org.tallystick.flow.FlowRow;
import org.tallystick.flow.imports.mbo.OrderMessage;
import org.tallystick.flow.imports.mbo.VenueEvents;
import org.tallystick.flow.run.FlowRun;

/**
 * Reads market by order in Databento's {@code mbo} schema, as a CSV table or as DBN, which the content shows.
 *
 * <p>An execution comes up to three times: as a trade for the aggressor, as a fill for the resting order, and as a cancel or
 * modify that takes the quantity off the book. The fill becomes the flow's execution; the others change nothing more.
 * This class checks the records and finds their books; {@link VenueEvents} maps them.
 */
public final class MboImporter extends Importer {
    /** Decimals of a fixed price, and the most that a price of the flow can have. */
    public static final int PRICE_DECIMALS = 9;

    /** Stands between the symbol and the publisher in the name of a further book. */
    private static final char AT = '@';

    private static final long NS_A_DAY = TimeUnit.DAYS.toNanos(1);

    private final Path file;
    private final Set<String> symbols;
    private final PriceFormat format;
    private final int decimals;
    /** Fixed prices are multiples of it, or too fine for the flow. */
    private final long fixedUnit;

    /** Books by symbol and publisher: every venue has its own. */
    private final Map<String, Map<String, Book>> books = new HashMap<>();

    /** Symbols of which a book has the plain name. */
    private final Set<String> named = new HashSet<>();

    private final MboRecord record = new MboRecord();
    private MboSource source;
    private ImportedMarket market;
    private VenueEvents events;

    /** Most records follow one of the same book. */
    private Book lastBook;

    private String lastSymbol;
    private String lastPublisher;

    /** What one publisher says of one symbol. */
    private static final class Book {
        static final int NOT_DEFINED = -1;

        final boolean isWanted;
        /** Index of its instrument, from its first order on. */
        int instrument = NOT_DEFINED;
        /** Its last trading status, or null. */
        TradingPhase phase;
        /** The venue's number of the instrument, and the day of its last record. */
        long instrumentId;

        long day;
        boolean isInSnapshot;

        Book(boolean isWanted) {
            this.isWanted = isWanted;
        }
    }

    /** Prepares to read the rows of some instruments, or of all where none is named. */
    public MboImporter(Path file, Set<String> symbols, PriceFormat format, int priceDecimals) {
        this.file = Objects.requireNonNull(file);
        this.symbols = Set.copyOf(symbols);
        this.symbols.forEach(Importer::checkSymbol);
        if (priceDecimals < 0 || priceDecimals > PRICE_DECIMALS) {
            throw new IllegalArgumentException(
                    "price decimals must be from 0 to " + PRICE_DECIMALS + ", not " + priceDecimals);
        }
        this.format = format;
        this.decimals = priceDecimals;
        this.fixedUnit = (long) Math.pow(10, PRICE_DECIMALS - priceDecimals);
    }

    @Override
    protected void read(ImportedMarket into, FlowRun.Listener progress) throws IOException {
        market = into;
        events = new VenueEvents(into);

        try (MboSource opened = DbnReader.isDbn(file) ? new DbnReader(file) : new MboTable(file, format)) {
            source = opened;
            while (source.next(record)) {
                apply();
                if (source.row() % MESSAGES_A_STEP == 0) {
                    progress.onProgress("importing", source.bytesRead(), source.fileLength());
                }
            }
        }
        events.end();
        source.addPassedOver(market.counts);
    }

    private void apply() throws IOException {
        switch (record.type) {
            case 'A', 'M', 'C', 'F', 'R', 'T', 'N', DbnReader.STATUS -> {
                Book book = book();
                if (book.isWanted) {
                    events.at(record.timeNs);
                    clearIfOutdated(book);
                    apply(book);
                } else {
                    count(Outcome.OTHER_SYMBOL);
                }
            }
            case DbnReader.SYMBOL_MAPPING -> count(Outcome.MAPPED);
            default -> count(Outcome.NO_EFFECT);
        }
    }

    private void count(Outcome outcome) {
        market.counts.message(record.type, outcome);
    }

    /**
     * Empties a book that the venue does not clear itself on a new day: before the day's snapshot, and when the symbol
     * stands for another instrument, as a continuous future does after its roll.
     */
    private void clearIfOutdated(Book book) {
        if (record.type == DbnReader.STATUS || record.type == 'N') {
            return;
        }
        long day = record.timeNs / NS_A_DAY;
        boolean isSnapshot = record.is(MboRecord.SNAPSHOT);
        boolean isOutdated =
                day > book.day && (isSnapshot && !book.isInSnapshot || record.instrumentId != book.instrumentId);
        book.isInSnapshot = isSnapshot;
        book.instrumentId = record.instrumentId;
        book.day = day;
        if (isOutdated && record.type != 'R') {
            clear(book);
        }
    }

    private Outcome clear(Book book) {
        if (book.instrument == Book.NOT_DEFINED) {
            return Outcome.NO_EFFECT;
        }
        events.end(book.instrument);
        return market.clear(book.instrument);
    }

    private void apply(Book book) throws IOException {
        boolean isDefined = book.instrument != Book.NOT_DEFINED;
        switch (record.type) {
            case 'A', 'M' -> put(book);
            case 'C', 'F', 'T' -> {
                if (isDefined) {
                    events.add(book.instrument, message(), record.is(MboRecord.LAST));
                } else {
                    count(withoutBook());
                }
            }
            case 'R' -> count(clear(book));
            case DbnReader.STATUS -> count(status(book));
            default -> skip(book, Outcome.NO_EFFECT);
        }
    }

    private Outcome withoutBook() {
        return switch (record.type) {
            case 'F' -> market.executeUnknown();
            case 'T' -> Outcome.AGGRESSOR;
            default -> Outcome.UNKNOWN_ORDER;
        };
    }

    /** Counts a record that changes no order. It may still end an event. */
    private void skip(Book book, Outcome outcome) {
        if (record.is(MboRecord.LAST) && book.instrument != Book.NOT_DEFINED) {
            events.onLastFlag(book.instrument);
        }
        count(outcome);
    }

    /** Adds or modifies an order. An order of a snapshot, and the total of a price level, may be there already. */
    private void put(Book book) throws IOException {
        Side side = side();
        if (side == null) {
            throw source.unexpected("side", "A or B, which an order has");
        }
        if (record.is(MboRecord.TOP_OF_BOOK)) {
            count(replaceSide(book, side));
        } else if (!DecimalText.isNumber(record.price) || record.price == MboRecord.NO_PRICE) {
            skip(book, Outcome.NO_PRICE);
        } else {
            int instrument = instrument(book);
            OrderMessage message = message();
            if (record.is(MboRecord.PRICE_LEVEL) || record.is(MboRecord.SNAPSHOT)) {
                message.mayBeInBook();
            }
            events.add(instrument, message, record.is(MboRecord.LAST));
        }
    }

    private OrderMessage message() throws FlowFormatException {
        boolean hasPrice = record.type != 'C' && record.type != 'T' && record.price != MboRecord.NO_PRICE;
        return new OrderMessage(
                (char) record.type, record.timeNs, orderId(), side(), hasPrice ? price() : FlowRow.ABSENT, size());
    }

    private Outcome replaceSide(Book book, Side side) throws IOException {
        boolean isDefined = book.instrument != Book.NOT_DEFINED;
        if (isDefined) {
            events.end(book.instrument);
        }
        Outcome cleared = isDefined ? market.clear(book.instrument, side) : Outcome.NO_EFFECT;
        boolean isEmpty = record.price == MboRecord.NO_PRICE || size() == 0;
        return isEmpty ? cleared : addTop(instrument(book), side, price());
    }

    /**
     * Adds the whole best price of a side that is empty. The sides come one after the other, so the other one can be out of
     * date: what it has at a price that would trade now is gone.
     */
    private Outcome addTop(int instrument, Side side, long price) {
        if (market.book(instrument).crosses(side, price)) {
            market.clear(instrument, RecordedBook.other(side));
        }
        // Venues may number both sides alike.
        boolean isFree = market.book(instrument).side(record.orderId) == null;
        return market.add(instrument, isFree ? record.orderId : levelId(), side, price, size());
    }

    private Outcome status(Book book) {
        if (record.phase == null) {
            return Outcome.NO_EFFECT;
        }
        book.phase = record.phase;
        if (book.instrument != Book.NOT_DEFINED) {
            events.status(book.instrument, record.phase);
        }
        return Outcome.MAPPED;
    }

    private Book book() {
        if (!record.symbol.equals(lastSymbol) || !record.publisher.equals(lastPublisher)) {
            lastSymbol = record.symbol;
            lastPublisher = record.publisher;
            lastBook = findBook();
        }
        return lastBook;
    }

    private Book findBook() {
        return books.computeIfAbsent(record.symbol, symbol -> new HashMap<>())
                .computeIfAbsent(record.publisher, publisher -> new Book(isWanted()));
    }

    private boolean isWanted() {
        return symbols.isEmpty() || symbols.contains(record.symbol) || symbols.contains(venueSymbol());
    }

    private String venueSymbol() {
        return record.symbol + AT + record.publisher;
    }

    /** The first book of a symbol has its name; those of other publishers, and one that was asked for so, have both names. */
    private int instrument(Book book) throws FlowFormatException {
        if (book.instrument == Book.NOT_DEFINED) {
            if (!isRecordedSymbol(record.symbol)) {
                throw source.unexpected("symbol", SYMBOL_EXPECTED);
            }
            if (!record.publisher.isEmpty() && !isRecordedSymbol(record.publisher)) {
                throw source.unexpected("publisher_id", "a publisher's number");
            }
            boolean isFirst = !symbols.contains(venueSymbol()) && named.add(record.symbol);
            book.instrument = market.define(isFirst ? record.symbol : venueSymbol(), decimals);
            if (book.phase != null) {
                events.status(book.instrument, book.phase);
            }
        }
        return book.instrument;
    }

    /** Null where the record has none. */
    private Side side() {
        return record.side == 'N' ? null : record.side == 'B' ? Side.BUY : Side.SELL;
    }

    private long size() {
        return record.size == MboRecord.NO_SIZE ? 0 : record.size;
    }

    private long orderId() {
        return record.is(MboRecord.PRICE_LEVEL) ? levelId() : record.orderId;
    }

    /** An id for the orders of a price together, which no order of a flow has. */
    private long levelId() {
        return Long.MIN_VALUE | record.price << 1 | (record.side == 'B' ? 1 : 0);
    }

    /** In units of the flow's decimals. */
    private long price() throws FlowFormatException {
        if (record.price % fixedUnit != 0) {
            throw source.unexpected(
                    "price", "a price with at most " + decimals + " decimals, as the import's options say");
        }
        return record.price / fixedUnit;
    }

    /** How the prices of a table are written. */
    public enum PriceFormat {
        /** As the first price is: with a point, decimal; without one, fixed. */
        AUTO,
        /** As decimal text. */
        DECIMAL,
        /** As whole numbers of 10^-9. */
        FIXED
    }
}
