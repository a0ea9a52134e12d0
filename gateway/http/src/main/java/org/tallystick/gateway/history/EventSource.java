package org.tallystick.gateway.history;

import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;
import org.tallystick.archive.feed.RecordedStream;
import org.tallystick.client.EventHandler;

/** A reader of the event stream, live or from a folder. Polling returns the work done. */
public record EventSource(IntSupplier poll, BooleanSupplier isIdleAtEnd, Runnable closing) implements AutoCloseable {
    public static EventSource of(RecordedStream stream, EventHandler handler) {
        RecordedStream.Reader reader = stream.read(handler);
        return new EventSource(
                () -> {
                    if (!reader.next()) {
                        return 0;
                    }
                    handler.onCheckpoint(reader.place());
                    return 1;
                },
                () -> true,
                reader::close);
    }

    @Override
    public void close() {
        closing.run();
    }
}
