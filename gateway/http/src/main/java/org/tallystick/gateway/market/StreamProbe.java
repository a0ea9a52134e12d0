package org.tallystick.gateway.market;

import java.time.Duration;
import java.util.function.BooleanSupplier;
import org.agrona.concurrent.IdleStrategy;
import org.tallystick.client.EventHandler;
import org.tallystick.client.EventStreamConfig.Checkpoint;
import org.tallystick.client.EventStreamException;
import org.tallystick.client.EventStreamReader;
import org.tallystick.client.EventsPurgedException;
import org.tallystick.client.access.ExchangeEndpoint;

/** Asks the exchange's archives whether they have a place of the event stream. */
public record StreamProbe(ExchangeEndpoint exchange, BooleanSupplier isStopped) {
    private static final Duration MOMENT = Duration.ofMillis(20);
    private static final EventHandler NOBODY = (seq, topic, templateId, buffer, offset, length) -> {};

    /** Returns why a reader cannot go on at a place; null where it can. The exchange must have as many events. */
    EventStreamException check(Checkpoint place) {
        try (EventStreamReader reader =
                new EventStreamReader(exchange.eventStreamConfig().checkpoint(place), NOBODY)) {
            IdleStrategy idle = exchange.idleStrategy();
            while (!reader.isCaughtUp() && reader.checkpoint().nextSeq() <= place.nextSeq()) {
                checkRunning();
                idle.idle(reader.poll());
            }
            return null;
        } catch (EventStreamException e) {
            return e;
        }
    }

    /** {@return false where an event, which the exchange must have, ends no transaction with this running hash} */
    public boolean mayHave(long seq, long runningHash) {
        try (EventStreamReader reader =
                new EventStreamReader(exchange.eventStreamConfig().startAt(seq), NOBODY)) {
            while (!reader.pollUntil(seq, MOMENT)) {
                checkRunning();
            }
            return reader.checkpoint().nextSeq() == seq + 1
                    && reader.checkpoint().runningHash() == runningHash;
        } catch (EventsPurgedException e) {
            return true;
        }
    }

    private void checkRunning() {
        if (isStopped.getAsBoolean()) {
            throw new IllegalStateException("the gateway stops");
        }
    }
}
