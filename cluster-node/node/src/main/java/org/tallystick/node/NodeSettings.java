package org.tallystick.node;

import io.aeron.logbuffer.FrameDescriptor;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.tallystick.codecs.keys.SigningKey;
import org.tallystick.codecs.keys.VerifyingKey;
import org.tallystick.node.access.AccessConfig;
import org.tallystick.node.consensus.ClockRule;
import org.tallystick.node.consensus.Placement;
import org.tallystick.node.driver.PinnedThreads;
import org.tallystick.node.storage.StorageConfig;
import org.tallystick.node.throttle.MessageRates;

/**
 * Reads a node's configuration: from a file of properties, over it from the environment ({@code TALLYSTICK_MEMBER_ID}),
 * over that from {@code -D} ({@code -Dtallystick.memberId}). Keys that are not {@linkplain Key known} are refused; those
 * that begin with {@code aeron.} go to Aeron as they are.
 */
public final class NodeSettings {
    /** Keys that stored settings may have, and that have no effect. */
    public static final Set<String> RETIRED = Set.of(SettingsNote.REQUIRE_KEYS, "whenEmpty");

    private static final long KIBI = 1L << 10;

    private final StatedSettings stated;

    private NodeSettings(StatedSettings stated) {
        this.stated = stated;
    }

