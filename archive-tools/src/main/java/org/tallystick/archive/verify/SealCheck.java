package org.tallystick.archive.verify;

import static org.tallystick.archive.proof.GrowingTree.TILE;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.agrona.DirectBuffer;
import org.tallystick.archive.proof.GrowingTree;
import org.tallystick.archive.proof.HistoryLeaves;
import org.tallystick.archive.proof.SealFolder;
import org.tallystick.archive.proof.SealOrigin;
import org.tallystick.archive.proof.SealedRestore;
import org.tallystick.archive.seal.Checkpoints;
import org.tallystick.archive.source.EventReader;
import org.tallystick.archive.source.Text;
import org.tallystick.archive.verify.Finding.Place;
import org.tallystick.client.EventHandler;
import org.tallystick.client.seal.SignedCheckpoint;
import org.tallystick.node.storage.StorageException;

/**
 * Rebuilds the seal's tree from each record, and compares it with signed checkpoints. A purged record continues the
 * tree of another record that has the older events, or else the hashes in the seal's folder.
 */
final class SealCheck implements Runnable {
    static final String NAME = "seal";
    static final Place PLACE = Place.in(Parts.EVENTS, null);

    private final Checkpoints checkpoints;
    private final Work work;

    /** Knows the restores among the purged events; null without a seal's folder. */
    private final SealFolder newest;

    private final Source source;
    private final List<Reading> readings = new ArrayList<>();

    /** The trees that end where purged records begin, by their sizes. */
    private final Map<Long, Start> starts = new HashMap<>();

    private record Start(GrowingTree tree, List<SealedRestore> restores) {}

    /** Where the checkpoints come from. */
    private enum Source {
        AUDITOR,
        CURRENT_GENERATION,
        EARLIER_GENERATION
    }

    private SealCheck(
            Checkpoints checkpoints, Source source, SealFolder newest, List<NodeExamination> nodes, Work work) {
        this.checkpoints = checkpoints;
        this.source = source;
        this.newest = newest;
        this.work = work;
        nodes.forEach(node -> readings.add(new Reading(node)));
        readings.sort(Comparator.comparingLong(reading -> reading.before));
        readings.forEach(reading -> work.plan(reading.length));
    }

    /** Checks the checkpoints that an auditor has kept. */
    static SealCheck ofKept(Checkpoints kept, List<NodeExamination> nodes, Work work) {
        return new SealCheck(kept, Source.AUDITOR, kept.folder(), nodes, work);
    }

    /** Checks the last checkpoint of one generation of a seal, which may be the current one. */
    static SealCheck ofGeneration(SealFolder generation, SealFolder current, List<NodeExamination> nodes, Work work) {
        return new SealCheck(
                new Checkpoints(List.of(generation.checkpoint()), generation.salt(), generation),
                generation.equals(current) ? Source.CURRENT_GENERATION : Source.EARLIER_GENERATION,
                current,
                nodes,
                work);
    }

    @Override
    public void run() {
        readings.forEach(Reading::read);
        Reading longest = Collections.max(readings, Comparator.comparingLong(reading -> reading.lastSeq));
        for (Reading reading : readings) {
            reading.conclude(reading.lastSeq == longest.lastSeq);
        }
    }

    /** The restores that the records have before the end of the last checkpoint. */
    List<SealedRestore> restores() {
        return readings.stream()
                .flatMap(reading -> reading.leaves.restores().stream())
                .toList();
    }

    /** Adds its results to those of the nodes. */
    void finish() {
        readings.forEach(reading -> reading.node.results.add(reading.run));
    }

    private final class Reading implements EventHandler, GrowingTree.TileListener {
        private final NodeExamination node;
        private final CheckRun run;
        private final long length;

        /** Events that were purged. */
        private long before;

        private HistoryLeaves leaves;
        private GrowingTree tree;
        private long treeStart;
        private long lastSeq;
        private int next;
        private int matched;
        private long sureSeq;

        Reading(NodeExamination node) {
            this.node = node;
            this.run = new CheckRun(node.view.name(), NAME);
            this.length = node.events == null ? 0 : node.events.scan.length();
            if (node.events != null) {
                try (EventReader reader = new EventReader(node.view)) {
                    before = reader.firstSeq() - 1;
                } catch (StorageException e) {
                    // The check of the event stream names the damage.
                }
            }
        }

        void read() {
            SealOrigin.parse(checkpoints.all().get(0).origin()).requireCluster(node.clusterId());
            tree = before == 0
                    ? new GrowingTree()
                    : starts.containsKey(before) ? starts.get(before).tree().copy() : stored();
            treeStart = tree == null ? Long.MAX_VALUE : tree.size();
            leaves = new HistoryLeaves(
                    checkpoints.salt(),
                    starts.containsKey(before)
                            ? starts.get(before).restores()
                            : newest == null
                                    ? List.of()
                                    : newest.state().restoresBefore((tree == null ? before : treeStart) + 1));
            sureSeq = treeStart;
            while (next < checkpoints.all().size()
                    && checkpoints.all().get(next).size() <= treeStart) {
                next++;
            }
            if (node.events == null) {
                return;
            }
            try (EventReader reader = new EventReader(node.view, this)) {
                for (long position = reader.position(); lastSeq < checkpoints.lastSize() && reader.next(); ) {
                    work.read(reader.position() - position);
                    position = reader.position();
                }
            } catch (StorageException e) {
                run.partly("the events after %,d cannot be read: %s", lastSeq, e.getMessage());
            }
        }

