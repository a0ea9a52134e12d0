package org.tallystick.node.internal;

import io.aeron.driver.DutyCycleTracker;
import java.lang.reflect.Field;

/** Holds the tracker that an agent of Aeron calls before each duty cycle. A replacement must call the one it replaces. */
public final class TrackerSlot {
    private final Field field;
    private final Object agent;

    TrackerSlot(Field field, Object agent) {
        this.field = field;
        this.agent = agent;
    }

    public DutyCycleTracker get() {
        return Lookups.get(field, agent);
    }

    public void set(DutyCycleTracker tracker) {
        Lookups.set(field, agent, tracker);
    }
}
