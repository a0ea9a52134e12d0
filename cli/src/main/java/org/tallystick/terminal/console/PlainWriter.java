package org.tallystick.terminal.console;

import java.io.PrintStream;
import java.io.PrintWriter;

/**
 * Prints text so that it cannot steer a terminal. Control characters, and those that change the direction of writing,
 * appear as JSON escapes, which also leaves the values of JSON output as they are. Line feeds stay.
 */
public final class PlainWriter extends PrintWriter {
    private static final String DIRECTION_CONTROLS =
            "\u061c\u200e\u200f\u2028\u2029\u202a\u202b\u202c\u202d\u202e\u2066\u2067\u2068\u2069";

    private final PrintWriter target;
    private final boolean keepsTabs;

    private PlainWriter(PrintWriter target, boolean keepsTabs) {
        super(target, true);
        this.target = target;
        this.keepsTabs = keepsTabs;
    }

    /** For results, in which tabs stay, too. */
    public static PrintWriter ofOutput(PrintWriter target) {
        return new PlainWriter(raw(target), true);
    }

    public static PrintWriter ofErrors(PrintWriter target) {
        return new PlainWriter(raw(target), false);
    }

    /** For what threads and libraries print as text to {@code System.err}. */
    public static PrintStream ofErrors(PrintStream target) {
        return new PrintStream(target, true) {
            @Override
            public void print(String text) {
                target.print(escaped(String.valueOf(text), true));
            }

            @Override
            public void print(Object value) {
                print(String.valueOf(value));
            }
        };
    }

    /** The writer below, for our own colours and movements of the cursor. */
    public static PrintWriter raw(PrintWriter writer) {
        return writer instanceof PlainWriter plain ? plain.target : writer;
    }

    /** A message as an error shows it. */
    public static String escaped(String text) {
        return escaped(text, false);
    }

    private static String escaped(String text, boolean keepsTabs) {
        StringBuilder shown = new StringBuilder(text.length());
        for (int i = 0; i < text.length(); i++) {
            char character = text.charAt(i);
            boolean isControl =
                    Character.isISOControl(character) || character > '~' && DIRECTION_CONTROLS.indexOf(character) >= 0;
            if (!isControl || character == '\n' || character == '\t' && keepsTabs) {
                shown.append(character);
            } else {
                shown.append(String.format("\\u%04x", (int) character));
            }
        }
        return shown.toString();
    }

    @Override
    public void write(String text, int offset, int length) {
        target.write(escaped(text.substring(offset, offset + length), keepsTabs));
    }

    @Override
    public void write(char[] text, int offset, int length) {
        write(new String(text, offset, length));
    }

    @Override
    public void write(int character) {
        write(String.valueOf((char) character));
    }
}
