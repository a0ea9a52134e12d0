package org.tallystick.terminal.order;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.tallystick.client.ExchangeCommands;
import org.tallystick.client.ExchangeSession;
import org.tallystick.client.RequestOutcome;
import org.tallystick.client.market.OrderHistory;
import org.tallystick.client.order.ChangeBuilder;
import org.tallystick.codecs.entry.AlertReportDecoder;
import org.tallystick.codecs.entry.ExecutionReportDecoder;
import org.tallystick.codecs.schema.OrderNumber;
import org.tallystick.codecs.types.ExecType;
import org.tallystick.codecs.types.ListKind;
import org.tallystick.codecs.types.QuantityMeaning;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.terminal.console.ExitCodes;
import org.tallystick.terminal.desk.Amounts;
import org.tallystick.terminal.desk.CommandFailure;
import org.tallystick.terminal.desk.DeskDirectory;
import org.tallystick.terminal.desk.Inbox;
import org.tallystick.terminal.desk.PastEvents;
import org.tallystick.terminal.desk.ReasonFacts;
import org.tallystick.terminal.desk.RejectionNotice;
import org.tallystick.terminal.desk.ReportFormatter;
import org.tallystick.terminal.desk.ShardScope;
import org.tallystick.terminal.desk.TerminalSession;
import org.tallystick.terminal.desk.Wording;
import org.tallystick.terminal.log.PurgedEventsOption;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands about one order, whichever session of the participant entered it. */
final class LiveOrderCommands {
    private static final long ABSENT = ExchangeCommands.ABSENT;

    private LiveOrderCommands() {}

    @Command
    abstract static class AboutOrder extends StoryCommand {
        @Parameters(
                index = "0",
                paramLabel = "ORDER",
                description = "Its number or text id; cl=N for a client order id, id=7 for a text id that is a number.")
        String name;

        @Option(
                names = "--account",
                paramLabel = "ACCOUNT",
                description = "Only needed if several accounts use the id.")
        private String accountName;

        /** What the name means: as a test of reports, and as a search in the index of a feed process. */
        record Named(Predicate<ExecutionReportDecoder> test, OrderHistory search) {}

        final boolean isNumber() {
            return name.matches("#?\\d+(-\\d+)?");
        }

        /** An order's number names its shard. Other ids are the user's, and are sought. */
        @Override
        protected ShardScope scope() {
            return isNumber()
                    ? ShardScope.one(shards -> ManyOrdersCommands.shardOf(shards, name))
                    : ShardScope.having("a live order " + name, this::isLiveAt);
        }

        final boolean isLiveAt(TerminalSession desk) {
            return !liveNamed(desk, 1).isEmpty();
        }

        private List<ExecutionReportDecoder> liveNamed(TerminalSession desk, int most) {
            Predicate<ExecutionReportDecoder> isNamed = named(desk.directory()).test();
            return LiveOrders.list(desk, accountId(desk.directory()), 0, isNamed, most);
        }

        private int accountId(DeskDirectory directory) {
            return accountName == null ? 0 : directory.ownAccount(accountName).id();
        }

        final Named named() {
            return named(directory());
        }

        private Named named(DeskDirectory directory) {
            Predicate<ExecutionReportDecoder> hasName;
            OrderHistory search;
            if (isNumber()) {
                long orderId = OrderNumber.parse(name);
                hasName = order -> order.orderId() == orderId;
                search = OrderHistory.byId(orderId);
            } else if (name.startsWith("cl=")) {
                long clOrdId = Amounts.whole("client order id", name.substring("cl=".length()), Long.MAX_VALUE);
                hasName = order -> order.clOrdId() == clOrdId;
                search = OrderHistory.byClOrdId(clOrdId);
            } else {
                String text = name.replaceFirst("^id=", "");
                hasName = order -> text.equals(ReportFormatter.textId(order));
                search = OrderHistory.byText(text);
            }
            int accountId = accountId(directory);
            return new Named(
                    hasName.and(order -> accountId == 0 || order.accountId() == accountId), search.account(accountId));
        }

        /** The live order of that name, or null. */
        final ReportFormatter find() {
            List<ExecutionReportDecoder> found = liveNamed(desk(), isNumber() ? 1 : 2);
            check(found.size() <= 1, "Several accounts have an order '" + name + "': name one with --account");
            return found.isEmpty() ? null : new ReportFormatter(desk(), found.get(0));
        }

        final ReportFormatter live() {
            ReportFormatter order = find();
            if (order == null) {
                throw notLive();
            }
            return order;
        }

