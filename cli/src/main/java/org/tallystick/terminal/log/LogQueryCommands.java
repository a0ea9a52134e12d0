package org.tallystick.terminal.log;

import java.io.BufferedWriter;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.tallystick.archive.index.CheckpointIndex;
import org.tallystick.archive.query.BookAt;
import org.tallystick.archive.query.BookText;
import org.tallystick.archive.query.CloseOutSearch;
import org.tallystick.archive.query.Explanation;
import org.tallystick.archive.query.OrderIndex;
import org.tallystick.archive.query.OrderLives;
import org.tallystick.archive.query.OrderSearch;
import org.tallystick.archive.query.Past;
import org.tallystick.archive.query.Place;
import org.tallystick.archive.query.SessionHistory;
import org.tallystick.archive.query.StateAt;
import org.tallystick.archive.replay.BookCsv;
import org.tallystick.archive.source.NodeSource;
import org.tallystick.archive.source.Text;
import org.tallystick.codecs.schema.OrderNumber;
import org.tallystick.terminal.console.EngineTimeConverter;
import org.tallystick.terminal.console.ExitCodes;
import org.tallystick.terminal.console.Progress;
import org.tallystick.terminal.console.TallyCommand;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands that answer questions about a log; an index of its states beside the node's folder makes them quick. */
final class LogQueryCommands {
    private LogQueryCommands() {}

    /** Prints an answer as JSON or as text. */
    private static <T> void print(T answer, boolean isJson, BiConsumer<T, PrintWriter> asText, PrintWriter out) {
        if (isJson) {
            Text.printJson(out, answer);
        } else {
            asText.accept(answer, out);
        }
    }

    /** {@code tally log book-at}: the market as it was at a place of the log. */
    @Command(
            name = "book-at",
            description = {
                "Shows the market at an engine time, a log position or an event: phases, last prices, books, sessions,",
                "and the open orders of a participant, session or account. Default: the last committed entry. The",
                "first call on a long log builds a checkpoint index beside the node's folder and says how long that",
                "takes. Later calls are quick."
            },
            exitCodeList = {"0:done", "1:no such place or name, or the record cannot be read"},
            footer = {
                "  tally log book-at 2023-02-07T02:30:00Z --dir target/c3/node-0",
                "  tally log book-at 2023-02-07T10:30:00+08:00 --dir target/c3/node-0 --symbol 600519 --levels 5 --orders",
                "  tally log book-at --seq 1234 --dir target/c3/node-0 --session FLOW/flow --json",
                "  tally log book-at --position 6291456 --dir target/c3/node-0 --csv book.csv"
            })
    static final class Book extends TallyCommand {
        @ArgGroup
        private Where where;

        @Mixin
        private LogSources sources;

        @Mixin
        private IndexOptions indexOptions;

        @Option(
                names = "--symbol",
                paramLabel = "SYMBOL",
                description =
                        "Show the book of the instrument that had this symbol then, or of instrument:ID; may be repeated. Default: the only one.")
        private List<String> symbols = new ArrayList<>();

        @Option(
                names = "--levels",
                paramLabel = "N",
                description = "Levels of each side, 0 for all; default: 10, with --json all.")
        private Integer levels;

        @Option(names = "--orders", description = "Also show the orders of these levels, by priority.")
        private boolean withOrders;

        @Option(
                names = "--participant",
                paramLabel = "NAME",
                description = "List the open orders, balances and positions of a participant.")
        private String participant;

        @Option(
                names = "--session",
                paramLabel = "NAME",
                description =
                        "List the open orders that a session entered: PARTICIPANT/SESSION, or SESSION where the name is"
                                + " unique.")
        private String session;

        @Option(
                names = "--account",
                paramLabel = "NAME",
                description =
                        "List the open orders, balances and positions of an account: PARTICIPANT/ACCOUNT, or ACCOUNT"
                                + " where the name is unique; PARTICIPANT for an anonymous one.")
        private String account;

        @Option(
                names = "--csv",
                paramLabel = "FILE",
                description = "Write all resting orders to this file, in the format of a flow run's book.csv.")
        private Path csv;

        @Option(names = "--json", description = "Print one JSON object.")
        private boolean json;

