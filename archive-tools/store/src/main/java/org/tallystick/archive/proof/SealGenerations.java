package org.tallystick.archive.proof;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.tallystick.archive.proof.NoProofException.Reason;
import org.tallystick.client.seal.SealKey;

/** Relates checkpoints of earlier origins to a seal's current tree. */
public record SealGenerations(SealFolder current) {
    /** Begins the name of each earlier generation's folder. */
    public static final String PREFIX = "generation-";

    /** The folders of the earlier generations in a seal's folder. */
    public static List<Path> foldersIn(Path seal) {
        try (Stream<Path> files = Files.list(seal)) {
            return files.filter(file -> file.getFileName().toString().matches(PREFIX + "[0-9-]+"))
                    .sorted()
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The earlier generations that can be read. A damaged one must not stop the current one. */
    public List<SealFolder> earlier() {
        return foldersIn(current.path()).stream()
                .flatMap(SealGenerations::readable)
                .toList();
    }

    private static Stream<SealFolder> readable(Path folder) {
        try {
            return Stream.of(SealFolder.open(folder));
        } catch (IllegalStateException e) {
            return Stream.empty();
        }
    }

    /** The generation that has signed as an origin; null if the folder does not keep it. */
    public SealFolder find(String origin) {
        return current.checkpoint().origin().equals(origin)
                ? current
                : earlier().stream()
                        .filter(folder -> folder.checkpoint().origin().equals(origin))
                        .max(Comparator.comparingLong(folder -> folder.state().size()))
                        .orElse(null);
    }

    /** The key for an origin of this seal. For a foreign one it is the current key, whose rejection names both. */
    public SealKey keyOf(String origin) {
        SealFolder kept = find(origin);
        if (kept != null) {
            return kept.key();
        }
        return hasSameId(origin) ? new SealKey(origin, current.key().key()) : current.key();
    }

    /** A folder that was rebuilt does not keep the earlier generations, but has their key and salt. */
    private boolean hasSameId(String origin) {
        SealOrigin own = current.state().origin();
        SealOrigin other = SealOrigin.parse(origin);
        return own.id() != null && own.id().equals(other.id()) && own.clusterId() == other.clusterId();
    }

    /** The generation against which checkpoints of an origin are compared: the current one, unless it has another salt. */
    public SealFolder withSaltOf(String origin) {
        SealFolder kept = find(origin);
        return kept == null || kept.state().saltCheck() == current.state().saltCheck() ? current : kept;
    }

    /** A {@link NoProofException} says why, if the current tree is not meant to extend a checkpoint. */
    public void requireCarriedOver(String origin, long size) {
        SealFolder kept = find(origin);
        if (kept == null && !hasSameId(origin)) {
            throw new NoProofException(
                    Reason.UNKNOWN_CHECKPOINT,
                    "this seal does not know that origin; it signs as "
                            + current.checkpoint().origin() + current.restoreHint());
        }
        if (kept != null && kept.state().saltCheck() != current.state().saltCheck()) {
            throw ended("the operator has begun a new generation of the seal, with a new tree" + current.restoreHint());
        }
        List<SealedRestore> own = current.state().restores();
        long generation = SealOrigin.parse(origin).generation();
        List<SealedRestore> theirs = kept != null
                ? kept.state().restores()
                : own.stream()
                        .filter(restore -> restore.generation() <= generation)
                        .toList();
        if (kept == null
                && generation != current.state().number()
                && own.stream().noneMatch(restore -> restore.generation() == generation)) {
            throw ended("generation " + generation + " is not in the sealed history: another restore has replaced it,"
                    + " or this copy of the seal is behind");
        }
        SealedRestore fork = SealedRestore.firstDifference(own, theirs);
        if (fork != null && size >= fork.seq()) {
            throw ended("the exchange was restored from a backup, and has lost the events " + fork.seq() + " to " + size
                    + " of this checkpoint");
        }
    }

    private NoProofException ended(String why) {
        return new NoProofException(
                Reason.SEAL_MISMATCH,
                why + ". The checkpoint and its proofs still verify with their public key. The current generation is "
                        + current.checkpoint().origin());
    }
}