    public enum Key {
        FOLDER("folder", "path", "none: it must be set", "any", "where log, event stream and snapshots are kept"),
        MEMBER_ID("memberId", "number", "0", "0 to members - 1", "which member of its cluster the node is"),
        MEMBERS(
                "members",
                "host:port,...",
                "none: a node alone, over shared memory",
                "1 to 9 members",
                "base ports of all members in the order of their ids; each takes five UDP ports in a row"),
        SITE(
                "site",
                "name, or name,... for all members",
                "none",
                "up to 63 letters, digits and . _ - each",
                "data centre or zone of this member; of a list, it takes the name at its memberId"),
        PREFERRED_SITE(
                "preferredSite",
                "name",
                "none",
                "up to 63 letters, digits and . _ -",
                "site to which leadership returns; the same on all members"),
        OPEN_NETWORK("openNetwork", "true or false", "false", "", "whether the node may listen beyond loopback"),
        PRIVATE_NETWORK(
                "privateNetwork",
                "true or false",
                "false",
                "",
                "states that no stranger can reach or read the members' network, although its addresses are public"),
        BOOTSTRAP_KEY(
                "bootstrapKey",
                "public key,...",
                "none: it must be set with members",
                "64 hexadecimal digits each",
                "key that administers the exchange without being registered, until it is revoked"),
        NODE_KEY(
                "nodeKey",
                "path",
                "none: it must be set with members",
                "a readable private key",
                "key with which the nodes authenticate each other; the same on all nodes"),
        DURABILITY("durability", "", "disk", "disk, memory", "what an acknowledged command survives"),
        THREADING("threading", "", "auto", "auto, local, quiet, dedicated", "how the node uses the cores"),
        CPUS(
                "cpus",
                "core,...",
                "the last five",
                "five cores",
                "cores of sender, receiver, archive, consensus module and service with threading=dedicated"),
        MAX_BATCH_INTERVAL(
                "maxBatchInterval",
                "duration",
                "2ms",
                "off, or up to 10ms",
                "longest mean interval at which a leader with threading=auto paces its syncs"),
        HEARTBEAT_TIMEOUT(
                "heartbeatTimeout",
                "duration",
                "1s with disk, 300ms with memory",
                "100ms to 60s",
                "silence after which followers elect another leader; heartbeats come ten times as often"),
        CONNECTION_TIMEOUT(
                "connectionTimeout", "duration", "10s", "1s to 1h", "silence after which a connection is closed"),
        STALL_TIMEOUT(
                "stallTimeout",
                "duration",
                "60s",
                "heartbeatTimeout to 1h, above 1s",
                "time after which a stalled part of the node, or client of its media driver, is dead; less than 5s counts as 5s"),
        MAX_CONNECTIONS(
                "maxConnections",
                "number",
                "1024",
                "members + 1 to 10000",
                "most connections at once, of which each member takes one"),
        SHARED_MESSAGE_RATE(
                "sharedMessageRate",
                "number",
                "fair queuing",
                "0 for no limit",
                "messages per second that the leader takes from a participant while another one trades"),
        MAX_MESSAGE_RATE(
                "maxMessageRate",
                "number",
                "0",
                "0 for no limit",
                "orders per second above which the leader slows any participant, also one that is alone"),
        MTU(
                "mtu",
                "bytes",
                "8k",
                "1216 to 65504, by 32",
                "maximum length of a datagram; more than 8k counts as 8k, and the log keeps that of the first start"),
        LOG_TERM_LENGTH(
                "logTermLength",
                "bytes",
                "16m",
                "64k to 1g, a power of two",
                "length of Aeron's term buffers for the Raft log"),
        TERM_LENGTH(
                "termLength",
                "bytes",
                "1m",
                "64k to 1g, a power of two",
                "length of Aeron's term buffers for other streams; 64k counts as 128k"),
        SHARED_MEMORY(
                "sharedMemory",
                "bytes",
                "0",
                "0 for the size of its file system, or at least what the node names",
                "most shared memory that the node takes; it rejects connections that do not fit"),
        REPORT_BACKLOG(
                "reportBacklog",
                "bytes",
                "256m",
                "0 for none",
                "most memory of the leader for unsent reports that no longer fit their sessions' rings"),
        SEGMENT_LENGTH(
                "segmentLength",
                "bytes",
                "64m",
                "logTermLength to 1g, a power of two",
                "length of a recording's files; fixed at the first start"),
        SNAPSHOT_INTERVAL("snapshotInterval", "duration", "0", "0 for never, to 30d", "time between two snapshots"),
        SNAPSHOT_LOG_LENGTH("snapshotLogLength", "bytes", "128m", "0 for never", "bytes of log between two snapshots"),
        SNAPSHOT_ON_STOP("snapshotOnStop", "true or false", "false", "", "whether stopping takes a snapshot first"),
        SNAPSHOTS_KEPT("snapshotsKept", "number", "2", "2 or more, 0 for all", "newest snapshots that are kept"),
        SNAPSHOT_COPY_LENGTH(
                "snapshotCopyLength",
                "bytes",
                "256m",
                "0 for no copy",
                "most memory for the copy from which a snapshot is written"),
        DISK_WARNING(
                "diskWarning",
                "bytes",
                "10g",
                "0 for never",
                "free space on the folder's disk below which the node warns"),
        DISK_RESERVE(
                "diskReserve",
                "bytes",
                "256m",
                "0 for never",
                "free space below which the node stops; to start it needs 256m more, and 512m at least"),
        SCRUB_RATE(
                "scrubRate", "bytes", "16m", "0 for never", "most bytes per second that the check of old files reads"),
        ACCEPT_LOSS(
                "acceptLoss",
                "log position",
                "none",
                "the one that the node names when it refuses to start",
                "accepts the loss of all log after this position; remove it after the start"),
        WARM_UP(
                "warmUp",
                "duration",
                "12s",
                "off, or up to 30s",
                "longest time for which a node's process warms up before it joins its cluster"),
        MAX_CLOCK_OFFSET(
                "maxClockOffset",
                "duration",
                "5s",
                "off, or 1s to 1d",
                "distance from the majority's clock beyond which a member does not lead"),
        MAX_CLOCK_GAP(
                "maxClockGap",
                "duration",
                "30d",
                "off, or 1m to 36500d",
                "time since the log's last entry beyond which a start needs the operator's consent"),
        METRICS("metrics", "host:port", "none", "a loopback address unless openNetwork", "where the metrics page is"),
        LOG(
                "log",
                "path",
                "node.log in the folder",
                "none for no file",
                "file of elections, warnings and errors; rotated at 8 MiB, and four old files are kept");

        public final String text;
        public final String unit;
        public final String defaultValue;
        public final String range;
        public final String meaning;

