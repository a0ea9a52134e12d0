package org.tallystick.codecs.keys;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.agrona.DirectBuffer;
import org.tallystick.codecs.InternalApi;
import org.tallystick.codecs.MessageLimits;

/**
 * What the leader verified of a connection. It reaches all nodes through the log, as the connection's principal:
 * {@code FIRM key=HEX token=HEX}, with {@code bootstrap} in place of {@code key} for a key that the settings name.
 *
 * @param name        the participant; may be empty
 * @param publicKey   hexadecimal digits of the key that signed
 * @param isBootstrap whether the leader's settings vouch for the key, not the state
 * @param token       secret of the connection
 */
@InternalApi
public record KeyPrincipal(String name, String publicKey, boolean isBootstrap, long token) {
    private static final Pattern FORM =
            Pattern.compile("([ -~]{0,24}) (key|bootstrap)=([0-9a-f]{64}) token=([0-9a-f]{16})");

    /**
     * {@return the principal in some bytes; null for any other, such as a name alone}
     *
     * @param buffer holding them
     * @param offset of the first
     * @param length in bytes
     */
    public static KeyPrincipal decode(DirectBuffer buffer, int offset, int length) {
        if (length <= MessageLimits.MAX_NAME_LENGTH) {
            return null;
        }
        Matcher parts = FORM.matcher(buffer.getStringWithoutLengthAscii(offset, length));
        return parts.matches()
                ? new KeyPrincipal(
                        parts.group(1),
                        parts.group(3),
                        !parts.group(2).equals("key"),
                        HexFormat.fromHexDigitsToLong(parts.group(4)))
                : null;
    }

    /**
     * {@return the token of an attachment on a connection with a key: each has its own, and only the connection knows it}
     *
     * @param connectionToken that the client signed
     * @param attachId        of the attachment
     */
    public static long attachmentToken(long connectionToken, long attachId) {
        return connectionToken ^ attachId;
    }

    /** {@return its bytes in the log} */
    public byte[] encode() {
        return (this + " token=" + HexFormat.of().toHexDigits(token)).getBytes(StandardCharsets.US_ASCII);
    }

    /** Without the token. */
    @Override
    public String toString() {
        return name + (isBootstrap ? " bootstrap=" : " key=") + publicKey;
    }
}
