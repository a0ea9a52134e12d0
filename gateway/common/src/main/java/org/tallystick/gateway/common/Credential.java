package org.tallystick.gateway.common;

import java.util.Set;
import java.util.function.BooleanSupplier;
import org.tallystick.codecs.entry.OrderStatusRequestDecoder;
import org.tallystick.codecs.keys.KeyRole;
import org.tallystick.codecs.schema.DataDictionary;

/**
 * What a client has proved.
 *
 * @param name names the token or key in the log
 * @param holds false once it is revoked
 */
public record Credential(String participant, Set<KeyRole> roles, String name, BooleanSupplier holds) {
    /** Whether the exchange's table of commands gives one of its roles this command. */
    public boolean allows(int templateId) {
        return (DataDictionary.command(templateId).roles() & KeyRole.bits(roles)) != 0;
    }

    /** Whether it may see its participant's orders and positions. */
    public boolean mayRead() {
        return allows(OrderStatusRequestDecoder.TEMPLATE_ID);
    }
}
