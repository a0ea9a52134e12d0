package org.tallystick.archive.source;

import java.nio.file.Path;
import org.tallystick.archive.feed.RecordedStream;

/** Reads a node's folder for modules that must not depend on the node, such as the gateway. */
public final class FolderStreamProvider implements RecordedStream.Provider {
    @Override
    public RecordedStream open(Path folder) {
        NodeFolder node = NodeFolder.open(folder);
        return handler -> new EventReader(node, handler);
    }
}
