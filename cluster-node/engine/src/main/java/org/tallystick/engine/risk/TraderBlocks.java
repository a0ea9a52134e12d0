package org.tallystick.engine.risk;

import java.util.BitSet;
import java.util.Collection;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.agrona.collections.Long2ObjectHashMap;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.types.CancelReason;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.Scope;
import org.tallystick.codecs.types.SiteState;
import org.tallystick.codecs.types.TraderStatus;
import org.tallystick.engine.request.Owner;

/** Who is blocked, killed or frozen, and the check that follows from it. */
public final class TraderBlocks implements OrderCheck {
    private static final Refusal BLOCKED = new Refusal(RejectReason.BLOCKED, CancelReason.KILLED);
    private static final Refusal FROZEN = new Refusal(RejectReason.FROZEN, CancelReason.KILLED);
    private static final int OWNER_BITS = 33;

    public record Block(Owner owner, TraderStatus status) {}

    /** By participant, then by {@link Owner#key}. */
    private final NavigableMap<Long, Block> inOrder = new TreeMap<>();

    /** By {@link Owner#key}; looked up, and never walked through. */
    private final Long2ObjectHashMap<Block> byOwner = new Long2ObjectHashMap<>();

    /** The participants that have any, so that the orders of all others pass at once. */
    private final BitSet participants = new BitSet();

    /** In the same order as the blocks. */
    private final NavigableMap<Long, Owner> freezes = new TreeMap<>();

    private final BitSet frozenParticipants = new BitSet();
    private final BitSet frozenAccounts = new BitSet();

    private final BitSet debtors = new BitSet();
    private boolean isMoneyHeld;
    private SiteState site = SiteState.OPEN;
    private int killed;

    public boolean isEmpty() {
        return participants.isEmpty();
    }

    public int count() {
        return byOwner.size();
    }

    /** Whether a participant, or one of its accounts or sessions, is blocked or frozen, or its money is held. */
    public boolean concern(int participantId) {
        return participants.get(participantId);
    }

    /** How many of the {@link #count} are killed. */
    public int killed() {
        return killed;
    }

    public TraderStatus statusOf(Scope scope, int id) {
        Block block = byOwner.get(Owner.key(scope, id));
        return block == null ? TraderStatus.ACTIVE : block.status;
    }

    public void set(Owner owner, TraderStatus status) {
        long key = Owner.key(owner.scope(), owner.id());
        long place = placeOf(owner.participantId()) + key;
        killed -= statusOf(owner.scope(), owner.id()) == TraderStatus.KILLED ? 1 : 0;
        killed += status == TraderStatus.KILLED ? 1 : 0;
        if (status == TraderStatus.ACTIVE) {
            byOwner.remove(key);
            inOrder.remove(place);
        } else {
            Block block = new Block(owner, status);
            byOwner.put(key, block);
            inOrder.put(place, block);
        }
        review(owner.participantId());
    }

    private void review(int participantId) {
        participants.set(
                participantId,
                isMoneyHeld(participantId)
                        || !from(participantId, 0).isEmpty()
                        || !freezesFrom(participantId, 0).isEmpty());
    }

    /** The owner is a participant or an account. A freeze is independent of any block. */
    public void freeze(Owner owner, boolean isFrozen) {
        freezes.compute(
                placeOf(owner.participantId()) + Owner.key(owner.scope(), owner.id()),
                (place, before) -> isFrozen ? owner : null);
        (owner.scope() == Scope.ACCOUNT ? frozenAccounts : frozenParticipants).set(owner.id(), isFrozen);
        review(owner.participantId());
    }

    /** Holds or releases everybody's money. It flags all participants, so that ordinary orders need no further test. */
    public void holdMoney(boolean isHeld) {
        isMoneyHeld = isHeld;
        participants.set(0, MessageLimits.MAX_PARTICIPANT_ID + 1, isHeld);
        participants.or(debtors);
        inOrder.values().forEach(block -> participants.set(block.owner.participantId()));
        freezes.values().forEach(owner -> participants.set(owner.participantId()));
    }

    /** The same for one participant, who owes a lost transfer. */
    public void holdMoneyOf(int participantId, boolean isHeld) {
        debtors.set(participantId, isHeld);
        review(participantId);
    }

    public SiteState site() {
        return site;
    }

    public void site(SiteState state) {
        site = state;
    }

    public boolean isSiteOpen() {
        return site == SiteState.OPEN;
    }

    /** Why a site that is not open rejects a command. */
    public RejectReason siteRejection() {
        return site == SiteState.RETIRED ? RejectReason.SITE_RETIRED : RejectReason.SITE_CLOSED;
    }

    public boolean isMoneyHeld() {
        return isMoneyHeld;
    }

    public boolean isMoneyHeld(int participantId) {
        return isMoneyHeld || debtors.get(participantId);
    }

    /** The account may be absent. */
    public boolean isFrozen(int participantId, int accountId) {
        return frozenParticipants.get(participantId) || accountId > 0 && frozenAccounts.get(accountId);
    }

    public Collection<Owner> freezes() {
        return freezes.values();
    }

    /** As {@link #from}. */
    public Collection<Owner> freezesFrom(int participantId, long key) {
        return part(freezes, participantId, key);
    }

    private static long placeOf(int participantId) {
        return (long) participantId << OWNER_BITS;
    }

    /** The blocks of a participant, its accounts and its sessions, from an {@link Owner#key} on. */
    public Collection<Block> from(int participantId, long key) {
        return part(inOrder, participantId, key);
    }

    private static <T> Collection<T> part(NavigableMap<Long, T> all, int participantId, long key) {
        long first = placeOf(participantId) + Math.min(key, placeOf(1));
        return all.subMap(first, placeOf(participantId + 1)).values();
    }

    public Collection<Block> all() {
        return inOrder.values();
    }

    public void forgetSession(int sessionId) {
        Block block = byOwner.get(Owner.key(Scope.SESSION, sessionId));
        if (block != null) {
            set(block.owner, TraderStatus.ACTIVE);
        }
    }

    /** A request is rejected by any trading block. An order that the exchange moves is cancelled only by a kill. */
    @Override
    public Refusal check(OrderCandidate order) {
        if (isFrozen(order.participantId, order.accountId)) {
            order.breach.clear();
            return FROZEN;
        }
        boolean isRefused = concern(order.participantId)
                && (refuses(Scope.PARTICIPANT, order.participantId, order)
                        || refuses(Scope.ACCOUNT, order.accountId, order)
                        || refuses(Scope.SESSION, order.sessionId, order)
                        || refuses(Scope.SESSION, order.senderId, order));
        return isRefused ? BLOCKED : null;
    }

    private boolean refuses(Scope scope, int id, OrderCandidate order) {
        TraderStatus status = statusOf(scope, id);
        order.breach.clear().scope = scope;
        return status == TraderStatus.KILLED || status == TraderStatus.BLOCKED && order.way.isRequest();
    }
}
