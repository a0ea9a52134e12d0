package org.tallystick.terminal.desk;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.json.JsonWriteFeature;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import org.tallystick.client.protection.NextPhase;
import org.tallystick.codecs.EngineTime;

/**
 * A JSON object on one line, in ASCII. Values of 64 bits and decimals become strings, so that no reader rounds them. It
 * needs no {@code ObjectMapper}, which takes longer to start than an order takes.
 */
public final class JsonFields {
    private static final JsonFactory JSON =
            JsonFactory.builder().enable(JsonWriteFeature.ESCAPE_NON_ASCII).build();

    private final Map<String, Object> fields = new LinkedHashMap<>();

    public JsonFields put(String name, Object value) {
        fields.put(name, value);
        return this;
    }

    Set<String> names() {
        return fields.keySet();
    }

    Object get(String name) {
        return fields.get(name);
    }

    JsonFields copy() {
        JsonFields copy = new JsonFields();
        copy.fields.putAll(fields);
        return copy;
    }

    /** Leaves the field out where it is null. */
    public JsonFields optional(String name, Object value) {
        return value == null ? this : put(name, value);
    }

    /** Null where no phase is planned. */
    public static JsonFields of(NextPhase next) {
        return next == null
                ? null
                : new JsonFields()
                        .put("phase", next.phase())
                        .put("time", EngineTime.text(next.timeNs()))
                        .put("latestTime", EngineTime.text(next.latestTimeNs()))
                        .put("reason", next.reason());
    }

    public JsonFields error(String code, String message) {
        return put("error", new JsonFields().put("code", code).put("message", message.replace('\n', ' ')));
    }

    @Override
    public String toString() {
        StringWriter text = new StringWriter();
        try (JsonGenerator out = JSON.createGenerator(text)) {
            write(out, this);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return text.toString();
    }

    private static void write(JsonGenerator out, Object value) throws IOException {
        if (value instanceof JsonFields object) {
            out.writeStartObject();
            for (Map.Entry<String, Object> field : object.fields.entrySet()) {
                out.writeFieldName(field.getKey());
                write(out, field.getValue());
            }
            out.writeEndObject();
        } else if (value instanceof Iterable<?> list) {
            out.writeStartArray();
            for (Object each : list) {
                write(out, each);
            }
            out.writeEndArray();
        } else if (value == null || value instanceof Integer || value instanceof Boolean) {
            out.writeObject(value);
        } else {
            out.writeString(value instanceof BigDecimal decimal ? decimal.toPlainString() : value.toString());
        }
    }
}
