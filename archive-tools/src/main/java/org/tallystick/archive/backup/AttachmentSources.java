package org.tallystick.archive.backup;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;

/**
 * Where a backup finds what it holds beside the record. It keeps what an earlier increment had from a source that is now
 * missing. A node's own settings are always copied.
 *
 * @param settings gives small files by their names, before each increment
 * @param seal     a seal's directory, which need not exist; may be null
 * @param gateway  a gateway's directory with file-based API tokens, which need not exist; may be null
 */
public record AttachmentSources(Settings settings, Path seal, Path gateway) {
    public static final AttachmentSources NONE = new AttachmentSources(Map::of, null, null);

    /** Reads files of settings, which hold no private key or password. */
    @FunctionalInterface
    public interface Settings {
        Map<String, byte[]> read() throws IOException;
    }

    /** Throws if a directory has the seal of another cluster. */
    public static void checkSeal(Path seal, long clusterId) {
        SealCopy.checkCluster(seal, clusterId);
    }
}
