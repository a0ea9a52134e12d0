package org.tallystick.base;

import java.lang.invoke.VarHandle;
import java.util.ArrayList;
import java.util.List;

/**
 * Wakes the threads that poll one source of work. The source publishes its work, and then rings. A thread may listen to
 * several bells. Only its first call allocates. For any thread.
 */
public final class Doorbell {
    private volatile Sleeper[] listeners = {};

    /** Wakes all threads that have ever listened. */
    public void ring() {
        // A thread that joins just now either sees the work, or is seen here.
        VarHandle.fullFence();
        for (Sleeper listener : listeners) {
            listener.wake();
        }
    }

    /** {@return the sleeper of the calling thread, which this bell wakes from now on} */
    public Sleeper listen() {
        Thread thread = Thread.currentThread();
        for (Sleeper listener : listeners) {
            if (listener.thread.equals(thread)) {
                return listener;
            }
        }
        return join(Sleeper.current());
    }

    private synchronized Sleeper join(Sleeper sleeper) {
        List<Sleeper> living = new ArrayList<>(List.of(listeners));
        living.removeIf(each -> !each.thread.isAlive());
        living.add(sleeper);
        listeners = living.toArray(new Sleeper[0]);
        // The bell may have rung since the thread last polled.
        sleeper.wake();
        return sleeper;
    }
}
