package org.tallystick.terminal.order;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.tallystick.client.ExchangeCommands;
import org.tallystick.client.order.OrderBuilder;
import org.tallystick.client.trading.Tradable;
import org.tallystick.codecs.DecimalText;
import org.tallystick.codecs.EngineTime;
import org.tallystick.codecs.types.PegType;
import org.tallystick.codecs.types.SelfTradePrevention;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.TimeInForce;
import org.tallystick.codecs.types.TrailUnit;
import org.tallystick.terminal.console.Interval;
import org.tallystick.terminal.desk.Amounts;
import org.tallystick.terminal.desk.Wording;
import picocli.CommandLine.TypeConversionException;

/**
 * An order as one would say it: {@code buy 100 ABC at 10.05}, {@code sell 100 ABC at 11 or stop 9.50}. What is unclear is an
 * {@link IllegalArgumentException}, never a guess; whether clear terms go together is for the exchange to say.
 */
final class OrderPhrase {
    /** Side and quantity are null where the second order of a pair takes those of the first. */
    private record Leg(Side side, String quantity, Map<OrderTerm, String> terms) {}

    private static final String EXAMPLE = "as in 'buy 100 ABC at 10.05'";
    private static final String BASIS_POINTS = "bp";
    private static final List<OrderTerm> TYPES = List.of(
            OrderTerm.MARKET,
            OrderTerm.MARKET_TO_LIMIT,
            OrderTerm.TRAIL,
            OrderTerm.PEG,
            OrderTerm.WHEN,
            OrderTerm.WHEN_ABOVE,
            OrderTerm.WHEN_BELOW);
    private static final List<OrderTerm> TRIGGERS =
            List.of(OrderTerm.STOP, OrderTerm.WHEN, OrderTerm.WHEN_ABOVE, OrderTerm.WHEN_BELOW);
    private static final List<OrderTerm> TIMES = List.of(
            OrderTerm.DAY,
            OrderTerm.GTC,
            OrderTerm.IOC,
            OrderTerm.FOK,
            OrderTerm.AT_THE_OPENING,
            OrderTerm.AT_THE_CLOSE,
            OrderTerm.UNTIL);
    private static final List<OrderTerm> BRACKET =
            List.of(OrderTerm.TAKE_PROFIT, OrderTerm.STOP_LOSS, OrderTerm.STOP_LOSS_LIMIT);

    private final Deque<String> words;
    private final String symbol;
    private final Leg first;
    private Leg second;

    /** The options are terms of the first order. */
    OrderPhrase(List<String> said, Map<OrderTerm, String> options) {
        words = new ArrayDeque<>(said);
        first = sideAndQuantity();
        symbol = next("The symbol");
        options.forEach((term, value) -> put(first, term, value));
        readTerms(first);
        if (skip("or")) {
            boolean hasSide = isNext("buy") || isNext("sell");
            second = hasSide ? sideAndQuantity() : new Leg(null, null, new EnumMap<>(OrderTerm.class));
            skip(symbol);
            readTerms(second);
            require(words.isEmpty(), "A pair has two orders: say 'or' once");
            require(
                    among(first, BRACKET).isEmpty() && among(second, BRACKET).isEmpty(),
                    "An order is a pair or a bracket, not both");
        }
        require(
                among(first, BRACKET).isEmpty() || has(OrderTerm.TAKE_PROFIT) && has(OrderTerm.STOP_LOSS),
                "A bracket needs both take-profit and stop-loss");
    }

    String symbol() {
        return symbol;
    }

    boolean has(OrderTerm term) {
        return first.terms.containsKey(term);
    }

    /** How many orders it makes. */
    int orders() {
        return has(OrderTerm.TAKE_PROFIT) ? 3 : second == null ? 1 : 2;
    }

    /** Whether it asks to prevent self-trades within its account. */
    boolean needsNamedAccount() {
        return !first.terms.getOrDefault(OrderTerm.SELF_TRADE, "none").equalsIgnoreCase("none")
                && !has(OrderTerm.SELF_TRADE_GROUP);
    }

