package org.tallystick.perf.rig;

/**
 * The client of what is measured: takes numbered messages and hears an answer to each. It has no thread of its own; one
 * thread at a time calls it. Each wire protocol has one: {@link SessionPeer} for the exchange's own, and one each for FIX,
 * HTTP, the echo, the floor and the bare relay.
 */
public interface Peer extends AutoCloseable {
    /** Begins a round of {@code count} messages, 0 where that is not known; nothing may be under way. */
    void begin(Answers answers, long count);

    /**
     * Sends the next message, which was due at this {@link System#nanoTime}. Returns false where it
     * was not taken: then it is to be sent again after a {@link #poll}.
     */
    boolean send(long number, long dueNs);

    /** Reads answers and returns a work count; throws {@link PeerLostException} where none will come any more. */
    int poll();

    /** The measured part of a round begins. */
    default void onSteadyBegin() {}

    /** The measured part of a round has ended. */
    default void onSteadyEnd() {}

    @Override
    void close();

    /** Hears the answers of a {@link Peer}; messages are numbered from 0 in each round. */
    interface Answers {
        /** Stands for a log time that the answer does not tell. */
        long NOT_KNOWN = Long.MIN_VALUE;

        /** A message was answered that the leader logged at {@code loggedNs}, since the epoch. */
        void onAnswer(long number, long loggedNs);

        /** A message was answered earlier, at this {@link System#nanoTime}, as another thread has noted. */
        default void onAnswerAt(long number, long arrivedNs) {
            onAnswer(number, NOT_KNOWN);
        }

        /** A message was refused that should not have been; it is answered, too. */
        void onRefused(long number);
    }
}
