package org.tallystick.node.log;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.tallystick.base.Daemons;

/**
 * The one place where a node says what happens to it, never a message or an order. A line is
 * {@code time node member LEVEL text}. Safe to use from any thread, and none waits for a disk or a pipe.
 */
public final class NodeLog implements AutoCloseable {
    static final long FILE_BYTES = 8 << 20;

    static final int FILES_KEPT = 4;

    /** Of a trace, so many causes are written, and of each so many frames. */
    private static final int TRACE_CAUSES = 5;

    private static final int TRACE_FRAMES = 20;

    private final int memberId;
    private final System.Logger logger;
    private final Repetitions repetitions = new Repetitions();

    /** Null for the logger of somebody's program, as is the timer. */
    private final LogQueue console;

    private ScheduledExecutorService timer;
    private volatile LogQueue file;
    private volatile String lastError;

    private NodeLog(int memberId, System.Logger logger, LogQueue console) {
        this.memberId = memberId;
        this.logger = logger;
        this.console = console;
    }

    /** A log for the process of a node: to a stream, and to a file after {@link #openFile}. */
    public static NodeLog toStream(int memberId, PrintStream stream) {
        NodeLog log = new NodeLog(memberId, null, LogQueue.to(stream));
        log.timer = Executors.newSingleThreadScheduledExecutor(Daemons.named("log-" + memberId));
        log.timer.scheduleWithFixedDelay(log::sayRepetitions, 1, 1, TimeUnit.SECONDS);
        return log;
    }

    /** A log for a node in somebody's program: to the logger of that program. */
    public static NodeLog toSystemLogger(int memberId) {
        return new NodeLog(memberId, System.getLogger("org.tallystick.node"), null);
    }

    /** Appends lines to a file, too, which is put aside at 8 MiB; null is for none. Throws where it cannot. */
    public void openFile(Path path) {
        if (path == null || console == null) {
            return;
        }
        try {
            LogQueue earlier = file;
            file = new LogQueue(LogFile.open(path, FILE_BYTES, FILES_KEPT, this::warn));
            if (earlier != null) {
                earlier.stop();
            }
        } catch (IOException e) {
            throw new IllegalStateException("the log file " + path + " cannot be written: " + e, e);
        }
    }

    /** What is as it should be. */
    public void info(String text) {
        say(System.Logger.Level.INFO, text);
    }

    /** What an operator should see and what may come often: of one kind, most is only counted. */
    public void warn(String text) {
        if (repetitions.isFirst(text, System.nanoTime())) {
            say(System.Logger.Level.WARNING, text);
        } else if (console == null) {
            sayRepetitions();
        }
    }

    /** What stops the node: the last line. Its cause stands in the file with its trace. */
    public void error(String text, Throwable cause) {
        sayAllRepetitions();
        if (file != null && cause != null) {
            file.doAppend(trace(cause));
        }
        say(System.Logger.Level.ERROR, text);
    }

    @Override
    public void close() {
        sayAllRepetitions();
        if (console != null) {
            timer.shutdown();
            console.close(lastError);
        }
        if (file != null) {
            file.close(lastError);
        }
    }

    private void sayAllRepetitions() {
        for (String text : repetitions.all(System.nanoTime())) {
            say(System.Logger.Level.WARNING, text);
        }
    }

    private void sayRepetitions() {
        for (String text : repetitions.over(System.nanoTime())) {
            say(System.Logger.Level.WARNING, text);
        }
        long dropped = Math.max(LogQueue.takeDropped(console), LogQueue.takeDropped(file));
        if (dropped > 0) {
            say(System.Logger.Level.WARNING, dropped + " lines were dropped: the log is not written fast enough");
        }
    }

    private void say(System.Logger.Level level, String text) {
        if (console == null) {
            logger.log(
                    level == System.Logger.Level.INFO ? System.Logger.Level.DEBUG : level,
                    "node {0} {1}",
                    memberId,
                    text);
        } else {
            String name = level == System.Logger.Level.WARNING ? "WARN" : level.name();
            String line = Instant.now().truncatedTo(ChronoUnit.MILLIS) + " node " + memberId + " " + name + " "
                    + text.replaceAll("\\R\\s*", "; ");
            if (level == System.Logger.Level.ERROR) {
                lastError = line;
            }
            console.doAppend(line);
            if (file != null) {
                file.doAppend(line);
            }
        }
    }

    private static String trace(Throwable cause) {
        StringBuilder lines = new StringBuilder();
        int causes = 0;
        for (Throwable e = cause; e != null && causes < TRACE_CAUSES; e = e.getCause(), causes++) {
            lines.append(causes == 0 ? "" : System.lineSeparator() + "caused by ")
                    .append(e);
            StackTraceElement[] frames = e.getStackTrace();
            for (int i = 0; i < Math.min(frames.length, TRACE_FRAMES); i++) {
                lines.append(System.lineSeparator()).append("    at ").append(frames[i]);
            }
        }
        return lines.toString();
    }
}
