package org.tallystick.engine.request;

import org.tallystick.codecs.types.RejectReason;

/**
 * Why an operator's command is refused.
 *
 * @param field its name in the schema; empty where no field is to blame
 */
public record Problem(RejectReason reason, String field) {
    /** Null for {@code NONE}. */
    public static Problem of(RejectReason reason) {
        return reason == RejectReason.NONE ? null : new Problem(reason, "");
    }
}
