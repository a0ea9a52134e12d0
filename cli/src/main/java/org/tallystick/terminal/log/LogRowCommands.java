package org.tallystick.terminal.log;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.agrona.CloseHelper;
import org.tallystick.archive.dump.CommandDump;
import org.tallystick.archive.dump.DumpFilter;
import org.tallystick.archive.dump.DumpFormat;
import org.tallystick.archive.dump.DumpResult;
import org.tallystick.archive.dump.EventDump;
import org.tallystick.archive.dump.EventTail;
import org.tallystick.archive.dump.RowOutput;
import org.tallystick.archive.source.NodeSource;
import org.tallystick.client.EventStreamListener;
import org.tallystick.terminal.console.ExitCodes;
import org.tallystick.terminal.console.Progress;
import org.tallystick.terminal.console.TallyCommand;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands that write commands and events as rows. */
final class LogRowCommands {
    private LogRowCommands() {}

    /** A command that writes rows: where it reads, what they are about, and how they are written. */
    @Command
    abstract static class RowCommand extends TallyCommand {
        @Mixin
        LogSources sources;

        @Option(
                names = "--format",
                paramLabel = "FORMAT",
                defaultValue = "text",
                description = "text, jsonl or csv; default: ${DEFAULT-VALUE}.")
        DumpFormat format;

        @Option(
                names = "--out",
                paramLabel = "FILE",
                description = "Write to this file instead of the standard output.")
        Path out;

        @Option(
                names = "--symbol",
                paramLabel = "SYMBOL",
                description =
                        "Only what concerns this instrument. For a symbol that was changed or reused, give instrument:ID.")
        private List<String> symbols = new ArrayList<>();

        @Option(
                names = "--participant",
                paramLabel = "NAME",
                description = "Only what concerns this participant, by name or id.")
        private List<String> participants = new ArrayList<>();

        @Option(
                names = "--session",
                paramLabel = "NAME",
                description = "Only what this session caused or owns; NAME, PARTICIPANT/NAME or its number.")
        private List<String> sessions = new ArrayList<>();

        @Option(
                names = "--order",
                paramLabel = "ID",
                description = "Only what concerns the order with this id of the exchange.")
        private List<String> orders = new ArrayList<>();

        @Option(
                names = "--cl-ord-id",
                paramLabel = "N",
                description = "Only what concerns orders with this client order id.")
        private List<Long> clOrdIds = new ArrayList<>();

        @Option(names = "--cl-ord-text", paramLabel = "TEXT", description = "Only what names this text id of an order.")
        private List<String> clOrdTexts = new ArrayList<>();

        @Option(
                names = "--topic",
                paramLabel = "TOPIC",
                description =
                        "Only this topic: orders, trades, books, accounts, sessions, instruments, controls, blocks or money;"
                                + " or all.")
        private List<String> topics = new ArrayList<>();

        @Option(
                names = "--type",
                paramLabel = "NAME",
                description = "Only this kind: a message of the schemas such as Trade or NewOrderSingle, or TIMER,"
                        + " NEW_TERM and the like.")
        private List<String> types = new ArrayList<>();

        @Option(
                names = "--reject-reason",
                paramLabel = "REASON",
                description = "Only rejections for this reason, such as PRICE_OFF_TICK; any for all.")
        private List<String> reasons = new ArrayList<>();

        @Option(names = "--limit", paramLabel = "N", description = "At most N rows.")
        private Long limit;

        /** The filter that was asked for. */
        final DumpFilter filter() {
            return checked("", () -> {
                DumpFilter filter = new DumpFilter();
                symbols.forEach(filter::symbol);
                participants.forEach(filter::participant);
                sessions.forEach(filter::session);
                orders.forEach(filter::order);
                clOrdIds.forEach(filter::clOrdId);
                clOrdTexts.forEach(filter::clOrdText);
                if (topics.stream().noneMatch("all"::equalsIgnoreCase)) {
                    topics.forEach(filter::topic);
                }
                types.forEach(filter::type);
                reasons.forEach(filter::rejectReason);
                set(limit, filter::limit);
                return filter;
            });
        }

