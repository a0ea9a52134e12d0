package org.tallystick.client.access;

import io.aeron.security.AuthenticationException;
import org.tallystick.codecs.types.RejectReason;

/** The exchange does not admit this key or name; trying again does not help. */
public final class AccessRefusedException extends AuthenticationException {
    private static final long serialVersionUID = 1;

    /** Why. */
    private final RejectReason reason;

    /** Without Aeron's prefix. */
    private final String text;

    /**
     * Describes a refusal.
     *
     * @param reason why
     * @param key    that was shown, or null
     * @param name   that was claimed, may be empty
     */
    public AccessRefusedException(RejectReason reason, ClientKey key, String name) {
        this(reason, key, name, advice(reason));
    }

    private AccessRefusedException(RejectReason reason, ClientKey key, String name, String advice) {
        this(
                reason,
                "the exchange rejected " + (key == null ? "a client without a key" : key)
                        + (name.isEmpty() ? "" : " as " + name) + ": " + advice);
    }

    private AccessRefusedException(RejectReason reason, String text) {
        super(reason.name());
        this.reason = reason;
        this.text = text + " (" + reason + ")";
    }

    /**
     * {@return the refusal of a cluster that is another shard than its client expects}
     *
     * @param expected the number in the shard file
     * @param found    the number in the cluster's genesis
     */
    public static AccessRefusedException ofWrongShard(int expected, String found) {
        return new AccessRefusedException(
                RejectReason.WRONG_SHARD,
                "the shard file calls this cluster shard " + expected + ", but its genesis says shard " + found
                        + ". Nothing was sent; correct the file");
    }

    /**
     * {@return the refusal of a logon by a binary gateway}
     *
     * @param reason why
     * @param text   in the gateway's words
     */
    public static AccessRefusedException ofGateway(RejectReason reason, String text) {
        return new AccessRefusedException(reason, "the gateway rejected the logon: " + text);
    }

    /**
     * {@return what a rejected client should be told}
     *
     * @param reason why it was rejected
     */
    public static String advice(RejectReason reason) {
        return switch (reason) {
            case UNKNOWN_KEY -> "it is not registered; an admin does that with 'tally keys register'";
            case KEY_REVOKED -> "it was revoked; use another key";
            case KEY_REQUIRED -> "a name is not enough; connect with a key";
            case NOT_AUTHORIZED -> "the key belongs to another participant";
            case MISSING_ROLE -> "reading the event stream needs the role view, and reading own orders trade or read";
            case BAD_TEXT, RESERVED_NAME -> "no participant can have this name";
            default -> "see docs/operating/keys.md";
        };
    }

    /** {@return why} */
    public RejectReason reason() {
        return reason;
    }

    @Override
    public String getMessage() {
        return text;
    }
}
