package org.tallystick.admin;

import org.tallystick.codecs.types.RejectReason;

/** Why a command was not applied on a shard, or was not sent to any. */
public final class ShardException extends RuntimeException {
    /** A shard that the command needs does not respond. Nothing was sent to it. */
    public static final String UNAVAILABLE = "UNAVAILABLE";

    /** The command was sent but got no response, so it may have been applied. */
    public static final String OUTCOME_UNKNOWN = "OUTCOME_UNKNOWN";

    /** A definition was not sent, because the first shard does not have it. */
    public static final String SKIPPED = "SKIPPED";

    private static final long serialVersionUID = 1;

    /** See {@link #code()}. */
    private final String code;

    /** The code is one of the constants, or the name of a {@link RejectReason}. */
    public ShardException(String code, String message) {
        super(message);
        this.code = code;
    }

    /** {@return one of the constants, or the name of a reject reason} */
    public String code() {
        return code;
    }

    /** Whether the command was rejected for this reason. */
    public boolean is(RejectReason reason) {
        return code.equals(reason.name());
    }
}