        static <T> void set(T option, Consumer<T> bound) {
            if (option != null) {
                bound.accept(option);
            }
        }

        /** Whether a person reads the rows, and did not say which ones. */
        final boolean isLeftOpen() {
            return format == DumpFormat.TEXT
                    && out == null
                    && Stream.of(symbols, participants, sessions, orders, clOrdIds, clOrdTexts, topics, types, reasons)
                            .allMatch(List::isEmpty);
        }

        /** Opens where the rows are written. */
        final RowOutput open() {
            if (out == null) {
                return RowOutput.to(System.out);
            }
            sources.checkOutside(out);
            return RowOutput.to(out);
        }

        /** Says what is damaged, and returns the exit code. */
        final int end(DumpResult result, String problem) {
            if (result.damage() == null) {
                return ExitCodes.DONE;
            }
            warn(problem + result.damage());
            return ExitCodes.FAILED;
        }
    }

    /** {@code tally log dump}: commands or events as rows. */
    @Command(
            name = "dump",
            description = {
                "Writes the commands or the events that a node recorded, as text, JSON lines or",
                "CSV; docs/operating/audit.md describes the rows. Ranges include both ends. A filter",
                "may be repeated: any of its values matches. Different filters must all match.",
                "Session tokens are masked."
            },
            exitCodeList = {
                "0:done",
                "1:the record could not be read, or is damaged: the rows before the damage were written"
            },
            footer = {
                "  tally log dump events --dir node-0 --topic trades --format csv --out t.csv",
                "  tally log dump commands --dir node-0 --from 2023-02-07T02:30:00Z --limit 20",
                "  tally log dump events --connect localhost:9004 --order 17 --format jsonl"
            })
    static final class Dump extends RowCommand {
        /** What is written. */
        enum What {
            /** What clients sent, and the other entries of the log. */
            commands,
            /** What came of it. */
            events
        }

        @Parameters(paramLabel = "WHAT", description = "${COMPLETION-CANDIDATES}.")
        private What what;

        @Option(names = "--from", paramLabel = "TIME", description = "Engine times from here on: ISO-8601 with a zone.")
        private String from;

        @Option(names = "--to", paramLabel = "TIME", description = "Engine times up to here.")
        private String to;

        @Option(names = "--from-position", paramLabel = "N", description = "Log positions from here on.")
        private Long fromPosition;

        @Option(names = "--to-position", paramLabel = "N", description = "Log positions up to here.")
        private Long toPosition;

        @Option(
                names = "--from-seq",
                paramLabel = "N",
                description = "Events from this number on, or the commands that caused them.")
        private Long fromSeq;

        @Option(
                names = "--to-seq",
                paramLabel = "N",
                description = "Events up to this number, or the commands that caused them.")
        private Long toSeq;

        @Override
        public Integer call() {
            DumpFilter filter = checked("", this::filterOfRange);
            long beginNs = System.nanoTime();
            RowOutput output = null;
            DumpResult result;
            try (NodeSource node = sources.one()) {
                output = open();
                result = dump(node, filter, output);
            } finally {
                CloseHelper.close(output);
            }
            if (out != null) {
                double seconds = (System.nanoTime() - beginNs) / 1e9;
                say("%s: %,d %s, %,d bytes, %.1f s", out, result.rows(), what, output.bytes(), seconds);
            }
            return end(result, "the record is damaged, what comes before that was written: ");
        }

        private DumpResult dump(NodeSource node, DumpFilter filter, RowOutput output) {
            try (Progress progress = Progress.on(err(), "reading", "bytes", 0)) {
                return what == What.events
                        ? new EventDump(node, filter, format).run(output, progress)
                        : new CommandDump(node, filter, format).run(output, progress);
            }
        }

