package org.tallystick.client.calendar;

/** A calendar file that cannot be used. The message has the line, the field and the cause. */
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

    /** {@return the line, counted from 1; 0 where no single line is to blame} */
    public int line() {
        return line;
    }

    /** {@return the field that is to blame, such as {@code zone} or {@code time}} */
    public String field() {
        return field;
    }

    /** Text of the file, short and without control characters, because it is printed. */
    static String quoted(String text) {
        String start = text.length() > MOST_QUOTED ? text.substring(0, MOST_QUOTED) + "..." : text;
        return "'" + start.replaceAll("\\p{C}", "?") + "'";
    }
}
