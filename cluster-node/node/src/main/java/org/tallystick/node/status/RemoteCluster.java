package org.tallystick.node.status;

import java.io.IOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.tallystick.base.Daemons;
import org.tallystick.codecs.keys.SigningKey;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.SiteState;
import org.tallystick.node.Member;
import org.tallystick.node.access.Fence;
import org.tallystick.node.access.TakeoverMark;
import org.tallystick.node.local.ClusterStatus;
import org.tallystick.node.local.NodeStatus;
import org.tallystick.node.local.SnapshotRequest;
import org.tallystick.node.local.SnapshotTaken;
import org.tallystick.node.memory.MemoryLimits;

/** Any cluster, known by the addresses of its members. It needs no leader and no media driver. For one thread. */
public final class RemoteCluster {
    /** For all members together, since they are asked at once. */
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private static final Duration MARK_TIMEOUT = Duration.ofSeconds(2);

    private final List<Member> members;
    private final SigningKey key;
    private final Duration timeout;

    /** Of the last status, by the ids that the members gave. */
    private final Map<Integer, Reply> answers = new TreeMap<>();

    /** Either a response or a failure. */
    private record Reply(Member member, MemberAnswer answer, String failure) {}

    /** What the members report about their genesis. */
    public record Identity(int shard, String operator) {}

    /** The key may be null. */
    public RemoteCluster(List<Member> members, SigningKey key) {
        this(members, key, TIMEOUT);
    }

    /** The same, with another limit for all members' responses together. */
    public RemoteCluster(List<Member> members, SigningKey key, Duration timeout) {
        this.timeout = timeout;
        this.members = List.copyOf(members);
        this.key = key;
    }

    /**
     * Queries all members.
     *
     * @throws IllegalStateException if they reject the key, or belong to different clusters
     */
    public ClusterStatus status() {
        ClusterStatus status = look();
        boolean isAdmitted = answers.values().stream().anyMatch(reply -> refusal(reply) == null);
        for (Reply reply : answers.values()) {
            // Only a member that takes part is sure to know all registered keys.
            boolean isFinal = reply.answer.status().state() == NodeStatus.State.UP
                    || !reply.answer.isRefused(RejectReason.UNKNOWN_KEY);
            if (!isAdmitted && isFinal) {
                throw refused(reply, "the status needs a key with the role view, or an operator's with admin");
            }
        }
        return status;
    }

    /** Like {@link #status}, but tolerates a rejected key: a member that rejects it reports only its state. */
    public ClusterStatus look() {
        List<CompletableFuture<Reply>> asked = members.stream()
                .map(member -> CompletableFuture.supplyAsync(() -> ask(member, StatusRequest.STATUS), this::begin))
                .toList();
        List<Reply> replies = asked.stream().map(CompletableFuture::join).toList();
        answers.clear();
        replies.stream().filter(reply -> reply.answer != null).forEach(this::add);
        int size = answers.values().stream()
                .mapToInt(reply -> (int) reply.answer.number(MemberAnswer.MEMBERS))
                .max()
                .orElse(members.size());
        return new ClusterStatus(IntStream.range(0, size)
                .mapToObj(id -> answers.containsKey(id) ? statusOf(answers.get(id)) : unreachable(id, size, replies))
                .toList());
    }

    /** The settings that a member runs with; none if it does not report them. The key may be null. */
    public static Map<String, String> settingsOf(Member member, SigningKey key) {
        try {
            return new StatusClient(member, key, TIMEOUT)
                    .ask(StatusRequest.SETTINGS)
                    .settings();
        } catch (IOException e) {
            return Map.of();
        }
    }

