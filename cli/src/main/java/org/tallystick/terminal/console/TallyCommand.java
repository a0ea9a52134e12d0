package org.tallystick.terminal.console;

import java.io.PrintWriter;
import java.time.Duration;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** What all commands have in common: their help, their output, and checks of their options. */
@Command(mixinStandardHelpOptions = true, versionProvider = TallyVersion.class, sortOptions = false)
public abstract class TallyCommand implements Callable<Integer> {
    public static final String NAME = "tally";

    @Spec
    private CommandSpec spec;

    protected final CommandSpec spec() {
        return spec;
    }

    /** The tree that this command belongs to. */
    protected final CommandTree commands() {
        return CommandTree.of(spec.commandLine());
    }

    protected final PrintWriter out() {
        return PlainWriter.ofOutput(spec.commandLine().getOut());
    }

    protected final PrintWriter err() {
        return PlainWriter.ofErrors(spec.commandLine().getErr());
    }

    /** Hears of wrong usage, which standard error tells in any case. */
    protected void onWrongUsage(String problem, String[] arguments) {}

    /** Prints one line to standard output. */
    protected final void say(String format, Object... values) {
        out().printf(Locale.ROOT, format + "%n", values);
        out().flush();
    }

    protected final void sayAll(Iterable<String> lines) {
        lines.forEach(out()::println);
        out().flush();
    }

    /** Prints a line to standard error that the user should know of. */
    protected void warn(String text) {
        err().println("tally: " + text);
        err().flush();
    }

    /** Begins a line on standard error that shows how far a job is. */
    protected final Progress progress(String job, String unit) {
        return Progress.on(err(), job, unit, 0);
    }

    /**
     * Does a job that Ctrl-C ends early: {@code stop} tells it to end, and the process lives until it has, but no longer than
     * {@code most}.
     */
    protected static <T> T untilCtrlC(Runnable stop, Duration most, Callable<T> job) throws Exception {
        CountDownLatch end = new CountDownLatch(1);
        Thread atExit = new Thread(() -> {
            stop.run();
            try {
                end.await(most.toMillis(), TimeUnit.MILLISECONDS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        });
        Runtime.getRuntime().addShutdownHook(atExit);
        try {
            return job.call();
        } finally {
            end.countDown();
            try {
                Runtime.getRuntime().removeShutdownHook(atExit);
            } catch (IllegalStateException e) {
                // The process is ending: the hook runs already.
            }
        }
    }

    /** Ends the command if its options are wrong. */
    protected final void check(boolean isRight, String problem) {
        if (!isRight) {
            throw new ParameterException(spec.commandLine(), problem);
        }
    }

    /** Makes something of an option; what that refuses as an illegal argument is wrong usage. */
    protected final <T> T checked(String option, Supplier<T> value) {
        try {
            return value.get();
        } catch (IllegalArgumentException e) {
            throw new ParameterException(spec.commandLine(), option + e.getMessage(), e);
        }
    }
}
