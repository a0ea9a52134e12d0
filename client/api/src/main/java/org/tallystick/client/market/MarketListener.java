package org.tallystick.client.market;

import org.tallystick.codecs.types.AggressorSide;
import org.tallystick.codecs.types.Side;
import org.tallystick.codecs.types.TradingPhase;

/**
 * Hears the public side of the market from a {@link MarketFeed}. Prices and quantities are in units of the instrument's
 * decimals.
 *
 * <p>A transaction tells its instruments, phases, trades and auctions as they happen, while the books still change. Then
 * the books are consistent, and it tells its net effect: {@link #onOrder}, {@link #onLevel}, {@link #onBook}, and last
 * {@link #onCommit}.
 */
public interface MarketListener {
    /**
     * An instrument was defined.
     *
     * @param book of the instrument, empty and closed
     */
    default void onInstrument(ReplicaBook book) {}

    /**
     * An instrument was amended or renamed. A subscription to its previous symbol continues to receive it.
     *
     * @param book           of the instrument, with its new {@link ReplicaBook#tickSize}, symbol and so on
     * @param previousSymbol what {@link ReplicaBook#symbol} was before
     */
    default void onAmended(ReplicaBook book, String previousSymbol) {}

    /**
     * An instrument was delisted. This is the last call for its book, after the removal of its orders, and the last moment to read its
     * {@link Positions}. A later instrument with its symbol has another id and another book.
     *
     * @param book of the instrument, empty and closed
     */
    default void onDelisted(ReplicaBook book) {}

    /**
     * An instrument entered a phase. Outside a call it has no indicative price any more.
     *
     * @param book     of the instrument, with its new {@link ReplicaBook#phase}
     * @param previous the phase before
     */
    default void onPhase(ReplicaBook book, TradingPhase previous) {}

    /**
     * Two orders traded.
     *
     * @param book      of the instrument
     * @param tradeId   number of the trade
     * @param price     of the trade
     * @param quantity  of the trade
     * @param aggressor the side that took liquidity, {@code NONE} in an auction
     */
    default void onTrade(ReplicaBook book, long tradeId, long price, long quantity, AggressorSide aggressor) {}

    /**
     * The indicative result of an auction changed.
     *
     * @param book of the instrument, with its new {@link ReplicaBook#indicativePrice}, volume and surplus
     */
    default void onIndicative(ReplicaBook book) {}

    /**
     * An auction was uncrossed. Its trades went before.
     *
     * @param book   of the instrument
     * @param price  of the auction, {@link Long#MIN_VALUE} where nothing traded
     * @param volume the quantity traded
     */
    default void onUncross(ReplicaBook book, long price, long volume) {}

    /**
     * An operator has busted a trade. The book's sums and the positions no longer have it; its last price stays.
     *
     * @param book     of the instrument
     * @param tradeId  number of the trade
     * @param price    of the trade
     * @param quantity of the trade
     */
    default void onBust(ReplicaBook book, long tradeId, long price, long quantity) {}

    /**
     * An operator, a bust or a derivative's anchor has moved collar and bands. A trade moves them without this call.
     *
     * @param book of the instrument, with its new {@link ReplicaBook#lowerBand} and so on
     */
    default void onProtection(ReplicaBook book) {}

    /**
     * What the exchange will do next by itself has changed.
     *
     * @param book of the instrument, with its new {@link ReplicaBook#nextPhase}
     */
    default void onNextPhase(ReplicaBook book) {}

    /**
     * An order of a book changed.
     *
     * @param book         of the instrument
     * @param change       what happened to its place
     * @param orderId      the exchange's order id, or the negated entry id of an anonymous order
     * @param side         of the order
     * @param price        of its level
     * @param displayedQty what it shows now, 0 where it was removed
     */
    default void onOrder(ReplicaBook book, BookChange change, long orderId, Side side, long price, long displayedQty) {}

    /**
     * A level changed. Told at most once for each level and transaction.
     *
     * @param book     of the instrument
     * @param side     of the level
     * @param price    of the level
     * @param quantity all that it shows now, 0 where it is gone; see {@link ReplicaLevel#cappedQuantity}
     * @param orders   the number of its orders
     */
    default void onLevel(ReplicaBook book, Side side, long price, long quantity, int orders) {}

    /**
     * The transaction changed what a book shows, and all changes have been told.
     *
     * @param book of the instrument
     */
    default void onBook(ReplicaBook book) {}

    /**
     * A transaction has ended, whatever it was about. The feed may be saved here.
     *
     * @param seq    number of its last event, the same on every node
     * @param timeNs its engine time
     */
    default void onCommit(long seq, long timeNs) {}

    /** The feed has {@linkplain MarketFeed#isCaughtUp caught up}: after connecting, and again after a lost node. */
    default void onCaughtUp() {}

    /** The feed had caught up, and has lost its node. The books may be old until {@link #onCaughtUp}. */
    default void onStale() {}

    /**
     * The feed has read of a restore from a backup, in an event or a snapshot. What was reported under an earlier generation may be lost.
     *
     * @param generation as {@link MarketFeed#generation} has it now
     */
    default void onRestored(long generation) {}
}
