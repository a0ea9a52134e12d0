package org.tallystick.terminal.view;

import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.tallystick.archive.dump.DumpFilter;
import org.tallystick.client.market.MarketFeed;
import org.tallystick.codecs.types.Topic;
import org.tallystick.terminal.console.ExitCodes;
import org.tallystick.terminal.desk.DeskCommand;
import org.tallystick.terminal.desk.PublicDesk;
import org.tallystick.terminal.desk.ShardScope;
import org.tallystick.terminal.desk.TerminalSession;
import org.tallystick.terminal.desk.Wording;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code tally watch}. */
@Command(
        name = "watch",
        description = {
            "Follows your reports, or the event stream by topic.",
            "Reports are those of all your sessions, alerts and liquidations included. Events read as in"
                    + " 'tally log tail'.",
            "When a node is lost it fails over to another, without a gap or a duplicate.",
            "At a binary gateway without a key, it follows the public trades and phases."
        },
        footer = {
            "  tally watch --as ALICE",
            "  tally watch --from-seq 1 --once",
            "  tally watch --topic trades,instruments --symbol ABC --json"
        })
public final class WatchCommand extends DeskCommand {
    @Option(
            names = "--topic",
            paramLabel = "TOPIC",
            split = ",",
            description =
                    "Events instead of reports: orders, trades, books, accounts, sessions, instruments, controls, blocks, money or all."
                            + " They are those of all participants, so a key needs the role view.")
    private List<String> topics = new ArrayList<>();

    @Option(names = "--symbol", paramLabel = "SYMBOL", description = "Only what concerns this instrument.")
    private String symbol;

    @Option(
            names = "--from-seq",
            paramLabel = "N",
            description = "Begin with this event; default: the next one, with --once the oldest that is kept.")
    private Long fromSeq;

    @Option(names = "--once", description = "End at the present.")
    private boolean isOnce;

    @Option(names = "--limit", paramLabel = "N", description = "End after N lines.")
    private long limit = Long.MAX_VALUE;

    private Lines lines;

    /** Each shard numbers its own events, so only the first one means the same on all. */
    @Override
    protected ShardScope scope() {
        if (symbol == null && fromSeq != null && fromSeq > 1) {
            return ShardScope.NAMED;
        }
        return ShardScope.ofSymbolOr(symbol, isOnce ? ShardScope.LIST : ShardScope.OWN);
    }

    @Override
    protected int run() {
        check(fromSeq == null || fromSeq > 0, "--from-seq " + fromSeq + ": expected 1 or more");
        check(limit > 0, "--limit " + limit + ": expected 1 or more");
        DumpFilter filter = filter();
        boolean isForAllShards = shards() != null && symbol == null;
        Watch.Wish wish = new Watch.Wish(topics.isEmpty(), symbol, fromSeq, isOnce, isJson(), isForAllShards);
        lines = lines != null && isUnited() ? lines : new Lines();
        if (connection().isPublic()) {
            check(
                    topics.isEmpty() && fromSeq == null && !isOnce,
                    "Without --key there is only the public feed, which has no --topic, --from-seq or --once");
            try (MarketFeed feed = new MarketFeed()) {
                new PublicWatch(feed, lines, isJson()).run(new PublicDesk(desks(), connection(), feed), symbol);
            }
        } else if (isForAllShards && !isOnce) {
            try {
                shards().follow(desk -> begin(desk, wish).run(filter()), this::warn);
            } finally {
                lines.end();
            }
        } else {
            begin(desk(), wish).run(filter);
        }
        return ExitCodes.DONE;
    }

    private DumpFilter filter() {
        DumpFilter filter = new DumpFilter().limit(limit);
        if (topics.stream().noneMatch("all"::equalsIgnoreCase)) {
            topics.forEach(topic ->
                    filter.topic(Wording.value(Topic.class, "topic", topic).name()));
        }
        return filter;
    }

    private Watch begin(TerminalSession desk, Watch.Wish wish) {
        check(
                topics.isEmpty() || !desk.isThroughGateway(),
                "--topic needs the event stream, which a binary gateway does not serve: give --cluster DIR or --members");
        Watch watch = new Watch(desk, wish, lines);
        if (!isOnce) {
            warn("watching " + (topics.isEmpty() ? "the reports of " + desk.participant() : String.join(", ", topics))
                    + (wish.namesShard() ? " on shard " + desk.shard() : "") + "; Ctrl-C ends it");
        }
        return watch;
    }

    /** Counts what all shards print. */
    private final class Lines implements Watch.Output {
        private final AtomicLong left = new AtomicLong(limit);

        @Override
        public void show(List<String> report) {
            synchronized (left) {
                if (left.get() > 0) {
                    sayAll(report);
                    left.decrementAndGet();
                }
            }
        }

        @Override
        public void showEvents(List<String> events) {
            synchronized (left) {
                List<String> shown = events.subList(0, (int) Math.min(events.size(), left.get()));
                if (!shown.isEmpty()) {
                    say("%s", String.join(System.lineSeparator(), shown));
                    left.addAndGet(-shown.size());
                }
            }
        }

        void end() {
            synchronized (left) {
                left.set(0);
            }
        }

        @Override
        public void warning(String text) {
            err().println("tally: " + text);
            err().flush();
        }

        @Override
        public boolean isFull() {
            return left.get() == 0;
        }

        @Override
        public boolean isUnread() {
            return WatchCommand.this.isUnread();
        }

        @Override
        public PrintWriter err() {
            return WatchCommand.this.err();
        }
    }
}
