package org.tallystick.gateway.market;

import java.util.function.BooleanSupplier;
import org.agrona.concurrent.IdleStrategy;
import org.tallystick.client.EventStreamConfig.Checkpoint;
import org.tallystick.client.EventStreamException;
import org.tallystick.client.EventsPurgedException;
import org.tallystick.client.access.ExchangeEndpoint;
import org.tallystick.client.internal.EventRecord;
import org.tallystick.client.internal.WholeRecord;

/** Asks the exchange's archives, and its backup, whether they have a place of the event stream. */
public record StreamProbe(ExchangeEndpoint exchange, WholeRecord record, BooleanSupplier isStopped) {

    /** Returns why a reader cannot resume at a checkpoint, or null if it can. The exchange must have as many events. */
    EventStreamException check(Checkpoint place) {
        return check(record, place);
    }

    /** Whether the nodes alone have all events after a place. */
    boolean isHeld(Checkpoint place) {
        return check(record.nodes(), place) == null;
    }

    private EventStreamException check(EventRecord events, Checkpoint place) {
        try (EventRecord.Cursor reader = events.read(place, EventRecord.NO_HANDLER)) {
            IdleStrategy idle = exchange.idleStrategy();
            while (!reader.confirms(place)) {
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
        try (EventRecord.Cursor reader = record.read(EventRecord.before(seq), EventRecord.NO_HANDLER)) {
            IdleStrategy idle = exchange.idleStrategy();
            while (reader.nextSeq() <= seq) {
                checkRunning();
                idle.idle(reader.poll(seq));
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