        private CommandFailure notLive() {
            List<String> texts = desk()
                    .list(
                            ListKind.PARTICIPANT_ORDERS,
                            ExecutionReportDecoder::new,
                            order -> ReportFormatter.textId(order) != null)
                    .stream()
                    .map(ReportFormatter::textId)
                    .toList();
            String hint = texts.contains(name)
                    ? "Did you mean id=" + name + "? "
                    : name.matches("\\d+") ? "" : Wording.didYouMean(name, texts);
            return new CommandFailure(
                    RejectReason.UNKNOWN_ORDER,
                    desk().participant() + " has no live order " + name + ".\n" + hint
                            + "If it has ended, 'tally order status " + name + "' shows how.");
        }

        final RequestOutcome change(ReportFormatter order, ReasonFacts facts, LongSupplier request) {
            String number = ReportFormatter.number(order.report().orderId());
            // Whatever the answer needs is asked for first: nothing may fail between a change and its report.
            directory().account(order.report().accountId());
            RequestOutcome answer = desk().request(request, () -> "order status " + number);
            if (answer.reason() == RejectReason.UNKNOWN_ORDER) {
                throw notLive();
            }
            String lead = "Order " + number + " is unchanged.";

            RejectionNotice refusal = RejectionNotice.of(
                    directory(), answer.refusal(), order.instrument().id());
            if (refusal != null) {
                throw new CommandFailure(answer.reason(), lead + " " + refusal.sentence()).with(refusal);
            }
            facts.of(order.instrument()).check(answer, "OrderChangeRejected", lead);
            ExecutionReportDecoder first = answer.first(ExecutionReportDecoder::new);
            if (first != null && first.execType() == ExecType.ORDER_STATUS) {
                warn("order " + number
                        + " is being filled in an auction. The change is accepted, and applies to what the"
                        + " auction leaves; see 'tally order status " + number + "'");
            }
            return answer;
        }

        static Predicate<ExecutionReportDecoder> sameOrder(ExecutionReportDecoder order) {
            return report -> report.orderId() == order.orderId();
        }

        final int tell(RequestOutcome answer, ReportFormatter order) {
            return tell(
                    answer.all(ExecutionReportDecoder::new),
                    answer.all(AlertReportDecoder::new),
                    sameOrder(order.report()));
        }
    }

    @Command(
            name = "cancel",
            description = "Cancels an order.",
            footer = {"  tally order cancel 17", "  tally order cancel hedge-7"})
    static final class Cancel extends AboutOrder {
        @Override
        protected int run() {
            ReportFormatter order = live();
            ExecutionReportDecoder was = order.report();
            return tell(
                    change(
                            order,
                            desk().facts(),
                            () -> desk().session().cancel(was.accountId(), ABSENT, was.orderId(), was.instrumentId())),
                    order);
        }
    }

    @Command(
            name = "reduce",
            description = "Takes a quantity off an order, which keeps its queue priority.",
            footer = "  tally order reduce 17 by 20")
    static final class Reduce extends AboutOrder {
        @Parameters(
                index = "1..*",
                paramLabel = "by QUANTITY",
                hideParamSyntax = true,
                description = "How much to take off.")
        private List<String> words = new ArrayList<>();

        @Option(names = "--by", paramLabel = "QUANTITY", description = "The same.")
        private String option;

        @Override
        protected int run() {
            List<String> said = Stream.concat(
                            words.stream().dropWhile("by"::equalsIgnoreCase), Stream.ofNullable(option))
                    .toList();
            check(said.size() == 1, "Say how much to take off, as in 'reduce " + name + " by 20'");
            String text = Amounts.number("quantity", said.get(0));
            ReportFormatter order = live();
            ExecutionReportDecoder was = order.report();
            long quantity = Amounts.quantity(order.instrument(), text);
            return tell(
                    change(
                            order,
                            desk().facts().with("quantity", text),
                            () -> desk().session()
                                    .reduce(was.accountId(), ABSENT, was.orderId(), was.instrumentId(), quantity)),
                    order);
        }
    }

    @Command(
            name = "replace",
            description = {
                "Changes the price, quantity or text id of an order.",
                "With another price or a greater quantity it loses its queue priority, and may trade."
            },
            footer = {
                "  tally order replace 17 at 10.06",
                "  tally order replace 17 qty 150 at 10.06",
                "  tally order replace hedge-7 --stop 9.60"
            })
    static final class Replace extends AboutOrder {
        private static final List<String> WORDS =
                List.of("at", "limit", "price", "qty", "quantity", "open", "stop", "when", "id");

