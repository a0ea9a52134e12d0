package org.tallystick.node;

import io.aeron.archive.client.AeronArchive;
import io.aeron.logbuffer.FrameDescriptor;
import io.aeron.logbuffer.LogBufferDescriptor;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.tallystick.node.access.AccessConfig;
import org.tallystick.node.capacity.SharedMemoryBudget;
import org.tallystick.node.storage.DiskRoom;
import org.tallystick.node.storage.StorageConfig;

/** How a node is run; {@link NodeSettings.Key} says what each value means. Nothing here changes a result. */
public record NodeConfig(
        Path folder,
        Path aeronFolder,
        int memberId,
        List<Member> members,
        boolean isOpenNetwork,
        Durability durability,
        Threading threading,
        List<Integer> cpus,
        Buffers buffers,
        int maxConnections,
        Duration connectionTimeout,
        Duration heartbeatTimeout,
        Duration stallTimeout,
        Snapshots snapshots,
        long diskWarning,
        long diskReserve,
        long acceptLoss,
        String metricsAddress,
        Path logFile,
        AccessConfig access) {

    public static final int MAX_MEMBERS = 9;
    public static final int MAX_CONNECTIONS = 10_000;

    /** A media driver shows once a second that it is alive, and later while the node starts. */
    private static final Duration LEAST_STALL_TIMEOUT = Duration.ofSeconds(5);

    /** Checks what can be checked without looking at the machine. */
    public NodeConfig {
        Objects.requireNonNull(folder, "folder");
        Objects.requireNonNull(durability, "durability");
        members = List.copyOf(members);
        cpus = List.copyOf(cpus);
        if (members.size() > MAX_MEMBERS) {
            throw new IllegalArgumentException(members.size() + " members, a cluster has at most " + MAX_MEMBERS);
        }
        if (memberId < 0 || memberId >= Math.max(1, members.size())) {
            throw new IllegalArgumentException("member " + memberId + " of " + members.size() + " members");
        }
        if (maxConnections < 1 || maxConnections > MAX_CONNECTIONS) {
            throw new IllegalArgumentException("maxConnections " + maxConnections + " is not within 1 to 10000");
        }
        if (stallTimeout.compareTo(heartbeatTimeout) < 0) {
            throw new IllegalArgumentException("stallTimeout of " + stallTimeout.toMillis()
                    + " ms is shorter than heartbeatTimeout of " + heartbeatTimeout.toMillis() + " ms");
        }
        if (stallTimeout.compareTo(Duration.ofSeconds(1)) <= 0) {
            throw new IllegalArgumentException("stallTimeout of " + stallTimeout.toMillis()
                    + " ms must be above 1 s: the media driver checks its clients once a second");
        }
        stallTimeout = stallTimeout.compareTo(LEAST_STALL_TIMEOUT) < 0 ? LEAST_STALL_TIMEOUT : stallTimeout;
    }

    /**
     * Lengths of Aeron's buffers in bytes. Terms and segments are powers of two, and segments are fixed with the first start.
     * All buffers together take at most {@code sharedMemory}; with 0, the size of its file system. A leader keeps up to
     * {@code reportBacklog} bytes of unsent reports beside them, off heap.
     */
    public record Buffers(
            int mtuLength,
            int logTermLength,
            int termLength,
            int segmentLength,
            long sharedMemory,
            long reportBacklog) {
        /** What measured best. */
        public static final Buffers DEFAULT = new Buffers(8192, 16 << 20, 1 << 20, 64 << 20, 0, 256 << 20);

        public Buffers {
            checkPowerOfTwo("logTermLength", logTermLength);
            checkPowerOfTwo("termLength", termLength);
            checkPowerOfTwo("segmentLength", segmentLength);
            // Aeron limits messages and datagrams to an eighth of a term. A snapshot's messages have 16 KiB, and
            // Aeron's own streams have terms of 64 KiB.
            mtuLength =
                    Math.min(mtuLength, FrameDescriptor.computeMaxMessageLength(LogBufferDescriptor.TERM_MIN_LENGTH));
            termLength = Math.max(termLength, SharedMemoryBudget.SHORT_TERM_LENGTH);
            if (reportBacklog < 0) {
                throw new IllegalArgumentException("reportBacklog is negative: " + reportBacklog);
            }
            if (segmentLength < logTermLength) {
                throw new IllegalArgumentException(
                        "segmentLength " + segmentLength + " < logTermLength " + logTermLength);
            }
        }

        /** The same with another limit for the backlog of reports; with 0, only the rings hold reports. */
        public Buffers withReportBacklog(long bytes) {
            return new Buffers(mtuLength, logTermLength, termLength, segmentLength, sharedMemory, bytes);
        }

        /** Of requests to another member's archive, and of its answers. */
        int controlMtuLength() {
            return Math.min(mtuLength, AeronArchive.Configuration.controlMtuLength());
        }

        private static void checkPowerOfTwo(String name, int length) {
            if (Integer.bitCount(length) != 1) {
                throw new IllegalArgumentException(name + " is not a power of two: " + length);
            }
        }
    }

    /**
     * When snapshots are taken, 0 for never, and how many of the newest are kept, at least 2; 0 keeps all. A state
     * of up to {@code copyLength} bytes is copied, and written while the market goes on.
     */
    public record Snapshots(Duration interval, long logLength, boolean onStop, int kept, long copyLength) {
        /** Only on command; a node that runs by its {@linkplain NodeSettings settings} takes them by itself. */
        public static final Snapshots DEFAULT = new Snapshots(Duration.ZERO, 0, false, 2, 256 << 20);

        public Snapshots {
            if (interval.isNegative() || logLength < 0) {
                throw new IllegalArgumentException("snapshots after " + interval + " or " + logLength + " bytes");
            }
            if (kept != 0 && kept < 2) {
                throw new IllegalArgumentException("snapshotsKept: at least 2 snapshots are kept, not " + kept);
            }
        }
    }

    /** Silence of a leader that followers bear: while it writes a snapshot to the disk it sends no heartbeats. */
    public static Duration defaultHeartbeatTimeout(Durability durability) {
        return durability == Durability.DISK ? Duration.ofSeconds(1) : Duration.ofMillis(300);
    }

    /** Begins with the settings that measured best. The folder is created where missing. */
    public static Builder builder(Path folder) {
        return new Builder(folder);
    }

    /** Whether the node is alone and reached over shared memory: it binds no port. */
    public boolean isSharedMemoryAlone() {
        return members.isEmpty();
    }

    /** This node's own address, null where it binds no port. */
    public Member self() {
        return isSharedMemoryAlone() ? null : members.get(memberId);
    }

    public DiskRoom diskRoom() {
        return new DiskRoom(folder, diskWarning, diskReserve);
    }

    /** What follows from it for the node's data: its peers are the other members. */
    StorageConfig storage() {
        if (isSharedMemoryAlone()) {
            return StorageConfig.alone(acceptLoss, snapshots.kept());
        }
        List<String> peers = members().stream()
                .filter(member -> member != self())
                .map(member -> "aeron:udp?endpoint=" + member.archive())
                .toList();
        return new StorageConfig(peers, self().anyPort(), StorageConfig.PEER_TIMEOUT, acceptLoss, snapshots.kept());
    }

    public static final class Builder {
        private final Path folder;
        private Path aeronFolder;
        private int memberId;
        private List<Member> members = List.of();
        private boolean isOpenNetwork;
        private Durability durability = Durability.DISK;
        private Threading threading = Threading.AUTO;
        private List<Integer> cpus = List.of();
        private Buffers buffers = Buffers.DEFAULT;
        private int maxConnections = 1024;
        private Duration connectionTimeout = Duration.ofSeconds(10);
        private Duration heartbeatTimeout;
        private Duration stallTimeout = Duration.ofSeconds(60);
        private Snapshots snapshots = Snapshots.DEFAULT;
        private long diskWarning;
        private long diskReserve;
        private long acceptLoss = StorageConfig.NO_LOSS;
        private String metricsAddress;
        private Path logFile;
        private AccessConfig access = AccessConfig.DEFAULT;

        private Builder(Path folder) {
            this.folder = folder;
        }

        public Builder aeronFolder(Path path) {
            aeronFolder = path;
            return this;
        }

        public Builder member(int id, List<Member> all) {
            memberId = id;
            members = all;
            return this;
        }

        public Builder isOpenNetwork(boolean isOpen) {
            isOpenNetwork = isOpen;
            return this;
        }

        public Builder access(AccessConfig keys) {
            access = keys;
            return this;
        }

        public Builder durability(Durability level) {
            durability = level;
            return this;
        }

        public Builder threading(Threading profile, List<Integer> cores) {
            threading = profile;
            cpus = cores;
            return this;
        }

        public Builder buffers(Buffers lengths) {
            buffers = lengths;
            return this;
        }

        public Builder maxConnections(int connections) {
            maxConnections = connections;
            return this;
        }

        public Builder connectionTimeout(Duration timeout) {
            connectionTimeout = timeout;
            return this;
        }

        /** After which followers of a silent leader elect another; null for what suits the durability. */
        public Builder heartbeatTimeout(Duration timeout) {
            heartbeatTimeout = timeout;
            return this;
        }

        public Builder stallTimeout(Duration timeout) {
            stallTimeout = timeout;
            return this;
        }

        public Builder snapshots(Snapshots policy) {
            snapshots = policy;
            return this;
        }

        public Builder disk(long warning, long reserve) {
            diskWarning = warning;
            diskReserve = reserve;
            return this;
        }

        public Builder acceptLoss(long logPosition) {
            acceptLoss = logPosition;
            return this;
        }

        /** Where the metrics page is, {@code host:port}; null for none. */
        public Builder metricsAddress(String address) {
            metricsAddress = address;
            return this;
        }

        /** Where the node's process writes what happens to it, besides its error output; null for nowhere. */
        public Builder logFile(Path file) {
            logFile = file;
            return this;
        }

        /** Throws an {@link IllegalArgumentException} where the configuration contradicts itself. */
        public NodeConfig build() {
            return new NodeConfig(
                    folder,
                    aeronFolder,
                    memberId,
                    members,
                    isOpenNetwork,
                    durability,
                    threading,
                    cpus,
                    buffers,
                    maxConnections,
                    connectionTimeout,
                    heartbeatTimeout == null ? defaultHeartbeatTimeout(durability) : heartbeatTimeout,
                    stallTimeout,
                    snapshots,
                    diskWarning,
                    diskReserve,
                    acceptLoss,
                    metricsAddress,
                    logFile,
                    access);
        }
    }
}
