package org.tallystick.engine.session;

import org.tallystick.codecs.NodePrincipal;
import org.tallystick.codecs.keys.KeyPrincipal;
import org.tallystick.codecs.keys.KeyRole;
import org.tallystick.codecs.types.RejectReason;

/** A public key in the state, with its role bits. One that was revoked without being registered has no owner. */
public record RegisteredKey(int id, Participant owner, String client, String publicKey, int roles, boolean isRevoked) {
    /** Why a principal counts for nothing, given what the state has for its key (null for nothing); else {@code NONE}. */
    public static RejectReason admit(KeyPrincipal principal, RegisteredKey key) {
        if (NodePrincipal.isReserved(principal.name())) {
            return RejectReason.RESERVED_NAME;
        }
        if (key == null) {
            return principal.isBootstrap() ? RejectReason.NONE : RejectReason.UNKNOWN_KEY;
        }
        if (key.isRevoked) {
            return RejectReason.KEY_REVOKED;
        }
        // A bootstrap key that was registered meanwhile connects again, with what it was given.
        boolean mayBe = key.isOperatorAdmin() || key.ownerName().equals(principal.name());
        return mayBe && !principal.isBootstrap() ? RejectReason.NONE : RejectReason.NOT_AUTHORIZED;
    }

    /** Whether it is live, administers the exchange, and so may act for any participant. */
    public boolean isOperatorAdmin() {
        return !isRevoked && (roles & KeyRole.ADMIN.bit()) != 0 && (owner.roles() & Participant.OPERATOR) != 0;
    }

    /** As on the wire: absent where there is no owner. */
    public int ownerId() {
        return owner == null ? SessionEvents.NO_ENTITY : owner.id();
    }

    public String ownerName() {
        return owner == null ? "" : owner.name();
    }

    RegisteredKey ownedBy(Participant participant) {
        return new RegisteredKey(id, participant, client, publicKey, roles, isRevoked);
    }

    RegisteredKey revoked() {
        return new RegisteredKey(id, owner, client, publicKey, roles, true);
    }
}
