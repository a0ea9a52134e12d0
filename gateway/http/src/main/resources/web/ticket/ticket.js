// The ticket: shows the fields that apply, checks them, and sends the order.

import { compare, multiply, step } from "../base/decimal.js";
import { byId, element, offer, setText } from "../base/dom.js";
import { isDerivative } from "../base/money.js";
import { describe, ending, isCutShort, legsText } from "../base/order.js";
import { isAway } from "../base/shards.js";
import { draw, follow, isRecorded, may, state } from "../base/state.js";
import { grouped, leverageText, refusalFigures, toneOfSide } from "../base/words.js";
import { onOwnerLeaving } from "../link/account.js";
import { problem } from "../link/messages.js";
import { place } from "../link/requests.js";
import { acceptWarnings } from "../view/ask.js";
import { error, firstError, warning } from "../view/findings.js";
import { showView } from "../view/layout.js";
import { openLogin } from "../view/login.js";
import { showAccount } from "./account.js";
import { check } from "./checks.js";
import { MAIN_FIELDS, MORE_FIELDS, TYPES, toOrder } from "./fields.js";
import { createInput, createShares, faultOf, textOf } from "./input.js";
import { OrderPreview } from "./preview.js";
import { boundOf, sweep } from "./sweep.js";

// These stay for the next order, and the send button shows them. All other attributes are for one order only.
const KEPT_FIELDS = ["account", "type", "sizeIn", "qty", "onMark", "limit", "stopPrice", "triggerPrice"];

function createInputs(parent, fields) {
  const created = fields.map((field) => createInput("ticket", field, () => state.asset));
  byId(parent).append(...created.map(({ row }) => row));
  return created;
}

const form = byId("ticket");
const inputs = [...createInputs("main-fields", MAIN_FIELDS), ...createInputs("more-fields", MORE_FIELDS)];
const shares = createShares("ticket-shares", (percent) => {
  byId("ticket-sizeIn").value = "PERCENT";
  byId("ticket-size").value = percent;
});
byId("ticket-size").parentElement.after(shares);
const preview = new OrderPreview("");
byId("send").before(...preview.figures);
byId("refusal").after(...preview.remarks);
let side = "BUY";
/** Whether the trader chose the price. Otherwise it is the page's suggestion. */
let isOwnPrice = false;
/** The assessment that the trader sees. */
let shown = {};
let isSending = false;
let ownersSoFar = 0;
let lastPriceInput;

/** Hides the fields that do not apply. What is hidden is never sent. */
function readFields() {
  const accounts = state.session.user?.accounts ?? [];
  const values = { side };
  const faults = [];
  const isReduceOnly = isDerivative(state.asset) && byId("ticket-reduceOnly").checked;
  for (const input of inputs) {
    const { row, control } = input;
    row.hidden = !input.when(values, accounts);
    if (row.hidden) continue;
    if (input.options) offer(control, input.options(values, accounts));
    const value = input.kind === "flag" ? control.checked : textOf(input);
    const fault = state.asset && faultOf(input, value, state.asset, isReduceOnly);
    control.ariaInvalid = String(Boolean(fault && value));
    if (fault) faults.push({ ...error(fault), control, isMissing: !value });
    if (value) values[input.name] = value;
  }
  return { values, faults };
}

function obstacle() {
  if (isRecorded()) return "This is a recorded day. It accepts no orders.";
  if (state.link.stale) return "The prices are not live. The ticket opens when they are.";
  if (!state.asset) return "The exchange has no instrument yet.";
  if (isAway(state.asset)) return `${state.asset.ticker} is unavailable. The ticket opens when its shard is back.`;
  return state.session.user && !may("trade") ? "You do not have permission to trade." : undefined;
}

/**
 * The gateway turns a size into a quantity: it is `asked` about the size, and the `order` has its answer. The order also
 * has the `bound` of the present book. `fixed` may give both instead.
 */
function assess(fixed = {}) {
  const { asset } = state;
  const { values, faults } = readFields();
  if (obstacle()) return { values, findings: [{ ...error(obstacle()), isMissing: true }] };
  if (faults.length > 0) return { values, findings: faults };
  const asked = toOrder(values);
  const key = JSON.stringify([asset.assetID, asked]);
  const { size, sizeIn, ...unsized } = values;
  const qty = size ? (fixed.qty ?? preview.known(asset, asked).qty) : values.qty;
  if (size && !qty) return { values, asked, key, findings: [] };
  const stated = toOrder({ ...unsized, qty });
  const bound = fixed.bound ?? boundOf(stated, asset);
  const order = { ...stated, ...bound };
  return { values, asked, key, bound, order, findings: check(order, asset) };
}

