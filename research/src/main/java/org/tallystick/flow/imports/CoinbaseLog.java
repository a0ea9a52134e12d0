package org.tallystick.flow.imports;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.io.JsonEOFException;
import java.io.ByteArrayOutputStream;
import java.io.CharConversionException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.tallystick.flow.FlowFormatException;
import org.tallystick.flow.SourceFile;
import org.tallystick.flow.imports.CoinbaseMessage.Type;

/** Reads a recorded feed of Coinbase Exchange message by message. */
final class CoinbaseLog implements AutoCloseable {
    private static final Pattern MARKS = Pattern.compile(
            "(sequence|order_id)[\"']\\s*:|[\"']type[\"']\\s*:\\s*[\"'](received|open|match|change|done)[\"']"
                    + "|\\[\\s*[\"'](open|match|change|done|noop)[\"']");

    final CoinbaseMessage message;
    final JsonLines lines;
    /** Reads the current line; null in front of the next one. */
    private JsonParser json;
    /** Offset in the line behind its last message; 0 before the first one. */
    private long behind;

    CoinbaseLog(Path file) throws FlowFormatException {
        lines = new JsonLines(file, MARKS);
        message = new CoinbaseMessage(lines.name());
    }

    /** Whether a file of order books is a log, whose lines begin with something of the recorder's. */
    static boolean isLog(Path path) throws IOException {
        if (!Files.isRegularFile(path)) {
            return false;
        }
        try (JsonLines lines = new JsonLines(path, MARKS)) {
            return lines.next() && lines.inFront().matches("[^\"]*\\w[^\"]*");
        } catch (FlowFormatException e) {
            return false;
        }
    }

    /** Reads an order book as the REST interface gives it: one object, in as many lines as it likes. */
    static CoinbaseMessage readBook(Path path) throws IOException {
        CoinbaseMessage book = new CoinbaseMessage(path.toString());
        try (SourceFile file = SourceFile.openText(path)) {
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            byte[] buffer = new byte[64 * 1024];
            for (int count = file.read(buffer, buffer.length); count > 0; count = file.read(buffer, buffer.length)) {
                bytes.write(buffer, 0, count);
                if (bytes.size() > JsonLines.MAX_LINE_LENGTH) {
                    throw book.fault("longer than " + JsonLines.MAX_LINE_LENGTH + " bytes");
                }
            }
            try (JsonParser json = JsonLines.JSON.createParser(bytes.toByteArray())) {
                if (json.nextToken() == JsonToken.START_OBJECT) {
                    book.read(json);
                }
            } catch (JsonProcessingException | CharConversionException e) {
                throw book.fault("no JSON: " + JsonLines.reason(e));
            }
        }
        return book;
    }

    /** Goes to the next message; false at the end of the file. */
    boolean next() throws IOException {
        while (json != null || lines.next()) {
            message.row = lines.row;
            if (nextOfLine()) {
                return true;
            }
            json.close();
            json = null;
        }
        return false;
    }

    private boolean nextOfLine() throws IOException {
        boolean hasBegun = false;
        try {
            if (json == null) {
                json = lines.parser();
                behind = 0;
            }
            for (JsonToken token = json.nextToken(); token != null; token = json.nextToken()) {
                if (token.isScalarValue() && !json.getParsingContext().inArray()) {
                    checkRest("has more than a message after the time of receipt");
                    return false;
                }
                if (token == JsonToken.START_OBJECT || token.isScalarValue()) {
                    hasBegun = true;
                    read();
                    return true;
                }
            }
        } catch (JsonEOFException e) {
            // Otherwise a list of messages goes on in the next line.
            if (lines.isUnfinished || hasBegun || e.getTokenBeingDecoded() != null) {
                lines.passOver(e);
            }
        } catch (JsonProcessingException | CharConversionException e) {
            if (behind > 0 && !hasBegun) {
                checkRest("no JSON: " + JsonLines.reason(e));
            } else {
                lines.passOver(e);
            }
        }
        return false;
    }

    private void read() throws IOException {
        message.read(json);
        behind = json.currentLocation().getByteOffset();
        if (message.type() == Type.OTHER || message.type() == Type.FULL_SNAPSHOT) {
            lines.onOther();
        } else {
            lines.onMessage();
        }
    }

    /** A recorder may write something of its own behind a message, but no second message may get lost there. */
    private void checkRest(String problem) throws FlowFormatException {
        if (lines.hasMessageFrom(behind)) {
            throw lines.fault(problem);
        }
    }

    @Override
    public void close() throws IOException {
        lines.close();
    }
}
