package org.tallystick.terminal.order;

import java.io.PrintWriter;
import java.math.BigDecimal;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.tallystick.archive.internal.TextTable;
import org.tallystick.base.Phrases;
import org.tallystick.client.clearing.Asset;
import org.tallystick.client.clearing.ClearedInstrument;
import org.tallystick.client.clearing.LedgerListing;
import org.tallystick.client.clearing.LedgerView;
import org.tallystick.client.clearing.OrderCost;
import org.tallystick.client.market.MarketFeed;
import org.tallystick.client.market.ReplicaBook;
import org.tallystick.client.market.ReplicaLevel;
import org.tallystick.client.trading.NameDirectory;
import org.tallystick.client.trading.Tradable;
import org.tallystick.codecs.clearing.Contract;
import org.tallystick.codecs.clearing.ExactNumber;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.TradingPhase;
import org.tallystick.terminal.desk.Amounts;
import org.tallystick.terminal.desk.CommandFailure;
import org.tallystick.terminal.desk.JsonFields;
import org.tallystick.terminal.desk.TerminalSession;

/**
 * What an order would cost, from the exchange's lists and, for a market order, its book. Of a pair or a bracket, it is about the first order.
 *
 * @param basis which price stands in for the limit of an order that has none; null where it has one
 */
record OrderPreview(ClearedInstrument instrument, Side side, BigDecimal price, String basis, OrderCost cost) {
    static OrderPreview of(
            TerminalSession desk,
            OrderPhrase phrase,
            Tradable tradable,
            NameDirectory.Account account,
            PrintWriter err) {
        LedgerView ledger = desk.ledger(session -> LedgerListing.ofAccount(session, account.id()));
        ClearedInstrument instrument = ledger.instrument(tradable.id());
        if (instrument == null) {
            throw new CommandFailure(
                    RejectReason.UNSUPPORTED,
                    tradable.symbol() + " is not cleared: its orders need no money and pay no fee.");
        }
        Side side = phrase.side();
        BiFunction<BigDecimal, BigDecimal, OrderCost> costOf = (quantity, price) ->
                OrderCost.of(ledger, account.id(), tradable.id(), side, quantity, price, phrase.isReduceOnly());
        BigDecimal quantity = new BigDecimal(phrase.quantity());
        NavigableMap<BigDecimal, BigDecimal> offered =
                phrase.isMarket() ? levelsFor(desk, phrase, tradable, instrument, err) : new TreeMap<>();
        // A reduce-only order is capped at the position.
        BigDecimal capped = offered.isEmpty()
                ? BigDecimal.ZERO
                : costOf.apply(quantity, offered.firstKey()).quantity();
        if (capped.signum() > 0) {
            return sweep(instrument, side, capped, offered, costOf);
        }
        String said = phrase.limit() == null ? phrase.trigger() : phrase.limit();
        BigDecimal price = said == null ? instrument.mark() : instrument.price(Amounts.price(tradable, said));
        String basis = said == null ? "mark" : "trigger price";
        if (price == null) {
            price = instrument.price(tradable.lastPrice());
            basis = "last price";
        }
        if (price == null) {
            throw new CommandFailure(
                    RejectReason.NO_REFERENCE_PRICE,
                    tradable.symbol() + " has no price yet, so a preview needs a limit.");
        }
        return new OrderPreview(
                instrument, side, price, phrase.limit() == null ? basis : null, costOf.apply(quantity, price));
    }