/** Prices move, so a size is converted again. The order is never larger, or at a worse price, than the button said. */
async function assessToSend({ asked, key, bound, order }) {
  let qty;
  if (asked?.size) {
    isSending = true;
    render();
    const answer = await preview.fresh(state.asset, asked);
    isSending = false;
    render();
    if (!answer.qty) return { findings: [error(answer.error.message)] };
    [qty] = [answer.qty, order?.qty ?? answer.qty].sort(compare);
  }
  const now = assess({ qty, bound });
  return now.key && now.key !== key ? { findings: [error("the ticket has changed.")] } : now;
}

function caption(order) {
  if (!state.session.user && !isRecorded()) return "Log in to trade";
  if (isSending) return "Sending…";
  return order ? describe(order, state.asset.ticker) : "Send";
}

/** The attributes that make more of the order than the caption says. */
function captionTerms({ onMark, displayQty, oco, takeProfit, stopLoss } = {}) {
  const legs = [takeProfit, stopLoss].filter(Boolean);
  return [
    onMark && "Triggers on the mark price",
    displayQty && `Iceberg, shows ${grouped(displayQty)}`,
    oco && `Pair with: ${describe(oco, "")}`,
    legs.length > 0 && `Bracket with ${legsText(legs)}`,
  ]
    .filter(Boolean)
    .join(". ");
}

const sizeLabel = ({ sizeIn, reduceOnly }) =>
  ({ VALUE: "Value", PERCENT: reduceOnly ? "% of position" : "% of funds", LEVERAGE: "Leverage, ×" })[sizeIn];

/** Without clearing, the gateway has no preview. */
function valueText(order) {
  if (!order || state.asset.clearing) return "";
  if (order.limit) return `Value ${grouped(multiply(order.qty, order.limit))}`;
  return order.worstPrice ? `Value ${grouped(sweep(order, state.asset).cost)}` : "";
}

function render() {
  shown = assess();
  const { values, asked, order, findings } = shown;
  shares.hidden = byId("ticket-sizeIn").parentElement.hidden;
  setText(byId("ticket-size").labels[0], sizeLabel(values));
  const isAlert = values.type === "ALERT";
  form.className = `stack ${toneOfSide(isAlert ? undefined : side)}`;
  byId("sides").disabled = isAlert;
  byId("buy").ariaPressed = String(side === "BUY");
  byId("sell").ariaPressed = String(side === "SELL");
  const inUse = MORE_FIELDS.filter(({ name }) => values[name]).length;
  byId("more").hidden = inputs.slice(MAIN_FIELDS.length).every(({ row }) => row.hidden);
  setText(byId("more-title"), inUse > 0 ? `More: ${inUse} in use` : "More: iceberg, pair, bracket…");
  setText(byId("send-order"), caption(order));
  setText(byId("send-terms"), captionTerms(order));
  byId("send").disabled = Boolean(obstacle());
  setText(byId("value"), valueText(order));
  setText(byId("about-type"), TYPES[values.type].replace("a trade", values.onMark ? "the mark price" : "$&"));
  showAccount(values);
  const isFaulty = !values.size && firstError(findings);
  const { after } = preview.show(state.asset, { values, asked: isFaulty ? undefined : asked, findings });
  const { leverage, liquidationPrice = "none" } = after ?? {};
  setText(byId("send-outcome"), leverage && `Leverage ${leverageText(leverage)}, liquidation ${liquidationPrice}`);
}

/** Offers a price that would trade. It does not follow the market, and never replaces the trader's own. */
function suggestPrice() {
  const { ask, bid, last } = state.asset ?? {};
  if (!isOwnPrice) byId("ticket-limit").value = (side === "BUY" ? ask : bid) ?? last ?? "";
}

function suggestOrder() {
  const { minQty, lotSize } = state.asset ?? {};
  if (minQty) byId("ticket-qty").value = step(step(minQty, lotSize, -1), lotSize, 1);
  isOwnPrice = false;
  suggestPrice();
}

const contentOf = ({ kind, control }) => (kind === "flag" ? control.checked : control.value);

function clear({ kind, control }) {
  if (kind === "flag") control.checked = false;
  else if (kind === "choice") control.selectedIndex = 0;
  else control.value = "";
}

function chooseSide(chosen) {
  side = chosen;
  suggestPrice();
  render();
}

