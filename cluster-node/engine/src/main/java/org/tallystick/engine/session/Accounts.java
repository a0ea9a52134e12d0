package org.tallystick.engine.session;

import java.util.Arrays;
import java.util.function.Function;
import org.agrona.collections.Int2ObjectHashMap;
import org.agrona.collections.IntArrayList;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.engine.book.HandleTable;
import org.tallystick.engine.book.Rows;
import org.tallystick.engine.book.SideTable;
import org.tallystick.engine.index.IdRegistry;
import org.tallystick.engine.index.SortedRows;

/**
 * The accounts of all participants. The operator chooses the numbers.
 * A name is unique among those of its participant; the anonymous account's is empty.
 */
public final class Accounts {
    private static final int FIRST_CAPACITY = 16;

    /** The account's id, and in the high half its participant's. */
    private static final int IDS = 0;

    /** The first column of the name: eight characters each, from the low byte on, then zeros. */
    private static final int NAME = 1;

    private static final int COLUMNS = NAME + NameRules.MAX_LENGTH / Long.BYTES;

    private final IdRegistry ids;
    private final Participants participants;
    private final SideTable table = new SideTable(COLUMNS);
    private final HandleTable rowsByName;

    /** The ids of each participant's accounts, rising; looked up, and never walked through. */
    private final Int2ObjectHashMap<IntArrayList> byParticipant = new Int2ObjectHashMap<>();

    // By id.
    private int[] rows = new int[FIRST_CAPACITY];
    private int[] owners = new int[FIRST_CAPACITY];

    /** Rows that were ever in use. A free one has no participant. */
    private int rowCount;

    /** Reads accounts by ascending id. */
    static final class Cursor {
        private final Rows rows;
        private final int count;
        private final StringBuilder name = new StringBuilder();
        private SortedRows sorted;
        private int current;

        private Cursor(Rows rows, int count) {
            this.rows = rows;
            this.count = count;
        }

        /** Sorts a little; false once {@link #next} may be called. */
        boolean sort() {
            if (sorted == null) {
                sorted = new SortedRows(
                        count,
                        row -> SortedRows.key(
                                0, rows.get(row, IDS) >> Integer.SIZE > 0 ? (int) rows.get(row, IDS) : -1));
            }
            return sorted.scan();
        }

        /** Moves to the next account; false after the last. */
        boolean next() {
            current = sorted.next(0);
            return current != SortedRows.NONE;
        }

        int id() {
            return (int) rows.get(current, IDS);
        }

        int participantId() {
            return (int) (rows.get(current, IDS) >>> Integer.SIZE);
        }

        CharSequence name() {
            return readName(rows, current, name);
        }
    }

    /** Creates a registry without accounts. No result depends on the seed. */
    public Accounts(int bound, Participants participants, long indexSeed) {
        ids = new IdRegistry(bound, MessageLimits.MAX_ACCOUNTS);
        this.participants = participants;
        rowsByName = new HandleTable(indexSeed);
    }

    /** Defines an account, or changes nothing; answers why not, or {@code NONE}. */
    public RejectReason defineAccount(int id, int participantId, String name) {
        if (id < 1) {
            return RejectReason.BAD_VALUE;
        }
        if (!NameRules.isNameOrEmpty(name)) {
            return RejectReason.BAD_TEXT;
        }
        if (ids.isTooHigh(id)) {
            return RejectReason.BOUND_REACHED;
        }
        if (participants.get(participantId) == null) {
            return RejectReason.UNKNOWN_PARTICIPANT;
        }
        if (has(id) || find(participantId, name) != 0) {
            return RejectReason.DUPLICATE_ID;
        }
        RejectReason reason = ids.checkRoom(id, 0);
        if (reason == RejectReason.NONE) {
            add(id, participantId, name);
        }
        return reason;
    }

    public IdRegistry ids() {
        return ids;
    }

    /** Removes an account to which nothing else in the state refers. */
    public void remove(int id) {
        IntArrayList own = byParticipant.get(owners[id]);
        own.removeAt(placeAfter(own, id) - 1);
        if (own.isEmpty()) {
            byParticipant.remove(owners[id]);
        }
        rowsByName.remove(rows[id]);
        table.free(rows[id]);
        owners[id] = 0;
        ids.retire(id);
    }

