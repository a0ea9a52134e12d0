// The take-profits and stop-losses of a position: its reduce-only limit orders and stops, whoever sent them.

import { abs, add, compare, sign, subtract } from "../base/decimal.js";
import { button, element, offer, setText } from "../base/dom.js";
import { averageText, closingSide, profitText, sizeText } from "../base/money.js";
import { legName, waitingPrice } from "../base/order.js";
import { ordersOf, state } from "../base/state.js";
import { grouped, words } from "../base/words.js";
import { cancel, failureOf, failureText, place, replace } from "../link/requests.js";
import { ask } from "../view/ask.js";
import { checkMove } from "./checks.js";
import { closingOrder, latest, outdatedFault, partFault } from "./close.js";
import { TRIGGERS } from "./fields.js";
import { createInput, faultOf, textOf } from "./input.js";

export const TAKE_PROFIT = { name: "profit", types: ["LIMIT"], field: "limit" };
export const STOP_LOSS = { name: "loss", types: ["STOP", "STOP_LIMIT", "TRAILING_STOP"], field: "stopPrice" };

const exitsOf = (position, kind) =>
  ordersOf(position).filter(
    (order) =>
      order.reduceOnly &&
      order.accountID === position.accountID &&
      order.side === closingSide(position) &&
      kind.types.includes(order.type) &&
      order.standing === (kind === TAKE_PROFIT ? "ACTIVE" : "SLEEPING"),
  );

/** The nearest one, as "9.50 mark (20) +1": with its quantity if that is less than the position, and the number of others. */
export function exitText(position, kind) {
  const direction = sign(position.qty) * (kind === TAKE_PROFIT ? 1 : -1);
  const [first, ...others] = exitsOf(position, kind)
    .filter(waitingPrice)
    .sort((a, b) => direction * compare(waitingPrice(a), waitingPrice(b)));
  if (!first) return "–";
  const isPart = compare(first.openQty, abs(position.qty)) < 0;
  return [
    waitingPrice(first),
    first.onMark && "mark",
    isPart && `(${grouped(first.openQty)})`,
    others.length > 0 && `+${others.length}`,
  ]
    .filter(Boolean)
    .join(" ");
}

/** The fields of one exit. Without a `live` order, they make a new one. */
class ExitFields {
  constructor(position, kind, live, index) {
    Object.assign(this, { opened: position, kind, live, asset: state.assets.get(position.assetID) });
    this.type = live?.type ?? kind.types[0];
    const id = `exit-${kind.name}${index || ""}`;
    [this.price, this.qty, this.trigger] = [
      { kind: "price", name: "price", label: words(legName(this)), optional: true },
      { kind: "quantity", name: "qty", label: "Quantity" },
      { kind: "choice", name: "trigger", label: "Trigger on" },
    ].map((field) => createInput(id, field, () => this.asset));
    offer(this.trigger.control, TRIGGERS);
    this.trigger.row.hidden = !this.type.startsWith("STOP");
    this.trigger.control.value = !this.trigger.row.hidden && (!live || live.onMark) ? "MARK" : "";
    this.price.control.value = live?.[kind.field] ?? "";
    this.qty.control.value = live?.openQty ?? closingOrder(position, abs(position.qty)).qty;
    if (compare(this.qty.control.value, abs(position.qty)) > 0) this.qty.control.value = abs(position.qty);
    this.note = element("p");
    const remove = () => {
      this.price.control.value = "";
      this.showNote();
    };
    this.price.row.append(button("×", remove, { id: `${id}-remove`, ariaLabel: `Remove the ${legName(this)}` }));
    this.node = element(
      "fieldset",
      { className: "stack exit", ariaLabel: this.price.label },
      this.price.row,
      this.qty.row,
      this.trigger.row,
      this.note,
    );
  }

  get position() {
    return latest(this.opened);
  }

  get priceText() {
    return textOf(this.price);
  }

  /** What the form does not show stays as it is. The limit of a stop keeps its distance. */
  get order() {
    const {
      timeInForce = "GTC",
      expireTime,
      trailOffset,
      trailUnit,
      postOnly,
      displayQty,
      limit,
      stopPrice,
    } = this.live ?? {};
    return closingOrder(this.position, textOf(this.qty), {
      ...{ type: this.type, timeInForce, expireTime, trailOffset, trailUnit, postOnly, displayQty },
      limit: this.type === "STOP_LIMIT" ? add(limit, subtract(this.priceText, stopPrice)) : undefined,
      onMark: this.trigger.control.value ? true : undefined,
      [this.kind.field]: this.priceText,
    });
  }

  get isResized() {
    return compare(textOf(this.qty), this.live.openQty) !== 0;
  }

  get isMoved() {
    return compare(this.priceText, this.live[this.kind.field] ?? "0") !== 0;
  }

