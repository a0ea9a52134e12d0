package org.tallystick.simulator;

import io.aeron.cluster.ElectionState;
import java.util.List;
import org.tallystick.simulator.Network.Trouble;

/**
 * One step of a scenario. It waits until a member enters a state, since most holes are open for one round only. A step without a
 * state, or whose state does not come, mostly takes the leader.
 *
 * @param delay ticks between the state and the fault
 * @param other selects a second member
 * @param ticks how long the fault lasts
 * @param healsFirst whether all earlier faults end with it
 */
record Fault(ElectionState state, int delay, boolean hitsLeader, Kind kind, int other, int ticks, boolean healsFirst) {
    enum Kind {
        ISOLATE("cut it off"),
        SPLIT("cut it and a second member off"),
        CUT_LINK("cut its link to a second member"),
        MUTE("drop all that it sends"),
        DEAFEN("drop all that it is sent"),
        DELAY("delay all that it sends and is sent"),
        NOISE("delay, drop, repeat and reorder its messages"),
        NO_LOG("let no log reach or leave it"),
        NO_MESSAGES("let log reach it, but no messages"),
        BREAK_STREAM("break off its replication, catch-up or live log"),
        HOLD_DISK("hold its disk"),
        PAUSE("pause it"),
        RESTART("kill it");

        private final String text;

        Kind(String text) {
            this.text = text;
        }
    }

    void inflict(Cluster cluster, Member member) {
        if (healsFirst) {
            cluster.heal();
        }
        List<Member> members = cluster.members;
        Member second = members.get((member.id + 1 + other % (members.size() - 1)) % members.size());
        long until = cluster.network.now + ticks;
        cluster.coverage.count(kind);
        cluster.trace(member, () -> "FAULT: " + action() + " (second member: " + second.id + ")");
        switch (kind) {
            case HOLD_DISK -> member.diskHeldUntil = until;
            case PAUSE -> member.pausedUntil = until;
            case RESTART -> {
                if (cluster.scenario.sites() == Scenario.Sites.ORDERLY_STOPS) {
                    member.stop(ticks);
                } else {
                    member.kill(ticks);
                }
                cluster.mayLoseDisk(member);
            }
            case BREAK_STREAM -> breakStream(cluster, member);
            case CUT_LINK -> disturb(cluster, member, second);
            default -> {
                for (Member peer : members) {
                    if (peer != member && (kind != Kind.SPLIT || peer != second)) {
                        disturb(cluster, member, peer);
                        if (kind == Kind.SPLIT) {
                            disturb(cluster, second, peer);
                        }
                    }
                }
            }
        }
    }

    private void disturb(Cluster cluster, Member member, Member peer) {
        Trouble trouble = switch (kind) {
            case DELAY -> Trouble.HELD;
            case NOISE -> Trouble.NOISY;
            case NO_LOG -> Trouble.NO_LOG;
            case NO_MESSAGES -> Trouble.NO_MESSAGES;
            default -> Trouble.CUT;
        };
        if (kind != Kind.DEAFEN && kind != Kind.NO_MESSAGES) {
            cluster.network.disturb(member.id, peer.id, trouble, ticks);
        }
        if (kind != Kind.MUTE) {
            cluster.network.disturb(peer.id, member.id, trouble, ticks);
        }
    }

    private static void breakStream(Cluster cluster, Member member) {
        if (member.isUp() && member.archive.breakReplication()) {
            cluster.coverage.count(Coverage.Event.REPLICATION_BROKEN_OFF);
        } else if (member.isUp() && member.driver.fromLeader != null) {
            if (member.state() == ElectionState.FOLLOWER_CATCHUP) {
                cluster.coverage.count(Coverage.Event.CATCH_UP_BROKEN_OFF);
            }
            member.driver.fromLeader.end(false);
        }
    }

    private String action() {
        return (healsFirst ? "heal all, and " : "")
                + kind.text
                + (kind == Kind.BREAK_STREAM ? "" : " for " + ticks + " ticks");
    }

    @Override
    public String toString() {
        String when = delay + " ticks " + (state == null ? "later" : "after a member enters " + state);
        String whom = hitsLeader ? "the leader" : state == null ? "a member" : "that member";
        return when + ", take " + whom + ": " + action();
    }
}
