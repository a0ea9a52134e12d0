package org.tallystick.terminal.money;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Keeps each instrument's last price while the exchange is closed after a restore, to be tried again every second. */
final class DeferredPrices {
    private static final long PAUSE_NS = TimeUnit.SECONDS.toNanos(1);

    private final Map<String, PriceLine> lines = new LinkedHashMap<>();
    private final Consumer<String> warnings;
    private long dueNs;
    private boolean hasWarned;

    DeferredPrices(Consumer<String> warnings) {
        this.warnings = warnings;
    }

    void add(String symbol, PriceLine line) {
        if (!hasWarned) {
            hasWarned = true;
            warnings.accept("the exchange is closed after a restore; the price feed waits until an operator opens it");
        }
        dueNs = lines.isEmpty() ? System.nanoTime() + PAUSE_NS : dueNs;
        lines.put(symbol, line);
    }

    /** Returns false if no price of this instrument waits. */
    boolean replace(String symbol, PriceLine line) {
        return lines.replace(symbol, line) != null;
    }

    boolean isEmpty() {
        return lines.isEmpty();
    }

    List<PriceLine> takeDue() {
        if (lines.isEmpty() || System.nanoTime() - dueNs < 0) {
            return List.of();
        }
        List<PriceLine> due = List.copyOf(lines.values());
        lines.clear();
        return due;
    }
}