    /** The displayed quantities that a market order can take, by price from the best. Empty outside continuous trading. */
    private static NavigableMap<BigDecimal, BigDecimal> levelsFor(
            TerminalSession desk,
            OrderPhrase phrase,
            Tradable tradable,
            ClearedInstrument instrument,
            PrintWriter err) {
        boolean isBuy = phrase.side() == Side.BUY;
        NavigableMap<BigDecimal, BigDecimal> levels =
                new TreeMap<>(isBuy ? Comparator.<BigDecimal>naturalOrder() : Comparator.<BigDecimal>reverseOrder());
        try (MarketFeed feed = new MarketFeed()) {
            desk.read(feed, err);
            ReplicaBook book = feed.book(tradable.symbol());
            if (book.phase() == TradingPhase.CONTINUOUS) {
                for (ReplicaLevel level : isBuy ? book.asksFromBest() : book.bidsFromBest()) {
                    levels.put(
                            instrument.price(level.price()),
                            instrument.quantity(new ExactNumber().set(level.cappedQuantity())));
                }
            }
        }
        return phrase.limit() == null
                ? levels
                : levels.headMap(instrument.price(Amounts.price(tradable, phrase.limit())), true);
    }

    /** The order needs its money at the last level that it takes. What the book does not offer is left out. */
    private static OrderPreview sweep(
            ClearedInstrument instrument,
            Side side,
            BigDecimal quantity,
            NavigableMap<BigDecimal, BigDecimal> levels,
            BiFunction<BigDecimal, BigDecimal, OrderCost> costOf) {
        BigDecimal taken = BigDecimal.ZERO;
        BigDecimal value = BigDecimal.ZERO;
        BigDecimal price = levels.firstKey();
        for (Map.Entry<BigDecimal, BigDecimal> level : levels.entrySet()) {
            BigDecimal part = level.getValue().min(quantity.subtract(taken));
            if (part.signum() > 0) {
                price = level.getKey();
                taken = taken.add(part);
                value = value.add(costOf.apply(part, price).value());
            }
        }
        OrderCost last = costOf.apply(taken, price);
        ExactNumber units = new ExactNumber().set(value.unscaledValue());
        BigDecimal fee = last.quote().amount(Contract.fee(units, instrument.takerFeePpm()));
        return new OrderPreview(
                instrument,
                side,
                price,
                taken.compareTo(quantity) < 0 ? "book, which offers no more" : "book",
                new OrderCost(
                        last.quantity(),
                        last.quote(),
                        value,
                        fee,
                        last.quote().amount(0),
                        last.asset(),
                        last.needed(),
                        last.available(),
                        last.reason()));
    }

    List<String> lines() {
        Asset quote = cost.quote();
        TextTable table = new TextTable("", "")
                .row("value", quote.text(cost.value()))
                .row("taker fee", quote.text(cost.takerFee()))
                .row(
                        cost.makerFee().signum() < 0 ? "maker rebate" : "maker fee",
                        quote.text(cost.makerFee().abs()))
                .row(
                        instrument.isDerivative() ? "more margin" : "hold",
                        cost.asset().text(cost.needed()))
                .row("available then", cost.asset().text(cost.available()));
        String title =
                "not sent: " + Phrases.word(side) + " " + cost.quantity().toPlainString() + " " + instrument.symbol()
                        + " at " + price.toPlainString() + (basis == null ? "" : ", an estimate from the " + basis);
        return Stream.concat(Stream.of(title), table.lines("").stream().skip(1).map(line -> "  " + line))
                .toList();
    }

    JsonFields json() {
        return new JsonFields()
                .put("symbol", instrument.symbol())
                .put("side", side)
                .put("quantity", cost.quantity())
                .put("price", price)
                .put("estimate", basis != null)
                .put("quoteAsset", cost.quote().symbol())
                .put("value", cost.value())
                .put("takerFee", cost.takerFee())
                .put("makerFee", cost.makerFee())
                .put("asset", cost.asset().symbol())
                .put("needed", cost.needed())
                .put("available", cost.available())
                .put("shortfall", cost.shortfall());
    }

    /** For an order that would not pass. */
    CommandFailure refusal(TerminalSession desk) {
        String why = switch (cost.reason()) {
            case INSUFFICIENT_FUNDS -> "The account lacks " + cost.asset().text(cost.shortfall()) + ".";
            case UNSUPPORTED -> "Reduce-only is for futures and perpetuals.";
            default -> desk.facts().sentence("OrderRejected", cost.reason());
        };
        return new CommandFailure(cost.reason(), "It would be rejected. " + why);
    }
}
