// The ticket: shows the fields that apply, checks them, and sends the order.

import { compare, multiply, step } from "../base/decimal.js";
import { byId, element, keyedList, offer, setText } from "../base/dom.js";
import { isDerivative } from "../base/money.js";
import { describe, legsText } from "../base/order.js";
import { isAway } from "../base/shards.js";
import { draw, follow, isRecorded, may, state } from "../base/state.js";
import { grouped, refusalFigures, toneOfSide } from "../base/words.js";
import { onOwnerLeaving } from "../link/account.js";
import { problem } from "../link/messages.js";
import { place } from "../link/requests.js";
import { acceptWarnings } from "../view/ask.js";
import { showView } from "../view/layout.js";
import { openLogin } from "../view/login.js";
import { check, error } from "./checks.js";
import { MAIN_FIELDS, MORE_FIELDS, TYPES, toOrder } from "./fields.js";
import { createInput, createShares, faultOf } from "./input.js";
import { freshPreview, knownPreview, showPreview } from "./preview.js";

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
let side = "BUY";
let suggested = "";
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
    const value = input.kind === "flag" ? control.checked : control.value.trim();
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

/** The gateway turns a size into a quantity: it is `asked` about the size, and the `order` has its answer. */
function assess(sizedQty) {
  const { values, faults } = readFields();
  if (obstacle()) return { values, findings: [{ ...error(obstacle()), isMissing: true }] };
  if (faults.length > 0) return { values, findings: faults };
  const asked = toOrder(values);
  const { size, sizeIn, ...unsized } = values;
  const qty = size ? (sizedQty ?? knownPreview(asked).qty) : values.qty;
  if (size && !qty) return { values, asked, findings: [] };
  const order = toOrder({ ...unsized, qty });
  return { values, asked, order, findings: check(order, state.asset) };
}

/** Prices move, so a size is converted again. The order is never larger than the button said. */
async function assessToSend() {
  const shown = assess();
  if (!shown.asked?.size) return shown;
  const { asset } = state;
  isSending = true;
  render();
  const { qty, error: failure } = await freshPreview(shown.asked);
  isSending = false;
  render();
  if (asset !== state.asset || JSON.stringify(assess().asked) !== JSON.stringify(shown.asked))
    return { findings: [error("the ticket has changed.")] };
  return qty ? assess([qty, shown.order?.qty ?? qty].sort(compare)[0]) : { findings: [error(failure.message)] };
}
const showFindings = keyedList(
  byId("checks"),
  ({ text }) => text,
  ({ level, text, isMissing }) => {
    const className = isMissing ? "muted" : { error: "sell", warning: "warn", note: "muted" }[level];
    return { node: element("p", { className }, text), update() {} };
  },
);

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

function render() {
  const { values, asked, order, findings } = assess();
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
  setText(
    byId("value"),
    order?.limit && !state.asset.clearing ? `Value ${grouped(multiply(order.qty, order.limit))}` : "",
  );
  setText(byId("about-type"), TYPES[values.type].replace("a trade", values.onMark ? "the mark price" : "$&"));
  showFindings(findings);
  showPreview(values, !values.size && findings.some(({ level }) => level === "error") ? undefined : asked);
}

/** Offers a price that would trade. It does not follow the market, and never replaces the trader's own. */
function suggestPrice() {
  const { ask, bid, last } = state.asset ?? {};
  if (byId("ticket-limit").value !== suggested) return;
  suggested = (side === "BUY" ? ask : bid) ?? last ?? "";
  byId("ticket-limit").value = suggested;
}

function suggestOrder() {
  const { minQty, lotSize } = state.asset ?? {};
  if (minQty) byId("ticket-qty").value = step(step(minQty, lotSize, -1), lotSize, 1);
  suggested = "";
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
  suggested = undefined;
  render();
}

/** It stays until the ticket changes, so that the trader can correct the order by its figures. */
function showRefusal(refused, subject) {
  byId("refusal").hidden = !refused;
  if (!refused) return;
  const figures = refusalFigures(refused.refusal);
  setText(byId("refusal-title"), `Rejected: ${subject}`);
  setText(byId("refusal-text"), refused.refusal?.limit || refused.refusal?.shortfall ? "" : refused.message);
  byId("refusal-figures").replaceChildren(
    ...figures.flatMap(([title, text]) => [element("dt", {}, title), element("dd", {}, text)]),
  );
  byId("refusal").scrollIntoView({ block: "nearest" });
}

async function send() {
  if (!state.session.user) return openLogin();
  const { asset } = state;
  const { order, findings } = await assessToSend();
  const fault = findings.find(({ level }) => level === "error");
  if (fault) {
    if (byId("more").contains(fault.control)) byId("more").open = true;
    fault.control?.focus();
    return problem(`Not sent: ${fault.text}`);
  }
  if (!(await acceptWarnings(describe(order, asset.ticker), findings))) return;
  if (obstacle()) return problem(`Not sent: ${obstacle()}`);
  isSending = true;
  showRefusal(undefined);
  render();
  const sent = new Map(inputs.map((input) => [input, contentOf(input)]));
  const mine = ownersSoFar;
  const refusal = await place(asset, order);
  if (mine !== ownersSoFar) return;
  showRefusal(refusal, describe(order, asset.ticker));
  // A rejected order stays for correction. What the trader has typed since the click is for the next order.
  for (const [input, content] of refusal ? [] : sent) {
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
form.addEventListener("input", () => showRefusal(undefined));
follow(["asset", "owner", "blocks"], () => showRefusal(undefined));
form.addEventListener("focusin", ({ target }) => {
  lastPriceInput = inputs.find(({ kind, control }) => kind === "price" && control === target);
});
// The second click of a double click is no second order.
byId("send").onclick = (event) => event.detail < 2;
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
  side = "BUY";
  isSending = false;
  lastPriceInput = undefined;
  byId("more").open = false;
  showRefusal(undefined);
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
