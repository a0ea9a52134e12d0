// Own orders as lines on the chart: drag one to replace it, close it to cancel it. Positions have lines among them.

import { compare, nearestTick } from "../base/decimal.js";
import { arrowSteps, button, byId, element, keyedList, onDrag, setText } from "../base/dom.js";
import { describe, isAlert, isLeg, legName, sideOf, waitingField, waitingPrice } from "../base/order.js";
import { draw, may, mayCancel, ordersOf, state } from "../base/state.js";
import { grouped, toneOfSide, words } from "../base/words.js";
import { askReplace, cancelChecked, replaceChecked } from "../ticket/amend.js";
import { stepped } from "../ticket/input.js";
import { LineStyle } from "../vendor/lightweight-charts.js";
import { chart, freezeScale, isNarrow, prices, topPx } from "./chart.js";
import { colour } from "./layout.js";
import { PositionLine, positionPrices } from "./position-lines.js";

const MOST_LINES = 50;
const SLOP_PX = 4;
const TAG_PX = 26;
const EDGE_PX = 8;
// The tags leave this share of the chart's width to the newest candles.
const NEWEST_SHARE = 0.36;
// How many rows a tag may stand above or below its line, in the order of trying.
const SHIFTS = [0, 1, -1, 2, -2, 3, -3, 4, -4, 5, -5, 6, -6];

const lines = new Set();

function labelOf(order) {
  if (isAlert(order)) return "Alert";
  if (isLeg(order)) return `${words(legName(order))} ${grouped(order.openQty)}`;
  const kind = order.type === "LIMIT" ? "" : ` ${words(order.type).toLowerCase()}`;
  return `${words(order.side)} ${grouped(order.openQty)}${kind}`;
}

class OrderLine {
  /** The price that the trader has moved the line to, until the exchange has responded. */
  draft;
  isSending = false;
  isDragged = false;

  constructor(order) {
    this.order = order;
    // Enter and screen readers click without a pointer.
    this.grip = button("", (event) => event.detail === 0 && this.activate(), { className: "grip" });
    this.close = button("×", () => cancelChecked(this.order), { className: "close" });
    this.node = element("div", { className: `order-line ${toneOfSide(sideOf(order))}` }, this.grip, this.close);
    this.stroke = prices.createPriceLine({ price: Number(this.price), lineWidth: 1 });
    this.grip.onkeydown = (event) => this.onKey(event);
    this.grip.onblur = () => this.abandon();
    onDrag(this.node, {
      start: (event) => this.grab(event),
      move: (_, distance) => this.drag(distance),
      drop: (event) => this.drop(event),
      abort: () => this.abandon(),
    });
  }

  get price() {
    return this.draft ?? waitingPrice(this.order);
  }

  /** The market sets the price of a pegged order. */
  get isMovable() {
    return may("trade") && this.order.type !== "PEGGED" && !this.isSending;
  }

  update(order) {
    // A stop that triggers under the hand is no longer the order that was grabbed.
    if (waitingField(order) !== waitingField(this.order)) this.abandon();
    this.order = order;
    if (order.seq > this.outdatedSeq) this.finish();
    this.label = labelOf(order);
    this.grip.ariaDescription = "Up and down move the order, Enter sends, Delete cancels.";
    this.close.ariaLabel = `Cancel: ${describe(order)}`;
    this.close.disabled = !mayCancel();
    this.grip.disabled = !may("trade");
    Object.assign(this.node.dataset, { moved: Boolean(this.draft), fixed: !this.isMovable });
    this.stroke.applyOptions({
      price: Number(this.price),
      color: colour(toneOfSide(sideOf(order))),
      axisLabelTextColor: colour("panel"),
      lineStyle: order.standing === "ACTIVE" && !this.draft ? LineStyle.Solid : LineStyle.Dashed,
    });
  }

  grab(event) {
    if (event.target === this.close || !this.isMovable) return false;
    event.preventDefault();
    this.grip.focus({ preventScroll: true });
    this.isDragged = true;
    this.grabbedY = this.y;
    freezeScale(true);
    return true;
  }

  drag(distance) {
    if (!this.isDragged || (!this.draft && Math.abs(distance) < SLOP_PX)) return;
    const price = nearestTick(prices.coordinateToPrice(this.grabbedY + distance), state.asset.tickSize);
    this.draft = stepped("price", price, 0, state.asset);
    redraw();
  }

