package org.tallystick.client.relay;

import java.math.BigDecimal;
import org.tallystick.client.clearing.Asset;
import org.tallystick.codecs.InternalApi;
import org.tallystick.codecs.clearing.ExactNumber;
import org.tallystick.codecs.entry.ListedDifferenceDecoder;

/**
 * What remains to be booked of lost transfers.
 *
 * @param shard that lists it
 * @param id on that shard
 * @param asset its asset
 * @param accountId 0 if a reset has left it, so that the accounts are unknown
 * @param owner of the account, or the label of the reset
 * @param excess what exists twice, and the account owes; negative for what is missing
 */
@InternalApi
public record TransferDifference(int shard, long id, Asset asset, int accountId, String owner, BigDecimal excess) {
    static TransferDifference of(int shard, Asset asset, ListedDifferenceDecoder entry) {
        ExactNumber excess =
                new ExactNumber().read(entry.buffer(), entry.offset() + ListedDifferenceDecoder.excessEncodingOffset());
        return new TransferDifference(
                shard,
                entry.differenceId(),
                asset,
                Math.max(0, entry.accountId()),
                entry.ownerName(),
                asset.amount(excess));
    }

    /** {@return the difference and what to do about it, in sentences} */
    public String text() {
        String name = shard + ":" + id;
        boolean isDebt = excess.signum() > 0;
        String start = "Difference " + name + ": " + asset.text(excess.abs()) + (isDebt ? " too much" : " missing");
        if (accountId == 0) {
            return start + " since the reset " + owner
                    + ". Correct it by hand, then run 'tally shards reconcile --write-off " + name + "'.";
        }
        return start + " on shard " + shard + ", in account " + accountId + " of " + owner
                + (isDebt
                        ? ", whose money there is held. 'tally shards reconcile' books it once the money is available."
                        : ". 'tally shards reconcile' books it once the account exists and has capacity.");
    }
}
