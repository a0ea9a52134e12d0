// Closing all or part of a position, at the market or at a limit.

import { abs, add, compare, divide, shareOf, sign, subtract } from "../base/decimal.js";
import { element, offer, setText } from "../base/dom.js";
import { accountName, closingSide, profitText, sizeText } from "../base/money.js";
import { describe, endReason, isCutShort } from "../base/order.js";
import { hasSafeguards, isCall, state } from "../base/state.js";
import { grouped } from "../base/words.js";
import { positionKey } from "../link/account.js";
import { watch } from "../link/market.js";
import { post } from "../link/messages.js";
import { failureText, place } from "../link/requests.js";
import { acceptWarnings, ask } from "../view/ask.js";
import { error, firstError } from "../view/findings.js";
import { check } from "./checks.js";
import { createInput, createShares, faultOf, leastQty, textOf } from "./input.js";
import { OrderPreview } from "./preview.js";
import { boundOf, sweep } from "./sweep.js";

// Fewer than the reduce-only orders that an account may have.
const MOST_ORDERS = 64;

const preview = new OrderPreview("close-");

/** The exchange cuts the order to the position, so the least quantity also closes a smaller one. */
export function closingOrder(position, qty, terms) {
  const asset = state.assets.get(position.assetID);
  const [, within] = [leastQty(asset, true), qty, asset.maxQty].sort(compare);
  return { account: position.accountID, side: closingSide(position), qty: within, reduceOnly: true, ...terms };
}

/** The position as it is now, or as it was if it has ended or changed its side. */
export function latest(position) {
  const now = state.positions.get(positionKey(position));
  return now && sign(now.qty) === sign(position.qty) ? now : { ...position, hasEnded: true };
}

/** Why a form that was opened for a position in an instrument can no longer be sent, if so. */
export function outdatedFault(position, asset) {
  if (state.link.stale) return "The prices are not live.";
  if (latest(position).hasEnded) return "The position has ended.";
  return state.assets.get(asset.assetID) === asset ? undefined : `${asset.ticker} has changed. Open this form again.`;
}

