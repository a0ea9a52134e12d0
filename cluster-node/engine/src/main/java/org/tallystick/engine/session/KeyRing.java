package org.tallystick.engine.session;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.agrona.collections.Object2IntHashMap;
import org.tallystick.codecs.keys.KeyPrincipal;
import org.tallystick.codecs.types.RejectReason;

/** All public keys that were ever registered or revoked, numbered from 1. None is forgotten, so none can return. */
public final class KeyRing {
    private final List<RegisteredKey> inOrder = new ArrayList<>();
    private final Object2IntHashMap<String> idByPublicKey = new Object2IntHashMap<>(0);
    private final Object2IntHashMap<String> countByOwner = new Object2IntHashMap<>(0);

    public int count() {
        return inOrder.size();
    }

    public RegisteredKey get(int id) {
        return inOrder.get(id - 1);
    }

    /** Null where the state has no such key. */
    public RegisteredKey find(String publicKey) {
        int id = idByPublicKey.getValue(publicKey);
        return id == 0 ? null : get(id);
    }

    /** Keys that a participant has ever had. From the first on, its name alone is refused. */
    int countOf(String participant) {
        return countByOwner.getValue(participant);
    }

    int count(Predicate<RegisteredKey> which) {
        int found = 0;
        for (int i = 0; i < inOrder.size(); i++) {
            found += which.test(inOrder.get(i)) ? 1 : 0;
        }
        return found;
    }

    /** Adds the next key, or replaces the one with the same number. */
    void put(RegisteredKey key) {
        if (key.id() <= count()) {
            inOrder.set(key.id() - 1, key);
            return;
        }
        inOrder.add(key);
        idByPublicKey.put(key.publicKey(), key.id());
        if (key.owner() != null) {
            countByOwner.put(key.ownerName(), countOf(key.ownerName()) + 1);
        }
    }

    /** Why a connection, with a proven key or with null, counts for nothing now; else {@code NONE}. */
    RejectReason admit(String name, KeyPrincipal proof) {
        if (proof == null) {
            return countOf(name) > 0 ? RejectReason.KEY_REQUIRED : RejectReason.NONE;
        }
        return RegisteredKey.admit(proof, find(proof.publicKey()));
    }
}
