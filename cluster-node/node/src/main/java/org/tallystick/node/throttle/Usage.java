package org.tallystick.node.throttle;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Classifies participants as light or busy, by a moving average of the cost that each gets into the log. */
final class Usage {
    /** A participant is light up to this cost a second. */
    private static final int LIGHT_RATE = 2_000;

    /** A participant is also light while the busiest one sends this many times as much. */
    private static final int LIGHT_RATIO = 8;

    private static final double AVERAGE_SECONDS = 0.25;
    /** Work that was done while capacity was spare must not delay its participant much later. */
    private static final double DEBT_SECONDS = 1.5;

    private static final long REVIEW_NS = TimeUnit.MILLISECONDS.toNanos(10);

    /** For so long after its messages had to wait, the window is not narrowed for a participant. */
    private static final long BUSY_NS = TimeUnit.MILLISECONDS.toNanos(500);

    private final List<Allowance> active = new ArrayList<>();
    private double busiest;
    private boolean hasLightTrader;
    private long reviewedNs;

    void add(Allowance sender, long cost) {
        if (sender.rate == 0) {
            active.add(sender);
        }
        sender.rate += cost / AVERAGE_SECONDS;
    }

    boolean isLight(Allowance sender) {
        return sender.waiting.isEmpty() && (sender.rate <= LIGHT_RATE || sender.rate * LIGHT_RATIO <= busiest);
    }

    boolean hasLightTrader() {
        return hasLightTrader;
    }

    void onRound(long nowNs) {
        if (nowNs - reviewedNs < REVIEW_NS) {
            return;
        }
        double decay = Math.exp((reviewedNs - nowNs) / 1e9 / AVERAGE_SECONDS);
        double forgiveness = Math.exp((reviewedNs - nowNs) / 1e9 / DEBT_SECONDS);
        reviewedNs = nowNs;
        hasLightTrader = false;
        busiest *= decay;
        for (int i = active.size() - 1; i >= 0; i--) {
            Allowance sender = active.get(i);
            sender.rate *= decay;
            sender.workDebt *= forgiveness;
            busiest = Math.max(busiest, sender.rate);
            sender.busyUntilNs = sender.waiting.isEmpty() ? sender.busyUntilNs : nowNs + BUSY_NS;
            if (nowNs < sender.tradesUntilNs) {
                // Busy participants have low rates too while the exchange is slow. A narrow window would keep it so.
                hasLightTrader |= isLight(sender) && nowNs >= sender.busyUntilNs && 2 * sender.rate <= busiest;
            } else if (sender.rate < 1) {
                sender.rate = 0;
                sender.workDebt = 0;
                active.set(i, active.get(active.size() - 1));
                active.remove(active.size() - 1);
            }
        }
    }
}
