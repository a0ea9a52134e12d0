package org.tallystick.client;

import org.tallystick.client.protection.Block;
import org.tallystick.client.protection.Limit;
import org.tallystick.client.protection.Protection;
import org.tallystick.client.protection.ScheduledStep;
import org.tallystick.codecs.entry.AdminReportDecoder;
import org.tallystick.codecs.entry.AlertReportDecoder;
import org.tallystick.codecs.entry.AuctionIndicativeDecoder;
import org.tallystick.codecs.entry.BusinessMessageRejectDecoder;
import org.tallystick.codecs.entry.ExecutionReportDecoder;
import org.tallystick.codecs.entry.HashReportDecoder;
import org.tallystick.codecs.entry.KeyReportDecoder;
import org.tallystick.codecs.entry.LiquidationReportDecoder;
import org.tallystick.codecs.entry.ListEndDecoder;
import org.tallystick.codecs.entry.ListedAccountDecoder;
import org.tallystick.codecs.entry.ListedAssetDecoder;
import org.tallystick.codecs.entry.ListedBalanceDecoder;
import org.tallystick.codecs.entry.ListedBlockDecoder;
import org.tallystick.codecs.entry.ListedCapacityDecoder;
import org.tallystick.codecs.entry.ListedClearingDecoder;
import org.tallystick.codecs.entry.ListedDirectoryDecoder;
import org.tallystick.codecs.entry.ListedFreezeDecoder;
import org.tallystick.codecs.entry.ListedInstrumentDecoder;
import org.tallystick.codecs.entry.ListedLimitDecoder;
import org.tallystick.codecs.entry.ListedMmpDecoder;
import org.tallystick.codecs.entry.ListedMmpMemberDecoder;
import org.tallystick.codecs.entry.ListedParticipantDecoder;
import org.tallystick.codecs.entry.ListedPositionDecoder;
import org.tallystick.codecs.entry.ListedProtectionDecoder;
import org.tallystick.codecs.entry.ListedSessionDecoder;
import org.tallystick.codecs.entry.ListedSessionStateDecoder;
import org.tallystick.codecs.entry.ListedStepDecoder;
import org.tallystick.codecs.entry.MassCancelReportDecoder;
import org.tallystick.codecs.entry.MassQuoteReportDecoder;
import org.tallystick.codecs.entry.MessageRejectDecoder;
import org.tallystick.codecs.entry.MmpReportDecoder;
import org.tallystick.codecs.entry.OrderCancelRejectDecoder;
import org.tallystick.codecs.entry.OrderMassCancelReportDecoder;
import org.tallystick.codecs.entry.ReportHeaderDecoder;
import org.tallystick.codecs.entry.RequestRepeatedDecoder;
import org.tallystick.codecs.entry.ShardTransferReportDecoder;
import org.tallystick.codecs.entry.TokenReportDecoder;
import org.tallystick.codecs.entry.TradeBustReportDecoder;
import org.tallystick.codecs.types.RejectReason;
import org.tallystick.codecs.types.TerminationReason;

/**
 * Hears a session. Reports come in the order of their {@code reportSeq}, each once. That is the <em>session's report
 * number</em>, which counts every report to this session, lists and answers to operators included. Called from
 * {@link ExchangeConnection#poll}; what is handed over is valid during the call only.
 */
public interface SessionListener {
    /**
     * The session is established for the first time: messages may be sent from now on.
     *
     * @param session that was established
     */
    default void onEstablished(ExchangeSession session) {}

    /** The connection is lost. Nothing can be sent until {@link #onReattached}; what was sent is kept. */
    default void onDetached() {}

    /**
     * The session is established again, on another connection. What the exchange has not received is being sent again, and
     * reports continue with the one after the last that was handed over.
     *
     * @param session that was established
     */
    default void onReattached(ExchangeSession session) {}

    /**
     * A new order did not reach the exchange in time, see {@link SessionConfig#maxAge}: it was not applied and never will
     * be. Its number is used up. Called for each order of a pair, a bracket or a mass quote, and also for the orders of a message that
     * {@link #onMessageReject} has named with {@code UNSUPPORTED_RULES}.
     *
     * @param clientSeq number of the message
     * @param accountId account of the order
     * @param clOrdId   client order id of the order
     */
    default void onOrderGivenUp(long clientSeq, int accountId, long clOrdId) {}

