package org.tallystick.simulation;

import java.time.Instant;
import java.util.function.Consumer;
import org.agrona.DirectBuffer;
import org.tallystick.codecs.events.FrameHeaderDecoder;
import org.tallystick.codecs.schema.MessageLines;
import org.tallystick.codecs.schema.Names;
import org.tallystick.codecs.schema.WireSchema;
import org.tallystick.simulation.venue.Shard;
import org.tallystick.simulation.venue.ShardListener;
import org.tallystick.simulation.venue.SimulatedClock;
import org.tallystick.simulation.venue.Venue;

/** Prints each step with the events that it caused. */
final class Story {
    private final Consumer<String> out;
    private final SimulatedClock clock;
    private boolean hasBegun;

    Story(Venue venue, Consumer<String> out) {
        this.out = out;
        clock = venue.clock();
        for (Shard shard : venue.shards()) {
            Names names = new Names();
            MessageLines lines = new MessageLines(WireSchema.events(), names);
            shard.listen(new ShardListener() {
                @Override
                public void onEvent(FrameHeaderDecoder header, int templateId, DirectBuffer buffer, int offset) {
                    names.follow(templateId, buffer, offset);
                    if (hasBegun) {
                        out.accept("    " + shard + "  "
                                + lines.line(WireSchema.events().message(templateId), buffer, offset));
                    }
                }
            });
        }
    }

    void begin(String step) {
        hasBegun = true;
        out.accept(step + "  at " + Instant.EPOCH.plusNanos(clock.nanoTime()));
    }
}
