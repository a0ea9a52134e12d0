package org.tallystick.archive.purge;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import org.tallystick.archive.backup.Backup;
import org.tallystick.archive.source.EventReader;
import org.tallystick.archive.source.JobProgress;
import org.tallystick.archive.source.NodeArchive;
import org.tallystick.archive.source.NodeSource;
import org.tallystick.node.storage.LogEntries;
import org.tallystick.node.storage.Recording;
import org.tallystick.node.storage.StorageException;

/**
 * What may be removed from each member. Log and events end up beginning with a whole file, at or before the lowest of their
 * bounds. Making a plan changes nothing.
 *
 * @param log    the bound of the log
 * @param events the bound of the event stream
 */
public record PurgePlan(List<Removal> removals, Bound log, Bound events) {
    private static final int SNAPSHOTS_NEEDED = 2;

    /** The files of one recording, up to a position. */
    public record Removal(int member, boolean isLog, Recording recording, long to) {
        public long from() {
            return recording.startPosition();
        }

        public long bytes() {
            return to - from();
        }
    }

    /** Somebody who will read on after an event. */
    public record Reader(String name, long lastSeq) {}

    /**
     * Plans for all members of a cluster, in the order of their ids. It reads what it relies on: the members' snapshots, and
     * the files of the backup that hold what is to go.
     *
     * @throws StorageException where the backup does not hold that, or something is damaged
     */
    public static PurgePlan of(
            List<? extends NodeSource> members,
            Backup backup,
            KeptPart keep,
            List<Reader> readers,
            JobProgress progress) {
        List<Bound> bounds = new ArrayList<>();
        for (int id = 0; id < members.size(); id++) {
            bounds.add(ofSnapshots(id, members.get(id)));
        }
        bounds.add(new Bound(
                "the end of the backup", backup.committed(), backup.mark().eventPosition() - 1));
        bounds.add(keep.of(members.get(0)));
        readers.forEach(reader -> bounds.add(ofReader(reader, members.get(0))));
        Bound log = Collections.min(bounds, Comparator.comparingLong(Bound::log));
        Bound events = Collections.min(bounds, Comparator.comparingLong(Bound::events));
        List<Removal> removals = new ArrayList<>();
        for (int id = 0; id < members.size(); id++) {
            add(removals, id, true, members.get(id).log(), log.log());
            add(removals, id, false, members.get(id).events(), events.events());
        }
        PurgePlan plan = new PurgePlan(List.copyOf(removals), log, events);
        if (!removals.isEmpty()) {
            for (int id = 0; id < members.size(); id++) {
                checkMember(id, members.get(id), backup);
            }
            plan.checkBackup(backup, true, progress);
            plan.checkBackup(backup, false, progress);
        }
        return plan;
    }

    /** The part of this plan that further bounds leave. */
    public PurgePlan within(List<Bound> others) {
        List<Bound> bounds = new ArrayList<>(List.of(log, events));
        bounds.addAll(others);
        Bound ofLog = Collections.min(bounds, Comparator.comparingLong(Bound::log));
        Bound ofEvents = Collections.min(bounds, Comparator.comparingLong(Bound::events));
        List<Removal> left = new ArrayList<>();
        removals.forEach(each ->
                add(left, each.member, each.isLog, each.recording, each.isLog ? ofLog.log() : ofEvents.events()));
        return new PurgePlan(List.copyOf(left), ofLog, ofEvents);
    }

    public long bytes() {
        return removals.stream().mapToLong(Removal::bytes).sum();
    }

    /** Removes it all. A purge that was cut off leaves each recording whole, and can be planned again. */
    public void run(List<NodeArchive> members) {
        removals.forEach(removal -> members.get(removal.member).purge(removal.recording, removal.to));
    }

    private static Bound ofSnapshots(int id, NodeSource member) {
        member.refresh();
        if (member.log() == null || member.events() == null) {
            throw new StorageException("nothing is purged: member " + id + " has recorded nothing yet");
        }
        List<LogEntries.Snapshot> snapshots = member.snapshots();
        if (snapshots.size() < SNAPSHOTS_NEEDED) {
            return new Bound("member " + id + ", which has fewer than two snapshots", 0, 0);
        }
        long position = snapshots.get(SNAPSHOTS_NEEDED - 1).logPosition();
        // A start checks a snapshot against the last frame before it.
        long events = EventReader.atLogPosition(member, position).position() - 1;
        return new Bound("the older of two snapshots of member " + id, position, events);
    }

    private static Bound ofReader(Reader reader, NodeSource member) {
        // A reader checks its state against the frame with its last event.
        long events = EventReader.atSeq(member, reader.lastSeq + 1).position() - 1;
        return new Bound(reader.name, Bound.NONE, events);
    }

    private static void add(List<Removal> removals, int member, boolean isLog, Recording recording, long bound) {
        long to = recording.segmentBegin(Math.max(bound, recording.startPosition()));
        if (to > recording.startPosition()) {
            removals.add(new Removal(member, isLog, recording, to));
        }
    }

    private static void checkMember(int id, NodeSource member, Backup backup) {
        // Newer snapshots may have replaced those that gave the bound. They need less.
        member.refresh();
        List<LogEntries.Snapshot> snapshots = member.snapshots();
        if (snapshots.size() < SNAPSHOTS_NEEDED) {
            throw new StorageException("nothing is purged: member " + id + " has lost a snapshot meanwhile");
        }
        for (LogEntries.Snapshot snapshot : List.of(snapshots.get(1), snapshots.get(0))) {
            try {
                member.read(snapshot);
            } catch (StorageException e) {
                throw new StorageException(
                        "nothing is purged: the snapshot of member " + id + " at log position " + snapshot.logPosition()
                                + " cannot be read: " + e.getMessage() + ". Take a new one",
                        e);
            }
        }
        long position =
                Math.min(backup.committed(), snapshots.get(SNAPSHOTS_NEEDED - 1).logPosition());
        if (!EventReader.haveSameHistory(member, backup, position)) {
            throw new StorageException("nothing is purged: " + backup.name() + " does not hold the record of member "
                    + id + " up to log position " + position + ". It is of another cluster, or from before a restore");
        }
    }

    private void checkBackup(Backup backup, boolean isLog, JobProgress progress) {
        List<Removal> parts =
                removals.stream().filter(removal -> removal.isLog == isLog).toList();
        if (parts.isEmpty()) {
            return;
        }
        Removal first = Collections.min(parts, Comparator.comparingLong(Removal::from));
        Recording held = isLog ? backup.log() : backup.events();
        if (first.from() < held.startPosition()) {
            throw new StorageException("nothing is purged: the " + (isLog ? "log" : "event stream") + " in "
                    + backup.name() + " begins at " + held.startPosition() + ", but member " + first.member
                    + " has it from " + first.from() + ". Make a backup of that member, into a new folder");
        }
        backup.verify(held, first.from(), Collections.max(parts, Comparator.comparingLong(Removal::to)).to, progress);
    }
}
