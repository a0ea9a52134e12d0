package org.tallystick.engine.risk;

/**
 * The sets in which the orders of one account, session and instrument count. A participant keeps those of its latest order,
 * because the next is often of the same kind. Changes of the open orders are then added up here, and compared with the
 * least room that any set has. So an order costs about the same however many sets there are. The sets get the changes when
 * another order needs them, or when somebody reads them.
 */
final class OrderLimits {
    private static final int MOST_SETS = 6;

    /** So many changes of at most {@link Amounts#MOST} / 4,096 cannot add up to an overflow. */
    private static final int MOST_PENDING = 1 << 10;

    private static final long MOST_PENDING_AMOUNT = Amounts.MOST >> 12;

    private final LimitSet[] sets = new LimitSet[MOST_SETS];
    private final OrderUse pending = new OrderUse();
    private final LimitRoom room = new LimitRoom();
    private int count;
    private int pendingCount;
    private boolean isRoomKnown;
    private int accountId;
    private int sessionId;
    private int instrumentId;

    boolean isFor(int account, int session, int instrument) {
        return (account ^ accountId | session ^ sessionId | instrument ^ instrumentId) == 0;
    }

    void take(
            int account,
            int session,
            int instrument,
            LimitTable.Sets participant,
            LimitTable.Sets ofAccount,
            LimitTable.Sets ofSession) {
        settle();
        accountId = account;
        sessionId = session;
        instrumentId = instrument;
        count = 0;
        add(participant);
        add(ofAccount);
        add(ofSession);
    }

    private void add(LimitTable.Sets owner) {
        if (owner != null && owner.general != null) {
            sets[count++] = owner.general;
        }
        LimitSet own = owner == null ? null : owner.of(instrumentId);
        if (own != null) {
            sets[count++] = own;
        }
    }

    /** Settles, and is for no order any more: no account has the id 0. */
    void forget() {
        settle();
        accountId = 0;
    }

    /** Gives the sets what is pending. */
    void settle() {
        for (int i = 0; pendingCount > 0 && i < count; i++) {
            sets[i].add(pending);
        }
        pending.clear();
        pendingCount = 0;
        isRoomKnown = false;
    }

    /** Passes most orders that are not marked short. The added amounts are less than the order's own in a replace. */
    boolean certainlyAllow(int side, long quantity, long value, long orders, long addedQuantity, long addedValue) {
        if (!isRoomKnown) {
            findRoom();
        }
        return room.holds(quantity, value)
                && room.holds(pending, side, orders, addedQuantity, addedValue)
                && haveTokens();
    }

    private void findRoom() {
        room.clear();
        for (int i = 0; i < count; i++) {
            sets[i].narrow(room);
        }
        isRoomKnown = true;
    }

    private boolean haveTokens() {
        long left = 0;
        for (int i = 0; i < count; i++) {
            left |= sets[i].tokensAfterOne();
        }
        return left >= 0;
    }

    void count(int side, int flags, long orders, long quantity, long value) {
        boolean isSmall = Math.abs(quantity) + Math.abs(value) < MOST_PENDING_AMOUNT;
        if (!isSmall || pendingCount == MOST_PENDING) {
            settle();
        }
        pending.add(side, flags, orders, quantity, value);
        pendingCount = isSmall ? pendingCount + 1 : MOST_PENDING;
    }

    void pay(long message, long nowNs) {
        for (int i = 0; i < count; i++) {
            sets[i].pay(message, nowNs);
        }
    }

    void traded(int side, long quantity, long value, long nowNs) {
        for (int i = 0; i < count; i++) {
            sets[i].traded(side, quantity, value, nowNs);
        }
        room.traded(side, quantity, value);
    }
}
