package org.tallystick.codecs.keys;

import org.tallystick.codecs.InternalApi;

/**
 * What a node's archive tells a reader that looks for a follower. It travels as the answer to a search of the archive.
 *
 * @param isLeader whether the node leads
 * @param delayMs  how long after its entry in the leader's log the node applies a command, by the node's clock
 */
@InternalApi
public record StatedRole(boolean isLeader, long delayMs) {
    /** A search for a recording of this stream asks for the role. Release 0.5.0 finds none. */
    public static final int STREAM_ID = 7138;

    /** The longest delay of a node to which a reader moves. */
    public static final long PROMPT_MS = 100;

    /** The longest delay of a follower with which a reader stays. */
    public static final long LATE_MS = 500;

    /**
     * {@return the role of a word}
     *
     * @param word as from {@link #word}
     */
    public static StatedRole ofWord(long word) {
        return new StatedRole((word & 1) != 0, word >>> 1);
    }

    /** {@return whether a reader may move to the node} */
    public boolean isPrompt() {
        return delayMs <= PROMPT_MS;
    }

    /** {@return whether a reader should leave the node} */
    public boolean isLate() {
        return delayMs > LATE_MS;
    }

    /** {@return the role in one number, which is not negative} */
    public long word() {
        return delayMs << 1 | (isLeader ? 1 : 0);
    }
}
