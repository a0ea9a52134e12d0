package org.tallystick.gateway.http;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.LinkedHashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Gives a value one type in requests and responses, so that a generated client can send back what it has received. */
final class SharedTypes {
    private static final String TYPE = "type";
    private static final String ENUM = "enum";
    private static final String FORMAT = "format";

    /** The schemas of the fields that are words in both directions. */
    private static final Map<String, String> WORDS = Map.ofEntries(
            Map.entry("side", "Side"),
            Map.entry(TYPE, "OrderType"),
            Map.entry("timeInForce", "TimeInForce"),
            Map.entry("direction", "Direction"),
            Map.entry("trailUnit", "TrailUnit"),
            Map.entry("pegType", "PegType"),
            Map.entry("selfTradePrevention", "SelfTradePrevention"),
            Map.entry("contingencyType", "ContingencyType"),
            Map.entry("phase", "Phase"),
            Map.entry("limit", "LimitKind"),
            Map.entry("permission", "Permission"));

    private SharedTypes() {}

    static void applyTo(ObjectNode api) {
        Map<String, Set<String>> words = new TreeMap<>();
        visit(api, words);
        words.forEach((name, values) -> api.withObject("/components/schemas").set(name, inBothCases(values)));
    }

    private static void visit(JsonNode node, Map<String, Set<String>> words) {
        node.path("properties")
                .properties()
                .forEach(field -> share(field.getKey(), (ObjectNode) field.getValue(), words));
        if (node.has("in") && node.get("schema") instanceof ObjectNode schema) {
            share(node.get("name").asText(), schema, words);
        }
        // Generators take a plain integer for 32 bits, which events, checksums and milliseconds exceed.
        if ("integer".equals(node.path(TYPE).asText()) && !node.has("maximum")) {
            ((ObjectNode) node).put(FORMAT, "int64");
        }
        node.forEach(inner -> visit(inner, words));
    }

    private static void share(String field, ObjectNode schema, Map<String, Set<String>> words) {
        if (WORDS.containsKey(field) && "string".equals(schema.path(TYPE).asText()) && !schema.has(FORMAT)) {
            Set<String> values = words.computeIfAbsent(WORDS.get(field), name -> new LinkedHashSet<>());
            schema.path(ENUM).forEach(word -> values.add(word.asText().toUpperCase(Locale.ROOT)));
            schema.retain("description").put(OpenApi.REF, "#/components/schemas/" + WORDS.get(field));
        }
    }

    /** Responses use upper case, and requests either. Generators need a name for each spelling. */
    static ObjectNode inBothCases(Set<String> words) {
        ObjectNode schema = ApiJson.object().put(TYPE, "string").put("description", "Answers have upper case");
        ArrayNode values = schema.putArray(ENUM);
        ArrayNode names = schema.putArray("x-enum-varnames");
        words.forEach(values::add);
        words.forEach(names::add);
        for (String word : words) {
            values.add(word.toLowerCase(Locale.ROOT));
            names.add(word + "_LOWER");
        }
        return schema;
    }
}