        /** The stored tree up to the first tile that the record has whole. A checkpoint that matches confirms it. */
        private GrowingTree stored() {
            long size = (before + TILE - 1) / TILE * TILE;
            SealFolder folder = checkpoints.folder();
            return folder == null || size > folder.state().size()
                    ? null
                    : new GrowingTree(size, folder::stored, new byte[0]);
        }

        @Override
        public void onEvent(long seq, int topic, int templateId, DirectBuffer frame, int offset, int bytes) {
            lastSeq = seq;
            if (seq <= treeStart || tree == null) {
                return;
            }
            tree.add(leaves.of(seq, topic, templateId, frame, offset, bytes), this);
            for (int i = 0; tree != null && i < readings.size(); i++) {
                if (readings.get(i).before == seq) {
                    starts.put(seq, new Start(tree.copy(), leaves.restores()));
                }
            }
            while (tree != null
                    && next < checkpoints.all().size()
                    && checkpoints.all().get(next).size() == seq) {
                SignedCheckpoint checkpoint = checkpoints.all().get(next++);
                if (Arrays.equals(tree.root(), checkpoint.root())) {
                    matched++;
                    sureSeq = seq;
                } else if (!reportIfLost(checkpoint)) {
                    differs(seq, Text.of("the root hash of the checkpoint of %,d events", seq));
                }
            }
        }

        @Override
        public void onTile(long tile, byte[] leafHashes, List<byte[]> completed) {
            SealFolder folder = checkpoints.folder();
            long end = (tile + 1) * TILE;
            if (folder == null || end > Math.min(folder.state().size(), checkpoints.lastSize())) {
                return;
            }
            if (Arrays.equals(completed.get(0), folder.stored(GrowingTree.TILE_HEIGHT, tile))) {
                sureSeq = end;
            } else if (leaves.restores().equals(folder.state().restoresBefore(end + 1))) {
                differs(end, "the hash that the seal stored for them");
            }
        }

        /** Returns whether the record was restored before the end of a checkpoint of an earlier generation. */
        private boolean reportIfLost(SignedCheckpoint checkpoint) {
            long generation = SealOrigin.parse(checkpoint.origin()).generation();
            Optional<SealedRestore> restore = leaves.restores().stream()
                    .filter(each -> each.generation() > generation)
                    .findFirst();
            restore.ifPresent(first -> run.find(
                    source == Source.EARLIER_GENERATION ? Problem.SEALED_EVENTS_LOST : Problem.SEALED_EVENTS_MISSING,
                    PLACE,
                    first.text(),
                    Text.of("%,d events of generation %d, as the checkpoint has", checkpoint.size(), generation)));
            return restore.isPresent();
        }

        private void differs(long seq, String expected) {
            String found = Text.of("the events %,d to %,d give another hash", Math.min(sureSeq + 1, seq), seq);
            run.find(Problem.SEAL_BROKEN, PLACE, found, expected);
            tree = null;
        }

        /** A backup or a node that is behind may end early, if another record has the rest. */
        void conclude(boolean isLongest) {
            long size = checkpoints.lastSize();
            if (lastSeq < size
                    && isLongest
                    && !reportIfLost(checkpoints.all().get(checkpoints.all().size() - 1))) {
                run.find(
                        Problem.SEALED_EVENTS_MISSING,
                        PLACE,
                        Text.of("the events end at %,d", lastSeq),
                        Text.of("%,d events, as the checkpoint has", size));
            } else if (lastSeq < size && !isLongest) {
                run.partly("its events end at %,d, before the checkpoint of %,d", lastSeq, size);
            }
            if (treeStart >= size) {
                String why = "its first events were purged: name a backup with --dir, or the seal's folder with --seal";
                run.partly(checkpoints.folder() == null ? why : "too few of the checkpoints' events are left in it");
            } else if (treeStart > 0 && !starts.containsKey(before)) {
                run.partly("the events up to %,d were not compared with the seal, because of a purge", treeStart);
            }
            run.detail(
                    "%d of %d checkpoints match%s%s",
                    matched,
                    checkpoints.all().size(),
                    sureSeq == treeStart || matched == 0 && source == Source.AUDITOR
                            ? ""
                            : Text.of(", events %,d to %,d", treeStart + 1, sureSeq),
                    switch (source) {
                        case AUDITOR -> ", of those that you named";
                        case EARLIER_GENERATION ->
                            ", of the earlier " + checkpoints.all().get(0).origin();
                        case CURRENT_GENERATION -> "; " + unsealedTail();
                    });
        }

        private String unsealedTail() {
            long sealed = checkpoints.lastSize();
            long end = node.events == null ? 0 : node.events.lastSeq;
            return end > sealed ? Text.of("unsealed tail: events %,d to %,d", sealed + 1, end) : "no unsealed tail";
        }
    }
}
