package org.tallystick.flow.imports;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.agrona.collections.LongHashSet;
import org.tallystick.flow.FlowFormatException;
import org.tallystick.flow.imports.CoinbaseMessage.Field;
import org.tallystick.flow.imports.CoinbaseMessage.Type;
import org.tallystick.flow.imports.crypto.StreamRepairs.Book;
import org.tallystick.flow.imports.internal.FileFaults;
import org.tallystick.flow.imports.internal.PassedOver;
import org.tallystick.flow.imports.internal.SideFile;
import org.tallystick.flow.run.FlowRun;

/**
 * Reads the recorded messages of Coinbase Exchange's {@code full} or {@code level3} channel. The names of messages and
 * fields are those of the exchange's documentation.
 *
 * <p>The log is read twice: first for the decimals that its prices and sizes need, for its order books and its late
 * messages, then for the orders.
 */
public final class CoinbaseImporter extends Importer {
    private static final int MAX_LATE_MESSAGES = 100_000;
    private static final int BYTES_A_LISTED_ORDER = 250;
    private static final Pattern PRODUCT = Pattern.compile("(?<![\\w-])[A-Z\\d]*[A-Z][A-Z\\d]*-[A-Z]{2,}(?![\\w-])");

    private final Path file;
    private final Path orderbook;
    private final Set<String> symbols;
    private final Map<String, CoinbaseProduct> products = new LinkedHashMap<>();
    private final List<UnnamedBook> unnamedBooks = new ArrayList<>();
    /** Rows of the books that are used. */
    private final Set<Long> bookRows = new HashSet<>();
    /** Places of the late messages among all messages. */
    private final LongHashSet latePlaces = new LongHashSet();

    private long place;
    private long lastOrder;
    private long lastTimeNs;
    private long listedOrders;
    private long lostMessages;
    private long laterBooks;
    private long booksLeftOut;
    private boolean hasOrders;
    private String firstGap;
    private List<String> remarksOfLog;
    private FlowFormatException firstOwnLine;
    private ImportedMarket market;

    /** Null without an orderbook file. */
    private SideFile books;

    /** A book that does not say its product, and the one that the text in front of it seems to say, or null. */
    private record UnnamedBook(CoinbaseMessage book, String hint, long timeNs) {}

    /**
     * Prepares to read the orders of some products, or of all where none is named.
     *
     * @param orderbook the answer to {@code GET /products/<id>/book?level=3}, for the book at the beginning, or a log of
     *     such answers; may be null
     */
    public CoinbaseImporter(Path file, Path orderbook, Set<String> symbols) {
        this.file = Objects.requireNonNull(file);
        this.orderbook = orderbook;
        this.symbols = Set.copyOf(symbols);
        this.symbols.forEach(Importer::checkSymbol);
    }

    @Override
    protected void read(ImportedMarket into, FlowRun.Listener progress) throws IOException {
        market = into;
        books = orderbook == null ? null : sideFile(orderbook);
        checkRegular(file);
        scan(progress);
        eachMessage(file, "importing", progress, log -> take(log.message));
        for (CoinbaseProduct product : products.values()) {
            Book<CoinbaseMessage> book = product.repairs.nextBook();
            if (book != null && market.counts.rows() == 0) {
                throw FileFaults.of(
                        file,
                        "no message after number " + book.sequence() + ", which the order book has"
                                + (isOfOrderbook(book.orders())
                                        ? ": is " + orderbook + " of another product or time?"
                                        : ""));
            }
            if (product.hasBegun()) {
                takeBooks(product, Long.MAX_VALUE);
            }
            product.endCheck();
        }
        remark();
    }

    private interface Step {
        void take(CoinbaseLog log) throws FlowFormatException;
    }

