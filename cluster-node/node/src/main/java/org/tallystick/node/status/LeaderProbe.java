package org.tallystick.node.status;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import org.tallystick.codecs.keys.StatedSite;
import org.tallystick.node.Member;
import org.tallystick.node.local.NodeStatus;

/** Finds out without a key whether a cluster has a leader. A member without one is in an election. For one thread at a time. */
public final class LeaderProbe {
    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    private final List<Member> members;
    private final Consumer<StatedSite> sites;
    private int first;
    private boolean hasReachedAny;

    /** The consumer receives what a member with a leader states about takeovers. */
    public LeaderProbe(List<Member> members, Consumer<StatedSite> sites) {
        this.sites = sites;
        this.members = List.copyOf(members);
    }

    /** False if no member has ever been reached, because a firewall may close their TCP port to this machine. */
    public boolean isLeaderMissing() {
        for (int left = members.size(); left > 0; left--) {
            if (mayTakePart(members.get(first))) {
                return false;
            }
            first = (first + 1) % members.size();
        }
        return hasReachedAny;
    }

    private boolean mayTakePart(Member member) {
        try {
            MemberAnswer answer = new StatusClient(member, null, TIMEOUT).ask(StatusRequest.STATE);
            hasReachedAny = true;
            boolean isUp = answer.status().state() == NodeStatus.State.UP;
            if (isUp && answer.statedSite() != null) {
                sites.accept(answer.statedSite());
            }
            return isUp;
        } catch (IOException e) {
            return false;
        }
    }
}
