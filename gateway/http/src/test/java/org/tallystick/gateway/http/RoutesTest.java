package org.tallystick.gateway.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.tallystick.gateway.entry.OrderRequests;

class RoutesTest {
    @Test
    void shouldNotStartWithAnIncompleteDeclaration() {
        assertEquals("/api/v1/fills is a list: declare it with csv() or jsonOnly()", failure("/fills", Route::local));
        assertEquals("/api/v1/fills has no array 'fils' for its CSV", failure("/fills", route -> route.csv("fils")));
        assertEquals("no file in openapi/ describes GET /api/v1/new", failure("/new", Route::jsonOnly));
    }

    private static String failure(String path, Consumer<Route> declaration) {
        Routes routes = new Routes();
        declaration.accept(routes.get(path, RouteRole.VIEW, Scope.ONE, call -> null));
        return assertThrows(
                        IllegalStateException.class, () -> RouteParameters.byRoute(routes, OpenApi.document(routes)))
                .getMessage();
    }

    @Test
    void shouldDeriveTheScopeOfACommandFromTheDictionary() {
        Routes routes = new Routes();
        new OrderRequests(null, null, null, null).addTo(routes);

        assertEquals(Scope.ALL, routes.named("POST", "/admin/limit").scope());
        assertEquals(Scope.ONE, routes.named("POST", "/admin/deposit").scope());
        assertEquals(
                Scope.ONE, routes.named("POST", "/assets/{assetID}/admin/phase").scope());
        assertEquals(Scope.NEW_CURRENCY, routes.named("POST", "/admin/currency").scope());
    }
}
