package org.tallystick.gateway.http;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.tallystick.codecs.types.RejectReason;

/** Joins the descriptions in the resources, and adds what the table of routes knows: parameters of paths, roles and errors. */
public final class OpenApi {
    private static final Pattern PARAMETER = Pattern.compile("\\{(\\w+)}");

    private static final String BY_CLIENT_ID = "/by-client-id/{clientOrderID}";

    public static final String JSON_SCHEMA = "/content/application~1json/schema";
    public static final String REF = "$ref";
    private static final String PARAMETERS = "parameters";
    private static final String PATHS = "paths";
    private static final String CODES = "x-codes";
    private static final String STATUS = "x-status";

    private OpenApi() {}

    public static ObjectNode describe(Routes routes) {
        return describe(routes, UnaryOperator.identity());
    }

    /** {@return the same, with changes to what the resources say} */
    public static ObjectNode describe(Routes routes, UnaryOperator<ObjectNode> changes) {
        ObjectNode all = changes.apply(document(routes));
        JsonNode errors = describeErrors(all);
        for (Route route : routes.all()) {
            complete(operation(all, route), route);
            addErrors(operation(all, route), route, errors);
        }
        SharedTypes.applyTo(all);
        return all;
    }

    /** {@return what the resources, the dictionary and the lists among the routes say} */
    static ObjectNode document(Routes routes) {
        ObjectNode all = ApiJson.object();
        for (String part : List.of("entry", "market", "protection", "money", "changes", "seal", "errors")) {
            merge(all, part);
        }
        CommandApi.describe(all);
        addChanges(all.withObjectProperty(PATHS));
        OrderFieldJson.addTo(all);
        ObjectNode paths = ApiJson.object();
        all.get(PATHS).properties().forEach(path -> paths.set(Routes.PREFIX + path.getKey(), path.getValue()));
        all.set(PATHS, paths);
        for (Route route : routes.all()) {
            if (route.csvRows() != null) {
                operation(all, route)
                        .put("x-csv", route.csvRows())
                        .withArrayProperty(PARAMETERS)
                        .addObject()
                        .put(REF, "#/components/parameters/format");
            }
            if (route.csvRows() != null || route.scope().isList()) {
                operation(all, route)
                        .withArrayProperty(PARAMETERS)
                        .addObject()
                        .put(REF, "#/components/parameters/partial");
            }
        }
        return all;
    }

    /** {@return the description of a route} */
    public static ObjectNode operation(JsonNode api, Route route) {
        if (api.get(PATHS).path(route.path()).get(route.method().toLowerCase(Locale.ROOT))
                instanceof ObjectNode found) {
            return found;
        }
        throw new IllegalStateException("no file in openapi/ describes " + route.method() + " " + route.path());
    }

    /** Adds what a resource says to a description. */
    public static void merge(ObjectNode api, String part) {
        try (InputStream in = OpenApi.class.getResourceAsStream("/openapi/" + part + ".json")) {
            ApiJson.MAPPER.readerForUpdating(api).readValue(in);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** {@return what a reference leads to; anything else as it is} */
    public static JsonNode resolve(JsonNode api, JsonNode node) {
        return node.has(REF) ? api.at(node.get(REF).asText().substring(1)) : node;
    }

    /** Adds the exchange's reasons to the gateway's own codes, and returns the responses. */
    private static JsonNode describeErrors(ObjectNode api) {
        Set<String> all = new TreeSet<>();
        JsonNode responses = api.at("/components/responses");
        for (JsonNode each : responses) {
            ObjectNode response = (ObjectNode) each;
            Set<String> codes = new TreeSet<>();
            response.remove(CODES).fieldNames().forEachRemaining(codes::add);
            EnumSet.complementOf(EnumSet.of(RejectReason.NONE, RejectReason.NULL_VAL)).stream()
                    .filter(reason -> ApiException.statusOf(reason)
                            == response.get(STATUS).asInt())
                    .forEach(reason -> codes.add(reason.name()));
            response.put("description", response.get("description").asText() + ". Codes: " + String.join(", ", codes));
            response.withObject(JSON_SCHEMA).put(REF, "#/components/schemas/Error");
            all.addAll(codes);
        }
        all.forEach(api.withObject("/components/schemas/ErrorCode")
                .put("type", "string")
                .putArray("enum")::add);
        return responses;
    }

    private static void addErrors(ObjectNode operation, Route route, JsonNode errors) {
        boolean sends = route.isCommand() && !"GET".equals(route.method());
        for (Map.Entry<String, JsonNode> error : errors.properties()) {
            String status = error.getValue().get(STATUS).asText();
            if (sends || !"504".equals(status)) {
                operation
                        .withObjectProperty("responses")
                        .putObject(status)
                        .put(REF, "#/components/responses/" + error.getKey());
            }
        }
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
                operation.withArrayProperty(PARAMETERS).addObject().put(REF, "#/components/parameters/account");
            }
        }
        return copy;
    }

    /** Answers have these as numbers, which a client must be able to send back. */
    private static ObjectNode schemaOf(String pathParameter) {
        return switch (pathParameter) {
            case "assetID" -> ApiJson.object().put(REF, "#/components/schemas/NameOrId");
            case "seq" -> ApiJson.object().put("type", "integer");
            default -> ApiJson.object().put("type", "string");
        };
    }

    private static void complete(ObjectNode operation, Route route) {
        PARAMETER
                .matcher(route.path())
                .results()
                .forEach(name -> operation
                        .withArrayProperty(PARAMETERS)
                        .addObject()
                        .put("name", name.group(1))
                        .put("in", "path")
                        .put("required", true)
                        .set("schema", schemaOf(name.group(1))));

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
