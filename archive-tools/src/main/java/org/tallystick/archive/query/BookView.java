package org.tallystick.archive.query;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.agrona.collections.IntArrayList;
import org.tallystick.archive.replay.TermsText;
import org.tallystick.archive.source.Text;
import org.tallystick.codecs.PriceProtection;
import org.tallystick.codecs.schema.Name;
import org.tallystick.codecs.schema.Names;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.Standing;
import org.tallystick.engine.ExchangeEngine;
import org.tallystick.engine.book.Orders;
import org.tallystick.engine.book.Term;
import org.tallystick.engine.market.Instrument;
import org.tallystick.engine.request.NewOrder;

/** The book of an instrument in an engine, with both sides from the best price on. */
final class BookView {
    private static final int MOST_UNCROSS_PRICES = 6;

    static final class Level {
        /** In the instrument's smallest unit. */
        final long price;

        /** Displayed in all, which may be more than 64 bits hold. */
        BigInteger quantity = BigInteger.ZERO;

        private BigInteger open = BigInteger.ZERO;
        private final IntArrayList orders = new IntArrayList();

        Level(long price) {
            this.price = price;
        }

        int count() {
            return orders.size();
        }
    }

    final List<Level> bids = new ArrayList<>();
    final List<Level> asks = new ArrayList<>();
    /** Whether any order is of a kind that may not trade its whole quantity in an auction. */
    boolean mayHaveDropouts;

    private final IntArrayList outside = new IntArrayList();
    private final long currentPrice;
    private final TermsText terms;
    private final Orders orders;
    private final Names names;
    private final Name instrument;

    BookView(ExchangeEngine engine, Instrument of, Names names, TermsText terms) {
        this.terms = terms;
        this.currentPrice = of.currentPrice();
        this.orders = engine.orders();
        this.names = names;
        this.instrument = names.instrument(of.id());
        engine.venue().exchange().forEachOrder(of, this::add);
    }

    private void add(int order) {
        mayHaveDropouts |= orders.terms().has(order, Term.OCO_ORDER_ID)
                || orders.terms().has(order, Term.BRACKET_ORDER_ID)
                || (orders.flags(order) & NewOrder.REDUCE_ONLY) != 0
                || orders.terms().standing(order) == Standing.IN_AUCTION;
        if (orders.terms().standing(order) != Standing.ACTIVE) {
            outside.addInt(order);
            return;
        }
        List<Level> levels = orders.side(order) == Side.BUY ? bids : asks;
        Level last = levels.isEmpty() ? null : levels.get(levels.size() - 1);
        if (last == null || last.price != orders.price(order)) {
            last = new Level(orders.price(order));
            levels.add(last);
        }
        last.orders.addInt(order);
        last.open = last.open.add(BigInteger.valueOf(orders.leavesQty(order)));
        last.quantity = last.quantity.add(BigInteger.valueOf(orders.terms().displayedQty(order)));
    }

    String price(long price) {
        return instrument.price(price);
    }

    String quantity(BigInteger quantity) {
        return new BigDecimal(quantity, instrument.qtyDecimals()).toPlainString();
    }

    /** All live orders: bids from the best price down, asks from the best up, each level by priority; then the others. */
    Stream<RestingOrder> all() {
        return Stream.concat(
                Stream.concat(bids.stream(), asks.stream())
                        .flatMap(level -> StreamSupport.stream(queue(level).spliterator(), false)),
                outside());
    }

    /** Orders that sleep, are parked or held, or wait for an auction. */
    Stream<RestingOrder> outside() {
        return outside.intStream().mapToObj(order -> order(order, 0, BigInteger.ZERO));
    }

    int outsideCount() {
        return outside.size();
    }

    /** The orders of a level by priority, each made when it is asked for: there may be millions. */
    Iterable<RestingOrder> queue(Level level) {
        return () -> new Iterator<>() {
            private int next;
            private BigInteger ahead = BigInteger.ZERO;

            @Override
            public boolean hasNext() {
                return next < level.count();
            }

            @Override
            public RestingOrder next() {
                int order = level.orders.getInt(next++);
                RestingOrder shown = order(order, next, ahead);
                ahead = ahead.add(BigInteger.valueOf(orders.terms().displayedQty(order)));
                return shown;
            }
        };
    }

    private RestingOrder order(int order, int place, BigInteger ahead) {
        return new RestingOrder(
                orders.orderId(order),
                orders.clOrdId(order),
                instrument.text(),
                orders.side(order),
                orders.price(order) == Orders.NO_PRICE ? null : instrument.price(orders.price(order)),
                instrument.quantity(orders.leavesQty(order)),
                instrument.quantity(orders.cumQty(order)),
                orders.ordType(order),
                orders.timeInForce(order),
                orders.accountId(order),
                names.ownedAccount(orders.accountId(order)),
                orders.sessionId(order),
                names.sessionName(orders.sessionId(order)),
                place,
                quantity(ahead),
                instrument.quantity(place == 0 ? 0 : orders.terms().displayedQty(order)),
                orders.terms().standing(order),
                terms.of(order).strip());
    }

    /**
     * What an uncross would trade where both sides meet: the largest volume first, then the least surplus.
     *
     * @param protection its collar limits market orders; may be null
     * @param chosen     the auction price, under rules that always try the current price too; otherwise null
     */
    List<String> uncrossPrices(PriceProtection protection, Long chosen) {
        record Uncross(long price, BigInteger volume, BigInteger surplus) {}

        BigInteger marketBuys = atMarket(Side.BUY);
        BigInteger marketSells = atMarket(Side.SELL);
        Stream<Long> limits = Stream.concat(bids.stream(), asks.stream()).map(level -> level.price);
        return Stream.concat(
                        Stream.concat(limits, Stream.ofNullable(chosen)),
                        (chosen != null || marketBuys.min(marketSells).signum() > 0)
                                        && currentPrice != Instrument.NO_PRICE
                                ? Stream.of(currentPrice)
                                : Stream.empty())
                .distinct()
                .map(price -> {
                    BigInteger buys = sum(bids.stream().filter(level -> level.price >= price))
                            .add(isInCollar(protection, true, price) ? marketBuys : BigInteger.ZERO);
                    BigInteger sells = sum(asks.stream().filter(level -> level.price <= price))
                            .add(isInCollar(protection, false, price) ? marketSells : BigInteger.ZERO);
                    return new Uncross(price, buys.min(sells), buys.subtract(sells));
                })
                .filter(each -> each.volume.signum() > 0)
                .sorted(Comparator.comparing(Uncross::volume)
                        .reversed()
                        .thenComparing(each -> each.surplus.abs())
                        .thenComparing(Uncross::price))
                .limit(MOST_UNCROSS_PRICES)
                .map(each -> Text.of(
                        "at %s %s would trade, %s more to %s",
                        price(each.price),
                        quantity(each.volume),
                        quantity(each.surplus.abs()),
                        each.surplus.signum() < 0 ? "sell" : "buy"))
                .toList();
    }

    private static boolean isInCollar(PriceProtection protection, boolean isBuy, long price) {
        return protection == null || protection.isInCollar(isBuy, price);
    }

    private static BigInteger sum(Stream<Level> levels) {
        return levels.map(level -> level.open).reduce(BigInteger.ZERO, BigInteger::add);
    }

    private BigInteger atMarket(Side side) {
        return outside.intStream()
                .filter(order -> orders.side(order) == side && orders.terms().standing(order) == Standing.IN_AUCTION)
                .mapToObj(order -> BigInteger.valueOf(orders.leavesQty(order)))
                .reduce(BigInteger.ZERO, BigInteger::add);
    }
}
