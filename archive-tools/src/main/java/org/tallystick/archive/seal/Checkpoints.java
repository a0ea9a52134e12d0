package org.tallystick.archive.seal;

import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import org.tallystick.archive.proof.SealFolder;
import org.tallystick.archive.proof.SealGenerations;
import org.tallystick.client.seal.ConsistencyProof;
import org.tallystick.client.seal.InclusionProof;
import org.tallystick.client.seal.SealException;
import org.tallystick.client.seal.SealKey;
import org.tallystick.client.seal.SealText;
import org.tallystick.client.seal.SignedCheckpoint;

/**
 * Checkpoints with good signatures, by rising size, and what is needed to compare a record with them.
 *
 * @param folder of their seal; null where only its public key and its salt are at hand
 */
public record Checkpoints(List<SignedCheckpoint> all, byte[] salt, SealFolder folder) {
    /** Checkpoints of a seal whose folder is at hand. They must be signed with the given key, or if it is null, the seal's. */
    public static Checkpoints read(Path seal, SealKey key, List<Path> files) {
        SealGenerations generations = new SealGenerations(SealFolder.openNamed(seal));
        List<SignedCheckpoint> all = verified(files, key == null ? generations::keyOf : key::forOrigin);
        SealFolder folder = generations.withSaltOf(all.get(0).origin());
        if (all.stream()
                .anyMatch(each -> generations.withSaltOf(each.origin()).state().saltCheck()
                        != folder.state().saltCheck())) {
            throw new SealException(
                    "the checkpoints are of generations with different salts: check each generation separately");
        }
        folder.verify();
        return new Checkpoints(all, folder.salt(), folder);
    }

    /** Checkpoints of a seal of which only the key and the file of the salt are at hand. */
    public static Checkpoints withSalt(Path salt, SealKey key, List<Path> files) {
        return new Checkpoints(verified(files, key::forOrigin), SealFolder.readSalt(salt), null);
    }

    /** The checkpoint in a file, which may also be a proof, verified with the key that its origin calls for. */
    public static SignedCheckpoint verifiedBy(Path file, Function<String, SealKey> keys) {
        return SealText.read(file, text -> {
            SignedCheckpoint checkpoint = text.startsWith(InclusionProof.HEAD)
                    ? InclusionProof.parse(text).checkpoint()
                    : text.startsWith(ConsistencyProof.HEAD)
                            ? ConsistencyProof.parse(text).checkpoint()
                            : SignedCheckpoint.parse(text);
            keys.apply(checkpoint.origin()).verify(checkpoint);
            return checkpoint;
        });
    }

    private static List<SignedCheckpoint> verified(List<Path> files, Function<String, SealKey> keys) {
        return files.stream()
                .map(file -> verifiedBy(file, keys))
                .sorted(Comparator.comparingLong(SignedCheckpoint::size))
                .toList();
    }

    /** Size of the last one. */
    public long lastSize() {
        return all.get(all.size() - 1).size();
    }
}