        Key(String text, String unit, String defaultValue, String range, String meaning) {
            this.text = text;
            this.unit = unit;
            this.defaultValue = defaultValue;
            this.range = range;
            this.meaning = meaning;
        }

        public String variable() {
            return "TALLYSTICK_" + name();
        }

        static Key of(String text) {
            for (Key key : values()) {
                if (key.text.equals(text)) {
                    return key;
                }
            }
            return null;
        }
    }

    /** Reads all sources; the file may be null. Throws what is wrong, with source, key and what was expected. */
    public static NodeConfig read(Path file, Map<String, String> environment, Properties system) {
        return from(file, environment, system).config(false);
    }

    static NodeSettings from(Path file, Map<String, String> environment, Properties system) {
        NodeSettings settings = new NodeSettings(new StatedSettings(file, environment, system));
        settings.isPrivateNetwork();
        settings.scrubRate();
        settings.maxBatchInterval();
        settings.warmUp();
        settings.clockRule();
        settings.placement();
        return settings;
    }

    Map<Key, String> stated() {
        return stated.values();
    }

    /** Zero for none. It belongs to the process, so it is no part of {@link NodeConfig}. */
    Duration warmUp() {
        return durationOrOff(Key.WARM_UP, "0", "30s");
    }

    ClockRule clockRule() {
        return new ClockRule(
                durationOrOff(Key.MAX_CLOCK_OFFSET, "1s", "1d").toNanos(),
                durationOrOff(Key.MAX_CLOCK_GAP, "1m", "36500d").toNanos());
    }

    Placement placement() {
        List<String> sites = of(
                Key.SITE,
                List.of(""),
                value -> Stream.of(value.split(",", -1))
                        .map(name -> siteName(name.strip()))
                        .toList());
        int index = sites.size() == 1 ? 0 : intOf(Key.MEMBER_ID, 0, 0, NodeConfig.MAX_MEMBERS - 1);
        int members = of(Key.MEMBERS, List.<Member>of(), Member::parse).size();
        if (sites.size() > 1 && sites.size() < Math.max(members, index + 1)) {
            throw new IllegalArgumentException(stated.sourceOf(Key.SITE) + ": site=" + stated().get(Key.SITE)
                    + " names no site for member " + sites.size() + ", expected one name, or one for each member");
        }
        return new Placement(sites.get(index), of(Key.PREFERRED_SITE, "", NodeSettings::siteName));
    }

    private static String siteName(String text) {
        if (!Placement.isName(text)) {
            throw new IllegalArgumentException();
        }
        return text;
    }

    private Duration durationOrOff(Key key, String least, String greatest) {
        return "off".equals(stated().get(key)) ? Duration.ZERO : durationOf(key, key.defaultValue, least, greatest);
    }

    Duration maxBatchInterval() {
        return durationOrOff(Key.MAX_BATCH_INTERVAL, "0", "10ms");
    }

    long scrubRate() {
        return bytesOf(Key.SCRUB_RATE);
    }

    boolean isPrivateNetwork() {
        return booleanOf(Key.PRIVATE_NETWORK);
    }

