package org.tallystick.terminal.flow;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.tallystick.codecs.DecimalText;
import org.tallystick.gateway.http.ApiText;
import org.tallystick.gateway.market.JsonFields;

/** Writes JSON as bytes. With it, a backtest starts and steps without loading Jackson. */
final class JsonLine implements JsonFields {
    private static final int ESCAPE_LENGTH = 6;

    private byte[] bytes = new byte[1 << 12];
    private int length;
    private boolean needsComma;
    private long lastTimeNs = Long.MIN_VALUE;
    private String lastTime;

    @Override
    public void put(String name, Object value) {
        if (value instanceof String text) {
            name(name).text(text);
        } else if (value instanceof Number number) {
            name(name).number(number.longValue());
        } else if (value != null) {
            name(name).json(value.toString());
        }
    }

    @Override
    public void putDecimal(String name, long units, int decimals) {
        if (units != Long.MIN_VALUE) {
            name(name).decimal(units, decimals);
        }
    }

    @Override
    public void putTime(String name, long timeNs) {
        if (timeNs != lastTimeNs) {
            lastTimeNs = timeNs;
            lastTime = ApiText.time(timeNs);
        }
        put(name, lastTime);
    }

    /** Adds a separator, or begins an array or an object. */
    JsonLine begin(char mark) {
        if (mark == '[' || mark == '{') {
            separate(1);
        }
        put(mark);
        needsComma = false;
        return this;
    }

    JsonLine end(char mark) {
        put(mark);
        needsComma = true;
        return this;
    }

    JsonLine name(String name) {
        return text(name).begin(':');
    }

    /** Adds a text, which may be null. */
    JsonLine text(String text) {
        if (text == null) {
            return json("null");
        }
        separate(ESCAPE_LENGTH * text.length() + 2);
        bytes[length++] = '"';
        for (byte letter : text.getBytes(StandardCharsets.UTF_8)) {
            if (letter == '"' || letter == '\\' || letter >= 0 && letter < ' ') {
                put(String.format("\\u%04x", letter).getBytes(StandardCharsets.US_ASCII));
            } else {
                bytes[length++] = letter;
            }
        }
        bytes[length++] = '"';
        return this;
    }

    /** Adds a number as a text, as the API has prices and ids. */
    JsonLine decimal(long units, int decimals) {
        separate(DecimalText.MAX_LENGTH + 2);
        bytes[length++] = '"';
        length += DecimalText.format(units, decimals, bytes, length);
        bytes[length++] = '"';
        return this;
    }

    JsonLine number(long number) {
        return number(number, 0);
    }

    JsonLine number(long units, int decimals) {
        separate(DecimalText.MAX_LENGTH);
        length += DecimalText.format(units, decimals, bytes, length);
        return this;
    }

    /** Adds a value that is JSON already. */
    JsonLine json(String value) {
        separate(0);
        put(value.getBytes(StandardCharsets.UTF_8));
        return this;
    }

    private void separate(int valueLength) {
        reserve(valueLength + 1);
        if (needsComma) {
            bytes[length++] = ',';
        }
        needsComma = true;
    }

    private void put(char mark) {
        reserve(1);
        bytes[length++] = (byte) mark;
    }

    private void put(byte... some) {
        reserve(some.length);
        System.arraycopy(some, 0, bytes, length, some.length);
        length += some.length;
    }

    private void reserve(int more) {
        if (length + more > bytes.length) {
            bytes = Arrays.copyOf(bytes, 2 * (length + more));
        }
    }

    /** Returns what was written, and starts over. */
    String take() {
        String text = new String(bytes, 0, length, StandardCharsets.UTF_8);
        clear();
        return text;
    }

    void moveTo(OutputStream out) throws IOException {
        out.write(bytes, 0, length);
        clear();
    }

    void clear() {
        length = 0;
        needsComma = false;
    }
}
