package org.tallystick.connector;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpHeaders;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.tallystick.codecs.DecimalText;
import org.tallystick.codecs.types.RejectReason;

/** Blocking calls of the HTTP API, from any thread. They stay with one gateway until it fails, then go to the next. */
final class GatewayCalls {
    static final ObjectMapper JSON = new ObjectMapper();

    private static final int MAX_ANSWER_BYTES = 32 << 20;
    private static final String HISTORY = "Tally-History";
    private static final long LONGEST_PAUSE_S = 600;

    /** The statuses by which a gateway judges a request. Any other, 401 included, leaves its outcome open. */
    private static final Set<Integer> VERDICTS = Set.of(400, 403, 404, 409);

    /** A body, and where its next page begins, or null. */
    record Reply(JsonNode json, String next) {}

    private final List<URI> gateways;
    private final HttpCredentials credentials;
    private final AtomicInteger turn = new AtomicInteger();

    /** Gateways refuse the calls once the exchange has lost events after this time; -1 before the first answer. */
    private final AtomicLong historyMs = new AtomicLong(-1);

    // The callers have threads of their own, so the client needs no pool.
    private final HttpClient client = HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .executor(Runnable::run)
            .build();

    GatewayCalls(List<URI> gateways, HttpCredentials credentials) {
        if (gateways.isEmpty()
                || !gateways.stream().allMatch(each -> each.toString().matches("https?://[^/?#@]+/?"))) {
            throw new IllegalArgumentException(
                    "gateways " + gateways + ": expected addresses like http://127.0.0.1:8080");
        }
        this.gateways = List.copyOf(gateways);
        this.credentials = credentials;
    }

    void use(int index) {
        turn.set(index);
    }

    /** A GET, or with a body a POST, below {@code /api/v1}. An interrupt ends it. */
    Reply call(String path, JsonNode body) throws IOException, InterruptedException {
        int myTurn = turn.get();
        URI gateway = gateways.get(Math.floorMod(myTurn, gateways.size()));
        try {
            return send(gateway, "/api/v1" + path, body);
        } catch (IOException e) {
            turn.compareAndSet(myTurn, myTurn + 1);
            throw new IOException(
                    gateway + ": "
                            + (e instanceof ConnectException
                                    ? "no connection; is a gateway running there?"
                                    : e.getMessage()),
                    e);
        } catch (InterruptedException e) {
            turn.compareAndSet(myTurn, myTurn + 1);
            throw e;
        }
    }

    private Reply send(URI gateway, String target, JsonNode body) throws IOException, InterruptedException {
        String method = body == null ? "GET" : "POST";
        byte[] bytes = body == null ? new byte[0] : JSON.writeValueAsBytes(body);
        HttpRequest.Builder request = HttpRequest.newBuilder(gateway.resolve(target));
        if (body != null) {
            request.POST(HttpRequest.BodyPublishers.ofByteArray(bytes)).header("Content-Type", "application/json");
        }
        credentials.headers(method, target, bytes).forEach(request::header);
        if (historyMs.get() >= 0) {
            request.header(HISTORY, Long.toString(historyMs.get()));
        }
        ByteArrayOutputStream answer = new ByteArrayOutputStream();
        HttpResponse<Void> response =
                client.send(request.build(), HttpResponse.BodyHandlers.ofByteArrayConsumer(part -> {
                    part.ifPresent(answer::writeBytes);
                    if (answer.size() > MAX_ANSWER_BYTES) {
                        throw new IllegalStateException("the answer is longer than " + MAX_ANSWER_BYTES + " bytes");
                    }
                }));
        if (response.statusCode() == 429) {
            long seconds = DecimalText.parse(
                    response.headers().firstValue("Retry-After").orElse(""), 0);
            throw new PolledExchange.Throttled(
                    Duration.ofSeconds(seconds < 0 ? 1 : Math.min(seconds, LONGEST_PAUSE_S)));
        }
        JsonNode json = judge(response.statusCode(), answer.toByteArray());
        if (historyMs.get() < 0) {
            historyMs.compareAndSet(-1, historyOf(response.headers()));
        }
        return new Reply(json, response.headers().firstValue("Tally-Next").orElse(null));
    }

    /** The time of the answer counts, too: gateways with folders of their own have noticed an old loss at different times. */
    private static long historyOf(HttpHeaders headers) {
        long named = Math.max(0, DecimalText.parse(headers.firstValue(HISTORY).orElse(""), 0));
        try {
            String date = headers.firstValue("Date").orElse("");
            return Math.max(
                    named,
                    DateTimeFormatter.RFC_1123_DATE_TIME
                            .parse(date, Instant::from)
                            .toEpochMilli());
        } catch (DateTimeParseException e) {
            return named;
        }
    }

    private static JsonNode judge(int status, byte[] answer) throws IOException {
        JsonNode json;
        try {
            json = JSON.readTree(answer);
        } catch (IOException e) {
            throw new IOException("HTTP " + status + " without JSON", e);
        }
        if (status / 100 == 2 && json.isContainerNode()) {
            return json;
        }
        String code = json.path("code").asText();
        String message = json.path("message").asText();
        if (code.equals("EMPTY_BOOK") && json.has("order")) {
            // The exchange has accepted this market order, and cancelled it.
            return json.get("order");
        }
        if (code.equals("OTHER_HISTORY")) {
            throw new PolledExchange.OtherHistory(message + ". Connect again, with a new venue and connector");
        }
        if (!VERDICTS.contains(status) || code.isEmpty()) {
            throw new IOException("HTTP " + status + " " + code + ": " + message);
        }
        RejectReason other = status == 403 ? RejectReason.NOT_AUTHORIZED : RejectReason.BAD_VALUE;
        throw new PolledExchange.Refusal(named(code, RejectReason.values(), other), message);
    }

    /** A newer gateway may know more reasons. */
    static <T extends Enum<T>> T named(String name, T[] values, T other) {
        return Arrays.stream(values)
                .filter(value -> value.name().equals(name))
                .findFirst()
                .orElse(other);
    }
}