        private DumpFilter filterOfRange() {
            DumpFilter filter = filter();
            set(from, filter::fromTime);
            set(to, filter::toTime);
            set(fromPosition, filter::fromPosition);
            set(toPosition, filter::toPosition);
            set(fromSeq, filter::fromSeq);
            set(toSeq, filter::toSeq);
            return filter;
        }
    }

    /** {@code tally log tail}: the last events, and those that come. */
    @Command(
            name = "tail",
            description = {
                "Shows the last events of orders and trades. With -f, a filter, --from-seq, --out",
                "or a format other than text, it looks at events of every topic.",
                "-f follows the stream until Ctrl-C. A folder may belong to a node that stops and",
                "starts again. With several --connect, it switches nodes when one is lost,",
                "without a gap or a duplicate."
            },
            exitCodeList = {"0:done", "1:the record could not be read, or is damaged"},
            footer = {
                "  tally log tail -f --connect localhost:9004 --connect localhost:9014",
                "  tally log tail -f --dir node-0 --topic trades --format jsonl",
                "  tally log tail --dir node-0 --from-seq 80000 --limit 10"
            })
    static final class Tail extends RowCommand {
        @Option(
                names = {"-n", "--events"},
                paramLabel = "N",
                description = "Number of last events; a filter chooses among them. Default: ${DEFAULT-VALUE}.")
        private long last = 10;

        @Option(names = "--from-seq", paramLabel = "N", description = "Begin with this event instead of the last ones.")
        private Long fromSeq;

        @Option(
                names = {"-f", "--follow"},
                description = "Follow the stream until Ctrl-C.")
        private boolean isFollowing;

        @Override
        public Integer call() throws Exception {
            check(last >= 0, "-n must be 0 or more");
            check(fromSeq == null || fromSeq >= 1, "--from-seq must be 1 or more");
            DumpFilter filter = filter();
            boolean isOfMarket = !isFollowing && fromSeq == null && isLeftOpen();
            if (isOfMarket) {
                filter.topic("orders").topic("trades");
            }
            DumpResult result;
            try (RowOutput output = open()) {
                EventTail tail = new EventTail(filter, format, output);
                if (isOfMarket) {
                    tail.countTopics();
                }
                long first = fromSeq == null ? EventTail.LAST : fromSeq;
                result = isFollowing ? follow(tail, first) : show(tail, first);
            }
            if (isOfMarket && result.rows() == 0 && last > 0) {
                warn("no order and no trade yet; --topic all shows every event");
            }
            return end(result, "the record is damaged: ");
        }

        private DumpResult show(EventTail tail, long first) {
            try (NodeSource node = sources.one()) {
                return tail.show(node, first, last);
            }
        }

        private DumpResult follow(EventTail tail, long first) throws Exception {
            boolean isFolder =
                    sources.folders().size() == 1 && sources.archives().isEmpty();
            check(
                    isFolder
                            || !sources.archives().isEmpty()
                                    && sources.folders().isEmpty(),
                    "Name one folder with --dir NODE_DIR, or one or several archives with --connect HOST:PORT");
            return untilCtrlC(
                    tail::stop,
                    Duration.ofSeconds(10),
                    () -> isFolder
                            ? tail.follow(sources.folders().get(0), first, last)
                            : tail.follow(sources.archives(), first, last, new Nodes()));
        }

        /** Says on standard error which node was lost, and which one it goes on with. */
        private final class Nodes implements EventStreamListener {
            private boolean isLost;

            @Override
            public void onNode(String archive, long position) {
                if (isLost) {
                    isLost = false;
                    warn("continues with " + archive);
                }
            }

            @Override
            public void onNodeLost(String archive, String detail) {
                if (!isLost) {
                    warn("lost " + archive + ": " + detail);
                }
                isLost = true;
            }
        }
    }
}
