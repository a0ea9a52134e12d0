package org.tallystick.simulation.record;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.tallystick.archive.backup.AttachmentSources;
import org.tallystick.archive.backup.Attachments;
import org.tallystick.archive.backup.Backup;
import org.tallystick.archive.backup.BackupWriter;
import org.tallystick.archive.internal.FolderEvents;
import org.tallystick.archive.purge.Bound;
import org.tallystick.archive.purge.KeptPart;
import org.tallystick.archive.purge.PurgePlan;
import org.tallystick.archive.replay.FrameHandler;
import org.tallystick.archive.replay.LogReplay;
import org.tallystick.archive.restore.NodeCopies;
import org.tallystick.archive.restore.RecordSpan;
import org.tallystick.archive.restore.Restore;
import org.tallystick.archive.source.JobProgress;
import org.tallystick.archive.source.LogEntry;
import org.tallystick.archive.source.NodeSource;
import org.tallystick.client.EventHandler;
import org.tallystick.client.EventStreamConfig.Checkpoint;
import org.tallystick.client.internal.EventRecord;
import org.tallystick.client.internal.WholeRecord;
import org.tallystick.codecs.EventStreamFormat;
import org.tallystick.node.NodeConfig;
import org.tallystick.node.SettingsNote;
import org.tallystick.node.storage.LogEntries;
import org.tallystick.simulation.venue.Dice;
import org.tallystick.simulation.venue.Entry;
import org.tallystick.simulation.venue.Fix;
import org.tallystick.simulation.venue.SavedShard;
import org.tallystick.simulation.venue.Shard;
import org.tallystick.simulation.venue.ShardListener;
import org.tallystick.simulation.venue.Snapshot;
import org.tallystick.simulation.venue.Venue;
import org.tallystick.testing.TestFiles;

/** One shard's node and backup. Backups, the plans of purges, restores and reseeds are the real ones. */
public final class ShardRecord implements ShardListener {
    private static final String REQUIRE_KEYS = SettingsNote.REQUIRE_KEYS;

    public final Venue venue;
    public final Shard shard;

    private final Scratch scratch;
    private final PlayedNode node;
    private final Dice dice;
    private UnaryOperator<PurgePlan> purgeLimit = UnaryOperator.identity();
    private int restores;
    private boolean requiresKeys;
    private boolean requiredKeysAtBackup;

    /** {@code log verify} takes only events with a node's term length, of which a short run has too few to purge. */
    ShardRecord(Venue venue, Shard shard, Scratch scratch, boolean isVerified) {
        this.venue = venue;
        this.shard = shard;
        this.scratch = scratch;
        dice = Swarm.dice(venue, shard, "record");
        node = new PlayedNode(shard, isVerified ? EventStreamFormat.TERM_LENGTH : EventStreamFormat.MTU_LENGTH);
        requireKeys(dice.oneIn(2));
    }

    /** Only the setting is played: the clients still connect by name. It takes effect with an election. */
    void requireKeys(boolean areRequired) {
        requiresKeys = areRequired;
        node.startWith(venue.has(Fix.BACKUP_SETTINGS) ? Map.of(REQUIRE_KEYS, Boolean.toString(areRequired)) : Map.of());
    }

    /** Lets other backups cut down the plan of each purge. */
    void limitPurges(UnaryOperator<PurgePlan> limit) {
        purgeLimit = limit;
    }

    /** A place for one of the shard's folders, which need not exist. */
    public Path folder(String name) {
        return scratch.resolve(name + "-" + shard.number());
    }

    public NodeSource node() {
        return node;
    }

    public Backup backup() {
        return Backup.open(folder("backup"));
    }

    /** How often the history has been replaced. */
    public int restores() {
        return restores;
    }

    /** The events as a server reads them, with or without {@code --backup}. */
    public WholeRecord events(boolean hasBackup) {
        return new WholeRecord(
                (from, handler) -> FolderEvents.read(this::node, from, handler),
                hasBackup && shard.backup() != null ? new FolderEvents(folder("backup")) : null,
                news -> venue.counts().outcome("purged events read from the backup"));
    }

    /** Reads to the end. It throws what a reader of the nodes would. */
    public void read(Checkpoint from, EventHandler handler, boolean hasBackup) {
        try (EventRecord.Cursor cursor = events(hasBackup).read(from, handler)) {
            while (!cursor.isCaughtUp()) {
                cursor.poll();
            }
        }
    }