/** What is wrong with the field of a quantity to close, if anything. */
export function partFault(input, position, asset) {
  const text = textOf(input);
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

function profitLine(order, position, asset) {
  const { offered, cost } = sweep(order, asset);
  const isSwept = !order.limit && sign(offered) > 0;
  const price = isSwept ? divide(cost, offered, asset.priceDecimals + 12) : (order.limit ?? position.mark);
  const where = isSwept ? "at the book's prices" : `at ${order.limit ? "" : "the mark price of "}${price}`;
  return `Profit ${where}, before fees: ${profitText(position, isSwept ? offered : order.qty, price)}.`;
}

class CloseForm {
  /** The order that the trader sees, for the whole quantity and with its bound. Undefined while the fields make none. */
  shown;

  constructor(position) {
    this.opened = position;
    this.asset = state.assets.get(position.assetID);
    [this.type, this.qty, this.limit] = [
      { kind: "choice", name: "type", label: "Type" },
      { kind: "quantity", name: "qty", label: "Quantity" },
      { kind: "price", name: "limit", label: "Price" },
    ].map((field) => createInput("close", field, () => this.asset));
    offer(this.type.control, [
      ["MARKET", "Market"],
      ["LIMIT", "Limit"],
    ]);
    this.qty.control.value = abs(position.qty);
    this.limit.control.value = (sign(position.qty) > 0 ? this.asset.ask : this.asset.bid) ?? position.mark;
    const shares = createShares("close-shares", (percent) => {
      this.qty.control.value = shareOf(abs(this.position.qty), percent, this.asset.lotSize);
    });
    this.summary = element("p", { className: "lines" });
    this.body = [
      this.type.row,
      this.qty.row,
      shares,
      this.limit.row,
      this.summary,
      ...preview.figures,
      ...preview.remarks,
    ];
  }

  get position() {
    return latest(this.opened);
  }

  get isLimit() {
    return textOf(this.type) === "LIMIT";
  }

  fieldFault() {
    const { asset, position, limit } = this;
    const fault = outdatedFault(position, asset) ?? partFault(this.qty, position, asset);
    return fault ?? (this.isLimit ? faultOf(limit, textOf(limit), asset) : undefined);
  }

  get parts() {
    return partsOf(textOf(this.qty), this.asset);
  }

  stated() {
    const marketTimeInForce = isCall(this.asset.phase) ? "DAY" : "IOC";
    const order = closingOrder(this.position, textOf(this.qty), {
      type: textOf(this.type),
      limit: this.isLimit ? textOf(this.limit) : undefined,
      timeInForce: this.isLimit && hasSafeguards() ? "GTC" : marketTimeInForce,
    });
    return this.parts.length > 1 ? { ...order, qty: this.parts.reduce(add) } : order;
  }

  findings(order) {
    const fault = this.fieldFault();
    return fault || !order ? [error(fault ?? "The order was not shown yet.")] : check(order, this.asset);
  }

  summaryText() {
    const { shown, position, asset, parts } = this;
    const closed = parts.reduce(add);
    return [
      `${describe(shown, asset.ticker)}, reduce-only, in account ${accountName(position.accountID)}.`,
      parts.length > 1 &&
        `One order takes at most ${grouped(asset.maxQty)}, so ${parts.length} orders close ${grouped(closed)}.`,
      compare(closed, abs(position.qty)) < 0 && `${grouped(subtract(abs(position.qty), closed))} will stay open.`,
      profitLine({ ...shown, qty: closed }, position, asset),
    ]
      .filter(Boolean)
      .join("\n");
  }

  refresh() {
    this.limit.row.hidden = !this.isLimit;
    const asked = this.fieldFault() ? undefined : this.stated();
    this.shown = asked && { ...asked, ...boundOf(asked, this.asset) };
    setText(this.summary, this.shown && this.summaryText());
    const values = asked ?? { account: this.opened.accountID };
    preview.show(this.asset, { values, asked, findings: this.findings(this.shown) });
  }

  /** Resolves with the text of a failure. The form then has the quantity that is left to close. */
  async send() {
    const { shown: order, asset, parts, position } = this;
    const subject = describe(order, asset.ticker);
    if (!(await acceptWarnings(subject, () => this.findings(order)))) return undefined;
    const wanted = parts.reduce(add);
    let done = "0";
    for (const part of parts) {
      const { order: placed, failure } = await place(asset, { ...order, qty: closingOrder(position, part).qty });
      if (failure && sign(done) === 0) return failureText(failure);
      // The exchange ends a reduce-only order whose position is gone.
      if (placed?.reason === "NOT_REDUCING") break;
      const isShort = failure || isCutShort(placed);
      done = add(done, isShort ? (placed?.filledQty ?? "0") : part);
      if (!isShort) continue;
      this.qty.control.value = subtract(wanted, done);
      const cause = failureText(failure) ?? `The rest was cancelled: ${endReason(placed)}.`;
      const text = `${stillOpen(subtract(abs(position.qty), done))} Only ${grouped(done)} of ${grouped(wanted)} went through. ${cause}`;
      post({ subject: `Close ${sizeText(position)} ${asset.ticker}`, text, tone: "sell", assetID: asset.assetID });
      return text;
    }
    return undefined;
  }
}

const stillOpen = (qty) => `${grouped(qty)} ${compare(qty, "1") === 0 ? "is" : "are"} still open.`;

export async function askClose(position) {
  const form = new CloseForm(position);
  watch(form.asset);
  const { watched } = state;
  await ask({
    titleOf: () => `Close ${sizeText(form.position)} ${form.asset.ticker}?`,
    body: form.body,
    yes: "Close position",
    refresh: () => form.refresh(),
    faultOf: () => firstError(form.findings(form.shown))?.text,
    send: () => form.send(),
  });
  if (state.watched === watched) watch(undefined);
}
