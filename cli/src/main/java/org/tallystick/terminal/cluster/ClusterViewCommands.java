package org.tallystick.terminal.cluster;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintWriter;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.tallystick.archive.internal.TextTable;
import org.tallystick.archive.source.MemberArchives;
import org.tallystick.client.access.ClientKey;
import org.tallystick.embedded.ShardFile;
import org.tallystick.node.Member;
import org.tallystick.node.local.ClusterResize;
import org.tallystick.node.local.ClusterStatus;
import org.tallystick.node.local.LocalCluster;
import org.tallystick.node.local.LocalFeed;
import org.tallystick.node.local.LocalNode;
import org.tallystick.node.local.NodeStatus;
import org.tallystick.node.storage.LogsComparison;
import org.tallystick.node.storage.RecordsComparison;
import org.tallystick.terminal.console.CatchUpStatus;
import org.tallystick.terminal.console.ClockStatus;
import org.tallystick.terminal.console.ExitCodes;
import org.tallystick.terminal.console.NamedMembers;
import org.tallystick.terminal.console.PlainWriter;
import org.tallystick.terminal.console.SiteStatus;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The commands that show what the nodes of a cluster say and have. */
final class ClusterViewCommands {
    private ClusterViewCommands() {}

    /** {@code tally cluster status}: what can be seen of the nodes from outside. */
    @Command(
            name = "status",
            description = {
                "Shows the state of each node, one per line.",
                "Reads the nodes' shared memory and changes nothing there. Positions are bytes of the log and of the",
                "event stream; lag is how far the commit position of a node is behind that of the leader. A last line",
                "shows the feed process, which does not change the exit code. With --members it asks each node by",
                "TCP at its first port, with a key of the role view or an operator's with admin. It needs no leader.",
                "If every node takes part, it also asks the leader which instruments lack a protection, except with",
                "--json or --watch."
            },
            exitCodeList = {"0:every node takes part", "1:a node does not, or the key was rejected"},
            footer = {
                "  tally cluster status --dir target/c3",
                "  tally cluster status --json --dir target/c3",
                "  tally cluster status --members a:9000,b:9000,c:9000 --key view.key"
            })
    static final class Status extends ClusterCommands.MembersJob {
        private static final String HOME_AND_CLEAR = "\033[H\033[J";

        @Option(names = "--json", description = "Print it as JSON.")
        private boolean isJson;

        @Option(
                names = "--watch",
                paramLabel = "SECONDS",
                arity = "0..1",
                fallbackValue = "1",
                description = "Refresh it at this interval in seconds, until Ctrl-C; default: 1.")
        private Double watch;

        @Override
        public Integer call() throws Exception {
            while (watch != null) {
                PlainWriter.raw(out()).print(isJson ? "" : HOME_AND_CLEAR);
                showAll();
                Thread.sleep((long) (Math.max(0.1, watch) * 1000));
            }
            return showAll();
        }

        /** Several shards are one object in JSON. */
        private int showAll() throws Exception {
            if (!isJson || clusters().size() < 2) {
                return super.call();
            }
            ObjectNode json = JsonNodeFactory.instance.objectNode();
            ObjectNode all = json.putObject("shards");
            int exitCode = ExitCodes.DONE;
            for (ShardFile.Entry shard : clusters()) {
                ClusterStatus status = statusOf(shard);
                all.set(Integer.toString(shard.number()), json(status, feedOf(shard)));
                exitCode = Math.max(exitCode, exitCode(status));
            }
            say("%s", json.toPrettyString());
            return exitCode;
        }

        @Override
        int run() {
            ClusterStatus status = statusOf(cluster());
            show(status, feedOf(cluster()));
            if (!isJson
                    && watch == null
                    && exitCode(status) == ExitCodes.DONE
                    && status.leader().filter(node -> node.market().books() > 0).isPresent()) {
                sayAll(ProtectionStatus.lines(commands(), members.words(cluster()), this::warn));
            }
            if (dir() != null) {
                ClusterResize.unfinished(dir()).ifPresent(this::warn);
            }
            return exitCode(status);
        }

        private ClusterStatus statusOf(ShardFile.Entry cluster) {
            return cluster.cluster() == null
                    ? members.open(cluster).status()
                    : LocalCluster.open(cluster.cluster()).status();
        }

        /** Null unless it is a cluster of this machine that has one. */
        private static LocalFeed feedOf(ShardFile.Entry cluster) {
            LocalFeed feed = cluster.cluster() == null
                    ? null
                    : LocalCluster.open(cluster.cluster()).feed();
            return feed != null && feed.isWanted() ? feed : null;
        }

