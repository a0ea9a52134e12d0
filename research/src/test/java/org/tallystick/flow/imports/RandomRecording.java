package org.tallystick.flow.imports;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.UUID;
import java.util.stream.Collectors;

/** A random market of continuous trading, as several venues would record it. Prices are in cents. */
final class RandomRecording {
    private static final int STEPS = 600;

    final Tables shenzhen = new Tables(
            "ApplSeqNum,SecurityID,TransactTime,Price,OrderQty,OrdType,Side",
            "ApplSeqNum,SecurityID,TransactTime,LastPx,LastQty,ExecType,BidApplSeqNum,OfferApplSeqNum");
    final Tables shanghai = new Tables(
            "BizIndex,SecurityID,OrderTime,OrderPrice,Balance,OrdType,OrderNo,OrderBSFlag",
            "BizIndex,SecurityID,TradeTime,TradePrice,TradeQty,TradeBuyNo,TradeSellNo,TradeBSFlag");
    final Tables wind =
            new Tables("交易所委托号,万得代码,自然日,委托价格,委托数量,时间,委托类型,委托代码", "成交编号,万得代码,自然日,成交价格,成交数量,时间,成交代码,叫买序号,叫卖序号,BS标志");

    /** Coinbase's messages. The index of each is its sequence, less the first one. */
    final List<String> log = new ArrayList<>();

    /** Coinbase's book after each step. */
    final List<Book> books = new ArrayList<>();

    private final List<Order> resting = new ArrayList<>();
    private final long firstNumber;
    private long number;
    private long clock = 100_000_000;

    /** The rows of two tables. Both have the symbol, day, price and size in the columns 1 to 4. */
    record Tables(String orderHeader, String tradeHeader, List<String> orders, List<String> trades) {
        Tables(String orderHeader, String tradeHeader) {
            this(orderHeader, tradeHeader, new ArrayList<>(), new ArrayList<>());
        }
    }

    /** A book of Coinbase, which includes this many messages. */
    record Book(long sequence, int messages, List<Order> orders) {
        String json(int priceFactor, int sizeFactor) {
            return "{\"sequence\":" + sequence + ",\"bids\":" + side(true, priceFactor, sizeFactor) + ",\"asks\":"
                    + side(false, priceFactor, sizeFactor) + "}";
        }

        private String side(boolean isBuy, int priceFactor, int sizeFactor) {
            return orders.stream()
                    .filter(order -> order.isBuy == isBuy)
                    .map(order -> "[\"" + decimal(order.price * priceFactor) + "\",\"" + order.size * sizeFactor
                            + "\",\"" + new UUID(order.price, order.id) + "\"]")
                    .collect(Collectors.joining(",", "[", "]"));
        }
    }

    record Order(long id, boolean isBuy, int price, int size) {
        Order less(int traded) {
            return new Order(id, isBuy, price, size - traded);
        }

        String letter() {
            return isBuy ? "B" : "S";
        }
    }

    RandomRecording(Random random, int price, long firstNumber) {
        this.firstNumber = firstNumber;
        this.number = firstNumber;
        for (int step = 0; step < STEPS; step++) {
            clock += 10;
            if (resting.size() > 10 && random.nextInt(4) == 0) {
                cancel(resting.remove(random.nextInt(resting.size())));
            } else {
                boolean isBuy = random.nextBoolean();
                int limit = price + (isBuy ? 1 : -1) * (2 - random.nextInt(7));
                enter(new Order(++number, isBuy, limit, 100 * (1 + random.nextInt(9))));
            }
            books.add(new Book(firstNumber + log.size() - 1, log.size(), List.copyOf(resting)));
        }
    }

    private void enter(Order order) {
        shenzhen.orders.add(row(order.id, "000001", order.price, order.size) + "2," + (order.isBuy ? 1 : 2));
        Order rest = order;
        for (Order maker = best(rest); maker != null; maker = best(rest)) {
            int size = Math.min(maker.size, rest.size);
            String ids = order.isBuy ? order.id + "," + maker.id : maker.id + "," + order.id;
            number++;
            shenzhen.trades.add(row(number, "000001", maker.price, size) + "F," + ids);
            shanghai.trades.add(row(number, "600000", maker.price, size) + ids + "," + order.letter());
            wind.trades.add(windRow(number, maker.price, size) + "0," + ids + "," + order.letter());
            message("match", "maker_order_id", maker, "size", size);
            resting.set(resting.indexOf(maker), maker.less(size));
            resting.removeIf(each -> each.size == 0);
            rest = rest.less(size);
        }
        if (rest.size > 0) {
            resting.add(rest);
            inShanghai("A,", rest);
            message("open", "order_id", rest, "remaining_size", rest.size);
        }
    }

    private Order best(Order taker) {
        int sign = taker.isBuy ? 1 : -1;
        return resting.stream()
                .filter(maker -> taker.size > 0 && maker.isBuy != taker.isBuy)
                .filter(maker -> sign * maker.price <= sign * taker.price)
                .min(Comparator.comparingInt(maker -> sign * maker.price))
                .orElse(null);
    }

    private void cancel(Order order) {
        shenzhen.trades.add(
                row(++number, "000001", 0, order.size) + "4," + (order.isBuy ? order.id + ",0" : "0," + order.id));
        inShanghai("D,", order);
        message("done", "order_id", order, "remaining_size", order.size);
    }

    private void inShanghai(String type, Order order) {
        shanghai.orders.add(row(++number, "600000", order.price, order.size) + type + order.id + "," + order.letter());
        wind.orders.add(windRow(order.id, order.price, order.size) + type + order.letter());
    }

    private String row(long index, String symbol, int price, int size) {
        return index + "," + symbol + ",20240102" + clock + "," + decimal(price) + "," + size + ",";
    }

    private String windRow(long index, int price, int size) {
        return index + ",600000.SH,20240102," + price * 100 + "," + size + "," + clock + ",";
    }

    private void message(String type, String idKey, Order order, String sizeKey, int size) {
        log.add(String.format(
                        Locale.ROOT,
                        "{'type':'%s','product_id':'BTC-USD','sequence':%d,'time':'2024-01-02T10:00:00Z','%s':'%s',"
                                + "'side':'%s','price':'%s','%s':'%d'}",
                        type,
                        firstNumber + log.size(),
                        idKey,
                        new UUID(order.price, order.id),
                        order.isBuy ? "buy" : "sell",
                        decimal(order.price),
                        sizeKey,
                        size)
                .replace('\'', '"'));
    }

    private static String decimal(int cents) {
        return String.format(Locale.ROOT, "%d.%02d", cents / 100, cents % 100);
    }
}