    /** With {@code admitsNames}, the node requires no keys. No setting asks for that. */
    NodeConfig config(boolean admitsNames) {
        String folder = stated().get(Key.FOLDER);
        if (folder == null || folder.isEmpty()) {
            throw new IllegalArgumentException("'folder' is not set: where should the node keep its data?");
        }
        stated.checkUnambiguous(Path.of(folder));
        NodeConfig.Buffers buffers = NodeConfig.Buffers.DEFAULT;
        NodeConfig.Snapshots snapshots = NodeConfig.Snapshots.DEFAULT;
        List<Member> members = of(Key.MEMBERS, List.of(), Member::parse);
        try {
            return NodeConfig.builder(Path.of(folder))
                    .member(intOf(Key.MEMBER_ID, 0, 0, NodeConfig.MAX_MEMBERS - 1), members)
                    .isOpenNetwork(booleanOf(Key.OPEN_NETWORK))
                    .access(access(admitsNames))
                    .durability(of(Key.DURABILITY, Durability.DISK, value -> oneOf(Durability.values(), value)))
                    .threading(
                            of(Key.THREADING, Threading.AUTO, value -> oneOf(Threading.values(), value)),
                            of(Key.CPUS, List.of(), PinnedThreads::parse))
                    .heartbeatTimeout(durationOf(Key.HEARTBEAT_TIMEOUT, null, "100ms", "60s"))
                    .connectionTimeout(durationOf(Key.CONNECTION_TIMEOUT, "10s", "1s", "1h"))
                    .stallTimeout(durationOf(Key.STALL_TIMEOUT, "60s", "100ms", "1h"))
                    .maxConnections(intOf(Key.MAX_CONNECTIONS, 1024, members.size() + 1, NodeConfig.MAX_CONNECTIONS))
                    .buffers(new NodeConfig.Buffers(
                            of(Key.MTU, buffers.mtuLength(), NodeSettings::parseMtu),
                            lengthOf(Key.LOG_TERM_LENGTH, buffers.logTermLength(), 64 * KIBI, KIBI * KIBI * KIBI),
                            lengthOf(Key.TERM_LENGTH, buffers.termLength(), 64 * KIBI, KIBI * KIBI * KIBI),
                            lengthOf(Key.SEGMENT_LENGTH, buffers.segmentLength(), 64 * KIBI, KIBI * KIBI * KIBI),
                            bytesOf(Key.SHARED_MEMORY),
                            bytesOf(Key.REPORT_BACKLOG)))
                    .snapshots(new NodeConfig.Snapshots(
                            durationOf(Key.SNAPSHOT_INTERVAL, "0", "0", "30d"),
                            bytesOf(Key.SNAPSHOT_LOG_LENGTH),
                            booleanOf(Key.SNAPSHOT_ON_STOP),
                            intOf(Key.SNAPSHOTS_KEPT, snapshots.kept(), 0, Integer.MAX_VALUE),
                            bytesOf(Key.SNAPSHOT_COPY_LENGTH)))
                    .disk(bytesOf(Key.DISK_WARNING), bytesOf(Key.DISK_RESERVE))
                    .acceptLoss(of(
                            Key.ACCEPT_LOSS,
                            StorageConfig.NO_LOSS,
                            value -> within(Long.parseLong(value), 0, Long.MAX_VALUE)))
                    .metricsAddress(of(Key.METRICS, null, Function.identity()))
                    .logFile(of(
                            Key.LOG,
                            Path.of(folder).resolve("node.log"),
                            value -> value.equals("none") ? null : Path.of(value)))
                    .build();
        } catch (SettingException e) {
            throw e;
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("the configuration contradicts itself: " + e.getMessage(), e);
        }
    }

    private AccessConfig access(boolean admitsNames) {
        // A node without members binds no port. As with an embedded exchange, only its own user reaches its memory.
        boolean isEmbedded = Stream.of(Key.MEMBERS, Key.BOOTSTRAP_KEY)
                .allMatch(key -> stated().getOrDefault(key, "").isEmpty());
        return new AccessConfig(
                !admitsNames && !isEmbedded,
                of(
                        Key.BOOTSTRAP_KEY,
                        List.of(),
                        value -> Stream.of(value.split(","))
                                .map(VerifyingKey::parse)
                                .toList()),
                of(Key.NODE_KEY, null, value -> SigningKey.read(Path.of(value))),
                new MessageRates(
                        intOf(Key.SHARED_MESSAGE_RATE, MessageRates.DEFAULT.shared(), 0, Integer.MAX_VALUE),
                        intOf(Key.MAX_MESSAGE_RATE, MessageRates.DEFAULT.max(), 0, Integer.MAX_VALUE),
                        of(Key.SHARED_MESSAGE_RATE, MessageRates.DEFAULT.costly(), any -> 0)));
    }

