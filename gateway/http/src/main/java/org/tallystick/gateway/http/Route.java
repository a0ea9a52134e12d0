package org.tallystick.gateway.http;

import java.util.ArrayList;
import java.util.List;

/** A method and a path, who may call them, which shards answer, and how. */
public final class Route {
    /** Answers a request, on a thread of the server. */
    @FunctionalInterface
    public interface Action {
        /**
         * {@return what jackson can write, bytes of JSON, {@link PlainText}, a {@code CompletionStage} of these, or {@link Call#ANSWERED}}
         *
         * @throws ApiException to refuse the request
         */
        Object answer(Call call) throws Exception;
    }

    private final String method;
    private final String path;
    private final String[] segments;

    /** For each segment the name of its parameter, or an empty text. */
    private final List<String> parameters = new ArrayList<>();

    private final List<RouteRole> roles;
    private final Scope scope;
    private final Action action;
    private String csvRows;
    private boolean isJsonOnly;
    private boolean isLocal;
    private boolean isCancel;
    private boolean isOnce;
    private boolean isRead;

    Route(String method, String path, List<RouteRole> roles, Scope scope, Action action) {
        this.method = method;
        this.path = path;
        this.segments = path.split("/");
        for (String segment : segments) {
            parameters.add(segment.startsWith("{") ? segment.substring(1, segment.length() - 1) : "");
        }
        this.roles = roles;
        // An instrument or an order's id names its shard, so a route's variants with and without one can share a line.
        this.scope = indexOf("assetID") >= 0 || indexOf("orderID") >= 0 ? Scope.ONE : scope;
        this.action = action;
    }

    /** Offers the array in a field of the response as CSV. */
    public Route csv(String field) {
        csvRows = field;
        return this;
    }

    /** Offers the whole response as CSV. */
    public Route csv() {
        return csv("");
    }

    /** States that a list has no CSV. A gateway does not start with a list that states neither. */
    public Route jsonOnly() {
        if (scope == Scope.HOLDINGS || scope == Scope.HISTORY) {
            throw new IllegalStateException(path + " is paged across shards: name its rows with csv()");
        }
        isJsonOnly = true;
        return this;
    }

    public Scope scope() {
        return scope;
    }

    /** {@return the field with the rows of its CSV; empty for the whole response, and null without CSV} */
    public String csvRows() {
        return csvRows;
    }

    boolean isJsonOnly() {
        return isJsonOnly;
    }

    /** Answers without catching up with the exchange first. */
    public Route local() {
        isLocal = true;
        return this;
    }

    /** Passes whatever the caller's limit says. */
    public Route cancels() {
        isCancel = true;
        return this;
    }

    /** Has an effect and no request key of its own, so the door refuses the replay of a signed request. */
    public Route once() {
        isOnce = true;
        return this;
    }

    /** Changes nothing, although one of its roles is that of commands. */
    public Route reads() {
        isRead = true;
        return this;
    }

    public boolean isOnce() {
        return isOnce;
    }

    public boolean isLocal() {
        return isLocal;
    }

    public boolean isCancel() {
        return isCancel;
    }

    /** {@return whether it sends a command to the exchange} */
    public boolean isCommand() {
        return !isRead && roles.stream().anyMatch(role -> role != RouteRole.PUBLIC && role != RouteRole.VIEW);
    }

    public String method() {
        return method;
    }

    public String path() {
        return path;
    }

    /** {@return the roles of which any one allows it} */
    public List<RouteRole> roles() {
        return roles;
    }

    public boolean isPublic() {
        return roles.contains(RouteRole.PUBLIC);
    }

    /** {@return the same route with another action} */
    Route with(Action other) {
        Route route = new Route(method, path, roles, scope, other);
        route.csvRows = csvRows;
        route.isJsonOnly = isJsonOnly;
        route.isLocal = isLocal;
        route.isCancel = isCancel;
        route.isOnce = isOnce;
        route.isRead = isRead;
        return route;
    }

    public Action action() {
        return action;
    }

    int indexOf(String parameter) {
        return parameters.indexOf(parameter);
    }

    /** {@return how many segments fit by their letters; negative where the path is another} */
    int fit(String[] asked) {
        if (asked.length != segments.length) {
            return -1;
        }
        int letters = 0;
        for (int i = segments.length - 1; i >= 0; i--) {
            if (!segments[i].startsWith("{")) {
                if (!segments[i].equals(asked[i])) {
                    return -1;
                }
                letters++;
            }
        }
        return letters;
    }
}
