package org.tallystick.gateway.door;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import org.tallystick.codecs.DecimalText;
import org.tallystick.codecs.keys.VerifyingKey;
import org.tallystick.gateway.common.Secrets;
import org.tallystick.gateway.http.ApiException;
import org.tallystick.gateway.http.Call;
import org.tallystick.gateway.http.Caller;

/** The three headers of a signed request, and the text that they sign. */
public record SignedRequest(String key, byte[] text, byte[] signature) {
    static final String KEY = "Tally-Key";
    static final String TIMESTAMP = "Tally-Timestamp";
    static final String SIGNATURE = "Tally-Signature";
    private static final long WINDOW_MS = 5_000;
    private static final int SIGNATURE_BYTES = 64;

    public static boolean isSigned(Call call) {
        return call.header(KEY) != null || call.header(SIGNATURE) != null;
    }

    /** {@return equal text for a request and its replays, however they write key and signature} */
    public static String identity(Call call, Caller caller) {
        return caller.credential() + "\n" + textOf(call);
    }

    static SignedRequest of(Call call, long nowMs) {
        for (String name : List.of(KEY, TIMESTAMP, SIGNATURE)) {
            if (call.header(name) == null) {
                throw new ApiException(401, "BAD_SIGNATURE", "a signed request needs the header " + name, name);
            }
        }
        long timeMs = DecimalText.parse(call.header(TIMESTAMP), 0);
        if (timeMs < nowMs - WINDOW_MS || timeMs > nowMs + WINDOW_MS) {
            throw new ApiException(
                    401,
                    "STALE_TIMESTAMP",
                    TIMESTAMP + " must be within " + WINDOW_MS + " ms of the gateway's time, " + nowMs,
                    TIMESTAMP);
        }
        byte[] key = bytes(call.header(KEY), VerifyingKey.LENGTH);
        byte[] signature = bytes(call.header(SIGNATURE), SIGNATURE_BYTES);
        if (signature == null) {
            throw new ApiException(401, "BAD_SIGNATURE", SIGNATURE + " must be 64 bytes in Base64 or hex", SIGNATURE);
        }
        return new SignedRequest(
                key == null ? call.header(KEY) : HexFormat.of().formatHex(key),
                textOf(call).getBytes(StandardCharsets.UTF_8),
                signature);
    }

    private static String textOf(Call call) {
        return String.join(
                "\n",
                call.header(TIMESTAMP),
                call.request().getMethod(),
                call.request().getHttpURI().getPathQuery(),
                HexFormat.of().formatHex(Secrets.sha256(call.bytes())));
    }

    private static byte[] bytes(String text, int length) {
        try {
            byte[] bytes = text.length() == 2 * length
                    ? HexFormat.of().parseHex(text)
                    : Base64.getDecoder().decode(text);
            return bytes.length == length ? bytes : null;
        } catch (IllegalArgumentException e) {
            return null;
        }
    }
}
