package org.tallystick.client.market;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.function.BiConsumer;
import org.agrona.concurrent.UnsafeBuffer;
import org.tallystick.codecs.feed.ReaderFrame;

/** Applies a feed process's frames to a participant's view, as {@link OwnStream} does with those of its socket. */
public final class OwnFrames implements BiConsumer<ReaderFrame, byte[]> {
    private final ViewUpdates updates;

    public OwnFrames(MarketFeed view) {
        updates = new ViewUpdates(view.state());
    }

    @Override
    public void accept(ReaderFrame kind, byte[] payload) {
        switch (kind) {
            case STATE -> assertTrue(updates.load(payload), "the feed does not lag");
            case PAST -> updates.tellPast(new UnsafeBuffer(payload));
            case END -> updates.endPast();
            default -> updates.applyOwn(new UnsafeBuffer(payload));
        }
    }
}
