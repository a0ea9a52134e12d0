// What an order would take from the displayed book, and the bound that keeps it from trading at any worse price.

import { add, compare, multiply, subtract } from "../base/decimal.js";
import { marketOf } from "../base/state.js";

export const isBuy = (order) => order.side === "BUY";

/** Whether the first price is at or above the second for a buy, at or below it for a sell. */
export const reaches = (order, a, b) => Boolean(a && b) && compare(a, b) * (isBuy(order) ? 1 : -1) >= 0;

/** Whether the order meets the book as soon as it arrives. */
export const meetsBook = ({ type, timeInForce }, { phase }) =>
  phase === "CONTINUOUS" && ["LIMIT", "MARKET", "MARKET_TO_LIMIT"].includes(type) && !timeInForce.startsWith("AT_");

export const oppositeLevels = (order, asset) => marketOf(asset).book?.[isBuy(order) ? "asks" : "bids"];

/** The quantity that the book `offered` to the order, its `best` and `worst` price, and its `cost` as price times quantity. */
export function sweep(order, asset) {
  const levels = (meetsBook(order, asset) && oppositeLevels(order, asset)) || [];
  const limit = order.type === "MARKET_TO_LIMIT" ? levels[0]?.[0] : (order.limit ?? order.worstPrice);
  const swept = { offered: "0", cost: "0" };
  for (const [price, quantity] of levels) {
    if (compare(swept.offered, order.qty) >= 0 || (limit && !reaches(order, limit, price))) break;
    const [taken] = [quantity, subtract(order.qty, swept.offered)].sort(compare);
    swept.offered = add(swept.offered, taken);
    swept.cost = add(swept.cost, multiply(taken, price));
    swept.best ??= price;
    swept.worst = price;
  }
  return swept;
}

/** The fields that hold an order without a price of its own to the worst price that the book shows for it now. */
export function boundOf(order, asset) {
  const { worst } = order.limit || order.worstPrice ? {} : sweep(order, asset);
  if (!worst) return {};
  return order.type === "MARKET" ? { worstPrice: worst } : { type: "LIMIT", limit: worst };
}