        private static int exitCode(ClusterStatus status) {
            return status.nodes().stream().allMatch(node -> status.takesPart(node.id()))
                    ? ExitCodes.DONE
                    : ExitCodes.FAILED;
        }

        private static ObjectNode json(ClusterStatus status, LocalFeed feed) {
            ObjectNode json = ClusterTable.tree(status);
            if (feed != null) {
                ObjectNode process =
                        json.putObject("feed").put("state", state(feed)).put("address", feed.address());
                feed.pid().ifPresent(pid -> process.put("pid", pid));
            }
            return json;
        }

        private void show(ClusterStatus status, LocalFeed feed) {
            PrintWriter out = out();
            if (isJson) {
                out.println(json(status, feed).toPrettyString());
            } else {
                ClusterTable.lines(status).forEach(out::println);
                ClockStatus.line(status).ifPresent(out::println);
                status.nodes().stream()
                        .filter(node -> node.isLeading() && node.market().rulesVersion() > 0)
                        .map(node -> node.market().capacityUsed())
                        .filter(used -> !used.isEmpty())
                        .limit(1)
                        .forEach(used -> out.println(capacity(used)));
                if (feed != null) {
                    out.println("feed: " + state(feed)
                            + feed.pid()
                                    .map(pid -> " at " + feed.address() + ", pid " + pid)
                                    .orElse("")
                            + (feed.hasFailed() ? "; see " + feed.log() + ". 'tally cluster start' starts it" : ""));
                }
            }
            out.flush();
        }

        private static String capacity(Map<String, Long> used) {
            StringJoiner line = new StringJoiner(", ", "capacity used: ", "; others under 1 %")
                    .setEmptyValue("capacity used: under 1 % of each limit");
            used.forEach((limit, share) -> {
                if (share >= 100) {
                    line.add(limit.replace('_', ' ') + " " + share / 100 + " %");
                }
            });
            return line.toString();
        }

        private static String state(LocalFeed feed) {
            return feed.pid().isPresent() ? "running" : feed.hasFailed() ? "ended" : "stopped";
        }
    }

    /** {@code tally cluster logs}: what the nodes have said. */
    @Command(
            name = "logs",
            description = {"Shows the last lines of the nodes' logs.", "The logs are DIR/node-N.log."},
            exitCodeList = {"0:done", "1:a log could not be read"},
            footer = "  tally cluster logs --node 1 -f --dir target/c3")
    static final class Logs extends ClusterCommands.ClusterJob {
        @Option(names = "--node", paramLabel = "N", description = "A node; can be repeated. Default: all.")
        private List<Integer> nodes;

        @Option(
                names = {"-n", "--lines"},
                paramLabel = "N",
                description = "How many lines of each; default: ${DEFAULT-VALUE}.")
        private int lines = 20;

        @Option(
                names = {"-f", "--follow"},
                description = "Follow the logs until Ctrl-C.")
        private boolean isFollowing;

        @Override
        boolean needsOneShard() {
            return isFollowing;
        }

        @Override
        int run() throws IOException, InterruptedException {
            LocalCluster cluster = open();
            List<Integer> ids = nodes(cluster, nodes);
            List<BufferedReader> readers = new ArrayList<>();
            try {
                for (int id : ids) {
                    if (isFollowing) {
                        readers.add(openAtEnd(cluster, id));
                    }
                    cluster.lastLines(id, lines).forEach(line -> show(ids, id, line));
                }
                while (isFollowing) {
                    for (int i = 0; i < ids.size(); i++) {
                        String line;
                        while ((line = readers.get(i).readLine()) != null) {
                            show(ids, ids.get(i), line);
                        }
                    }
                    Thread.sleep(200);
                }
            } finally {
                for (BufferedReader reader : readers) {
                    reader.close();
                }
            }
            return ExitCodes.DONE;
        }

        private static BufferedReader openAtEnd(LocalCluster cluster, int id) throws IOException {
            Path log = cluster.nodes().get(id).log();
            BufferedReader reader = Files.newBufferedReader(log, StandardCharsets.UTF_8);
            reader.skip(Files.size(log));
            return reader;
        }

        /** Every line names its node where there are several. */
        private void show(List<Integer> ids, int id, String line) {
            out().println(ids.size() == 1 || line.contains(" node " + id + " ") ? line : id + " " + line);
            out().flush();
        }
    }

    /** {@code tally cluster verify}: lays the nodes' records side by side. */
    @Command(
            name = "verify",
            description = {
                "Compares the logs and event streams of the nodes, and checks their files.",
                "Reads them from the nodes' files and compares bytes, positions, numbers and hashes. While the",
                "cluster runs, it compares the part that all nodes have. Changes nothing. With --members it reads",
                "the archives of the running nodes, with a key of the role view, and adds the damage that they know of."
            },
            exitCodeList = {"0:the nodes agree", "1:they differ, a record is damaged, or a node does not answer"},
            footer = {
                "  tally cluster verify --dir target/c3",
                "  tally cluster verify --members a:9000,b:9000,c:9000 --key view.key"
            })
    static final class Verify extends ClusterCommands.MembersJob {
        private List<Member> all;
        private ClientKey key;