    /**
     * A message of any kind was not applied, and never will be. Precedes {@link #onOrderGivenUp}.
     *
     * @param clientSeq number of the message
     */
    default void onGivenUp(long clientSeq) {}

    /**
     * The exchange refused to attach the session, or a {@linkplain ExchangeSession#restartFrom restart} has failed.
     *
     * @param reason why
     */
    default void onRefused(RejectReason reason) {}

    /**
     * The exchange was restored from a backup, and may have lost what it had reported. {@link #onRefused} follows, with
     * {@code BAD_SEQUENCE}, and nothing is resent. Open a new session, and list your orders and balances.
     *
     * @param generation names the exchange's new history
     */
    default void onRestored(long generation) {}

    /**
     * The attachment has ended: nothing is sent or heard any more.
     *
     * @param reason why
     */
    default void onTerminated(TerminationReason reason) {}

    /**
     * A report of any type has come. The method of its type is called next.
     *
     * @param header its number and its cause
     */
    default void onReport(ReportHeaderDecoder header) {}

    /**
     * Something happened to an order.
     *
     * @param report what happened
     */
    default void onExecutionReport(ExecutionReportDecoder report) {}

    /**
     * A cancel, replace, reduce or status request was refused.
     *
     * @param reject the order as it was, and why
     */
    default void onOrderCancelReject(OrderCancelRejectDecoder reject) {}

    /**
     * A mass cancel was refused or is complete.
     *
     * @param report how many orders it reached
     */
    default void onOrderMassCancelReport(OrderMassCancelReportDecoder report) {}

    /**
     * A message could not be understood or is not allowed.
     *
     * @param reject which and why
     */
    default void onBusinessMessageReject(BusinessMessageRejectDecoder reject) {}

    /**
     * An administrative command was applied or refused.
     *
     * @param report which, and the reason, NONE where it was applied
     */
    default void onAdminReport(AdminReportDecoder report) {}

    /**
     * Answer to a request for the hashes.
     *
     * @param report market hash and state hash
     */
    default void onHashReport(HashReportDecoder report) {}

    /**
     * One key of a list that was asked for.
     *
     * @param report the key, live or revoked
     */
    default void onKeyReport(KeyReportDecoder report) {}

    /**
     * One API token, in answer to {@code listTokens}.
     *
     * @param report valid during the call only
     */
    default void onTokenReport(TokenReportDecoder report) {}

    /**
     * Answer to a request for the indicative price.
     *
     * @param report price, volume and surplus
     */
    default void onAuctionIndicative(AuctionIndicativeDecoder report) {}

    /**
     * An entry of the list of instruments.
     *
     * @param report definition, phase and last trade price
     */
    default void onListedInstrument(ListedInstrumentDecoder report) {}

    /**
     * An entry of the list of participants.
     *
     * @param report name and roles
     */
    default void onListedParticipant(ListedParticipantDecoder report) {}

    /**
     * An entry of the list of accounts.
     *
     * @param report name and owner
     */
    default void onListedAccount(ListedAccountDecoder report) {}

    /**
     * In a list of orders: the execution reports with {@code ORDER_STATUS} that follow are of this session's orders.
     *
     * @param report number and name
     */
    default void onListedSession(ListedSessionDecoder report) {}

    /**
     * A page of a list is complete.
     *
     * @param report where the list goes on, the newest event, clock mode and bounds
     */
    default void onListEnd(ListEndDecoder report) {}

    /**
     * An alert was set, cancelled, triggered or listed.
     *
     * @param report the alert, and which of these
     */
    default void onAlertReport(AlertReportDecoder report) {}

    /**
     * A message of {@link ExchangeSession#once} was not applied, because its key is known.
     *
     * @param report whether the body was the same, and what became of the first request
     */
    default void onRequestRepeated(RequestRepeatedDecoder report) {}

    /**
     * A mass quote was applied. No execution report tells of the orders that it placed, kept or replaced.
     *
     * @param report what became of each side
     */
    default void onMassQuoteReport(MassQuoteReportDecoder report) {}

    /**
     * A mass cancel by conditions is complete.
     *
     * @param report how many orders it found and cancelled
     */
    default void onMassCancelReport(MassCancelReportDecoder report) {}

    /**
     * An operator has busted a trade of an order of this session. The order is unchanged, and may have ended.
     *
     * @param report the trade and the order
     */
    default void onTradeBustReport(TradeBustReportDecoder report) {}

