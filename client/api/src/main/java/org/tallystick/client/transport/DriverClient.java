package org.tallystick.client.transport;

import io.aeron.Aeron;
import io.aeron.CommonContext;
import io.aeron.RethrowingErrorHandler;
import io.aeron.exceptions.AeronException;
import io.aeron.exceptions.TimeoutException;
import java.io.File;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;
import org.agrona.concurrent.AgentTerminationException;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.NoOpLock;
import org.tallystick.base.WakingIdle;
import org.tallystick.codecs.InternalApi;

/** A client of a media driver that may be restarted: then it is dead, and connects anew. Driven by its owner. */
@InternalApi
public final class DriverClient implements AutoCloseable {
    /** How often the housekeeping is done. */
    private static final long HOUSEKEEPING_NS = TimeUnit.MILLISECONDS.toNanos(1);

    /** A driver that has not shown itself for so long is taken for dead, as Aeron's clients do. */
    private static final long DRIVER_TIMEOUT_MS = TimeUnit.SECONDS.toMillis(10);

    private final String folder;
    private final String name;
    private final IdleStrategy idle;

    /** Null where it has an Aeron client of its own. */
    private DriverClient owner;

    private Aeron aeron;
    private RuntimeException lastFailure;
    private long housekeepingDeadlineNs;

    public DriverClient(String folder, String name, IdleStrategy idle) {
        this.folder = folder;
        this.name = name;
        this.idle = idle;
    }

    /** A client for the same thread that uses this one's connection, but has its own failures. This one does the housekeeping. */
    public DriverClient share() {
        DriverClient sharing = new DriverClient(folder, name, idle);
        sharing.owner = this;
        return sharing;
    }

    /** Connects where that is to be done, and does not wait for a driver to come; returns whether there is a connection. */
    public boolean connect(long nowNs) {
        if (aeron != null) {
            return true;
        }
        if (owner != null) {
            lastFailure = owner.connect(nowNs) ? null : owner.lastFailure;
            aeron = owner.aeron;
            return aeron != null;
        }
        try {
            if (!CommonContext.isDriverActive(new File(folder), DRIVER_TIMEOUT_MS, message -> {})) {
                lastFailure = new TimeoutException("there is no media driver in " + folder);
                return false;
            }
            aeron = Aeron.connect(new Aeron.Context()
                    .aeronDirectoryName(folder)
                    .clientName(name)
                    .useConductorAgentInvoker(true)
                    .clientLock(NoOpLock.INSTANCE)
                    .awaitingIdleStrategy(idle)
                    .subscriberErrorHandler(RethrowingErrorHandler.INSTANCE)
                    .errorHandler(this::onError));
        } catch (RuntimeException e) {
            // A driver that is starting, or one of another version.
            lastFailure = e;
            return false;
        }
        housekeepingDeadlineNs = nowNs;
        return true;
    }

    public Aeron aeron() {
        return aeron;
    }

    /** Does the housekeeping if it is due; returns true once where the driver has gone. */
    public boolean hasDied(long nowNs) {
        if (owner != null) {
            return aeron != null && !aeron.equals(owner.aeron);
        }
        if (aeron == null || nowNs - housekeepingDeadlineNs < 0) {
            return false;
        }
        housekeepingDeadlineNs = nowNs + HOUSEKEEPING_NS;
        RuntimeException before = lastFailure;
        aeron.conductorAgentInvoker().invoke();
        if (lastFailure != null && !lastFailure.equals(before)) {
            // After a timeout, Aeron rejects all calls at once, but closes only in its next cycle.
            aeron.conductorAgentInvoker().invoke();
        }
        return aeron.isClosed() || !aeron.conductorAgentInvoker().isRunning();
    }

    /** To be called when the driver has something to do, since it may sleep. */
    public void wakeDriver() {
        WakingIdle.wakeDriver(idle);
    }

    /** What Aeron reports beside the calls. */
    public void onError(Throwable e) {
        if (e instanceof AgentTerminationException) {
            // It follows from what was reported before.
            return;
        }
        lastFailure = e instanceof RuntimeException failure ? failure : new AeronException(e);
    }

    public RuntimeException lastFailure() {
        return lastFailure;
    }

    /** Why things are as they are, to be put behind a sentence. */
    public String because() {
        return lastFailure == null || lastFailure.getMessage() == null ? "" : ": " + lastFailure.getMessage();
    }

    /** Ends the connection; it can be made again. */
    @Override
    public void close() {
        if (owner == null) {
            CloseHelper.quietClose(aeron);
        }
        aeron = null;
        wakeDriver();
    }
}
