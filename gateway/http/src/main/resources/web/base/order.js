// What the views need to know about an order, sent or still in the ticket.

import { compare, sign, subtract } from "./decimal.js";
import { hasSafeguards, state } from "./state.js";
import { TAGGED_TERMS } from "./tagged-terms.js";
import { dateAndClock, grouped, reasonText, refusalFigures, words } from "./words.js";

export const isOpen = (order) => ["NEW", "PARTIALLY_FILLED", "SET"].includes(order.status);

/** The page lists and draws alerts among the orders. */
export const alertAsOrder = (alert) => ({
  ...alert,
  type: "ALERT",
  orderID: `A${alert.shard ? `${alert.shard}-` : ""}${alert.alertID}`,
  standing: "SLEEPING",
});

/** Whether the order has ended with some or all of its quantity untraded. */
export const isCutShort = (order) => ["CANCELED", "EXPIRED"].includes(order.status) && !isAlert(order);

export const isAlert = (order) => order.type === "ALERT";

export const sideOf = (order) => (isAlert(order) ? undefined : order.side);

/** The ticket ends the client ids of a bracket's legs with these, because an order loses the link to an entry that has filled. */
export const LEG_ENDINGS = { takeProfit: "-profit", stopLoss: "-loss" };

/** The client id of the request, if a ticket of this page sent the order. */
export const ticketID = (order) => order.clientOrderID?.match(/^page-[0-9a-f]+/)?.[0];

/** The id of the entry, while a leg still names it. An entry names its first leg in the same field, and is the older order. */
export const entryOf = ({ orderID, bracketOrderID }) =>
  orderID && bracketOrderID && compare(bracketOrderID, orderID) < 0 ? bracketOrderID : undefined;

export const isLeg = (order) =>
  Boolean(order.wasLeg || entryOf(order)) ||
  Object.values(LEG_ENDINGS).some((end) => order.clientOrderID === ticketID(order) + end);

export const legName = (leg) => (leg.type === "LIMIT" ? "take-profit" : "stop-loss");

/** "take-profit 10.40 and stop-loss 9.80" */
export function legsText(legs) {
  const where = ({ stopPrice, limit, trailOffset, trailUnit = "TICKS" }) =>
    trailOffset ? `trailing by ${trailOffset} ${words(trailUnit).toLowerCase()}` : (stopPrice ?? limit);
  return legs.map((leg) => `${legName(leg)} ${where(leg)}`).join(" and ");
}

/** The price at which the order waits: its trigger until it has run, then its limit. */
export function waitingField(order) {
  if (order.standing === "ACTIVE") return "limit";
  return ["stopPrice", "triggerPrice"].find((field) => order[field]) ?? "limit";
}

export const waitingPrice = (order) => order[waitingField(order)];

export const becomesMarket = ({ type }) => ["MARKET", "STOP", "TRAILING_STOP"].includes(type);

/** In a derivative. Older rules allow it only for orders that cannot rest. */
export const mayReduceOnly = (order) =>
  hasSafeguards() || becomesMarket(order) || ["IOC", "FOK"].includes(order.timeInForce);

/** A cleared market order gets as its limit the worst price that its account can pay. The trader never chose that. */
const hasOwnLimit = (order) => !becomesMarket(order) || !state.assets.get(order.assetID)?.clearing;

export const limitText = (order) => (becomesMarket(order) ? "Market" : order.limit);

/** "Buy 100 ABC at 10.05" */
export function describe(order, ticker = order.ticker ?? "") {
  if (isAlert(order)) return `Alert for ${ticker} at ${order.triggerPrice}`;
  return [
    isLeg(order) ? `${words(legName(order))}: ${order.side.toLowerCase()}` : words(order.side),
    grouped(order.qty),
    ticker,
    order.type !== "LIMIT" && words(order.type).toLowerCase(),
    order.triggerPrice ?? order.stopPrice,
    order.limit && hasOwnLimit(order) && `at ${order.limit}`,
    order.worstPrice && `at ${order.worstPrice} or better`,
  ]
    .filter(Boolean)
    .join(" ");
}

function taggedText({ name, noun, kind }, value) {
  if (value === undefined) return "";
  if (name === "contingencyType") return words(value).toLowerCase();
  return `${noun} ${kind === "choice" ? words(value).toLowerCase() : kind === "time" ? dateAndClock(value) : value}`;
}

/** Everything beyond side, quantity and prices. */
export function terms(order) {
  const timeInForce = isAlert(order) ? "" : (order.timeInForce ?? "");
  return [
    timeInForce.length > 3 ? words(timeInForce) : timeInForce,
    dateAndClock(order.expireTime),
    words(order.direction).toLowerCase(),
    Number(order.priceOffset) && `offset ${order.priceOffset}`,
    order.note,
    becomesMarket(order) && hasOwnLimit(order) && order.limit && `worst price ${order.limit}`,
    order.postOnly && "post-only",
    order.reduceOnly && "reduce-only",
    order.onMark && "on the mark",
    order.shortSale && "short",
    order.quote && "quote",
    order.mmp && "market maker protection",
    order.keepOnDisconnect && "kept on disconnect",
    order.displayQty && `shows ${grouped(order.displayQty)}`,
    order.minQty && `at least ${grouped(order.minQty)}`,
    order.trailOffset && `trails ${order.trailOffset} ${words(order.trailUnit).toLowerCase()}`,
    order.pegType && `follows ${order.pegType.toLowerCase()}`,
    Number(order.pegOffset) && `offset ${order.pegOffset}`,
    order.pegLimit && `limit ${order.pegLimit}`,
    order.ocoOrderID && !isLeg(order) && `pair with ${order.ocoOrderID}`,
    isLeg(order)
      ? legName(order) + (entryOf(order) ? ` of ${entryOf(order)}` : "")
      : order.bracketOrderID && `bracket with ${order.bracketOrderID}`,
    ...TAGGED_TERMS.filter(({ name }) => name !== "contingencyType" || !isLeg(order)).map((term) =>
      taggedText(term, order[term.name]),
    ),
  ]
    .filter(Boolean)
    .join(", ");
}

/** Why an order ended before it was filled. */
export function endReason(order) {
  if (order.status === "EXPIRED") return order.expireTime ? "its expiry time was reached" : "the market closed";
  const figures = refusalFigures(order.refusal).map(([title, text]) => `. ${title}: ${text}`);
  return reasonText(order.reason) + figures.join("");
}

export const statusText = ({ status }) => (status === "CANCELED" ? "Cancelled" : words(status));

/** How an order ended, why, and what it had traded by then. */
export function ending(order) {
  if (order.status === "TRIGGERED") return `Triggered by a trade at ${order.lastPrice}. ${order.note ?? ""}`.trim();
  if (isAlert(order)) return "Cancelled";
  const total = `Filled ${grouped(order.filledQty)} in total, average price ${order.averagePrice}`;
  if (order.status === "FILLED") return total;
  const rest = order.averagePrice && subtract(order.qty, order.filledQty);
  const part = rest ? `. ${total}${sign(rest) > 0 ? `. ${grouped(rest)} did not trade` : ""}` : "";
  return `${statusText(order)}: ${endReason(order)}${part}`;
}