export function focusTicket(chosen = side) {
  showView("trade");
  chooseSide(chosen);
  const { control } = inputs.find(({ kind, row }) => kind !== "choice" && !row.hidden);
  control.focus();
  control.select();
}

/** Puts a price into the price field that was used last, else into the first. The side stays the trader's choice. */
export function takePrice(price) {
  const candidates = () =>
    inputs.filter(({ kind, row }) => kind === "price" && !row.closest("[hidden], details:not([open])"));
  if (candidates().length === 0) {
    byId("ticket-type").value = "LIMIT";
    readFields();
  }
  (candidates().find((input) => input === lastPriceInput) ?? candidates()[0]).control.value = price;
  isOwnPrice = true;
  render();
}

/** Shows why an order failed or fell short, or nothing. It stays until the ticket changes, to correct the order by. */
function showSetback(subject, { verdict, message, refusal } = {}) {
  byId("refusal").hidden = !verdict;
  setText(byId("refusal-title"), verdict && `${verdict}: ${subject}`);
  setText(byId("refusal-text"), refusal?.limit || refusal?.shortfall ? "" : message);
  byId("refusal-figures").replaceChildren(
    ...refusalFigures(refusal).flatMap(([title, text]) => [element("dt", {}, title), element("dd", {}, text)]),
  );
  if (verdict) byId("refusal").scrollIntoView({ block: "nearest" });
}

function shortfallOf(order) {
  if (!order || !isCutShort(order)) return undefined;
  return { verdict: order.averagePrice ? "Only partly filled" : "Not filled", message: `${ending(order)}.` };
}

async function send() {
  if (!state.session.user) return openLogin();
  const { asset } = state;
  const mine = ownersSoFar;
  const unseen = shown.order ? [] : [warning("The button did not show this quantity yet.")];
  const { order, findings } = await assessToSend(shown);
  if (mine !== ownersSoFar) return;
  const fault = firstError(findings);
  if (fault) {
    if (byId("more").contains(fault.control)) byId("more").open = true;
    fault.control?.focus();
    return problem(`Not sent: ${fault.text}`);
  }
  const subject = describe(order, asset.ticker);
  const findingsNow = () => (obstacle() ? [error(obstacle())] : [...unseen, ...check(order, asset)]);
  if (!(await acceptWarnings(subject, findingsNow))) return;
  isSending = true;
  showSetback();
  render();
  const sent = new Map(inputs.map((input) => [input, contentOf(input)]));
  const { order: placed, failure } = await place(asset, order);
  if (mine !== ownersSoFar) return;
  showSetback(subject, failure ?? shortfallOf(placed));
  // A rejected order stays for correction. What the trader has typed since the click is for the next order.
  for (const [input, content] of failure ? [] : sent) {
    if (!KEPT_FIELDS.includes(input.name) && contentOf(input) === content) clear(input);
  }
  isSending = false;
  render();
}

form.onsubmit = (event) => {
  event.preventDefault();
  if (!isSending) send();
};
form.oninput = form.onchange = render;
form.addEventListener("input", () => showSetback());
follow(["asset", "owner", "blocks"], () => showSetback());
form.addEventListener("focusin", ({ target }) => {
  lastPriceInput = inputs.find(({ kind, control }) => kind === "price" && control === target);
});
byId("ticket-limit").oninput = () => {
  isOwnPrice = true;
};
// 100 dollars must not become 100 percent.
byId("ticket-sizeIn").onchange = () => {
  byId("ticket-size").value = "";
};
byId("buy").onclick = () => chooseSide("BUY");
byId("sell").onclick = () => chooseSide("SELL");

// The demo's prices move while a newcomer looks around. A market order still trades.
byId("demo-users").addEventListener("click", () => {
  byId("ticket-type").value = "MARKET";
});

follow(["asset"], () => {
  for (const { kind, control } of inputs) if (["price", "quantity", "amount"].includes(kind)) control.value = "";
  byId("ticket-reduceOnly").checked = false;
  suggestOrder();
});
onOwnerLeaving(() => {
  ownersSoFar++;
  inputs.forEach(clear);
  offer(byId("ticket-account"), []);
  side = "BUY";
  isSending = false;
  lastPriceInput = undefined;
  byId("more").open = false;
  showSetback();
  suggestOrder();
});
follow(["owner"], suggestPrice);
draw(
  [
    "asset",
    "assets",
    "book",
    "orders",
    "session",
    "link",
    "shards",
    "protection",
    "blocks",
    "balances",
    "marks",
    "preview",
  ],
  render,
);
