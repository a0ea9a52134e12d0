package org.tallystick.venue;

import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.tallystick.base.Addresses;
import org.tallystick.base.Spelling;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.node.NodeSettings;
import org.tallystick.node.local.LocalClusterConfig;
import org.tallystick.node.local.LocalShards;

/** What {@code venue.conf} says, with each value checked by itself. A part that it does not name is not run. */
public final class VenueFile {
    /** The export's default file, which an HTTP gateway can keep as views of its history. */
    static final String VIEWS = "export.duckdb";

    public static final String NODES = "nodes";
    static final String SHARDS = "shards";
    public static final String PORTS = "ports";
    static final String HEAP = "heap";
    static final String DURABILITY = "durability";
    static final String THREADING = "threading";
    static final String FEEDS = "feeds";
    static final String RETENTION = "retention";
    public static final String INSTRUMENTS = "instruments";
    public static final String INSTRUMENT_OPTIONS = "instruments.options";
    static final String METRICS = "metrics";
    public static final String BOOTSTRAP_KEY = "node.bootstrapKey";
    static final String NODE_PREFIX = "node.";
    public static final String HOST = "[\\w.-]+|\\[[\\p{XDigit}:.]+]";

    public static final int PORTS_PER_SHARD = 100;
    static final int MAX_GATEWAYS = 10;
    public static final int DEFAULT_PORTS = 20_000;

    /** Where {@code binary = on} listens, from the venue's first port. The next five have these gateways' metrics. */
    public static final int BINARY_OFFSET = 54;

    private static final int MAX_BINARY_GATEWAYS = 5;
    private static final String ON = "(?i)on|yes|true";
    private static final int MAX_PORT = 65_535;
    public static final String OFF = "(?i)off|no|false|none";
    private static final Pattern ADDRESS = Pattern.compile("(?:(" + HOST + "):)?(\\d{1,5})");
    private static final Set<String> OWN_NODE_SETTINGS =
            Set.of("folder", "memberId", "members", DURABILITY, THREADING, METRICS, "nodeKey", "log");

    public final ConfFile conf;
    public final int nodes;
    public final int shards;
    final int ports;
    final int feeds;
    public final VenueHosts hosts;
    public final String durability;

    /** Null keeps that of the last start. */
    public final String threading;

    /** The host on which all parts serve their metrics and probes. */
    public final String metrics;

    public final List<InetSocketAddress> http;
    public final List<InetSocketAddress> fix;
    public final List<InetSocketAddress> binary;
    final boolean hasSeal;
    final boolean hasRelay;
    public final List<String> instruments;
    public final SortedMap<String, String> nodeSettings = new TreeMap<>();

    /** Null if it is off, like the next two. */
    public final String backup;

    final String retention;
    public final String export;

