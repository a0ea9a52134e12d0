package org.tallystick.engine.index;

import java.util.BitSet;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.engine.request.Owner;

/** The ids of instruments, participants or accounts: those in use, and the retired ones, which are never used again. */
public final class IdRegistry {
    private final BitSet live = new BitSet();
    private final BitSet retired = new BitSet();
    private final int ceiling;
    private int capacity;
    private int count;
    private long revision;

    /** Under older rules the capacity is also the highest id. */
    private boolean isSparse;

    public IdRegistry(int capacity, int ceiling) {
        this.capacity = capacity;
        this.ceiling = ceiling;
    }

    public void sparse(boolean isAllowed) {
        isSparse = isAllowed;
    }

    public boolean isSparse() {
        return isSparse;
    }

    public int capacity() {
        return capacity;
    }

    public void capacity(int limit) {
        capacity = limit;
    }

    public boolean isTooHigh(int id) {
        return id > (isSparse ? ceiling : capacity);
    }

    /** Why an id that is neither too high nor in use cannot be added once so many others are retired, or {@code NONE}. */
    public RejectReason checkRoom(int id, int retiring) {
        if (retired.get(id)) {
            return RejectReason.ID_RETIRED;
        }
        return count - retiring < capacity ? RejectReason.NONE : RejectReason.BOUND_REACHED;
    }

    public void add(int id) {
        live.set(id);
        count++;
    }

    public void retire(int id) {
        live.clear(id);
        retired.set(id);
        count--;
        revision++;
    }

    public boolean isFree(int id) {
        return !live.get(id) && !retired.get(id);
    }

    /** Only a snapshot changes it. */
    public BitSet retired() {
        return retired;
    }

    public int count() {
        return count;
    }

    /** The highest id in use, or 0. */
    public int last() {
        return Math.max(0, live.length() - 1);
    }

    /** The next greater id in use, or 0. */
    public int next(int id) {
        return Math.max(0, live.nextSetBit(id + 1));
    }

    /** The first free id above all retired ones, or else the lowest; {@link Owner#NO_ID} if there is none. */
    public int nextFree() {
        int id = live.nextClearBit(Math.max(1, retired.length()));
        if (isTooHigh(id)) {
            BitSet taken = (BitSet) live.clone();
            taken.or(retired);
            id = taken.nextClearBit(1);
        }
        return isTooHigh(id) ? Owner.NO_ID : id;
    }

    /** Ids that were ever used. */
    public int spent() {
        return count + retired.cardinality();
    }

    /** Rises when a definition changes or ends, so that clients can tell whether theirs are current. */
    public long revision() {
        return revision;
    }

    public void revise(long changes) {
        revision += changes;
    }
}
