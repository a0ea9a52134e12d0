package org.tallystick.engine.market;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import org.agrona.collections.Int2IntCounterMap;
import org.agrona.collections.Int2ObjectHashMap;
import org.agrona.collections.IntArrayList;
import org.agrona.collections.LongArrayList;
import org.tallystick.codecs.MessageLimits;
import org.tallystick.codecs.types.CancelReason;
import org.tallystick.codecs.types.OrderIdKind;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.engine.book.Orders;
import org.tallystick.engine.request.OrderFilter;
import org.tallystick.engine.request.Owner;
import org.tallystick.engine.risk.AccountOwners;

/**
 * Mass cancels by conditions, and kills. Unlike {@link PendingWork}, each begins at once and they take turns, so that
 * nobody's job waits for the end of another.
 */
public final class CancelJobs {
    private final LiveOrders live;
    private final Orders orders;
    private final Cancellations cancellations;
    private final MarketEvents events;
    private final WorkBudget workBudget;
    private final Deque<CancelJob> turns = new ArrayDeque<>();

    /** By {@link CancelJob#target}; looked up, and never walked through. */
    private final Int2ObjectHashMap<List<CancelJob>> byTarget = new Int2ObjectHashMap<>();

    private final Int2IntCounterMap massCancelsByAsker = new Int2IntCounterMap(0);
    private final IntArrayList listed = new IntArrayList();
    private CancelJob running;
    private int count;
    private int kills;
    private long stepBudget;

    CancelJobs(LiveOrders live, Cancellations cancellations, WorkBudget workBudget, MarketEvents events) {
        this.workBudget = workBudget;
        this.live = live;
        this.orders = live.orders();
        this.cancellations = cancellations;
        this.events = events;
        live.jobs(this);
    }

    void bound(long budget) {
        stepBudget = budget;
    }

    public int count() {
        return count;
    }

    /** How many of the {@link #count} are kills. */
    public int kills() {
        return kills;
    }

    /** In the order of their turns. */
    public Collection<CancelJob> all() {
        return turns;
    }

    /** Cancels the orders that match. Returns the reject reason, or {@code NONE}. The filter is the job's from now on. */
    public RejectReason start(OrderFilter filter) {
        if (filter.reason == CancelReason.MASS_CANCEL
                && massCancelsByAsker.get(filter.askerId) == MessageLimits.MAX_PENDING_MASS_CANCELS) {
            return RejectReason.WORK_PENDING;
        }
        CancelJob job = new CancelJob(filter, live.ids().next(), Math.max(AccountOwners.ANY, filter.accountId));
        rewind(job);
        enlist(job, 1);
        long visits = workBudget.visitLimit(filter.askerId, stepBudget);
        long before = events.eventSeq();
        workBudget.chargeVisits(filter.askerId, visits - run(job, visits, true), before);
        return RejectReason.NONE;
    }

    private void rewind(CancelJob job) {
        job.accountId = Math.max(AccountOwners.ANY, job.filter.accountId);
        job.next = Orders.NONE;
        if (job.walksSession()) {
            job.next = withinReach(job, live.sessions().first(job.filter.targetSessionId));
        } else if (job.filter.accountId != Owner.NO_ID) {
            job.next = withinReach(job, live.accounts().first(job.filter.accountId));
        }
    }

    /** Cancels those of the listed orders that match. Client order ids are those of the filter's account. */
    public void cancel(OrderFilter filter, OrderIdKind kind, LongArrayList ids) {
        listed.clear();
        for (int i = 0; i < ids.size(); i++) {
            int order = kind == OrderIdKind.ORDER_ID
                    ? live.find(ids.getLong(i))
                    : live.names().find(filter.accountId, ids.getLong(i));
            boolean isOwn = order != Orders.NONE
                    && (filter.participantId == Owner.NO_ID || filter.participantId == live.participantOf(order));
            if (!isOwn || listed.containsInt(order)) {
                filter.tooLate++;
            } else if (filter.matches(orders, order) && cancellations.postpone(order, filter.reason)) {
                filter.tooLate++;
            } else if (filter.matches(orders, order)) {
                listed.addInt(order);
            }
        }
        filter.cancelled = listed.size();
        for (int i = 0; i < listed.size(); i++) {
            if (orders.isLive(listed.getInt(i))) {
                cancellations.withdraw(listed.getInt(i), filter.reason);
            }
        }
        events.massCancelEnded(filter);
    }

    public boolean isKilling(Owner owner) {
        return killOf(owner) != null;
    }

    /** Continues an owner's kill out of turn, if there is one. The kill does not wait for an uncross. */
    void hurryKill(Owner owner, long budget) {
        CancelJob job = killOf(owner);
        if (job != null) {
            turns.remove(job);
            run(job, budget, false);
        }
    }

