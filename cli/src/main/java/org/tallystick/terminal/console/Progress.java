package org.tallystick.terminal.console;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import org.tallystick.archive.source.JobProgress;
import org.tallystick.flow.run.SessionRunner;

/** A line on standard error that says how far a job is, if that is a terminal; removed when the job ends. */
public final class Progress implements JobProgress, AutoCloseable {
    private static final long INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long BEFORE_ESTIMATE_NS = TimeUnit.MILLISECONDS.toNanos(1_500);
    private static final int BAR_LENGTH = 30;
    private static final long SECONDS_SHOWN = 100;
    private static final String REMOVE_LINE = "\r\u001b[K";

    private final PrintWriter err;
    private final boolean isShown;
    private String job;
    private String unit;
    private long total;
    private long beginNs = System.nanoTime();
    private long shownNs = beginNs;
    private long heardNs = beginNs;
    private boolean isStageShown = true;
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
            job = stage;
            beginNs = heardNs;
            isStageShown = false;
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

    /** Says that so much is done; shown ten times a second at most, and when a stage begins. */
    public void show(final long done) {
        if (!isShown) {
            return;
        }
        final long now = System.nanoTime();
        if (!isStageShown || now - shownNs >= INTERVAL_NS) {
            isStageShown = true;
            shownNs = now;
            isOnScreen = true;
            PlainWriter.raw(err).print(REMOVE_LINE);
            err.print(line(job, unit, done, total, now - beginNs));
            err.flush();
        }
    }

    @Override
    public void close() {
        clear();
    }

    /** Removes the line, so that something else can be printed. */
    public void clear() {
        if (isOnScreen) {
            isOnScreen = false;
            PlainWriter.raw(err).print(REMOVE_LINE);
            err.flush();
        }
    }

    public static String line(
            final String job, final String unit, final long done, final long total, final long elapsedNs) {
        if (unit.isEmpty()) {
            return job + " ...";
        }
        final double share = total <= 0 ? 0 : Math.min(1, (double) done / total);
        final int filled = (int) (share * BAR_LENGTH);
        final double perSecond = done * 1e9 / Math.max(1, elapsedNs);
        return String.format(
                        Locale.ROOT,
                        "%s [%s%s] %3.0f %%  %,d %s  %,.0f a second",
                        job,
                        "#".repeat(filled),
                        ".".repeat(BAR_LENGTH - filled),
                        share * 100,
                        done,
                        unit,
                        perSecond)
                + left(total - done, perSecond);
    }

    /** An estimate of the time that the rest takes, if it goes on as it went. */
    private static String left(final long units, final double perSecond) {
        if (units <= 0 || perSecond <= 0) {
            return "";
        }
        final long seconds = (long) Math.ceil(units / perSecond);
        return seconds < SECONDS_SHOWN ? "  " + seconds + " s left" : "  " + (seconds + 59) / 60 + " min left";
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