    private void eachMessage(Path path, String stage, FlowRun.Listener progress, Step step) throws IOException {
        PassedOver passed = new PassedOver(path);
        try (CoinbaseLog log = new CoinbaseLog(path)) {
            for (place = 1; log.next(); place++) {
                log.message.addUnknownKeys(passed);
                step.take(log);
                if (place % MESSAGES_A_STEP == 0) {
                    progress.onProgress(stage, log.lines.bytesRead(), log.lines.fileLength());
                }
            }
            passed.addTo(market.counts);
            remarksOfLog = log.lines.remarks();
            firstOwnLine = log.lines.firstOwnLine();
        }
    }

    private void scan(FlowRun.Listener progress) throws IOException {
        eachMessage(file, "scanning", progress, this::scan);
        if (place == 1 && firstOwnLine != null) {
            throw firstOwnLine;
        }
        if (products.isEmpty()
                || !hasOrders && (orderbook == null || JsonLines.sample(file).contains("l2update"))) {
            throw FileFaults.of(
                    file,
                    "no message of Coinbase's full or level3 channel in it; the channels level2, ticker and matches"
                            + " have no orders");
        }
        nameBooks();
        products.values().forEach(product -> product.repairs.books().forEach(book -> bookRows.add(book.orders().row)));
        boolean isLogOfBooks = orderbook != null && CoinbaseLog.isLog(orderbook);
        if (isLogOfBooks) {
            WrongFile.checkNoOtherVenue(orderbook);
            lastTimeNs = 0;
            eachMessage(orderbook, "scanning", progress, this::scanBook);
            nameBooks();
        }
        products.values().forEach(product -> product.repairs.conclude());
        if (orderbook != null && !isLogOfBooks) {
            CoinbaseProduct product = theProduct();
            CoinbaseMessage book = CoinbaseLog.readBook(orderbook);
            PassedOver passed = new PassedOver(orderbook);
            book.addUnknownKeys(passed);
            passed.addTo(market.counts);
            product.repairs.beginWith(book, sequenceOfBook(book));
            product.needDecimalsOf(book);
        }
        if (books != null) {
            checkSequences();
        }
        Set<Long> used = new HashSet<>();
        for (CoinbaseProduct product : products.values()) {
            product.repairs.books().forEach(book -> used.add(book.orders().row));
            Book<CoinbaseMessage> first = product.repairs.nextBook();
            if (first != null && first.replacesFrom() == 0) {
                product.sequence = first.sequence();
            }
        }
        bookRows.retainAll(used);
    }

    private boolean isOfOrderbook(CoinbaseMessage book) {
        return orderbook != null && book.isFrom(orderbook);
    }

    /** Doubts a product that has no book within the sequence numbers of its messages. */
    private void checkSequences() {
        boolean hasBook = false;
        for (CoinbaseProduct product : products.values()) {
            Book<CoinbaseMessage> nearest = product.repairs.books().stream()
                    .min(Comparator.comparingLong(book -> distance(product, book)))
                    .orElse(null);
            hasBook |= nearest != null;
            if (nearest != null && isOfOrderbook(nearest.orders()) && distance(product, nearest) > 0) {
                books.doubt(
                        nearest.orders().row,
                        "the book's sequence " + nearest.sequence() + " misses the messages of " + product.symbol
                                + " by " + distance(product, nearest) + ": is it of another product or time?");
            }
        }
        if (!hasBook) {
            books.doubt(FlowFormatException.NO_ROW, "has no book with the orders of an imported product");
        }
    }

    /** A book may end just before the first message. */
    private static long distance(CoinbaseProduct product, Book<CoinbaseMessage> book) {
        return Math.min(product.repairs.distance(book.sequence()), product.repairs.distance(book.sequence() + 1));
    }

