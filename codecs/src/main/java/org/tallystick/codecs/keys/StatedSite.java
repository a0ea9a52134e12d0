package org.tallystick.codecs.keys;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import org.tallystick.codecs.InternalApi;

/**
 * What a node or a feed process tells a client about takeovers. It travels where earlier releases ignore it: in the nonce of a
 * challenge, and in the answer to a search of the archive. {@code docs/reference/protocol.md} has the bytes.
 *
 * @param clusterId  0 if it is not stated
 * @param takeoverId of the latest takeover in the site's history, 0 for none
 * @param isRetired  whether it knows that another site has taken over
 */
@InternalApi
public record StatedSite(long clusterId, long takeoverId, boolean isRetired) {
    /** A search for a recording of this stream asks for the site. An earlier release finds none. */
    public static final int STREAM_ID = 7139;

    /** The session id of the search for the {@link #word}. */
    public static final int ASK_WORD = 0;

    /** That of the search for the cluster's id. */
    public static final int ASK_CLUSTER = 1;

    /** In an archive's word: the node has not replayed its log, so the id may still rise. */
    public static final long STARTING = 2;

    private static final long RETIRED = 1;
    private static final int FLAG_BITS = 2;

    /** The letters TAKEOVER. */
    private static final long TAG = 0x5245_564F_454B_4154L;

    /**
     * {@return the site of a word}
     *
     * @param clusterId 0 if it is not stated
     * @param word      as from {@link #word}
     */
    public static StatedSite ofWord(long clusterId, long word) {
        return new StatedSite(clusterId, word >>> FLAG_BITS, (word & RETIRED) != 0);
    }

    /**
     * {@return the site that a challenge states}
     *
     * @param clusterId of the challenge
     * @param nonce     of the challenge
     */
    public static StatedSite ofNonce(long clusterId, byte[] nonce) {
        ByteBuffer bytes = ByteBuffer.wrap(nonce).order(ByteOrder.LITTLE_ENDIAN);
        return ofWord(clusterId, bytes.getLong() == TAG ? bytes.getLong() : 0);
    }

    /** {@return all but the cluster, in one number} It is 0 for a site that no takeover concerns. */
    public long word() {
        return takeoverId << FLAG_BITS | (isRetired ? RETIRED : 0);
    }

    /**
     * {@return the nonce, with the site in its first half}
     *
     * @param nonce keeps 128 random bits
     */
    public byte[] stamp(byte[] nonce) {
        if (word() != 0) {
            ByteBuffer.wrap(nonce).order(ByteOrder.LITTLE_ENDIAN).putLong(TAG).putLong(word());
        }
        return nonce;
    }
}
