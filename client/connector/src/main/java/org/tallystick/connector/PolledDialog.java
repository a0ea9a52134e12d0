package org.tallystick.connector;

import java.util.concurrent.CompletableFuture;
import org.tallystick.client.trading.Dialog;
import org.tallystick.client.trading.Ending;
import org.tallystick.codecs.types.CancelReason;
import org.tallystick.codecs.types.ChangeKind;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.Side;

/**
 * One order, reconciled with the answers about it. The dialog only moves forward, so an old answer undoes nothing. Any
 * answer may place and fill it. Only order info ends a placed order.
 */
final class PolledDialog implements Dialog {
    /** Besides the time, so that one old answer on each side of an outage proves nothing. */
    private static final int DENIALS_TO_BELIEVE = 10;

    /** A repetition settles an unknown outcome at once, while the search for an absent order is costly. */
    private static final int ATTEMPTS_A_LOOK_UP = 4;

    final String clientId;
    private final PollingConnector connector;
    private final long id;
    private final OrderTicket ticket;
    private final Inquiry inquiry;
    private Cancellation cancellation;
    private long orderId = ABSENT;
    private int accountId;
    private long version = Long.MIN_VALUE;
    private long price;
    private long quantity;
    private long filled;
    private long pricedQty;
    private double notional;
    private Ending ending;
    private RejectReason rejectReason;
    private CancelReason cancelReason;

    /** The most that any answer has shown as filled. */
    private long knownFilled;

    PolledDialog(PollingConnector connector, long id, String clientId, OrderTicket ticket) {
        this.connector = connector;
        this.id = id;
        this.clientId = clientId;
        this.ticket = ticket;
        price = ticket.price();
        quantity = ticket.quantity();
        inquiry = new Inquiry(connector.questions);
        inquiry.askIn(0);
    }

    /** Returns false if a cancel is pending already. One of an order that is not placed yet is held. */
    boolean cancel() {
        if (cancellation != null) {
            return false;
        }
        cancellation = new Cancellation(connector.questions);
        if (isPlaced()) {
            cancellation.askIn(0);
        }
        return true;
    }

    /** Takes its row of the open orders; null if the list has none. */
    void onListed(PolledOrder row) {
        if (row == null || !apply(row, false) && row.version() >= version) {
            inquiry.askIn(0);
        }
    }

    void abandon() {
        end(inquiry.timesSent == 0 ? Ending.GIVEN_UP : Ending.SESSION_ENDED);
    }

    /** Returns false if order info is needed: the answer is old, or shows more than it may tell. */
    private boolean apply(PolledOrder answer, boolean isInfo) {
        if (!isPlaced()) {
            orderId = answer.orderId();
            accountId = answer.accountId();
            connector.tell(listener -> listener.onPlaced(this));
            if (cancellation != null) {
                cancellation.askIn(0);
            }
        }
        if (answer.version() < version || answer.filled() < knownFilled) {
            return false;
        }
        // A reduce-only order never grows back, so a lower quantity is news even without versions.
        boolean isNewer = answer.version() > version || ticket.isReduceOnly() && answer.quantity() < quantity;
        knownFilled = answer.filled();
        if (!isInfo && !answer.hasFillsAfter(filled)) {
            return false;
        }
        version = answer.version();
        // Without a newer version, other terms may be older ones; but the last ones are those of the end.
        boolean hasNewTerms = isNewer || answer.ending() != null || answer.filled() > filled;
        if (hasNewTerms && (answer.price() != price || answer.quantity() != quantity)) {
            price = answer.price();
            quantity = answer.quantity();
            connector.tell(listener -> listener.onChanged(this));
        }
        for (PolledOrder.Part fill : answer.fills()) {
            if (fill.filled() <= answer.filled()) {
                fillTo(fill.filled() - fill.quantity(), ABSENT);
                fillTo(fill.filled(), fill.price());
            }
        }
        fillTo(answer.filled(), ABSENT);
        if (isInfo && answer.ending() != null) {
            cancelReason = answer.cancelReason();
            end(answer.ending());
        }
        return answer.ending() == null || isInfo;
    }

    private void fillTo(long total, long fillPrice) {
        long more = total - filled;
        if (more > 0) {
            filled = total;
            if (fillPrice != ABSENT) {
                pricedQty += more;
                notional += (double) fillPrice * more;
            }
            connector.tell(listener -> listener.onFill(this, fillPrice, more));
        }
    }

    private void end(Ending how) {
        fillTo(knownFilled, ABSENT);
        ending = how;
        inquiry.drop();
        if (cancellation != null) {
            cancellation.drop();
            cancellation = null;
        }
        connector.forget(this);
        connector.tell(listener -> listener.onEnded(this));
    }

    /** Places the order, and asks for its info. After an unknown outcome, it repeats the order or looks it up. */
    private final class Inquiry extends Questions.Question<PolledOrder> {
        private final long tooOldNs =
                connector.questions.nowNs() + connector.config.maxAge().toNanos();
        private boolean isPlacing;
        private int timesSent;
        private PolledExchange.Refusal verdict;
        private long deniedSinceNs;
        private long denials;