        @Parameters(index = "1..*", paramLabel = "CHANGES", description = "The options below, without the dashes.")
        private List<String> words = new ArrayList<>();

        @Option(
                names = {"--at", "--limit", "--price"},
                paramLabel = "PRICE",
                description = "The new limit.")
        private String price;

        @Option(
                names = {"--qty", "--quantity"},
                paramLabel = "QUANTITY",
                description = "The new total quantity, including what is filled.")
        private String total;

        @Option(names = "--open", paramLabel = "QUANTITY", description = "Or the new open quantity.")
        private String open;

        @Option(
                names = {"--stop", "--when"},
                paramLabel = "PRICE",
                description = "The new stop price, or trigger of a limit-if-touched order.")
        private String stop;

        @Option(names = "--id", paramLabel = "TEXT", description = "The new text id.")
        private String text;

        @Override
        protected int run() {
            readWords();
            ReportFormatter order = live();
            ReasonFacts facts = desk().facts()
                    .with("price", stop)
                    .with("price", price)
                    .with("quantity", total)
                    .with("quantity", open)
                    .with("event.clOrdText", text);
            RequestOutcome answer = change(order, facts, request(order));
            return tell(
                    withOtherSessions(
                            answer.all(ExecutionReportDecoder::new),
                            order.report().orderId()),
                    answer.all(AlertReportDecoder::new),
                    sameOrder(order.report()));
        }

        private void readWords() {
            for (int i = 0; i < words.size(); i += 2) {
                String word = words.get(i).equals("@") ? "at" : words.get(i).toLowerCase(Locale.ROOT);
                check(
                        WORDS.contains(word),
                        "'" + word + "' is not a change. " + Wording.didYouMean(word, WORDS)
                                + "Say it as in 'replace 17 qty 150 at 10.06'");
                check(i + 1 < words.size(), "'" + word + "' needs a value");
                OptionSpec option = spec().findOption("--" + word);
                check(option.getValue() == null, "'" + word + "' is given twice");
                option.setValue(words.get(i + 1));
            }
            check(
                    Stream.of(price, total, open, stop, text).anyMatch(Objects::nonNull),
                    "Say what changes, as in 'replace " + name + " at 10.06'");
            check(total == null || open == null, "'qty' and 'open' cannot be combined");
        }

        private LongSupplier request(ReportFormatter order) {
            ExecutionReportDecoder was = order.report();
            ExchangeSession session = desk().session();
            long limit = price == null ? ABSENT : Amounts.price(order.instrument(), price);
            String amount = open == null ? total : open;
            long quantity = amount == null ? ABSENT : Amounts.quantity(order.instrument(), amount);
            if (stop == null && text == null) {
                // Every version of the rules has this message.
                QuantityMeaning meaning = open == null ? QuantityMeaning.TOTAL : QuantityMeaning.OPEN;
                return () -> session.replace(
                        was.accountId(),
                        ABSENT,
                        was.orderId(),
                        ABSENT,
                        was.instrumentId(),
                        limit,
                        quantity,
                        meaning,
                        ABSENT);
            }
            ChangeBuilder change = session.change(was.instrumentId())
                    .account(was.accountId())
                    .orderId(was.orderId())
                    .limit(limit)
                    .stop(stop == null ? ABSENT : Amounts.price(order.instrument(), stop))
                    .newText(text == null ? "" : text);
            return (open == null ? change.total(quantity) : change.open(quantity))::replace;
        }

        /** The fills of a replace go to the session that entered the order. If that is another one, the events have them. */
        private List<ExecutionReportDecoder> withOtherSessions(List<ExecutionReportDecoder> reports, long orderId) {
            List<ExecutionReportDecoder> own = reports.stream()
                    .filter(report -> report.orderId() == orderId)
                    .toList();
            if (own.stream().anyMatch(report -> report.execType() == ExecType.TRADE)
                    && own.get(0).execType() != ExecType.REPLACED) {
                // There were more reports than the session keeps.
                return completed(reports, ReportFormatter.number(orderId));
            }
            if (own.size() != 1 || own.get(0).leavesQty() == 0) {
                return reports;
            }
            ExecutionReportDecoder replaced = own.get(0);
            String state = new ReportFormatter(desk(), replaced).state();
            try {
                if (LiveOrders.list(
                                desk(),
                                replaced.accountId(),
                                replaced.instrumentId(),
                                now -> now.orderId() == orderId,
                                1)
                        .stream()
                        .anyMatch(
                                now -> new ReportFormatter(desk(), now).state().equals(state))) {
                    return reports;
                }
                return completed(reports, ReportFormatter.number(orderId));
            } catch (CommandFailure e) {
                warn("the order was replaced, and may have traded; see 'tally order status " + name + "'. "
                        + e.getMessage());
                return reports;
            }
        }
    }

