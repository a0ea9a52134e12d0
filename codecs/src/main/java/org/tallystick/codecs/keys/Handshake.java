package org.tallystick.codecs.keys;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.OptionalLong;
import org.tallystick.codecs.InternalApi;
import org.tallystick.codecs.types.RejectReason;

/**
 * The three messages with which a client proves its key inside Aeron's connect: hello, challenge, response.
 * {@code docs/reference/protocol.md} has their bytes.
 */
public final class Handshake {
    /** Bytes of a nonce. */
    public static final int NONCE_LENGTH = 32;

    /** No name begins with it. */
    private static final byte VERSION = 1;

    /** Keeps these signatures apart from all others of the same key. */
    private static final byte[] PURPOSE = "tallystick-connect-1\n".getBytes(StandardCharsets.US_ASCII);

    private Handshake() {}

    private static ByteBuffer bytes(int length) {
        return ByteBuffer.allocate(length).order(ByteOrder.LITTLE_ENDIAN);
    }

    private static long int64(byte[] bytes, int offset) {
        return ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN).getLong(offset);
    }

    private static String rest(byte[] bytes, int offset) {
        return new String(bytes, offset, bytes.length - offset, StandardCharsets.ISO_8859_1);
    }

    /**
     * What a client claims.
     *
     * @param publicKey hexadecimal digits of its key
     * @param name      its participant; empty for that of the key
     */
    public record Hello(String publicKey, String name) {
        private static final int NAME = 1 + VerifyingKey.LENGTH;

        /**
         * {@return the hello in some credentials, or null}
         *
         * @param bytes any
         */
        public static Hello decode(byte[] bytes) {
            return bytes.length < NAME || bytes[0] != VERSION
                    ? null
                    : new Hello(HexFormat.of().formatHex(bytes, 1, NAME), rest(bytes, NAME));
        }

        /** {@return its bytes} */
        public byte[] encode() {
            return bytes(NAME + name.length())
                    .put(VERSION)
                    .put(HexFormat.of().parseHex(publicKey))
                    .put(name.getBytes(StandardCharsets.ISO_8859_1))
                    .array();
        }
    }

    /**
     * Credentials that are meant for one shard alone.
     *
     * @param shard       that the genesis must have
     * @param credentials a hello or a name
     */
    public record ForShard(int shard, byte[] credentials) {
        private static final byte MARK = 2;
        private static final int CREDENTIALS = 1 + Short.BYTES;

        /**
         * {@return what some credentials say, or null if they name no shard}
         *
         * @param bytes any
         */
        public static ForShard decode(byte[] bytes) {
            return bytes.length < CREDENTIALS || bytes[0] != MARK
                    ? null
                    : new ForShard(
                            ByteBuffer.wrap(bytes)
                                    .order(ByteOrder.LITTLE_ENDIAN)
                                    .getChar(1),
                            Arrays.copyOfRange(bytes, CREDENTIALS, bytes.length));
        }

        /** {@return its bytes} */
        public byte[] encode() {
            return bytes(CREDENTIALS + credentials.length)
                    .put(MARK)
                    .putChar((char) shard)
                    .put(credentials)
                    .array();
        }
    }

    /**
     * What a node asks a client to sign, or why it refuses: Aeron's own refusal has no room for a reason.
     *
     * @param refusal   {@code NONE} for a challenge
     * @param isArchive whether it opens the archive, not order entry
     * @param clusterId of the genesis, 0 before it
     * @param nonce     random, used once
     * @param name      the participant that the connection will have
     */
    public record Challenge(RejectReason refusal, boolean isArchive, long clusterId, byte[] nonce, String name) {
        private static final int CLUSTER = 3;
        private static final int NONCE = CLUSTER + Long.BYTES;
        private static final int NAME = NONCE + NONCE_LENGTH;

        /**
         * {@return the challenge in some bytes, or null}
         *
         * @param bytes any
         */
        public static Challenge decode(byte[] bytes) {
            if (bytes.length < NAME || bytes[0] != VERSION) {
                return null;
            }
            RejectReason refusal = Arrays.stream(RejectReason.values())
                    .filter(reason -> (byte) reason.value() == bytes[1])
                    .findFirst()
                    .orElse(RejectReason.NOT_AUTHORIZED);
            return new Challenge(
                    refusal,
                    bytes[2] != 0,
                    int64(bytes, CLUSTER),
                    Arrays.copyOfRange(bytes, NONCE, NAME),
                    rest(bytes, NAME));
        }

        /** {@return its bytes} */
        public byte[] encode() {
            return bytes(NAME + name.length())
                    .put(VERSION)
                    .put((byte) refusal.value())
                    .put((byte) (isArchive ? 1 : 0))
                    .putLong(clusterId)
                    .put(nonce)
                    .put(name.getBytes(StandardCharsets.ISO_8859_1))
                    .array();
        }

        /** {@return whether its nonce shows the site's takeover} A leader has none before the genesis, and most rejections state none. */
        @InternalApi
        public boolean namesSite() {
            return clusterId != 0 || isArchive && refusal == RejectReason.NONE;
        }

        /**
         * {@return the response: the token, and the signature of this challenge with it}
         *
         * @param key   that the hello named
         * @param token random, for this connection alone
         */
        public byte[] respond(SigningKey key, long token) {
            return bytes(Long.BYTES + SigningKey.SIGNATURE_LENGTH)
                    .putLong(token)
                    .put(key.sign(signed(token)))
                    .array();
        }

        /**
         * {@return the token of a right response; empty for any other}
         *
         * @param key      that the hello named
         * @param response any bytes
         */
        public OptionalLong verify(VerifyingKey key, byte[] response) {
            boolean isRight = response.length == Long.BYTES + SigningKey.SIGNATURE_LENGTH
                    && key.verify(
                            signed(int64(response, 0)), Arrays.copyOfRange(response, Long.BYTES, response.length));
            return isRight ? OptionalLong.of(int64(response, 0)) : OptionalLong.empty();
        }

        private byte[] signed(long token) {
            byte[] challenge = encode();
            return bytes(PURPOSE.length + challenge.length + Long.BYTES)
                    .put(PURPOSE)
                    .put(challenge)
                    .putLong(token)
                    .array();
        }
    }
}
