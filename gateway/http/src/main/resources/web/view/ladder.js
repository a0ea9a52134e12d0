// The ladder. Its rows and its middle never move, and prices keep their rows while the trader aims at one.

import { add, compare, sign, subtract } from "../base/decimal.js";
import { arrowFocus, byId, element, setText, span } from "../base/dom.js";
import { draw, follow, isCall, ordersOf, state } from "../base/state.js";
import { grouped, toneOfSide } from "../base/words.js";
import { focusTicket, takePrice } from "../ticket/ticket.js";
import { showView } from "./layout.js";

// A pointer that merely rests on the ladder must not hide new prices for ever.
const HOLD_MS = 2500;

const ladder = byId("ladder");
const sides = [
  { name: "asks", side: "SELL", word: "Ask", rows: [] },
  { name: "bids", side: "BUY", word: "Bid", rows: [] },
];
let holding;

function createRow() {
  const cells = ["mine", "price", "quantity", "muted"].map((name) => span(name));
  const row = element("button", { type: "button", className: "level number" }, ...cells);
  row.onclick = (event) => {
    takePrice(row.value);
    release();
    // On a phone, the focus would bring up a keyboard over the ladder.
    if (event.pointerType !== "touch") focusTicket();
  };
  return row;
}

function fitRows() {
  const height = Number.parseFloat(getComputedStyle(ladder).getPropertyValue("--row"));
  const count = Math.max(1, Math.floor(byId("bids").clientHeight / height));
  for (const { name, rows } of sides) {
    while (rows.length > count) rows.pop().remove();
    while (rows.length < count) {
      rows.push(createRow());
      byId(name)[name === "asks" ? "prepend" : "append"](rows.at(-1));
    }
  }
  release();
}

function levelsOf({ name, rows }) {
  const levels = state.book?.[name] ?? [];
  if (!holding || !rows[0]?.value) return levels.slice(0, rows.length);
  return rows.map(({ value }) => levels.find(([price]) => price === value) ?? [value]);
}

function isOutsideBands(price) {
  const { lowerBand, upperBand } = state.protection ?? {};
  return Boolean(price && lowerBand) && (compare(price, lowerBand) < 0 || compare(price, upperBand) > 0);
}

function drawSide({ side, word, rows }, levels, largest) {
  const own = new Map();
  for (const order of ordersOf(state.asset)) {
    if (order.side === side && order.standing === "ACTIVE")
      own.set(order.limit, add(own.get(order.limit) ?? "0", order.openQty));
  }
  rows.forEach((row, i) => {
    const [price = "", quantity, orders] = levels[i] ?? [];
    const mine = own.get(price);
    const texts = [mine && grouped(mine), price, price && grouped(quantity), orders];
    for (const [column, text] of texts.entries()) setText(row.children[column], text);
    row.value = price;
    row.disabled = !price;
    row.ariaHidden = String(!price);
    row.tabIndex = i === 0 ? 0 : -1;
    const isOutside = row.classList.toggle("outside", isOutsideBands(price));
    const remarks = `${mine ? `, yours ${mine}` : ""}${isOutside ? ", outside the bands" : ""}`;
    row.ariaLabel = `${word} ${price}, quantity ${quantity ?? 0}${remarks}`;
    row.style.setProperty("--bar", `${quantity ? (100 * Number(quantity)) / largest : 0}%`);
  });
}

function spreadText() {
  if (!state.book) return "";
  const indicative = isCall(state.asset.phase) && state.auction.indicative?.price;
  if (indicative) return `Indicative ${indicative}`;
  const [bid, ask] = [state.book.bids[0]?.[0], state.book.asks[0]?.[0]];
  if (!bid || !ask) return `No ${bid ? "asks" : ask ? "bids" : "orders"}`;
  const spread = subtract(ask, bid);
  return sign(spread) < 0 ? "Crossed" : `Spread ${spread}`;
}

const redraw = draw(["book", "orders", "trades", "auction", "assets", "protection"], () => {
  const levels = sides.map(levelsOf);
  const largest = Math.max(...levels.flat().map(([, quantity = 0]) => Number(quantity)));
  for (const [i, side] of sides.entries()) drawSide(side, levels[i], largest);
  const [trade] = state.trades;
  setText(byId("middle-last"), state.asset?.last ?? "–");
  byId("middle-last").className = `number ${trade ? toneOfSide(trade.aggressor) : ""}`;
  setText(byId("spread"), spreadText());
  byId("held").hidden = !holding;
});

function release() {
  clearTimeout(holding);
  holding = undefined;
  redraw();
}

function hold() {
  release();
  holding = setTimeout(release, HOLD_MS);
}

export function focusLadder() {
  showView("trade");
  sides
    .map(({ rows }) => rows[0])
    .find((row) => row?.value)
    ?.focus();
  hold();
}

for (const name of ["pointermove", "pointerdown", "keydown"]) ladder.addEventListener(name, hold);
// A finger leaves before its click arrives.
ladder.onpointerleave = ({ pointerType }) => pointerType === "touch" || release();
follow(["asset"], release);
arrowFocus(ladder, ".level:enabled");
new ResizeObserver(fitRows).observe(ladder);
