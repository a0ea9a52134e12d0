package org.tallystick.node.machine;

import java.nio.file.Path;
import java.util.BitSet;
import org.agrona.collections.Int2ObjectHashMap;

/** The online CPUs in the process's affinity mask, with their idle and stolen time between two samples. */
final class AllowedCpus implements AutoCloseable {
    /** The unit of /proc/stat, USER_HZ, does not depend on the kernel's timer frequency. */
    private static final long TICK_NS = 10_000_000;

    private final KernelFile status;
    private final KernelFile stat;
    private final BitSet allowed = new BitSet();
    private final Int2ObjectHashMap<Ticks> ticks = new Int2ObjectHashMap<>();
    private int count;
    private long idleNs;
    private long stolenNs;

    /** Kept for each CPU, since a container's mask may change while it runs. */
    private record Ticks(Increase idle, Increase stolen) {}

    AllowedCpus(Path root) {
        status = new KernelFile(root.resolve("proc/self/status"));
        stat = new KernelFile(root.resolve("proc/stat"));
    }

    void sample() {
        readMask();
        count = 0;
        idleNs = 0;
        stolenNs = 0;
        stat.read().findLine("cpu ");
        while (stat.findLine("cpu")) {
            // The columns: user, nice, system, idle, iowait, irq, softirq, steal.
            int cpu = (int) stat.number();
            Ticks last = ticks.computeIfAbsent(cpu, (int id) -> new Ticks(new Increase(), new Increase()));
            long idle = last.idle.to(afterColumns(3) + stat.number());
            long stolen = last.stolen.to(afterColumns(2));
            if (cpu >= 0 && allowed.get(cpu)) {
                count++;
                idleNs += idle * TICK_NS;
                stolenNs += stolen * TICK_NS;
            }
        }
    }

    private long afterColumns(int skipped) {
        for (int i = 0; i < skipped; i++) {
            stat.number();
        }
        return stat.number();
    }

    private void readMask() {
        allowed.clear();
        long first = status.read().numberAfter("Cpus_allowed_list:");
        while (first >= 0) {
            long last = status.skip("-") ? Math.max(first, status.number()) : first;
            allowed.set((int) first, (int) last + 1);
            first = status.skip(",") ? status.number() : KernelFile.NONE;
        }
    }

    /** Zero if unknown. */
    int count() {
        return count;
    }

    long idleNs() {
        return idleNs;
    }

    long stolenNs() {
        return stolenNs;
    }

    @Override
    public void close() {
        status.close();
        stat.close();
    }
}
