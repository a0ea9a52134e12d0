// Candles and volume. The library draws with floating point; the legend shows the exchange's own strings.

import { button, byId, setText } from "../base/dom.js";
import { marginedIn } from "../base/money.js";
import { waitingPrice } from "../base/order.js";
import { draw, ordersOf, set, state } from "../base/state.js";
import { preferences } from "../base/storage.js";
import { grouped, lacking } from "../base/words.js";
import { candlesKeptFrom, loadOlderCandles } from "../link/candles.js";
import {
  CandlestickSeries,
  CrosshairMode,
  createChart,
  HistogramSeries,
  LineStyle,
} from "../vendor/lightweight-charts.js";
import { Averages } from "./averages.js";
import { colour } from "./layout.js";

export const INTERVALS = ["1m", "5m", "15m", "30m", "1h", "4h", "1d"];

// An order further from the candles than this share of the price would flatten them. It is shown at the edge.
const NEAR = 0.05;
const LEAST_TICKS = 20;

let frozenRange;
let lastRange;
let drawn = [];
let pointedAt;
let legendPx = 0;
let wasShown = false;

/** The space at the top that the legend takes. Neither candles nor tags go there. */
export const topPx = () => legendPx + 22;

export const isNarrow = () => byId("plot").clientWidth < 480;

const ownPrices = () => ordersOf(state.asset).map(waitingPrice).filter(Boolean).map(Number);

function priceRange(ofCandles) {
  const range = ofCandles()?.priceRange;
  if (frozenRange || !range || !state.asset) return frozenRange ?? null;
  const least = LEAST_TICKS * Number(state.asset.tickSize);
  const reach = Math.max(Math.abs(range.maxValue) * NEAR, least);
  const near = ownPrices().filter((price) => price >= range.minValue - reach && price <= range.maxValue + reach);
  // A band or a position may at most double the range on its side. The quote or a tag has the price of one that is further away.
  const room = Math.max(range.maxValue - range.minValue, least);
  const held = marginedIn(state.asset).flatMap((position) => [position.averagePrice, position.liquidationPrice]);
  const others = [state.protection?.lowerBand, state.protection?.upperBand, ...held].filter(Boolean).map(Number);
  near.push(...others.filter((price) => price >= range.minValue - room && price <= range.maxValue + room));
  const [low, high] = [Math.min(range.minValue, ...near), Math.max(range.maxValue, ...near)];
  const margin = Math.max(0, least - (high - low)) / 2;
  lastRange = {
    priceRange: { minValue: low - margin, maxValue: high + margin },
    margins: { above: topPx(), below: 0 },
  };
  return lastRange;
}

export const chart = createChart(byId("chart"), {
  autoSize: true,
  // The logo needs an inline style, which the content security policy forbids. The footer has the notice and the link.
  layout: { attributionLogo: false, fontSize: 11, fontFamily: "system-ui, sans-serif" },
  localization: { locale: "en-GB", dateFormat: "yyyy-MM-dd" },
  crosshair: { mode: CrosshairMode.Normal },
  // Without a maximum of its own, the library limits the spacing to half the width, which is 0 while the chart is hidden.
  timeScale: { timeVisible: true, rightOffset: 4, barSpacing: 9, maxBarSpacing: 200, borderVisible: false },
  rightPriceScale: { scaleMargins: { top: 0.02, bottom: 0.2 }, borderVisible: false, minimumWidth: 56 },
});
const volumes = chart.addSeries(HistogramSeries, {
  priceScaleId: "",
  lastValueVisible: false,
  priceLineVisible: false,
});
const averages = new Averages(chart, byId("legend-averages"));
export const prices = chart.addSeries(CandlestickSeries, { borderVisible: false, autoscaleInfoProvider: priceRange });
volumes.priceScale().applyOptions({ scaleMargins: { top: 0.84, bottom: 0 } });

/** Keeps the price scale still while a line is dragged. */
export function freezeScale(isFrozen) {
  frozenRange = isFrozen ? lastRange : undefined;
  prices.applyOptions({});
}

function toBar({ seconds, open, high, low, close }) {
  return { time: seconds, open: Number(open), high: Number(high), low: Number(low), close: Number(close) };
}

/** Without a bar the chart has no scale, and orders before the first trade would have no place. */
function invisibleBars() {
  const price = ownPrices()[0] ?? state.asset?.bid ?? state.asset?.ask;
  if (price === undefined) return [];
  const seconds = Math.floor((Date.parse(state.time) || Date.now()) / 60_000) * 60;
  const bar = toBar({ seconds, open: price, high: price, low: price, close: price });
  return [{ ...bar, color: "transparent", wickColor: "transparent" }];
}

