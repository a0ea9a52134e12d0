package org.tallystick.gateway.http;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.http.HttpStatus;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.server.handler.ErrorHandler;
import org.eclipse.jetty.util.Callback;
import org.tallystick.gateway.common.GuardedLog;

/** Takes each request through the door to its route, and writes the answer or the error. */
public final class Dispatcher extends Handler.Abstract {
    private final Routes routes;
    private final Entrance entrance;
    private final Consumer<String> log;
    private final PageFiles files = new PageFiles();
    private final Map<Route, RouteParameters> parameters;

    public Dispatcher(Routes routes, Entrance entrance, Consumer<String> log) {
        this(routes, entrance, log, UnaryOperator.identity());
    }

    /** The same for routes whose description differs from that of the resources. */
    public Dispatcher(Routes routes, Entrance entrance, Consumer<String> log, UnaryOperator<ObjectNode> description) {
        this.parameters = RouteParameters.byRoute(routes, description.apply(OpenApi.document(routes)));
        this.routes = routes;
        this.entrance = entrance;
        this.log = new GuardedLog(log);
    }

    @Override
    public boolean handle(Request request, Response response, Callback callback) {
        // The body is read before any refusal, so that the connection stays good for the next request.
        BodyReader.read(request)
                .whenComplete((body, failure) -> entrance.checkSite(request, response))
                .thenCompose(body -> dispatch(request, response, callback, body))
                .thenAccept(answer -> send(response, callback, 200, answer))
                .exceptionally(failure -> {
                    ApiException error = ApiException.of(
                            failure,
                            trace -> log.accept(request.getMethod() + " "
                                    + request.getHttpURI().getPath() + " from " + Request.getRemoteAddr(request)
                                    + " failed: " + trace));
                    send(response, callback, error.status(), error.body());
                    return null;
                });
        return true;
    }

    /** Gives the refusals of the server itself, as of a request that is no HTTP, the form of all errors. */
    public static boolean handleError(Request request, Response response, Callback callback) {
        int status = response.getStatus();
        String words = HttpStatus.getMessage(status);
        Object detail = status < 500 ? request.getAttribute(ErrorHandler.ERROR_MESSAGE) : null;
        String code = status == 503 ? "UNAVAILABLE" : status == 500 ? "INTERNAL_ERROR" : "BAD_REQUEST";
        send(response, callback, status, new ApiException(status, code, Objects.toString(detail, words)).body());
        return true;
    }

    /** {@return what answers every request with 503} */
    public static Request.Handler unavailable(String why) {
        return (request, response, callback) -> {
            BodyReader.read(request)
                    .whenComplete((body, failure) -> send(
                            response,
                            callback,
                            503,
                            ApiException.unavailable(why).body()));
            return true;
        };
    }

    private CompletionStage<Object> dispatch(Request request, Response response, Callback callback, byte[] body) {
        String path = Objects.requireNonNullElse(request.getHttpURI().getPath(), "/");
        String method = request.getMethod().equals("HEAD") ? "GET" : request.getMethod();
        String[] segments = path.split("/");
        List<Route> found = routes.at(segments);
        for (Route route : found) {
            if (route.method().equals(method)) {
                Call call = new Call(request, response, callback, route, segments, body);
                CompletableFuture<Caller> caller = entrance.admit(call);
                // The thread that ends a wait has other work than to run an action.
                return caller.thenComposeAsync(
                        who -> answer(call, who), caller.isDone() ? Runnable::run : request.getContext());
            }
        }
        PageFiles.Resource file = files.find(path);
        if (found.isEmpty() && file == null) {
            throw new ApiException(
                    404,
                    "NOT_FOUND",
                    "there is no " + ApiException.quote(path) + "; " + Routes.PREFIX + "/openapi.json lists all paths");
        }
        String allowed =
                file != null ? "GET" : found.stream().map(Route::method).collect(Collectors.joining(", "));
        response.getHeaders().put(HttpHeader.ALLOW, allowed);
        if (method.equals("OPTIONS")) {
            response.setStatus(204);
            callback.succeeded();
        } else if (file != null && method.equals("GET")) {
            file.send(request, response, callback);
        } else {
            throw new ApiException(
                    405, "METHOD_NOT_ALLOWED", "this path takes " + allowed + ", not " + ApiException.quote(method));
        }
        return CompletableFuture.completedFuture(Call.ANSWERED);
    }

    private CompletionStage<Object> answer(Call call, Caller caller) {
        call.admit(caller);
        try {
            UnaryOperator<Object> format = parameters.get(call.route()).check(call);
            Object answer = call.route().action().answer(call);
            return answer instanceof CompletionStage<?> later
                    ? later.thenApply(format)
                    : CompletableFuture.completedFuture(format.apply(answer));
        } catch (Exception e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    private static void send(Response response, Callback callback, int status, Object answer) {
        if (answer == Call.ANSWERED) {
            return;
        }
        byte[] bytes = answer instanceof PlainText plain
                ? plain.text().getBytes(StandardCharsets.UTF_8)
                : answer instanceof byte[] json ? json : ApiJson.bytes(answer);
        response.setStatus(status);
        HttpFields.Mutable headers = response.getHeaders()
                .put(
                        HttpHeader.CONTENT_TYPE,
                        answer instanceof PlainText plain ? plain.mediaType() + "; charset=utf-8" : "application/json")
                .put(HttpHeader.CACHE_CONTROL, "no-store");
        switch (status) {
            case 401 -> headers.put(HttpHeader.WWW_AUTHENTICATE, "Bearer");
            case 408, 413 -> headers.put(HttpHeader.CONNECTION, "close");
            case 429, 503 -> headers.put(HttpHeader.RETRY_AFTER, "1");
            default -> {}
        }
        response.write(true, ByteBuffer.wrap(bytes), callback);
    }
}