    private void scan(CoinbaseLog log) throws FlowFormatException {
        CoinbaseMessage message = log.message;
        Type type = message.type();
        if (type == Type.OTHER || type == Type.FULL_SNAPSHOT) {
            scanBook(log);
            return;
        }
        hasOrders |= type != Type.MATCH;
        CoinbaseProduct product = product(message);
        if (!product.isWanted) {
            // Its numbers tell which books are its own.
            product.repairs.onMessage(Math.max(0, message.sequence()), 0, false, message::copy);
            return;
        }
        if (type == Type.OPEN || type == Type.MATCH || type == Type.CHANGE) {
            product.needDecimalsOf(message);
        }
        long sequence = message.sequence();
        if (sequence != CoinbaseMessage.NO_SEQUENCE) {
            lastTimeNs = type == Type.ACTIVATE ? lastTimeNs : message.timeNs();
            if (product.repairs.onMessage(sequence, lastTimeNs, latePlaces.size() < MAX_LATE_MESSAGES, message::copy)) {
                latePlaces.add(place);
            }
        }
    }

    private void scanBook(CoinbaseLog log) throws FlowFormatException {
        CoinbaseMessage book = log.message;
        if (book.type() != Type.FULL_SNAPSHOT) {
            return;
        }
        if (!book.isBookOfOrders()) {
            booksLeftOut++;
            return;
        }
        hasOrders = true;
        listedOrders += book.book.size() + 2;
        if (listedOrders * BYTES_A_LISTED_ORDER > Runtime.getRuntime().maxMemory() / 2) {
            throw book.fault("too many order books for the memory: choose products by --symbol, or split the log");
        }
        Matcher named = PRODUCT.matcher(log.lines.inFront());
        String hint = named.find() ? named.group() : null;
        CoinbaseProduct product = book.has(Field.PRODUCT_ID) ? product(book) : products.get(hint);
        if (product == null && hint == null && products.size() == 1) {
            CoinbaseProduct only = products.values().iterator().next();
            product = only.repairs.distance(sequenceOfBook(book)) == 0 ? only : null;
        }
        if (product == null) {
            unnamedBooks.add(new UnnamedBook(book.copy(), hint, lastTimeNs));
        } else {
            keep(product, book.copy(), lastTimeNs);
        }
    }

    private void keep(CoinbaseProduct product, CoinbaseMessage book, long timeNs) throws FlowFormatException {
        CoinbaseMessage dropped = book;
        if (product.isWanted) {
            product.needDecimalsOf(book);
            dropped = product.repairs.onBook(book, sequenceOfBook(book), timeNs);
        }
        listedOrders -= dropped == null ? 0 : dropped.book.size() + 2;
    }

    /** Each product numbers its messages by itself, so a book without a name is that of the nearest numbers. */
    private void nameBooks() throws FlowFormatException {
        for (UnnamedBook unnamed : unnamedBooks) {
            long sequence = sequenceOfBook(unnamed.book);
            CoinbaseProduct product = unnamed.hint != null
                    ? products.get(unnamed.hint)
                    : Collections.min(
                            products.values(), Comparator.comparingLong(each -> each.repairs.distance(sequence)));
            if (product == null) {
                booksLeftOut++;
            } else {
                keep(product, unnamed.book, unnamed.timeNs);
            }
        }
        unnamedBooks.clear();
    }

    private static long sequenceOfBook(CoinbaseMessage book) throws FlowFormatException {
        if (book.sequence() == CoinbaseMessage.NO_SEQUENCE) {
            throw book.unexpected(Field.SEQUENCE, "the number of the last message that the order book has");
        }
        return book.sequence();
    }

    private CoinbaseProduct product(CoinbaseMessage message) throws FlowFormatException {
        String symbol = message.text(Field.PRODUCT_ID);
        CoinbaseProduct product = products.get(symbol);
        if (product == null) {
            if (symbol == null || !isRecordedSymbol(symbol)) {
                throw message.unexpected(Field.PRODUCT_ID, SYMBOL_EXPECTED);
            }
            product = new CoinbaseProduct(
                    symbol, symbols.isEmpty() || symbols.contains(symbol), market, () -> ++lastOrder);
            products.put(symbol, product);
        }
        return product;
    }

