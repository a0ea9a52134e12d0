package org.tallystick.gateway.common;

import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;

/** A thread that runs until it is closed. It is never interrupted, which would close the files that it reads. */
public final class Worker implements AutoCloseable {
    private final Thread thread;
    private volatile boolean isClosed;

    /** Not yet started. Whatever ends the work goes to {@code onFailure}. */
    public Worker(String name, Runnable work, Consumer<RuntimeException> onFailure) {
        thread = new Thread(work, name);
        thread.setDaemon(true);
        thread.setUncaughtExceptionHandler((ended, cause) -> {
            if (cause instanceof OutOfMemoryError && Thread.getDefaultUncaughtExceptionHandler() != null) {
                // The process decides, since there may be no memory to stop in order.
                Thread.getDefaultUncaughtExceptionHandler().uncaughtException(ended, cause);
            }
            onFailure.accept(
                    cause instanceof RuntimeException failure
                            ? failure
                            : new IllegalStateException(name + " ended: " + cause, cause));
        });
    }

    public void start() {
        thread.start();
    }

    public boolean isClosed() {
        return isClosed;
    }

    /** Ends its present or next {@link LockSupport#parkNanos}. */
    public void wake() {
        LockSupport.unpark(thread);
    }

    @Override
    public void close() {
        isClosed = true;
        wake();
        try {
            if (thread != Thread.currentThread()) {
                thread.join();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
