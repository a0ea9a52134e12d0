package org.tallystick.gateway.http;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;
import org.tallystick.codecs.DecimalText;

/** One request, with its whole body; or one part of a batch or of a socket, which its route answers in the same way. */
public final class Call {
    /** What an action returns that completes the {@link #callback} itself, as by an upgrade to WebSocket. */
    public static final Object ANSWERED = new Object();

    /** With this header set to true, the orders in the answer have their queue positions. */
    public static final String QUEUE_HEADER = "Tally-Queue";

    /** With this parameter set to true, a list may lack rows. */
    public static final String PARTIAL = "partial";

    private final Request request;
    private final Response response;
    private final Callback callback;
    private final Route route;
    private final UnaryOperator<String> path;
    private final Executor executor;
    private final byte[] bytes;
    private final Map<String, String> query = new LinkedHashMap<>();
    /** What is found out once for this request and all its copies, by name. */
    private final Map<String, Object> findings;

    private final CompletableFuture<Void> settled = new CompletableFuture<>();

    private ObjectNode body;
    private Caller caller;
    private String partId;

    /** The headers of a call from this process, and of its answer. Null for a call over HTTP. */
    private UnaryOperator<String> localHeaders;

    private ObjectNode localAnswerHeaders;
    private volatile boolean isRepeated;

    Call(Request request, Response response, Callback callback, Route route, String[] segments, byte[] bytes) {
        this.request = request;
        this.response = response;
        this.callback = callback;
        this.route = route;
        this.path = pathOf(route, segments);
        this.executor = request.getContext();
        this.bytes = bytes;
        this.findings = new ConcurrentHashMap<>();
        for (String pair :
                Objects.requireNonNullElse(request.getHttpURI().getQuery(), "").split("&")) {
            String[] parts = pair.split("=", 2);
            String name = decode(parts[0]);
            // A name such as _ is there only to get past a cache.
            if (!name.isEmpty()
                    && name.charAt(0) != '_'
                    && query.put(name, parts.length == 2 ? decode(parts[1]) : "") != null) {
                throw ApiException.badValue(name, "the query has " + ApiException.quote(name) + " twice");
            }
        }
    }

    /** A call from this process, which is answered in the caller's thread. */
    Call(Route route, String[] segments, ObjectNode body, UnaryOperator<String> headers, ObjectNode answerHeaders) {
        this.request = null;
        this.response = null;
        this.callback = null;
        this.route = route;
        this.path = pathOf(route, segments);
        this.executor = Runnable::run;
        this.bytes = new byte[0];
        this.body = body;
        this.findings = new ConcurrentHashMap<>();
        this.localHeaders = headers;
        this.localAnswerHeaders = answerHeaders;
    }

    private static UnaryOperator<String> pathOf(Route route, String... segments) {
        return name -> {
            int index = route.indexOf(name);
            return index < 0 ? null : decode(segments[index].replace("+", "%2B"));
        };
    }

    private Call(Call whole, Route route, Map<String, String> path, ObjectNode body, Response response) {
        this.request = null;
        this.response = response;
        this.callback = null;
        this.route = route;
        this.path = path::get;
        this.executor = whole.executor;
        this.bytes = new byte[0];
        this.body = body;
        this.caller = whole.caller;
        this.findings = new ConcurrentHashMap<>();
    }

    private Call(Call original, Route route) {
        this.request = original.request;
        this.response = original.response == null ? null : new OwnHeaders(original.response);
        this.callback = null;
        this.route = route;
        this.path = original.path;
        this.executor = original.executor;
        this.bytes = original.bytes;
        this.body = original.body().deepCopy();
        this.partId = original.partId;
        this.findings = original.findings;
        query.putAll(original.query);
    }

    private static final class OwnHeaders extends Response.Wrapper {
        private final HttpFields.Mutable headers = HttpFields.build();

        OwnHeaders(Response response) {
            super(response.getRequest(), response);
        }

        @Override
        public HttpFields.Mutable getHeaders() {
            return headers;
        }
    }

    /** {@return the same request for the route of one shard} It has no caller yet, and keeps the headers of its answer. */
    public Call copy(Route ofShard) {
        return new Call(this, ofShard);
    }

    /** {@return whether a limit lets it pass} The limit is asked once for the request and all its copies. */
    public boolean charge(String limit, BooleanSupplier take) {
        return shared(limit, Boolean.class, take::getAsBoolean);
    }

    /** {@return what the first of this request's copies has found} Null is not kept. */
    public <T> T shared(String name, Class<T> type, Supplier<T> finding) {
        return type.cast(findings.computeIfAbsent(name, same -> finding.get()));
    }

    /**
     * {@return a part of this request, by the same caller} It has no headers and no query.
     *
     * @param id tells it from all other parts of all requests, but not from its repetition; may be null
     */
    public Call part(Route route, Map<String, String> path, ObjectNode body, String id) {
        Call part = new Call(this, route, path, body, response);
        part.partId = id;
        return part;
    }