    private Leg sideAndQuantity() {
        Map<OrderTerm, String> terms = new EnumMap<>(OrderTerm.class);
        Side side = Wording.value(Side.class, "side", next("The side"));
        if (skip("short")) {
            terms.put(OrderTerm.SHORT, "");
        }
        String quantity = next("The quantity");
        require(isNumber(quantity), "'" + quantity + "' is no quantity: a number comes first, " + EXAMPLE);
        return new Leg(side, quantity, terms);
    }

    private void readTerms(Leg leg) {
        while (!words.isEmpty() && !isNext("or")) {
            String word = words.remove();
            if (word.startsWith("@") && word.length() > 1) {
                words.push(word.substring(1));
            }
            OrderTerm term = word.startsWith("@") ? OrderTerm.AT : OrderTerm.of(word);
            if (term == null) {
                String hint = isNumber(word)
                        ? "Did you mean 'at " + word + "'?"
                        : Wording.didYouMean(word, Wording.words(OrderTerm.class));
                throw new IllegalArgumentException(("'" + word + "' is no term of an order. " + hint).strip());
            }
            if (term == OrderTerm.AT && skip("market")) {
                term = OrderTerm.MARKET;
            } else if (term == OrderTerm.WHEN) {
                term = skip("above") ? OrderTerm.WHEN_ABOVE : skip("below") ? OrderTerm.WHEN_BELOW : term;
            }
            require(
                    term.label() == null || !words.isEmpty(),
                    "'" + word + "' needs a value: " + term + " " + term.label());
            put(leg, term, term.label() == null ? "" : words.remove());
        }
        for (List<OrderTerm> kind : List.of(TYPES, TRIGGERS, TIMES)) {
            List<OrderTerm> said = among(leg, kind);
            if (said.size() > 1) {
                throw new IllegalArgumentException(
                        "'" + said.get(0) + "' and '" + said.get(1) + "' do not go together");
            }
        }
        require(
                among(leg, List.of(OrderTerm.MARKET, OrderTerm.STOP, OrderTerm.AT))
                                .size()
                        < 3,
                "A stop runs at the market or at a limit, not both");
        require(
                leg.terms.containsKey(OrderTerm.AT)
                        || leg.terms.containsKey(OrderTerm.STOP)
                        || !among(leg, TYPES).isEmpty(),
                "At which price? Say 'at 10.05', or 'at market' for any price");
    }

    private static void put(Leg leg, OrderTerm term, String value) {
        require(leg.terms.put(term, value) == null, "'" + term + "' is said twice");
        if ("PRICE".equals(term.label()) || "QUANTITY".equals(term.label())) {
            Amounts.number(term.label().toLowerCase(Locale.ROOT), value);
        }
    }

    /** Fills a builder that has begun an order of the instrument. A length of time counts from the given engine time. */
    OrderBuilder writeTo(OrderBuilder order, Tradable instrument, long nowNs) {
        write(first, order, instrument, nowNs);
        if (second != null) {
            write(second, order.or(), instrument, nowNs);
        } else if (has(OrderTerm.TAKE_PROFIT)) {
            order.takeProfit(Amounts.price(instrument, first.terms.get(OrderTerm.TAKE_PROFIT)));
            order.stopLoss(Amounts.price(instrument, first.terms.get(OrderTerm.STOP_LOSS)));
            if (has(OrderTerm.STOP_LOSS_LIMIT)) {
                order.limit(Amounts.price(instrument, first.terms.get(OrderTerm.STOP_LOSS_LIMIT)));
            }
        }
        return order;
    }

    private static void write(Leg leg, OrderBuilder order, Tradable instrument, long nowNs) {
        if (leg.side == Side.BUY) {
            order.buy(Amounts.quantity(instrument, leg.quantity));
        } else if (leg.side == Side.SELL) {
            order.sell(Amounts.quantity(instrument, leg.quantity));
        }
        // First, since they would undo a time in force or a flag that was said.
        if (leg.terms.containsKey(OrderTerm.MIN_QTY)) {
            order.atLeast(Amounts.quantity(instrument, leg.terms.get(OrderTerm.MIN_QTY)));
        }
        if (leg.terms.containsKey(OrderTerm.SHORT)) {
            order.flags(ExchangeCommands.SHORT_SALE);
        }
        leg.terms.forEach((term, value) -> write(term, value, order, instrument, nowNs));
    }

