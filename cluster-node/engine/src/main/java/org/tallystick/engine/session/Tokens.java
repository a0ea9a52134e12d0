package org.tallystick.engine.session;

import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.agrona.collections.Int2IntCounterMap;
import org.agrona.collections.Long2LongHashMap;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.entry.TokenRegistrationDecoder;

/**
 * The hashes of the API tokens that were registered or revoked. Each change has the next number, so that a reader can
 * ask for what is new. A revoked token stays until its slot is needed or its participant is closed. After that a
 * <em>horizon</em> keeps it from returning with an old copy of a gateway's folder.
 */
public final class Tokens {
    /** A token's role bits are those of keys. One that was revoked without being registered has none. */
    public record Token(String sha256, Participant owner, int roles, String label, long createdNs, boolean isRevoked) {
        Token revoked() {
            return new Token(sha256, owner, roles, label, createdNs, true);
        }
    }

    /** Its horizon is that of every participant that is defined later. */
    private static final int FUTURE_OWNERS = 0;

    private static final long MINUTE_NS = 60_000_000_000L;

    /** Under a lowered horizon, a token must be registered this soon after its creation. */
    private static final long FRESH_NS = 10 * MINUTE_NS;

    private final NavigableMap<Integer, Token> byChange = new TreeMap<>();
    private final NavigableSet<Integer> revoked = new TreeSet<>();

    /** The owner's id, and in the low half the change. */
    private final NavigableSet<Long> byOwner = new TreeSet<>();

    private final NavigableMap<Integer, Long> horizons = new TreeMap<>();
    private final Long2LongHashMap changeById = new Long2LongHashMap(0);
    private final Int2IntCounterMap countByOwner = new Int2IntCounterMap(0);
    private final Int2IntCounterMap liveByOwner = new Int2IntCounterMap(0);
    private int lastChange;
    private long loweredHorizonNs;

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

    public int live() {
        return count() - revoked.size();
    }

    public int lastChange() {
        return lastChange;
    }

    public void restoreLastChange(int change) {
        lastChange = change;
    }

    /** By the number of their last change. For reading only. */
    public NavigableMap<Integer, Token> byChange() {
        return byChange;
    }

    /** By participant: tokens created up to this time are not registered. Only a snapshot changes it. */
    public NavigableMap<Integer, Long> horizons() {
        return horizons;
    }

    /** The token with the id of this hash, whose other digits may differ; null for none. */
    public Token findById(String sha256) {
        int change = (int) changeById.get(idOf(sha256));
        return byChange.get(change);
    }

    int countOf(Participant owner) {
        return countByOwner.get(owner.id());
    }

    int liveOf(Participant owner) {
        return liveByOwner.get(owner.id());
    }

    /** Adds a token, or revokes a live one, with a number above all earlier ones. */
    public void put(int change, Token token) {
        Token earlier = findById(token.sha256);
        if (earlier != null) {
            remove(earlier);
        }
        byChange.put(change, token);
        changeById.put(idOf(token.sha256), change);
        byOwner.add(placeOf(token.owner) + change);
        if (token.isRevoked) {
            revoked.add(change);
        }
        count(token, 1);
        lastChange = change;
    }

    private void remove(Token token) {
        int change = (int) changeById.remove(idOf(token.sha256));
        byChange.remove(change);
        byOwner.remove(placeOf(token.owner) + change);
        revoked.remove(change);
        count(token, -1);
    }

    private void count(Token token, int change) {
        countByOwner.addAndGet(token.owner.id(), change);
        if (!token.isRevoked) {
            liveByOwner.addAndGet(token.owner.id(), change);
        }
    }

    private static long placeOf(Participant owner) {
        return (long) owner.id() << Integer.SIZE;
    }

    /** In the order of their last changes. */
    List<Token> of(Participant owner) {
        List<Token> found = new ArrayList<>();
        byOwner.subSet(placeOf(owner), placeOf(owner) + Integer.MAX_VALUE)
                .forEach(place -> found.add(byChange.get(place.intValue())));
        return found;
    }

    /** The token that was revoked first, of a participant or, for null, of all; null if there is none. */
    Token firstRevoked(Participant owner) {
        if (owner == null) {
            return revoked.isEmpty() ? null : byChange.get(revoked.first());
        }
        for (Token token : of(owner)) {
            if (token.isRevoked) {
                return token;
            }
        }
        return null;
    }

    /** A creation time that is unknown or in the future counts as now, so that it keeps no new token out. */
    void forget(Token token, long nowNs) {
        remove(token);
        horizons.merge(token.owner.id(), token.roles == 0 ? nowNs : Math.min(token.createdNs, nowNs), Math::max);
    }

    /** A token without an owner is judged as if that were defined now. */
    boolean mayBeForgotten(Token token, long nowNs) {
        Long horizon = horizons.get(token.owner == null ? FUTURE_OWNERS : token.owner.id());
        boolean isFresh = token.createdNs >= nowNs - FRESH_NS && token.createdNs <= nowNs + MINUTE_NS;
        return !token.isRevoked
                && horizon != null
                && (token.createdNs <= horizon
                        || loweredHorizonNs > 0 && token.createdNs <= loweredHorizonNs && !isFresh);
    }

    /**
     * A horizon in the future would keep all new tokens out, so it becomes now. The wrong clock may have dated forgotten tokens too,
     * so up to the old horizon only a token that was just created is registered.
     */
    public void setTimeBack(long nowNs) {
        for (long horizon : horizons.values()) {
            loweredHorizonNs = horizon > nowNs ? Math.max(loweredHorizonNs, horizon) : loweredHorizonNs;
        }
        horizons.replaceAll((id, horizon) -> Math.min(horizon, nowNs));
    }

    /** The latest horizon that was lowered, or 0. */
    public long loweredHorizonNs() {
        return loweredHorizonNs;
    }

    public void restoreLoweredHorizon(long timeNs) {
        loweredHorizonNs = timeNs;
    }

    /** A new participant may have the name of a closed one, and folders know tokens by that name. */
    public void onDefined(int participantId) {
        horizons.compute(participantId, (id, none) -> horizons.get(FUTURE_OWNERS));
    }

    /** The horizon is now, because a folder may have tokens of the participant that were never registered. */
    void onClosed(Participant owner, long nowNs) {
        of(owner).forEach(this::remove);
        horizons.remove(owner.id());
        horizons.merge(FUTURE_OWNERS, nowNs, Math::max);
    }

    void onChanged(Participant owner) {
        for (Token old : of(owner)) {
            byChange.put(
                    (int) changeById.get(idOf(old.sha256)),
                    new Token(old.sha256, owner, old.roles, old.label, old.createdNs, old.isRevoked));
        }
    }

    /** Numbers the changes from 1 again if their numbers are running out, and returns whether it did. */
    boolean renumber() {
        if (lastChange < Integer.MAX_VALUE - 2) {
            return false;
        }
        lastChange = 0;
        List.copyOf(byChange.values()).forEach(token -> put(lastChange + 1, token));
        return true;
    }
}
