package org.tallystick.node.status;

import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.node.NodeConfig;
import org.tallystick.node.SettingsNote;
import org.tallystick.node.access.Gate;
import org.tallystick.node.local.DiskUse;
import org.tallystick.node.local.NodeStatus;
import org.tallystick.node.memory.MemoryLimits;
import org.tallystick.node.storage.ClockNotes;
import org.tallystick.node.storage.Reseed;
import org.tallystick.node.storage.RestorePoint;
import org.tallystick.node.storage.ScrubNote;

/** Serves this node's status from its counters and files, as another process would. So the node never waits for it. */
public final class OwnStatus {
    private static final long DISK_INTERVAL_NS = TimeUnit.SECONDS.toNanos(2);

    private final NodeConfig config;
    private final Gate gate;
    private final Path aeronFolder;
    private final Supplier<String> waiting;
    private TakeoverWatch takeovers;
    private MemoryLimits memory;
    private long diskBytes;
    private long diskNs = System.nanoTime() - DISK_INTERVAL_NS;

    /**
     * @param aeronFolder null for a node that has not started
     * @param waiting     gives what the node waits for, or null
     */
    public OwnStatus(NodeConfig config, Gate gate, Path aeronFolder, Supplier<String> waiting) {
        this.config = config;
        this.gate = gate;
        this.aeronFolder = aeronFolder;
        this.waiting = waiting;
    }

    /** Lets it accept retirements. */
    public OwnStatus with(TakeoverWatch watch) {
        takeovers = watch;
        return this;
    }

    MemberAnswer answerRetirement(String line, String sender) {
        return MemberAnswer.of(
                        config.memberId(),
                        config.members().size(),
                        StatusReader.of(config.memberId(), aeronFolder).state(false))
                .put(MemberAnswer.VERDICT, takeovers == null ? null : takeovers.receive(line, sender));
    }

    NodeConfig config() {
        return config;
    }

    MemberAnswer answer(StatusRequest request, String greeting) {
        StatusReader reader = StatusReader.of(config.memberId(), aeronFolder);
        String reason = waiting.get();
        ProcessHandle process = ProcessHandle.current();
        Optional<ClockNotes.Warning> clock = new ClockNotes(config.folder()).warningOf(process.pid());
        NodeStatus.State state = reader.state(
                reason != null || clock.filter(ClockNotes.Warning::needsConsent).isPresent());
        MemberAnswer answer =
                MemberAnswer.of(config.memberId(), config.members().size(), state);
        if (StatusRequest.STATE.equals(request.verb())) {
            // A rejection reveals as much, but is counted and logged.
            return answer.add(gate.fence().stated());
        }
        boolean isSnapshot = StatusRequest.SNAPSHOT.equals(request.verb());
        RejectReason refusal =
                gate.admitOperation(request.publicKey(), isSnapshot, () -> request.isSignedFor(greeting));
        if (refusal != RejectReason.NONE) {
            return answer.put(MemberAnswer.REFUSAL, refusal);
        }
        if (StatusRequest.SETTINGS.equals(request.verb())) {
            SettingsNote.read(config.folder()).forEach((name, value) -> answer.put(MemberAnswer.SETTING + name, value));
            return answer;
        }
        NodeStatus status = reader.status(
                config.folder(),
                process,
                state,
                diskBytes(),
                reason,
                StatusReader.warmingUp(aeronFolder),
                ScrubNote.read(config.folder()).warning(),
                config.diskRoom().shortage(),
                clock.map(ClockNotes.Warning::text).orElse(null));
        if (isSnapshot) {
            answer.put(MemberAnswer.SNAPSHOT_BEGUN, status.isLeading() && StatusReader.requestSnapshot(aeronFolder));
        }
        if (gate.genesis().clusterId() != 0) {
            answer.put(MemberAnswer.CLUSTER_ID, gate.genesis().clusterId())
                    .put(MemberAnswer.SITE_STATE, reader.siteState())
                    .put(MemberAnswer.SHARD, gate.genesis().shard())
                    .put(MemberAnswer.OPERATOR, gate.genesis().operator());
            Stream.of(CapacityLimit.values()).forEach(limit -> answer.put(limit.field, limit.of(gate.genesis())));
        }
        if (memory == null) {
            memory = MemoryLimits.ofThisProcess();
        }
        answer.put(MemberAnswer.HEAP, memory.heap())
                .put(MemberAnswer.OLD_GENERATION, memory.oldGeneration())
                .put(MemberAnswer.MACHINE, memory.machine());
        if (status.snapshots() > 0) {
            answer.put(MemberAnswer.SNAPSHOT_POSITION, StatusReader.snapshotPosition(config.folder()));
        }
        return answer.put(MemberAnswer.RESTORE_POINT, restorePoint(state)).add(status);
    }

    /** Null from a member whose log is empty, or is being copied from another member. */
    private String restorePoint(NodeStatus.State state) {
        Path folder = config.folder();
        return RestorePoint.Note.read(folder)
                .map(note -> note.point().line())
                .orElseGet(() -> state == NodeStatus.State.UP || Reseed.mayBeSource(folder) && Reseed.hasLog(folder)
                        ? PeerView.NOT_RESTORED
                        : null);
    }

    private long diskBytes() {
        if (System.nanoTime() - diskNs >= DISK_INTERVAL_NS) {
            diskBytes = DiskUse.of(config.folder());
            diskNs = System.nanoTime();
        }
        return diskBytes;
    }
}
