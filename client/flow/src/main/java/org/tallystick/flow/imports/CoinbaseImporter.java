package org.tallystick.flow.imports;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.agrona.collections.Object2LongHashMap;
import org.tallystick.codecs.types.Side;
import org.tallystick.flow.FlowFormatException;
import org.tallystick.flow.InstrumentSpec;
import org.tallystick.flow.imports.CoinbaseMessage.Field;
import org.tallystick.flow.imports.CoinbaseMessage.Resting;
import org.tallystick.flow.imports.CoinbaseMessage.Type;
import org.tallystick.flow.run.FlowRun;

/**
 * Reads the recorded messages of Coinbase Exchange's {@code full} or {@code level3} channel. The names of messages and
 * fields are those of the exchange's documentation.
 *
 * <p>The log is read twice: first for the decimals that its prices and sizes need, and for the order books in it, then
 * for the orders.
 */
public final class CoinbaseImporter extends Importer {
    private static final long NO_ORDER = 0;
    private static final int MAX_PRODUCTS_SAID = 8;

    private final Path file;
    private final Path orderbook;
    private final Set<String> symbols;
    private final Map<String, Product> products = new LinkedHashMap<>();
    private long lastOrder = NO_ORDER;
    private long lostMessages;
    private String firstGap;
    private boolean isCutOff;
    private ImportedMarket market;
    private CoinbaseMessage message;

    private static final class Product {
        static final int NOT_DEFINED = -1;

        final String symbol;
        final boolean isWanted;
        /** Numbers of the orders in its book, which are their ids in the flow. */
        final Object2LongHashMap<UUID> orders = new Object2LongHashMap<>(NO_ORDER);

        int priceDecimals;
        int sizeDecimals;
        /** Index of its instrument, from its first order on. */
        int instrument = NOT_DEFINED;
        /** That of the last message, or of the book at the beginning. */
        long sequence = CoinbaseMessage.NO_SEQUENCE;
        /** The book at the beginning; null where nothing tells it, and once the market has it. */
        CoinbaseMessage book;
        /** Where the log has that book. */
        long bookRow = FlowFormatException.NO_ROW;

        Product(String symbol, boolean isWanted) {
            this.symbol = symbol;
            this.isWanted = isWanted;
        }

        void need(int decimalsOfPrice, int decimalsOfSize) {
            priceDecimals = Math.max(priceDecimals, decimalsOfPrice);
            sizeDecimals = Math.max(sizeDecimals, decimalsOfSize);
        }

        void beginWith(CoinbaseMessage snapshot) throws FlowFormatException {
            book = snapshot;
            bookRow = snapshot.row;
            sequence = snapshot.sequence();
            if (sequence == CoinbaseMessage.NO_SEQUENCE) {
                throw snapshot.unexpected(Field.SEQUENCE, "the number of the last message that the order book has");
            }
            for (Resting order : snapshot.book) {
                need(snapshot.decimals("price", order.price()), snapshot.decimals("size", order.size()));
            }
        }
    }

