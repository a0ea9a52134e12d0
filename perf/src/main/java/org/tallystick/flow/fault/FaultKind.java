package org.tallystick.flow.fault;

import java.util.Arrays;
import java.util.EnumSet;
import java.util.Set;
import java.util.stream.Collectors;
import org.tallystick.base.Phrases;

/** What can be broken in a cluster. */
public enum FaultKind {
    /** Processes are killed: the leader, then a majority at once. */
    KILL,
    /** The leader's process is held for longer than the heartbeat timeout. */
    STOP,
    /** The leader is cut off from the other nodes, then a follower, then each from each. */
    PARTITION,
    /** What the leader sends to the other nodes does not arrive; what they send does. */
    ONE_WAY,
    /** One packet in ten is lost. */
    LOSS,
    /** Every packet is late. */
    DELAY,
    /** The name of a node does not resolve. */
    DNS,
    /** The disk of one node is full. */
    DISK_FULL;

    /** Stands for all of them in a list. */
    private static final String ALL = "all";

    public String label() {
        return Phrases.word(this);
    }

    public static Set<FaultKind> parse(String list) {
        Set<FaultKind> kinds = EnumSet.noneOf(FaultKind.class);
        for (String label : list.split(",", -1)) {
            if (label.strip().equals(ALL)) {
                kinds.addAll(EnumSet.allOf(FaultKind.class));
            } else {
                kinds.add(of(label.strip()));
            }
        }
        return kinds;
    }

    private static FaultKind of(String label) {
        return Arrays.stream(values())
                .filter(kind -> kind.label().equals(label))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("there is no fault '" + label + "'; known: "
                        + Arrays.stream(values()).map(FaultKind::label).collect(Collectors.joining(", ")) + ", and "
                        + ALL
                        + " for all of them"));
    }
}
