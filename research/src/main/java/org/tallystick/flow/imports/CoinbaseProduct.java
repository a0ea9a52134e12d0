package org.tallystick.flow.imports;

import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.LongSupplier;
import org.agrona.collections.LongHashSet;
import org.agrona.collections.Object2LongHashMap;
import org.tallystick.codecs.types.Side;
import org.tallystick.flow.FlowFormatException;
import org.tallystick.flow.InstrumentSpec;
import org.tallystick.flow.imports.CoinbaseMessage.Field;
import org.tallystick.flow.imports.CoinbaseMessage.Resting;
import org.tallystick.flow.imports.crypto.StreamRepairs;
import org.tallystick.flow.imports.internal.SideFile;

/** The orders of one product of Coinbase Exchange, and what its messages do to them. */
final class CoinbaseProduct {
    private static final long NO_ORDER = 0;
    private static final int NOT_DEFINED = -1;

    final String symbol;
    final boolean isWanted;
    final StreamRepairs<CoinbaseMessage> repairs = new StreamRepairs<>();

    /** That of the last message, or of the book at the beginning. */
    long sequence = CoinbaseMessage.NO_SEQUENCE;

    /** Whether messages were lost since the last book, so that orders may have ended unseen. */
    boolean hasGap;

    private final ImportedMarket market;
    private final LongSupplier numbers;
    /** Numbers of the orders in its book, which are their ids in the flow. */
    private final Object2LongHashMap<UUID> orders = new Object2LongHashMap<>(NO_ORDER);

    private int priceDecimals;
    private int sizeDecimals;
    /** Index of its instrument, from its first order on. */
    private int instrument = NOT_DEFINED;

    /** Null unless the last book came from the orderbook file. */
    private CoinbaseBookCheck check;

    /** Orders up to this number were in the last book. */
    private long lastListed;

    private record Listed(UUID id, Side side, long price, long size) {}

    CoinbaseProduct(String symbol, boolean isWanted, ImportedMarket market, LongSupplier numbers) {
        this.symbol = symbol;
        this.isWanted = isWanted;
        this.market = market;
        this.numbers = numbers;
        need(market.terms().priceDecimals(symbol), market.terms().qtyDecimals(symbol));
    }

    /** Widens the scale to fit the decimals of a message or a book. */
    void needDecimalsOf(CoinbaseMessage message) throws FlowFormatException {
        need(message.decimals(Field.PRICE), message.decimals(Field.SIZE));
        need(message.decimals(Field.NEW_PRICE), message.decimals(Field.REMAINING_SIZE));
        need(0, Math.max(message.decimals(Field.OLD_SIZE), message.decimals(Field.NEW_SIZE)));
        for (Resting order : message.book) {
            need(message.decimals("price", order.price()), message.decimals("size", order.size()));
        }
    }

    private void need(int decimalsOfPrice, int decimalsOfSize) {
        priceDecimals = Math.max(priceDecimals, decimalsOfPrice);
        sizeDecimals = Math.max(sizeDecimals, decimalsOfSize);
    }

    boolean hasBegun() {
        return instrument != NOT_DEFINED;
    }

    /** Makes the orders those of a book. An order keeps its place in the queue if the book allows that. */
    void become(CoinbaseMessage book) throws FlowFormatException {
        List<Listed> missing = new ArrayList<>();
        LongHashSet staying = new LongHashSet();
        LongHashSet levelsWithMissing = new LongHashSet();
        for (Resting text : book.book) {
            Listed listed = new Listed(
                    book.id("order id", text.id()),
                    text.side(),
                    book.number("price", text.price(), priceDecimals),
                    book.number("size", text.size(), sizeDecimals));
            long order = orders.getValue(listed.id);
            long level = listed.side == Side.BUY ? listed.price : -listed.price;
            // Nothing can be put in front of an order, so those behind a missing one are entered again too.
            if (isAsListed(order, listed) && !levelsWithMissing.contains(level)) {
                staying.add(order);
                market.modify(instrument, order, listed.side, listed.price, listed.size);
            } else {
                levelsWithMissing.add(level);
                missing.add(listed);
            }
        }
        orders.values().stream()
                .filter(order -> !staying.contains(order))
                .sorted()
                .forEach(order -> market.cancel(instrument, order));
        new ArrayList<>(orders.keySet()).forEach(id -> forgetIfEnded(id, orders.getValue(id)));
        hasGap = false;
        missing.forEach(listed -> add(listed.id, listed.side, listed.price, listed.size));
    }

    /** Checks the following messages against a book of the orderbook file, which {@link #become} has just taken. */
    void beginCheck(SideFile file, long row) {
        check = new CoinbaseBookCheck(file, row, priceDecimals, sizeDecimals);
        lastListed = orders.values().stream().mapToLong(Long::longValue).max().orElse(NO_ORDER);
    }

