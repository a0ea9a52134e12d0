package org.tallystick.engine.request;

import org.tallystick.codecs.types.RejectReason;

/**
 * Why an operator's command is rejected.
 *
 * @param field its name in the schema; empty where no field is to blame
 * @param bound as {@code badFieldBound} in the schema; may be absent
 */
public record Problem(RejectReason reason, String field, long bound) {
    public Problem(RejectReason reason, String field) {
        this(reason, field, NewOrder.ABSENT);
    }

    /** Null for {@code NONE}. */
    public static Problem of(RejectReason reason) {
        return reason == RejectReason.NONE ? null : new Problem(reason, "");
    }
}
