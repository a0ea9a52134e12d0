package org.tallystick.engine.market;

import static org.tallystick.engine.book.SpecialTerms.ABSENT;

import org.agrona.collections.Int2ObjectHashMap;
import org.tallystick.codecs.types.SelfTradePrevention;
import org.tallystick.engine.book.OrderTerms;
import org.tallystick.engine.book.Orders;
import org.tallystick.engine.book.Term;
import org.tallystick.engine.risk.AccountOwners;

/** Tells which orders have one owner, and which self-trade prevention an aggressor has. */
public final class SelfTrades {

    public static final SelfTradePrevention AT_FIRST = SelfTradePrevention.CANCEL_RESTING;

    private final Orders orders;
    private final OrderTerms terms;
    private final Int2ObjectHashMap<SelfTradePrevention> defaults = new Int2ObjectHashMap<>();

    /** Null under rules without self-trade prevention. */
    private AccountOwners owners;

    SelfTrades(Orders orders) {
        this.orders = orders;
        this.terms = orders.terms();
    }

    void owners(AccountOwners owners) {
        this.owners = owners;
    }

    public SelfTradePrevention defaultOf(int participantId) {
        return defaults.getOrDefault(participantId, AT_FIRST);
    }

    public void defaultOf(int participantId, SelfTradePrevention mode) {
        if (mode == AT_FIRST) {
            defaults.remove(participantId);
        } else {
            defaults.put(participantId, mode);
        }
    }

    boolean haveOneOwner(int order, int other) {
        long group = terms.get(order, Term.SELF_TRADE_GROUP);
        if (owners == null || group != terms.get(other, Term.SELF_TRADE_GROUP)) {
            return false;
        }
        return group == ABSENT
                ? haveOneAccount(order, other)
                : owners.participantOf(orders.accountId(order)) == owners.participantOf(orders.accountId(other));
    }

    /** Whether orders without a self-trade group have one owner. */
    boolean haveOneAccount(int order, int other) {
        int account = orders.accountId(order);
        return account == orders.accountId(other) && owners != null && !owners.isAnonymous(account);
    }

    SelfTradePrevention modeOf(int aggressor) {
        long stated = terms.get(aggressor, Term.SELF_TRADE_PREVENTION);
        return stated == ABSENT
                ? defaultOf(owners.participantOf(orders.accountId(aggressor)))
                : SelfTradePrevention.get((short) stated);
    }
}
