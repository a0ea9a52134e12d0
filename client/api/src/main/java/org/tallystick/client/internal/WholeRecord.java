package org.tallystick.client.internal;

import java.util.function.Consumer;
import org.agrona.CloseHelper;
import org.tallystick.client.ContradictingNodesException;
import org.tallystick.client.EventHandler;
import org.tallystick.client.EventStreamConfig.Checkpoint;
import org.tallystick.client.EventStreamException;
import org.tallystick.client.EventsPurgedException;

/**
 * The nodes' events, with the purged ones from a backup. No event of the backup is handed over before the nodes have
 * confirmed its running hash where the two meet. If the backup is of no use, an {@link EventsPurgedException} says why,
 * and from which event to try again. It has no thread and no clock.
 *
 * @param nodes  are read wherever they have the events
 * @param backup is opened only for purged events, and named by its {@code toString}; null for none
 * @param log    is notified when the backup is read
 */
public record WholeRecord(EventRecord nodes, EventRecord backup, Consumer<String> log) implements EventRecord {
    @Override
    public Cursor read(Checkpoint from, EventHandler handler) {
        return backup == null ? nodes.read(from, handler) : new Joining(from, handler);
    }

    private enum Stage {
        NODES,
        COMPARING,
        BACKUP
    }

    private final class Joining implements Cursor {
        private final EventHandler handler;
        private Stage stage = Stage.NODES;

        /** Null until the stage is first polled. */
        private Cursor cursor;

        /** Where the handler was when the stage began. */
        private Checkpoint place;

        /** Where the nodes take over from the backup. */
        private Checkpoint joint;

        private EventsPurgedException purged;

        Joining(Checkpoint from, EventHandler handler) {
            this.place = from;
            this.handler = handler;
        }

        @Override
        public int poll(long untilSeq) {
            return switch (stage) {
                case NODES -> readNodes(untilSeq);
                case COMPARING -> compare();
                case BACKUP -> readBackup(untilSeq);
            };
        }

        private Cursor open(EventRecord record, Checkpoint from, EventHandler taker) {
            if (cursor == null) {
                cursor = record.read(from, taker);
            }
            return cursor;
        }

        private int enter(Stage next) {
            place = checkpoint();
            close();
            stage = next;
            return 1;
        }

        private int readNodes(long untilSeq) {
            try {
                return open(nodes, place, handler).poll(untilSeq);
            } catch (EventsPurgedException e) {
                if (nextSeq() > checkpoint().nextSeq()) {
                    // The handler has a part of a transaction, and must not get it twice.
                    throw e;
                }
                purged = e;
                joint = findJoint();
                return enter(Stage.COMPARING);
            }
        }

        private Checkpoint findJoint() {
            Checkpoint oldest = EventRecord.before(purged.oldestSeq());
            Checkpoint found;
            try (Cursor search = backup.read(oldest, NO_HANDLER)) {
                while (!search.confirms(oldest)) {
                    search.poll(search.nextSeq());
                }
                found = search.checkpoint();
            } catch (EventsPurgedException e) {
                throw useless("begins only with event " + e.oldestSeq(), e);
            } catch (EventStreamException e) {
                throw useless("cannot be read: " + e.getMessage(), e);
            }
            if (found.nextSeq() < oldest.nextSeq()) {
                throw useless("ends with event " + (found.nextSeq() - 1) + ", which leaves a gap", null);
            }
            return found;
        }

        private int compare() {
            try {
                int work = open(nodes, joint, NO_HANDLER).poll();
                if (!cursor.confirms(joint)) {
                    return work;
                }
            } catch (EventsPurgedException e) {
                // The nodes have purged more meanwhile.
                return enter(Stage.NODES);
            } catch (ContradictingNodesException e) {
                throw useless("is rejected: it is of another exchange, or of a diverged history", e);
            }
            log.accept("reading the purged events from " + place.nextSeq() + " to " + (purged.oldestSeq() - 1)
                    + " in the backup " + backup);
            return enter(Stage.BACKUP);
        }

        private int readBackup(long untilSeq) {
            try {
                open(backup, place, handler).poll(Math.min(untilSeq, joint.nextSeq() - 1));
            } catch (ContradictingNodesException e) {
                // The backup is confirmed, so it is the caller's history that has diverged.
                throw e;
            } catch (EventsPurgedException e) {
                throw e.because("The backup " + backup + " begins there", e);
            } catch (EventStreamException e) {
                throw useless("cannot be read: " + e.getMessage(), e);
            }
            return cursor.nextSeq() >= joint.nextSeq() || cursor.isCaughtUp() ? enter(Stage.NODES) : 1;
        }

        private EventsPurgedException useless(String why, Exception cause) {
            return purged.because("The backup " + backup + " " + why, cause);
        }

        private boolean isReading() {
            return cursor != null && stage != Stage.COMPARING;
        }

        @Override
        public long nextSeq() {
            return isReading() ? cursor.nextSeq() : place.nextSeq();
        }

        @Override
        public Checkpoint checkpoint() {
            return isReading() ? cursor.checkpoint() : place;
        }

        @Override
        public boolean isCaughtUp() {
            return stage == Stage.NODES && cursor != null && cursor.isCaughtUp();
        }

        @Override
        public void close() {
            CloseHelper.close(cursor);
            cursor = null;
        }
    }
}
