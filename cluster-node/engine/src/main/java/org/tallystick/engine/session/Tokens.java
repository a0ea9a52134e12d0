package org.tallystick.engine.session;

import java.util.ArrayList;
import java.util.List;
import org.agrona.collections.Int2IntHashMap;
import org.agrona.collections.Long2LongHashMap;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.entry.TokenRegistrationDecoder;

/**
 * The hashes of all API tokens that were ever registered or revoked. None is forgotten, so none can return. Each change has
 * the next number, so that a reader can ask for what is new.
 */
public final class Tokens {
    /** A token's role bits are those of keys. One that was revoked without being registered has none. */
    public record Token(String sha256, Participant owner, int roles, String label, long createdNs, boolean isRevoked) {
        Token revoked() {
            return new Token(sha256, owner, roles, label, createdNs, true);
        }
    }

    /** Null where a revocation has replaced a registration. */
    private final List<Token> byChange = new ArrayList<>();

    private final Long2LongHashMap changeById = new Long2LongHashMap(0);
    private final Int2IntHashMap countByOwner = new Int2IntHashMap(0);
    private final Int2IntHashMap liveByOwner = new Int2IntHashMap(-1);

    public static boolean isHash(String text) {
        boolean isHash = text.length() == TokenRegistrationDecoder.sha256Length();
        for (char digit : text.toCharArray()) {
            isHash &= digit >= '0' && digit <= '9' || digit >= 'a' && digit <= 'f';
        }
        return isHash;
    }

    private static long idOf(String sha256) {
        return Long.parseLong(sha256, 0, MessageLimits.TOKEN_ID_LENGTH, 16);
    }

    public int count() {
        return changeById.size();
    }

    public int lastChange() {
        return byChange.size();
    }

    /** The token whose last change has this number, from 1; else null. */
    public Token changedBy(int change) {
        return byChange.get(change - 1);
    }

    /** The token with the id of this hash, whose other digits may differ; null for none. */
    public Token findById(String sha256) {
        int change = (int) changeById.get(idOf(sha256));
        return change == 0 ? null : changedBy(change);
    }

    int countOf(Participant owner) {
        return countByOwner.get(owner.id());
    }

    int liveOf(Participant owner) {
        return liveByOwner.getOrDefault(owner.id(), 0);
    }

    /** Adds a token, or revokes a live one, with a number above all earlier ones. */
    public void put(int change, Token token) {
        while (byChange.size() < change - 1) {
            byChange.add(null);
        }
        byChange.add(token);
        int earlier = (int) changeById.put(idOf(token.sha256), change);
        Participant owner = token.owner;
        if (earlier == 0) {
            countByOwner.put(owner.id(), countOf(owner) + 1);
            liveByOwner.put(owner.id(), liveOf(owner) + (token.isRevoked ? 0 : 1));
        } else {
            byChange.set(earlier - 1, null);
            liveByOwner.put(owner.id(), liveOf(owner) - 1);
        }
    }
}
