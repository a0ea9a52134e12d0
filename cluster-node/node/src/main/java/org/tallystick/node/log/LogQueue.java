package org.tallystick.node.log;

import ch.qos.logback.core.Appender;
import ch.qos.logback.core.AppenderBase;
import ch.qos.logback.core.AsyncAppenderBase;
import ch.qos.logback.core.ContextBase;
import java.io.PrintStream;
import java.util.concurrent.atomic.AtomicLong;

/** Logback's asynchronous appender, set never to block. If too many lines wait, new ones are only counted. */
final class LogQueue extends AsyncAppenderBase<String> {
    static final int MAX_WAITING = 1024;

    private static final int FLUSH_MS = 1000;

    private final AtomicLong dropped = new AtomicLong();
    private final Appender<String> target;

    LogQueue(Appender<String> target) {
        this.target = target;
        setContext(target.getContext());
        setName("log");
        setQueueSize(MAX_WAITING);
        setNeverBlock(true);
        setMaxFlushTime(FLUSH_MS);
        addAppender(target);
        start();
    }

    /** A queue to a stream, which stays open. */
    static LogQueue to(PrintStream stream) {
        Appender<String> printer = new AppenderBase<>() {
            @Override
            protected void append(String line) {
                stream.println(line);
            }
        };
        printer.setContext(new ContextBase());
        printer.start();
        return new LogQueue(printer);
    }

    /** The lines that a queue, which may be null, has dropped since the last call. */
    static long takeDropped(LogQueue queue) {
        return queue == null ? 0 : queue.dropped.getAndSet(0);
    }

    @Override
    protected void append(String line) {
        if (getRemainingCapacity() == 0) {
            dropped.incrementAndGet();
        }
        super.append(line);
    }

    /** Writes what waits, for a limited time. The last error may be null. */
    void close(String lastError) {
        stop();
        if (lastError != null && getNumberOfElementsInQueue() > 0) {
            // A full heap may have ended the thread before the line that says so.
            LogQueue fresh = new LogQueue(target);
            fresh.doAppend(lastError);
            fresh.stop();
        }
    }
}
