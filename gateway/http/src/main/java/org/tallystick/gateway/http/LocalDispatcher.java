package org.tallystick.gateway.http;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** Takes one caller's requests to their routes in the caller's thread, without HTTP. */
public final class LocalDispatcher {
    /** The status of a request that only a web server can serve. */
    public static final int NEEDS_SERVER = 421;

    private static final int KEPT_TARGETS = 4096;

    private final Routes routes;
    private final Caller caller;
    private final Consumer<String> log;
    private final Map<String, Target> targets = new HashMap<>();
    private Map<Route, RouteParameters> parameters;

    /** The path lies below {@link Routes#PREFIX}. {@code fields} is the body, or the query of a GET. The id may be null. */
    public record Question(String method, String path, String requestId, ObjectNode fields) {}

    /** What HTTP would have brought. */
    public record Answer(int status, ObjectNode headers, JsonNode body) {}

    private record Target(Route route, String[] segments) {}

    public LocalDispatcher(Routes routes, Caller caller, Consumer<String> log) {
        this.routes = routes;
        this.caller = caller;
        this.log = log;
    }

    /** {@return the route of a request, or null} */
    public Route routeOf(Question question) {
        return targetOf(question).route;
    }

    private Target targetOf(Question question) {
        if (targets.size() == KEPT_TARGETS) {
            targets.clear();
        }
        return targets.computeIfAbsent(question.method.concat(question.path), key -> {
            String[] segments = Routes.PREFIX.concat(question.path).split("/");
            return new Target(
                    routes.at(segments).stream()
                            .filter(route -> route.method().equals(question.method))
                            .findFirst()
                            .orElse(null),
                    segments);
        });
    }

    /** {@return the answer, which may be an error} */
    @SuppressWarnings("PMD.AvoidCatchingGenericException") // An action may throw any exception.
    public Answer answer(Question question) {
        ObjectNode headers = ApiJson.object();
        Target target = targetOf(question);
        if (target.route == null || question.fields.has("format") || question.path.indexOf('?') >= 0) {
            return new Answer(NEEDS_SERVER, headers, ApiJson.object());
        }
        try {
            caller.requireRoleFor(target.route);
            Call call = new Call(
                    target.route,
                    target.segments,
                    question.fields,
                    name -> switch (name) {
                        case "Idempotency-Key" -> question.requestId;
                        case Call.QUEUE_HEADER -> "true";
                        default -> null;
                    },
                    headers);
            call.admit(caller);
            check(call);
            Object answer = target.route.action().answer(call);
            return new Answer(200, headers, treeOf(answer instanceof CompletableFuture<?> done ? done.join() : answer));
        } catch (Exception e) {
            ApiException error = ApiException.of(e, log);
            return new Answer(error.status(), headers, error.body());
        }
    }

    /** Reading the API's description takes a while, and a command checks its fields itself. */
    private void check(Call call) {
        if (!call.body().isEmpty() && !call.route().isCommand()) {
            if (parameters == null) {
                parameters = RouteParameters.byRoute(routes, OpenApi.document(routes));
            }
            parameters.get(call.route()).check(call);
        }
    }

    private static JsonNode treeOf(Object answer) {
        return answer instanceof JsonNode tree ? tree : ApiJson.MAPPER.valueToTree(answer);
    }
}
