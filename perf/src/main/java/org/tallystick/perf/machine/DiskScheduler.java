package org.tallystick.perf.machine;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds the I/O scheduler of a disk in Linux's {@code /sys}. Only BFQ honours the priorities of background work. */
final class DiskScheduler {
    static final String UNKNOWN = "unknown";

    private static final Pattern ACTIVE = Pattern.compile("\\[(.+)]");

    private DiskScheduler() {}

    /** The scheduler of the device that holds a folder. */
    static String of(Path folder) {
        try {
            long device = (long) Files.getAttribute(folder, "unix:dev");
            // The layout of dev_t, as in major(3).
            long major = device >> 8 & 0xfff;
            long minor = device & 0xff | device >> 12 & 0xfff00;
            return ofDevice(Path.of("/sys/dev/block", major + ":" + minor));
        } catch (IOException noBlockDevice) {
            return UNKNOWN;
        }
    }

    /** Reads a device's directory. A partition has the queue of its disk, and a logical volume has no scheduler. */
    static String ofDevice(Path device) throws IOException {
        Path disk = Files.exists(device.resolve("partition")) ? device.resolve("..") : device;
        Matcher active = ACTIVE.matcher(Files.readString(disk.resolve("queue/scheduler")));
        return active.find() ? active.group(1) : UNKNOWN;
    }
}
