package org.tallystick.gateway.http;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;

/** Joins the descriptions in the resources, and adds what the table of routes knows: parameters of paths, roles and errors. */
public final class OpenApi {
    private static final Pattern PARAMETER = Pattern.compile("\\{(\\w+)}");

    private static final String BY_CLIENT_ID = "/by-client-id/{clientOrderID}";

    private OpenApi() {}

    public static ObjectNode describe(Routes routes) throws IOException {
        ObjectNode all = ApiJson.object();
        for (String part : List.of("entry", "market", "protection", "money", "seal")) {
            try (InputStream in = OpenApi.class.getResourceAsStream("/openapi/" + part + ".json")) {
                ApiJson.MAPPER.readerForUpdating(all).readValue(in);
            }
        }
        CommandApi.describe(all);
        addChanges(all.withObjectProperty("paths"));
        OrderFieldJson.addTo(all);
        ObjectNode paths = ApiJson.object();
        all.get("paths").properties().forEach(path -> paths.set(Routes.PREFIX + path.getKey(), path.getValue()));
        for (Route route : routes.all()) {
            if (paths.path(route.path()).get(route.method().toLowerCase(Locale.ROOT)) instanceof ObjectNode operation) {
                complete(operation, route);
            }
        }
        return all.set("paths", paths);
    }

    /** A change of an order is described once. It also works by the client's id, and without the asset. */
    private static void addChanges(ObjectNode paths) {
        for (String change : List.of("replaceOrder", "reduceOrder", "cancelOrder")) {
            String path = "/orders/" + change;
            JsonNode item = paths.get("/assets/{assetID}" + path + "/{orderID}");
            paths.set(path + "/{orderID}", variant(item, "ById"));
            paths.set(path + BY_CLIENT_ID, variant(item, "ByClientId"));
            paths.set("/assets/{assetID}" + path + BY_CLIENT_ID, variant(item, "ByClientIdOfAsset"));
        }
    }

    private static JsonNode variant(JsonNode item, String suffix) {
        JsonNode copy = item.deepCopy();
        for (JsonNode each : copy) {
            ObjectNode operation = (ObjectNode) each;
            operation.put("operationId", operation.get("operationId").asText() + suffix);
            if (suffix.startsWith("ByClientId")) {
                operation.withArrayProperty("parameters").addObject().put("$ref", "#/components/parameters/account");
            }
        }
        return copy;
    }

    private static void complete(ObjectNode operation, Route route) {
        PARAMETER
                .matcher(route.path())
                .results()
                .forEach(name -> operation
                        .withArrayProperty("parameters")
                        .addObject()
                        .put("name", name.group(1))
                        .put("in", "path")
                        .put("required", true)
                        .putObject("schema")
                        .put("type", "string"));
        operation.withObjectProperty("responses").putObject("default").put("$ref", "#/components/responses/Error");
        ArrayNode ways = operation.putArray("security");
        for (RouteRole role : route.roles()) {
            List<String> roles = role == RouteRole.PUBLIC ? List.of() : List.of(role.role());
            if (roles.isEmpty()) {
                ways.addObject();
            }
            ways.addPOJO(Map.of("token", roles))
                    .addObject()
                    .putPOJO("key", roles)
                    .putPOJO("timestamp", List.of())
                    .putPOJO("signature", List.of());
        }
    }
}