        @Override
        int run() {
            if (dir() != null && !open().isSpread()) {
                List<Path> folders =
                        open().nodes().stream().map(LocalNode::folder).toList();
                return tell(LogsComparison.doubtsIn(folders), RecordsComparison.compare(folders), List.of());
            }
            all = dir() == null ? cluster().members() : open().members();
            key = members.key() == null && dir() != null
                    ? open().key().map(ClientKey::of).orElse(null)
                    : members.key();
            new NamedMembers(all, cluster().number(), key).check();
            try (MemberArchives archives = MemberArchives.of(all, key)) {
                if (archives.answering().isEmpty()) {
                    throw new IllegalStateException("no archive of " + all
                            + " answers: is the cluster running, and can it reach this machine?");
                }
                List<String> damages = knownDamages();
                if (damages.isEmpty()) {
                    damages.addAll(archives.compareLogs());
                    damages.addAll(knownDamages());
                }
                // A replay of damaged events would end with a less precise error.
                return damages.isEmpty()
                        ? tell(damages, archives.compareEvents(), archives.silent())
                        : tellDoubts(damages);
            }
        }

        private List<String> knownDamages() {
            return new NamedMembers(all, cluster().number(), key)
                    .status().nodes().stream()
                            .filter(NodeStatus::isDamaged)
                            .map(node -> "node-" + node.id() + ": " + node.warning())
                            .collect(Collectors.toCollection(ArrayList::new));
        }

        private int tellDoubts(List<String> doubts) {
            doubts.forEach(doubt -> say("doubt: %s", doubt));
            say("repair a damaged node with 'tally cluster reseed'; see 'Damaged files' in docs/operating/failures.md");
            say("the nodes do NOT have the same record");
            return ExitCodes.FAILED;
        }

        private int tell(List<String> damages, RecordsComparison.Result result, List<Integer> silent) {
            sayAll(lines(result));
            if (!result.isGood() || !damages.isEmpty()) {
                return tellDoubts(Stream.concat(damages.stream(), result.doubts().stream())
                        .distinct()
                        .toList());
            }
            sayWhoHasLess(result);
            if (!silent.isEmpty()) {
                say(silent, "gave no answer, so not all were compared. Those that answered agree");
                return ExitCodes.FAILED;
            }
            say("the nodes have the same record: %,d frames, up to position %,d", result.frames(), result.position());
            return ExitCodes.DONE;
        }

        /** No doubt: a node that was stopped or killed earlier gets the rest when it runs again. */
        private void sayWhoHasLess(RecordsComparison.Result result) {
            long most = result.nodes().stream()
                    .mapToLong(RecordsComparison.Node::events)
                    .max()
                    .orElse(0);
            result.nodes().stream()
                    .filter(node -> node.events() < most)
                    .forEach(node -> say(
                            "%s has %,d fewer events than others, and is compared as far as it goes",
                            node.folder().getFileName(), most - node.events()));
        }

        /** A heading and one line a node. */
        static List<String> lines(RecordsComparison.Result result) {
            TextTable table = new TextTable("node", "position", "events", "running hash", "state hash", "market hash");
            for (RecordsComparison.Node node : result.nodes()) {
                table.row(
                        node.folder().getFileName(),
                        node.position(),
                        node.events(),
                        String.format(Locale.ROOT, "%016x", node.runningHash()),
                        Objects.requireNonNullElse(node.stateHash(), "not asked"),
                        Objects.requireNonNullElse(node.marketHash(), "not asked"));
            }
            return table.lines("node", "running hash", "state hash", "market hash");
        }
    }

    /** The status of a cluster as a person reads it, and as a program does. */
    static final class ClusterTable {
        private static final String NONE = "-";

        private ClusterTable() {}

        /** What both show of a node as a number: name in JSON, heading of the column, value. */
        private record Figure(String name, String heading, ToLongFunction<NodeStatus> value) {}

        private static List<Figure> figures(ClusterStatus status) {
            return List.of(
                    new Figure("term", "term", NodeStatus::term),
                    new Figure("commitPosition", "commit", NodeStatus::commitPosition),
                    new Figure("logPosition", "log", NodeStatus::logPosition),
                    new Figure("lag", "lag", node -> status.lag(node.id())),
                    new Figure("eventPosition", "events", NodeStatus::eventPosition),
                    new Figure("connections", "connections", NodeStatus::connections),
                    new Figure("sessions", "sessions", node -> node.market().sessions()),
                    new Figure("books", "books", node -> node.market().books()),
                    new Figure("orders", "orders", node -> node.market().orders()),
                    new Figure("lastEvent", "last event", node -> node.market().lastSeq()),
                    new Figure("snapshots", "snapshots", NodeStatus::snapshots));
        }

