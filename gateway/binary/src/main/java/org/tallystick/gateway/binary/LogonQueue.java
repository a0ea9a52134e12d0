package org.tallystick.gateway.binary;

import java.time.Clock;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.tallystick.gateway.common.Buckets;
import org.tallystick.gateway.common.Turns;

/**
 * Paces the handshakes with one cluster. Anybody can cause one, and a node drops them beyond about 70 per second, without
 * regard to whose they are. Here they take turns.
 */
final class LogonQueue {
    private static final int AT_ONCE = 64;
    private static final int PER_SECOND = 25;

    /** For the clients of a failed gateway. */
    private static final int BURST = 512;

    private final Buckets pace;
    private final Turns<Ticket> waiting = new Turns<>();
    private final Set<Ticket> running = new HashSet<>();

    /** One logon's place. */
    final class Ticket {
        private List<?> groups;

        private Ticket(List<?> groups) {
            this.groups = groups;
        }

        boolean mayStart() {
            return running.contains(this);
        }

        /** Moves the tickets that wait in this one's group to another group, in their order. */
        void moveGroupTo(List<?> other) {
            if (!groups.equals(other)) {
                for (Ticket each : waiting.membersOf(groups)) {
                    waiting.remove(each.groups, each);
                    each.groups = other;
                    waiting.add(other, each);
                }
            }
        }

        void close() {
            waiting.remove(groups, this);
            running.remove(this);
        }
    }

    LogonQueue(Clock clock) {
        pace = new Buckets(PER_SECOND, BURST, clock);
    }

    Ticket add(List<?> groups) {
        Ticket ticket = new Ticket(groups);
        waiting.add(groups, ticket);
        return ticket;
    }

    /** Starts at most one, because its buffers take the media driver some time. */
    int poll() {
        if (waiting.count() == 0 || running.size() >= AT_ONCE || !pace.take("")) {
            return 0;
        }
        Ticket next = waiting.next();
        waiting.remove(next.groups, next);
        running.add(next);
        return 1;
    }
}
