package org.tallystick.terminal.order;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.tallystick.base.Phrases;
import org.tallystick.client.RequestOutcome;
import org.tallystick.client.clearing.ClearedInstrument;
import org.tallystick.client.clearing.LedgerListing;
import org.tallystick.client.clearing.LedgerView;
import org.tallystick.client.clearing.Position;
import org.tallystick.client.order.OrderBuilder;
import org.tallystick.client.trading.NameDirectory;
import org.tallystick.client.trading.Tradable;
import org.tallystick.codecs.CallPhases;
import org.tallystick.codecs.entry.AlertReportDecoder;
import org.tallystick.codecs.entry.ExecutionReportDecoder;
import org.tallystick.codecs.types.ExecType;
import org.tallystick.codecs.types.OrdType;
import org.tallystick.codecs.types.OrderField;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.terminal.console.ExitCodes;
import org.tallystick.terminal.desk.CommandFailure;
import org.tallystick.terminal.desk.JsonFields;
import org.tallystick.terminal.desk.ReportFormatter;
import org.tallystick.terminal.desk.ShardScope;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands that enter an order. */
final class NewOrderCommands {
    private static final String TERMS =
            "Each order attribute is an option, or a word without the dashes. 'or' begins the other"
                    + " order of a pair: one cancels the other, unless you say 'link one-reduces-other'."
                    + " The answer shows the fills, what rests, or why the order was rejected.";

    private NewOrderCommands() {}

    @Command
    abstract static class Entering extends StoryCommand {
        @Parameters(paramLabel = "WORDS", arity = "1..*", description = "The order in words.")
        private List<String> words;

        @Option(names = "--account", paramLabel = "ACCOUNT", description = "Default: your first account.")
        private String accountName;

        @Option(
                names = "--preview",
                description = "Send nothing. Show its value, its fees and the money that it needs.")
        private boolean isPreview;

        @Mixin
        private OrderTerm.AsOptions terms;

        /** The whole phrase may be in quotes. */
        final List<String> said() {
            return words.size() == 1 ? List.of(words.get(0).strip().split("\\s+")) : words;
        }

        final Map<String, String> options() {
            return terms.of(spec());
        }

        final NameDirectory.Account account() {
            return directory().ownAccount(accountName);
        }

        /** The phrase with these words in front. */
        final OrderPhrase phrase(String... before) {
            return new OrderPhrase(
                    Stream.concat(Stream.of(before), said().stream()).toList(), options());
        }

        final int enter(OrderPhrase phrase) {
            Tradable instrument = directory().instrument(phrase.symbol());
            OrderBuilder order = phrase.writeTo(desk().session().order(instrument.id()), instrument, desk().timeNs());
            NameDirectory.Account account = account();
            check(
                    !phrase.needsNamedAccount() || !account.name().isEmpty(),
                    "The anonymous account has no self-trade prevention: add --self-trade-group 1, or use a named --account");
            if (isPreview) {
                return preview(OrderPreview.of(desk(), phrase, instrument, account, err()));
            }
            RequestOutcome answer =
                    desk().request(order.account(account.id())::send, () -> "order status cl=" + order.clOrdId());
            List<ExecutionReportDecoder> reports = answer.all(ExecutionReportDecoder::new);
            if (reports.stream().anyMatch(report -> report.execType() == ExecType.REJECTED)) {
                return reject(OrderStory.of(desk(), reports, Set.of()), instrument, phrase);
            }
            desk().facts().check(answer, "CommandRejected", "The order was rejected.");
            Predicate<ExecutionReportDecoder> isNew = report -> report.accountId() == account.id()
                    && IntStream.range(0, phrase.orders()).anyMatch(leg -> order.clOrdId(leg) == report.clOrdId());
            if (reports.isEmpty()) {
                throw CommandFailure.outcomeUnknown(
                        "The session has lost its reports.",
                        "order status cl=" + order.clOrdId(),
                        desk().participant());
            }
            // A sweep may cause more reports than the session keeps. The oldest go first.
            boolean isWhole = reports.stream().anyMatch(report -> report.execType() == ExecType.NEW);
            return tell(
                    isWhole ? reports : completed(reports, "cl=" + order.clOrdId()),
                    answer.all(AlertReportDecoder::new),
                    isNew);
        }

