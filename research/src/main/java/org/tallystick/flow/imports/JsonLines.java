package org.tallystick.flow.imports;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.io.JsonEOFException;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import org.tallystick.flow.FlowFormatException;
import org.tallystick.flow.SourceFile;

/**
 * The lines of a log that hold JSON each. A time of receipt may stand in front of it. A list with one element a line is
 * such a log as well: its brackets and commas at the ends of lines are passed over. So are the recorder's own lines.
 */
public class JsonLines implements AutoCloseable {
    /** Also reads single quotes, as Python prints a message. */
    static final JsonFactory JSON =
            JsonFactory.builder().enable(JsonReadFeature.ALLOW_SINGLE_QUOTES).build();

    /** A file with a longer line, in bytes, is refused; a whole order book is one line. The line must fit the heap. */
    static final int MAX_LINE_LENGTH =
            (int) Math.min(1 << 28, Runtime.getRuntime().maxMemory() / 8);

    private static final int MAX_SHOWN = 60;
    private static final int SAMPLE_LINES = 200;
    private static final int SAMPLE_LENGTH = 500;
    private static final int MAX_IN_FRONT = 300;
    private static final List<String> PYTHON_WORDS = List.of("None", "True", "False");

    private final SourceFile file;
    private final byte[] chunk = new byte[256 * 1024];
    private int position;
    private int limit;
    /** A line that does not lie in one chunk. */
    private byte[] joined = new byte[0];

    /** Bytes that hold the JSON of the current line, from {@code start} to {@code end}. */
    byte[] bytes;

    int start;
    int end;

    /** Number of the current line, from 1. */
    long row;

    /** Whether no line feed ends the current line, as where the recording broke off. */
    boolean isUnfinished;

    /** Whether the file ends in the middle of a message, which is passed over. */
    private boolean isCutOff;

    /** What only a line with a message has. Any other line that is no JSON is the recorder's own. */
    private final Pattern marks;

    /** Whether a line that is too long ends the reading with its beginning, and is no fault. */
    private boolean isSampled;

    private int lineStart;
    private long ownLines;
    private FlowFormatException firstOwnLine;
    private long brokenMessages;
    /** Of the line before, until the next one shows whether the recorder began anew there. */
    private FlowFormatException broken;

    /** Opens a log whose messages have these marks. */
    public JsonLines(Path path, Pattern marks) throws FlowFormatException {
        this.marks = marks;
        file = SourceFile.openText(path);
    }

    /** The beginnings of the first lines with JSON, as one text; empty if the file does not begin like a log. */
    public static String sample(Path path) throws IOException {
        StringBuilder sample = new StringBuilder();
        try (JsonLines lines = new JsonLines(path, Pattern.compile("(?!)"))) {
            lines.isSampled = true;
            while (lines.row < SAMPLE_LINES && lines.nextLine()) {
                if (lines.findJson()
                        && lines.text(lines.start, Math.min(lines.end, lines.start + 8))
                                .matches("(?s).\\s*[\"'{\\[].*")) {
                    sample.append(lines.inFront())
                            .append(lines.text(lines.start, Math.min(lines.end, lines.start + SAMPLE_LENGTH)));
                }
            }
        } catch (FlowFormatException e) {
            return "";
        }
        return sample.toString();
    }

    /** Goes to the next line with JSON; false at the end of the file. */
    public boolean next() throws FlowFormatException {
        while (nextLine()) {
            if (findJson()) {
                return true;
            }
        }
        onMessage();
        return false;
    }

    private boolean nextLine() throws FlowFormatException {
        int kept = 0;
        while (true) {
            if (position == limit) {
                position = 0;
                limit = file.read(chunk, chunk.length);
                if (limit == 0) {
                    isUnfinished = true;
                    return kept > 0 && lineIs(joined, 0, kept);
                }
            }
            int from = position;
            int to = from;
            while (to < limit && chunk[to] != '\n') {
                to++;
            }
            position = Math.min(to + 1, limit);
            if (to < limit && kept == 0) {
                return lineIs(chunk, from, to);
            }
            if (isSampled && kept + to - from > MAX_LINE_LENGTH) {
                row = SAMPLE_LINES;
                return lineIs(joined, 0, chunk.length);
            }
            kept = join(kept, from, to);
            if (to < limit) {
                return lineIs(joined, 0, kept);
            }
        }
    }

    private boolean lineIs(byte[] buffer, int from, int to) {
        row++;
        bytes = buffer;
        lineStart = from;
        start = from;
        end = to;
        return true;
    }

    private int join(int kept, int from, int to) throws FlowFormatException {
        int length = kept + to - from;
        if (length > MAX_LINE_LENGTH) {
            row++;
            throw fault("longer than " + MAX_LINE_LENGTH
                    + " bytes (256 MiB, or an eighth of the heap), but every message" + " must have a line of its own");
        }
        if (length > joined.length) {
            joined = Arrays.copyOf(joined, Math.max(length, Math.min(2 * joined.length, MAX_LINE_LENGTH)));
        }
        System.arraycopy(chunk, from, joined, kept, to - from);
        return length;
    }

