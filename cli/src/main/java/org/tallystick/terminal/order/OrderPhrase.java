package org.tallystick.terminal.order;

import static org.tallystick.terminal.desk.Wording.require;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.tallystick.base.Phrases;
import org.tallystick.client.ExchangeCommands;
import org.tallystick.client.order.OrderBuilder;
import org.tallystick.client.trading.Tradable;
import org.tallystick.codecs.DecimalText;
import org.tallystick.codecs.EngineTime;
import org.tallystick.codecs.schema.FieldDefinition;
import org.tallystick.codecs.types.PegType;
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
    private record Leg(Side side, String quantity, Map<String, String> terms) {}

    private static final String EXAMPLE = "as in 'buy 100 ABC at 10.05'";
    private static final String BASIS_POINTS = "bp";
    private static final String AT = "at";
    private static final String MARKET = "market";
    private static final String STOP = "stop";
    private static final String SHORT = "short";
    private static final String MIN_QTY = "min-qty";
    private static final String TAKE_PROFIT = "take-profit";
    private static final String STOP_LOSS = "stop-loss";
    private static final String STOP_LOSS_LIMIT = "stop-loss-limit";
    private static final String STOP_LOSS_TRAIL = "stop-loss-trail";
    private static final String LINK = "link";
    private static final String REDUCE_ONLY = "reduce-only";
    private static final String REDUCE_ONLY_LEGS = "reduce-only-legs";
    private static final String DAY_LEGS = "day-legs";
    private static final String OPENING_LEGS = "opening-legs";
    private static final String MMP = "mmp";
    private static final String KEEP = "keep-on-disconnect";
    private static final String ON_MARK = "on-mark";
    private static final List<String> TYPES =
            List.of(MARKET, "market-to-limit", "trail", "peg", "when", "when-above", "when-below");
    private static final List<String> TRIGGERS = List.of(STOP, "when", "when-above", "when-below");
    private static final List<String> TIMES =
            List.of("day", "gtc", "ioc", "fok", "at-the-opening", "at-the-close", "until");
    private static final List<String> BRACKET =
            List.of(TAKE_PROFIT, STOP_LOSS, STOP_LOSS_LIMIT, STOP_LOSS_TRAIL, REDUCE_ONLY_LEGS, DAY_LEGS, OPENING_LEGS);

    private final Deque<String> words;
    private final String symbol;
    private final Leg first;
    private Leg second;

    /** The options are terms of the first order. */
    OrderPhrase(List<String> said, Map<String, String> options) {
        words = new ArrayDeque<>(said);
        first = sideAndQuantity();
        symbol = next("The symbol");
        options.forEach((term, value) -> put(first, OrderTerm.of(term), value));
        readTerms(first);
        if (skip("or")) {
            boolean hasSide = isNext("buy") || isNext("sell");
            second = hasSide ? sideAndQuantity() : new Leg(null, null, OrderTerm.newMap());
            skip(symbol);
            readTerms(second);
            require(words.isEmpty(), "A pair has two orders: say 'or' once");
            require(
                    among(first, BRACKET).isEmpty() && among(second, BRACKET).isEmpty(),
                    "An order is a pair or a bracket, not both");
            // The first order chooses the link, wherever it is said.
            String link = second.terms.remove(LINK);
            if (link != null) {
                put(first, OrderTerm.of(LINK), link);
            }
        }
        among(first, List.of(REDUCE_ONLY_LEGS, DAY_LEGS, OPENING_LEGS))
                .forEach(term -> require(isBracket(), "'" + term + "' needs 'take-profit' or 'stop-loss'"));
        require(
                !has(REDUCE_ONLY_LEGS) || !has(OPENING_LEGS),
                "'reduce-only-legs' and 'opening-legs' cannot be combined");
        require(
                !isBracket() || !has(REDUCE_ONLY) || has(OPENING_LEGS) || has(REDUCE_ONLY_LEGS),
                "The legs of a reduce-only entry would open the position again. Say 'opening-legs' if you want that."
                        + " The legs of any other entry are reduce-only by themselves");
        require(!has(STOP_LOSS_LIMIT) || has(STOP_LOSS), "'stop-loss-limit' needs 'stop-loss'");
        require(
                !has(STOP_LOSS_LIMIT) || !has(STOP_LOSS_TRAIL),
                "'stop-loss-limit' and 'stop-loss-trail' cannot be combined");
        require(!has(LINK) || orders() > 1, "'link' needs a pair or a bracket: say 'or', 'take-profit' or 'stop-loss'");
        require(
                !isBracketOfVersion3() || !"one-cancels-other".equals(Phrases.word(first.terms.getOrDefault(LINK, ""))),
                "'link one-cancels-other' needs both take-profit and stop-loss, and a stop that does not trail");
    }

    private boolean isBracket() {
        return has(TAKE_PROFIT) || hasStopLeg();
    }

    /** Makes both orders of a pair reduce-only. */
    OrderPhrase allReduceOnly() {
        Stream.of(first, second).filter(Objects::nonNull).forEach(leg -> leg.terms.put(REDUCE_ONLY, ""));
        return this;
    }

    private boolean hasStopLeg() {
        return has(STOP_LOSS) || has(STOP_LOSS_TRAIL);
    }

    /** Whether it is a bracket with one leg or a trailing stop, which the link of version 2 does not allow. */
    private boolean isBracketOfVersion3() {
        return has(TAKE_PROFIT) != hasStopLeg() || has(STOP_LOSS_TRAIL);
    }

    String symbol() {
        return symbol;
    }

    Side side() {
        return first.side;
    }

    String quantity() {
        return first.quantity;
    }

    /** The limit of the first order, or null. */
    String limit() {
        return first.terms.get(AT);
    }

    /** Whether the first order is a market order that trades at once. */
    boolean isMarket() {
        return has(MARKET) && trigger() == null && !has("at-the-opening") && !has("at-the-close");
    }

    /** The price that the first order waits for, or null. */
    String trigger() {
        return among(first, TRIGGERS).stream().map(first.terms::get).findFirst().orElse(null);
    }

    boolean isReduceOnly() {
        return has(REDUCE_ONLY);
    }

    /**
     * The terms that make an order of these words and options close a position. Without a price it is a market order. With
     * only a limit it is immediate or cancel, unless it has a time in force or is for an auction.
     */
    static List<String> closingTerms(List<String> words, Map<String, String> options, boolean joinsAuction) {
        Set<String> said = new HashSet<>(options.keySet());
        words.stream()
                .map(word -> OrderTerm.of(word.startsWith("@") ? AT : word))
                .filter(Objects::nonNull)
                .forEach(term -> said.add(term.toString()));
        List<String> terms = new ArrayList<>(said.contains(REDUCE_ONLY) ? List.of() : List.of(REDUCE_ONLY));
        if (Stream.of(TYPES, TRIGGERS).flatMap(List::stream).noneMatch(said::contains)) {
            if (!said.contains(AT)) {
                terms.add(MARKET);
            } else if (!joinsAuction && TIMES.stream().noneMatch(said::contains)) {
                terms.add("ioc");
            }
        }
        return terms;
    }

    private boolean has(String term) {
        return first.terms.containsKey(term);
    }

    /** How many orders it makes. */
    int orders() {
        return 1 + (second == null ? 0 : 1) + (has(TAKE_PROFIT) ? 1 : 0) + (hasStopLeg() ? 1 : 0);
    }

    /** Whether it asks to prevent self-trades within its account. */
    boolean needsNamedAccount() {
        return !first.terms.getOrDefault("self-trade", "none").equalsIgnoreCase("none") && !has("self-trade-group");
    }

    private Leg sideAndQuantity() {
        Map<String, String> terms = OrderTerm.newMap();
        Side side = Wording.value(Side.class, "side", next("The side"));
        if (skip(SHORT)) {
            terms.put(SHORT, "");
        }
        String quantity = next("The quantity");
        require(isNumber(quantity), "'" + quantity + "' is not a quantity: a number comes first, " + EXAMPLE);
        return new Leg(side, quantity, terms);
    }

    private void readTerms(Leg leg) {
        while (!words.isEmpty() && !isNext("or")) {
            String word = words.remove();
            if (word.startsWith("@") && word.length() > 1) {
                words.push(word.substring(1));
            }
            OrderTerm term = OrderTerm.of(word.startsWith("@") ? AT : word);
            if (term == null) {
                String hint = isNumber(word)
                        ? "Did you mean 'at " + word + "'?"
                        : Wording.didYouMean(word, OrderTerm.words());
                throw new IllegalArgumentException(("'" + word + "' is not an order attribute. " + hint).strip());
            }
            if (AT.equals(term.toString()) && skip(MARKET)) {
                term = OrderTerm.of(MARKET);
            } else if ("when".equals(term.toString())) {
                term = skip("above") ? OrderTerm.of("when-above") : skip("below") ? OrderTerm.of("when-below") : term;
            }
            require(
                    term.label() == null || !words.isEmpty(),
                    "'" + word + "' needs a value: " + term + " " + term.label());
            put(leg, term, term.label() == null ? "" : words.remove());
        }
        for (List<String> kind : List.of(TYPES, TRIGGERS, TIMES)) {
            List<String> said = among(leg, kind);
            if (said.size() > 1) {
                throw new IllegalArgumentException(
                        "'" + said.get(0) + "' and '" + said.get(1) + "' cannot be combined");
            }
        }
        require(
                !leg.terms.containsKey(ON_MARK)
                        || !among(leg, List.of(STOP, STOP_LOSS)).isEmpty()
                                && among(leg, List.of("trail", STOP_LOSS_TRAIL)).isEmpty(),
                "'on-mark' needs a 'stop' or a 'stop-loss' that does not trail. In a pair, say it with the stop");
        require(among(leg, List.of(MARKET, STOP, AT)).size() < 3, "A stop runs at the market or at a limit, not both");
        require(
                leg.terms.containsKey(AT)
                        || leg.terms.containsKey(STOP)
                        || !among(leg, TYPES).isEmpty(),
                "At which price? Say 'at 10.05', or 'at market' for any price");
    }

    private static void put(Leg leg, OrderTerm term, String value) {
        require(leg.terms.put(term.toString(), value) == null, "'" + term + "' is given twice");
        if ("PRICE".equals(term.label()) || "QUANTITY".equals(term.label())) {
            Amounts.number(term.label().toLowerCase(Locale.ROOT), value);
        }
    }

    /** Fills a builder that has begun an order of the instrument. A length of time counts from the given engine time. */
    OrderBuilder writeTo(OrderBuilder order, Tradable instrument, long nowNs) {
        write(first, order, instrument, nowNs);
        if (second != null) {
            write(second, order.or(), instrument, nowNs);
        }
        if (has(TAKE_PROFIT)) {
            writeLegTerms(order.takeProfit(Amounts.price(instrument, first.terms.get(TAKE_PROFIT))));
        }
        if (has(STOP_LOSS_TRAIL)) {
            String distance = first.terms.get(STOP_LOSS_TRAIL);
            order.trailingStopLoss(trailOffset(instrument, distance), trailUnit(distance));
            if (has(STOP_LOSS)) {
                order.stop(Amounts.price(instrument, first.terms.get(STOP_LOSS)));
            }
        } else if (has(STOP_LOSS)) {
            order.stopLoss(Amounts.price(instrument, first.terms.get(STOP_LOSS)));
        }
        if (hasStopLeg()) {
            writeLegTerms(has(ON_MARK) ? order.onMark() : order);
        }
        if (has(STOP_LOSS_LIMIT)) {
            order.limit(Amounts.price(instrument, first.terms.get(STOP_LOSS_LIMIT)));
        }
        return order;
    }

    private void writeLegTerms(OrderBuilder leg) {
        if (has(REDUCE_ONLY_LEGS) || has(OPENING_LEGS)) {
            leg.reduceOnly(has(REDUCE_ONLY_LEGS));
        }
        if (has(DAY_LEGS)) {
            leg.timeInForce(TimeInForce.DAY);
        }
        if (has(KEEP)) {
            leg.keepOnDisconnect();
        }
    }

    private static TrailUnit trailUnit(String distance) {
        return distance.endsWith(BASIS_POINTS) ? TrailUnit.BASIS_POINTS : TrailUnit.TICKS;
    }

    private static long trailOffset(Tradable instrument, String distance) {
        return trailUnit(distance) == TrailUnit.TICKS
                ? ticks(instrument, distance)
                : Amounts.whole(
                        "number of basis points",
                        distance.substring(0, distance.length() - BASIS_POINTS.length()),
                        9_999);
    }

    private static void write(Leg leg, OrderBuilder order, Tradable instrument, long nowNs) {
        if (leg.side == Side.BUY) {
            order.buy(Amounts.quantity(instrument, leg.quantity));
        } else if (leg.side == Side.SELL) {
            order.sell(Amounts.quantity(instrument, leg.quantity));
        }
        // First, since they would undo a time in force or a flag that was said.
        if (leg.terms.containsKey(MIN_QTY)) {
            order.atLeast(Amounts.quantity(instrument, leg.terms.get(MIN_QTY)));
        }
        int flags = (leg.terms.containsKey(SHORT) ? ExchangeCommands.SHORT_SALE : 0)
                | (leg.terms.containsKey(REDUCE_ONLY) ? ExchangeCommands.REDUCE_ONLY : 0)
                | (leg.terms.containsKey(ON_MARK) && leg.terms.containsKey(STOP) ? ExchangeCommands.ON_MARK : 0);
        if (flags != 0) {
            order.flags(flags);
        }
        leg.terms.forEach((term, value) -> write(term, value, order, instrument, nowNs));
    }

    private static OrderBuilder write(String term, String value, OrderBuilder order, Tradable instrument, long nowNs) {
        return switch (term) {
            case AT -> order.limit(Amounts.price(instrument, value));
            case MARKET -> order.market();
            case "market-to-limit" -> order.marketToLimit();
            case STOP -> order.stop(Amounts.price(instrument, value));
            case "trail" -> order.trailingStop(trailOffset(instrument, value), trailUnit(value));
            case "peg" -> order.pegged(Wording.value(PegType.class, "price to peg to", value));
            case "when" -> order.when(Amounts.price(instrument, value));
            case "when-above" -> order.whenAtOrAbove(Amounts.price(instrument, value));
            case "when-below" -> order.whenAtOrBelow(Amounts.price(instrument, value));
            case "offset" -> order.offset(ticks(instrument, value));
            case "post-only" -> order.postOnly();
            case MMP -> order.mmp();
            case KEEP -> order.keepOnDisconnect();
            case "day", "gtc", "ioc", "fok", "at-the-opening", "at-the-close" ->
                order.timeInForce(Wording.value(TimeInForce.class, "time in force", term));
            case "until" -> order.goodTill(expiry(value, nowNs));
            case "id" -> order.text(value);
            case MIN_QTY,
                    SHORT,
                    REDUCE_ONLY,
                    REDUCE_ONLY_LEGS,
                    DAY_LEGS,
                    OPENING_LEGS,
                    ON_MARK,
                    TAKE_PROFIT,
                    STOP_LOSS,
                    STOP_LOSS_LIMIT,
                    STOP_LOSS_TRAIL -> order;
            default -> {
                FieldDefinition field = OrderTerm.of(term).field();
                yield order.set(field, valueOf(field, value, instrument, nowNs));
            }
        };
    }

    private static long valueOf(FieldDefinition field, String text, Tradable instrument, long nowNs) {
        return switch (field.kind()) {
            case PRICE -> Amounts.price(instrument, text);
            case QUANTITY -> Amounts.quantity(instrument, text);
            case TIME -> expiry(text, nowNs);
            case ENUM -> field.valueOf(Wording.valueName(Wording.words(field), field.noun(), text));
            default -> Amounts.whole(field.noun(), text, field.range());
        };
    }

    private static long ticks(Tradable instrument, String distance) {
        String number = distance.replaceFirst("^\\+(?=\\d)", "");
        boolean isPrice = number.contains(".");
        long value = DecimalText.parse(number, isPrice ? instrument.priceDecimals() : 0);
        long unit = isPrice ? instrument.tickSize() : 1;
        require(
                DecimalText.isNumber(value) && value % unit == 0,
                "'" + distance + "' is not a distance: expected a number of ticks, or a multiple of the tick "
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

    private static List<String> among(Leg leg, List<String> kind) {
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
}
