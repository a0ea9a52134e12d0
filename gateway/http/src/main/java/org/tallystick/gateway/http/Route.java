package org.tallystick.gateway.http;

import java.util.Arrays;
import java.util.List;

/** A method and a path, who may call them, and what answers. */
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
    private final List<RouteRole> roles;
    private final Action action;
    private boolean isLocal;
    private boolean isCancel;
    private boolean isOnce;
    private boolean isRead;

    Route(String method, String path, List<RouteRole> roles, Action action) {
        this.method = method;
        this.path = path;
        this.segments = path.split("/");
        this.roles = roles;
        this.action = action;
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
        Route route = new Route(method, path, roles, other);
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
        return Arrays.asList(segments).indexOf("{" + parameter + "}");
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
