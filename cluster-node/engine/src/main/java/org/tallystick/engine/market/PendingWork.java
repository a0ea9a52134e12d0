package org.tallystick.engine.market;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.agrona.collections.Int2ObjectHashMap;
import org.agrona.collections.IntArrayList;
import org.tallystick.engine.book.Orders;
import org.tallystick.engine.request.MassCancel;

/**
 * The long work of {@code docs/reference/matching-rules.md}, which goes on from the timer, a bounded number of orders at a time.
 * Its progress, the order to visit next, is part of the state.
 */
final class PendingWork {
    static final int NO_SESSION = 0;

    private final LiveOrders live;
    private final Orders orders;
    private final Cancellations cancellations;
    private final MarketEvents events;
    private final WorkBudget workBudget;

    /** With a budget, the cancels that this transaction has asked for. They join the queue if their first step does not end them. */
    private final List<LongWork> requested = new ArrayList<>();

    private final IntArrayList visiting = new IntArrayList();
    private final ArrayDeque<LongWork> queue = new ArrayDeque<>();

    /** The work that has skipped an order in this step, and begins again in a later one. */
    private final ArrayDeque<LongWork> repeating = new ArrayDeque<>();

    private boolean hasSkipped;

    /** Cancels on disconnect that are pending, by session; looked up, and never walked through. */
    private final Int2ObjectHashMap<DisconnectCancel> disconnects = new Int2ObjectHashMap<>();

    private long stepBudget;

    /** Whether work was added where none was pending, and has not had its step. */
    private boolean isNew;

    /** Order that the oldest work visits next. */
    private int next = Orders.NONE;

    PendingWork(LiveOrders live, Cancellations cancellations, WorkBudget workBudget, MarketEvents events) {
        this.workBudget = workBudget;
        this.live = live;
        this.orders = live.orders();
        this.cancellations = cancellations;
        this.events = events;
        live.departures(this);
    }

    /** Bounds the orders visited in one step; {@link Long#MAX_VALUE} where all is done within the command. */
    void bound(long stepBudget) {
        this.stepBudget = stepBudget;
    }

    boolean isMassCancelPending(int accountId) {
        for (LongWork work : queue) {
            if (work instanceof MassCancelWork && work.scope.accountId == accountId) {
                return true;
            }
        }
        return false;
    }

    void massCancel(MassCancel request) {
        add(new MassCancelWork(live, cancellations, events, request));
        begin();
    }

    /** An instrument has one expiry at a time. Only a final price can close it during one, and that leaves no orders. */
    void expire(Instrument instrument) {
        if (!instrument.isExpiring()) {
            add(new DayOrderExpiry(live, cancellations, instrument));
            begin();
        }
    }

    /** Adds the cancel of a session's orders, or lets the one that is pending reach further; {@link #begin} is to follow. */
    void disconnect(int sessionId) {
        LongWork pending = disconnects.get(sessionId);
        if (pending == null) {
            add(new DisconnectCancel(live, cancellations, sessionId, disconnects));
        } else {
            pending.endOrderId = live.ids().next();
            // It may have visited its last order already, and there are more now.
            if (pending == queue.peek() && pending.started && next == Orders.NONE) {
                next = pending.first();
            }
        }
    }

    private void add(LongWork work) {
        if (workBudget.isInForce() && work.kind != WorkState.Kind.EXPIRY) {
            requested.add(work);
        } else {
            isNew |= queue.isEmpty();
            queue.add(work);
        }
    }

    /** Lets work that was added have one step together, where none was pending before. */
    void begin() {
        if (isNew) {
            step(stepBudget);
        }
        beginRequested();
    }

    /** The first step does not wait for older work, so that nobody's orders stay because somebody else has many. */
    void beginRequested() {
        long left = stepBudget;
        for (int i = 0; i < requested.size(); i++) {
            left -= takeFirstStep(requested.get(i), left);
        }
        requested.clear();
    }