        final BigDecimal position(Tradable instrument) {
            int accountId = account().id();
            LedgerView ledger = desk().ledger(session -> LedgerListing.ofAccount(session, accountId));
            ClearedInstrument cleared = ledger.instrument(instrument.id());
            if (cleared == null || !cleared.isDerivative()) {
                throw new CommandFailure(
                        RejectReason.UNSUPPORTED,
                        instrument.symbol() + " is not a future or perpetual, so it has no position to close.");
            }
            Position position = ledger.position(accountId, instrument.id());
            return position == null ? BigDecimal.ZERO : position.quantity();
        }

        private int preview(OrderPreview preview) {
            if (!isJson()) {
                sayAll(preview.lines());
            }
            if (!preview.cost().passes()) {
                return fail(preview.json(), preview.refusal(desk()));
            }
            return isJson() ? print(preview.json()) : ExitCodes.DONE;
        }

        private int reject(List<OrderStory> orders, Tradable instrument, OrderPhrase phrase) {
            ReportFormatter cause = orders.stream()
                    .map(OrderStory::last)
                    .filter(order -> order.report().rejectReason() != RejectReason.NONE)
                    .min(Comparator.comparing(
                            order -> order.report().rejectReason() == RejectReason.LINKED_ORDER_REJECTED))
                    .orElseThrow();
            RejectReason reason = cause.report().rejectReason();
            String hint = "";
            if (reason == RejectReason.NOT_ALLOWED_IN_PHASE) {
                hint = "\n" + instrument.symbol() + " is in the phase " + Phrases.word(instrument.phase())
                        + ". See 'tally instrument phase --help'.";

            } else if (reason == RejectReason.NO_REFERENCE_PRICE
                    && cause.report().ordType() == OrdType.DARK) {
                hint = "\nSay 'when above' or 'when below'.";
            } else if (reason == RejectReason.BAD_BRACKET
                    && Set.of(OrderField.PRICE, OrderField.STOP_PX)
                            .contains(cause.report().rejectField())) {
                hint =
                        "\nThe take-profit must be beyond the entry's price on the side of profit, and the stop on the side of loss.";
            } else if (reason == RejectReason.NOT_REDUCING) {
                hint = "\nThe position of " + account().label() + " in " + instrument.symbol() + " is "
                        + position(instrument).toPlainString() + ".";
            } else if (reason == RejectReason.STALE_PRICE) {
                hint = "\n'tally instrument list' shows which derivative is stale.";
            }
            return fail(
                    new JsonFields().each("orders", orders, OrderStory::json),
                    new CommandFailure(reason, "Rejected: " + cause.phrase() + ".\n" + cause.why() + hint)
                            .with(cause.refusal()));
        }
    }

    @Command(
            name = "buy",
            description = {"Enters an order to buy: QUANTITY SYMBOL at PRICE.", TERMS},
            footer = {
                "  tally order buy 100 ABC at 10.05 --post-only",
                "  tally order buy 100 ABC at market",
                "  tally order buy 2 GOLD at 2400 --preview",
                "  tally order buy 1000 ABC at 10 display 100 gtc id big-1",
                "  tally order buy 100 ABC peg mid offset -1",
                "  tally order buy 100 ABC when 9.50 offset 2",
                "  tally order buy 100 ABC at 10 take-profit 11 stop-loss 9.50",
                "  tally order buy 100 ABC at 10 take-profit 11 stop-loss 9 link one-reduces-other",
                "  tally order buy 100 ABC at 10 stop-loss-trail 0.50",
                "  tally order buy 2 GOLD at 2400 stop-loss 2300 on-mark"
            })
    static final class Buy extends Entering {
        @Override
        protected ShardScope scope() {
            return ShardScope.ofSymbol(phrase("buy").symbol());
        }