    private <T> T of(Key key, T defaultValue, Function<String, T> parser) {
        String value = stated().get(key);
        if (value == null || value.isEmpty()) {
            return defaultValue;
        }
        try {
            return parser.apply(value);
        } catch (IllegalArgumentException | UncheckedIOException e) {
            throw new SettingException(
                    stated.sourceOf(key) + ": " + key.text + "=" + value + ", expected " + key.unit
                            + (key.range.isEmpty() || key.unit.isEmpty() ? "" : ", ") + key.range,
                    e);
        }
    }

    private int intOf(Key key, int defaultValue, int least, int greatest) {
        return of(key, defaultValue, value -> (int) within(Long.parseLong(value), least, greatest));
    }

    private int lengthOf(Key key, int defaultValue, long least, long greatest) {
        return of(key, defaultValue, value -> (int) within(parseLength(value), least, greatest));
    }

    /** A length that may be any, with the default that the key names. */
    private long bytesOf(Key key) {
        return of(key, parseLength(key.defaultValue), value -> within(parseLength(value), 0, Long.MAX_VALUE));
    }

    private boolean booleanOf(Key key) {
        return of(key, false, value -> switch (value) {
            case "true" -> true;
            case "false" -> false;
            default -> throw new IllegalArgumentException();
        });
    }

    private Duration durationOf(Key key, String defaultValue, String least, String greatest) {
        return of(key, defaultValue == null ? null : parseDuration(defaultValue), value -> {
            Duration duration = parseDuration(value);
            if (duration.compareTo(parseDuration(least)) < 0 || duration.compareTo(parseDuration(greatest)) > 0) {
                throw new IllegalArgumentException();
            }
            return duration;
        });
    }

    private static long within(long value, long least, long greatest) {
        if (value < least || value > greatest) {
            throw new IllegalArgumentException();
        }
        return value;
    }

    private static <E extends Enum<E>> E oneOf(E[] all, String value) {
        for (E each : all) {
            if (each.name().toLowerCase(Locale.ROOT).equals(value)) {
                return each;
            }
        }
        throw new IllegalArgumentException();
    }

    private static int parseMtu(String text) {
        long length = within(parseLength(text), 1216, 65_504);
        if (length % FrameDescriptor.FRAME_ALIGNMENT != 0) {
            throw new IllegalArgumentException();
        }
        return (int) length;
    }

    /** Reads a number of bytes: {@code 4096}, {@code 64k}, {@code 16m}, {@code 1g}. */
    static long parseLength(String text) {
        long unit = switch (text.charAt(text.length() - 1)) {
            case 'k' -> KIBI;
            case 'm' -> KIBI * KIBI;
            case 'g' -> KIBI * KIBI * KIBI;
            default -> 1;
        };
        try {
            return Math.multiplyExact(Long.parseLong(unit == 1 ? text : text.substring(0, text.length() - 1)), unit);
        } catch (ArithmeticException e) {
            throw new IllegalArgumentException(e);
        }
    }

    /** Reads a time: {@code 0}, {@code 300ms}, {@code 10s}, {@code 5m}, {@code 1h}, {@code 1d}. */
    public static Duration parseDuration(String text) {
        int digits = 0;
        while (digits < text.length() && Character.isDigit(text.charAt(digits))) {
            digits++;
        }
        long count = Long.parseLong(text.substring(0, digits));
        try {
            return switch (text.substring(digits)) {
                case "" -> {
                    if (count != 0) {
                        throw new IllegalArgumentException();
                    }
                    yield Duration.ZERO;
                }
                case "ms" -> Duration.ofMillis(count);
                case "s" -> Duration.ofSeconds(count);
                case "m" -> Duration.ofMinutes(count);
                case "h" -> Duration.ofHours(count);
                case "d" -> Duration.ofDays(count);
                default -> throw new IllegalArgumentException();
            };
        } catch (ArithmeticException e) {
            throw new IllegalArgumentException(e);
        }
    }

    /** One setting is wrong; the message says all. */
    private static final class SettingException extends IllegalArgumentException {
        private static final long serialVersionUID = 1L;

        private SettingException(String message, Throwable cause) {
            super(message, cause);
        }
    }
}