    private CancelJob killOf(Owner owner) {
        for (CancelJob job : byTarget.getOrDefault(owner.participantId(), List.of())) {
            if (job.filter.kills(owner)) {
                return job;
            }
        }
        return null;
    }

    /** Whether a job names a participant, or one of its accounts or sessions. */
    public boolean concern(int participantId) {
        return !byTarget.getOrDefault(participantId, List.of()).isEmpty();
    }

    /** A participant without jobs was closed. */
    public void forget(int participantId) {
        byTarget.remove(participantId);
    }

    boolean involves(int sessionId) {
        for (CancelJob job : turns) {
            if (job.filter.sessionId == sessionId || job.filter.targetSessionId == sessionId) {
                return true;
            }
        }
        return false;
    }

    /** Continues the jobs in turn, and returns how many orders they visited. */
    long step(long budget) {
        long left = budget;
        for (int jobs = turns.size(); left > 0 && jobs > 0; jobs--) {
            left = run(turns.remove(), left, true);
        }
        return budget - left;
    }

    /** A job that skips an order of an unfinished uncross begins again in its next turn. */
    private long run(CancelJob job, long budget, boolean waitsForUncross) {
        long left = budget;
        boolean hasSkipped = false;
        running = job;
        for (seek(job); job.next != Orders.NONE && left > 0; seek(job)) {
            left--;
            boolean matches = job.filter.matches(orders, job.next);
            if (matches && !(waitsForUncross && cancellations.links().isInUncross(job.next))) {
                cancellations.withdraw(job.next, job.filter.reason);
            } else {
                hasSkipped |= matches;
                job.next = after(job, job.next);
            }
        }
        running = null;
        if (hasSkipped) {
            rewind(job);
        }
        if (job.next == Orders.NONE && !hasSkipped) {
            enlist(job, -1);
            events.massCancelEnded(job.filter);
        } else {
            turns.add(job);
        }
        return left;
    }

    /** Advances to the next account that has orders to visit. */
    private void seek(CancelJob job) {
        while (job.next == Orders.NONE && !job.walksSession() && job.filter.accountId == Owner.NO_ID) {
            int accountId = live.owners().nextAccount(job.target(), job.accountId);
            if (accountId == AccountOwners.ANY) {
                return;
            }
            job.accountId = accountId;
            job.next = withinReach(job, live.accounts().first(accountId));
        }
    }

    private int after(CancelJob job, int order) {
        return withinReach(job, (job.walksSession() ? live.sessions() : live.accounts()).next(order));
    }

    private int withinReach(CancelJob job, int order) {
        return order != Orders.NONE && orders.orderId(order) < job.endOrderId ? order : Orders.NONE;
    }

    private void enlist(CancelJob job, int change) {
        count += change;
        kills += job.filter.reason == CancelReason.KILLED ? change : 0;
        if (job.filter.reason == CancelReason.MASS_CANCEL) {
            massCancelsByAsker.addAndGet(job.filter.askerId, change);
        }
        List<CancelJob> jobs = byTarget.computeIfAbsent(job.target(), target -> new ArrayList<>());
        if (change > 0) {
            jobs.add(job);
        } else {
            jobs.remove(job);
        }
    }

    /** Called before an order that was live is freed. */
    void onRetire(int order) {
        if (count > 0) {
            countEnd(order);
        }
    }

    private void countEnd(int order) {
        if (count == 1 && running != null && running.next == order) {
            countEnd(running, order);
        } else {
            countEnd(byTarget.get(live.participantOf(order)), order);
            countEnd(byTarget.get(AccountOwners.ANY), order);
        }
    }

    private void countEnd(List<CancelJob> jobs, int order) {
        for (int i = 0; jobs != null && i < jobs.size(); i++) {
            countEnd(jobs.get(i), order);
        }
    }

    private void countEnd(CancelJob job, int order) {
        if (orders.orderId(order) < job.endOrderId && job.filter.matches(orders, order)) {
            job.filter.cancelled += job.equals(running) ? 1 : 0;
            job.filter.tooLate += job.equals(running) ? 0 : 1;
        }
        if (job.next == order) {
            job.next = after(job, order);
        }
    }

    /** As a snapshot says, after the orders; the order id is 0 where there is none. */
    public void restore(CancelJob job, long nextOrderId) {
        job.next = nextOrderId == 0 ? Orders.NONE : live.find(nextOrderId);
        boolean isGood = job.next == Orders.NONE
                ? nextOrderId == 0
                : job.target() == AccountOwners.ANY || job.target() == live.participantOf(job.next);
        if (!isGood || job.accountId < 0 || job.accountId > MessageLimits.MAX_ACCOUNTS) {
            throw new IllegalStateException("bad mass cancel at order " + nextOrderId);
        }
        enlist(job, 1);
        turns.add(job);
    }
}
