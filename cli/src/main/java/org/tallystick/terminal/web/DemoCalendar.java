package org.tallystick.terminal.web;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.tallystick.client.protection.ScheduledStep;
import org.tallystick.codecs.CallPhases;
import org.tallystick.codecs.types.TradingPhase;

/** A calendar of the demo. It repeats a short cycle, so that a visitor sees its phases at any hour. */
final class DemoCalendar {
    private static final int CYCLES_AHEAD = 12;
    private static final int RANDOM_END_SECONDS = 5;

    final String name;
    private final long cycleMs;
    private final long originMs;
    private final NavigableMap<Integer, TradingPhase> phases;
    private long dueMs;

    private DemoCalendar(String name, Duration cycle, long originMs, Map<Integer, TradingPhase> phasesBySecond) {
        this.name = name;
        this.cycleMs = cycle.toMillis();
        this.originMs = originMs;
        this.phases = new TreeMap<>(phasesBySecond);
    }

    /** An auction of 20 seconds in each minute, the first of them at once. */
    static DemoCalendar ofMinutes(long nowMs) {
        return new DemoCalendar(
                "minutes",
                Duration.ofMinutes(1),
                nowMs,
                Map.of(0, TradingPhase.OPENING_AUCTION, 20, TradingPhase.CONTINUOUS));
    }

    /** A whole trading day in each hour. */
    static DemoCalendar ofHours() {
        return new DemoCalendar(
                "hours",
                Duration.ofHours(1),
                0,
                Map.of(
                        0,
                        TradingPhase.CONTINUOUS,
                        3_510,
                        TradingPhase.CLOSING_AUCTION,
                        3_540,
                        TradingPhase.CLOSED,
                        3_570,
                        TradingPhase.OPENING_AUCTION));
    }

    /** The steps that must be loaded now; mostly none. They never overlap those that were loaded before. */
    List<ScheduledStep> due(long nowMs) {
        List<ScheduledStep> steps = new ArrayList<>();
        if (nowMs + cycleMs < dueMs) {
            return steps;
        }
        dueMs = Math.max(dueMs, nowMs - (nowMs - originMs) % cycleMs);
        for (int i = 0; i < CYCLES_AHEAD; i++) {
            phases.forEach((second, phase) -> steps.add(new ScheduledStep(
                    TimeUnit.MILLISECONDS.toNanos(dueMs) + TimeUnit.SECONDS.toNanos(second),
                    phase,
                    CallPhases.include(phase) ? 0 : RANDOM_END_SECONDS)));
            dueMs += cycleMs;
        }
        return steps;
    }
}
