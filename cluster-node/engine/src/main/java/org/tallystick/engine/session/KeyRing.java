package org.tallystick.engine.session;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.agrona.collections.Object2IntHashMap;
import org.tallystick.codecs.keys.KeyPrincipal;
import org.tallystick.codecs.types.RejectReason;

/** The public keys that were registered or revoked, numbered from 1. A revoked one stays until its room is needed. */
public final class KeyRing {
    private final NavigableMap<Integer, RegisteredKey> inOrder = new TreeMap<>();
    private final Object2IntHashMap<String> idByPublicKey = new Object2IntHashMap<>(0);
    private final Object2IntHashMap<String> countByOwner = new Object2IntHashMap<>(0);
    private int lastId;
    private int live;

    public int count() {
        return inOrder.size();
    }

    public int live() {
        return live;
    }

    public RegisteredKey get(int id) {
        return inOrder.get(id);
    }

    /** By id, from this one on. For reading only. */
    public Collection<RegisteredKey> from(int id) {
        return inOrder.tailMap(id).values();
    }

    /** The id that was given last. */
    public int lastId() {
        return lastId;
    }

    public void restoreLastId(int id) {
        lastId = id;
    }

    /** Ids wrap around, so that no amount of rotation uses them up. */
    int nextId() {
        int id = lastId;
        do {
            id = id == Integer.MAX_VALUE ? 1 : id + 1;
        } while (inOrder.containsKey(id));
        return id;
    }

    /** Null where the state has no such key. */
    public RegisteredKey find(String publicKey) {
        int id = idByPublicKey.getValue(publicKey);
        return id == 0 ? null : get(id);
    }

    /** A participant's keys, revoked ones included. From the first on, its name alone is refused. */
    int countOf(String participant) {
        return countByOwner.getValue(participant);
    }

    List<RegisteredKey> select(Predicate<RegisteredKey> which) {
        List<RegisteredKey> found = new ArrayList<>();
        for (RegisteredKey key : inOrder.values()) {
            if (which.test(key)) {
                found.add(key);
            }
        }
        return found;
    }

    /** Adds the next key, or replaces the one with the same number. */
    void put(RegisteredKey key) {
        RegisteredKey earlier = inOrder.put(key.id(), key);
        if (earlier == null) {
            lastId = key.id();
            idByPublicKey.put(key.publicKey(), key.id());
        } else {
            count(earlier, -1);
        }
        count(key, 1);
    }

    void remove(RegisteredKey key) {
        inOrder.remove(key.id());
        idByPublicKey.removeKey(key.publicKey());
        count(key, -1);
    }

    private void count(RegisteredKey key, int change) {
        live += key.isRevoked() ? 0 : change;
        int count = countByOwner.removeKey(key.ownerName()) + change;
        if (key.owner() != null && count > 0) {
            countByOwner.put(key.ownerName(), count);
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
