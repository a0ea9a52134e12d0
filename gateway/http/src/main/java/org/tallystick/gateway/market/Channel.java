package org.tallystick.gateway.market;

import com.fasterxml.jackson.databind.node.ObjectNode;

/**
 * What a socket subscribes to. It tells the changes after any recent event, so a reader is only a number, whether it is
 * in step, slow, or comes from another gateway. Used within {@link MarketState#read}.
 */
public interface Channel {
    /** The gap after an instrument was amended, renamed or delisted, or an account was closed. */
    String REDEFINED = "REDEFINED";

    /** {@return the event of its last change; 0 before the first} */
    long seq();

    /** Adds the present state to a message. */
    default void snapshot(ObjectNode message) {
        update(message, -1);
    }

    /** Adds the changes after an event, and returns the event up to which they are complete. */
    long update(ObjectNode message, long afterSeq);

    default boolean canContinue(long afterSeq) {
        return true;
    }

    /** {@return why it cannot continue after an event} */
    default String gap(long afterSeq) {
        return "TOO_OLD";
    }

    /** {@return whether a snapshot cannot make up for missed updates} */
    default boolean isLossless() {
        return false;
    }

    /** A reader still needs the changes after an event. It says so in each round; see {@link MarketState#endRound}. */
    default void holdAfter(long afterSeq) {}

    /** {@return whether its updates take time to compute, so that they wait for their share of it} */
    default boolean isComputed() {
        return false;
    }

    /** {@return whether a snapshot would exceed its bound} */
    default boolean isTooLarge() {
        return false;
    }
}