    /**
     * Prepares to read the orders of some products, or of all where none is named.
     *
     * @param orderbook the answer to {@code GET /products/<id>/book?level=3}, for the book at the beginning; may be null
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
        if (Files.exists(file) && !Files.isRegularFile(file) && !Files.isDirectory(file)) {
            throw fault(file, "is no regular file, but it must be read twice");
        }
        eachMessage("scanning", progress, this::scan);
        if (products.isEmpty()) {
            throw fault(file, "no message of Coinbase's full or level3 channel in it");
        }
        if (orderbook != null) {
            theProduct().beginWith(CoinbaseLog.readBook(orderbook));
        }
        eachMessage(
                "importing",
                progress,
                () -> market.counts.message(message.type().letter(), apply()));
        for (Product product : products.values()) {
            if (product.book != null && market.counts.rows() == 0) {
                throw fault(file, "no message after number " + product.sequence + ", which the order book has");
            }
        }
        remark();
    }

    private interface Step {
        void take() throws FlowFormatException;
    }

    private void eachMessage(String stage, FlowRun.Listener progress, Step step) throws IOException {
        try (CoinbaseLog log = new CoinbaseLog(file)) {
            message = log.message;
            for (long count = 1; log.next(); count++) {
                step.take();
                if (count % MESSAGES_A_STEP == 0) {
                    progress.onProgress(stage, log.bytesRead(), log.fileLength());
                }
            }
            isCutOff = log.isCutOff();
        }
    }

    private void scan() throws FlowFormatException {
        Type type = message.type();
        if (type == Type.OTHER) {
            return;
        }
        Product product = product();
        if (!product.isWanted) {
            return;
        }
        switch (type) {
            case OPEN, MATCH, CHANGE -> {
                product.need(message.decimals(Field.PRICE), message.decimals(Field.SIZE));
                product.need(message.decimals(Field.NEW_PRICE), message.decimals(Field.REMAINING_SIZE));
                product.need(0, message.decimals(Field.OLD_SIZE));
                product.need(0, message.decimals(Field.NEW_SIZE));
            }
            case FULL_SNAPSHOT -> {
                if (product.book == null) {
                    product.beginWith(message.copyOfBook());
                }
            }
            default -> {}
        }
    }

    private Product product() throws FlowFormatException {
        String symbol = message.text(Field.PRODUCT_ID);
        Product product = products.get(symbol);
        if (product == null) {
            if (symbol == null || !isRecordedSymbol(symbol)) {
                throw message.unexpected(Field.PRODUCT_ID, SYMBOL_EXPECTED);
            }
            product = new Product(symbol, symbols.isEmpty() || symbols.contains(symbol));
            products.put(symbol, product);
        }
        return product;
    }

    /** The product of the orderbook file, which does not name it. */
    private Product theProduct() throws FlowFormatException {
        List<Product> wanted =
                products.values().stream().filter(product -> product.isWanted).toList();
        if (wanted.size() != 1) {
            throw fault(
                    orderbook,
                    "is the order book of one product, but " + wanted.size() + " are imported; name one as the symbol");
        }
        return wanted.get(0);
    }

    private Outcome apply() throws FlowFormatException {
        Type type = message.type();
        if (type == Type.OTHER) {
            return Outcome.NO_EFFECT;
        }
        Product product = product();
        if (!product.isWanted) {
            return Outcome.OTHER_SYMBOL;
        }
        if (type == Type.FULL_SNAPSHOT) {
            return message.row == product.bookRow ? Outcome.MAPPED : Outcome.NO_EFFECT;
        }
        long sequence = message.sequence();
        if (sequence == CoinbaseMessage.NO_SEQUENCE) {
            // The exchange tells the recorder of its own orders once more, without a number.
            return Outcome.NO_EFFECT;
        }
        if (sequence <= product.sequence) {
            return Outcome.OLD;
        }
        countGap(product, sequence);
        product.sequence = sequence;
        if (type == Type.ACTIVATE) {
            return Outcome.NO_EFFECT;
        }
        market.at(message.timeNs());
        if (product.book != null) {
            fillBook(product);
        }
        return switch (type) {
            case OPEN -> open(product);
            case MATCH -> match(product);
            case CHANGE -> change(product);
            case DONE -> done(product);
            default -> Outcome.NO_EFFECT;
        };
    }

    private void countGap(Product product, long sequence) {
        long lost = product.sequence == CoinbaseMessage.NO_SEQUENCE ? 0 : sequence - product.sequence - 1;
        if (lost > 0) {
            market.counts.sequenceGaps++;
            lostMessages += lost;
            if (firstGap == null) {
                firstGap = product.symbol + " goes from " + product.sequence + " to " + sequence + " in row "
                        + message.row;
            }
        }
    }

    private void fillBook(Product product) throws FlowFormatException {
        CoinbaseMessage book = product.book;
        product.book = null;
        for (Resting order : book.book) {
            add(
                    product,
                    book.id("order id", order.id()),
                    order.side(),
                    book.number("price", order.price(), product.priceDecimals),
                    book.number("size", order.size(), product.sizeDecimals));
        }
    }

    private Outcome add(Product product, UUID id, Side side, long price, long size) {
        if (product.orders.containsKey(id)) {
            return Outcome.ID_IN_USE;
        }
        Outcome outcome = market.add(instrument(product), lastOrder + 1, side, aboveZero(price), size);
        if (outcome == Outcome.MAPPED) {
            lastOrder++;
            product.orders.put(id, lastOrder);
        }
        return outcome;
    }

