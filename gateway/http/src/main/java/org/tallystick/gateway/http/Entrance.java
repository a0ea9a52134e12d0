package org.tallystick.gateway.http;

import java.util.concurrent.CompletableFuture;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;

/** Decides who gets in. It refuses with an {@link ApiException}. */
public interface Entrance {
    /** Checks where any request comes from, and sets the headers that every answer has. */
    void checkSite(Request request, Response response);

    /** {@return the caller, or null for nobody, as soon as the route may answer} */
    CompletableFuture<Caller> admit(Call call);
}
