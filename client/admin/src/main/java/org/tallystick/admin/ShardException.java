package org.tallystick.admin;

import org.tallystick.codecs.types.RejectReason;

/** Reports that a command failed on a shard, has an unknown outcome, or was not sent. {@link #code} has the cause. */
public final class ShardException extends RuntimeException {
    /** The code if a shard that the command needs does not respond. The command was not sent to that shard. */
    public static final String UNAVAILABLE = "UNAVAILABLE";

    /** The code if the command was sent but got no response, and so may have been applied. */
    public static final String OUTCOME_UNKNOWN = "OUTCOME_UNKNOWN";

    /** The code if a definition was not sent because the first shard, which assigns the ids, lacks the definition. */
    public static final String SKIPPED = "SKIPPED";

    private static final long serialVersionUID = 1;

    /** See {@link #code()}. */
    private final String code;

    /** Creates an exception whose code is a constant of this class, or the name of a {@link RejectReason}. */
    public ShardException(String code, String message) {
        super(message);
        this.code = code;
    }

    /** {@return {@link #UNAVAILABLE}, {@link #OUTCOME_UNKNOWN}, {@link #SKIPPED} or a {@link RejectReason}'s name} */
    public String code() {
        return code;
    }

    /** Returns whether the command was rejected for this reason. */
    public boolean is(RejectReason reason) {
        return code.equals(reason.name());
    }
}
