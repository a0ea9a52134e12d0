package org.tallystick.node.status;

import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.LongFunction;
import java.util.stream.Collectors;
import org.tallystick.codecs.keys.StatedSite;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.node.counters.CatchUpProgress;
import org.tallystick.node.local.NodeStatus;

/** A member's status response: lines of a name and a value, then an empty line. A reader ignores unknown names. */
final class MemberAnswer {
    static final String MEMBER = "member";
    static final String MEMBERS = "members";
    static final String REFUSAL = "refusal";
    static final String CLUSTER_ID = "clusterId";
    static final String SHARD = "shard";
    static final String OPERATOR = "operator";
    static final String HEAP = "heapBytes";
    static final String OLD_GENERATION = "oldGenerationBytes";
    static final String MACHINE = "machineBytes";
    static final String SNAPSHOT_POSITION = "snapshotPosition";
    static final String SNAPSHOT_BEGUN = "snapshotBegun";

    static final String SITE_STATE = "siteState";
    private static final String TAKEOVER = "takeover";
    static final String RESTORE_POINT = "restorePoint";
    static final String VERDICT = "verdict";
    static final String SETTING = "set.";
    static final int MAX_LENGTH = 4096;

    private static final int MAX_VALUE_LENGTH = 1024;
    private static final String USED = "used_";
    private static final String STATE = "state";
    private static final String BEHIND = "catchUpBehindBytes";
    private static final String GAIN = "catchUpGainBytesPerSecond";
    private static final String END = "\n\n";

    private final Map<String, String> values = new LinkedHashMap<>();

    /** The fields that anybody may read. */
    static MemberAnswer of(int id, int members, NodeStatus.State state) {
        return new MemberAnswer().put(MEMBER, id).put(MEMBERS, members).put(STATE, state);
    }

    /** Throws an {@link IllegalArgumentException} unless the text is a complete response. */
    static MemberAnswer parse(String text) {
        if (!text.endsWith(END)) {
            throw new IllegalArgumentException("its answer was cut off");
        }
        MemberAnswer answer = new MemberAnswer();
        text.lines()
                .map(line -> line.split("=", 2))
                .filter(parts -> parts.length == 2)
                .forEach(parts -> answer.put(parts[0], parts[1]));
        return answer;
    }

    /** Leaves out null. */
    MemberAnswer put(String name, Object value) {
        if (value != null) {
            String line = value.toString().replaceAll("\\p{Cc}", " ");
            values.put(name, line.substring(0, Math.min(line.length(), MAX_VALUE_LENGTH)));
        }
        return this;
    }

    MemberAnswer add(StatedSite site) {
        return site.clusterId() == 0 ? this : put(CLUSTER_ID, site.clusterId()).put(TAKEOVER, site.word());
    }

    /** Null before the genesis, and from an earlier release. */
    StatedSite statedSite() {
        long clusterId = number(CLUSTER_ID);
        return values.containsKey(TAKEOVER) ? StatedSite.ofWord(clusterId, number(TAKEOVER)) : null;
    }

    MemberAnswer add(NodeStatus node) {
        NodeStatus.Market market = node.market();
        market.capacityUsed().forEach((limit, used) -> put(USED + limit, used));
        NodeStatus.Clocks clocks = node.clocks();
        put("clockOffsetMs", clocks.offset() == null ? null : clocks.offset().toMillis());
        put(
                "engineTimeMs",
                clocks.engineTime() == null ? null : clocks.engineTime().toEpochMilli());
        put(
                "engineAheadMs",
                clocks.engineAhead() == null ? null : clocks.engineAhead().toMillis());
        if (node.catchUp() != null) {
            put(BEHIND, node.catchUp().behindBytes()).put(GAIN, node.catchUp().gainBytesPerSecond());
        }
        if (!node.site().equals(NodeStatus.Site.NONE)) {
            put("site", node.site().name());
            put("preferredSite", node.site().preferred());
            put("handover", node.site().handover());
        }
        return put("pid", node.pid())
                .put("role", node.role())
                .put("term", node.term())
                .put("commitPosition", node.commitPosition())
                .put("logPosition", node.logPosition())
                .put("eventPosition", node.eventPosition())
                .put("connections", node.connections())
                .put("snapshots", node.snapshots())
                .put("sessions", market.sessions())
                .put("books", market.books())
                .put("orders", market.orders())
                .put("lastEvent", market.lastSeq())
                .put("rulesVersion", market.rulesVersion())
                .put("knownRulesVersion", market.knownRulesVersion())
                .put("diskBytes", node.diskBytes())
                .put("uptimeMs", node.uptime() == null ? null : node.uptime().toMillis())
                .put("warning", node.warning());
    }

    /** Throws an {@link IllegalArgumentException} for a value of another kind. */
    NodeStatus status() {
        Map<String, Long> used = new LinkedHashMap<>();
        values.keySet().stream()
                .filter(key -> key.startsWith(USED))
                .forEach(key -> used.put(key.substring(USED.length()), number(key)));
        return new NodeStatus(
                (int) number(MEMBER),
                number("pid"),
                NodeStatus.State.valueOf(values.getOrDefault(STATE, "")),
                NodeStatus.Role.valueOf(values.getOrDefault("role", NodeStatus.Role.NONE.name())),
                number("term"),
                number("commitPosition"),
                number("logPosition"),
                number("eventPosition"),
                number("connections"),
                number("snapshots"),
                new NodeStatus.Market(
                        number("sessions"),
                        number("books"),
                        number("orders"),
                        number("lastEvent"),
                        number("rulesVersion"),
                        number("knownRulesVersion"),
                        used),
                number("diskBytes"),
                number("uptimeMs") == NodeStatus.NONE ? null : Duration.ofMillis(number("uptimeMs")),
                text("warning"),
                new NodeStatus.Clocks(
                        told("clockOffsetMs", Duration::ofMillis),
                        told("engineTimeMs", Instant::ofEpochMilli),
                        told("engineAheadMs", Duration::ofMillis)),
                told(BEHIND, behind -> new CatchUpProgress(behind, number(GAIN))),
                new NodeStatus.Site(
                        values.getOrDefault("site", ""),
                        values.getOrDefault("preferredSite", ""),
                        values.getOrDefault("handover", "")));
    }

    private <T> T told(String name, LongFunction<T> type) {
        return values.containsKey(name) ? type.apply(number(name)) : null;
    }

    MemberAnswer warn(String warning) {
        return put("warning", warning);
    }

    /** {@link NodeStatus#NONE} if the field is absent. */
    long number(String name) {
        return values.containsKey(name) ? Long.parseLong(values.get(name)) : NodeStatus.NONE;
    }

    /** Null if the field is absent. */
    String text(String name) {
        return values.get(name);
    }

    Map<String, String> settings() {
        Map<String, String> settings = new LinkedHashMap<>();
        values.keySet().stream()
                .filter(key -> key.startsWith(SETTING))
                .forEach(key -> settings.put(key.substring(SETTING.length()), text(key)));
        return settings;
    }

    boolean isRefused(RejectReason reason) {
        return reason.name().equals(text(REFUSAL));
    }

    String encode() {
        return values.entrySet().stream()
                .map(value -> value.getKey() + "=" + value.getValue())
                .collect(Collectors.joining("\n", "", END));
    }
}
