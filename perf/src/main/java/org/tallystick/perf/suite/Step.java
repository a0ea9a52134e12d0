package org.tallystick.perf.suite;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * A benchmark of a suite, with its planned seconds on two idle cores and its command, {@code bench ...} without {@code --out}.
 * Words that begin with {@code -J} are flags of the JVM.
 */
public record Step(String name, int plannedSeconds, String command) {
    private static final String FLAG = "-J";
    private static final String ROUNDS = "--rounds";
    private static final String RUNS = "--runs";
    private static final int LIMIT_FACTOR = 3;
    private static final int LIMIT_MORE_SECONDS = 60;

    /** Runs the commands of steps. */
    @FunctionalInterface
    public interface Runner {
        /** Runs a step that writes {@code out} and prints to {@code log}; returns its exit code. */
        int run(Step step, Path out, Path log, Duration limit) throws IOException;
    }

    /** Arguments of the command. */
    public List<String> arguments() {
        return words().stream().filter(word -> !word.startsWith(FLAG)).toList();
    }

    List<String> flags() {
        return words().stream()
                .filter(word -> word.startsWith(FLAG))
                .map(word -> word.substring(FLAG.length()))
                .toList();
    }

    private List<String> words() {
        return List.of(command.split(" "));
    }

    /** Time after which it is ended: it hangs, or its figures are worth nothing. */
    Duration limit() {
        return Duration.ofSeconds((long) LIMIT_FACTOR * plannedSeconds + LIMIT_MORE_SECONDS);
    }

    /** The command as a reader would type it. */
    String typed() {
        return "scripts/tally " + command + " --out target/bench/" + name;
    }

    /** Its rounds; 0 where the command names none. */
    public int rounds() {
        return Integer.parseInt(option(ROUNDS, option(RUNS, "0")));
    }

    /** The same with so many rounds, where it has rounds. */
    public Step withRounds(int count) {
        if (rounds() == 0) {
            return this;
        }
        // What a step needs to start does not shrink with its rounds.
        long seconds = (long) plannedSeconds * Math.max(count, rounds()) / rounds();
        return new Step(name, (int) seconds, command.replaceFirst("(" + ROUNDS + "|" + RUNS + ") \\d+", "$1 " + count));
    }

    /** The value of an option, or its default. */
    String option(String option, String otherwise) {
        int at = arguments().indexOf(option);
        return at < 0 ? otherwise : arguments().get(at + 1);
    }
}