  /** Whether its order must end, because it is removed or no replace can make the change. */
  get mustEnd() {
    return (
      Boolean(this.live) &&
      (!this.priceText || this.order.onMark !== this.live.onMark || (this.isResized && Boolean(this.live.ocoOrderID)))
    );
  }

  fault() {
    if (this.live && !state.orders.has(this.live.orderID))
      return `The ${legName(this)} has ended meanwhile. Go back, and open this form again.`;
    if (!this.priceText) return undefined;
    const fault = faultOf(this.price, this.priceText, this.asset) ?? partFault(this.qty, this.position, this.asset);
    return fault || this.findings().find(({ isImmediate }) => isImmediate)?.text;
  }

  findings() {
    const waiting = { ...this.order, standing: this.kind === TAKE_PROFIT ? "ACTIVE" : "SLEEPING" };
    return this.priceText ? checkMove(waiting, { [this.kind.field]: this.priceText }, this.asset) : [];
  }

  /** Only the exchange knows whether the last price still holds. So this stops the form once for each price. */
  warnOnce() {
    const doubt = this.findings().find(({ isLikelyImmediate }) => isLikelyImmediate);
    if (!doubt || this.warnedPrice === this.priceText) return undefined;
    this.warnedPrice = this.priceText;
    return `${doubt.text} Save again to send it anyway.`;
  }

  showNote() {
    const { qty, liquidationPrice } = this.position;
    const isValid = this.priceText && !this.fault();
    const isTooLate = isValid && liquidationPrice && compare(this.priceText, liquidationPrice) !== sign(qty);
    this.note.className = isTooLate ? "warn" : "muted";
    if (isTooLate) setText(this.note, `Liquidation at ${liquidationPrice} comes first.`);
    else if (isValid)
      setText(this.note, `Profit before fees: ${profitText(this.position, textOf(this.qty), this.priceText)}`);
    else setText(this.note, this.live && !this.priceText ? "It will be cancelled." : "");
  }

  /** Resolves with the text of a failure. */
  async send(isEnding) {
    if (!this.priceText) return undefined;
    if (!this.live || isEnding) return failureText((await place(this.asset, this.order)).failure);
    if (!this.isMoved && !this.isResized) return undefined;
    const { limit, stopPrice, qty } = this.order;
    const fields = { limit, stopPrice, qty: this.isResized ? add(qty, this.live.filledQty) : undefined };
    return failureOf((onRefused) => replace(this.live, fields, onRefused));
  }
}

/**
 * New orders come before cancels, and stops first, so the position is never without its stop. A cancel ends the linked order
 * too, which is therefore placed again. Resolves with the text of the first failure.
 */
async function save(exits) {
  const cancels = [];
  const endsWithOther = ({ live }) => cancels.some(({ orderID }) => orderID === live?.ocoOrderID);
  for (const exit of exits) if (exit.mustEnd && !endsWithOther(exit)) cancels.push(exit.live);
  for (const exit of exits.toReversed().filter(({ node }) => !node.disabled)) {
    const failure = await exit.send(exit.mustEnd || endsWithOther(exit));
    if (failure) return `${exit.price.label}: ${failure}`;
    // If a later one fails and the form is sent again, this one must not be placed twice.
    exit.node.disabled = Boolean(exit.priceText) && (!exit.live || exit.mustEnd || endsWithOther(exit));
  }
  const failures = await Promise.all(cancels.map((order) => failureOf((onRefused) => cancel(order, onRefused))));
  return failures.find(Boolean);
}

export function askExits(position) {
  const exits = [TAKE_PROFIT, STOP_LOSS].flatMap((kind) => {
    const orders = exitsOf(position, kind);
    return (orders.length > 0 ? orders : [undefined]).map((live, index) => new ExitFields(position, kind, live, index));
  });
  const isUnfinished = ({ live }) => state.orders.has(live?.bracketOrderID);
  const hint = element("p", { className: "muted" });
  const hintText = () =>
    [
      `Average price ${averageText(latest(position))}, mark price ${latest(position).mark}.`,
      "These orders are reduce-only: they shrink and end with the position, but do not grow with it.",
      "A stop without a limit takes the book's prices after its trigger, which may be worse.",
      exits.some(isUnfinished)
        ? "A bracket's entry is still open. Change only prices, or its later fills are unprotected."
        : "",
    ].join(" ");
  ask({
    titleOf: () => `Take-profit and stop-loss: ${sizeText(latest(position))} ${position.ticker}`,
    body: [...exits.map(({ node }) => node), hint],
    yes: "Save",
    refresh() {
      setText(hint, hintText());
      for (const exit of exits) exit.showNote();
    },
    faultOf: () =>
      outdatedFault(position, exits[0].asset) ??
      exits.map((exit) => exit.fault()).find(Boolean) ??
      exits.reduce((warning, exit) => warning ?? exit.warnOnce(), undefined),
    send: () => save(exits),
  });
}