    /**
     * The exchange has liquidated, deleveraged or expired a position in which this session traded last. No order has traded.
     *
     * @param report the change, its price, and what is left
     */
    default void onLiquidationReport(LiquidationReportDecoder report) {}

    /**
     * A fill of this session has triggered a market maker protection. The reports of its cancels follow.
     *
     * @param report the protection, what was traded in its window, and when its freeze ends
     */
    default void onMmpReport(MmpReportDecoder report) {}

    /**
     * A market maker protection in the list {@code MMP}.
     *
     * @param report valid during the call
     */
    default void onListedMmp(ListedMmpDecoder report) {}

    /**
     * An instrument of a group in the list {@code MMP}.
     *
     * @param report valid during the call
     */
    default void onListedMmpMember(ListedMmpMemberDecoder report) {}

    /**
     * An entry of the list of limits.
     *
     * @param report see {@link Limit#of}
     */
    default void onListedLimit(ListedLimitDecoder report) {}

    /**
     * An entry of the list of blocks.
     *
     * @param report see {@link Block#of}
     */
    default void onListedBlock(ListedBlockDecoder report) {}

    /**
     * An entry of the list of protections.
     *
     * @param report see {@link Protection#of}
     */
    default void onListedProtection(ListedProtectionDecoder report) {}

    /**
     * An entry of an instrument's schedule.
     *
     * @param report see {@link ScheduledStep#of}
     */
    default void onListedStep(ListedStepDecoder report) {}

    /**
     * An entry of the list of sessions.
     *
     * @param report the session, and whether it is in use
     */
    default void onListedSessionState(ListedSessionStateDecoder report) {}

    /**
     * An entry of the list {@code ASSETS}.
     *
     * @param report valid during the call
     */
    default void onListedAsset(ListedAssetDecoder report) {}

    /**
     * An entry of the list {@code CLEARING}.
     *
     * @param report valid during the call
     */
    default void onListedClearing(ListedClearingDecoder report) {}

    /**
     * An entry of the list {@code BALANCES}.
     *
     * @param report valid during the call
     */
    default void onListedBalance(ListedBalanceDecoder report) {}

    /**
     * An entry of the list {@code POSITIONS}.
     *
     * @param report valid during the call
     */
    default void onListedPosition(ListedPositionDecoder report) {}

    /**
     * An entry of the list {@code DIRECTORY}.
     *
     * @param report valid during the call
     */
    default void onListedDirectory(ListedDirectoryDecoder report) {}

    /**
     * An entry of the list {@code CAPACITY}.
     *
     * @param report valid during the call
     */
    default void onListedCapacity(ListedCapacityDecoder report) {}

    /**
     * An entry of the list {@code FREEZES}.
     *
     * @param report valid during the call
     */
    default void onListedFreeze(ListedFreezeDecoder report) {}

    /**
     * A transfer to another shard that this session has sent is under way, or has ended. The list {@code SHARDS} has such
     * entries too.
     *
     * @param report valid during the call
     */
    default void onShardTransferReport(ShardTransferReportDecoder report) {}

    /**
     * A message was refused before it reached the session's sequence. After {@code UNSUPPORTED_RULES}, for a message that
     * needs newer rules, the session gives its number up and goes on: it was not applied and never will be.
     *
     * @param reject which and why
     */
    default void onMessageReject(MessageRejectDecoder reject) {}

    /**
     * Messages did not reach the exchange and are being sent again.
     *
     * @param fromClientSeq the first of them
     */
    default void onResend(long fromClientSeq) {}

    /**
     * Reports are gone: the exchange does not hold them any more, and no feed process has given them. A history has the reports
     * of orders, alerts, liquidations and triggered protections, but no lists, status, {@code MassQuoteReport} or answers to administration. The call
     * takes their place in the order of the reports.
     *
     * @param fromReportSeq the first lost
     * @param nextReportSeq the first that follows
     */
    default void onReportsLost(long fromReportSeq, long nextReportSeq) {}

    /**
     * Precedes {@link #onReportsLost} if the lost reports may include fills, because no history has answered for them. Without this
     * call, the lost reports are all of the kinds that histories lack.
     *
     * @param fromReportSeq the first lost report
     * @param nextReportSeq the report after the last lost one
     */
    default void onFillsMayBeLost(long fromReportSeq, long nextReportSeq) {}
}
