package org.tallystick.client.trading;

/** What a program takes a live order to be. Store these, and give them to {@link TraderConfig#believing} after a restart. */
public record Belief(int accountId, long clOrdId, long price, long quantity, long filled) {
    /** The order as its dialog shows it now. */
    public static Belief of(Dialog order) {
        return new Belief(order.accountId(), order.clOrdId(), order.price(), order.quantity(), order.filled());
    }
}
