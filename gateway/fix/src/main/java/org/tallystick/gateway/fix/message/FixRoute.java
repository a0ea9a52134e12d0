package org.tallystick.gateway.fix.message;

import org.tallystick.codecs.DecimalText;
import quickfix.FieldMap;
import quickfix.field.DeliverToCompID;
import quickfix.field.DeliverToLocationID;
import quickfix.field.DeliverToSubID;
import quickfix.field.OnBehalfOfCompID;
import quickfix.field.OnBehalfOfLocationID;
import quickfix.field.OnBehalfOfSubID;
import quickfix.field.SenderLocationID;
import quickfix.field.SenderSubID;
import quickfix.field.TargetLocationID;
import quickfix.field.TargetSubID;

/**
 * The routing tags that take a response back to where its request came from.
 *
 * @param fields as the response has them in its header, each with its delimiter
 */
public record FixRoute(String fields) {
    /** In pairs. A response has each value under the other tag of its pair. */
    private static final int[] TAGS = {
        SenderSubID.FIELD,
        TargetSubID.FIELD,
        SenderLocationID.FIELD,
        TargetLocationID.FIELD,
        OnBehalfOfCompID.FIELD,
        DeliverToCompID.FIELD,
        OnBehalfOfSubID.FIELD,
        DeliverToSubID.FIELD,
        OnBehalfOfLocationID.FIELD,
        DeliverToLocationID.FIELD
    };

    /** The first tags, which many engines count as part of a session's name. */
    private static final int SESSION_TAGS = 4;

    /** The way back for a request with this header; null if it has no routing tag. */
    public static FixRoute ofRequest(FieldMap header) {
        return of(header, TAGS.length, 1);
    }

    /** The same for every message of the session that a Logon opens. */
    public static FixRoute ofLogon(FieldMap header) {
        return of(header, SESSION_TAGS, 1);
    }

    /** The routing tags of a response as they are. */
    public static FixRoute ofAnswer(FieldMap header) {
        return of(header, TAGS.length, 0);
    }

    /** Null for an empty text. */
    public static FixRoute of(String fields) {
        return fields.isEmpty() ? null : new FixRoute(fields);
    }

    private static FixRoute of(FieldMap header, int count, int swap) {
        StringBuilder fields = new StringBuilder(0);
        for (int i = 0; i < count; i++) {
            String value = header.isSetField(TAGS[i ^ swap]) ? FixFields.get(header, TAGS[i ^ swap]) : "";
            if (!value.isEmpty()) {
                fields.append(TAGS[i]).append('=').append(FixFields.echo(value)).append(FixBody.SOH);
            }
        }
        return of(fields.toString());
    }

    /** A message with the tags of a route, which may be null. Those that it has already keep their values. */
    public static FixBody apply(FixRoute route, FixBody message) {
        if (route == null) {
            return message;
        }
        FixBody routed = new FixBody(message.type());
        for (String field : route.fields.split(String.valueOf(FixBody.SOH))) {
            int equals = field.indexOf('=');
            long tag = DecimalText.parse(field.substring(0, Math.max(0, equals)), 0);
            // A route may come from a memo, which the participant can also write through the binary protocol.
            if (isRoutingTag(tag) && !message.has((int) tag)) {
                routed.add((int) tag, field.substring(equals + 1));
            }
        }
        return routed.add(message);
    }

    private static boolean isRoutingTag(long tag) {
        for (int known : TAGS) {
            if (known == tag) {
                return true;
            }
        }
        return false;
    }
}