    public VenueFile(ConfFile conf) {
        this.conf = conf;
        readKeys();
        conf.require(conf.line(NODES) > 0, NODES, "every venue needs this key: 1, 3 or 5");
        VenueHosts.requireOddCount(conf);
        nodes = Integer.parseInt(conf.get(NODES, null, "[135]", "1, 3 or 5"));
        shards = conf.number(SHARDS, 1, 1, LocalShards.MOST);
        ports = conf.number(PORTS, DEFAULT_PORTS, Part.FIRST_USER_PORT, MAX_PORT + 1 - shards * PORTS_PER_SHARD);
        feeds = conf.get(FEEDS, "").matches(OFF)
                ? 0
                : conf.number(FEEDS, VenueHosts.areNamed(conf) ? nodes : Math.min(2, nodes), 0, 5);
        conf.require(
                feeds <= nodes, FEEDS, "at most one for each node, because clients look for them beside the nodes");
        hosts = new VenueHosts(conf, nodes, feeds);
        durability = conf.get(DURABILITY, "disk", "disk|memory", "disk or memory");
        threading = conf.get(THREADING, null, "auto|quiet|local|dedicated", "auto, quiet, local or dedicated");
        metrics = Addresses.bracketed(conf.get(METRICS, Part.LOOPBACK));
        conf.require(
                metrics.matches("(?!(" + ForeignSyntax.SWITCHES + "|all|\\d+|\\[[^:]*])$)(" + HOST + ")"),
                METRICS,
                "expected a host without a port: 127.0.0.1, another address of this machine, or 0.0.0.0 for all, but found '"
                        + metrics + "'");
        String open = NODE_PREFIX + NodeSettings.Key.OPEN_NETWORK.text;
        conf.require(
                !hasOpenMetrics() || "true".equals(conf.get(open, "true")),
                open,
                "contradicts " + (hosts.areSeveral() ? "hosts" : "metrics in line " + conf.line(METRICS))
                        + ". Remove one of them");
        http = addresses("http", MAX_GATEWAYS, MAX_PORT);
        fix = addresses("fix", MAX_GATEWAYS, MAX_PORT + 1 - shards);
        // Not 9880: that is the usual FIX port of shard 2, and a second venue would have to move it.
        binary = conf.get("binary", "").matches(ON)
                ? List.of(InetSocketAddress.createUnresolved(Part.LOOPBACK, ports + BINARY_OFFSET))
                : addresses("binary", MAX_BINARY_GATEWAYS, MAX_PORT);
        hasSeal = isOn("seal");
        hasRelay = isOn("relay") && shards > 1;
        backup = unlessOff("backup", "(?!(on|yes|true)$)[^~$].*", "a directory, without ~ or $");
        retention = unlessOff(RETENTION, "[1-9]\\d{0,4}[hdMGT]", "an age or size such as 30d or 200G");
        conf.require(retention == null || backup != null, RETENTION, "needs a backup: only what it holds is purged");
        conf.require(
                !conf.get("export", "").matches("(?i).*(://[^/]*:.*@|password=).*"),
                "export",
                "other users can see a password in a command line. Put PGPASSWORD=... into secrets.env instead");
        export = unlessOff("export", "duckdb:[^~$].*|postgres(ql)?://.+", "duckdb:FILE, postgres://USER@HOST/DATABASE");
        instruments = list(INSTRUMENTS);
        instruments.forEach(symbol -> conf.require(
                symbol.matches("(?![-@])[!-~]{1," + MessageLimits.MAX_NAME_LENGTH + "}"),
                INSTRUMENTS,
                "'" + symbol + "' is not a symbol: expected up to " + MessageLimits.MAX_NAME_LENGTH
                        + " ASCII characters without spaces, and commas only between symbols"));
        Stream.of(PartKind.values()).forEach(this::heap);
        hosts.check(this);
    }

    private void readKeys() {
        Set<String> known = new TreeSet<>(
                List.of(NODES, SHARDS, PORTS, HEAP, DURABILITY, THREADING, FEEDS, RETENTION, INSTRUMENTS, METRICS));
        EnumSet.range(PartKind.HTTP, PartKind.RELAY).forEach(kind -> known.add(kind.toString()));
        EnumSet.range(PartKind.FEED, PartKind.RELAY)
                .forEach(kind -> known.addAll(List.of(kind + ".heap", kind + ".options")));
        known.add(INSTRUMENT_OPTIONS);
        known.add(VenueHosts.KEY);
        Stream.of(PartKind.values()).map(VenueHosts::keyOf).forEach(known::add);
        Stream.of(NodeSettings.Key.values()).forEach(key -> known.add(NODE_PREFIX + key.text));
        conf.values().forEach((key, value) -> {
            conf.requirePlainKey(key);
            if (key.startsWith(NODE_PREFIX) && NodeSettings.RETIRED.contains(key.substring(NODE_PREFIX.length()))) {
                return;
            }
            if (!known.contains(key)) {
                String hint = Spelling.nearest(key, known)
                        .map(name -> "Did you mean " + name + "? ")
                        .orElse("");
                throw conf.wrong(key, "unknown key. " + hint + "See docs/operating/venue.md", null);
            }
            conf.require(!value.isEmpty(), key, "has no value. Give it one, or remove the line");
            if (key.startsWith(NODE_PREFIX) && !key.equals(VenueHosts.keyOf(PartKind.NODE))) {
                String setting = key.substring(NODE_PREFIX.length());
                conf.require(
                        !OWN_NODE_SETTINGS.contains(setting),
                        key,
                        "a venue sets this itself. "
                                + (known.contains(setting) ? "Use the key " + setting : "Remove the line"));
                nodeSettings.put(setting, value);
            }
        });
    }

