package org.tallystick.archive.verify;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.tallystick.archive.verify.EventsCheck.Genesis;
import org.tallystick.archive.verify.Finding.Place;
import org.tallystick.codecs.types.LedgerAccount;

/** All checks of one node's folder, in the order in which they can be run. */
final class NodeExamination {
    final NodeView view;
    /** All checks, in the order of the report. */
    final List<CheckRun> results = new ArrayList<>();
    /** Null where there is no log. */
    final LogCheck log;
    /** Null where there is no event stream. */
    final EventsCheck events;

    final SnapshotsCheck snapshots;

    private final Work work;
    private final FilesCheck files;
    private ReplayCheck replay;

    /** Checks the small files, and plans the rest. */
    NodeExamination(NodeView view, Work work) {
        this.view = view;
        this.work = work;
        this.files = new FilesCheck(view);
        if (view.backup == null) {
            results.addAll(new FolderCheck(view).run());
            files.checkArchive();
        } else {
            work.plan(view.backup.manifest().totalBytes());
        }
        results.add(files.run);
        this.log = view.log() == null ? null : new LogCheck(view, files.broken(view.log()));
        this.events = view.events() == null ? null : new EventsCheck(view, files.broken(view.events()));
        this.snapshots = new SnapshotsCheck(view, files);
        work.plan((log == null ? 0 : log.scan.length())
                + (events == null ? 0 : events.scan.length())
                + snapshots.length());
    }

    /** Null where none was read. */
    Genesis genesis() {
        return events == null ? null : events.genesis;
    }

    /** Id of the cluster by the records, or else by the mark, which is checked against them; 0 where it is not known. */
    long clusterId() {
        if (genesis() != null) {
            return genesis().clusterId();
        }
        return view.mark() == null ? 0 : view.mark().clusterId();
    }

    /** What must be known before frames are read: which files of a backup are wrong. */
    List<Runnable> summing() {
        return view.backup == null ? List.of() : List.of(() -> files.checkBackup(work));
    }

    /** The checks that read files, to be run at the same time. */
    List<Runnable> reading() {
        List<Runnable> tasks = new ArrayList<>();
        if (events != null) {
            tasks.add(() -> events.run(work));
        }
        if (log != null) {
            tasks.add(() -> log.run(work));
        }
        tasks.add(() -> snapshots.run(work));
        return tasks;
    }

    /** Plans the replay, when the files were read; its parts are to be run at the same time. */
    List<Runnable> replaying(boolean isQuick) {
        replay = new ReplayCheck(this, isQuick, work);
        return replay.parts();
    }

    /** Adds the checks that need the results of all others. */
    void finish() {
        addResults(log == null ? null : log.results(), LogCheck.FRAMES, LogCheck.ENTRIES);
        addResults(events == null ? null : events.results(), EventsCheck.FRAMES, EventsCheck.CHAIN, BooksCheck.NAME);
        results.add(snapshots.run);
        results.add(checkClusters());
        results.add(replay.result());
        results.add(new HighWaterMarkCheck(this).run());
    }

    /** Adds the results of a recording's checks, null where there is no such recording. */
    private void addResults(List<CheckRun> found, String... checks) {
        if (found != null) {
            results.addAll(found);
            return;
        }
        for (String check : checks) {
            CheckRun run = new CheckRun(view.name(), check);
            run.notChecked("there is no such recording");
            results.add(run);
        }
    }

    /** Log, event stream, snapshots and high-water mark are of one cluster. */
    private CheckRun checkClusters() {
        CheckRun run = new CheckRun(view.name(), "cluster");
        long recorded = genesis() == null ? 0 : genesis().clusterId();
        Set<Long> commanded = log == null ? Set.of() : log.clusterIds;
        if (recorded != 0 && !commanded.isEmpty() && !commanded.contains(recorded)) {
            run.find(
                    Problem.CLUSTERS_MIXED,
                    Place.in(Parts.EVENTS, null),
                    "events of cluster " + recorded,
                    "events of cluster " + commanded + ", as the log");
        }
        long own = commanded.size() == 1 ? commanded.iterator().next() : recorded;
        if (own == 0
                && !snapshots.contents.isEmpty()
                && view.log() != null
                && view.log().startPosition() > 0) {
            // The genesis was purged.
            own = snapshots.contents.get(0).clusterId();
        }
        if (own == 0) {
            run.notChecked("neither log nor events say of which cluster they are");
            return run;
        }
        long noted = view.mark() == null ? 0 : view.mark().clusterId();
        if (noted != 0 && noted != own) {
            Place place = Place.in(Parts.MARK, view.markPath());
            run.find(Problem.MARK_FOREIGN, place, "it is that of cluster " + noted, "that of cluster " + own);
        }
        for (SnapshotContent content : snapshots.contents) {
            if (content.clusterId() != 0 && content.clusterId() != own) {
                run.find(
                        Problem.CLUSTERS_MIXED,
                        Place.in(Parts.of(content.snapshot), null),
                        "a snapshot of cluster " + content.clusterId(),
                        "one of cluster " + own);
            }
        }
        run.detail("all of cluster %d", own);
        return run;
    }

    /** See {@link BooksCheck#trialBalance}. */
    Map<String, Map<LedgerAccount, BigDecimal>> trialBalance() {
        return events == null ? Map.of() : events.books.trialBalance();
    }

    String state() {
        if (view.backup != null) {
            return "backup";
        }
        return view.isLive() ? "running" : view.wasKilled ? "killed" : "stopped";
    }
}
