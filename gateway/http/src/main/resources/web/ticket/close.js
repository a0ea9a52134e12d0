// Closing all or part of a position, at the market or at a limit.

import { abs, add, compare, shareOf, sign, subtract } from "../base/decimal.js";
import { element, offer } from "../base/dom.js";
import { accountName, closingSide, profitText, sizeText } from "../base/money.js";
import { describe } from "../base/order.js";
import { hasSafeguards, isCall, state } from "../base/state.js";
import { grouped } from "../base/words.js";
import { positionKey } from "../link/account.js";
import { place } from "../link/requests.js";
import { ask } from "../view/ask.js";
import { check } from "./checks.js";
import { createInput, createShares, faultOf, leastQty } from "./input.js";

// Fewer than the reduce-only orders that an account may have.
const MOST_ORDERS = 64;

/** The exchange cuts the order to the position, so the least quantity also closes a smaller one. */
export function closingOrder(position, qty, terms) {
  const asset = state.assets.get(position.assetID);
  const [, within] = [leastQty(asset, true), qty, asset.maxQty].sort(compare);
  return { account: position.accountID, side: closingSide(position), qty: within, reduceOnly: true, ...terms };
}

/** Why a form that was opened for a position can no longer be sent, if so. */
export function outdatedFault(position) {
  if (state.link.stale) return "The prices are not live.";
  const { qty = "0" } = state.positions.get(positionKey(position)) ?? {};
  return sign(qty) === sign(position.qty) ? undefined : "The position has ended.";
}

/** What is wrong with the field of a quantity to close, if anything. */
export function partFault(input, position, asset) {
  const text = input.control.value.trim();
  const fault = faultOf({ kind: input.kind, label: input.label }, text, asset);
  if (fault || compare(text, abs(position.qty)) === 0) return fault;
  return compare(text, abs(position.qty)) > 0
    ? `The position is only ${grouped(abs(position.qty))}.`
    : faultOf({ ...input, name: "qty" }, text, asset, true);
}

/** The quantities of the orders that close so much. */
function partsOf(qty, { maxQty }) {
  const parts = [];
  for (let rest = qty; sign(rest) > 0 && parts.length < MOST_ORDERS; rest = subtract(rest, maxQty)) {
    parts.push([rest, maxQty].sort(compare)[0]);
  }
  return parts;
}

function summaryOf(order, qty, position, asset) {
  const price = order.limit ?? position.mark;
  const parts = partsOf(qty, asset);
  const closed = parts.reduce(add);
  const lines = [
    `${describe(order, asset.ticker)}, reduce-only, in account ${accountName(position.accountID)}.`,
    parts.length > 1 && `That is the maximum for one order, so ${parts.length} orders close ${grouped(closed)}.`,
    compare(closed, qty) < 0 && "The rest of the position stays.",
    `Profit at ${order.limit ? "" : "the mark price of "}${price}, before fees: ${profitText(position, closed, price)}.`,
  ];
  return [
    ...lines.filter(Boolean).map((text) => element("p", {}, text)),
    ...check(order, asset).map(({ level, text }) =>
      element("p", { className: level === "note" ? "muted" : "warn" }, text),
    ),
  ];
}

export function askClose(position) {
  const asset = state.assets.get(position.assetID);
  const [type, qty, limit] = [
    { kind: "choice", name: "type", label: "Type" },
    { kind: "quantity", name: "qty", label: "Quantity" },
    { kind: "price", name: "limit", label: "Price" },
  ].map((field) => createInput("close", field, () => asset));
  offer(type.control, [
    ["MARKET", "Market"],
    ["LIMIT", "Limit"],
  ]);
  qty.control.value = abs(position.qty);
  limit.control.value = (sign(position.qty) > 0 ? asset.ask : asset.bid) ?? position.mark;
  const shares = createShares("close-shares", (percent) => {
    qty.control.value = shareOf(abs(position.qty), percent, asset.lotSize);
  });
  const summary = element("div", { className: "stack" });

  const textOf = (input) => input.control.value.trim();
  const isLimit = () => textOf(type) === "LIMIT";
  const fieldFault = () =>
    outdatedFault(position) ?? partFault(qty, position, asset) ?? (isLimit() && faultOf(limit, textOf(limit), asset));
  const marketTimeInForce = () => (isCall(asset.phase) ? "DAY" : "IOC");
  const order = (part = textOf(qty)) =>
    closingOrder(position, part, {
      type: textOf(type),
      limit: isLimit() ? textOf(limit) : undefined,
      timeInForce: isLimit() && hasSafeguards() ? "GTC" : marketTimeInForce(),
    });
  ask({
    title: `Close ${sizeText(position)} ${asset.ticker}?`,
    body: [type.row, qty.row, shares, limit.row, summary],
    yes: "Close position",
    onInput() {
      limit.row.hidden = !isLimit();
      summary.replaceChildren(...(fieldFault() ? [] : summaryOf(order(), textOf(qty), position, asset)));
    },
    faultOf: () => fieldFault() || check(order(), asset).find(({ level }) => level === "error")?.text,
    async send() {
      for (const each of partsOf(textOf(qty), asset).map((part) => order(part))) {
        const refusal = await place(asset, each);
        if (refusal) return refusal.message;
      }
      return undefined;
    },
  });
}
