package org.tallystick.node.status;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.tallystick.base.Daemons;
import org.tallystick.node.Member;
import org.tallystick.node.NodeConfig;
import org.tallystick.node.local.NodeStatus;
import org.tallystick.node.storage.RestorePoint;

/**
 * Another member as it describes itself.
 *
 * @param members the length of its member list; 0 if no member with this id responds at its address
 * @param restored null unless the member was restored by itself
 * @param hasUnrestoredLog whether the member states that it has a complete log, and no restore point
 */
public record PeerView(
        int id, Member address, int members, NodeStatus.State state, RestorePoint restored, boolean hasUnrestoredLog) {
    /** In a status, in place of a restore point. */
    static final String NOT_RESTORED = "none";

    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    /** Asks all other members of a node at once. The timeout includes the lookup of their names. */
    public static List<PeerView> around(NodeConfig node) {
        Executor threads = task -> Daemons.named("peer-view").newThread(task).start();
        List<CompletableFuture<PeerView>> asked = IntStream.range(
                        0, node.members().size())
                .filter(id -> id != node.memberId())
                .mapToObj(id -> new PeerView(id, node.members().get(id), 0, NodeStatus.State.UNREACHABLE, null, false))
                .map(silent -> CompletableFuture.supplyAsync(() -> silent.ask(node), threads)
                        .completeOnTimeout(silent, TIMEOUT.toMillis(), TimeUnit.MILLISECONDS))
                .toList();
        return asked.stream().map(CompletableFuture::join).toList();
    }

    private PeerView ask(NodeConfig node) {
        try {
            MemberAnswer answer = new StatusClient(address, node.access().nodeKey(), TIMEOUT).ask(StatusRequest.STATUS);
            NodeStatus status = answer.status();
            String point = answer.text(MemberAnswer.RESTORE_POINT);
            return status.id() == id
                    ? new PeerView(
                            id,
                            address,
                            (int) answer.number(MemberAnswer.MEMBERS),
                            status.state(),
                            point == null || NOT_RESTORED.equals(point) ? null : RestorePoint.parse(point),
                            NOT_RESTORED.equals(point))
                    : this;
        } catch (IOException | IllegalArgumentException e) {
            return this;
        }
    }

    /** Whether it may vote and acknowledge with its present log. */
    public boolean isVoting() {
        return state == NodeStatus.State.UP || state == NodeStatus.State.ELECTION;
    }

    @Override
    public String toString() {
        return "member " + id + " at " + address;
    }
}
