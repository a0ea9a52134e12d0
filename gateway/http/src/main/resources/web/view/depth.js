// The depth chart: at each price, the quantity that an order with that limit could trade.

import { divide, toText } from "../base/decimal.js";
import { byId, setText, span } from "../base/dom.js";
import {
  ASKS,
  BIDS,
  countUpTo,
  levelRows,
  priceText,
  priceUnits,
  quantityText,
  quantityUnits,
} from "../base/levels.js";
import { draw, follow, state } from "../base/state.js";
import { preferences } from "../base/storage.js";
import { focusTicket, takePrice } from "../ticket/ticket.js";
import { showView } from "./layout.js";

// The width and height of the drawing in its own units.
const SIZE = 1000;
const USUAL_LEVELS = 40;
// A lone order that is further away than this share of the price would squeeze all others.
const NEAR = 0.05;
const MOST_ZOOM = 12;

const depth = byId("depth");
const plot = byId("depth-plot");
const labels = (id, count) => Array.from({ length: count }, () => byId(id).appendChild(span("")));
const priceLabels = labels("depth-prices", 5);
const quantityLabels = labels("depth-quantities", 4);
const sides = [BIDS, ASKS].map((side) => ({ ...side, rows: [] }));
const [bids, asks] = sides;
let zoom = 0;
/** The `middle` price and the `reach` to each edge, in units. It is frozen while the trader points at a price. */
let view;
let pointed;

/** The next whole number that is one of the factors times a power of ten. Round scales change seldom. */
function roundUp(number, factors) {
  const power = 10 ** Math.floor(Math.log10(Math.max(1, number)));
  return BigInt(Math.ceil((factors.find((factor) => factor * power >= number) ?? 10) * power));
}

function fittingView() {
  const best = sides.flatMap(({ rows }) => rows.slice(0, 1)).map(({ price }) => price);
  if (best.length === 0) return undefined;
  const tick = priceUnits(state.asset.tickSize);
  const middle = ((best[0] + best.at(-1)) / 2n / tick) * tick;
  const ticksTo = (price) => Math.abs(Number((price - middle) / tick));
  const near = Math.max(Math.abs(Number(middle / tick)) * NEAR, USUAL_LEVELS);
  const others = sides.flatMap(({ rows }) => rows.slice(0, USUAL_LEVELS)).map(({ price }) => ticksTo(price));
  const ticks = Math.max(...best.map(ticksTo), ...others.filter((distance) => distance <= near)) + 1;
  return { middle, reach: 2n * roundUp((ticks * 2 ** zoom) / 2, [1, 2, 5]) * tick };
}

const xOf = (price) => (SIZE / 2) * (1 + Number(price - view.middle) / Number(view.reach));

const shownRows = (side) => side.rows.slice(0, countUpTo(side, side.rows, view.middle + side.direction * view.reach));

/** Steps from the best price to the edge, with one corner for each unit of the drawing at most. */
function outline(side, rows, top) {
  if (rows.length === 0) return "";
  const heights = new Map(rows.map(({ price, total }) => [Math.round(xOf(price)), SIZE * (1 - Number(total) / top)]));
  const steps = [...heights].map(([x, y]) => `H${x}V${y.toFixed(1)}`).join("");
  return `M${Math.round(xOf(rows[0].price))} ${SIZE}${steps}H${side === asks ? SIZE + 9 : -9}V${SIZE}`;
}

function offerText(side, price) {
  const rows = side.rows.slice(0, countUpTo(side, side.rows, price));
  if (rows.length === 0) return undefined;
  const { total } = rows.at(-1);
  const { priceDecimals } = state.asset;
  const value = rows.reduce((sum, row) => sum + row.price * row.quantity, 0n);
  const average = divide(toText(value, priceDecimals), String(total), priceDecimals + 2);
  const reach = side === asks ? "Asks up" : "Bids down";
  return `${reach} to ${priceText(price)}: ${quantityText(total)}, average price ${average}`;
}

function readout() {
  if (!view) return state.book ? "The book is empty." : "";
  if (pointed === undefined) return "Point at a price for its total. Scroll to zoom.";
  const offers = sides.map((side) => offerText(side, pointed)).filter(Boolean);
  return offers.join(". ") || `No orders at ${priceText(pointed)}`;
}

