package org.tallystick.terminal.console;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

final class ProgressTest {
    private static final String REMOVE_LINE = "\r\u001b[K";

    private final StringWriter err = new StringWriter();

    private Progress begin(boolean isTerminal) {
        return new Progress(new PrintWriter(err), "starting", "bytes", 0, isTerminal);
    }

    private void reportUntilShown(Progress progress, String stage) {
        long deadlineNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(10);
        while (!err.toString().contains(stage) && System.nanoTime() < deadlineNs) {
            progress.onProgress(stage, "bytes", 25, 100);
            Thread.yield();
        }
    }

    @Test
    void shouldShowEachStageOfAJobAndRemoveItsLine() {
        try (Progress progress = begin(true)) {
            reportUntilShown(progress, "sending");
            reportUntilShown(progress, "reading");
        }

        assertTrue(err.toString().startsWith(REMOVE_LINE + "sending  25% [="), err::toString);
        assertTrue(err.toString().contains(" 25/100 bytes "), err::toString);
        assertTrue(err.toString().contains(REMOVE_LINE + "reading  25% [="), err::toString);
        assertTrue(err.toString().endsWith(REMOVE_LINE), err::toString);
    }

    @Test
    void shouldShowAStageWithoutUnitsAtOnce() {
        try (Progress progress = begin(true)) {
            progress.onProgress("opening a store", "", 0, 0);

            assertEquals(REMOVE_LINE + "opening a store ...", err.toString());
        }
    }

    @Test
    void shouldKeepAnInterrupt() {
        try (Progress progress = begin(true)) {
            reportUntilShown(progress, "sending");
            Thread.currentThread().interrupt();
        }

        assertTrue(Thread.interrupted());
        assertTrue(err.toString().endsWith(REMOVE_LINE), err::toString);
    }

    @Test
    void shouldShowNothingWhereThereIsNoTerminal() {
        try (Progress progress = begin(false)) {
            progress.onProgress("opening a store", "", 0, 0);
            progress.onProgress("sending", "bytes", 25, 100);
        }
        assertEquals("", err.toString());
    }
}
