// What the views need to know about an order, sent or still in the ticket.

import { state } from "./state.js";
import { TAGGED_TERMS } from "./tagged-terms.js";
import { dateAndClock, grouped, reasonText, refusalFigures, words } from "./words.js";

export const isOpen = (order) => ["NEW", "PARTIALLY_FILLED", "SET"].includes(order.status);

/** The page lists and draws alerts among the orders. */
export const alertAsOrder = (alert) => ({
  ...alert,
  type: "ALERT",
  orderID: `A${alert.alertID}`,
  standing: "SLEEPING",
});

export const isAlert = (order) => order.type === "ALERT";

export const sideOf = (order) => (isAlert(order) ? undefined : order.side);

/** The price at which the order waits: its trigger until it has run, then its limit. */
export function waitingField(order) {
  if (order.standing === "ACTIVE") return "limit";
  return ["stopPrice", "triggerPrice"].find((field) => order[field]) ?? "limit";
}

export const waitingPrice = (order) => order[waitingField(order)];

/** A cleared market order gets as its limit the worst price that its account can pay. The trader never chose that. */
const hasOwnLimit = ({ type, assetID }) =>
  !["MARKET", "STOP", "TRAILING_STOP"].includes(type) || !state.assets.get(assetID)?.clearing;

/** "Buy 100 ABC at 10.05" */
export function describe(order, ticker = order.ticker ?? "") {
  if (isAlert(order)) return `Alert for ${ticker} at ${order.triggerPrice}`;
  return [
    words(order.side),
    grouped(order.qty),
    ticker,
    order.type !== "LIMIT" && words(order.type).toLowerCase(),
    order.triggerPrice ?? order.stopPrice,
    order.limit && hasOwnLimit(order) && `at ${order.limit}`,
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
    order.postOnly && "post-only",
    order.reduceOnly && "reduce-only",
    order.shortSale && "short",
    order.quote && "quote",
    order.displayQty && `shows ${grouped(order.displayQty)}`,
    order.minQty && `at least ${grouped(order.minQty)}`,
    order.trailOffset && `trails ${order.trailOffset} ${words(order.trailUnit).toLowerCase()}`,
    order.pegType && `follows ${order.pegType.toLowerCase()}`,
    Number(order.pegOffset) && `offset ${order.pegOffset}`,
    order.pegLimit && `limit ${order.pegLimit}`,
    order.ocoOrderID && `pair with ${order.ocoOrderID}`,
    order.bracketOrderID && `bracket with ${order.bracketOrderID}`,
    ...TAGGED_TERMS.map((term) => taggedText(term, order[term.name])),
  ]
    .filter(Boolean)
    .join(", ");
}

/** How an order ended, and why. */
export function ending(order) {
  if (order.status === "TRIGGERED") return `Triggered by a trade at ${order.lastPrice}. ${order.note ?? ""}`.trim();
  if (isAlert(order)) return "Cancelled";
  if (order.status === "FILLED") return `Filled, average price ${order.averagePrice}`;
  if (order.status === "EXPIRED") return `Expired: ${order.expireTime ? "its time has come" : "the market closed"}`;
  const figures = refusalFigures(order.refusal).map(([title, text]) => `. ${title}: ${text}`);
  return `${order.status === "REJECTED" ? "Rejected" : "Cancelled"}: ${reasonText(order.reason)}${figures.join("")}`;
}
