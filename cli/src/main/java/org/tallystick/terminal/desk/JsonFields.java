package org.tallystick.terminal.desk;

import java.math.BigDecimal;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.tallystick.client.protection.NextPhase;
import org.tallystick.codecs.EngineTime;
import org.tallystick.terminal.console.Json;

/**
 * A JSON object on one line, in ASCII. Values of 64 bits and decimals become strings, so that no reader rounds them.
 */
public final class JsonFields {

    private final Map<String, Object> fields = new LinkedHashMap<>();

    public JsonFields put(String name, Object value) {
        fields.put(name, value);
        return this;
    }

    /** Puts an array that has the JSON of each item. */
    public <T> JsonFields each(String name, Collection<T> items, Function<T, ?> json) {
        return put(name, items.stream().map(json).toList());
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
        return Json.of(this, JsonFields::plain);
    }

    private static Object plain(Object value) {
        if (value instanceof JsonFields object) {
            return object.fields;
        }
        if (value == null || value instanceof Iterable || value instanceof Integer || value instanceof Boolean) {
            return value;
        }
        return value instanceof BigDecimal decimal ? decimal.toPlainString() : value.toString();
    }
}