        static List<String> lines(ClusterStatus status) {
            List<List<String>> rows = new ArrayList<>();
            List<String> heading = new ArrayList<>(List.of("node", "pid", "state", "role"));
            figures(status).forEach(figure -> heading.add(figure.heading()));
            heading.addAll(List.of("disk", "uptime", "rules"));
            SiteStatus sites = new SiteStatus(status);
            if (sites.hasSites()) {
                heading.add("site");
            }
            rows.add(heading);
            for (NodeStatus node : status.nodes()) {
                List<String> row = new ArrayList<>();
                row.add(Integer.toString(node.id()));
                row.add(number(node.pid(), "%d"));
                row.add(word(node.state()));
                row.add(node.role() == NodeStatus.Role.NONE ? NONE : word(node.role()));
                for (Figure figure : figures(status)) {
                    row.add(number(figure.value().applyAsLong(node), "%,d"));
                }
                row.add(bytes(node.diskBytes()));
                row.add(node.uptime() == null ? NONE : uptime(node.uptime()));
                row.add(rules(node.market()));
                if (sites.hasSites()) {
                    row.add(node.site().name().isEmpty() ? NONE : node.site().name());
                }
                rows.add(row);
            }
            List<String> lines = new ArrayList<>(TextTable.lines(rows, List.of("state", "role", "site")));
            for (NodeStatus node : status.nodes()) {
                if (node.warning() != null) {
                    lines.add("node " + node.id() + ": " + node.warning());
                }
            }
            lines.addAll(sites.lines());
            return lines;
        }

        static ObjectNode tree(ClusterStatus status) {
            ObjectNode json = JsonNodeFactory.instance.objectNode();
            status.leader().ifPresent(leader -> json.put("leader", leader.id()));
            new SiteStatus(status).put(json);
            ObjectNode nodes = json.putObject("nodes");
            for (NodeStatus node : status.nodes()) {
                ObjectNode each = nodes.putObject(Integer.toString(node.id()));
                putNumber(each, "pid", node.pid());
                each.put("state", word(node.state()));
                each.put("role", word(node.role()));
                each.put("takesPart", status.takesPart(node.id()));
                figures(status)
                        .forEach(figure ->
                                putNumber(each, figure.name(), figure.value().applyAsLong(node)));
                putNumber(each, "diskBytes", node.diskBytes());
                if (node.uptime() != null) {
                    each.put("uptimeMs", node.uptime().toMillis());
                }
                ClockStatus.put(each, node.clocks());
                CatchUpStatus.put(each, node);
                SiteStatus.put(each, node.site());
                putNumber(each, "rulesVersion", node.market().rulesVersion());
                putNumber(each, "knownRulesVersion", node.market().knownRulesVersion());
                node.market()
                        .capacityUsed()
                        .forEach((limit, used) ->
                                each.withObjectProperty("capacityUsed").put(limit, BigDecimal.valueOf(used, 4)));
                if (node.warning() != null) {
                    each.put("warning", node.warning());
                }
                if (node.isDamaged()) {
                    each.put("damaged", true);
                }
            }
            return json;
        }

        private static void putNumber(ObjectNode json, String name, long value) {
            if (value != NodeStatus.NONE) {
                json.put(name, value);
            }
        }

        private static String number(long value, String format) {
            return value == NodeStatus.NONE ? NONE : String.format(Locale.ROOT, format, value);
        }

        private static String rules(NodeStatus.Market market) {
            if (market.rulesVersion() < 1) {
                return NONE;
            }
            boolean knowsNewer = market.knownRulesVersion() > market.rulesVersion();
            return market.rulesVersion() + (knowsNewer ? "/" + market.knownRulesVersion() : "");
        }

        private static String word(Enum<?> value) {
            return value.name().toLowerCase(Locale.ROOT);
        }

        private static String bytes(long bytes) {
            return bytes == NodeStatus.NONE ? NONE : String.format(Locale.ROOT, "%.1f MiB", bytes / (double) (1 << 20));
        }

        private static String uptime(Duration uptime) {
            return uptime.toHours() > 0
                    ? String.format(Locale.ROOT, "%dh%02dm", uptime.toHours(), uptime.toMinutesPart())
                    : String.format(Locale.ROOT, "%dm%02ds", uptime.toMinutes(), uptime.toSecondsPart());
        }
    }
}
