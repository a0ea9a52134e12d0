package org.tallystick.archive.verify;

import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import org.tallystick.archive.proof.SealFolder;
import org.tallystick.archive.proof.SealGenerations;
import org.tallystick.archive.proof.SealOrigin;
import org.tallystick.archive.proof.SealedRestore;
import org.tallystick.client.seal.SealException;
import org.tallystick.client.seal.SealKey;

/**
 * Checks a whole seal: each generation's last checkpoint against the records, and that its key changes only at a restore.
 * Somebody who alters a record can seal it again, but not with a key that an auditor or an earlier generation has.
 */
final class GenerationsCheck implements Runnable {
    private static final String NAME = "seal key";

    private final NodeExamination holder;
    private final CheckRun run;
    private final SealKey trusted;

    /** The generations that are checked, the oldest first. */
    private final List<SealFolder> generations = new ArrayList<>();

    private final List<SealCheck> checks = new ArrayList<>();

    /** The holder is the record under which the keys are reported. Without a trusted key, the seal's own is used. */
    GenerationsCheck(Path seal, SealKey trusted, NodeExamination holder, List<NodeExamination> nodes, Work work) {
        this.holder = holder;
        this.trusted = trusted;
        this.run = new CheckRun(holder.view.name(), NAME);
        SealFolder current = SealFolder.openNamed(seal);
        long clusterId = current.state().origin().clusterId();
        new SealGenerations(current)
                .earlier().stream()
                        .filter(each -> each.state().origin().clusterId() == clusterId)
                        .sorted(Comparator.comparingLong(GenerationsCheck::numberOf))
                        .filter(this::isAuthentic)
                        .forEach(generations::add);
        if (!isAuthentic(current)) {
            generations.clear();
            return;
        }
        generations.add(current);
        if (trusted != null) {
            beginAtTrustedKey(current);
        }
        run.detail(
                "%s (%s)",
                current.key().text().strip(),
                trusted == null
                        ? "the seal's own; name yours with --public-key"
                        : trusted.key().equals(current.key().key()) ? "yours" : "NOT yours");
        generations.forEach(each -> checks.add(SealCheck.ofGeneration(each, current, nodes, work)));
    }

    private static long numberOf(SealFolder generation) {
        return generation.state().origin().generation();
    }

    private boolean isAuthentic(SealFolder generation) {
        try {
            generation.verify();
            return true;
        } catch (SealException | UncheckedIOException e) {
            String found = generation.checkpoint().origin() + ": " + e.getMessage();
            run.find(Problem.SEAL_BROKEN, SealCheck.PLACE, found, "a seal as it was signed");
            return false;
        }
    }

    /** An auditor who holds the key of a later generation has accepted the change to it. */
    private void beginAtTrustedKey(SealFolder current) {
        String id = SealOrigin.parse(trusted.origin()).id();
        int first = 0;
        while (first < generations.size()
                && !(generations.get(first).key().key().equals(trusted.key())
                        && Objects.equals(
                                id, generations.get(first).state().origin().id()))) {
            first++;
        }
        if (first == generations.size()) {
            run.find(
                    Problem.SEAL_KEY_CHANGED,
                    SealCheck.PLACE,
                    "no generation of the seal has your key; it is signed by " + nameOf(current.key()),
                    nameOf(trusted));
        } else if (first > 0) {
            run.partly("the generations before that of your key, %s", trusted.origin());
            generations.subList(0, first).clear();
        }
    }

    @Override
    public void run() {
        checks.forEach(SealCheck::run);
        for (int i = 1; i < generations.size(); i++) {
            SealKey key = generations.get(i).key();
            if (generations.subList(0, i).stream()
                    .noneMatch(each -> each.key().key().equals(key.key()))) {
                checkChange(generations.get(i - 1), key, checks.get(i).restores());
            }
        }
    }

    private void checkChange(SealFolder before, SealKey key, List<SealedRestore> restores) {
        restores.stream()
                .filter(restore -> restore.generation() > numberOf(before))
                .findFirst()
                .ifPresentOrElse(
                        restore -> run.partly("that the new key %s is the operator's: %s", nameOf(key), restore.text()),
                        () -> run.find(
                                Problem.SEAL_KEY_CHANGED,
                                SealCheck.PLACE,
                                "the key changed to " + nameOf(key)
                                        + ", and the record has no restore that explains it",
                                nameOf(before.key())));
    }

    private static String nameOf(SealKey key) {
        return key.text().strip();
    }

    /** Adds the results to those of the nodes. */
    void finish() {
        holder.results.add(run);
        checks.forEach(SealCheck::finish);
    }
}
