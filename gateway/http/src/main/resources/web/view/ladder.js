// The ladder. Only the trader scrolls it, and prices keep their rows while the trader aims at one.
// Only the rows in view are elements.

import { compare, multiply, sign, subtract } from "../base/decimal.js";
import { arrowSteps, byId, element, keyedList, offer, setText, span } from "../base/dom.js";
import {
  ASKS,
  BIDS,
  countUpTo,
  groupPrice,
  levelRows,
  priceText,
  priceUnits,
  quantityText,
  quantityUnits,
} from "../base/levels.js";
import { draw, follow, isCall, ordersOf, state } from "../base/state.js";
import { preferences } from "../base/storage.js";
import { toneOfSide } from "../base/words.js";
import { focusTicket, takePrice } from "../ticket/ticket.js";
import { showView } from "./layout.js";

// A pointer that merely rests on the ladder must not hide new prices forever.
const HOLD_MS = 2500;
const GROUP_TICKS = ["1", "2", "5", "10", "25", "50", "100", "500", "1000"];
const REMEMBERED_GROUPS = 100;
// The browser scrolls before the page draws.
const SPARE_ROWS = 6;

const ladder = byId("ladder");
const group = byId("group");
/** `live` has the rows of the book, and `placed` those whose prices the ladder shows. They differ while it holds. */
const [asks, bids] = [ASKS, BIDS].map((side) => ({
  ...side,
  node: byId(side.name),
  live: [],
  placed: [],
  show: keyedList(byId(side.name), ({ index }) => index, createRow),
}));
const sides = [asks, bids];
let holding;
/** How far the trader has scrolled from the middle in pixels, towards the bids if it is positive. */
let offset = 0;
let drawnScrollTop = 0;
let rowPx;
/** The space on each side of the middle. */
let halfPx;

function isOutsideBands(price) {
  const { lowerBand, upperBand } = state.protection ?? {};
  return Boolean(lowerBand) && (compare(price, lowerBand) < 0 || compare(price, upperBand) > 0);
}

function createRow() {
  const cells = ["mine", "price", "quantity", "muted", "total muted"].map((name) => span(name));
  const node = element("button", { type: "button", className: "level number" }, ...cells);
  node.onclick = (event) => {
    takePrice(node.value);
    release();
    // On a phone, the focus would bring up a keyboard over the ladder.
    if (event.pointerType !== "touch") focusTicket();
  };
  const update = ({ side, index, isFirst, share, orders, ...units }) => {
    const price = priceText(units.price);
    const [mine, quantity, total] = [units.mine, units.quantity, units.total].map((n) => n && quantityText(n));
    const texts = [mine, price, quantity ?? "–", orders, total];
    for (const [column, text] of texts.entries()) setText(cells[column], text);
    node.value = price;
    node.dataset.place = side === asks ? -1 - index : index;
    node.tabIndex = isFirst ? 0 : -1;
    const isOutside = node.classList.toggle("outside", isOutsideBands(price));
    const remarks = `${mine ? `, yours ${mine}` : ""}${isOutside ? ", outside the bands" : ""}`;
    node.ariaLabel = `${side.word} ${price}, quantity ${quantity ?? 0}, total ${total ?? 0}${remarks}`;
    node.style[side === asks ? "bottom" : "top"] = `${index * rowPx}px`;
    node.style.setProperty("--bar", `${100 * share}%`);
  };
  return { node, update };
}

const groupSize = () => priceUnits(state.asset.tickSize) * BigInt(group.value);

/** How far the view begins behind the side's best price, in pixels. */
const depthPx = (side) => (side === asks ? -offset : offset) - halfPx;

/** Far from the middle, the prices in view keep their place while better ones come and go. */
function placeAnew(side) {
  const first = Math.floor(depthPx(side) / rowPx);
  const anchor = side.placed[first];
  side.placed = side.live;
  if (!anchor) return;
  const index = Math.max(0, countUpTo(side, side.live, anchor.price) - 1);
  offset += (index - first) * rowPx * Number(-side.direction);
}

function rowsInView(side) {
  const own = new Map();
  for (const order of ordersOf(state.asset)) {
    if (order.side !== side.side || order.standing !== "ACTIVE" || !order.limit) continue;
    const price = groupPrice(side, priceUnits(order.limit), groupSize());
    own.set(price, (own.get(price) ?? 0n) + quantityUnits(order.openQty));
  }
  const first = Math.max(0, Math.ceil(depthPx(side) / rowPx));
  const from = Math.max(0, first - SPARE_ROWS);
  const until = Math.max(0, Math.ceil((depthPx(side) + 2 * halfPx) / rowPx) + SPARE_ROWS);
  return side.placed.slice(from, until).map(({ price }, i) => {
    const nearest = side.live[countUpTo(side, side.live, price) - 1];
    const row = nearest?.price === price ? nearest : { price, total: nearest?.total };
    return { ...row, side, index: from + i, isFirst: from + i === first, mine: own.get(price) };
  });
}

