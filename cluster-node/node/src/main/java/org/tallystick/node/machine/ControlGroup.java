package org.tallystick.node.machine;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.agrona.CloseHelper;

/**
 * The CPU quota of one cgroup, v1 or v2, and its use between two samples. The JDK is no substitute: it rounds a quota
 * up, and some builds of 17 miss it altogether.
 */
final class ControlGroup implements AutoCloseable {
    /** In /proc/self/cgroup, v2 is the hierarchy that names no controller. */
    private static final String V2 = "";

    private final boolean v2;
    private final KernelFile quota;
    private final KernelFile period;
    private final KernelFile stat;
    private final KernelFile usage;
    private final Increase used = new Increase();
    private final Increase throttled = new Increase();
    private double quotaCores;
    private double spareCores;
    private long throttledNs;

    private ControlGroup(boolean v2, Path dir, Path accountingDir) {
        this.v2 = v2;
        quota = new KernelFile(dir.resolve(v2 ? "cpu.max" : "cpu.cfs_quota_us"));
        period = new KernelFile(dir.resolve("cpu.cfs_period_us"));
        stat = new KernelFile(dir.resolve("cpu.stat"));
        usage = new KernelFile(accountingDir.resolve("cpuacct.usage"));
    }

    /** The process's group and all visible parents, whose quotas bind it too. */
    static ControlGroup[] ofProcess(Path root) {
        List<Path> v1 = directories(root, "cpu");
        List<Path> dirs = v1.isEmpty() ? directories(root, V2) : v1;
        List<Path> accounting = directories(root, "cpuacct");
        ControlGroup[] groups = new ControlGroup[dirs.size()];
        for (int i = 0; i < groups.length; i++) {
            Path accountingDir = (accounting.size() == dirs.size() ? accounting : dirs).get(i);
            groups[i] = new ControlGroup(v1.isEmpty(), dirs.get(i), accountingDir);
        }
        return groups;
    }

    private static List<Path> directories(Path root, String controller) {
        try {
            for (String line : Files.readAllLines(root.resolve("proc/self/cgroup"))) {
                String[] fields = line.split(":", 3);
                if (fields.length == 3 && lists(fields[1], controller)) {
                    return directories(root, controller, Path.of(fields[2]));
                }
            }
            return List.of();
        } catch (IOException | InvalidPathException unknown) {
            return List.of();
        }
    }

    private static List<Path> directories(Path root, String controller, Path group) throws IOException {
        List<Path> dirs = new ArrayList<>();
        for (String line : Files.readAllLines(root.resolve("proc/self/mountinfo"), StandardCharsets.ISO_8859_1)) {
            String[] fields = line.split(" ");
            boolean matches = controller.equals(V2)
                    ? line.contains(" - cgroup2 ")
                    : line.contains(" - cgroup ") && lists(fields[fields.length - 1], controller);
            if (matches) {
                // A container mounts only its own subtree, but may still see the group's full name.
                Path subtree = Path.of(fields[3]);
                Path dir = root.resolve(fields[4].substring(1));
                dirs.add(dir);
                for (int i = subtree.getNameCount(); group.startsWith(subtree) && i < group.getNameCount(); i++) {
                    dir = dir.resolve(group.getName(i));
                    dirs.add(dir);
                }
                break;
            }
        }
        return dirs;
    }

    private static boolean lists(String commaSeparated, String word) {
        return List.of(commaSeparated.split(",")).contains(word);
    }

    void sample(long elapsedNs) {
        long quotaUs = quota.read().number();
        if (quotaUs <= 0) {
            quotaCores = Double.POSITIVE_INFINITY;
            spareCores = quotaCores;
            throttledNs = 0;
            return;
        }
        long periodUs = (v2 ? quota : period.read()).number();
        quotaCores = periodUs > 0 ? (double) quotaUs / periodUs : 0;
        stat.read();
        throttledNs =
                throttled.to(v2 ? 1000 * stat.numberAfter("throttled_usec ") : stat.numberAfter("throttled_time "));
        long usedNs = v2 ? 1000 * stat.numberAfter("usage_usec ") : usage.read().number();
        spareCores = usedNs < 0 ? 0 : Math.max(0, quotaCores - (double) used.to(usedNs) / elapsedNs);
    }

    double quotaCores() {
        return quotaCores;
    }

    /** The unused part of the quota; 0 if its use is unknown. */
    double spareCores() {
        return spareCores;
    }

    long throttledNs() {
        return throttledNs;
    }

    @Override
    public void close() {
        CloseHelper.closeAll(quota, period, stat, usage);
    }
}