    /** Answers how many orders it visited. Work that is not finished begins again with its first order when its turn comes. */
    private int takeFirstStep(LongWork work, long most) {
        int order = work.first();
        int participantId = order == Orders.NONE ? 0 : live.participantOf(order);
        long visits = workBudget.visitLimit(participantId, most);
        long before = events.eventSeq();
        visiting.clear();
        for (; order != Orders.NONE && visiting.size() < visits; order = work.after(order)) {
            visiting.addInt(order);
        }
        hasSkipped = false;
        for (int i = 0; i < visiting.size(); i++) {
            if (orders.isLive(visiting.getInt(i))) {
                end(work, visiting.getInt(i));
            }
        }
        if (order == Orders.NONE && !hasSkipped) {
            work.finish();
        } else {
            queue.add(work);
        }
        workBudget.chargeVisits(participantId, visiting.size(), before);
        return visiting.size();
    }

    void step(long visits) {
        isNew = false;
        long budget = visits;
        while (budget > 0 && !queue.isEmpty()) {
            LongWork work = queue.peek();
            if (!work.started) {
                work.started = true;
                next = work.first();
            }
            hasSkipped = false;
            while (next != Orders.NONE && budget > 0) {
                budget--;
                if (!end(work, next)) {
                    next = work.after(next);
                }
            }
            if (hasSkipped) {
                next = Orders.NONE;
                work.started = false;
                repeating.add(queue.remove());
            } else if (next == Orders.NONE) {
                queue.remove();
                work.finish();
            }
        }
        while (!repeating.isEmpty()) {
            queue.add(repeating.remove());
        }
    }

    /** Ends an order that the work reaches, unless an unfinished uncross needs the order. Returns whether it has ended. */
    private boolean end(LongWork work, int order) {
        if (!work.reaches(order)) {
            return false;
        }
        if (cancellations.links().isInUncross(order)) {
            hasSkipped = true;
            return false;
        }
        work.end(order);
        work.affected++;
        return true;
    }

    /** Called before an order leaves its place: an expiry walks on. */
    void onLeavingBook(int order) {
        if (order == next && queue.peek() instanceof DayOrderExpiry expiry) {
            next = expiry.after(order);
        }
    }

    /** Called before an order that was live is freed: all work but an expiry walks on. */
    void onRetire(int order) {
        if (order == next) {
            next = queue.peek().after(order);
        }
    }

    /** The instrument has no orders left. */
    void forget(Instrument delisted) {
        if (delisted.isExpiring()) {
            queue.removeIf(work -> work instanceof DayOrderExpiry && work.scope.instrumentId == delisted.id());
        }
    }

    boolean involves(int sessionId) {
        for (LongWork work : queue) {
            if (work.scope.sessionId == sessionId) {
                return true;
            }
        }
        return false;
    }

    boolean visitsNext(int order) {
        return order == next;
    }

    int count() {
        return queue.size();
    }

    void forEach(Consumer<WorkState> visitor) {
        long nextOrderId = next == Orders.NONE ? 0 : orders.orderId(next);
        for (LongWork work : queue) {
            visitor.accept(
                    new WorkState(work.kind, work.scope, work.endOrderId, work.affected, work.started, nextOrderId));
            nextOrderId = 0;
        }
    }

    /** Adds work as a snapshot says, oldest first; the orders are in their places already. Answers whether it can be. */
    boolean restore(WorkState state, Instrument instrument) {
        MassCancel scope = state.scope();
        boolean canBe = switch (state.kind()) {
            case MASS_CANCEL -> true;
            case EXPIRY -> instrument != null;
            case DISCONNECT -> scope.sessionId != NO_SESSION && !disconnects.containsKey(scope.sessionId);
        };
        int order = state.nextOrderId() == 0 ? Orders.NONE : live.find(state.nextOrderId());
        if (!canBe || state.nextOrderId() != 0 && order == Orders.NONE) {
            return false;
        }
        LongWork work = switch (state.kind()) {
            case MASS_CANCEL -> new MassCancelWork(live, cancellations, events, scope);
            case EXPIRY -> new DayOrderExpiry(live, cancellations, instrument);
            case DISCONNECT -> new DisconnectCancel(live, cancellations, scope.sessionId, disconnects);
        };
        work.endOrderId = state.endOrderId();
        work.affected = state.affected();
        work.started = state.started();
        queue.add(work);
        next = order == Orders.NONE ? next : order;
        return true;
    }
}
