package org.tallystick.gateway.http;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * The parameters that the description gives a route. Any other is rejected, unless the route is lenient and it is no
 * filter.
 *
 * @param csv null where the response is no list
 */
record RouteParameters(Set<String> names, CsvAnswer csv, FilterNames filters) {
    private static final int MAX_WARNED_NAMES = 8;
    private static final int MAX_WARNED_CHARS = 32;
    private static final Map<String, String> OTHER_NAMES =
            Map.of("interval", "timescale", "accountID", "account", "assetID", "asset");

    static Map<Route, RouteParameters> byRoute(Routes routes, ObjectNode api) {
        FilterNames filters = new FilterNames(
                api.findParents("in").stream().map(each -> each.get("name").asText()));
        Map<Route, RouteParameters> all = new HashMap<>();
        for (Route route : routes.all()) {
            Set<String> names = namesOf(api, OpenApi.operation(api, route));
            all.put(route, new RouteParameters(names, CsvAnswer.of(api, route), filters));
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
            Set<String> unknown = new LinkedHashSet<>(call.query().keySet());
            call.body().fieldNames().forEachRemaining(unknown::add);
            unknown.removeIf(name -> isKnown(call, name));
            if (!unknown.isEmpty()) {
                ignoreOrReject(call, unknown);
            }
        }
        boolean isCsv = csv != null && "csv".equals(call.word("format", "json", "csv"));
        return isCsv ? answer -> csv.write(answer, call) : UnaryOperator.identity();
    }

    private boolean isKnown(Call call, String name) {
        if (names.contains(name) || "api_key".equals(name)) {
            return true;
        }
        String usual = OTHER_NAMES.get(name);
        if (names.contains(usual) && call.param(usual) != null && call.param(name) != null) {
            throw ApiException.badValue(name, name + " is an alias of " + usual + ": give one of them");
        }
        return names.contains(usual);
    }

    private void ignoreOrReject(Call call, Set<String> unknown) {
        for (String name : unknown) {
            if (!call.route().isLenient() || filters.resemble(name)) {
                throw new ApiException(
                        400,
                        "UNKNOWN_FIELD",
                        "there is no parameter " + ApiException.quote(name) + "; this request takes "
                                + (names.isEmpty() ? "none" : String.join(", ", names)),
                        name);
            }
        }
        // Code that several routes share must not act on them.
        call.query().keySet().removeAll(unknown);
        call.body().remove(unknown);
        String warning = unknown.stream()
                .limit(MAX_WARNED_NAMES)
                .map(name -> name.length() > MAX_WARNED_CHARS ? name.substring(0, MAX_WARNED_CHARS) + "..." : name)
                .map(name -> URLEncoder.encode(name, StandardCharsets.UTF_8))
                .collect(Collectors.joining(
                        ", ", "ignored parameters: ", unknown.size() > MAX_WARNED_NAMES ? ", ..." : ""));
        call.setHeader("Tally-Warning", warning);
    }
}
