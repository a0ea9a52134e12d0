package org.tallystick.testing;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpHeaders;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.Base64;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.tallystick.client.access.ClientKey;

/** A user of one gateway, for tests. Paths lie below {@code /api/v1}; bodies may have {@code '} for {@code "}. */
public record WebClient(URI address, Map<String, String> headers) {
    public static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    private static final String PREFIX = "/api/v1";
    private static final ObjectMapper JSON = new ObjectMapper()
            .enable(JsonParser.Feature.STRICT_DUPLICATE_DETECTION)
            .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS, DeserializationFeature.FAIL_ON_TRAILING_TOKENS);

    /** What a gateway said. */
    public record Answer(int status, JsonNode json, HttpHeaders headers) {
        public JsonNode ok() {
            assertEquals(200, status, json::toString);
            return json;
        }

        /** {@return values of a good answer, by paths such as {@code fills/0/qty}, with blanks between them} */
        public String text(String... paths) {
            return Stream.of(paths).map(path -> ok().at("/" + path).asText()).collect(Collectors.joining(" "));
        }

        /** {@return status, code and field} */
        public String error() {
            return (status + " " + json.path("code").asText() + " "
                            + json.path("field").asText(""))
                    .strip();
        }

        public String header(String name) {
            return headers.firstValue(name).orElse(null);
        }
    }

    public WebClient(URI address) {
        this(address, Map.of());
    }

    public WebClient at(URI other) {
        return new WebClient(other, headers);
    }

    public WebClient with(String name, String value) {
        Map<String, String> more = new HashMap<>(headers);
        more.put(name, value);
        return new WebClient(address, more);
    }

    public WebClient bearing(String token) {
        return with("Authorization", "Bearer " + token);
    }

    /** {@return a client with the headers that sign one request} */
    public WebClient signing(ClientKey key, long timeMs, String method, String path, String body) {
        String text = timeMs + "\n" + method + "\n" + PREFIX + path + "\n" + sha256(body.replace('\'', '"'));
        return with("Tally-Key", key.publicKey().hex())
                .with("Tally-Timestamp", Long.toString(timeMs))
                .with(
                        "Tally-Signature",
                        Base64.getEncoder().encodeToString(key.sign(text.getBytes(StandardCharsets.UTF_8))));
    }

    /** Asks until the answer is the wanted one. */
    public Answer await(String path, Predicate<Answer> isWanted) {
        return Polling.until(() -> get(path), isWanted);
    }

    public Answer get(String path) {
        return send("GET", path, "").join();
    }

    public Answer post(String path, String body) {
        return send("POST", path, body).join();
    }

    /** {@return the answer to a request without a body, which need not be JSON} */
    public HttpResponse<String> text(String method, String path) {
        return exchange(method, path, "").join();
    }

    private CompletableFuture<HttpResponse<String>> exchange(String method, String path, String body) {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(address + PREFIX + path))
                .timeout(Duration.ofMinutes(2))
                .method(method, HttpRequest.BodyPublishers.ofString(body.replace('\'', '"')));
        headers.forEach(request::header);
        return HTTP.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString());
    }

    public CompletableFuture<Answer> send(String method, String path, String body) {
        return exchange(method, path, body).thenApply(response -> {
            try {
                return new Answer(response.statusCode(), JSON.readTree(response.body()), response.headers());
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }

    private static String sha256(String text) {
        try {
            return HexFormat.of()
                    .formatHex(MessageDigest.getInstance("SHA-256").digest(text.getBytes(StandardCharsets.UTF_8)));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }
}