    @Command(
            name = "status",
            description = {
                "Shows an order's working state, or how it ended.",
                "An ended order is looked up with its fills. Of several that had an id, the last one counts."
            },
            footer = {"  tally order status 17", "  tally order status hedge-7 --history --json"})
    static final class ShowStatus extends AboutOrder {
        @Option(names = "--history", description = "Look up the fills and changes of a live order, too.")
        private boolean wantsHistory;

        @Mixin
        private PurgedEventsOption backup;

        @Override
        protected ShardScope scope() {
            // Orders that had the id are told from each shard.
            return isNumber() ? super.scope() : ShardScope.LIST;
        }

        @Override
        protected int run() {
            ReportFormatter live = find();
            if (live != null && !wantsHistory) {
                return tell(List.of(live.report()), List.of(), report -> true);
            }
            Named order = live == null
                    ? named()
                    : new Named(
                            sameOrder(live.report()),
                            OrderHistory.byId(live.report().orderId()));
            List<ExecutionReportDecoder> reports = lookUp(order.search()).orElseGet(() -> fromEvents(order.test()));
            if (reports.stream().noneMatch(order.test())) {
                throw new CommandFailure(
                        RejectReason.UNKNOWN_ORDER,
                        desk().participant() + " has never had an order " + name + ". See 'tally order open'.");
            }
            int exitCode = tell(reports, List.of(), report -> true);
            ExecutionReportDecoder oldest = reports.get(0);
            if (oldest.cumQty() > (oldest.execType() == ExecType.TRADE ? oldest.lastQty() : 0)) {
                warn("the oldest fills are missing, because a feed process does not return that many reports."
                        + " An operator finds them with 'tally log order'");
                return ExitCodes.FAILED;
            }
            return exitCode;
        }

        private List<ExecutionReportDecoder> fromEvents(Predicate<ExecutionReportDecoder> isNamed) {
            PastEvents events =
                    desk().pastEvents().with(backup.verified(connection().folder(), desk().exchange(), this::warn));
            boolean hasAll = events.oldest() == 1;
            Consumer<Consumer<ExecutionReportDecoder>> source =
                    hasAll ? reader -> readReports(events, reader) : reader -> readReports(1, reader);
            long oldest = hasAll ? 1 : desk().past().oldest(directory().self().id());
            if (oldest > 1) {
                throw new CommandFailure(
                        RejectReason.UNKNOWN_ORDER,
                        desk().participant() + " has entered no order " + name + " since event " + oldest
                                + ". The feed process keeps no reports from before that."
                                + (events.whyShort() == null
                                        ? ""
                                        : " Name a backup with --backup DIR: " + events.whyShort() + "."));
            }
            List<ExecutionReportDecoder> reports = lastOrder(source, isNamed);
            boolean beganUnderAnotherName = !reports.isEmpty() && reports.get(0).execType() == ExecType.REPLACED;
            return beganUnderAnotherName ? lastOrder(source, sameOrder(reports.get(0))) : reports;
        }

        private List<ExecutionReportDecoder> lastOrder(
                Consumer<Consumer<ExecutionReportDecoder>> source, Predicate<ExecutionReportDecoder> isNamed) {
            List<ExecutionReportDecoder> reports = new ArrayList<>();
            source.accept(report -> {
                ExecutionReportDecoder last = reports.isEmpty() ? null : reports.get(reports.size() - 1);
                if (last != null && report.orderId() != ABSENT && last.orderId() == report.orderId()) {
                    reports.add(Inbox.copy(report));
                } else if (isNamed.test(report) && takesName(report, last)) {
                    reports.clear();
                    reports.add(Inbox.copy(report));
                }
            });
            return reports;
        }

        /** A refused order does not take the name from one that lives. */
        private static boolean takesName(ExecutionReportDecoder report, ExecutionReportDecoder holder) {
            return switch (report.execType()) {
                case NEW, REPLACED -> true;
                case REJECTED -> holder == null || holder.leavesQty() == 0;
                default -> false;
            };
        }
    }
}
