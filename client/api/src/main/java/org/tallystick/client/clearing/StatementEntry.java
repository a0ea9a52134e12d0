package org.tallystick.client.clearing;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import org.tallystick.codecs.events.TransferBookedDecoder;
import org.tallystick.codecs.types.LedgerAccount;
import org.tallystick.codecs.types.TransferKind;

/**
 * One change of an account's cash. The amounts of all entries of an account and an asset add up to its cash. An entry
 * never names the other side of a trade.
 *
 * @param seq            the number of its event
 * @param timeNs         the engine time
 * @param accountId      the account
 * @param asset          of the amounts
 * @param kind           why the money moved
 * @param amount         negative where the cash fell
 * @param cash           afterwards, without the hold
 * @param instrumentId   of the order, the trade or the settlement cycle; else 0
 * @param causeId        the order of a hold, the trade of a payment or fee, or a command's reference; else
 *                       {@link Long#MIN_VALUE}
 * @param otherAccountId of a {@code TRANSFER} within the participant; else 0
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
     * {@return the entries of a transfer: none, one, or the payer's and then the receiver's}
     *
     * @param transfer the event
     * @param asset    that it names
     * @param seq      its number
     * @param timeNs   its engine time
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

    /** {@return whether the money only went on hold or came back, which leaves the balance as it is} */
    public boolean isHold() {
        return kind == TransferKind.HOLD || kind == TransferKind.RELEASE;
    }
}
