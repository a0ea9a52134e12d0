package org.tallystick.archive.feed;

import java.nio.file.Path;
import java.util.ServiceLoader;
import org.tallystick.client.EventHandler;
import org.tallystick.client.EventStreamConfig.Checkpoint;
import org.tallystick.client.internal.EventRecord;

/**
 * The event stream that a node recorded in its folder. A program can read it through this interface without depending on
 * the node. The implementation is in {@code tallystick-archive-tools}.
 */
@FunctionalInterface
public interface RecordedStream {
    /**
     * Opens a node's folder with the {@link Provider} on the class path.
     *
     * @throws IllegalStateException if there is no provider, or the folder is not that of a node
     */
    static RecordedStream open(Path folder) {
        return provider(folder).open(folder);
    }

    /** The events of a backup, for Tallystick's own servers. Nothing is opened until they are read. */
    static EventRecord ofBackup(Path folder) {
        return provider(folder).ofBackup(folder);
    }

    private static Provider provider(Path folder) {
        return ServiceLoader.load(Provider.class, Provider.class.getClassLoader())
                .findFirst()
                .orElseThrow(() -> new IllegalStateException(
                        "cannot read the recording in " + folder + ": add tallystick-archive-tools to the class path"));
    }

    /** Begins to read at the first recorded event. Several readers may be open at once. */
    Reader read(EventHandler handler);

    /** Passes the stream to a handler, one frame at a time. */
    interface Reader extends AutoCloseable {
        /** Reads one frame. Returns false at the end, and at damage. */
        boolean next();

        /** The place behind the last frame that was read. */
        Checkpoint place();

        /** What ended the reading; null if nothing more was recorded. */
        String damage();

        @Override
        void close();
    }

    /** Knows the files of a node. */
    @FunctionalInterface
    interface Provider {
        /** Opens a node's folder, which is never written to. */
        RecordedStream open(Path folder);

        /** See {@link RecordedStream#ofBackup}. */
        default EventRecord ofBackup(Path folder) {
            throw new UnsupportedOperationException(getClass().getName() + " cannot read a backup");
        }
    }
}
