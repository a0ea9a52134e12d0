package org.tallystick.gateway.shard;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Set;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.gateway.http.ApiJson;
import org.tallystick.gateway.http.OpenApi;
import org.tallystick.gateway.http.Route;
import org.tallystick.gateway.http.Routes;
import org.tallystick.gateway.http.Scope;

/** Adds to the description of the API what a gateway over shards also accepts and returns. */
final class ShardApi {
    private static final String PROPERTIES = "properties";
    private static final String TYPE = "type";
    private static final String ITEMS = "items";
    private static final String SCHEMAS = "#/components/schemas/";
    private static final List<String> NUMBER_OR_CURSOR = List.of("integer", "string");

    private ShardApi() {}

    static ObjectNode describe(ObjectNode api, Routes routes) {
        routes.all().stream().filter(route -> route.scope().takesShard()).forEach(route -> describe(api, route));
        for (String name : List.of("beforeSeq", "afterSeq", "afterAccount")) {
            api.withObject("/components/parameters/" + name + "/schema")
                    .set(TYPE, ApiJson.MAPPER.valueToTree(NUMBER_OR_CURSOR));
        }
        // The resource describes it again, and it keeps its place among the columns of CSV.
        api.withObject("/components/schemas/Asset/properties/phase").removeAll();
        OpenApi.merge(api, "shards");
        return api;
    }

    private static void describe(ObjectNode api, Route route) {
        ObjectNode operation = OpenApi.operation(api, route);
        Scope scope = route.scope();
        addParameter(operation, scope == Scope.NEW_ASSET ? "newShard" : ShardDirectory.SHARD);

        JsonNode described = operation.at("/responses/200" + OpenApi.JSON_SCHEMA);
        if (described.isMissingNode()) {
            return;
        }
        ObjectNode answer = addShard(api, described);
        boolean isMerged = scope.isList() && !described.has(ITEMS);
        ObjectNode properties = answer.withObjectProperty(PROPERTIES);
        if (isMerged) {
            properties.valueStream().filter(list -> list.has(ITEMS)).toList().forEach(list -> addShard(api, list));
            if (properties.get("next") instanceof ObjectNode next) {
                next.set(TYPE, ApiJson.MAPPER.valueToTree(NUMBER_OR_CURSOR));
            }
            if (answer.get("required") instanceof ArrayNode required
                    && required.removeIf(name -> name.asText().matches("seq|history"))
                            .isEmpty()) {
                answer.remove("required");
            }
            properties.putObject(ShardReplies.MISSING).put(OpenApi.REF, SCHEMAS + "MissingShards");
        }
        if (isMerged
                || Set.of(Scope.ALL, Scope.CLOSURE, Scope.NEW_CURRENCY, Scope.NEW_OWNER)
                        .contains(scope)) {
            properties.putObject("shards").put(OpenApi.REF, SCHEMAS + "ShardAnswers");
        }
    }

    private static void addParameter(ObjectNode operation, String name) {
        operation.withArrayProperty("parameters").addObject().put(OpenApi.REF, "#/components/parameters/" + name);
    }

    /** Returns the schema that has got the key: that of an object, or of the rows of an array. */
    private static ObjectNode addShard(ObjectNode api, JsonNode described) {
        JsonNode schema = OpenApi.resolve(api, described);
        if (schema.has(ITEMS) || schema.has("allOf")) {
            return addShard(api, schema.has(ITEMS) ? schema.get(ITEMS) : schema.at("/allOf/0"));
        }
        ((ObjectNode) schema)
                .withObjectProperty(PROPERTIES)
                .putObject(ShardDirectory.SHARD)
                .put(TYPE, "integer")
                .put("maximum", MessageLimits.MAX_SHARD);
        return (ObjectNode) schema;
    }
}