    /** Narrows the line to its JSON; false where it has none and need not have any. */
    private boolean findJson() throws FlowFormatException {
        while (end > start && (isBlank(bytes[end - 1]) || bytes[end - 1] == ',')) {
            end--;
        }
        int at = start;
        boolean isEmpty = true;
        while (at < end && !isBeginning(at)) {
            // A quote or a brace belongs to JSON whose beginning is lost, not to a time.
            if (bytes[at] == '"' || bytes[at] == '}') {
                passOver("does not begin with a JSON object");
                return false;
            }
            isEmpty &= isBlank(bytes[at]) || bytes[at] == '[' || bytes[at] == ']';
            at++;
        }
        if (at == end) {
            if (!isEmpty && !isUnfinished) {
                passOver("no JSON object in it");
            }
            isCutOff = !isEmpty && isUnfinished;
            return false;
        }
        start = at;
        while (bytes[start] == '{' && (isBlank(bytes[end - 1]) || bytes[end - 1] == ']')) {
            end--;
        }
        if (start + 1 < end && bytes[start + 1] == '\'') {
            translatePythonWords();
        }
        return true;
    }

    /** Python's words for null, true and false happen to have the same lengths. */
    private void translatePythonWords() {
        String line = text(start, end);
        for (String word : PYTHON_WORDS) {
            byte[] json =
                    ("None".equals(word) ? "null" : word.toLowerCase(Locale.ROOT)).getBytes(StandardCharsets.US_ASCII);
            for (int at = line.indexOf(": " + word); at >= 0; at = line.indexOf(": " + word, at + 1)) {
                System.arraycopy(json, 0, bytes, start + at + 2, json.length);
            }
        }
    }

    private String text(int from, int to) {
        return new String(bytes, from, to - from, StandardCharsets.ISO_8859_1);
    }

    /** Reads the JSON of the current line. */
    public JsonParser parser() throws IOException {
        return JSON.createParser(bytes, start, end - start);
    }

    public long row() {
        return row;
    }

    /** What the recorder wrote in front of the JSON. */
    public String inFront() {
        return text(Math.max(lineStart, start - MAX_IN_FRONT), start);
    }

    /** Whether the marks of a message are in the line, from this offset of its JSON on. */
    public boolean hasMessageFrom(long offset) {
        return marks.matcher(text((int) Math.min(end, start + offset), end)).find();
    }

    /** Passes over the current line, whose JSON cannot be read. */
    public void passOver(IOException cause) throws FlowFormatException {
        if (cause instanceof JsonEOFException && isUnfinished) {
            isCutOff = true;
        } else if (cause instanceof JsonEOFException) {
            passOver("ends in the middle of a message, which must be on one line");
        } else {
            passOver("no JSON: " + reason(cause));
        }
    }

    /**
     * Passes over a line of the recorder. A damaged message is a fault, unless the recorder began anew behind it: see
     * {@link #onMessage}.
     */
    void passOver(String problem) throws FlowFormatException {
        if (marks.matcher(text(lineStart, end)).find()) {
            onMessage();
            broken = fault(problem);
        } else {
            firstOwnLine = ownLines == 0 ? fault(problem) : firstOwnLine;
            ownLines++;
            onOther();
        }
    }

    /** Notes that the line has a message of the stream. Right behind a damaged one, it shows that the file is damaged. */
    public void onMessage() throws FlowFormatException {
        if (broken != null) {
            throw broken;
        }
    }

    /** Notes that the line has something else, such as the answer to a subscription or an order book. */
    public void onOther() {
        brokenMessages += broken == null ? 0 : 1;
        broken = null;
    }

    /** The fault of the first line that was taken for the recorder's own; null if there is none. */
    FlowFormatException firstOwnLine() {
        return firstOwnLine;
    }

    /** What was passed over so far, for people. */
    public List<String> remarks() {
        List<String> remarks = new ArrayList<>();
        if (isCutOff) {
            remarks.add("the log ends in the middle of a message, which was skipped");
        }
        if (brokenMessages > 0) {
            remarks.add("messages that break off where the recorder restarted, skipped: " + brokenMessages);
        }
        if (ownLines > 0) {
            remarks.add("lines of the recorder, skipped: " + ownLines);
        }
        return remarks;
    }

    static String reason(IOException e) {
        return shown(e instanceof JsonProcessingException json ? json.getOriginalMessage() : e.getMessage());
    }

    /** Whether an object or a list begins; a time may stand in brackets. */
    private boolean isBeginning(int at) {
        if (bytes[at] != '[') {
            return bytes[at] == '{';
        }
        int next = at + 1;
        while (next < end && isBlank(bytes[next])) {
            next++;
        }
        return next < end && (bytes[next] == '"' || bytes[next] == '\'' || bytes[next] == '{' || bytes[next] == '[');
    }

    private static boolean isBlank(byte b) {
        return b == ' ' || b == '\t' || b == '\r';
    }

    String name() {
        return file.name();
    }

    public long bytesRead() {
        return file.bytesRead();
    }

    public long fileLength() {
        return file.length();
    }

    /** A fault in the current line. */
    public FlowFormatException fault(String problem) {
        return new FlowFormatException(file.name(), row, problem);
    }

    /** The beginning of a text from the file, such that it cannot break a message into lines. */
    public static String shown(String text) {
        String begin = text.length() > MAX_SHOWN ? text.substring(0, MAX_SHOWN) + "..." : text;
        return begin.replaceAll("\\p{Cc}", "\uFFFD");
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