  drop({ clientX: x, clientY: y }) {
    const { left, right, top, bottom } = byId("plot").getBoundingClientRect();
    if (this.isDragged && x >= left && x <= right && y >= top && y <= bottom) this.send();
    else this.abandon();
  }

  onKey(event) {
    if (arrowSteps(event) !== 0 && this.isMovable)
      this.draft = stepped("price", this.price, arrowSteps(event), state.asset);
    else if (event.key === "Escape" && this.draft) this.abandon();
    else if (event.key === "Delete") cancelChecked(this.order);
    else return;
    event.preventDefault();
    redraw();
  }

  activate() {
    if (this.isSending) return;
    if (this.draft) this.send();
    else askReplace(this.order);
  }

  async send() {
    if (compare(this.price, waitingPrice(this.order)) === 0) return this.finish();
    this.isSending = true;
    const { seq } = this.order;
    const answer = await replaceChecked(this.order, { [waitingField(this.order)]: this.draft });
    if (!answer) return this.finish();
    // The line stays where it was dropped until the socket brings the order's new state.
    this.outdatedSeq = seq;
    redraw();
  }

  abandon() {
    if (!this.isSending) this.finish();
  }

  finish() {
    if (this.isDragged) freezeScale(false);
    Object.assign(this, { draft: undefined, outdatedSeq: undefined, isSending: false, isDragged: false });
    redraw();
  }
}

/** The first free place beside the tags that are placed, on the line or else in a row near it. */
function freePlace(line, placed, { right, top, bottom }) {
  for (const shift of SHIFTS) {
    const y = line.y + shift * TAG_PX;
    let x = EDGE_PX;
    for (const other of placed.filter((tag) => Math.abs(tag.y - y) < TAG_PX).sort((a, b) => a.x - b.x)) {
      if (other.x < x + line.width) x = Math.max(x, other.x + other.width);
    }
    if (y >= top && y <= bottom && x + line.width <= right) return { x, y };
  }
  return { x: EDGE_PX, y: line.y };
}

/** Puts each tag on its line, or at the edge if that is out of sight. */
function placeTags() {
  if (lines.size === 0) return;
  const { width, height } = chart.paneSize();
  byId("lines").style.setProperty("--axis", `${prices.priceScale().width()}px`);
  const room = { right: width * (1 - NEWEST_SHARE), top: topPx(), bottom: height - TAG_PX / 2 };
  byId("lines").style.setProperty("--room", `${room.right - EDGE_PX - SLOP_PX - 1}px`);
  byId("lines").dataset.narrow = isNarrow();
  for (const line of lines) {
    const exact = prices.priceToCoordinate(Number(line.price));
    line.node.hidden = exact === null;
    line.y = Math.max(room.top, Math.min(room.bottom, exact));
    setText(
      line.grip,
      `${line.label} ${exact < line.y ? "↑" : exact > line.y ? "↓" : "@"} ${line.price}${line.suffix ?? ""}`,
    );
  }
  for (const line of lines) line.width = line.grip.offsetWidth + line.close.offsetWidth + SLOP_PX;
  const placed = [];
  for (const line of lines) {
    // A tag stays where it is under the hand.
    if (!line.draft && !line.isDragged) {
      const { x, y } = freePlace(line, placed, room);
      Object.assign(line, { x, shift: y - line.y });
    }
    if (!line.draft) placed.push({ x: line.x, y: line.y + line.shift, width: line.width });
    line.node.style.top = `${line.y}px`;
    line.node.style.setProperty("--left", `${line.x}px`);
    line.node.style.setProperty("--shift", `${line.shift}px`);
  }
}

const showLines = keyedList(
  byId("lines"),
  (item) => item.key ?? item.orderID,
  (item) => {
    const line = item.position ? new PositionLine(item) : new OrderLine(item);
    lines.add(line);
    return line;
  },
);
const placeSoon = draw([], placeTags);

const redraw = draw(["orders", "positions", "asset", "theme", "session"], () => {
  showLines([
    ...positionPrices().slice(0, MOST_LINES),
    ...ordersOf(state.asset).filter(waitingPrice).slice(-MOST_LINES),
  ]);
  for (const line of lines) {
    if (line.node.isConnected) continue;
    line.finish?.();
    prices.removePriceLine(line.stroke);
    lines.delete(line);
  }
  placeTags();
});

prices.attachPrimitive({ updateAllViews: placeSoon });