        @Override
        public Integer call() {
            check(levels == null || levels >= 0, "--levels must be 0 or more but was " + levels);
            if (csv != null) {
                sources.checkOutside(csv);
            }
            Place place = where == null ? Place.END : where.place();
            try (NodeSource node = sources.one();
                    StateAt state = reach(node, place)) {
                show(place, state);
                state.notes().forEach(this::warn);
            }
            return ExitCodes.DONE;
        }

        /** A place of the log, named in one of these ways. */
        private static final class Where {
            @Parameters(
                    index = "0",
                    arity = "0..1",
                    paramLabel = "TIME",
                    converter = EngineTimeConverter.class,
                    description =
                            "Engine time in ISO-8601 with a zone, like 2023-02-07T02:30:00Z: the state after the last"
                                    + " transaction of that time or an earlier one.")
            private Long timeNs;

            @Option(
                    names = "--position",
                    paramLabel = "N",
                    description = "Position of the log: the state after the last entry that ends there or before.")
            private Long position;

            @Option(
                    names = "--seq",
                    paramLabel = "N",
                    description = "Number of an event: the state after the transaction that it is part of.")
            private Long seq;

            Place place() {
                if (timeNs != null) {
                    return Place.time(timeNs);
                }
                return position != null ? Place.position(position) : Place.event(seq);
            }
        }

        private StateAt reach(NodeSource node, Place place) {
            Past past = indexOptions.past(node, err());
            try (Progress job = IndexOptions.job(past, err())) {
                return StateAt.reach(past.prepare(place, job), place, job);
            }
        }

        private void show(Place place, StateAt state) {
            int most = levels == null ? json ? 0 : 10 : levels;
            BookAt at =
                    BookAt.of(place, state, new BookAt.Wish(symbols, most, withOrders, participant, session, account));
            if (csv != null) {
                BookCsv.write(state.engine(), symbols, csv);
            }
            print(at, json, BookText::print, out());
        }
    }

    /** {@code tally log explain}: why an event happened. */
    @Command(
            name = "explain",
            description = {
                "Explains in plain words why an event happened: its cause, the book and sessions just before it, and",
                "the rule. 'tally log tail' shows event numbers. Uses the checkpoint index, as book-at does."
            },
            exitCodeList = {"0:done", "1:there is no such event, or the record cannot be read"},
            footer = {
                "  tally log explain 36354 --dir target/c3/node-0",
                "  tally log explain 36354 --dir target/c3/node-0 --json",
                "  tally log explain --close-out ALICE/main --dir target/c3/node-0"
            })
    static final class Explain extends TallyCommand {
        private static final int MOST_NAMED = 10;

        @Parameters(index = "0", arity = "0..1", paramLabel = "SEQ", description = "Number of the event, from 1.")
        private Long seq;

        @Option(
                names = "--close-out",
                paramLabel = "ACCOUNT",
                description = "In place of SEQ, the last liquidation of an account: PARTICIPANT/ACCOUNT, or"
                        + " ACCOUNT where the name is unique; PARTICIPANT for an anonymous one.")
        private String closedOut;

        @Option(
                names = "--deleveraging",
                paramLabel = "ACCOUNT",
                description = "In place of SEQ, the last deleveraging of an account, named as for --close-out.")
        private String deleveraged;

        @Mixin
        private LogSources sources;

        @Mixin
        private IndexOptions indexOptions;

        @Option(names = "--json", description = "Print one JSON object.")
        private boolean json;

        @Override
        public Integer call() {
            check(
                    Stream.of(seq, closedOut, deleveraged)
                                    .filter(Objects::nonNull)
                                    .count()
                            == 1,
                    "Name an event: SEQ, or --close-out ACCOUNT, or --deleveraging ACCOUNT");
            check(seq == null || seq >= 1, "SEQ must be 1 or more but was " + seq);
            try (NodeSource node = sources.one()) {
                print(explain(node), json, Explanation::print, out());
            }
            return ExitCodes.DONE;
        }

