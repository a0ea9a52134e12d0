package org.tallystick.gateway.history;

import org.tallystick.client.EventHandler;
import org.tallystick.archive.source.EventReader;
import org.tallystick.client.EventStreamReader;
import org.tallystick.archive.source.NodeSource;
/** A reader of the event stream from its first event on, live or from a folder. Polling returns the work done. */
public record EventSource(java.util.function.IntSupplier poll, Runnable closing) implements AutoCloseable {
    public static EventSource of(EventStreamReader reader) {
        return new EventSource(reader::poll, reader::close);
    }

    public static EventSource of(NodeSource node, EventHandler handler) {
        EventReader reader = new EventReader(node, handler);
        return new EventSource(() -> {
            if (!reader.next()) {
                return 0;
            }
            handler.onCheckpoint(reader.place());
            return 1;
        }, reader::close);
    }

    @Override
    public void close() {
        closing.run();
    }
}
