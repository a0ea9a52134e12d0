package org.tallystick.client.trading;

import java.util.Objects;
import java.util.function.Consumer;
import org.agrona.LangUtil;
import org.tallystick.codecs.types.ChangeKind;
import org.tallystick.codecs.types.RejectReason;

/** Calls the user's listeners. What they throw is kept for the end of the poll, so that no dialog stops half-way. */
final class Callbacks {
    /** A call about an order, with up to two numbers. It captures nothing, so it is not allocated. */
    interface OrderCall {
        void make(DialogListener listener, OrderDialog order, long first, long second);
    }

    static final OrderCall PLACED = (listener, order, first, second) -> listener.onPlaced(order);
    static final OrderCall FILL = DialogListener::onFill;
    static final OrderCall CHANGED = (listener, order, first, second) -> listener.onChanged(order);
    static final OrderCall TRIGGERED = (listener, order, first, second) -> listener.onTriggered(order);
    static final OrderCall REFUSED = (listener, order, kind, reason) ->
            listener.onChangeRefused(order, ChangeKind.get((short) kind), RejectReason.get((short) reason));
    static final OrderCall ENDED = (listener, order, first, second) -> listener.onEnded(order);

    private static final int MAX_SUPPRESSED = 16;

    final TraderListener listener;
    private Throwable thrown;

    Callbacks(TraderListener listener) {
        this.listener = Objects.requireNonNull(listener, "listener");
    }

    static void warn(String message) {
        System.getLogger(Trader.class.getName()).log(System.Logger.Level.WARNING, message);
    }

    void tell(OrderCall call, OrderDialog order) {
        tell(call, order, 0, 0);
    }

    void tell(OrderCall call, OrderDialog order, long first, long second) {
        if (!order.isHidden) {
            make(call, listener, order, first, second);
            if (order.listener != null && order.listener != listener) {
                make(call, order.listener, order, first, second);
            }
        }
    }

    /** For what is rare. */
    void tell(Consumer<TraderListener> call) {
        make((ignored, order, first, second) -> call.accept(listener), listener, null, 0, 0);
    }

    private void make(OrderCall call, DialogListener hearer, OrderDialog order, long first, long second) {
        try {
            call.make(hearer, order, first, second);
        } catch (Throwable e) {
            keep(e);
        }
    }

    void keep(Throwable e) {
        if (thrown == null) {
            thrown = e;
        } else if (e != thrown && thrown.getSuppressed().length < MAX_SUPPRESSED) {
            thrown.addSuppressed(e);
        }
    }

    void rethrow() {
        Throwable first = thrown;
        if (first != null) {
            thrown = null;
            LangUtil.rethrowUnchecked(first);
        }
    }
}
