package org.tallystick.client.clearing;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import org.tallystick.codecs.events.TransferBookedDecoder;
import org.tallystick.codecs.types.LedgerAccount;
import org.tallystick.codecs.types.TransferKind;

/**
 * One change of an account's cash. The amounts of all entries of an account in an asset add up to the account's cash.
 * An entry never names the other side of a trade.
 *
 * @param seq            the sequence number of the event that booked the change
 * @param timeNs         the engine time of the change, in nanoseconds since the epoch
 * @param accountId      the account whose cash changed
 * @param asset          the asset of both amounts
 * @param kind           why the money moved
 * @param amount         the change, negative if the cash fell
 * @param cash           the cash after the change, without the amount on hold
 * @param instrumentId   the instrument of the order, trade or settlement cycle; otherwise 0
 * @param causeId        the order id of a hold or release, the trade id of a payment, fee, rebate or bust, or a
 *                       command's reference; otherwise {@link Long#MIN_VALUE}
 * @param otherAccountId the participant's other account in a {@code TRANSFER}; otherwise 0
 */
public record StatementEntry(
        long seq,
        long timeNs,
        int accountId,
        Asset asset,
        TransferKind kind,
        BigDecimal amount,
        BigDecimal cash,
        int instrumentId,
        long causeId,
        int otherAccountId) {
    /**
     * {@return an entry for each side of a transfer that is an account's cash, the payer's first} The list is empty if
     * neither side is.
     *
     * @param transfer the event
     * @param asset    the asset that the event names
     * @param seq      the event's sequence number
     * @param timeNs   the event's engine time, in nanoseconds since the epoch
     */
    public static List<StatementEntry> of(TransferBookedDecoder transfer, Asset asset, long seq, long timeNs) {
        List<StatementEntry> entries = new ArrayList<>();
        TransferKind kind = transfer.transferKind();
        int instrumentId = Math.max(0, transfer.instrumentId());
        boolean isOwn = kind == TransferKind.TRANSFER;
        if (transfer.fromLedger() == LedgerAccount.CASH) {
            entries.add(new StatementEntry(
                    seq,
                    timeNs,
                    transfer.fromAccountId(),
                    asset,
                    kind,
                    asset.amount(-transfer.amount()),
                    asset.amount(transfer.fromBalance()),
                    instrumentId,
                    transfer.causeId(),
                    isOwn ? transfer.toAccountId() : 0));
        }
        if (transfer.toLedger() == LedgerAccount.CASH) {
            entries.add(new StatementEntry(
                    seq,
                    timeNs,
                    transfer.toAccountId(),
                    asset,
                    kind,
                    asset.amount(transfer.amount()),
                    asset.amount(transfer.toBalance()),
                    instrumentId,
                    transfer.causeId(),
                    isOwn ? transfer.fromAccountId() : 0));
        }
        return entries;
    }

    /** {@return whether the money only went on hold or was released, which does not change the account's balance} */
    public boolean isHold() {
        return kind == TransferKind.HOLD || kind == TransferKind.RELEASE;
    }
}
