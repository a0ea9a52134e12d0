// The book as the ladder and the depth chart read it: whole numbers of the smallest unit, in groups, with running totals.

import { toText, toUnits } from "./decimal.js";
import { state } from "./state.js";
import { grouped } from "./words.js";

// Of each side. It bounds the work of a frame.
const MOST_LEVELS = 10_000;

/** The `direction` leads away from the best price. */
export const ASKS = { name: "asks", side: "SELL", word: "Ask", direction: 1n };
export const BIDS = { name: "bids", side: "BUY", word: "Bid", direction: -1n };

export const priceUnits = (text) => toUnits(text, state.asset.priceDecimals);

export const quantityUnits = (text) => toUnits(text, state.asset.qtyDecimals);

export const priceText = (units) => toText(units, state.asset.priceDecimals);

export const quantityText = (units) => grouped(toText(units, state.asset.qtyDecimals));

/** Whether the first price is further from the best one than the second. */
export const isBeyond = (side, price, other) => (side.direction > 0n ? price > other : price < other);

/** A group has its worst price, so an order at that price reaches all of it. */
export function groupPrice(side, price, size) {
  const rest = ((price % size) + size) % size;
  return rest === 0n || side.direction < 0n ? price - rest : price - rest + size;
}

/** The rows of one side, best first, each as `{price, quantity, orders, total}`. The `size` of a group is in units. */
export function levelRows(side, size) {
  const levels = state.book?.[side.name] ?? [];
  const rows = [];
  let row;
  let total = 0n;
  for (const [index, level] of levels.entries()) {
    // An update replaces a level as a whole, so its numbers need to be read only once.
    level.units ??= { price: priceUnits(level[0]), quantity: quantityUnits(level[1]) };
    const { price, quantity } = level.units;
    const isNewRow = !row || isBeyond(side, price, row.price);
    if (index === MOST_LEVELS) return isNewRow ? rows : rows.slice(0, -1);
    if (isNewRow) {
      row = { price: groupPrice(side, price, size), quantity: 0n, orders: 0 };
      rows.push(row);
    }
    total += quantity;
    row.quantity += quantity;
    row.orders += level[2];
    row.total = total;
  }
  return rows;
}

/** How many of the rows have that price or a better one. */
export function countUpTo(side, rows, price) {
  let low = 0;
  let high = rows.length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (isBeyond(side, rows[middle].price, price)) high = middle;
    else low = middle + 1;
  }
  return low;
}
