package org.tallystick.client.calendar;

/** Thrown if a calendar is invalid. The message states the field, the cause and, if known, the line of the file. */
public final class CalendarException extends IllegalArgumentException {
    private static final long serialVersionUID = 1;
    private static final int MOST_QUOTED = 40;

    /** Number of the line, or 0. */
    private final int line;

    /** Name of the field. */
    private final String field;

    CalendarException(int line, String field, String cause) {
        super((line > 0 ? "line " + line + ", " : "") + field + ": " + cause);
        this.line = line;
        this.field = field;
    }

    /** {@return the number of the offending line, counted from 1; 0 if no single line is at fault} */
    public int line() {
        return line;
    }

    /** {@return the name of the offending field, such as {@code zone} or {@code time}} */
    public String field() {
        return field;
    }

    /** Text of the file, short and without control characters, because it is printed. */
    static String quoted(String text) {
        String start = text.length() > MOST_QUOTED ? text.substring(0, MOST_QUOTED) + "..." : text;
        return "'" + start.replaceAll("\\p{C}", "?") + "'";
    }
}
