package org.tallystick.perf.cluster;

import java.io.IOException;
import java.util.List;
import org.tallystick.node.counters.CounterValues;
import org.tallystick.perf.rig.Access;

/** The nodes of a participant. They rest, taking no processor, outside of its turns. */
interface Deployment extends AutoCloseable {
    /** Wakes the nodes and opens a way for a client. */
    Access enter() throws IOException;

    /** Whether {@link #enter} begins with an empty market each time. */
    default boolean isNew() {
        return false;
    }

    /** The next turn is this participant's too, so its nodes need not rest before it. */
    default void stayAwake() {}

    /** Closes the way and puts the nodes to rest. */
    void leave();

    /** Process ids of the nodes, and of a feed process; none where they are embedded. */
    List<Long> processes();

    /** Counters of each node by its id, during a turn. */
    List<CounterValues> counters() throws IOException;

    /** Id of the leader, during a turn. */
    default int leader() {
        return 0;
    }

    @Override
    void close();
}
