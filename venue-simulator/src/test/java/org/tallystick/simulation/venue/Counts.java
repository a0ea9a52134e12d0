package org.tallystick.simulation.venue;

import java.util.HashMap;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** How often things happened, by group and name. */
public final class Counts {
    public static final String SENT = "sent";
    public static final String ACCEPTED = "accepted";
    public static final String FAULTS = "faults";
    public static final String OUTCOMES = "outcomes";

    private final Map<String, Map<String, Long>> groups = new HashMap<>();

    /** Counts a fault where it takes effect: a step may find nothing to do. */
    public void fault(String name) {
        add(FAULTS, name, 1);
    }

    public void outcome(String name) {
        add(OUTCOMES, name, 1);
    }

    public void add(String group, String name, long times) {
        groups.computeIfAbsent(group, any -> new HashMap<>()).merge(name, times, Long::sum);
    }

    public void add(Counts other) {
        other.groups.forEach((group, names) -> names.forEach((name, times) -> add(group, name, times)));
    }

    public SortedMap<String, Long> of(String group) {
        return new TreeMap<>(groups.getOrDefault(group, Map.of()));
    }
}
