package org.tallystick.node.machine;

/**
 * The CPU time of a process's share of the machine, over one interval.
 *
 * @param elapsedNs length of the interval, above 0
 * @param known whether the kernel reports idle time and run-queue waits; what it does not report is 0
 * @param cpus online CPUs in the process's affinity mask, or else the JDK's count
 * @param quotaCores the lowest quota of its cgroup and the parents; infinite without one
 * @param idleCores average number of those CPUs that were idle, but no more than the unused quota
 * @param stolenNs time for which the hypervisor withheld those CPUs, summed over them, in steps of 10 ms
 * @param throttledNs time for which a quota stopped the cgroup, summed over CPUs
 * @param runQueueNs time for which the observed thread was runnable and waited for a CPU
 */
public record CpuSample(
        long elapsedNs,
        boolean known,
        int cpus,
        double quotaCores,
        double idleCores,
        long stolenNs,
        long throttledNs,
        long runQueueNs) {
    /** One tick of stolen time in a quarter of a second stays below this: it may have accrued over hours. */
    private static final double STOLEN_CORES = 0.05;

    private static final double RUN_QUEUE_SHARE = 0.02;

    /** Cores that the process can keep busy; 0 under a quota of less than one. */
    public int usableCores() {
        return (int) Math.min(cpus, quotaCores);
    }

    /** Whether a quota throttled the process at all, or the hypervisor took more than 5 % of a core. */
    public boolean isWithheld() {
        return throttledNs > 0 || stolenNs > STOLEN_CORES * elapsedNs;
    }

    /** Whether the thread waited for a CPU more than 2 % of the time. */
    public boolean isContended() {
        return runQueueNs > RUN_QUEUE_SHARE * elapsedNs;
    }
}
