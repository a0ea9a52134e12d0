package org.tallystick.node.status;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.tallystick.codecs.keys.SigningKey;
import org.tallystick.codecs.keys.VerifyingKey;

/**
 * An operator's request line to a member. {@code docs/reference/protocol.md} describes the protocol.
 *
 * @param publicKey null for a request without a key, as the signature
 */
record StatusRequest(String verb, String publicKey, String signature) {
    static final String STATE = "state";
    static final String STATUS = "status";
    static final String SNAPSHOT = "snapshot";
    static final String SETTINGS = "settings";

    /** Begins the member's first line, which ends with random digits. */
    static final String GREETING = "tallystick-member-1 ";

    static final int MAX_LENGTH = 256;

    private static final Pattern LINE =
            Pattern.compile("(state|status|snapshot|settings)(?: ([0-9a-f]{64}) ([0-9a-f]{128}))?");

    /** Signs with a key, unless that is null. */
    static StatusRequest of(String verb, String greeting, SigningKey key) {
        return key == null
                ? new StatusRequest(verb, null, null)
                : new StatusRequest(
                        verb, key.publicKey().hex(), HexFormat.of().formatHex(key.sign(signed(greeting, verb))));
    }

    /** Null for any other text. */
    static StatusRequest parse(String line) {
        Matcher parts = LINE.matcher(line.strip());
        return parts.matches() ? new StatusRequest(parts.group(1), parts.group(2), parts.group(3)) : null;
    }

    String line() {
        return publicKey == null ? verb : verb + " " + publicKey + " " + signature;
    }

    boolean isSignedFor(String greeting) {
        return new VerifyingKey(publicKey)
                .verify(signed(greeting, verb), HexFormat.of().parseHex(signature));
    }

    /** The greeting keeps these signatures apart from all others of the same key. */
    private static byte[] signed(String greeting, String verb) {
        return (greeting + "\n" + verb).getBytes(StandardCharsets.US_ASCII);
    }
}
