package org.tallystick.client;

import org.tallystick.client.access.OutdatedSiteException;
import org.tallystick.codecs.entry.GenesisAckDecoder;
import org.tallystick.codecs.entry.MessageRejectDecoder;
import org.tallystick.codecs.entry.OpenAckDecoder;

/** Hears what an exchange says to a connection rather than to one of its sessions. Called from {@link ExchangeConnection#poll}. */
public interface ConnectionListener {
    /**
     * The genesis was applied.
     *
     * @param ack the answer, valid during the call only
     */
    default void onGenesisAck(GenesisAckDecoder ack) {}

    /**
     * The exchange has taken the rules that this connection asked for.
     *
     * @param rulesVersion in force from now on
     */
    default void onRulesUpgraded(int rulesVersion) {}

    /**
     * The exchange has accepted this connection's request to open after a restore.
     *
     * @param ack the answer, valid during the call only
     */
    default void onOpenAck(OpenAckDecoder ack) {}

    /**
     * The connection has reached a site that a takeover has replaced, and keeps trying its addresses. Called once, until it has
     * reached another site.
     *
     * @param refusal has both takeover ids
     */
    default void onOutdatedSite(OutdatedSiteException refusal) {}

    /**
     * A message that named no session of this connection was refused.
     *
     * @param reject the answer, valid during the call only
     */
    default void onConnectionMessageReject(MessageRejectDecoder reject) {}

    /**
     * Another member leads the cluster. Sessions find out by themselves what was lost.
     *
     * @param memberId of the new leader
     */
    default void onNewLeader(int memberId) {}

    /**
     * The connection is lost. It is made again by itself, or {@link #onEnded} follows.
     *
     * @param detail why, as far as it is known
     */
    default void onDisconnected(String detail) {}

    /**
     * There is a connection again. Its sessions attach themselves.
     *
     * @param connectionId number that the exchange's log gives it
     */
    default void onReconnected(long connectionId) {}

    /**
     * The connection has ended and does not come back.
     *
     * @param detail why, as far as it is known
     */
    default void onEnded(String detail) {}
}
