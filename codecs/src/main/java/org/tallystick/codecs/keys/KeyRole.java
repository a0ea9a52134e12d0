package org.tallystick.codecs.keys;

import java.nio.ByteOrder;
import java.util.Collection;
import java.util.Collections;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Set;
import org.tallystick.codecs.types.KeyRolesEncoder;

/** What a key may do. Each role is one bit of the schema's {@code KeyRoles}; no role includes another. */
public enum KeyRole {
    /** Read the event stream, which has everything of all participants: an auditor's role. */
    VIEW,
    /** Enter, change and cancel orders and alerts. */
    TRADE,
    /** Cancel orders, and set self-trade prevention. */
    RISK,
    /** Define instruments, set phases, uncross. */
    MARKET,
    /** Define accounts. */
    MONEY,
    /** Define participants, register and revoke keys. */
    ADMIN,
    /** Read the orders, fills, positions and money of the own participant. It needs version 3 of the rules. */
    READ;

    /** The bits of the roles of a bootstrap key. They allow all that {@link #READ} does. */
    public static final int ALL = (1 << READ.ordinal()) - 1;

    /** The bits of every role that there is. */
    public static final int KNOWN = (1 << values().length) - 1;

    /** {@return the bit of this role} */
    public int bit() {
        return 1 << ordinal();
    }

    /**
     * {@return the bits of some roles}
     *
     * @param roles any
     */
    public static int bits(Collection<KeyRole> roles) {
        int bits = 0;
        for (KeyRole role : roles) {
            bits |= role.bit();
        }
        return bits;
    }

    /**
     * {@return the roles that some bits stand for}
     *
     * @param bits as on the wire
     */
    public static Set<KeyRole> of(int bits) {
        Set<KeyRole> roles = EnumSet.allOf(KeyRole.class);
        roles.removeIf(role -> (bits & role.bit()) == 0);
        return Collections.unmodifiableSet(roles);
    }

    /**
     * Writes roles into a message.
     *
     * @param bits  of the roles
     * @param field of the message
     */
    public static void encode(int bits, KeyRolesEncoder field) {
        field.buffer().putShort(field.offset(), (short) bits, ByteOrder.LITTLE_ENDIAN);
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