    /** The arguments of {@code instrument add} for one of the file's symbols. */
    public List<String> listing(String symbol) {
        return Stream.concat(Stream.of(symbol), conf.words(INSTRUMENT_OPTIONS).stream())
                .toList();
    }

    public boolean hasOpenMetrics() {
        return hosts.areSeveral() || !isLoopback(metrics);
    }

    static boolean isLoopback(String host) {
        return List.of(Part.LOOPBACK, "localhost", "[::1]").contains(host);
    }

    static boolean isWildcard(String host) {
        return host.matches("[0.]+|\\[[0:]+]");
    }

    /** The address that the metrics of a host's parts bind. The host is null on one machine. */
    String metricsOn(String host) {
        return host == null || isWildcard(metrics) ? metrics : host;
    }

    /** Whether the file turns a kind of part on. */
    boolean has(PartKind kind) {
        return switch (kind) {
            case NODE -> true;
            case FEED -> feeds > 0;
            case HTTP -> !http.isEmpty();
            case FIX -> !fix.isEmpty();
            case BINARY -> !binary.isEmpty();
            case BACKUP -> backup != null;
            case SEAL -> hasSeal;
            case EXPORT -> export != null;
            case RELAY -> hasRelay;
        };
    }

    /** Where this machine reaches the metrics and probes. */
    public String probeHost() {
        return isWildcard(metrics) ? Part.LOOPBACK : metrics;
    }

    /** Null unless the export goes to DuckDB. */
    public String exportFile() {
        return export != null && export.startsWith("duckdb:") ? export.split(":", 2)[1] : null;
    }

    /** A line for each key that an earlier file had otherwise. */
    public List<String> changesSince(VenueFile earlier) {
        return Stream.concat(conf.values().keySet().stream(), earlier.conf.values().keySet().stream())
                .distinct()
                .filter(key -> !conf.get(key, "").equals(earlier.conf.get(key, "")))
                .map(key ->
                        key + " has changed from " + earlier.conf.get(key, "unset") + " to " + conf.get(key, "unset"))
                .toList();
    }

    public String heap(PartKind kind) {
        boolean isNode = kind == PartKind.NODE;
        String key = isNode ? HEAP : kind + ".heap";
        String heap = conf.get(
                        key,
                        isNode
                                ? LocalClusterConfig.NEW_CLUSTER_HEAP
                                : kind.heap.byDefault(kind.spansShards() ? shards : 1),
                        "[1-9]\\d{0,5}[mM]|[1-9]\\d{0,2}[gG]",
                        "a size such as 512m or 2g")
                .toLowerCase(Locale.ROOT);
        int leastMb = isNode ? 256 : 64;
        conf.require(HeapNeed.megabytesOf(heap) >= leastMb, key, "expected at least " + leastMb + "m");
        return heap;
    }

    private boolean isOn(String key) {
        return unlessOff(key, ON, "on") != null;
    }

    private String unlessOff(String key, String form, String expected) {
        return conf.get(key, "off").matches(OFF) ? null : conf.get(key, null, form, expected + ", or off");
    }

    private List<String> list(String key) {
        String value = conf.get(key, "off");
        return value.matches(OFF) ? List.of() : List.of(value.split("\\s*,\\s*", -1));
    }

    private List<InetSocketAddress> addresses(String key, int most, int maxPort) {
        conf.require(list(key).size() <= most, key, "expected at most " + most + " addresses");
        List<InetSocketAddress> all = new ArrayList<>();
        for (String text : list(key)) {
            Matcher address = ADDRESS.matcher(text);
            int port = address.matches() ? Integer.parseInt(address.group(2)) : 0;
            conf.require(
                    port >= 1 && port <= maxPort,
                    key,
                    "expected HOST:PORT with a port from 1 to " + maxPort + ", or off, but found '" + text
                            + "'. Several read 127.0.0.1:8080, 127.0.0.1:8081" + Addresses.bracketHint(text));
            all.add(InetSocketAddress.createUnresolved(
                    Objects.requireNonNullElse(address.group(1), Part.LOOPBACK), port));
        }
        return all;
    }
}