    @Override
    public void onEntry(Entry entry) {
        // The restore has written its marker itself.
        if (entry.kind() != LogEntry.Kind.RESTORE) {
            node.append(entry);
        }
        if (node.log().stopPosition() != shard.position()) {
            throw new IllegalStateException("the played node and " + shard + " disagree on the end of " + entry);
        }
    }

    @Override
    public void onFrame(byte[] frame) {
        node.appendFrame(frame);
    }

    @Override
    public void onSnapshot(Snapshot snapshot) {
        node.add(snapshot);
    }

    @Override
    public void onBackup(SavedShard saved) {
        requiredKeysAtBackup = requiresKeys;
        try (BackupWriter writer = BackupWriter.open(folder("backup"))) {
            writer.attach(new AttachmentSources(Map::of, folder("seal"), null));
            BackupWriter.Result result = writer.add(node, JobProgress.NONE);
            if (saved.eventSeq() % 2 == 0 && writer.backup().manifest().run() > 1) {
                Promise.RECORD_VERIFIES.same("the damage that a merge met", List.of(), writer.merge(JobProgress.NONE));
                venue.counts().outcome("backup merged");
            }
            Promise.RECORD_VERIFIES.same(
                    "the backup after " + result,
                    List.of(saved.position(), saved.eventSeq()),
                    List.of(
                            writer.backup().committed(),
                            writer.backup().manifest().eventSeq()));
            Promise.RECORD_VERIFIES.require(writer.problems().isEmpty(), writer.problems()::toString);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void onPurge(Snapshot oldest) {
        PurgePlan plan = PurgePlan.of(List.of(node), backup(), KeptPart.NOTHING, List.of(), JobProgress.NONE);
        for (PurgePlan.Removal removal : purgeLimit.apply(plan).removals()) {
            node.purge(removal);
            venue.counts().fault(removal.isLog() ? "log files purged" : "event files purged");
        }
    }

    @Override
    public void onRestore(SavedShard saved) {
        restores++;
        Backup backup = backup();
        RecordSpan span = RecordSpan.of(
                backup,
                Long.MAX_VALUE,
                dice.oneIn(2) ? new Bound("all", 0, 0) : KeptPart.NOTHING.of(backup),
                JobProgress.NONE);
        NodeConfig member = emptyMember();
        TestFiles.io(() -> Restore.run(List.of(member), span, true, shard.takeoverId(), JobProgress.NONE));
        node.load(member.folder(), venue.has(Fix.RESTORE_EVENT) ? Long.MAX_VALUE : span.logTo());
        checkStart(saved.position());
        byte[] settings = backup.attachments().settings().getOrDefault(Attachments.NODE_FILE, new byte[0]);
        requireKeys(Boolean.parseBoolean(
                Scratch.io(() -> SettingsNote.parse(settings)).get(REQUIRE_KEYS)));
        Promise.RESTORE_KEEPS_AUTHENTICATION.require(
                requiresKeys || !requiredKeysAtBackup, () -> shard + " no longer requires keys");
    }

    /** A member loses its folder, gets a copy from a peer, and replays the rest. */
    void reseed() {
        RecordSpan span = RecordSpan.of(node, Long.MAX_VALUE, KeptPart.NOTHING.of(node), JobProgress.NONE);
        NodeConfig member = emptyMember();
        TestFiles.io(() -> NodeCopies.write(member, span));
        PlayedNode copy = new PlayedNode(shard, node.events().termLength());
        copy.load(member.folder(), Long.MAX_VALUE);
        try (LogReplay replay = replay(copy, span.logTo())) {
            Promise.RECORD_VERIFIES.same(
                    "a reseeded node",
                    span.eventsTo().runningHash(),
                    replay.engine().runningHash());
        }
        checkStart(shard.position());
        venue.counts().fault("node folder lost");
    }

    private NodeConfig emptyMember() {
        Scratch.delete(folder("node"));
        return NodeConfig.builder(folder("node")).build();
    }

    /** What is left on the node leads to the engine's state. */
    private void checkStart(long position) {
        try (LogReplay replay = replay(node, position)) {
            Promise.RECORD_VERIFIES.same(
                    "the state hash of a replay",
                    shard.engine().stateHash(),
                    replay.engine().stateHash());
        }
    }

    private static LogReplay replay(NodeSource source, long limit) {
        List<LogEntries.Snapshot> snapshots = source.snapshots();
        LogReplay replay = snapshots.size() < 2
                ? LogReplay.fromOldest(source, limit, FrameHandler.NONE)
                : LogReplay.fromSnapshot(source, snapshots.get(1), limit, FrameHandler.NONE);
        boolean hasMore = true;
        while (hasMore) {
            hasMore = replay.next();
        }
        return replay;
    }
}
