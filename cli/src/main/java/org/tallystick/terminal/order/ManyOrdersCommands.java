package org.tallystick.terminal.order;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.tallystick.admin.ShardResults;
import org.tallystick.archive.internal.TextTable;
import org.tallystick.client.ExchangeCommands;
import org.tallystick.client.RequestOutcome;
import org.tallystick.client.order.MassCancelBuilder;
import org.tallystick.client.trading.NameDirectory;
import org.tallystick.client.trading.Tradable;
import org.tallystick.codecs.entry.ExecutionReportDecoder;
import org.tallystick.codecs.entry.MassCancelReportDecoder;
import org.tallystick.codecs.schema.OrderNumber;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.Side;
import org.tallystick.terminal.console.ExitCodes;
import org.tallystick.terminal.desk.Amounts;
import org.tallystick.terminal.desk.CommandFailure;
import org.tallystick.terminal.desk.DeskCommand;
import org.tallystick.terminal.desk.JsonFields;
import org.tallystick.terminal.desk.MassCancelNotice;
import org.tallystick.terminal.desk.ReportFormatter;
import org.tallystick.terminal.desk.ShardScope;
import org.tallystick.terminal.desk.ShardSearch;
import org.tallystick.terminal.desk.Wording;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands about all live orders of the participant, or a selection. */
final class ManyOrdersCommands {
    private ManyOrdersCommands() {}

    /** The shard that an order's number names. */
    static int shardOf(ShardSearch shards, String number) {
        int shard = OrderNumber.shardOf(OrderNumber.parse(number));
        if (!shards.file().numbers().contains(shard)) {
            throw new CommandFailure(
                    RejectReason.UNKNOWN_ORDER,
                    "Order " + number + " would be of shard " + shard + ", but the exchange has the "
                            + ShardResults.named(shards.file().numbers()) + ".");
        }
        return shard;
    }

    @Command
    abstract static class Selecting extends DeskCommand {
        @Parameters(arity = "0..1", paramLabel = "SYMBOL", description = "Only orders of this instrument.")
        private String symbol;

        @Option(names = "--side", paramLabel = "SIDE", description = "Only orders to buy, or to sell.")
        private String side;

        @Option(names = "--account", paramLabel = "ACCOUNT", description = "Only orders of this account.")
        private String account;

        final ShardScope ofSymbolOr(ShardScope otherwise) {
            return ShardScope.ofSymbolOr(symbol, otherwise);
        }

