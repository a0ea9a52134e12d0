package org.tallystick.terminal.console;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.json.JsonWriteFeature;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Map;
import java.util.function.UnaryOperator;

/** JSON on one line, in ASCII. It needs no {@code ObjectMapper}, which takes longer to start than an order takes. */
public final class Json {
    private static final JsonFactory FACTORY =
            JsonFactory.builder().enable(JsonWriteFeature.ESCAPE_NON_ASCII).build();

    /** A value that is JSON already. */
    public record Raw(String json) {}

    private Json() {}

    public static String array(Object... values) {
        return of(Arrays.asList(values));
    }

    /** Writes maps, iterables, strings, numbers, booleans, null and {@link Raw} values. */
    public static String of(Object value) {
        return of(value, UnaryOperator.identity());
    }

    /** The same after a conversion of each value, also of the nested ones. */
    public static String of(Object value, UnaryOperator<Object> conversion) {
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        try (JsonGenerator out = FACTORY.createGenerator(text)) {
            write(out, value, conversion);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return text.toString(StandardCharsets.UTF_8);
    }

    private static void write(JsonGenerator out, Object given, UnaryOperator<Object> conversion) throws IOException {
        Object value = conversion.apply(given);
        if (value instanceof String text) {
            out.writeString(text);
        } else if (value instanceof Map<?, ?> object) {
            out.writeStartObject();
            for (Map.Entry<?, ?> field : object.entrySet()) {
                out.writeFieldName((String) field.getKey());
                write(out, field.getValue(), conversion);
            }
            out.writeEndObject();
        } else if (value instanceof Iterable<?> list) {
            out.writeStartArray();
            for (Object each : list) {
                write(out, each, conversion);
            }
            out.writeEndArray();
        } else if (value instanceof Raw raw) {
            out.writeRawValue(raw.json);
        } else {
            out.writeObject(value);
        }
    }
}