    private int instrument(Product product) {
        if (product.instrument == Product.NOT_DEFINED) {
            product.instrument = market.define(
                    new InstrumentSpec(product.symbol, product.priceDecimals, 1, product.sizeDecimals, 1));
        }
        return product.instrument;
    }

    private Outcome open(Product product) throws FlowFormatException {
        return add(
                product,
                message.id(Field.ORDER_ID),
                message.side(),
                price(product, Field.PRICE),
                size(product, message.has(Field.REMAINING_SIZE) ? Field.REMAINING_SIZE : Field.SIZE));
    }

    private Outcome match(Product product) throws FlowFormatException {
        UUID maker = message.id(Field.MAKER_ORDER_ID);
        long order = product.orders.getValue(maker);
        Outcome outcome =
                market.execute(instrument(product), order, price(product, Field.PRICE), size(product, Field.SIZE));
        forgetIfEnded(product, maker, order);
        return outcome;
    }

    /**
     * Sizes before and after a change by the trader include what was executed, those after self-trade prevention do not;
     * the difference to what the book has says which it is. A change of an order that is not in the book is one of an
     * order that is still being matched.
     */
    private Outcome change(Product product) throws FlowFormatException {
        UUID id = message.id(Field.ORDER_ID);
        long order = product.orders.getValue(id);
        if (order == NO_ORDER) {
            return Outcome.UNKNOWN_ORDER;
        }
        int instrument = instrument(product);
        long qty = market.qty(instrument, order);
        long size = size(product, message.has(Field.NEW_SIZE) ? Field.NEW_SIZE : Field.SIZE);
        long executed = message.has(Field.OLD_SIZE) ? Math.max(0, size(product, Field.OLD_SIZE) - qty) : 0;
        Field price = message.has(Field.NEW_PRICE) ? Field.NEW_PRICE : Field.PRICE;
        Outcome outcome = size <= executed
                ? market.cancel(instrument, order)
                : market.modify(
                        instrument,
                        order,
                        market.side(instrument, order),
                        aboveZero(price(product, price)),
                        size - executed);
        forgetIfEnded(product, id, order);
        return outcome;
    }

    /** An order that was executed has left the book before, or was never in it. */
    private Outcome done(Product product) throws FlowFormatException {
        UUID id = message.id(Field.ORDER_ID);
        long order = product.orders.getValue(id);
        if (order == NO_ORDER) {
            return "canceled".equals(message.text(Field.REASON)) ? Outcome.UNKNOWN_ORDER : Outcome.NO_EFFECT;
        }
        Outcome outcome = market.cancel(instrument(product), order);
        forgetIfEnded(product, id, order);
        return outcome;
    }

    private void forgetIfEnded(Product product, UUID id, long order) {
        if (order != NO_ORDER && market.qty(product.instrument, order) == 0) {
            product.orders.removeKey(id);
        }
    }

    private long price(Product product, Field field) throws FlowFormatException {
        return message.number(field, product.priceDecimals);
    }

    private long size(Product product, Field field) throws FlowFormatException {
        return message.number(field, product.sizeDecimals);
    }

    private void remark() {
        List<String> remarks = market.counts.remarks;
        List<InstrumentSpec> defined = market.instruments.all();
        remarks.add("decimals of prices and quantities, as many as the log needs: "
                + defined.stream()
                        .limit(MAX_PRODUCTS_SAID)
                        .map(spec -> spec.symbol() + " " + spec.priceDecimals() + " and " + spec.qtyDecimals())
                        .collect(Collectors.joining(", "))
                + (defined.size() > MAX_PRODUCTS_SAID ? ", ..." : ""));
        if (firstGap != null) {
            remarks.add("gaps in the sequence numbers, so that orders may have been lost: " + market.counts.sequenceGaps
                    + ", with " + lostMessages + " messages; the first: " + firstGap);
        }
        if (isCutOff) {
            remarks.add("the log ends in the middle of a message, which was passed over");
        }
    }

    private static FlowFormatException fault(Path where, String problem) {
        return new FlowFormatException(where.toString(), FlowFormatException.NO_ROW, problem);
    }
}
