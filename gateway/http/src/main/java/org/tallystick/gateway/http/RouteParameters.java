package org.tallystick.gateway.http;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * The parameters that the description gives a route. Any other is rejected.
 *
 * @param csv null where the response is no list
 */
record RouteParameters(Set<String> names, CsvAnswer csv) {
    private static final Map<String, String> OTHER_NAMES =
            Map.of("interval", "timescale", "accountID", "account", "assetID", "asset");

    static Map<Route, RouteParameters> byRoute(Routes routes, ObjectNode api) {
        Map<Route, RouteParameters> all = new HashMap<>();
        for (Route route : routes.all()) {
            Set<String> names = namesOf(api, OpenApi.operation(api, route));
            all.put(route, new RouteParameters(names, CsvAnswer.of(api, route)));
        }
        return all;
    }

    private static Set<String> namesOf(JsonNode api, JsonNode operation) {
        Set<String> names = new LinkedHashSet<>();
        operation
                .path("parameters")
                .forEach(
                        each -> names.add(OpenApi.resolve(api, each).get("name").asText()));
        OpenApi.resolve(api, operation.at("/requestBody" + OpenApi.JSON_SCHEMA))
                .path("properties")
                .fieldNames()
                .forEachRemaining(names::add);
        return names;
    }

    /** Checks the parameters, and returns what puts the response into the format that the request asks for. */
    UnaryOperator<Object> check(Call call) {
        // A command rejects what it has not read, which also covers the objects within its body.
        if ("GET".equals(call.route().method()) || call.route().isPublic()) {
            call.query().keySet().forEach(name -> requireKnown(call, name));
            call.body().fieldNames().forEachRemaining(name -> requireKnown(call, name));
        }
        boolean isCsv = csv != null && "csv".equals(call.word("format", "json", "csv"));
        return isCsv ? answer -> csv.write(answer, call) : UnaryOperator.identity();
    }

    private void requireKnown(Call call, String name) {
        if (names.contains(name) || "api_key".equals(name)) {
            return;
        }
        String usual = OTHER_NAMES.get(name);
        if (names.contains(usual) && call.param(usual) != null && call.param(name) != null) {
            throw ApiException.badValue(name, name + " is an alias of " + usual + ": give one of them");
        }
        if (!names.contains(usual)) {
            throw new ApiException(
                    400,
                    "UNKNOWN_FIELD",
                    "there is no parameter " + ApiException.quote(name) + "; this request takes "
                            + (names.isEmpty() ? "none" : String.join(", ", names)),
                    name);
        }
    }
}
