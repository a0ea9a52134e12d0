// An exchange of several clusters. With one cluster, nothing has a shard, and all of this leaves it as it is.

import { state } from "./state.js";

const IDS_A_SHARD = 2 ** 32;
const COUNTER_BITS = 51n;

export const hasShards = () => state.shards.size > 0;

/** Whether an instrument, order or other row is of a shard that sends no updates now. */
export const isAway = ({ shard } = {}) => state.shards.get(shard)?.isAway ?? false;

export const phaseOf = (asset) => (isAway(asset) ? "AWAY" : asset.phase);

/** Limits a path to one shard. */
export const onShard = (path, shard) =>
  shard === undefined ? path : `${path}${path.includes("?") ? "&" : "?"}shard=${shard}`;

/** Names an instrument on its shard, and never a later one with its ticker. */
export const exactName = ({ assetID }) => `instrument:${assetID % IDS_A_SHARD}`;

/** The rows that a snapshot of one shard does not replace. */
export const ofOtherShards = (rows, shard) => [...rows].filter((row) => row.shard !== shard);

/**
 * Gives each row of a response or message its shard. Two shards may have the same `assetID`, so it becomes the page's
 * own.
 */
export function markRows(value, outer, isRow = false) {
  if (typeof value !== "object" || value === null) return value;
  const shard = value.shard ?? outer;
  if (!Array.isArray(value) && shard !== undefined && (isRow || value.assetID !== undefined)) {
    value.shard = shard;
    if (value.assetID !== undefined) value.assetID += shard * IDS_A_SHARD;
  }
  for (const inner of Object.values(value)) markRows(inner, shard, Array.isArray(value));
  return value;
}

/** An order's id as the terminal shows it: "17", and on shard 3 "3-17". It may exceed 2^53. */
export function shortId(id) {
  if (!/^\d+$/.test(id)) return id;
  const shard = BigInt(id) >> COUNTER_BITS;
  return shard > 0n ? `${shard}-${BigInt(id) - (shard << COUNTER_BITS)}` : id;
}
