package org.tallystick.engine.session;

import java.util.Arrays;
import java.util.BitSet;
import org.tallystick.codecs.types.CancelOnDisconnect;

/** The cancel-on-disconnect windows that are running, a heap by end and session number. */
final class CancelWindows {
    private final PatienceClock clock;
    private final SessionEvents events;
    private final SessionOrders orders;
    private final SessionTable table;
    private Session[] heap = new Session[16];
    private int count;

    /** Participants whose orders all end with this input; empty between two inputs. */
    private final BitSet participants = new BitSet();

    CancelWindows(PatienceClock clock, SessionEvents events, SessionOrders orders, SessionTable table) {
        this.table = table;
        this.clock = clock;
        this.events = events;
        this.orders = orders;
    }

    void onConnectionLost(Session session) {
        CancelOnDisconnect mode = session.cancelOnDisconnect;
        if (mode != CancelOnDisconnect.NEVER && mode != CancelOnDisconnect.TERMINATE) {
            start(session);
        }
    }

    void onTerminated(Session session) {
        CancelOnDisconnect mode = session.cancelOnDisconnect;
        if (mode != CancelOnDisconnect.NEVER && mode != CancelOnDisconnect.DISCONNECT) {
            start(session);
        }
    }

    private void start(Session session) {
        if (session.cancelWindowNs == 0) {
            end(session);
        } else {
            session.cancelDeadlineNs = deadline(session);
            push(session);
            events.cancelWindowStarted(session);
        }
    }

    private long deadline(Session session) {
        return clock.nowNs() + Math.min(session.cancelWindowNs, Long.MAX_VALUE - clock.nowNs());
    }

    private void end(Session session) {
        events.cancelWindowEnded(session);
        if (session.cancelOnDisconnect == CancelOnDisconnect.PARTICIPANT) {
            participants.set(session.participantId());
        } else {
            orders.cancelOrdersOf(session.id());
        }
    }

    void beginCancels() {
        cancelParticipants();
        orders.beginCancels();
    }

    /** Walks the sessions once at most, however many windows this input has ended. */
    private void cancelParticipants() {
        for (int i = 0; !participants.isEmpty() && i < table.count(); i++) {
            if (participants.get(table.at(i).participantId())) {
                orders.cancelOrdersOf(table.at(i).id());
            }
        }
        participants.clear();
    }

    void onAttached(Session session) {
        if (session.hasCancelWindow()) {
            remove(session);
        }
    }

    /** Ends windows that are over, the earliest first, at most so many. */
    void endThoseOver(long most) {
        long nowNs = clock.nowNs();
        for (long left = most; left > 0 && count > 0 && heap[0].cancelDeadlineNs <= nowNs; left--) {
            Session session = heap[0];
            remove(session);
            end(session);
        }
        cancelParticipants();
    }

    void restart() {
        for (int i = 0; i < count; i++) {
            heap[i].cancelDeadlineNs = deadline(heap[i]);
        }
        for (int i = count / 2 - 1; i >= 0; i--) {
            sink(i, heap[i]);
        }
        if (count > 0) {
            events.cancelWindowsRestarted(count);
        }
    }

    /** Gives a session that is detached the window that it had; false where it cannot have had it. */
    boolean restore(Session session, long deadlineNs) {
        boolean canBe = !session.isAttached()
                && session.cancelOnDisconnect != CancelOnDisconnect.NEVER
                && session.cancelWindowNs > 0
                && deadlineNs >= 0
                && deadlineNs <= deadline(session);
        if (canBe) {
            session.cancelDeadlineNs = deadlineNs;
            push(session);
        }
        return canBe;
    }

    int count() {
        return count;
    }

    private void push(Session session) {
        if (count == heap.length) {
            heap = Arrays.copyOf(heap, count * 2);
        }
        rise(count++, session);
    }

    private void remove(Session session) {
        int index = session.cancelWindowIndex;
        Session last = heap[--count];
        heap[count] = null;
        session.cancelDeadlineNs = Session.NO_DEADLINE;
        if (last != session) {
            sink(index, last);
            rise(last.cancelWindowIndex, last);
        }
    }

    private void rise(int from, Session session) {
        int index = from;
        while (index > 0 && isBefore(session, heap[(index - 1) / 2])) {
            put(index, heap[(index - 1) / 2]);
            index = (index - 1) / 2;
        }
        put(index, session);
    }

    private void sink(int from, Session session) {
        int index = from;
        while (2 * index + 1 < count) {
            int child = 2 * index + 1;
            if (child + 1 < count && isBefore(heap[child + 1], heap[child])) {
                child++;
            }
            if (!isBefore(heap[child], session)) {
                break;
            }
            put(index, heap[child]);
            index = child;
        }
        put(index, session);
    }

    private void put(int index, Session session) {
        heap[index] = session;
        session.cancelWindowIndex = index;
    }

    private static boolean isBefore(Session one, Session other) {
        return one.cancelDeadlineNs < other.cancelDeadlineNs
                || one.cancelDeadlineNs == other.cancelDeadlineNs && one.id() < other.id();
    }
}