    private static OrderBuilder write(
            OrderTerm term, String value, OrderBuilder order, Tradable instrument, long nowNs) {
        return switch (term) {
            case AT -> order.limit(Amounts.price(instrument, value));
            case MARKET -> order.market();
            case MARKET_TO_LIMIT -> order.marketToLimit();
            case STOP -> order.stop(Amounts.price(instrument, value));
            case TRAIL ->
                value.endsWith(BASIS_POINTS)
                        ? order.trailingStop(
                                Amounts.whole(
                                        "number of basis points",
                                        value.substring(0, value.length() - BASIS_POINTS.length()),
                                        9_999),
                                TrailUnit.BASIS_POINTS)
                        : order.trailingStop(ticks(instrument, value), TrailUnit.TICKS);
            case PEG -> order.pegged(Wording.value(PegType.class, "price to peg to", value));
            case WHEN -> order.when(Amounts.price(instrument, value));
            case WHEN_ABOVE -> order.whenAtOrAbove(Amounts.price(instrument, value));
            case WHEN_BELOW -> order.whenAtOrBelow(Amounts.price(instrument, value));
            case OFFSET -> order.offset(ticks(instrument, value));
            case DISPLAY -> order.display(Amounts.quantity(instrument, value));
            case POST_ONLY -> order.postOnly();
            case DAY, GTC, IOC, FOK, AT_THE_OPENING, AT_THE_CLOSE ->
                order.timeInForce(TimeInForce.valueOf(term.name()));
            case UNTIL -> order.goodTill(expiry(value, nowNs));
            case SELF_TRADE -> order.selfTrade(Wording.value(SelfTradePrevention.class, "self-trade mode", value));
            case SELF_TRADE_GROUP -> order.selfTradeGroup((int) Amounts.whole("group", value, Integer.MAX_VALUE));
            case ID -> order.text(value);
            case CL_ORD_ID -> order.id(Amounts.whole("client order id", value, Long.MAX_VALUE));
            case MIN_QTY, SHORT, TAKE_PROFIT, STOP_LOSS, STOP_LOSS_LIMIT -> order;
        };
    }

    private static long ticks(Tradable instrument, String distance) {
        String number = distance.replaceFirst("^\\+(?=\\d)", "");
        boolean isPrice = number.contains(".");
        long value = DecimalText.parse(number, isPrice ? instrument.priceDecimals() : 0);
        long unit = isPrice ? instrument.tickSize() : 1;
        require(
                DecimalText.isNumber(value) && value % unit == 0,
                "'" + distance + "' is no distance: expected a number of ticks, or a multiple of the tick "
                        + instrument.priceText(instrument.tickSize()));
        return value / unit;
    }

    private static long expiry(String text, long nowNs) {
        if (text.contains("-") || text.contains(":")) {
            return EngineTime.parse(text);
        }
        try {
            long timeNs = Math.addExact(nowNs, new Interval().convert(text).toNanos());
            return timeNs - timeNs % TimeUnit.MILLISECONDS.toNanos(1);
        } catch (ArithmeticException e) {
            throw new IllegalArgumentException("'" + text + "' is too long: say gtc", e);
        } catch (TypeConversionException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    private static List<OrderTerm> among(Leg leg, List<OrderTerm> kind) {
        return kind.stream().filter(leg.terms::containsKey).toList();
    }

    private static boolean isNumber(String word) {
        return DecimalText.parse(word, 0) != DecimalText.NOT_A_NUMBER;
    }

    private boolean isNext(String word) {
        return word.equalsIgnoreCase(words.peek());
    }

    private boolean skip(String word) {
        return isNext(word) && words.remove() != null;
    }

    private String next(String what) {
        require(!words.isEmpty(), what + " is missing: say it " + EXAMPLE);
        return words.remove();
    }

    private static void require(boolean condition, String problem) {
        if (!condition) {
            throw new IllegalArgumentException(problem);
        }
    }
}
