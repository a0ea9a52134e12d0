package org.tallystick.terminal.order;

import java.util.List;
import java.util.stream.Collectors;
import org.tallystick.client.RequestOutcome;
import org.tallystick.client.order.AlertBuilder;
import org.tallystick.client.trading.Tradable;
import org.tallystick.codecs.entry.AlertReportDecoder;
import org.tallystick.codecs.types.ListKind;
import org.tallystick.codecs.types.PriceCondition;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.terminal.console.CommandGroup;
import org.tallystick.terminal.desk.AlertNews;
import org.tallystick.terminal.desk.Amounts;
import org.tallystick.terminal.desk.DeskCommand;
import org.tallystick.terminal.desk.JsonFields;
import org.tallystick.terminal.desk.ReasonFacts;
import org.tallystick.terminal.desk.ShardScope;
import org.tallystick.terminal.desk.Wording;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code tally alert}. */
@Command(
        name = "alert",
        description = "Sets price alerts. They wait in the exchange; 'tally watch' shows when they trigger.",
        subcommands = {AlertCommand.Add.class, AlertCommand.ListAll.class, AlertCommand.Cancel.class})
public final class AlertCommand extends CommandGroup {
    @Command
    abstract static class AboutAlerts extends DeskCommand {
        final int tell(List<AlertReportDecoder> reports) {
            List<AlertNews> alerts = reports.stream()
                    .map(report -> new AlertNews(desk(), report))
                    .toList();
            return isJson()
                    ? print(new JsonFields().each("alerts", alerts, AlertNews::json))
                    : print(
                            alerts.isEmpty()
                                    ? "no alerts"
                                    : alerts.stream().map(AlertNews::line).collect(Collectors.joining("\n")));
        }
    }

    @Command(
            name = "add",
            description = {
                "Sets an alert for a trade at or beyond a price.",
                "Without above or below, the last price gives the direction."
            },
            footer = {"  tally alert add ABC above 10.50 --note breakout", "  tally alert add ABC at 9.50"})
    static final class Add extends AboutAlerts {
        private enum Direction {
            AT,
            ABOVE,
            BELOW
        }

        @Parameters(index = "0", paramLabel = "SYMBOL", description = "The instrument.")
        private String symbol;

        @Parameters(
                index = "1..2",
                arity = "1..2",
                paramLabel = "CONDITION",
                hideParamSyntax = true,
                description = "at, above or below, and the price.")
        private List<String> words;

        @Option(names = "--note", paramLabel = "TEXT", description = "A text that its reports repeat.")
        private String note = "";

        @Option(names = "--account", paramLabel = "ACCOUNT", description = "Default: your first account.")
        private String account;

        @Override
        protected ShardScope scope() {
            return ShardScope.ofSymbol(symbol);
        }

        @Override
        protected int run() {
            String price = Amounts.number("price", words.get(words.size() - 1));
            PriceCondition condition = switch (words.size() == 1
                    ? Direction.AT
                    : Wording.value(Direction.class, "condition", words.get(0))) {
                case AT -> PriceCondition.FROM_LAST_PRICE;
                case ABOVE -> PriceCondition.AT_OR_ABOVE;
                case BELOW -> PriceCondition.AT_OR_BELOW;
            };
            Tradable instrument = directory().instrument(symbol);
            AlertBuilder alert = desk().session()
                    .alert()
                    .on(instrument.id())
                    .when(condition, Amounts.price(instrument, price))
                    .note(note)
                    .account(directory().ownAccount(account).id());
            RequestOutcome answer = desk().request(alert::send, () -> "alert list");
            desk().facts()
                    .of(instrument)
                    .with("price", price)
                    .check(
                            answer,
                            "NewAlert",
                            answer.reason() == RejectReason.NO_REFERENCE_PRICE
                                    ? "Say 'above' or 'below'."
                                    : "The alert was not set.");
            // It may have triggered at once.
            List<AlertReportDecoder> reports = answer.all(AlertReportDecoder::new);
            return tell(reports.subList(reports.size() - 1, reports.size()));
        }
    }

    @Command(name = "list", description = "Lists your waiting alerts.", footer = "  tally alert list")
    static final class ListAll extends AboutAlerts {
        @Override
        protected ShardScope scope() {
            return ShardScope.LIST;
        }

        @Override
        protected int run() {
            return tell(orNone(() -> desk().list(ListKind.ALERTS, AlertReportDecoder::new)));
        }
    }

    @Command(name = "cancel", description = "Cancels an alert.", footer = "  tally alert cancel 3")
    static final class Cancel extends AboutAlerts {
        @Parameters(paramLabel = "ALERT", description = "Its number.")
        private String number;

        @Override
        protected ShardScope scope() {
            long id = Amounts.whole("alert", number, Long.MAX_VALUE);
            return ShardScope.having(
                    "an alert " + id,
                    desk -> !desk.list(
                                    ListKind.ALERTS,
                                    AlertReportDecoder::new,
                                    each -> each.alert().alertId() == id)
                            .isEmpty());
        }

        @Override
        protected int run() {
            long id = Amounts.whole("alert", number, Long.MAX_VALUE);
            ReasonFacts facts = desk().facts().with("command.alertId", id);
            RequestOutcome answer =
                    desk().request(() -> desk().session().alert().cancel(id), () -> "alert list");
            facts.check(answer, "CommandRejected", "Nothing was cancelled.");
            return tell(answer.all(AlertReportDecoder::new));
        }
    }
}
