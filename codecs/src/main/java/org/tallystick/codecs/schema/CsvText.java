package org.tallystick.codecs.schema;

/**
 * Users' text in CSV files. A spreadsheet takes a field that begins with one of {@link #FORMULA_STARTS} for a formula,
 * so such a text gets an apostrophe in front, which readers remove. So does a text that has only apostrophes in front of
 * such a character, and so every text reads as it was written. Other texts that begin with an apostrophe stay as they are.
 */
public final class CsvText {
    /** The characters with which a formula can begin. */
    public static final String FORMULA_STARTS = "=+-@\t\r";

    /** What marks a field as text. */
    public static final char MARK = '\'';

    private CsvText() {}

    /** Whether a text gets an apostrophe in front. */
    public static boolean needsMark(CharSequence text) {
        int at = 0;
        while (at < text.length() && text.charAt(at) == MARK) {
            at++;
        }
        return at < text.length() && FORMULA_STARTS.indexOf(text.charAt(at)) >= 0;
    }

    /** A text with the apostrophe if it needs one, for a writer that adds the quotes. */
    public static String marked(String text) {
        return needsMark(text) ? MARK + text : text;
    }

    /** A text as a field: with the apostrophe and in double quotes, each where it is needed. */
    public static String field(String text) {
        String marked = marked(text);
        for (int i = 0; i < text.length(); i++) {
            char character = text.charAt(i);
            if (character == ',' || character == '"' || character < ' ') {
                return '"' + marked.replace("\"", "\"\"") + '"';
            }
        }
        return marked;
    }

    /** The text of a field whose quotes are removed already. */
    public static String unmarked(String field) {
        return !field.isEmpty() && field.charAt(0) == MARK && needsMark(field) ? field.substring(1) : field;
    }
}
