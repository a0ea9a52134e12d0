package org.tallystick.gateway.binary;

import java.util.List;
import org.tallystick.gateway.common.Turns;

/** Lets a few readers of market data write in each round. So many readers get larger batches, and do not delay orders. */
final class ReaderTurns {
    private static final int WRITES_A_ROUND = 4;

    private final Turns<Turn> due = new Turns<>();

    /** One reader's place. */
    final class Turn {
        private final Connection connection;
        private final List<String> group;
        private final Runnable write;
        private boolean isDue;

        private Turn(Connection connection, Runnable write) {
            this.connection = connection;
            this.write = write;
            group = List.of(connection.origin);
        }

        void request() {
            if (!isDue && connection.out.hasRoom()) {
                isDue = due.add(group, this);
            }
        }

        void cancel() {
            isDue = false;
            due.remove(group, this);
        }
    }

    Turn of(Connection connection, Runnable write) {
        return new Turn(connection, write);
    }

    int poll(long nowNs) {
        int writes = Math.min(WRITES_A_ROUND, due.count());
        for (int i = 0; i < writes; i++) {
            Turn turn = due.next();
            turn.cancel();
            if (!turn.connection.isLeaving()) {
                turn.write.run();
                turn.connection.out.flush(nowNs);
            }
        }
        return writes;
    }
}
