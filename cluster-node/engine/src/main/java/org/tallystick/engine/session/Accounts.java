package org.tallystick.engine.session;

import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import org.agrona.collections.Int2ObjectHashMap;
import org.agrona.collections.IntArrayList;
import org.agrona.collections.Object2IntHashMap;
import org.tallystick.codecs.types.RejectReason;

/**
 * The accounts of all participants. The operator chooses the numbers; an account is defined once and stays as it is.
 * Its name is unique among those of its participant; the anonymous account's is empty.
 */
public final class Accounts {
    private static final int FIRST_CAPACITY = 16;

    private final int bound;
    private final Participants participants;
    private final Object2IntHashMap<String> idByName = new Object2IntHashMap<>(0);

    /** The ids of each participant's accounts, rising; looked up, and never walked through. */
    private final Int2ObjectHashMap<IntArrayList> byParticipant = new Int2ObjectHashMap<>();

    private Account[] byId = new Account[FIRST_CAPACITY];
    private int[] owners = new int[FIRST_CAPACITY];
    private int count;
    private int lastId;

    /** Creates a registry without accounts; no account has a number above the bound. */
    public Accounts(int bound, Participants participants) {
        this.bound = bound;
        this.participants = participants;
    }

    /** Defines an account, or changes nothing; answers why not, or {@code NONE}. */
    public RejectReason defineAccount(int id, int participantId, String name) {
        if (id < 1) {
            return RejectReason.BAD_VALUE;
        }
        if (!NameRules.isNameOrEmpty(name)) {
            return RejectReason.BAD_TEXT;
        }
        if (id > bound) {
            return RejectReason.BOUND_REACHED;
        }
        if (participants.get(participantId) == null) {
            return RejectReason.UNKNOWN_PARTICIPANT;
        }
        if (get(id) != null || idByName.containsKey(key(participantId, name))) {
            return RejectReason.DUPLICATE_ID;
        }
        add(new Account(id, participantId, name));
        return RejectReason.NONE;
    }

    private void add(Account account) {
        int id = account.id();
        if (id >= byId.length) {
            int capacity = (int) Math.min(Math.max(byId.length * 2L, id + 1L), bound + 1L);
            byId = Arrays.copyOf(byId, capacity);
            owners = Arrays.copyOf(owners, capacity);
        }
        byId[id] = account;
        owners[id] = account.participantId();
        idByName.put(key(account.participantId(), account.name()), id);
        List<Integer> own = byParticipant.computeIfAbsent(account.participantId(), key -> new IntArrayList());
        own.add(-Collections.binarySearch(own, id) - 1, id);
        count++;
        lastId = Math.max(lastId, id);
    }

    /** Names of one participant's things, made unique over all participants. */
    static String key(int participantId, String name) {
        return participantId + "/" + name;
    }

    public Account get(int id) {
        return id > 0 && id < byId.length ? byId[id] : null;
    }

    public Account byName(int participantId, String name) {
        return get(idByName.getValue(key(participantId, name)));
    }

    /** Number of the participant that owns an account, 0 where there is no such account. */
    public int ownerOf(int accountId) {
        return accountId > 0 && accountId < owners.length ? owners[accountId] : 0;
    }

    /** The next greater id among the accounts of a participant, or of all for 0; 0 where there is none. */
    public int next(int participantId, int accountId) {
        if (participantId == 0) {
            int id = accountId + 1;
            while (id <= lastId && owners[id] == 0) {
                id++;
            }
            return id <= lastId ? id : 0;
        }
        IntArrayList own = byParticipant.get(participantId);
        int low = 0;
        int high = own == null ? 0 : own.size();
        while (low < high) {
            int middle = low + high >>> 1;
            if (own.getInt(middle) <= accountId) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return own != null && low < own.size() ? own.getInt(low) : 0;
    }

    public int count() {
        return count;
    }

    /** No account has a number above this one, the greatest defined. */
    public int lastId() {
        return lastId;
    }
}
