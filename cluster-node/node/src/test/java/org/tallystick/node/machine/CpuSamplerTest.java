package org.tallystick.node.machine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CpuSamplerTest {
    private static final long MS = 1_000_000;
    private static final long SECOND = 1000 * MS;
    private static final double NO_QUOTA = Double.POSITIVE_INFINITY;

    @TempDir
    Path root;

    @BeforeEach
    void allowFourOfTwelveCpus() throws IOException {
        write("proc/self/status", "Cpus_allowed:\tffff\nCpus_allowed_list:\t0-1,5,11-63");
        writeSecond(1);
    }

    @Test
    void shouldCountTheCpusThatAreOnlineAndAllowedNow() throws IOException {
        try (CpuSampler sampler = new CpuSampler(root, 0)) {
            writeSecond(2);
            assertEquals(new CpuSample(SECOND, true, 4, NO_QUOTA, 3, 80 * MS, 0, 700), sampler.sample(SECOND));
            write("proc/self/status", "Cpus_allowed_list:\t2-9");
            writeSecond(3);
            assertEquals(new CpuSample(SECOND, true, 8, NO_QUOTA, 6, 160 * MS, 0, 700), sampler.sample(2 * SECOND));
        }
    }

    @Test
    void shouldRespectTheQuotaAndUseOfParentsInVersion2() throws IOException {
        try (CpuSampler sampler = afterASecondInVersion2()) {
            CpuSample sample = sampler.sample(SECOND);
            assertEquals(new CpuSample(SECOND, true, 4, 2.5, 0.5, 80 * MS, 3 * MS, 700), sample);
            assertEquals(2, sample.usableCores());
        }
    }

    @Test
    void shouldFindTheQuotaOfAContainerInVersion1() throws IOException {
        write("proc/self/cgroup", "3:cpuset:/\n2:cpuacct:/docker/a/b\n1:cpu:/docker/a/b\n0::/");
        write("proc/self/mountinfo", """
                1 0 0:1 / /cg/unified rw - cgroup2 cgroup2 rw
                2 0 0:2 / /cg/cpuset rw - cgroup cgroup rw,cpuset
                3 0 0:3 /docker/a /cg/acct rw - cgroup cgroup rw,cpuacct
                4 0 0:4 /docker/a /cg/cpu rw master:7 - cgroup cgroup rw,cpu""");
        write("cg/cpu/cpu.cfs_quota_us", "-1");
        write("cg/cpu/b/cpu.cfs_quota_us", "75000");
        write("cg/cpu/b/cpu.cfs_period_us", "50000");
        write("cg/cpu/b/cpu.stat", "nr_throttled 1\nthrottled_time 10");
        write("cg/acct/b/cpuacct.usage", "5");
        try (CpuSampler sampler = new CpuSampler(root, 0)) {
            writeSecond(2);
            write("cg/cpu/b/cpu.stat", "nr_throttled 2\nthrottled_time 52");
            write("cg/acct/b/cpuacct.usage", "500000005");
            assertEquals(new CpuSample(SECOND, true, 4, 1.5, 1, 80 * MS, 42, 700), sampler.sample(SECOND));
        }
    }

    @Test
    void shouldKnowNothingWithoutProc() {
        try (CpuSampler sampler = new CpuSampler(root.resolve("absent"), 0)) {
            int cpus = Runtime.getRuntime().availableProcessors();
            assertEquals(new CpuSample(SECOND, false, cpus, NO_QUOTA, 0, 0, 0, 0), sampler.sample(SECOND));
        }
    }

    @Test
    void shouldReadTheRealKernelAgainAndAgain() {
        assumeTrue(Files.exists(Path.of("/proc/thread-self/schedstat")));
        try (CpuSampler sampler = new CpuSampler()) {
            assertTrue(sampler.sample(System.nanoTime()).known());
            assertTrue(sampler.sample(System.nanoTime()).known());
        }
    }

    @Test
    void shouldGiveAWatchItsTotals() throws IOException {
        try (CoreWatch watch = new CoreWatch(afterASecondInVersion2(), 1)) {
            long deadlineNs = System.nanoTime() + 30 * SECOND;
            while (watch.withheldNs() == 0 && System.nanoTime() < deadlineNs) {
                LockSupport.parkNanos(MS);
            }
            assertEquals(
                    List.of(83 * MS, 80 * MS, 3 * MS, 700L),
                    List.of(watch.withheldNs(), watch.stolenNs(), watch.throttledNs(), watch.runQueueNs()));
            assertFalse(watch.hasOwnCore());
        }
    }

    private CpuSampler afterASecondInVersion2() throws IOException {
        write("proc/self/cgroup", "0::/pods/pod/node");
        write("proc/self/mountinfo", "1 0 0:1 / /cg rw shared:4 - cgroup2 cgroup2 rw,nsdelegate");
        write("cg/pods/cpu.max", "800000 100000");
        write("cg/pods/cpu.stat", "usage_usec 0\nthrottled_usec 0");
        write("cg/pods/pod/cpu.max", "250000 100000");
        write("cg/pods/pod/cpu.stat", "usage_usec 0\nthrottled_usec 1000");
        write("cg/pods/pod/node/cpu.max", "max 100000");
        CpuSampler sampler = new CpuSampler(root, 0);
        writeSecond(2);
        write("cg/pods/cpu.stat", "usage_usec 7500000\nthrottled_usec 0");
        write("cg/pods/pod/cpu.stat", "usage_usec 1000000\nthrottled_usec 4000");
        return sampler;
    }

    /** In each second, each CPU idles for 70 ticks, waits for a disk for 5, and is stolen for 2. */
    private void writeSecond(int second) throws IOException {
        StringBuilder stat = new StringBuilder("cpu  1 1 1 1 1 1 1 1 0 0\n");
        for (int cpu = 0; cpu < 12; cpu++) {
            stat.append("cpu%s 9 9 9 %s %s 9 9 %s 0 0\n".formatted(cpu, 70 * second, 5 * second, 2 * second));
        }
        write("proc/stat", stat + "intr 1 2 3");
        write("proc/thread-self/schedstat", "99 " + 700 * second + " 3");
    }

    private void write(String name, String text) throws IOException {
        Path file = root.resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, text + "\n");
    }
}