        private long lastCloseOut(NodeSource node) {
            List<Long> found;
            try (Progress job = progress("starting", "bytes")) {
                CloseOutSearch search = new CloseOutSearch(node, job);
                found = closedOut == null ? search.deleveragingsOf(deleveraged) : search.of(closedOut);
            }
            int last = found.size() - 1;
            if (last > 0) {
                warn("the account was " + (closedOut == null ? "deleveraged " : "liquidated ") + found.size()
                        + " times; the events before the last: " + found.subList(Math.max(0, last - MOST_NAMED), last));
            }
            return found.get(last);
        }

        private Explanation explain(NodeSource node) {
            long asked = seq == null ? lastCloseOut(node) : seq;
            Past past = indexOptions.past(node, err());
            try (Progress job = IndexOptions.job(past, err())) {
                return Explanation.of(past, asked, job);
            }
        }
    }

    /** {@code tally log order}: the full life of an order. */
    @Command(
            name = "order",
            description = {
                "Shows everything that happened to an order: every event with its time, position and cause, the open",
                "and filled quantity after it, and rejected requests. Name the order by the exchange's id or the",
                "client's. A client's id may have named several orders, one after the other."
            },
            exitCodeList = {"0:done", "1:there is no such order, or the record cannot be read"},
            footer = {
                "  tally log order 17 --dir target/c3/node-0",
                "  tally log order 3-17 --dir target/c3/node-0 --json",
                "  tally log order --cl-ord-id 3886011 --account FLOW --dir target/c3/node-0"
            })
    static final class Order extends TallyCommand {
        @Parameters(
                index = "0",
                arity = "0..1",
                paramLabel = "ID",
                description = "The exchange's id of the order: 17, SHARD-NUMBER such as 3-17, or the full id.")
        private String orderId;

        @Option(
                names = "--cl-ord-id",
                paramLabel = "N",
                description = "Client order id, in place of the exchange's id.")
        private Long clOrdId;

        @Option(names = "--cl-ord-text", paramLabel = "TEXT", description = "Text id, in place of the exchange's id.")
        private String clOrdText;

        @Option(
                names = "--account",
                paramLabel = "NAME",
                description = "Account that gave the client order id: PARTICIPANT/ACCOUNT, or ACCOUNT where the"
                        + " name is unique; PARTICIPANT for an anonymous one. Needed where several accounts"
                        + " used that id.")
        private String account;

        @Mixin
        private LogSources sources;

        @Mixin
        private IndexOptions indexOptions;

        @Option(names = "--json", description = "Print one JSON object.")
        private boolean json;

        @Override
        public Integer call() {
            check(
                    Stream.of(orderId, clOrdId, clOrdText)
                                    .filter(Objects::nonNull)
                                    .count()
                            == 1,
                    "Name an order: ID, or --cl-ord-id N, or --cl-ord-text TEXT");
            check(!"".equals(clOrdText), "--cl-ord-text is empty: expected 1 to 36 characters");
            check(account == null || orderId == null, "--account needs --cl-ord-id or --cl-ord-text");
            try (NodeSource node = sources.one()) {
                OrderLives found = search(node);
                print(found, json, OrderLives::print, out());
                if (found.damage() != null) {
                    warn("not all events could be read: " + found.damage());
                    return ExitCodes.FAILED;
                }
            }
            return ExitCodes.DONE;
        }

        private OrderLives search(NodeSource node) {
            try (Progress job = progress("starting", "bytes")) {
                OrderSearch search = new OrderSearch(node, job);
                if (clOrdText != null) {
                    return search.byClOrdText(clOrdText, account);
                }
                if (clOrdId != null) {
                    return search.byClOrdId(clOrdId, account);
                }
                return search.byOrderId(
                        checked("", () -> OrderNumber.parse(orderId)), indexOptions.orders(node, sources));
            }
        }
    }

    /** {@code tally log session}: all of a session in both directions. */
    @Command(
            name = "session",
            description = {
                "Shows a session in both directions: the client's messages and their results; the exchange's replies",
                "and reports, which an engine reproduces from the log; attachments, gaps and cancel windows. Tokens",
                "are never shown. No log shows whether a reply or report reached the client."
            },
            exitCodeList = {"0:done", "1:there is no such session, or the record cannot be read"},
            footer = {
                "  tally log session FLOW/flow --dir target/c3/node-0",
                "  tally log session flow --dir target/c3/node-0 --from 2023-02-07T02:30:00Z --to 2023-02-07T02:31:00Z",
                "  tally log session FLOW/flow --dir target/c3/node-0 --json > flow.jsonl"
            })
    static final class Session extends TallyCommand {
        @Parameters(
                index = "0",
                paramLabel = "NAME",
                description = "The session: PARTICIPANT/SESSION, or SESSION where the name is unique.")
        private String name;

