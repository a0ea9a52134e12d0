package org.tallystick.engine.risk;

import java.util.Arrays;
import org.tallystick.engine.request.Owner;

/**
 * The sets in which the orders of one account, session and instrument count: at most two for each of the three owners.
 * Every change reaches the sets at once, so this list may be forgotten at any time.
 */
final class OrderLimits {
    private static final int MOST_SETS = 6;

    private final LimitSet[] sets = new LimitSet[MOST_SETS];
    private Amounts amounts;
    private int count;

    /** The first sets: those of the participant and the session for all instruments. */
    private int sessionCount;

    private int participantId = Owner.NO_ID;
    private int accountId;
    private int sessionId;
    private int instrumentId;

    boolean isFor(int account, int session, int instrument) {
        return (account ^ accountId | session ^ sessionId | instrument ^ instrumentId) == 0;
    }

    boolean isOfSession(int participant, int session) {
        return (participant ^ participantId | session ^ sessionId) == 0;
    }

    /** Begins the list for another session. Either set may be null. */
    void beginSession(int participant, int session, LimitSet ofParticipant, LimitSet ofSession) {
        participantId = participant;
        sessionId = session;
        count = 0;
        add(ofParticipant);
        add(ofSession);
        sessionCount = count;
    }

    /** Goes on with other orders of the same session. Their further sets are to be added. */
    void begin(int account, int instrument, Amounts ofInstrument) {
        accountId = account;
        instrumentId = instrument;
        amounts = ofInstrument;
        count = sessionCount;
    }

    /** The set may be null. */
    void add(LimitSet set) {
        if (set != null) {
            sets[count++] = set;
        }
    }

    Amounts amounts() {
        return amounts;
    }

    /** Makes the list fit no order: no account has the id 0. */
    void forget() {
        beginSession(Owner.NO_ID, 0, null, null);
        begin(0, 0, null);
        Arrays.fill(sets, null);
    }

    /** Passes most orders that are not marked short. A replace counts as one more order, which only makes it less certain. */
    boolean certainlyAllow(int side, long price, long units) {
        long quantity = amounts.quantity(units);
        long value = amounts.value(price, units);
        for (int i = 0; i < count; i++) {
            if (!sets[i].certainlyAllows(side, quantity, value)) {
                return false;
            }
        }
        return true;
    }

    /** Counts a change that takes a token: an order is entered, or loses its priority. */
    void countMessage(int side, int flags, long orders, long quantity, long value, long message, long nowNs) {
        long moreQuantity = Math.max(0, quantity);
        long moreValue = Math.max(0, value);
        for (int i = 0; i < count; i++) {
            LimitSet set = sets[i];
            set.takeHeadroom(moreQuantity, moreValue, 1);
            set.add(side, flags, orders, quantity, value);
            set.pay(message, nowNs);
        }
    }

    /** Counts a change of a live order that takes no token. */
    void count(int side, int flags, long orders, long quantity, long value) {
        for (int i = 0; i < count; i++) {
            LimitSet set = sets[i];
            set.takeHeadroom(Math.max(0, quantity), Math.max(0, value), 0);
            set.add(side, flags, orders, quantity, value);
        }
    }

    /** Takes off a whole order, at the price at which the order was counted. */
    void uncount(int side, int flags, long price, long units) {
        long quantity = amounts.quantity(units);
        long value = amounts.value(price, units);
        for (int i = 0; i < count; i++) {
            sets[i].add(side, flags, -1, -quantity, -value);
        }
    }

    /** Counts the change of an order by a fill, and the trade of so many units at this price. */
    void countFill(int side, int flags, long orders, long quantity, long value, long price, long units, long nowNs) {
        long tradedQuantity = amounts.quantity(units);
        long tradedValue = amounts.value(price, units);
        long moreValue = tradedValue + Math.max(0, value);
        for (int i = 0; i < count; i++) {
            LimitSet set = sets[i];
            set.takeHeadroom(tradedQuantity, moreValue, 0);
            set.add(side, flags, orders, quantity, value);
            set.traded(side, tradedQuantity, tradedValue, nowNs);
        }
    }
}
