package org.tallystick.connector;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Map;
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
            byte[] text = String.join("\n", time, method, target, sha256(body)).getBytes(StandardCharsets.UTF_8);
            return Map.of(
                    "Tally-Key", base64.encodeToString(key.publicKey().raw()),
                    "Tally-Timestamp", time,
                    "Tally-Signature", base64.encodeToString(key.sign(text)));
        };
    }

    private static String sha256(byte[] body) {
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(body));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has SHA-256", e);
        }
    }
}