    private void add(int id, int participantId, String name) {
        if (id >= rows.length) {
            int capacity = 2 * Integer.highestOneBit(id);
            rows = Arrays.copyOf(rows, capacity);
            owners = Arrays.copyOf(owners, capacity);
        }
        int row = table.allocate();
        table.set(row, IDS, (long) participantId << Integer.SIZE | id);
        for (int column = NAME; column < COLUMNS; column++) {
            table.set(row, column, word(name, column));
        }
        rows[id] = row;
        owners[id] = participantId;
        rowsByName.insert(hash(participantId, name), row);
        IntArrayList own = byParticipant.computeIfAbsent(participantId, key -> new IntArrayList());
        own.addInt(placeAfter(own, id), id);
        ids.add(id);
        rowCount = Math.max(rowCount, row + 1);
    }

    private static long word(String name, int column) {
        int first = (column - NAME) * Long.BYTES;
        long word = 0;
        for (int i = Math.min(name.length(), first + Long.BYTES) - 1; i >= first; i--) {
            word = word << Byte.SIZE | name.charAt(i);
        }
        return word;
    }

    private int hash(int participantId, String name) {
        int hash = rowsByName.hash(0, participantId);
        for (int column = NAME; column < COLUMNS; column++) {
            hash = rowsByName.hash(word(name, column), hash);
        }
        return hash;
    }

    /** The id of the account with a valid name, or 0. */
    private int find(int participantId, String name) {
        int hash = hash(participantId, name);
        for (int row = rowsByName.first(hash); row != HandleTable.NONE; row = rowsByName.next(row, hash)) {
            Account account = read(table, row);
            if (account.participantId() == participantId && account.name().equals(name)) {
                return account.id();
            }
        }
        return 0;
    }

    private static Account read(Rows from, int row) {
        long ids = from.get(row, IDS);
        String name = readName(from, row, new StringBuilder()).toString();
        return new Account((int) ids, (int) (ids >>> Integer.SIZE), name);
    }

    private static CharSequence readName(Rows from, int row, StringBuilder into) {
        into.setLength(0);
        for (int column = NAME; column < COLUMNS; column++) {
            for (long word = from.get(row, column); word != 0; word >>>= Byte.SIZE) {
                into.append((char) (word & 0xFF));
            }
        }
        return into;
    }

    /** Names of one participant's things, made unique over all participants. */
    static String key(int participantId, String name) {
        return participantId + "/" + name;
    }

    public boolean has(int id) {
        return ownerOf(id) != 0;
    }

    /** A new object, or null. */
    public Account get(int id) {
        return has(id) ? read(table, rows[id]) : null;
    }

    public Account byName(int participantId, String name) {
        return get(find(participantId, name));
    }

    /** Of an account that exists. */
    public boolean isAnonymous(int id) {
        return table.get(rows[id], NAME) == 0;
    }

    /** Reads the accounts as they are now from the copy that a function makes of their table. */
    Cursor cursor(Function<SideTable, Rows> copier) {
        return new Cursor(copier.apply(table), rowCount);
    }

    /** Bytes that such a copy takes. */
    public long copyLength() {
        return table.memoryBytes();
    }

    /** Number of the participant that owns an account, 0 where there is no such account. */
    public int ownerOf(int accountId) {
        return accountId > 0 && accountId < owners.length ? owners[accountId] : 0;
    }

    /** The next greater id among the accounts of a participant, or of all for 0; 0 where there is none. */
    public int next(int participantId, int accountId) {
        if (participantId == 0) {
            return ids.next(accountId);
        }
        IntArrayList own = byParticipant.get(participantId);
        int place = own == null ? 0 : placeAfter(own, accountId);
        return own != null && place < own.size() ? own.getInt(place) : 0;
    }

    private static int placeAfter(IntArrayList own, int accountId) {
        int low = 0;
        int high = own.size();
        while (low < high) {
            int middle = low + high >>> 1;
            if (own.getInt(middle) <= accountId) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    public int count() {
        return ids.count();
    }

    /** No account has a number above this one, the greatest defined. */
    public int lastId() {
        return ids.last();
    }
}
