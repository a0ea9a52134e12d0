package org.tallystick.connector;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Map;
import org.tallystick.base.Sha256;
import org.tallystick.client.access.ClientKey;

/** Proves who sends a request to the HTTP API. */
@FunctionalInterface
public interface HttpCredentials {
    /** The headers for one request; {@code target} is its path with its query. */
    Map<String, String> headers(String method, String target, byte[] body);

    /** An API token of the gateways. */
    static HttpCredentials token(String token) {
        if (!token.strip().matches("[!-~]+")) {
            throw new IllegalArgumentException("the API token is empty, or is not printable ASCII");
        }
        return (method, target, body) -> Map.of("Authorization", "Bearer " + token.strip());
    }

    /** Signs each request with a registered key. The clock must be within five seconds of the gateway's. */
    static HttpCredentials key(ClientKey key) {
        Base64.Encoder base64 = Base64.getEncoder();
        return (method, target, body) -> {
            String time = Long.toString(System.currentTimeMillis());
            byte[] text =
                    String.join("\n", time, method, target, Sha256.of(body, 0)).getBytes(StandardCharsets.UTF_8);
            return Map.of(
                    "Tally-Key", base64.encodeToString(key.publicKey().raw()),
                    "Tally-Timestamp", time,
                    "Tally-Signature", base64.encodeToString(key.sign(text)));
        };
    }
}
