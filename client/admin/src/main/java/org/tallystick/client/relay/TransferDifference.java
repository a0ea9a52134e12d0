package org.tallystick.client.relay;

import java.math.BigDecimal;
import org.tallystick.client.clearing.Asset;
import org.tallystick.codecs.InternalApi;
import org.tallystick.codecs.clearing.ExactNumber;
import org.tallystick.codecs.entry.ListedDifferenceDecoder;

/**
 * An amount that remains to be booked after transfers between shards were lost.
 *
 * @param shard     the shard that lists the difference
 * @param id        the difference's id on that shard
 * @param asset     the asset of {@code excess}
 * @param accountId the affected account; 0 if {@link TransferAudit#reset} left the difference, so that none is known
 * @param owner     the name of the account's owner, or the label of the reset
 * @param excess    positive for money that exists twice and that the account owes; negative for missing money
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

    /** {@return a message for the operator that describes the difference and how to resolve it} */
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
