package org.tallystick.engine.ledger;

import org.tallystick.codecs.clearing.ExactNumber;

/**
 * What remains to be booked of an account's lost transfers in one asset.
 *
 * @param accountId absent if a reset has left the difference
 * @param ownerName as the other shard knows it, since this one may lack the account; or the label of a reset
 * @param excess what the account owes; negative for what it is owed
 */
public record ShardDifference(long id, Asset asset, int accountId, String ownerName, ExactNumber excess) {}
