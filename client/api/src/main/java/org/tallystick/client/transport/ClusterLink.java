package org.tallystick.client.transport;

import org.agrona.DirectBuffer;
import org.tallystick.client.ExchangeSession;
import org.tallystick.client.access.Takeovers;
import org.tallystick.codecs.InternalApi;
import org.tallystick.codecs.types.RejectReason;

/** What carries the bytes of a connection, and is made again when it breaks. */
@InternalApi
public interface ClusterLink extends AutoCloseable {
    /** Reads what has arrived and does what is due; everything that happens is told from here. Never waits for an answer. */
    int poll(long nowNs);

    /** Sends bytes; returns a positive number, or a negative result of {@link ExchangeSession}. */
    long offer(DirectBuffer buffer, int offset, int length);

    /** What is offered from now on may wait for {@link #endBatch}, to share a system call. */
    default void beginBatch() {}

    default void endBatch() {}

    /** At most one more message comes before {@link #close}, and it cannot be offered again. */
    default void beginClose() {}

    boolean isConnected();

    /** The credentials with which the connection proved its key; null for a name alone. */
    default ClientCredentials proof() {
        return null;
    }

    /** The exchange counts the connection no more: nothing else is read from it, and it is lost. */
    default void onCut(RejectReason reason) {}

    /** The site is an old one: nothing else is read from it or sent to it, and the other addresses are tried. */
    default void onOutdated() {}

    /** Number that the exchange's log gives the connection; of the last one where there is none now. */
    long connectionId();

    /** Why there is no connection, null where nothing has failed. */
    RuntimeException lastFailure();

    @Override
    void close();

    /** Hears what becomes of a link. */
    interface Listener {
        /** Judges the sites that the link reaches. The link asks once. */
        default SiteCheck site() {
            return new SiteCheck(new Takeovers());
        }

        /** There is a connection, the first or another one. */
        void onConnected(long connectionId);

        /** The connection is gone; everything under way on it may be lost. */
        void onLost(String detail);

        /** There will be no other connection. */
        void onEnded(String detail);

        /** Another member leads the cluster; what was under way to the old one may be lost. */
        void onNewLeader(int memberId);

        /** One message of the exchange; the bytes are valid during the call only. */
        void onMessage(DirectBuffer buffer, int offset, int length);
    }

    /** Makes the link of a connection, for the listener that hears it. */
    @FunctionalInterface
    interface Factory {
        ClusterLink create(Listener listener);
    }
}
