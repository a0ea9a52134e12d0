package org.tallystick.node.storage;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** The files in a node's folder through which it reports on its clock, and gets the operator's consent to a long gap. */
public record ClockNotes(Path folder) {
    private static final String WARNING = "clock-warning.txt";
    private static final String ACCEPTED = "clock-accepted.txt";
    private static final String GUARDED = "clock-guarded.txt";

    /**
     * What is wrong with a node's clock.
     *
     * @param pid of the process that found it
     */
    public record Warning(long pid, boolean needsConsent, long clockNs, long logTimeNs, String text) {}

    /** The last one, also of a node that has stopped. */
    public Optional<Warning> warning() {
        try {
            String[] words = Files.readString(folder.resolve(WARNING)).strip().split(" ", 5);
            return words.length < 5
                    ? Optional.empty()
                    : Optional.of(new Warning(
                            Long.parseLong(words[0]),
                            Boolean.parseBoolean(words[1]),
                            Long.parseLong(words[2]),
                            Long.parseLong(words[3]),
                            words[4]));
        } catch (IOException | NumberFormatException e) {
            return Optional.empty();
        }
    }

    /** The warning of a running process, unless the operator has just responded to it. */
    public Optional<Warning> warningOf(long pid) {
        return warning().filter(found -> found.pid == pid && !(found.needsConsent && acceptedNs() != 0));
    }

    /** Null removes it. */
    public void warn(Warning warning) throws IOException {
        if (warning == null) {
            Files.deleteIfExists(folder.resolve(WARNING));
        } else {
            WholeFile.write(
                    folder.resolve(WARNING),
                    warning.pid + " " + warning.needsConsent + " " + warning.clockNs + " " + warning.logTimeNs + " "
                            + warning.text + "\n");
        }
    }

    /** The time that the operator has accepted, since the epoch; 0 if there is none, or it is unreadable. */
    public long acceptedNs() {
        try {
            return Long.parseLong(Files.readString(folder.resolve(ACCEPTED)).strip());
        } catch (IOException | NumberFormatException e) {
            return 0;
        }
    }

    public void accept(long timeNs) throws IOException {
        WholeFile.write(folder.resolve(ACCEPTED), timeNs + "\n");
    }

    public void removeConsent() throws IOException {
        Files.deleteIfExists(folder.resolve(ACCEPTED));
    }

    /** Whether a build that checks for long gaps has run on this folder. */
    public boolean isGuarded() {
        return Files.exists(folder.resolve(GUARDED));
    }

    public void noteGuarded() throws IOException {
        if (!isGuarded()) {
            WholeFile.write(
                    folder.resolve(GUARDED), "A start after a long gap needs consent; see docs/operating/clocks.md.\n");
        }
    }
}
