package org.tallystick.engine.market;

import java.util.List;
import org.tallystick.engine.request.Step;

/** A named list of steps in the order of their times, which instruments follow. */
public final class TradingCalendar {
    private final String name;
    private List<Step> steps = List.of();
    private String zone = "";

    TradingCalendar(String name) {
        this.name = name;
    }

    public String name() {
        return name;
    }

    public List<Step> steps() {
        return steps;
    }

    void steps(List<Step> others) {
        steps = others;
        if (others.isEmpty()) {
            zone = "";
        }
    }

    /** The name of the time zone, which only gateways interpret. Empty if none was stated since the calendar got steps. */
    public String zone() {
        return zone;
    }

    void zone(String other) {
        zone = other;
    }

    /** Number of the steps at or before a time. */
    public static int countUpTo(List<Step> steps, long timeNs) {
        int low = 0;
        int high = steps.size();
        while (low < high) {
            int middle = low + high >>> 1;
            if (steps.get(middle).timeNs() <= timeNs) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    /** The first step after a time, or null. */
    Step after(long timeNs) {
        int index = countUpTo(steps, timeNs);
        return index < steps.size() ? steps.get(index) : null;
    }

    /** The last step at or before a time, or null. */
    Step upTo(long timeNs) {
        int index = countUpTo(steps, timeNs);
        return index > 0 ? steps.get(index - 1) : null;
    }
}