function drawLegend() {
  const pointed = state.candles.findLastIndex(({ seconds }) => seconds === pointedAt);
  const index = pointed < 0 ? state.candles.length - 1 : pointed;
  const { open, high, low, close, volume } = state.candles[index] ?? {};
  setText(
    byId("legend-candle"),
    open ? `O ${open}  H ${high}  L ${low}  C ${close}  V ${grouped(volume)}` : "No trades yet",
  );
  averages.showValues(index);
}

function drawCandles() {
  const { candles } = state;
  const [up, down] = [colour("buy"), colour("sell")];
  const toVolume = ({ seconds, volume, open, close }) => ({
    time: seconds,
    value: Number(volume),
    color: `${Number(close) < Number(open) ? down : up}55`,
  });
  const last = drawn.length - 1;
  const continues = last >= 0 && candles[last]?.seconds === drawn[last].seconds;
  if (continues && drawn.every((candle, i) => i === last || candle === candles[i])) {
    for (const candle of candles.slice(last)) {
      prices.update(toBar(candle));
      volumes.update(toVolume(candle));
    }
    averages.draw(candles, last);
  } else {
    prices.applyOptions({ lastValueVisible: candles.length > 0, priceLineVisible: candles.length > 0 });
    prices.setData(candles.length > 0 ? candles.map(toBar) : invisibleBars());
    volumes.setData(candles.map(toVolume));
    averages.draw(candles, 0);
  }
  drawn = candles;
  drawLegend();
}

function resetView() {
  prices.priceScale().applyOptions({ autoScale: true });
  chart.timeScale().resetTimeScale();
}

export function chooseInterval(wanted) {
  const interval = INTERVALS.includes(wanted) ? wanted : INTERVALS[0];
  preferences.set("interval", interval);
  set({ interval });
}

draw(["theme"], () => {
  const lines = { color: colour("raised") };
  const cross = { color: colour("edge"), labelBackgroundColor: colour("text") };
  const [up, down] = [colour("buy"), colour("sell")];
  chart.applyOptions({
    layout: { background: { color: colour("panel") }, textColor: colour("muted") },
    grid: { vertLines: lines, horzLines: lines },
    crosshair: { vertLine: cross, horzLine: cross },
  });
  prices.applyOptions({
    priceLineColor: colour("text"),
    priceLineStyle: LineStyle.SparseDotted,
    upColor: up,
    wickUpColor: up,
    downColor: down,
    wickDownColor: down,
  });
  drawn = [];
  drawCandles();
});

draw(["asset", "interval"], () => {
  for (const choice of byId("intervals").children) choice.ariaPressed = String(choice.value === state.interval);
  const decimals = state.asset?.priceDecimals ?? 2;
  const formatter = (price) => price.toFixed(decimals);
  // The library's scale takes only steps made of twos and fives, which a tick need not be.
  const priceFormat = { type: "custom", formatter, minMove: 10 ** -decimals, base: 10 ** decimals };
  // The axis takes the format of its first series, which is an average.
  for (const series of [...averages.lines.map((line) => line.series), prices]) series.applyOptions({ priceFormat });
  resetView();
});

draw(["candles", "orders"], drawCandles);

draw(["candles"], () => setText(byId("legend-lacking"), lacking("candles", candlesKeptFrom())));

draw(["averages"], () => {
  drawn = [];
  drawCandles();
});

new ResizeObserver(() => {
  legendPx = byId("legend").offsetHeight;
  prices.applyOptions({});
}).observe(byId("legend"));

chart.timeScale().subscribeSizeChange((width) => {
  if (width <= 0) return;
  byId("legend").style.right = `${prices.priceScale().width() + 8}px`;
  if (!wasShown) resetView();
  wasShown = true;
});
chart.subscribeCrosshairMove(({ time }) => {
  pointedAt = time;
  drawLegend();
});
chart.timeScale().subscribeVisibleLogicalRangeChange((range) => range?.from < 20 && loadOlderCandles());

byId("plot").tabIndex = 0;
byId("plot").onkeydown = (event) => {
  const [from, to] =
    { ArrowLeft: [-1, -1], ArrowRight: [1, 1], "+": [2, 0], "=": [2, 0], "-": [-2, 0] }[event.key] ?? [];
  const range = chart.timeScale().getVisibleLogicalRange();
  if (!from || !range || event.ctrlKey || event.metaKey) return;
  const tenth = (range.to - range.from) / 10;
  chart.timeScale().setVisibleLogicalRange({ from: range.from + from * tenth, to: range.to + to * tenth });
};
byId("reset-chart").addEventListener("click", resetView);
for (const value of INTERVALS) {
  byId("intervals").append(button(value, () => chooseInterval(value), { className: "flat", value }));
}
chooseInterval(preferences.get("interval", ""));
