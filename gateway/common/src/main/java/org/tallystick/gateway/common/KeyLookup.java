package org.tallystick.gateway.common;

import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import org.tallystick.client.access.KeyTable;
import org.tallystick.codecs.keys.KeyRole;
import org.tallystick.codecs.keys.VerifyingKey;

/** The keys that a server knows: those of the log, and bootstrap keys that the log does not list. Thread-safe. */
public final class KeyLookup {
    private final KeyTable log;
    private final Map<String, KeyTable.Entry> bootstrap = new HashMap<>();

    /** Bootstrap keys have all roles, and act as {@code principal}, until the log registers or revokes them. */
    public KeyLookup(KeyTable log, Collection<VerifyingKey> bootstrapKeys, String principal) {
        this.log = log;
        for (VerifyingKey key : bootstrapKeys) {
            KeyTable.Entry entry = new KeyTable.Entry(0, 0, principal, "", key, KeyRole.of(KeyRole.ALL), false);
            bootstrap.put(key.hex(), entry);
            bootstrap.put(key.fingerprint(), entry);
        }
    }

    /** {@return the key with this fingerprint or these 64 digits, even if it is revoked; null if it is unknown} */
    public KeyTable.Entry find(String name) {
        KeyTable.Entry key = log.find(name);
        return key == null ? bootstrap.get(name) : key;
    }

    /** {@return the key; null if it is unknown or revoked} */
    public KeyTable.Entry live(String name) {
        KeyTable.Entry key = find(name);
        return key == null || key.isRevoked() ? null : key;
    }

    /** {@return the credential of a client whose signature with this key was verified} */
    public Credential credential(KeyTable.Entry key) {
        VerifyingKey id = key.publicKey();
        return new Credential(key.participant(), key.roles(), "key " + id.fingerprint(), () -> live(id.hex()) != null);
    }
}
