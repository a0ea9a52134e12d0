package org.tallystick.archive.source;

import java.nio.file.Path;
import org.tallystick.archive.backup.Backup;
import org.tallystick.archive.feed.RecordedStream;
import org.tallystick.archive.internal.FolderEvents;
import org.tallystick.client.internal.EventRecord;

/** Reads a node's folder or a backup for modules that must not depend on the node, such as the gateway. */
public final class FolderStreamProvider implements RecordedStream.Provider {
    @Override
    public RecordedStream open(Path folder) {
        NodeSource node = Backup.orNode(folder);
        return handler -> new EventReader(node, handler);
    }

    @Override
    public EventRecord ofBackup(Path folder) {
        return new FolderEvents(folder);
    }
}
