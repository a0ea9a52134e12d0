package org.tallystick.terminal.console;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.text.DecimalFormat;
import java.time.Duration;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import me.tongfei.progressbar.DelegatingProgressBarConsumer;
import me.tongfei.progressbar.ProgressBar;
import me.tongfei.progressbar.ProgressBarStyle;
import org.tallystick.archive.source.JobProgress;
import org.tallystick.flow.run.SessionRunner;

/** A line on standard error that says how far a job is, if that is a terminal; removed when the job ends. */
public final class Progress implements JobProgress, AutoCloseable {
    private static final int INTERVAL_MS = 100;
    private static final long BEFORE_ESTIMATE_NS = TimeUnit.MILLISECONDS.toNanos(1_500);
    private static final int LINE_LENGTH = 100;
    private static final String REMOVE_LINE = "\r\u001b[K";

    private final PrintWriter err;
    private final boolean isShown;
    private String job;
    private String unit;
    private long total;
    private long beginNs = System.nanoTime();
    private long clearedNs = beginNs;
    private long heardNs = beginNs;
    private ProgressBar bar;
    private boolean isOnScreen;
    private String estimated;
    private boolean isEstimated;

    public Progress(
            final PrintWriter err, final String job, final String unit, final long total, final boolean isShown) {
        this.err = PlainWriter.ofErrors(err);
        this.job = job;
        this.unit = unit;
        this.total = total;
        this.isShown = isShown;
    }

    /** Begins a job of {@code total} units; shows nothing where standard error is no terminal. */
    public static Progress on(final PrintWriter err, final String job, final String unit, final long total) {
        return new Progress(err, job, unit, total, isTerminal());
    }

    /**
     * Also says how long a stage will take, once if it takes seconds, wherever standard error goes. Without {@code what}, which
     * may be null, it does not.
     */
    public Progress estimating(final String what) {
        estimated = what;
        return this;
    }

    /** Says that so much is done of this stage of the job; a stage begins where the one before was last heard of. */
    @Override
    public void onProgress(final String stage, final String stageUnit, final long done, final long stageTotal) {
        if (!stage.equals(job)) {
            closeBar();
            job = stage;
            beginNs = heardNs;
            isEstimated = false;
        }
        heardNs = System.nanoTime();
        unit = stageUnit;
        total = stageTotal;
        final long elapsedNs = heardNs - beginNs;
        if (estimated != null && !isEstimated && elapsedNs > BEFORE_ESTIMATE_NS && done > 0) {
            isEstimated = true;
            final long seconds = (long) Math.ceil(elapsedNs * ((double) (total - done) / done) / 1e9);
            onNotice(String.format(Locale.ROOT, "%s: about %,d s", estimated, Math.max(1, seconds)));
        }
        show(done);
    }

    /** Says something that the user should know. */
    @Override
    public void onNotice(final String text) {
        close();
        err.println("tally: " + text);
        err.flush();
    }

    /** Shows how far a flow is: in events while they are read, in bytes of the flow else. */
    public void showFlow(final String stage, final long done, final long stageTotal) {
        onProgress(stage, stage.endsWith(SessionRunner.READING) ? "events" : "bytes", done, stageTotal);
    }

    /** Says that so much is done. A quick job shows no bar, and so does not wait for the library to load. */
    public void show(final long done) {
        if (!isShown) {
            return;
        }
        if (bar != null) {
            bar.maxHint(total > 0 ? total : -1).stepTo(done);
        } else if (unit.isEmpty()) {
            draw(job + " ...");
        } else if (System.nanoTime() - clearedNs >= TimeUnit.MILLISECONDS.toNanos(INTERVAL_MS)) {
            bar = ProgressBar.builder()
                    .setTaskName(job)
                    .setUnit(" " + unit, 1)
                    .setInitialMax(total > 0 ? total : -1)
                    .startsFrom(done, Duration.ofNanos(System.nanoTime() - beginNs))
                    .showSpeed(new DecimalFormat("#,##0"))
                    .setStyle(ProgressBarStyle.ASCII)
                    .setUpdateIntervalMillis(INTERVAL_MS)
                    .setConsumer(new DelegatingProgressBarConsumer(this::draw, LINE_LENGTH))
                    .build();
        }
    }

    private void draw(final String line) {
        isOnScreen = true;
        PlainWriter.raw(err).print(REMOVE_LINE);
        err.print(line);
        err.flush();
    }

    /** The library waits for its thread to draw a last time, and would swallow an interrupt. */
    private void closeBar() {
        if (bar != null) {
            final boolean isInterrupted = Thread.interrupted();
            bar.close();
            bar = null;
            if (isInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    @Override
    public void close() {
        clear();
    }

    /** Removes the line, so that something else can be printed. */
    public void clear() {
        closeBar();
        if (isOnScreen) {
            clearedNs = System.nanoTime();
            isOnScreen = false;
            PlainWriter.raw(err).print(REMOVE_LINE);
            err.flush();
        }
    }

    /** Java tells of standard input and output only; Linux tells of standard error, too. */
    private static boolean isTerminal() {
        try {
            final Path device = Files.readSymbolicLink(Path.of("/proc/self/fd/2"));
            return device.startsWith("/dev/pts") || device.toString().startsWith("/dev/tty");
        } catch (final IOException | UnsupportedOperationException e) {
            return System.console() != null;
        }
    }
}
