package org.tallystick.perf.cluster;

import java.util.List;
import org.tallystick.node.counters.CounterValues;
import org.tallystick.perf.floor.Floor;
import org.tallystick.perf.rig.Access;

/** Lets the floor take turns. It has no media driver, counters or elections. */
record FloorDeployment(Floor floor) implements Deployment {
    /** Returns null: the floor's client stays connected. */
    @Override
    public Access enter() {
        return null;
    }

    @Override
    public void leave() {}

    @Override
    public List<Long> processes() {
        return floor.processes();
    }

    @Override
    public List<CounterValues> counters() {
        return List.of();
    }

    @Override
    public void close() {
        floor.close();
    }
}