        Inquiry(Questions questions) {
            questions.super(questions.orders);
        }

        @Override
        CompletableFuture<PolledOrder> ask() {
            boolean isTooOld = connector.questions.nowNs() >= tooOldNs;
            if (isTooOld && timesSent == 0) {
                end(Ending.GIVEN_UP);
                return CompletableFuture.completedFuture(null);
            }
            boolean isLookUpDue = isPlacing && timesSent % ATTEMPTS_A_LOOK_UP == 0;
            isPlacing = !isLookUpDue && !isPlaced() && !isTooOld && verdict == null;
            if (!isPlacing) {
                return connector.exchange.orderInfo(clientId, orderId);
            }
            timesSent++;
            denials = 0;
            return connector.exchange.place(clientId, ticket);
        }

        @Override
        void onAnswer(PolledOrder answer) {
            denials = 0;
            boolean isOwn = isPlaced() ? answer.orderId() == orderId : clientId.equals(answer.clientId());
            if (isOwn && apply(answer, !isPlacing)) {
                rest(connector.config.auditInterval());
            } else {
                retry();
            }
        }

        @Override
        void onRefusal(PolledExchange.Refusal refusal) {
            long nowNs = connector.questions.nowNs();
            deniedSinceNs = denials++ == 0 ? nowNs : deniedSinceNs;
            verdict = isPlacing || refusal.reason() != RejectReason.UNKNOWN_ORDER ? refusal : verdict;
            boolean isBelieved = denials >= DENIALS_TO_BELIEVE
                    && nowNs - deniedSinceNs >= connector.config.goneAfter().toNanos();
            if (!isPlaced() && verdict != null && (isBelieved || isFinal(verdict.reason()))) {
                rejectReason = verdict.reason();
                if (rejectReason == RejectReason.BAD_VALUE || rejectReason == RejectReason.NOT_AUTHORIZED) {
                    // These reasons alone do not say what to mend.
                    connector.warn(PolledDialog.this + " is rejected: " + verdict.getMessage());
                }
                end(Ending.REJECTED);
            } else if (isBelieved) {
                connector.warn("the exchange keeps denying " + PolledDialog.this + ": " + refusal.getMessage());
                end(isPlaced() ? Ending.GONE : Ending.GIVEN_UP);
            } else {
                retry();
            }
        }

        /** Some refusals may meet a repetition whose first attempt was accepted. Then order info has to agree. */
        private boolean isFinal(RejectReason reason) {
            return switch (reason) {
                case DUPLICATE_CL_ORD_ID, DUPLICATE_REQUEST -> false;
                case NOT_AUTHORIZED, MISSING_ROLE -> timesSent == 1;
                default -> timesSent == 1 || !isPlacing;
            };
        }
    }

    /** Is repeated until order info shows the end, since an acknowledgement may be an old one. */
    private final class Cancellation extends Questions.Question<Void> {
        Cancellation(Questions questions) {
            questions.super(questions.cancels);
        }

        @Override
        CompletableFuture<Void> ask() {
            return connector.exchange.cancel(ticket.symbol(), orderId);
        }

        @Override
        void onAnswer(Void nothing) {
            inquiry.askIn(0);
            rest(connector.config.timeout());
        }

        @Override
        void onRefusal(PolledExchange.Refusal refusal) {
            if (refusal.reason() == RejectReason.UNKNOWN_ORDER) {
                onAnswer(null);
            } else {
                cancellation = null;
                connector.tell(
                        listener -> listener.onChangeRefused(PolledDialog.this, ChangeKind.CANCEL, refusal.reason()));
            }
        }
    }

    @Override
    public long id() {
        return id;
    }

    @Override
    public long clOrdId() {
        return id;
    }

    @Override
    public long orderId() {
        return orderId;
    }

    @Override
    public int accountId() {
        return accountId;
    }

    @Override
    public String symbol() {
        return ticket.symbol();
    }

    @Override
    public Side side() {
        return ticket.side();
    }

    @Override
    public long price() {
        return price;
    }

    @Override
    public long quantity() {
        return quantity;
    }

    @Override
    public long filled() {
        return filled;
    }

    @Override
    public double averagePrice() {
        return notional / pricedQty;
    }

    @Override
    public boolean isPlaced() {
        return orderId != ABSENT;
    }

    @Override
    public boolean isCancelPending() {
        return cancellation != null;
    }

    @Override
    public Ending ending() {
        return ending;
    }

    @Override
    public RejectReason rejectReason() {
        return rejectReason;
    }

    @Override
    public CancelReason cancelReason() {
        return cancelReason;
    }

    @Override
    public String toString() {
        return "order " + clientId + " (" + side() + " " + quantity + " " + symbol() + ", " + filled + " filled)";
    }
}