/** The browser scrolls by itself. What it did since the last drawing is the trader's wish. */
function readScrolling() {
  offset += ladder.scrollTop - drawnScrollTop;
  drawnScrollTop = ladder.scrollTop;
}

function drawRows() {
  if (ladder.clientHeight === 0) return;
  rowPx = Number.parseFloat(getComputedStyle(ladder).getPropertyValue("--row"));
  halfPx = Math.floor((ladder.clientHeight - byId("middle").offsetHeight) / 2);
  for (const side of sides) {
    side.live = state.book ? levelRows(side, groupSize()) : [];
    if (!holding || side.placed.length === 0 || !state.book) placeAnew(side);
  }
  const [asksPx, bidsPx] = sides.map(({ placed }) => Math.max(halfPx, placed.length * rowPx));
  offset = Math.max(halfPx - asksPx, Math.min(bidsPx - halfPx, offset));
  asks.node.style.height = `${asksPx}px`;
  bids.node.style.height = `${bidsPx}px`;
  const scrollTop = asksPx - halfPx + offset;
  // Setting it would end the momentum of a swipe.
  if (Math.abs(ladder.scrollTop - scrollTop) >= 1) ladder.scrollTop = scrollTop;
  drawnScrollTop = ladder.scrollTop;
  const rows = sides.map(rowsInView);
  const largest = Math.max(1, ...rows.flat().map(({ quantity = 0n }) => Number(quantity)));
  for (const row of rows.flat()) row.share = Number(row.quantity ?? 0n) / largest;
  asks.show(rows[0].reverse());
  bids.show(rows[1]);
  byId("centre").hidden = Math.abs(offset) < 1;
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
  drawRows();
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

function centre() {
  offset = 0;
  for (const side of sides) side.placed = [];
  release();
}

/** Place 0 is the best bid, and place -1 the best ask. */
function focusPlace(wanted) {
  const place = Math.max(-asks.placed.length, Math.min(bids.placed.length - 1, wanted));
  offset = Math.max((place + 1) * rowPx - halfPx, Math.min(place * rowPx + halfPx, offset));
  hold();
  drawRows();
  ladder.querySelector(`[data-place="${place}"]`)?.focus({ preventScroll: true });
}

export function focusLadder() {
  showView("trade");
  centre();
  drawRows();
  focusPlace(-1);
}

function regroup() {
  const others = Object.entries(preferences.get("groups", {})).filter(([key]) => key !== `of ${state.asset.ticker}`);
  const all = [...others, [`of ${state.asset.ticker}`, group.value]];
  preferences.set("groups", Object.fromEntries(all.slice(-REMEMBERED_GROUPS)));
  centre();
}

ladder.onkeydown = (event) => {
  if (event.ctrlKey || event.metaKey || event.altKey || !state.asset) return;
  const pages = { PageUp: 1, PageDown: -1 }[event.key] ?? 0;
  const steps = arrowSteps(event) || pages * Math.floor((2 * halfPx) / rowPx);
  const finer = { "+": 1, "=": 1, "-": -1 }[event.key];
  if (steps) {
    focusPlace(Number(event.target.dataset.place ?? Math.round(offset / rowPx)) - steps);
  } else if (finer) {
    group.value = GROUP_TICKS[group.selectedIndex - finer] ?? group.value;
    regroup();
    focusLadder();
  } else if (event.key === "Home") {
    focusLadder();
  } else {
    return;
  }
  event.preventDefault();
};
ladder.onscroll = () => {
  if (ladder.scrollTop === drawnScrollTop) return;
  readScrolling();
  hold();
};
for (const name of ["pointermove", "pointerdown"]) ladder.addEventListener(name, hold);
// A finger leaves before its click arrives.
ladder.onpointerleave = ({ pointerType }) => pointerType === "touch" || release();
byId("centre").onclick = focusLadder;
group.onchange = regroup;
follow(["asset"], () => {
  const { ticker, tickSize } = state.asset ?? {};
  offer(group, tickSize ? GROUP_TICKS.map((ticks) => [ticks, multiply(ticks, tickSize)]) : []);
  const remembered = preferences.get("groups", {})[`of ${ticker}`];
  group.value = GROUP_TICKS.includes(remembered) ? remembered : GROUP_TICKS[0];
  centre();
});
// The observer runs before the scroll event that a new height may cause, and that event is not the trader's.
new ResizeObserver(drawRows).observe(ladder);
