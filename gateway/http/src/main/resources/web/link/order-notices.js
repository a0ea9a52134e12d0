// What the messages say about reports of orders. A bracket is reported as one thing, in the messages of its entry.

import { describe, ending, isCutShort, isLeg, isOpen, legsText, ticketID } from "../base/order.js";
import { feeText, grouped, words } from "../base/words.js";
import { isPosted, KEPT_MESSAGES, post } from "./messages.js";

// These can come with every tick of the market. The order's row shows their result, and "Why" lists them.
const ROUTINE = ["REPEGGED", "TRAILED", "REFRESHED"];
// A leg only follows its entry in these.
const WITH_THE_ENTRY = ["ACCEPTED", "ENTRY_FILLED", "ACTIVATED"];
const TONES = { REJECTED: "sell", FILLED: "buy", TRIGGERED: "warn" };

function eventText(event, { standing, openQty, stopPrice, limit, trailOffset }) {
  if (event === "PRICE_BAND")
    return `Stopped at the price band: ${grouped(openQty)} waits, and trades once the band allows it`;
  if (event === "AMENDED") {
    const prices = [stopPrice && `stop ${stopPrice}`, limit && `limit ${limit}`, trailOffset && `trail ${trailOffset}`];
    return `Rounded to the new tick: ${prices.filter(Boolean).join(", ")}`;
  }
  if (event === "RESTARTED") return "Restarted: the price that it followed no longer holds";
  if (event === "OTHER_FILLED") return `Reduced to ${grouped(openQty)}: its linked order traded`;
  if (event === "POSITION_REDUCED")
    return `Reduced to ${grouped(openQty)}: it is reduce-only, and follows your position`;
  return event === "ACTIVATED" && standing === "IN_AUCTION" ? "Takes part in the auction" : words(event);
}

function bracketText(event, order, legs) {
  const live = legs.filter(isOpen);
  if (live.length > 0 && event === "ACCEPTED") return `Bracket with ${legsText(live)}`;
  if (live.length > 0 && event === "TRADE") return `Protected by ${legsText(live)}`;
  const wasUnfilled = !isOpen(order) && !order.averagePrice;
  return wasUnfilled && legs.length > 0 ? `Cancelled with it: ${legsText(legs)}` : undefined;
}

function tell({ order, event, fill, seq = order.seq, time = order.time, past }, legs = []) {
  // The response to the page's own request reports the same rejection, with more detail.
  const key = (order.status === "REJECTED" && ticketID(order)) || `${order.shard} ${seq} ${order.orderID}`;
  if (isPosted(key) || order.reason === "LINKED_ORDER_REJECTED") return;
  const parts = [
    fill && `${order.side === "BUY" ? "Bought" : "Sold"} ${grouped(fill.qty)} at ${fill.price}`,
    fill?.fee && feeText(fill),
    isOpen(order) ? !fill && eventText(event, order) : ending(order),
    bracketText(event, order, legs),
  ];
  const isPartial = isCutShort(order) && order.averagePrice;
  const tone = fill ? "buy" : isPartial ? "warn" : (TONES[order.status] ?? "");
  post({
    key,
    shard: order.shard,
    seq,
    time,
    subject: describe(order),
    text: parts.filter(Boolean).join(". "),
    tone,
    order,
    past,
  });
}

/** Shows the reports of one update. A leg has the id of its entry as `legOf`. */
export function tellReports(reports) {
  const legsByEntry = new Map();
  const lastTrades = new Map();
  const endedUnfilled = new Set();
  for (const { order, fill, seq } of reports) {
    if (order.legOf)
      legsByEntry.set(order.legOf, (legsByEntry.get(order.legOf) ?? new Map()).set(order.orderID, order));
    if (fill) lastTrades.set(order.orderID, seq);
    if (!isOpen(order) && !order.averagePrice) endedUnfilled.add(order.orderID);
  }
  const isNews = ({ event, order }) => {
    if (ROUTINE.includes(event)) return false;
    if (isLeg(order)) return !WITH_THE_ENTRY.includes(event) && !(order.legOf && endedUnfilled.has(order.legOf));
    const hasLaterNews = lastTrades.has(order.orderID) || endedUnfilled.has(order.orderID);
    return !(event === "ACCEPTED" && legsByEntry.has(order.orderID) && hasLaterNews);
  };
  for (const report of reports.filter(isNews).slice(-KEPT_MESSAGES)) {
    const { orderID } = report.order;
    const namesLegs = !report.fill || lastTrades.get(orderID) === report.seq;
    tell(report, namesLegs ? [...(legsByEntry.get(orderID)?.values() ?? [])] : []);
  }
}

/** Shows how an order ended before the page was there. */
export function tellEnd(order) {
  if (order.status && !(isLeg(order) && order.reason === "OCO")) tell({ order, past: true });
}