    /** {@return what makes parts after this request has ended, as for a socket; they have no response} */
    public Call detached() {
        return new Call(this, route, Map.of(), ApiJson.object(), null);
    }

    public boolean isPart() {
        return request == null && localHeaders == null;
    }

    /** {@return the id that a part got from its batch, or null} */
    public String partId() {
        return partId;
    }

    /** Notes that the exchange knew the request, and did nothing. */
    public synchronized void markRepeated() {
        isRepeated = true;
        if (!isPart()) {
            setHeader("Tally-Repeated", true);
        }
    }

    public boolean isRepeated() {
        return isRepeated;
    }

    /** {@return what completes once the request can change no order any more} Its answer may still wait for the history. */
    public CompletableFuture<Void> settled() {
        return settled;
    }

    /** {@return the server's threads} */
    public Executor executor() {
        return executor;
    }

    /** {@return a parameter of the path; null where the route has none of this name} */
    public String path(String name) {
        return path.apply(name);
    }

    /** {@return a parameter of the query, or else of the body; null where there is none} */
    public String param(String name) {
        if (query.containsKey(name)) {
            return query.get(name);
        }
        JsonNode value = body().get(name);
        return value == null || value.isNull() ? null : ApiText.of(value);
    }

    /** {@return a parameter that is a whole number in a range} */
    public long number(String name, long least, long most, long otherwise) {
        String text = param(name);
        return text == null ? otherwise : wholeNumber(name, text, least, most);
    }

    /** {@return a parameter that is a time, in nanoseconds since 1970} */
    public long timeNs(String name, long otherwise) {
        String text = param(name);
        return text == null ? otherwise : ApiText.timeNs(name, text);
    }

    /** {@return a parameter that is true or false} */
    public boolean flag(String name, boolean otherwise) {
        return param(name) == null ? otherwise : Boolean.parseBoolean(word(name, "true", "false"));
    }

    /** {@return whether the request asks for CSV} */
    public boolean wantsCsv() {
        return "csv".equalsIgnoreCase(param("format"));
    }

    /** {@return whether the request accepts a list that lacks rows} */
    public boolean acceptsPart() {
        return flag(PARTIAL, false);
    }

    /** {@return the parameter {@code limit} of a list} CSV cannot say that rows follow, so by default it has the most. */
    public int rows(int usual, int most) {
        return (int) number("limit", 1, most, wantsCsv() ? most : usual);
    }

    /** Rejects a list that has a next page and cannot say so in its body, unless the request expects pages. */
    public void requirePaging() {
        if (param("limit") == null && !acceptsPart()) {
            throw new ApiException(
                    400,
                    "TOO_MANY_ROWS",
                    "the list needs more than one response: select fewer rows, or add partial=true and follow Tally-Next");
        }
    }

    /** {@return a parameter that is one of some words, in either case; null where there is none} */
    public String word(String name, String... words) {
        String text = param(name);
        return text == null
                ? null
                : Stream.of(words)
                        .filter(text::equalsIgnoreCase)
                        .findFirst()
                        .orElseThrow(() -> ApiException.badValue(
                                name,
                                name + " must be " + String.join(" or ", words) + ", not " + ApiException.quote(text)));
    }

    /** {@return the text of a field as a whole number in a range} */
    public static long wholeNumber(String field, String text, long least, long most) {
        long value = ApiText.units(text, 0);
        if (!DecimalText.isNumber(value) || value < least || value > most) {
            throw ApiException.badValue(
                    field,
                    field + " must be a whole number from " + least + " to " + most + ", not "
                            + ApiException.quote(text));
        }
        return value;
    }

    public Map<String, String> query() {
        return query;
    }

    public ObjectNode body() {
        if (body == null) {
            body = ApiJson.parse(bytes);
        }
        return body;
    }

    public byte[] bytes() {
        return bytes;
    }

    public String header(String name) {
        return isPart()
                ? null
                : request == null
                        ? localHeaders.apply(name)
                        : request.getHeaders().get(name);
    }

    /** Sets a header of the answer. */
    public void setHeader(String name, Object value) {
        if (localAnswerHeaders == null) {
            response.getHeaders().put(name, value.toString());
        } else {
            localAnswerHeaders.put(name, value.toString());
        }
    }

    /** {@return who asks; null where a public route is called without a credential} */
    public Caller caller() {
        return caller;
    }

    public void admit(Caller who) {
        caller = who;
    }

    public Route route() {
        return route;
    }

    public Request request() {
        return request;
    }

    public Response response() {
        return response;
    }

    public Callback callback() {
        return callback;
    }

    private static String decode(String text) {
        try {
            return URLDecoder.decode(text, StandardCharsets.UTF_8);
        } catch (IllegalArgumentException e) {
            throw new ApiException(400, "BAD_REQUEST", ApiException.quote(text) + " has a % without two hex digits");
        }
    }
}