    /** Shows a member the mark of a takeover. Empty if it is unreachable, or of a release that knows none. */
    public static Optional<Fence.Verdict> present(Member member, TakeoverMark mark) {
        try {
            return Optional.ofNullable(new StatusClient(member, null, MARK_TIMEOUT)
                            .send(greeting -> mark.line())
                            .text(MemberAnswer.VERDICT))
                    .map(Fence.Verdict::valueOf);
        } catch (IOException | IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /** Whether a member of that cluster has a leader, and is not retired. The key may be null. */
    public static boolean isServing(Member member, long clusterId, SigningKey key) {
        try {
            MemberAnswer answer = new StatusClient(member, key, MARK_TIMEOUT).ask(StatusRequest.STATUS);
            return answer.status().state() == NodeStatus.State.UP
                    && answer.number(MemberAnswer.CLUSTER_ID) == clusterId
                    && !SiteState.RETIRED.name().equals(answer.text(MemberAnswer.SITE_STATE));
        } catch (IOException e) {
            return false;
        }
    }

    /** A signed request for the status, which answers a member's greeting. The key may be null. */
    public static String prove(String greeting, SigningKey key) {
        if (!greeting.matches(StatusRequest.GREETING + "[0-9a-f]{64}")) {
            throw new IllegalArgumentException("its challenge is not that of a member");
        }
        return StatusRequest.of(StatusRequest.STATUS, greeting, key).line();
    }

    /**
     * Lets the members check the key of a third party, who answers a member's greeting with {@link #prove}. Returns why that
     * key may not read the record, or null.
     */
    public static String refusalOf(List<Member> members, UnaryOperator<String> prover) {
        String refusal = "no member answers";
        for (Member member : members) {
            try {
                MemberAnswer answer = new StatusClient(member, null, MARK_TIMEOUT).send(greeting -> {
                    StatusRequest request = StatusRequest.parse(prover.apply(greeting));
                    return request != null && StatusRequest.STATUS.equals(request.verb())
                            ? request.line()
                            : StatusRequest.STATUS;
                });
                // A member that is catching up may not know a new key, or a revocation.
                if (answer.status().state() == NodeStatus.State.UP) {
                    String reason = answer.text(MemberAnswer.REFUSAL);
                    return reason == null ? null : "it needs a key with the role view (" + reason + ")";
                }
                refusal = "the exchange has no leader";
            } catch (IOException ignored) {
                // The next member may answer.
            }
        }
        return refusal;
    }

    /** As of the last status: whether a member that takes part has accepted the key, or has only missed a role. */
    public boolean knowsKey() {
        return answers.values().stream()
                .anyMatch(reply -> reply.answer.status().state() == NodeStatus.State.UP
                        && (refusal(reply) == null || reply.answer.isRefused(RejectReason.MISSING_ROLE)));
    }

    /** As of the last status: the state that is furthest from open, among the members that take part. */
    public SiteState siteState() {
        return answers.values().stream()
                .map(Reply::answer)
                .filter(answer -> answer.status().state() == NodeStatus.State.UP)
                .flatMap(answer -> Stream.ofNullable(answer.text(MemberAnswer.SITE_STATE)))
                .map(SiteState::valueOf)
                .max(Comparator.naturalOrder())
                .orElse(SiteState.OPEN);
    }

    /** As of the last status; empty before the genesis, or if no member has reported it. */
    public Optional<Identity> identity() {
        return answers.values().stream()
                .map(Reply::answer)
                .filter(answer -> answer.text(MemberAnswer.CLUSTER_ID) != null)
                .map(answer ->
                        new Identity((int) answer.number(MemberAnswer.SHARD), answer.text(MemberAnswer.OPERATOR)))
                .findFirst();
    }

    /** As of the last status; empty before the genesis, and where no member has reported it. */
    public OptionalLong limit(CapacityLimit limit) {
        return answers.values().stream()
                .mapToLong(reply -> reply.answer.number(limit.field))
                .filter(value -> value != NodeStatus.NONE)
                .findFirst();
    }

    /** A member's memory as of the last status, if it has reported it. */
    public Optional<MemoryLimits> memory(int memberId) {
        return Optional.ofNullable(answers.get(memberId))
                .map(Reply::answer)
                .filter(answer -> answer.text(MemberAnswer.HEAP) != null)
                .map(answer -> new MemoryLimits(
                        answer.number(MemberAnswer.HEAP),
                        answer.number(MemberAnswer.OLD_GENERATION),
                        NodeStatus.NONE,
                        answer.number(MemberAnswer.MACHINE)));
    }

    /** Asks the leader for a snapshot, and waits until every reachable member has taken it. */
    public SnapshotTaken snapshot(Duration timeout) {
        return new SnapshotRequest(
                        this::status,
                        this::requestSnapshot,
                        id -> answers.get(id).answer.number(MemberAnswer.SNAPSHOT_POSITION))
                .run(timeout);
    }

    private boolean requestSnapshot(int leader) {
        Reply reply = ask(answers.get(leader).member, StatusRequest.SNAPSHOT);
        if (reply.answer == null) {
            throw new IllegalStateException("node " + leader + " led, and does not answer: " + reply.failure);
        }
        if (refusal(reply) != null) {
            throw refused(reply, "a snapshot needs an operator's key with the role admin");
        }
        return Boolean.parseBoolean(reply.answer.text(MemberAnswer.SNAPSHOT_BEGUN));
    }

    private void begin(Runnable question) {
        Daemons.named("status-question").newThread(question).start();
    }

    private Reply ask(Member member, String verb) {
        try {
            return new Reply(member, new StatusClient(member, key, timeout).ask(verb), null);
        } catch (IOException e) {
            return new Reply(member, null, e.getMessage());
        }
    }

    private void add(Reply reply) {
        int id = reply.answer.status().id();
        String cluster = reply.answer.text(MemberAnswer.CLUSTER_ID);
        for (Reply other : answers.values()) {
            String otherCluster = other.answer.text(MemberAnswer.CLUSTER_ID);
            if (cluster != null && otherCluster != null && !cluster.equals(otherCluster)) {
                throw new IllegalStateException(
                        other.member + " and " + reply.member + " are members of different clusters");
            }
        }
        Reply same = answers.put(id, reply);
        if (same != null) {
            throw new IllegalStateException(same.member + " and " + reply.member + " both answer as member " + id);
        }
    }

    private static NodeStatus statusOf(Reply reply) {
        return refusal(reply) == null
                ? reply.answer.status()
                : reply.answer
                        .warn("reveals no more to this key (" + refusal(reply)
                                + "): it knows registered keys only once it has caught up")
                        .status();
    }

    private static NodeStatus unreachable(int id, int size, List<Reply> replies) {
        Reply reply = replies.size() == size ? replies.get(id) : null;
        return MemberAnswer.of(id, size, NodeStatus.State.UNREACHABLE)
                .warn(
                        reply == null || reply.failure == null
                                ? "none of the named addresses answers as this member"
                                : "no answer by TCP at " + reply.member + " (" + reply.failure
                                        + "): it is down, runs an older build, or a firewall is in the way")
                .status();
    }

    private static String refusal(Reply reply) {
        return reply.answer.text(MemberAnswer.REFUSAL);
    }

    private IllegalStateException refused(Reply reply, String need) {
        return new IllegalStateException("the member at " + reply.member + " rejected "
                + (key == null ? "a request without a key" : key) + ": " + need + " (" + refusal(reply) + ")");
    }
}
