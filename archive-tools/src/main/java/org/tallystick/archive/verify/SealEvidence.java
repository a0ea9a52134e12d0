package org.tallystick.archive.verify;

import java.nio.file.Path;
import java.util.List;
import org.tallystick.client.seal.SealKey;

/**
 * What an auditor has of a seal besides the backups.
 *
 * @param seal        a seal's directory, which takes the place of the seals in the backups; or null
 * @param key         the auditor's own copy of the public key, which takes the place of the seal's; or null
 * @param salt        the file of the salt, for checkpoints whose seal is not at hand; or null
 * @param checkpoints the files of checkpoints that were kept
 */
public record SealEvidence(Path seal, SealKey key, Path salt, List<Path> checkpoints) {
    public static final SealEvidence NONE = new SealEvidence(null, null, null, List.of());
}