    /** The product of the orderbook file, which does not name it. */
    private CoinbaseProduct theProduct() throws FlowFormatException {
        List<CoinbaseProduct> wanted =
                products.values().stream().filter(product -> product.isWanted).toList();
        if (wanted.size() != 1) {
            throw FileFaults.of(
                    orderbook,
                    "is the order book of one product, but " + wanted.size() + " are imported; name one as the symbol");
        }
        return wanted.get(0);
    }

    /** Takes a message of the second pass, behind the late ones that belong in front of it. */
    private void take(CoinbaseMessage message) throws FlowFormatException {
        Type type = message.type();
        if (type == Type.OTHER || type == Type.FULL_SNAPSHOT) {
            boolean isUsed = type == Type.FULL_SNAPSHOT && bookRows.contains(message.row);
            market.counts.message(type.letter(), isUsed ? Outcome.MAPPED : Outcome.NO_EFFECT);
            return;
        }
        CoinbaseProduct product = product(message);
        if (!product.isWanted) {
            market.counts.message(type.letter(), Outcome.OTHER_SYMBOL);
        } else if (!latePlaces.contains(place)) {
            long sequence = message.sequence();
            for (CoinbaseMessage late = product.repairs.takeLateBefore(sequence);
                    late != null;
                    late = product.repairs.takeLateBefore(sequence)) {
                market.counts.message(late.type().letter(), apply(product, late));
            }
            market.counts.message(type.letter(), apply(product, message));
        }
    }

    private Outcome apply(CoinbaseProduct product, CoinbaseMessage message) throws FlowFormatException {
        long sequence = message.sequence();
        if (sequence == CoinbaseMessage.NO_SEQUENCE) {
            // The exchange tells the recorder of its own orders once more, without a number.
            return Outcome.NO_EFFECT;
        }
        if (sequence <= product.sequence) {
            return Outcome.OLD;
        }
        long before = product.sequence;
        countGap(product, message);
        product.sequence = sequence;
        if (message.type() == Type.ACTIVATE) {
            return Outcome.NO_EFFECT;
        }
        market.at(message.timeNs());
        before = Math.max(before, takeBooks(product, sequence));
        product.hasGap |= before != CoinbaseMessage.NO_SEQUENCE && before < sequence - 1;
        Book<CoinbaseMessage> next = product.repairs.nextBook();
        return next != null && next.replacesFrom() <= sequence ? Outcome.OLD : product.apply(message);
    }

    /** Takes the books in front of a message, and returns the number of the last one. */
    private long takeBooks(CoinbaseProduct product, long sequence) throws FlowFormatException {
        long last = CoinbaseMessage.NO_SEQUENCE;
        for (CoinbaseMessage book = product.repairs.takeBookBefore(sequence);
                book != null;
                book = product.repairs.takeBookBefore(sequence)) {
            laterBooks += product.hasBegun() ? 1 : 0;
            product.endCheck();
            product.become(book);
            if (isOfOrderbook(book)) {
                product.beginCheck(books, book.row);
            }
            last = book.sequence();
        }
        return last;
    }

    private void countGap(CoinbaseProduct product, CoinbaseMessage message) throws FlowFormatException {
        long lost = product.sequence == CoinbaseMessage.NO_SEQUENCE ? 0 : message.sequence() - product.sequence - 1;
        if (lost > 0) {
            market.counts.sequenceGaps++;
            lostMessages += lost;
            if (firstGap == null) {
                firstGap = product.symbol + " goes from " + product.sequence + " to " + message.sequence() + " in row "
                        + message.row;
            }
        }
    }

    private void remark() {
        List<String> remarks = market.counts.remarks;
        remarkDecimals(market);
        if (firstGap != null) {
            remarks.add("gaps in the sequence numbers, so that orders may have been lost: " + market.counts.sequenceGaps
                    + ", with " + lostMessages + " messages; the first: " + firstGap);
        }
        remarks.addAll(remarksOfLog);
        market.counts.remark("late messages, put in their places", latePlaces.size());
        market.counts.remark("snapshots in the middle, to which the book was set", laterBooks);
        market.counts.remark("snapshots left out, of price levels or of a product without messages", booksLeftOut);
    }
}
