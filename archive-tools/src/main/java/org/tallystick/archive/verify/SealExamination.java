package org.tallystick.archive.verify;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.agrona.IoUtil;
import org.tallystick.archive.proof.SealFolder;
import org.tallystick.archive.seal.Checkpoints;
import org.tallystick.node.storage.StorageException;

/** All checks of seals: of an auditor's checkpoints, and of the seal that was named or else of those in the backups. */
final class SealExamination implements AutoCloseable {
    private final List<SealCheck> checks = new ArrayList<>();
    private final List<GenerationsCheck> seals = new ArrayList<>();
    private final List<Runnable> withoutSeal = new ArrayList<>();

    /** Holds the seals of the backups; null before the first is unpacked. */
    private Path scratch;

    /** Reads the seals and verifies the auditor's checkpoints. The result's tasks may run at the same time. */
    List<Runnable> plan(SealEvidence evidence, List<NodeExamination> nodes, Work work) {
        boolean hasKept = !evidence.checkpoints().isEmpty();
        Path first = evidence.seal();
        if (first != null && !hasKept) {
            seals.add(new GenerationsCheck(first, evidence.key(), nodes.get(0), nodes, work));
        }
        for (NodeExamination node : nodes) {
            Path seal = evidence.seal() == null && node.view.backup != null ? unpack(node) : null;
            if (seal != null) {
                first = first == null ? seal : first;
                List<NodeExamination> ofCluster = nodes.stream()
                        .filter(each -> each.clusterId() == node.clusterId() || each.clusterId() == 0)
                        .toList();
                seals.add(new GenerationsCheck(seal, evidence.key(), node, ofCluster, work));
            }
        }
        if (first == null && evidence.salt() == null && (hasKept || evidence.key() != null)) {
            throw new StorageException("no backup of --dir has a seal that can be read, so nothing can be checked"
                    + " against " + (hasKept ? "the checkpoints" : "the key") + ". Name the seal's folder with --seal,"
                    + " or give --checkpoint, --public-key and --salt together");
        }
        if (hasKept) {
            Checkpoints kept = evidence.salt() == null
                    ? Checkpoints.read(first, evidence.key(), evidence.checkpoints())
                    : Checkpoints.withSalt(evidence.salt(), evidence.key(), evidence.checkpoints());
            checks.add(SealCheck.ofKept(kept, nodes, work));
        }
        List<Runnable> tasks = new ArrayList<>(checks);
        tasks.addAll(seals);
        return tasks;
    }

    /** The directory of a backup's seal; null if it has none, or a damaged one. */
    private Path unpack(NodeExamination node) {
        CheckRun run = new CheckRun(node.view.name(), SealCheck.NAME);
        try {
            if (node.view.backup.attachments().seals().isEmpty()) {
                run.notChecked("the backup has no seal");
            } else {
                scratch = scratch == null ? Files.createTempDirectory("tally-seal") : scratch;
                Path seal = scratch.resolve(SealFolder.NAME + seals.size());
                node.view.backup.attachments().restoreSeal(seal);
                return seal;
            }
        } catch (StorageException e) {
            run.find(Problem.SEAL_BROKEN, SealCheck.PLACE, e.getMessage(), "a seal that can be read");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        withoutSeal.add(() -> node.results.add(run));
        return null;
    }

    /** Adds the results to those of the nodes. */
    void finish() {
        withoutSeal.forEach(Runnable::run);
        seals.forEach(GenerationsCheck::finish);
        checks.forEach(SealCheck::finish);
    }

    @Override
    public void close() {
        if (scratch != null) {
            IoUtil.delete(scratch.toFile(), true);
        }
    }
}
