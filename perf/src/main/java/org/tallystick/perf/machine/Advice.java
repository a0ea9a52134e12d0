package org.tallystick.perf.machine;

import java.util.Locale;
import org.tallystick.node.Threading;
import org.tallystick.node.driver.PinnedThreads;
import org.tallystick.node.machine.CpuSample;
import org.tallystick.node.machine.OwnCoreRule;

/** A threading for a machine, with the reason. It is {@code dedicated} only where nothing measured speaks against spinning. */
record Advice(Threading threading, String reason) {
    /** Smaller differences between the p99s of two short phases may be noise. */
    private static final int SLOWER = 3;

    /** The pinned threads, and one core to spare for each node. */
    static int dedicatedCores(int nodes) {
        return nodes * (PinnedThreads.COUNT + 1);
    }

    /** {@code syncs} and {@code spunSyncs} differ only in the cores that spin beside the latter. */
    static Advice of(int nodes, Phase sleeper, Phase spinner, Phase syncs, Phase spunSyncs) {
        CpuSample idle = sleeper.cpu();
        int cores = idle.usableCores();
        if (!idle.known()) {
            return auto("this system does not report idle time and waits for a CPU, so nodes will sleep");
        }
        if (cores < OwnCoreRule.coresNeeded(nodes)) {
            return auto(
                    "spinning needs %d usable cores and this machine has %d, so nodes will sleep",
                    OwnCoreRule.coresNeeded(nodes), cores);
        }
        if (spinner.cpu().isWithheld() || spunSyncs.cpu().isWithheld()) {
            return auto("the host or a quota withholds CPU time while cores spin, and only auto then stops spinning");
        }
        if (spunSyncs.p99Ns() > SLOWER * syncs.p99Ns()) {
            return auto("the p99 of a sync is over %d times as long while cores spin", SLOWER);
        }
        if (cores < dedicatedCores(nodes)) {
            return auto(
                    "nodes can spin while cores are idle, but dedicated needs %d usable cores", dedicatedCores(nodes));
        }
        if (idle.quotaCores() < idle.cpus()) {
            return auto("a quota shares these CPUs with others, so pinned threads would not own theirs");
        }
        if (Math.round(idle.idleCores()) < dedicatedCores(nodes)) {
            return auto(
                    "other work leaves %.1f cores idle, and dedicated needs %d",
                    idle.idleCores(), dedicatedCores(nodes));
        }
        if (SLOWER * spinner.p99Ns() > sleeper.p99Ns()) {
            return auto("a spinning thread is not clearly more punctual here than a sleeping one");
        }
        return new Advice(
                Threading.DEDICATED,
                "enough cores are idle, and spinning avoids wake-up delays without slowing syncs; it keeps "
                        + nodes * PinnedThreads.COUNT + " cores busy, so compare it with auto in 'tally bench rtt'");
    }

    private static Advice auto(String format, Object... arguments) {
        return new Advice(Threading.AUTO, String.format(Locale.ROOT, format, arguments));
    }
}
