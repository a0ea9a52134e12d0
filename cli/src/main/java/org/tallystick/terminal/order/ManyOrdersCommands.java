package org.tallystick.terminal.order;

import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.tallystick.client.ExchangeCommands;
import org.tallystick.client.ExchangeSession;
import org.tallystick.client.RequestOutcome;
import org.tallystick.client.trading.Tradable;
import org.tallystick.codecs.entry.ExecutionReportDecoder;
import org.tallystick.codecs.entry.OrderMassCancelReportDecoder;
import org.tallystick.codecs.types.ListKind;
import org.tallystick.codecs.types.Side;
import org.tallystick.terminal.console.ExitCodes;
import org.tallystick.terminal.console.TextTable;
import org.tallystick.terminal.desk.DeskCommand;
import org.tallystick.terminal.desk.DeskDirectory;
import org.tallystick.terminal.desk.JsonFields;
import org.tallystick.terminal.desk.ReportFormatter;
import org.tallystick.terminal.desk.Wording;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands about all live orders of the participant, or a selection. */
final class ManyOrdersCommands {
    private ManyOrdersCommands() {}

    @Command
    abstract static class Selecting extends DeskCommand {
        @Parameters(arity = "0..1", paramLabel = "SYMBOL", description = "Only orders of this instrument.")
        private String symbol;

        @Option(names = "--side", paramLabel = "SIDE", description = "Only orders to buy, or to sell.")
        private String side;

        @Option(names = "--account", paramLabel = "ACCOUNT", description = "Only orders of this account.")
        private String account;

        final Side side() {
            return side == null ? null : Wording.value(Side.class, "side", side);
        }

        final int instrumentId() {
            return symbol == null
                    ? ExchangeCommands.NO_ID
                    : directory().instrument(symbol).id();
        }

        final List<Integer> accountIds() {
            return (account == null
                            ? directory().ownAccounts()
                            : List.of(directory().ownAccount(account)))
                    .stream().map(DeskDirectory.FirmAccount::id).toList();
        }
    }

    @Command(
            name = "mass-cancel",
            description = {
                "Cancels all your orders, or a selection. It reaches those of all your sessions.",
                "The count leaves out orders that end because they are linked with a cancelled one."
            },
            footer = {"  tally order mass-cancel", "  tally order mass-cancel ABC --side buy"})
    static final class CancelAll extends Selecting {
        @Override
        protected int run() {
            Side side = side();
            int instrumentId = instrumentId();
            int count = 0;
            RequestOutcome refused = null;
            ExchangeSession session = desk().session();
            for (int accountId : accountIds()) {
                RequestOutcome answer = desk().request(
                                () -> session.massCancel(accountId, session.nextClientSeq(), instrumentId, side),
                                () -> "order open");
                if (answer.status() == RequestOutcome.Status.REFUSED) {
                    refused = answer;
                } else {
                    count += Math.toIntExact(
                            answer.first(OrderMassCancelReportDecoder::new).totalAffectedOrders());
                }
            }
            String text = Wording.count(count, "order") + " cancelled";
            if (refused != null) {
                desk().facts().check(refused, "MassCancelRejected", text + ", but others may be left.");
            }
            return isJson() ? print(new JsonFields().put("cancelled", count)) : print(text);
        }
    }

    @Command(
            name = "open",
            description = "Lists your live orders, from all your sessions.",
            footer = {"  tally order open", "  tally order open ABC --json"})
    static final class Open extends Selecting {
        private static final int LEAST_FOR_TERMS = 12;

        @Override
        protected int run() {
            List<ReportFormatter> orders = orNone(this::orders);
            if (isJson()) {
                return print(new JsonFields()
                        .put(
                                "orders",
                                orders.stream().map(ReportFormatter::json).toList()));
            }
            if (orders.isEmpty()) {
                return print("no open orders");
            }
            TextTable table = new TextTable("order", "side", "symbol", "price", "open", "filled");
            for (ReportFormatter order : orders) {
                ExecutionReportDecoder report = order.report();
                Tradable instrument = order.instrument();
                table.row(
                        ReportFormatter.number(report.orderId()),
                        order.side(),
                        instrument.symbol(),
                        instrument.priceText(report.price()),
                        instrument.quantityText(report.leavesQty()),
                        instrument.quantityText(report.cumQty()));
            }
            List<String> lines = table.lines("side", "symbol");
            boolean hasAccounts = directory().ownAccounts().size() > 1;
            print(lines.get(0) + "  state");
            for (int i = 0; i < orders.size() && !isUnread(); i++) {
                ReportFormatter order = orders.get(i);
                String account = hasAccounts
                        ? "account "
                                + directory()
                                        .account(order.report().accountId())
                                        .label()
                        : "";
                printRow(
                        lines.get(i + 1) + "  ",
                        Stream.of(order.standing(), order.terms(), account)
                                .filter(part -> !part.isEmpty())
                                .collect(Collectors.joining(", ")));
            }
            return ExitCodes.DONE;
        }

        /** The last column goes on below itself. */
        private void printRow(String columns, String state) {
            if (columns.length() > Wording.WIDTH - LEAST_FOR_TERMS) {
                print(columns + state);
            } else {
                List<String> lines = Wording.wrapped(" ".repeat(columns.length()) + state);
                lines.set(0, columns + lines.get(0).strip());
                sayAll(lines);
            }
        }

        private List<ReportFormatter> orders() {
            Side side = side();
            int instrumentId = instrumentId();
            Set<Integer> accountIds = Set.copyOf(accountIds());
            return desk()
                    .list(
                            ListKind.PARTICIPANT_ORDERS,
                            ExecutionReportDecoder.class,
                            order -> accountIds.contains(order.accountId())
                                    && (side == null || order.side() == side)
                                    && (instrumentId < 0 || order.instrumentId() == instrumentId))
                    .stream()
                    .sorted(Comparator.comparingLong(ExecutionReportDecoder::orderId))
                    .map(order -> new ReportFormatter(desk(), order))
                    .toList();
        }
    }
}