        final String accountName() {
            return account;
        }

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
                    .stream().map(NameDirectory.Account::id).toList();
        }
    }

    @Command(
            name = "mass-cancel",
            description = {
                "Cancels all your orders, from all your sessions, or those that meet all conditions.",
                "It counts the orders that it found and cancelled. It is too late for one that has ended before its turn."
            },
            footer = {
                "  tally order mass-cancel",
                "  tally order mass-cancel ABC --side buy",
                "  tally order mass-cancel --ids 17,18,23",
                "  tally order mass-cancel ABC --participant ALICE --session quotes"
            })
    static final class CancelAll extends Selecting {
        @Option(
                names = "--participant",
                paramLabel = "PARTICIPANT",
                description = "For an operator: the orders of this one.")
        private String participant;

        @Option(names = "--all-participants", description = "For an operator: the orders of everybody.")
        private boolean isForAll;

        @Option(names = "--session", paramLabel = "SESSION", description = "Only orders that this session entered.")
        private String sessionName;

        @Option(
                names = "--ids",
                paramLabel = "ORDER",
                split = ",",
                description = "Only these orders, by number; up to 100.")
        private List<String> orderIds = new ArrayList<>();

        @Option(
                names = "--cl-ord-ids",
                paramLabel = "N",
                split = ",",
                description = "Or by their client order ids, in --account or else your first account.")
        private List<String> clOrdIds = new ArrayList<>();

        private final Map<String, RuntimeException> badIds = new LinkedHashMap<>();

        @Override
        protected ShardScope scope() {
            return ofSymbolOr(
                    orderIds.isEmpty()
                            ? ShardScope.changeOfSession(sessionName).exceptEmptyShards()
                            : ShardScope.change(shards -> readable(orderIds, id -> shardOf(shards, id))
                                    .mapToObj(Math::toIntExact)
                                    .distinct()
                                    .toList()));
        }

        /** The values of the good ids. A bad one must not leave the other orders in the book, so it fails the command afterwards. */
        private LongStream readable(List<String> ids, ToLongFunction<String> reader) {
            List<Long> values = new ArrayList<>();
            for (String id : ids) {
                try {
                    values.add(reader.applyAsLong(id));
                } catch (IllegalArgumentException | CommandFailure e) {
                    badIds.putIfAbsent(id, e);
                }
            }
            if (values.isEmpty()) {
                throw badIds.get(ids.get(0));
            }
            return values.stream().mapToLong(Long::longValue);
        }

        @Override
        protected int run() {
            boolean namesOwner = participant != null || sessionName != null || !clOrdIds.isEmpty();
            check(orderIds.isEmpty() || clOrdIds.isEmpty(), "--ids and --cl-ord-ids cannot be combined");
            check(
                    participant == null || clOrdIds.isEmpty() || accountName() != null,
                    "--cl-ord-ids of a --participant need --account");
            check(
                    !isForAll || !namesOwner && accountName() == null,
                    "--all-participants cannot be combined with --participant, --account, --session or --cl-ord-ids");
            RequestOutcome answer = desk().request(conditions()::send, () -> "order open");
            desk().facts().check(answer, "MassCancelRequest", "No order was cancelled.");
            MassCancelNotice counts = new MassCancelNotice(answer.first(MassCancelReportDecoder::new));
            if (!badIds.isEmpty()) {
                return fail(
                        counts.addTo(new JsonFields()).put("rejected", List.copyOf(badIds.keySet())),
                        new CommandFailure(
                                RejectReason.BAD_VALUE,
                                counts.line() + "\nSkipped: "
                                        + badIds.values().stream()
                                                .map(Throwable::getMessage)
                                                .collect(Collectors.joining("\n"))));
            }
            return isJson() ? print(counts.addTo(new JsonFields())) : print(counts.line());
        }

        private MassCancelBuilder conditions() {
            NameDirectory.Participant owner =
                    participant == null ? directory().self() : directory().participant(participant);
            MassCancelBuilder request =
                    desk().session().cancelWhere().instrument(instrumentId()).side(side());
            if (isForAll) {
                request.allParticipants();
            } else {
                request.participant(owner.id());
            }
            if (accountName() != null) {
                request.account(directory().account(owner, accountName()).id());
            } else if (!clOrdIds.isEmpty()) {
                request.account(directory().ownAccount(null).id());
            }
            if (sessionName != null) {
                request.session(directory().session(owner, sessionName).targetSessionId());
            }
            if (!orderIds.isEmpty()) {
                request.orderIds(readable(orderIds, OrderNumber::parse)
                        .filter(id -> !isUnited() || OrderNumber.shardOf(id) == desk().shard())
                        .toArray());
            } else if (!clOrdIds.isEmpty()) {
                request.clOrdIds(readable(clOrdIds, id -> Amounts.whole("client order id", id, Long.MAX_VALUE))
                        .toArray());
            }
            return request;
        }
    }

    @Command(
            name = "open",
            description = "Lists your live orders, from all your sessions.",
            footer = {"  tally order open", "  tally order open ABC --json"})
    static final class Open extends Selecting {
        private static final int LEAST_FOR_TERMS = 12;

        @Override
        protected ShardScope scope() {
            return ofSymbolOr(ShardScope.LIST);
        }

        @Override
        protected int run() {
            List<ReportFormatter> orders = orNone(this::orders);
            if (isJson()) {
                return print(new JsonFields().each("orders", orders, ReportFormatter::json));
            }
            boolean hasAccounts = !orders.isEmpty() && directory().ownAccounts().size() > 1;
            TextTable table = isUnited()
                    ? new TextTable("order", "side", "symbol", "price", "open", "filled", "state")
                    : new TextTable("order", "side", "symbol", "price", "open", "filled");
            for (ReportFormatter order : orders) {
                ExecutionReportDecoder report = order.report();
                Tradable instrument = order.instrument();
                List<String> cells = new ArrayList<>(List.of(
                        ReportFormatter.number(report.orderId()),
                        order.side(),
                        instrument.symbol(),
                        instrument.priceText(report.price()),
                        instrument.quantityText(report.leavesQty()),
                        instrument.quantityText(report.cumQty())));
                if (isUnited()) {
                    cells.add(state(order, hasAccounts));
                }
                table.row(cells.toArray());
            }
            if (orders.isEmpty() || isUnited()) {
                return print(table, "no open orders", "side", "symbol", "state");
            }
            List<String> lines = table.lines("side", "symbol");
            print(lines.get(0) + "  state");
            for (int i = 0; i < orders.size() && !isUnread(); i++) {
                printRow(lines.get(i + 1) + "  ", state(orders.get(i), hasAccounts));
            }
            return ExitCodes.DONE;
        }

        private String state(ReportFormatter order, boolean namesAccount) {
            String account = namesAccount
                    ? "account "
                            + directory().account(order.report().accountId()).label()
                    : "";
            return Stream.of(order.standing(), order.terms(), account)
                    .filter(part -> !part.isEmpty())
                    .collect(Collectors.joining(", "));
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
            return LiveOrders.list(
                            desk(),
                            accountIds.size() == 1 ? accountIds.iterator().next() : 0,
                            instrumentId,
                            order -> accountIds.contains(order.accountId()) && (side == null || order.side() == side),
                            Integer.MAX_VALUE)
                    .stream()
                    .sorted(Comparator.comparingLong(ExecutionReportDecoder::orderId))
                    .map(order -> new ReportFormatter(desk(), order))
                    .toList();
        }
    }
}