        @Mixin
        private LogSources sources;

        @Mixin
        private IndexOptions indexOptions;

        @ArgGroup
        private From from;

        @ArgGroup
        private To to;

        @Option(names = "--json", description = "Print JSON lines.")
        private boolean json;

        /** Where the history begins; one of the two, or neither. */
        private static final class From {
            @Option(
                    names = "--from",
                    paramLabel = "TIME",
                    converter = EngineTimeConverter.class,
                    description =
                            "Begin with this engine time, in ISO-8601 with a zone; default: when the session was created.")
            private Long timeNs;

            @Option(
                    names = "--from-position",
                    paramLabel = "N",
                    description = "Begin with the first entry of the log after this position.")
            private Long position;
        }

        /** Where it ends; one of the two, or neither. */
        private static final class To {
            @Option(
                    names = "--to",
                    paramLabel = "TIME",
                    converter = EngineTimeConverter.class,
                    description = "End with this engine time; default: the end of what is committed.")
            private Long timeNs;

            @Option(
                    names = "--to-position",
                    paramLabel = "N",
                    description = "End with the last entry of the log that ends at this position or before.")
            private Long position;
        }

        @Override
        public Integer call() {
            // The terminal's writer flushes with every line, and there may be millions.
            PrintWriter out = new PrintWriter(new BufferedWriter(out(), 1 << 16));
            try (NodeSource node = sources.one();
                    Progress job = progress("starting", "bytes")) {
                Past past = indexOptions.past(node, err());
                new SessionHistory(past, name, job).print(range(), json, out, job);
            }
            return ExitCodes.DONE;
        }

        private SessionHistory.Range range() {
            Place begin = null;
            if (from != null) {
                begin = from.timeNs != null ? Place.time(from.timeNs - 1) : Place.position(from.position);
            }
            Place end = Place.END;
            if (to != null) {
                end = to.timeNs != null ? Place.time(to.timeNs) : Place.position(to.position);
            }
            return new SessionHistory.Range(begin, end);
        }
    }

    /** Where the checkpoint index of a log is; a {@link picocli.CommandLine.Mixin} of the commands that use one. */
    static final class IndexOptions {
        @ArgGroup
        private Choice choice;

        /** Exactly one of the two, or none. */
        private static final class Choice {
            @Option(
                    names = "--index",
                    paramLabel = "DIR",
                    description = "Folder of the log's index; default: NODE_DIR.index, beside the node's folder.")
            private Path folder;

            @Option(
                    names = "--no-index",
                    description = "Use no index: start from the node's own snapshots, or the log's beginning.")
            private boolean isNotWanted;
        }

        /** The past of a node, with the index that was asked for; says what is to be known of it. */
        Past past(NodeSource node, PrintWriter err) {
            Past past = choice != null && choice.isNotWanted
                    ? Past.withoutIndex(node)
                    : Past.withIndex(node, choice == null ? null : choice.folder);
            past.notes().forEach(note -> err.println("tally: " + note));
            err.flush();
            return past;
        }

        /** The index for a search by order id; null if none is wanted, or if the record has no place for one. */
        OrderIndex orders(NodeSource node, LogSources sources) {
            if (choice == null) {
                return node.path() == null ? null : new OrderIndex(node, CheckpointIndex.beside(node));
            }
            if (choice.isNotWanted) {
                return null;
            }
            sources.checkOutside(choice.folder);
            return new OrderIndex(node, choice.folder);
        }

        /** A job that says how long it takes to make the index, if there is to be one. */
        static Progress job(Past past, PrintWriter err) {
            CheckpointIndex index = past.index();
            return Progress.on(err, "starting", "bytes", 0)
                    .estimating(index == null ? null : "building the index " + index.folder + ", once for this log");
        }
    }
}
