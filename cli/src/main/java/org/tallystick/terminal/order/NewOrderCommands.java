package org.tallystick.terminal.order;

import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.tallystick.client.RequestOutcome;
import org.tallystick.client.order.OrderBuilder;
import org.tallystick.client.trading.Tradable;
import org.tallystick.codecs.entry.AlertReportDecoder;
import org.tallystick.codecs.entry.ExecutionReportDecoder;
import org.tallystick.codecs.types.ExecType;
import org.tallystick.codecs.types.OrdType;
import org.tallystick.codecs.types.OrderField;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.terminal.desk.CommandFailure;
import org.tallystick.terminal.desk.DeskDirectory;
import org.tallystick.terminal.desk.JsonFields;
import org.tallystick.terminal.desk.ReportFormatter;
import org.tallystick.terminal.desk.Wording;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands that enter an order. */
final class NewOrderCommands {
    private static final String TERMS =
            "Each term of an order is an option, or a word without the dashes. 'or' begins the other"
                    + " order of a pair: one cancels the other, unless you say 'link one-reduces-other'."
                    + " The answer tells the fills, what rests, or why the order was refused.";

    private NewOrderCommands() {}

    @Command
    abstract static class Entering extends StoryCommand {
        @Parameters(paramLabel = "WORDS", arity = "1..*", description = "The order as one would say it.")
        private List<String> words;

        @Option(names = "--account", paramLabel = "ACCOUNT", description = "Default: your first account.")
        private String accountName;

        @Mixin
        private OrderTerm.AsOptions terms;

        /** Enters the order whose phrase has these words in front. */
        final int enter(String... before) {
            // The whole phrase may be in quotes.
            List<String> said = words.size() == 1 ? List.of(words.get(0).strip().split("\\s+")) : words;
            OrderPhrase phrase = new OrderPhrase(
                    Stream.concat(Stream.of(before), said.stream()).toList(), terms.of(spec()));
            Tradable instrument = directory().instrument(phrase.symbol());
            OrderBuilder order = phrase.writeTo(desk().session().order(instrument.id()), instrument, desk().timeNs());
            DeskDirectory.FirmAccount account = directory().ownAccount(accountName);
            check(
                    !phrase.needsNamedAccount() || !account.name().isEmpty(),
                    "The anonymous account has no self-trade prevention: add --self-trade-group 1, or use a named --account");
            RequestOutcome answer =
                    desk().request(order.account(account.id())::send, () -> "order status cl=" + order.clOrdId());
            List<ExecutionReportDecoder> reports = answer.all(ExecutionReportDecoder::new);
            if (reports.stream().anyMatch(report -> report.execType() == ExecType.REJECTED)) {
                return reject(OrderStory.of(desk(), reports, Set.of()), instrument);
            }
            desk().facts().needsRules(phrase.rules()).check(answer, "CommandRejected", "The order was rejected.");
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

        private int reject(List<OrderStory> orders, Tradable instrument) {
            ReportFormatter cause = orders.stream()
                    .map(OrderStory::last)
                    .filter(order -> order.report().rejectReason() != RejectReason.NONE)
                    .min(Comparator.comparing(
                            order -> order.report().rejectReason() == RejectReason.LINKED_ORDER_REJECTED))
                    .orElseThrow();
            RejectReason reason = cause.report().rejectReason();
            String hint = "";
            if (reason == RejectReason.NOT_ALLOWED_IN_PHASE) {
                hint = "\n" + instrument.symbol() + " is in the phase " + Wording.word(instrument.phase())
                        + ". See 'tally instrument phase --help'.";
            } else if (reason == RejectReason.NO_REFERENCE_PRICE
                    && cause.report().ordType() == OrdType.DARK) {
                hint = "\nSay 'when above' or 'when below'.";
            } else if (reason == RejectReason.BAD_BRACKET
                    && Set.of(OrderField.PRICE, OrderField.STOP_PX)
                            .contains(cause.report().rejectField())) {
                hint =
                        "\nThe take-profit must be beyond the entry's price on the side of profit, and the stop on the side of loss.";
            }
            return fail(
                    new JsonFields()
                            .put("orders", orders.stream().map(OrderStory::json).toList()),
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
                "  tally order buy 1000 ABC at 10 display 100 gtc id big-1",
                "  tally order buy 100 ABC peg mid offset -1",
                "  tally order buy 100 ABC when 9.50 offset 2",
                "  tally order buy 100 ABC at 10 take-profit 11 stop-loss 9.50",
                "  tally order buy 100 ABC at 10 take-profit 11 stop-loss 9 link one-reduces-other",
                "  tally order buy 100 ABC at 10 stop-loss-trail 0.50"
            })
    static final class Buy extends Entering {
        @Override
        protected int run() {
            return enter("buy");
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
        protected int run() {
            return enter("sell");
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
        protected int run() {
            return enter();
        }
    }
}