    void endCheck() {
        if (check != null) {
            check.finish();
            check = null;
        }
    }

    private void compare(CoinbaseMessage message, long order) {
        if (check != null && !hasGap && order <= lastListed) {
            check.compare(message, book().price(order), book().qty(order));
        }
    }

    private boolean isAsListed(long order, Listed listed) {
        return order != NO_ORDER
                && book().side(order) == listed.side
                && book().price(order) == listed.price
                && book().qty(order) >= listed.size
                && listed.size > 0;
    }

    Outcome apply(CoinbaseMessage message) throws FlowFormatException {
        return switch (message.type()) {
            case OPEN ->
                add(
                        message.id(Field.ORDER_ID),
                        message.side(),
                        message.number(Field.PRICE, priceDecimals),
                        size(message, message.has(Field.REMAINING_SIZE) ? Field.REMAINING_SIZE : Field.SIZE));
            case MATCH -> match(message);
            case CHANGE -> change(message);
            case DONE -> done(message);
            default -> Outcome.NO_EFFECT;
        };
    }

    private Outcome add(UUID id, Side side, long price, long size) {
        if (orders.containsKey(id)) {
            return Outcome.ID_IN_USE;
        }
        if (size <= 0 || price <= 0) {
            return size <= 0 ? Outcome.NO_QUANTITY : Outcome.NO_PRICE;
        }
        cancelStale(side, price);
        long order = numbers.getAsLong();
        orders.put(id, order);
        return market.add(instrument(), order, side, price, size);
    }

    /** An order that rests did not trade, so those that it crosses have ended in a gap. */
    private void cancelStale(Side side, long price) {
        if (hasGap && price > 0) {
            market.cancelCrossed(instrument(), side, price);
        }
    }

    private int instrument() {
        if (instrument == NOT_DEFINED) {
            instrument = market.define(InstrumentSpec.of(symbol, priceDecimals, 1, sizeDecimals, 1));
        }
        return instrument;
    }

    private RecordedBook book() {
        return market.book(instrument());
    }

    private Outcome match(CoinbaseMessage message) throws FlowFormatException {
        UUID maker = message.id(Field.MAKER_ORDER_ID);
        long order = orders.getValue(maker);
        compare(message, order);
        Outcome outcome = market.execute(
                instrument(), order, message.number(Field.PRICE, priceDecimals), size(message, Field.SIZE));
        forgetIfEnded(maker, order);
        return outcome;
    }

    /**
     * Sizes before and after a change by the trader include what was executed, those after self-trade prevention do not;
     * the difference to what the book has says which it is. A change of an order that is not in the book is one of an
     * order that is still being matched.
     */
    private Outcome change(CoinbaseMessage message) throws FlowFormatException {
        UUID id = message.id(Field.ORDER_ID);
        long order = orders.getValue(id);
        long qty = order == NO_ORDER ? 0 : book().qty(order);
        if (qty == 0) {
            return Outcome.UNKNOWN_ORDER;
        }
        long size = size(message, message.has(Field.NEW_SIZE) ? Field.NEW_SIZE : Field.SIZE);
        long executed = message.has(Field.OLD_SIZE) ? Math.max(0, size(message, Field.OLD_SIZE) - qty) : 0;
        Field field = message.has(Field.NEW_PRICE) ? Field.NEW_PRICE : Field.PRICE;
        long price = message.has(field) ? message.number(field, priceDecimals) : book().price(order);
        Side side = book().side(order);
        Outcome outcome;
        if (size <= executed) {
            outcome = market.cancel(instrument, order);
        } else {
            cancelStale(side, price);
            outcome = market.modify(instrument, order, side, Importer.aboveZero(price), size - executed);
        }
        forgetIfEnded(id, order);
        return outcome;
    }

    /** An order that was executed has left the book before, or was never in it. */
    private Outcome done(CoinbaseMessage message) throws FlowFormatException {
        UUID id = message.id(Field.ORDER_ID);
        long order = orders.getValue(id);
        if (order == NO_ORDER) {
            return "canceled".equals(message.text(Field.REASON)) ? Outcome.UNKNOWN_ORDER : Outcome.NO_EFFECT;
        }
        compare(message, order);
        Outcome outcome = market.cancel(instrument, order);
        forgetIfEnded(id, order);
        return outcome;
    }

    private void forgetIfEnded(UUID id, long order) {
        if (order != NO_ORDER && book().qty(order) == 0) {
            orders.removeKey(id);
        }
    }

    private long size(CoinbaseMessage message, Field field) throws FlowFormatException {
        return message.number(field, sizeDecimals);
    }
}
