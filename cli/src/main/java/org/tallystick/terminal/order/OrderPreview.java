package org.tallystick.terminal.order;

import java.math.BigDecimal;
import java.util.List;
import java.util.stream.Stream;
import org.tallystick.archive.internal.TextTable;
import org.tallystick.client.clearing.Asset;
import org.tallystick.client.clearing.ClearedInstrument;
import org.tallystick.client.clearing.LedgerListing;
import org.tallystick.client.clearing.LedgerView;
import org.tallystick.client.clearing.OrderCost;
import org.tallystick.client.trading.NameDirectory;
import org.tallystick.client.trading.Tradable;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.Side;
import org.tallystick.terminal.desk.Amounts;
import org.tallystick.terminal.desk.CommandFailure;
import org.tallystick.terminal.desk.JsonFields;
import org.tallystick.terminal.desk.TerminalSession;
import org.tallystick.terminal.desk.Wording;

/**
 * What an order would cost, from the exchange's lists. Of a pair or a bracket, it is about the first order.
 *
 * @param basis which price stands in for the limit of an order that has none; null where it has one
 */
record OrderPreview(ClearedInstrument instrument, Side side, BigDecimal price, String basis, OrderCost cost) {
    static OrderPreview of(TerminalSession desk, OrderPhrase phrase, Tradable tradable, NameDirectory.Account account) {
        LedgerView ledger = desk.ledger(session -> LedgerListing.ofAccount(session, account.id()));
        ClearedInstrument instrument = ledger.instrument(tradable.id());
        if (instrument == null) {
            throw new CommandFailure(
                    RejectReason.UNSUPPORTED,
                    tradable.symbol() + " is not cleared: its orders need no money and pay no fee.");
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
                instrument,
                phrase.side(),
                price,
                phrase.limit() == null ? basis : null,
                OrderCost.of(
                        ledger,
                        account.id(),
                        tradable.id(),
                        phrase.side(),
                        new BigDecimal(phrase.quantity()),
                        price,
                        phrase.isReduceOnly()));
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
                "not sent: " + Wording.word(side) + " " + cost.quantity().toPlainString() + " " + instrument.symbol()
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