        @Override
        protected int run() {
            return enter(phrase("buy"));
        }
    }

    @Command(
            name = "sell",
            description = {"Enters an order to sell: QUANTITY SYMBOL at PRICE.", TERMS},
            footer = {
                "  tally order sell 100 ABC at 10.10 --ioc",
                "  tally order sell short 100 ABC at 10.10 until 5m",
                "  tally order sell 100 ABC stop 9.50 limit 9.45",
                "  tally order sell 100 ABC trail 50bp",
                "  tally order sell 100 ABC at 11 or stop 9.50"
            })
    static final class Sell extends Entering {
        @Override
        protected ShardScope scope() {
            return ShardScope.ofSymbol(phrase("sell").symbol());
        }

        @Override
        protected int run() {
            return enter(phrase("sell"));
        }
    }

    @Command(
            name = "new",
            description = {"Enters an order of either side: buy|sell QUANTITY SYMBOL at PRICE.", TERMS},
            footer = {
                "  tally order new buy 100 ABC at 10.05",
                "  tally order new sell 100 ABC --limit 10.10 --gtc --json"
            })
    static final class New extends Entering {
        @Override
        protected ShardScope scope() {
            return ShardScope.ofSymbol(phrase().symbol());
        }

        @Override
        protected int run() {
            return enter(phrase());
        }
    }

    @Command(
            name = "close",
            description = {
                "Closes a position in a future or a perpetual: [QUANTITY] SYMBOL, then any order attributes.",
                "It sends a reduce-only order for the whole position, at the market unless you say otherwise."
                        + " With a limit, what does not trade at once is cancelled, unless you say day, gtc or until."
                        + " In an auction, it waits for the uncross."
            },
            footer = {
                "  tally order close GOLD",
                "  tally order close 1 GOLD at 2395",
                "  tally order close GOLD stop 2300 gtc",
                "  tally order close GOLD at 2500 gtc or stop 2300 on-mark"
            })
    static final class Close extends Entering {
        @Override
        protected ShardScope scope() {
            return ShardScope.ofSymbol(said().get(hasQuantity() ? 1 : 0));
        }

        @Override
        protected int run() {
            List<String> words = new ArrayList<>(said());
            boolean hasQuantity = hasQuantity();
            Tradable instrument = directory().instrument(words.get(hasQuantity ? 1 : 0));
            BigDecimal position = position(instrument);
            if (position.signum() == 0) {
                throw new CommandFailure(
                        RejectReason.NOT_REDUCING,
                        "The account " + account().label() + " has no position in " + instrument.symbol() + ".");
            }
            if (!hasQuantity) {
                BigDecimal most = BigDecimal.valueOf(instrument.maxQty(), instrument.qtyDecimals());
                BigDecimal least = BigDecimal.valueOf(
                        desk().hasFairClearing() ? 0 : instrument.minQty(), instrument.qtyDecimals());
                if (position.abs().compareTo(most) > 0) {
                    warn("the position is " + position.toPlainString() + ", and one order closes at most "
                            + most.toPlainString());
                }
                // Older rules need the minimum quantity, and then cut the order to the position.
                words.add(0, position.abs().min(most).max(least).toPlainString());
            }
            boolean joinsAuction = desk().hasSolvency() && CallPhases.include(instrument.phase());
            words.addAll(2, OrderPhrase.closingTerms(words.subList(2, words.size()), options(), joinsAuction));
            words.add(0, position.signum() > 0 ? "sell" : "buy");
            OrderPhrase phrase = new OrderPhrase(words, options());
            return enter(desk().hasSolvency() ? phrase.allReduceOnly() : phrase);
        }

        private boolean hasQuantity() {
            List<String> words = said();
            return words.size() > 1 && words.get(0).matches("[0-9.]+") && OrderTerm.of(words.get(1)) == null;
        }
    }
}
