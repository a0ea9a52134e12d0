package org.tallystick.engine.reference;

import static org.tallystick.engine.reference.ReferenceChecks.blameIf;
import static org.tallystick.engine.reference.ReferenceInstrument.those;

import java.util.List;
import java.util.Set;
import org.tallystick.codecs.types.RejectReason;

/** The reserve of the shared capacity limits: section 2 of {@code docs/reference/protection.md}. */
final class ReferenceQuotas {
    private static final long ONE_PERCENT = 10_000;
    private static final long ALL = 100 * ONE_PERCENT;

    private final ReferenceMarket market;
    private long reservePercent = 10 * ONE_PERCENT;
    private long guaranteedPercent = ONE_PERCENT;

    ReferenceQuotas(ReferenceMarket market) {
        this.market = market;
    }

    void set(Fields command) {
        blameIf(command.number("reservePercent") > ALL / 2, RejectReason.BAD_VALUE, "reservePercent");
        blameIf(command.number("guaranteedPercent") > ALL, RejectReason.BAD_VALUE, "guaranteedPercent");
        reservePercent = command.number("reservePercent");
        guaranteedPercent = command.number("guaranteedPercent");
        market.tell(command.renamed("SharesSet"));
    }

    private long reserve(long bound) {
        return market.rulesVersion < 3 ? 0 : bound * reservePercent / ALL;
    }

    private boolean isGuaranteed(long bound, long own) {
        return market.rulesVersion >= 3 && own <= Math.max(4, reserve(bound) * guaranteedPercent / ALL);
    }

    /** Whether a capacity limit allows this total usage, with one participant's part of it. */
    boolean allows(long bound, long all, long own) {
        if (all <= bound - reserve(bound) || all > bound) {
            return all <= bound;
        }
        market.note(isGuaranteed(bound, own) ? RareCase.RESERVE_GRANTED : RareCase.RESERVE_REFUSED);
        return isGuaranteed(bound, own);
    }

    /** Whether a capacity limit on some orders allows a participant more of them. */
    boolean allows(long bound, List<ReferenceOrder> counted, int participantId, int more) {
        return allows(bound, counted.size() + more, countOf(counted, participantId) + more);
    }

    boolean allowsInCall(ReferenceInstrument instrument, int participantId, int more) {
        long bound = market.terms.maxAuctionOrders();
        long all = (instrument.isDerivative() ? instrument.placed().size() : instrument.restingOrders()) + more;
        long own = countOf(instrument.live, participantId) + more;
        if (all > bound && isGuaranteed(bound, own)) {
            market.note(RareCase.FULL_BOOK_GRANTED);
            return true;
        }
        return allows(bound, all, own);
    }

    /** Whether the capacity limit allows more orders that do not count. */
    boolean allowsUncounted(ReferenceInstrument instrument, int participantId, int more) {
        if (!market.keepsCover() || !instrument.isDerivative()) {
            return true;
        }
        List<ReferenceOrder> uncounted = those(instrument.live, order -> !ReferenceFunds.standsToCount(order));
        return !market.noteIf(
                !allows(market.terms.maxAuctionOrders() / 2, uncounted, participantId, more),
                RareCase.UNCOUNTED_BOUND_REACHED);
    }

    /** Whether the quota of positions allows an account to have one. */
    boolean allowsPosition(ReferenceInstrument instrument, int accountId) {
        Set<Integer> accounts = market.funds.accountsIn(instrument);
        if (!market.keepsCover() || !instrument.isDerivative() || !accounts.add(accountId)) {
            return true;
        }
        long own = accounts.stream()
                .filter(each -> VenueAccess.sessionOf(each) == VenueAccess.sessionOf(accountId))
                .count();
        return !market.noteIf(
                !allows(instrument.contract.maxPositions(), accounts.size(), own), RareCase.POSITION_QUOTA_REACHED);
    }

    private static long countOf(List<ReferenceOrder> orders, int participantId) {
        return orders.stream()
                .filter(order -> order.participantId() == participantId)
                .count();
    }
}
