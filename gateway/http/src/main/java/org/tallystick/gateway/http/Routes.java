package org.tallystick.gateway.http;

import java.util.ArrayList;
import java.util.List;

/** The table of routes. Paths lie below {@link #PREFIX}; a word wins over a <code>{parameter}</code>. */
public final class Routes {
    public static final String PREFIX = "/api/v1";

    private final List<Route> all = new ArrayList<>();

    public Route get(String path, RouteRole access, Scope scope, Route.Action action) {
        return add("GET", path, access, scope, action);
    }

    public Route post(String path, RouteRole access, Scope scope, Route.Action action) {
        return add("POST", path, access, scope, action);
    }

    /** Adds a route that any one of several roles allows. */
    public Route post(String path, List<RouteRole> roles, Scope scope, Route.Action action) {
        return add(new Route("POST", PREFIX + path, roles, scope, action));
    }

    /** Adds a route that any one of several roles allows. */
    public Route get(String path, List<RouteRole> roles, Scope scope, Route.Action action) {
        return add(new Route("GET", PREFIX + path, roles, scope, action));
    }

    public Route add(String method, String path, RouteRole access, Scope scope, Route.Action action) {
        return add(new Route(method, PREFIX + path, List.of(access), scope, action));
    }

    /** Adds the route of another table, with another action. */
    public Route addLike(Route route, Route.Action action) {
        return add(route.with(action));
    }

    private Route add(Route route) {
        all.add(route);
        return route;
    }

    /** {@return the route that was added with this method and path} */
    public Route named(String method, String path) {
        return all.stream()
                .filter(route -> route.method().equals(method) && route.path().equals(PREFIX + path))
                .findFirst()
                .orElseThrow();
    }

    public List<Route> all() {
        return List.copyOf(all);
    }

    /** {@return the routes of the path that fits best, one for each method} */
    public List<Route> at(String[] segments) {
        List<Route> found = new ArrayList<>(2);
        int best = 0;
        for (Route route : all) {
            int fit = route.fit(segments);
            if (fit > best) {
                best = fit;
                found.clear();
            }
            if (fit == best) {
                found.add(route);
            }
        }
        return found;
    }
}