const redraw = draw(["book"], () => {
  if (depth.hidden) return;
  for (const side of sides) side.rows = state.book ? levelRows(side, priceUnits(state.asset.tickSize)) : [];
  if (pointed === undefined || !view || !state.book) view = fittingView();
  const shown = sides.map((side) => (view ? shownRows(side) : []));
  const lot = view ? quantityUnits(state.asset.lotSize) : 1n;
  const largest = Math.max(...shown.map((rows) => Number((rows.at(-1)?.total ?? 0n) / lot)));
  const quarter = roundUp(largest / 4, [1, 1.5, 2, 2.5, 3, 4, 5, 7.5]) * lot;
  for (const [i, side] of sides.entries()) {
    byId(`depth-${side.name}`).setAttribute("d", outline(side, shown[i], Number(4n * quarter)));
  }
  for (const [i, label] of quantityLabels.entries()) setText(label, view && quantityText(BigInt(4 - i) * quarter));
  for (const [i, label] of priceLabels.entries()) {
    setText(label, view && priceText(view.middle + (BigInt(i - 2) * view.reach) / 2n));
  }
  byId("depth-cursor").setAttribute("d", view && pointed !== undefined ? `M${xOf(pointed)} 0V${SIZE}` : "");
  setText(byId("depth-text"), readout());
});

function point(price) {
  pointed = price;
  redraw();
}

function pointAt({ clientX }) {
  if (!view) return;
  const { left, width } = plot.getBoundingClientRect();
  const tick = priceUnits(state.asset.tickSize);
  const ticks = Math.round((2 * ((clientX - left) / width) - 1) * Number(view.reach / tick));
  point(view.middle + BigInt(ticks) * tick);
}

function pointAtNeighbour(side) {
  if (!view) return;
  const from = pointed ?? view.middle;
  const distance = (price) => (price - from) * side.direction;
  const ahead = sides
    .flatMap(shownRows)
    .map(({ price }) => price)
    .filter((price) => distance(price) > 0n);
  if (ahead.length > 0) point(ahead.reduce((a, b) => (distance(a) < distance(b) ? a : b)));
}

function zoomTo(wanted) {
  zoom = Math.max(-MOST_ZOOM, Math.min(MOST_ZOOM, wanted));
  view = undefined;
  point(undefined);
}

function take() {
  if (pointed === undefined) return;
  takePrice(priceText(pointed));
  focusTicket();
}

function show(isShown) {
  depth.hidden = !isShown;
  byId("chart-panel").dataset.depth = isShown;
  byId("show-depth").ariaPressed = String(isShown);
  preferences.set("depth", isShown);
  zoomTo(zoom);
}

export function toggleDepth() {
  showView("chart");
  show(depth.hidden);
  byId(depth.hidden ? "plot" : "depth").focus();
}

const KEYS = {
  ArrowLeft: () => pointAtNeighbour(bids),
  ArrowRight: () => pointAtNeighbour(asks),
  "+": () => zoomTo(zoom - 1),
  "=": () => zoomTo(zoom - 1),
  "-": () => zoomTo(zoom + 1),
  Enter: take,
};

depth.tabIndex = 0;
depth.onkeydown = (event) => {
  if (!KEYS[event.key] || event.ctrlKey || event.metaKey || event.altKey) return;
  event.preventDefault();
  KEYS[event.key]();
};
depth.onblur = () => point(undefined);
plot.onpointermove = plot.onpointerdown = pointAt;
plot.onpointerleave = ({ pointerType }) => pointerType === "touch" || point(undefined);
// A finger only reads. Taking the price would change to the view of the ticket.
plot.onclick = ({ pointerType }) => pointerType === "touch" || take();
plot.addEventListener("wheel", ({ deltaY }) => zoomTo(zoom + Math.max(-1, Math.min(1, deltaY / 100))), {
  passive: true,
});
byId("show-depth").onclick = () => show(depth.hidden);
byId("reset-chart").addEventListener("click", () => zoomTo(0));
follow(["interval"], () => show(false));
follow(["asset"], () => zoomTo(0));
show(preferences.get("depth", false));
