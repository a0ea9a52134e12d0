package org.tallystick.flow.fault;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryType;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.tallystick.codecs.EventStreamFormat;
import org.tallystick.node.RunningFile;
import org.tallystick.node.local.DiskUse;
import org.tallystick.node.local.LocalNode;
import org.tallystick.node.local.NodeStatus;
import org.tallystick.node.local.ProcessUse;
import org.tallystick.node.storage.ArchiveCatalog;

/** What a process and its data were at a moment; {@link Measure#NONE} stands for an unknown value. */
record Sample(long pid, Duration age, long[] values) {
    /** JVM flag that makes a node log its collections in the cluster's folder, in a file named after its process. */
    static final String GC_LOG_FLAG = "-Xlog:gc:file=gc-%p.log::filecount=1,filesize=1m";

    /** As in {@code Pause Young (Allocation Failure) 69M->12M(247M) 4.211ms}. */
    private static final Pattern COLLECTION = Pattern.compile("\\d+M->(\\d+)M\\(");

    /** Aeron's stream of the Raft log. */
    private static final int LOG_STREAM_ID = 100;

    /** Of this process. */
    static Sample ofClient(Path aeronFolder) throws IOException {
        long pid = ProcessHandle.current().pid();
        Duration age = Duration.ofMillis(ManagementFactory.getRuntimeMXBean().getUptime());
        Sample sample = of(pid, age, ProcessUse.of(pid), aeronFolder);
        set(sample.values, Measure.HEAP_BYTES, ownHeapBytes());
        return sample;
    }

    private static Sample of(long pid, Duration age, ProcessUse use, Path aeronFolder) {
        long[] values = new long[Measure.values().length];
        Arrays.fill(values, Measure.NONE);
        set(values, Measure.RESIDENT_BYTES, use.residentBytes());
        set(values, Measure.THREADS, use.threads());
        set(values, Measure.OPEN_FILES, use.openFiles());
        set(values, Measure.SHARED_BYTES, DiskUse.of(aeronFolder));
        return new Sample(pid, age, values);
    }

    /** Of a node that runs. */
    static Sample of(LocalNode node, NodeStatus status) throws IOException {
        Path aeronFolder = RunningFile.read(node.folder())
                .map(RunningFile::aeronFolder)
                .orElseThrow(() -> new IOException("node " + node.id() + " does not run"));
        ProcessUse use = ProcessUse.of(status.pid());
        Sample sample = of(status.pid(), status.uptime(), use, aeronFolder);
        set(sample.values, Measure.OWN_BYTES, use.ownBytes());
        set(sample.values, Measure.HEAP_BYTES, heapBytes(node.folder().getParent(), status.pid()));
        Path archive = node.folder().resolve("archive");
        long snapshots = ArchiveCatalog.read(archive).recordings().stream()
                .filter(recording ->
                        recording.streamId() != LOG_STREAM_ID && recording.streamId() != EventStreamFormat.STREAM_ID)
                .count();
        set(sample.values, Measure.SNAPSHOT_RECORDINGS, snapshots);
        try (Stream<Path> files = Files.list(archive)) {
            set(sample.values, Measure.ARCHIVE_FILES, files.count());
        }
        set(sample.values, Measure.LOG_BYTES, status.logPosition());
        set(sample.values, Measure.EVENT_BYTES, status.eventPosition());
        set(sample.values, Measure.DISK_BYTES, DiskUse.of(node.folder()));
        return sample;
    }

    /** Heap of a node in use after its last collection, {@link Measure#NONE} before the first. */
    private static long heapBytes(Path cluster, long pid) throws IOException {
        return Files.readAllLines(cluster.resolve("gc-" + pid + ".log")).stream()
                .map(COLLECTION::matcher)
                .filter(Matcher::find)
                .reduce((earlier, later) -> later)
                .map(collection -> Long.parseLong(collection.group(1)) << 20)
                .orElse(Measure.NONE);
    }

    /** Heap of this process except for the part in which objects begin. */
    private static long ownHeapBytes() {
        return ManagementFactory.getMemoryPoolMXBeans().stream()
                .filter(pool ->
                        pool.getType() == MemoryType.HEAP && !pool.getName().contains("Eden"))
                .mapToLong(pool -> pool.getUsage().getUsed())
                .sum();
    }

    long get(Measure measure) {
        return values[measure.ordinal()];
    }

    private static void set(long[] values, Measure measure, long value) {
        values[measure.ordinal()] = value;
    }
}
