package org.tallystick.client.trading;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** One status for the cancels of several orders. It follows them while the trader is polled. */
public final class CancelGroup {
    private final int size;
    private final CompletableFuture<CancelGroup> done;
    private final List<Dialog> failed = new ArrayList<>();
    private final VenueSession[] venues;
    private int cancelled;
    private int endedOtherwise;

    CancelGroup(Trader trader, long[] ids) {
        size = ids.length;
        venues = trader.venues;
        done = trader.newFuture();
        for (long id : ids) {
            Dialog order = trader.dialog(id);
            if (order != null && order.isCancelPending() || trader.cancel(id)) {
                trader.answered(id).whenComplete((answer, failure) -> count(order));
            } else if (order != null && order.ending() == Ending.SESSION_ENDED) {
                failed.add(order.keep());
            } else {
                endedOtherwise++;
            }
        }
        completeIfDone();
    }

    private void count(Dialog order) {
        if (order.ending() == Ending.CANCELLED) {
            cancelled++;
        } else if (order.isEnded() && order.ending() != Ending.SESSION_ENDED) {
            endedOtherwise++;
        } else {
            failed.add(order);
        }
        completeIfDone();
    }

    private void completeIfDone() {
        if (pending() == 0) {
            done.complete(this);
        }
    }

    public int size() {
        return size;
    }

    /** Orders whose cancel is held or under way. */
    public int pending() {
        return size - cancelled - endedOtherwise - failed.size();
    }

    public int cancelled() {
        return cancelled;
    }

    /** Orders that filled or ended in another way before their cancel, and unknown ids. */
    public int endedOtherwise() {
        return endedOtherwise;
    }

    /** Orders that may still be live: the cancel was refused, or the session has ended. */
    public List<Dialog> failed() {
        return List.copyOf(failed);
    }

    /**
     * The venues or shards of a router that are away now. Cancels for them are held. One that was never connected may have orders
     * that this client does not know.
     */
    public List<String> venuesAway() {
        return Stream.of(venues)
                .filter(venue -> !venue.isReady() && !venue.catalogue.venue.isEmpty())
                .map(venue -> venue.catalogue.venue)
                .toList();
    }

    /** Completes when nothing is pending. It never fails: see {@link #failed}. */
    public CompletableFuture<CancelGroup> done() {
        return done;
    }

    @Override
    public String toString() {
        return cancelled + " of " + size + " cancelled, " + endedOtherwise + " ended otherwise, " + failed.size()
                + " failed, " + pending() + " pending";
    }
}
