// The price bands and the collar of the selected instrument, and the time to its next phase.

import { byId, setText } from "../base/dom.js";
import { draw, hasFairClearing, hasMarketCollar, state } from "../base/state.js";
import { dateAndClock, duration, words } from "../base/words.js";
import { LineStyle } from "../vendor/lightweight-charts.js";
import { isNarrow, prices } from "./chart.js";
import { colour } from "./layout.js";

const EDGES = [
  { field: "upperBand", id: "upper-band", text: "▲ Upper band" },
  { field: "lowerBand", id: "lower-band", text: "▼ Lower band" },
].map((edge) => ({
  ...edge,
  line: prices.createPriceLine({ price: 0, lineWidth: 1, lineStyle: LineStyle.LargeDashed }),
}));

function countdown({ phase, time, latestTime = time }) {
  const [now, earliest, latest] = [state.time, time, latestTime].map(Date.parse);
  if (now < earliest) {
    const random = latest > earliest ? ` + up to ${duration(latest - earliest)} at random` : "";
    return `${words(phase)} in ${duration(earliest - now)}${random}`;
  }
  return now < latest ? `${words(phase)} at random within ${duration(latest - now)}` : `${words(phase)} is due`;
}

draw(["protection", "nextPhase", "time", "marks"], () => {
  const { lowerBand, upperBand, lowerCollar, upperCollar, auctionSeconds } = state.protection ?? {};
  const next = state.time && state.nextPhase;
  byId("protection").hidden = !lowerBand && !lowerCollar && !next;
  setText(byId("bands"), lowerBand && `Bands ${lowerBand} – ${upperBand}`);
  byId("bands").title = auctionSeconds
    ? "An order that would buy above them, or sell below them, starts a volatility auction"
    : "No incoming order buys above them, or sells below them";
  if (hasFairClearing() && state.marks.index) byId("bands").title += ". They follow the index, and not the trades";
  setText(byId("collar"), lowerCollar && `Collar ${lowerCollar} – ${upperCollar}`);
  byId("collar").title = "A buy above it, or a sell below it, is rejected";
  if (hasMarketCollar()) byId("collar").title += ". A market order stops there";
  setText(byId("next-phase"), next && countdown(next));
  byId("next-phase").title = next ? `${dateAndClock(next.time)} UTC` : "";
});

const drawEdges = draw(["protection", "theme"], () => {
  for (const { field, id, text, line } of EDGES) {
    const price = state.protection?.[field];
    byId(id).hidden = !price;
    setText(byId(id), price && `${text} ${price}`);
    line.applyOptions({
      price: Number(price ?? 0),
      // The title stands at the right edge. On a phone, it would cover the newest candles.
      title: price && !isNarrow() ? "Band" : "",
      color: colour("warn"),
      lineVisible: Boolean(price),
      axisLabelVisible: Boolean(price),
      axisLabelColor: colour("warn-soft"),
      axisLabelTextColor: colour("warn"),
    });
  }
});
new ResizeObserver(drawEdges).observe(byId("plot"));
