package org.tallystick.engine;

import org.agrona.DirectBuffer;
import org.tallystick.codecs.entry.OrderCancelRequestDecoder;
import org.tallystick.codecs.entry.OrderChangeRequestDecoder;
import org.tallystick.codecs.entry.OrderStatusRequestDecoder;
import org.tallystick.codecs.schema.CommandDefinition;
import org.tallystick.codecs.schema.DataDictionary;
import org.tallystick.codecs.types.ChangeKind;

/** Which roles of a key allow which request, as the {@link DataDictionary} says. Any one of them is enough. */
final class RequiredRoles {

    private RequiredRoles() {}

    /** Whether some role bits allow a valid sequenced message whose fields begin at {@code body}. */
    static boolean allow(int roles, int templateId, DirectBuffer buffer, int body) {
        return (roles & of(equivalent(templateId, buffer, body))) != 0;
    }

    /** The plain request that an {@code OrderChangeRequest} stands for, unless it replaces; else the template itself. */
    static int equivalent(int templateId, DirectBuffer buffer, int body) {
        int like = templateId;
        if (templateId == OrderChangeRequestDecoder.TEMPLATE_ID) {
            like = switch (ChangeKind.get(buffer.getByte(body + OrderChangeRequestDecoder.kindEncodingOffset()))) {
                case CANCEL, REDUCE -> OrderCancelRequestDecoder.TEMPLATE_ID;
                case STATUS -> OrderStatusRequestDecoder.TEMPLATE_ID;
                default -> templateId;
            };
        }
        return like;
    }

    static int of(int templateId) {
        CommandDefinition command = DataDictionary.command(templateId);
        return command == null ? 0 : command.roles();
    }
}
