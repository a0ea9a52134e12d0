package org.tallystick.gateway.market;

import static org.tallystick.archive.table.TableRows.ABSENT;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.math.BigDecimal;
import java.util.LinkedHashMap;
import java.util.function.Consumer;
import org.tallystick.archive.store.HistoryStart;
import org.tallystick.archive.table.EventRow;
import org.tallystick.gateway.http.ApiText;

/** The fields of a JSON object that leaves out what has no value. */
public final class Sparse extends LinkedHashMap<String, JsonNode> {
    private static final long serialVersionUID = 1;

    private Sparse() {}

    public static ObjectNode object() {
        return new ObjectNode(JsonNodeFactory.instance, new Sparse());
    }

    static ObjectNode written(Consumer<JsonFields> writer) {
        ObjectNode json = object();
        writer.accept((name, value) -> {
            if (value instanceof String text) {
                json.put(name, text);
            } else if (value instanceof Long number) {
                json.put(name, number);
            } else if (value instanceof Integer number) {
                json.put(name, number);
            } else if (value instanceof Boolean flag) {
                json.put(name, flag);
            } else {
                json.set(name, (JsonNode) value);
            }
        });
        return json;
    }

    /** {@return an object with the number and the time of an event} */
    public static ObjectNode at(EventRow event) {
        return object().put("seq", event.seq()).put("time", ApiText.time(event.timeNs()));
    }

    /** {@return the first event of a history, and the time after which it is complete; null where it has all} */
    public static ObjectNode keptFrom(HistoryStart start) {
        return start.isWhole()
                ? null
                : object().put("seq", start.afterSeq() + 1).put("time", ApiText.time(start.afterNs()));
    }

    /** Ids of 64 bits are text, which JavaScript does not round. */
    public static String id(long id) {
        return id == ABSENT ? null : Long.toString(id);
    }

    public static Integer number(int number) {
        return number == Integer.MIN_VALUE ? null : number;
    }

    static Long number(long number) {
        return number == ABSENT ? null : number;
    }

    public static String decimal(BigDecimal number) {
        return number == null ? null : number.toPlainString();
    }

    @Override
    public JsonNode put(String name, JsonNode value) {
        return value.isNull() ? null : super.put(name, value);
    }
}
