package org.tallystick.engine.ledger;

import org.tallystick.codecs.clearing.ExactNumber;
import org.tallystick.codecs.types.DebtCause;
import org.tallystick.codecs.types.MarkKind;
import org.tallystick.codecs.types.PositionCause;
import org.tallystick.codecs.types.ShardTransferStatus;
import org.tallystick.codecs.types.TransferKind;

/** What happens to money and positions, in order. Balances and positions are rows, as after the event, and valid during the call. */
public interface LedgerEvents {
    /** Why money moves. The ids may be absent. */
    final class Cause {
        public int instrumentId;
        public long causeId;

        Cause set(int instrument, long id) {
            instrumentId = instrument;
            causeId = id;
            return this;
        }
    }

    /** The totals of a settlement cycle; {@code RunSettled} says what each means. */
    final class CycleTotals {
        public final ExactNumber losses = new ExactNumber();
        public final ExactNumber gains = new ExactNumber();
        public long positions;
        public long collected;
        public long fromPool;
        public long fromCommonPool;
        public long paid;
    }

    /**
     * The part of a position that the liquidation account takes over; {@code ClosedOut} and {@code Deleveraged} say
     * what each value means.
     */
    final class Closing {
        /** With the sign of the position. */
        public final ExactNumber lots = new ExactNumber();
        /** The collateral in a liquidation, the spare money in deleveraging. */
        public final ExactNumber money = new ExactNumber();

        public long ticks;
        public long charge;
        public int sessionId;
    }

    /** What became of the liquidation account's position; {@code LiquidationEnded} says what each value means. */
    final class HouseSums {
        public final ExactNumber lots = new ExactNumber();
        public final ExactNumber deleveraged = new ExactNumber();
        public long ticks;
        public long charges;
        public long spent;
    }

    default void assetDefined(Asset asset) {}

    default void clearingSet(ClearedInstrument instrument) {}

    default void marginTermsSet(ClearedInstrument instrument) {}

    default void priceGuardSet(ClearedInstrument instrument) {}

    default void liquidationBudgetSet(ClearedInstrument instrument) {}

    default void priceHeld(ClearedInstrument instrument) {}

    /** A rate may be absent. */
    default void feeRatesSet(int participantId, int makerFeePpm, int takerFeePpm) {}

    /** A range of payment references was evicted, both ends included. */
    default void referencesForgotten(int participantId, long first, long last, long lastUsedNs) {}

    default void transferBooked(Balances table, int from, int to, long amount, TransferKind kind, Cause cause) {}

    /** An order holds so much more of its account's cash, or less if that is negative. */
    default void holdChanged(Balances table, int balance, long change, int instrumentId, long orderId) {}

    /** What the two orders of the next trade pay, where that is anything; negative for a rebate. */
    default void tradeFees(long buyFee, long sellFee) {}

    /** The change is in lots. The trade id may be absent. */
    default void positionChanged(
            ClearedInstrument instrument,
            int position,
            ExactNumber change,
            long price,
            PositionCause cause,
            long tradeId) {}

    default void markSet(ClearedInstrument instrument, MarkKind kind, Funding.Payment funding) {}

    default void settlementTermsSet(ClearedInstrument instrument) {}

    default void fundingForecast(ClearedInstrument instrument) {}

    /** The instrument is absent for the common fund. */
    default void debtChanged(int assetId, int accountId, int instrumentId, long debt, DebtCause cause) {}

    /** The position is still as it was. */
    default void positionExpired(ClearedInstrument instrument, int position, Closing closing) {}

    default void indexSet(ClearedInstrument instrument) {}

    default void lossUnpaid(ClearedInstrument instrument, int accountId, ExactNumber due, long paid) {}

    default void haircutApplied(ClearedInstrument instrument, int accountId, ExactNumber due, long paid) {}

    default void runSettled(ClearedInstrument instrument, CycleTotals sums) {}

    /** The position is still as it was. */
    default void closedOut(ClearedInstrument instrument, int position, long cash, Closing closing) {}

    /** The position is still as it was. */
    default void deleveraged(ClearedInstrument instrument, int position, Closing closing) {}

    default void liquidationEnded(ClearedInstrument instrument, HouseSums sums) {}

    default void marginCalled(ClearedInstrument instrument, int accountId, ExactNumber available, int orders) {}

    default void shardLinked(ShardLink link) {}

    default void shardTransferSent(ShardTransfer transfer) {}

    default void moneyHoldChanged(boolean isHeld) {}

    default void shardDifferenceChanged(ShardDifference difference) {}

    /** The link has its number and its status. The payer and the reference may be absent. */
    default void shardTransferTaken(
            ShardLink link, int assetId, int payerId, int accountId, long amount, long reference) {}

    default void shardTransferEnded(ShardTransfer transfer, ShardTransferStatus status) {}

    default void shardTransfersReset(int fromShard, int toShard, long otherClusterId, long endedNumber) {}
}
