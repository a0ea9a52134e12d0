// Moving averages and the VWAP as lines on the chart, and the form that chooses them.

import { byId, element, setText, span } from "../base/dom.js";
import { set, state } from "../base/state.js";
import { preferences } from "../base/storage.js";
import { dayOf, hasOlderCandles } from "../link/candles.js";
import { LineSeries } from "../vendor/lightweight-charts.js";
import { colour } from "./layout.js";

const MOST_CANDLES = 500;

const OFFERED = [
  { kind: "MA", title: "Moving average", length: 20, isOn: true },
  { kind: "MA", title: "Moving average", length: 50, isOn: false },
  { kind: "EMA", title: "Exponential", length: 9, isOn: false },
  { kind: "VWAP", title: "VWAP of the UTC day", isOn: true },
];

function movingAverage(candles, i, points, length) {
  const sum = (points[i - 1]?.sum ?? 0) + Number(candles[i].close) - Number(candles[i - length]?.close ?? 0);
  return { sum, value: i + 1 < length ? undefined : sum / length };
}

/** It begins with the plain average of its first candles. */
function exponentialAverage(candles, i, points, length) {
  if (i < length) return movingAverage(candles, i, points, length);
  const before = points[i - 1].value;
  return { value: before + (2 / (length + 1)) * (Number(candles[i].close) - before) };
}

/** A candle has no turnover, so its volume counts at the mean of high, low and close. */
function volumeWeightedAverage(candles, i, points) {
  const { high, low, close, volume } = candles[i];
  if (state.interval === "1d" || (dayOf(candles[i]) === dayOf(candles[0]) && hasOlderCandles())) return {};
  const startsDay = i === 0 || dayOf(candles[i]) !== dayOf(candles[i - 1]);
  const before = startsDay ? { turnover: 0, weight: 0 } : points[i - 1];
  const turnover = before.turnover + ((Number(high) + Number(low) + Number(close)) / 3) * Number(volume);
  const weight = before.weight + Number(volume);
  return { turnover, weight, startsDay, value: turnover / weight };
}

/** Each gives the point of candle `i` from the points before it. */
const FORMULAS = { MA: movingAverage, EMA: exponentialAverage, VWAP: volumeWeightedAverage };

export class Averages {
  constructor(chart, legend) {
    this.lines = OFFERED.map((_, slot) => ({
      slot,
      points: [],
      label: legend.appendChild(span(`average-${slot}`)),
      series: chart.addSeries(LineSeries, {
        lineWidth: 1,
        lastValueVisible: false,
        priceLineVisible: false,
        crosshairMarkerVisible: false,
        // The candles and the own orders decide the scale.
        autoscaleInfoProvider: () => null,
      }),
    }));
  }

  /** The candles before the index `from` are those of the last call. */
  draw(candles, from) {
    for (const line of this.lines) {
      const chosen = state.averages.find(({ slot }) => slot === line.slot);
      // A new day also changes the point before it.
      const isAnew = from === 0 || chosen !== line.chosen || dayOf(candles[from]) !== dayOf(candles.at(-1));
      const { points, series } = Object.assign(line, { chosen });
      points.length = isAnew || !chosen ? 0 : from;
      for (let i = points.length; chosen && i < candles.length; i++) {
        points.push(FORMULAS[chosen.kind](candles, i, points, chosen.length));
      }
      const toData = (i) => ({
        time: candles[i].seconds,
        value: points[i].value,
        ...(points[i + 1]?.startsDay && { color: "transparent" }),
      });
      if (isAnew) {
        series.applyOptions({ color: colour(`average-${line.slot}`) });
        series.setData(points.map((_, i) => toData(i)));
      } else {
        for (let i = from; i < points.length; i++) series.update(toData(i));
      }
    }
  }

  showValues(index) {
    for (const { label, chosen, points } of this.lines) {
      const value = points[index]?.value?.toFixed(state.asset?.priceDecimals) ?? "–";
      const name = [chosen?.kind, chosen?.length].filter(Boolean).join(" ");
      setText(label, chosen && points.length > 0 ? `${name}: ${value}` : "");
    }
  }
}

const isLength = (length) => Number.isInteger(length) && length >= 2 && length <= MOST_CANDLES;

const choices = OFFERED.map((offered, slot) => {
  const { kind, title } = offered;
  const stored = preferences.get(`average-${slot}`, offered);
  const box = element("input", { id: `average-${slot}`, type: "checkbox", checked: stored.isOn });
  const row = element(
    "div",
    { className: "field" },
    element("label", { className: `average-${slot}` }, box, ` ${title}`),
  );
  const field = element("input", { id: `average-${slot}-length`, type: "number", min: 2, max: MOST_CANDLES });
  let length = offered.length && (isLength(stored.length) ? stored.length : offered.length);
  Object.assign(field, { value: length ?? "", ariaLabel: `${title}: number of candles` });
  if (length) row.append(field);
  row.oninput = () => {
    field.ariaInvalid = String(!isLength(field.valueAsNumber));
    if (isLength(field.valueAsNumber)) length = field.valueAsNumber;
    preferences.set(`average-${slot}`, { isOn: box.checked, length });
    choose();
  };
  byId("averages").append(row);
  return () => box.checked && { slot, kind, length };
});

function choose() {
  set({ averages: choices.map((read) => read()).filter(Boolean) });
}

byId("averages").onbeforetoggle = () => {
  const { bottom, right } = byId("reset-chart").getBoundingClientRect();
  Object.assign(byId("averages").style, { top: `${bottom + 4}px`, right: `${innerWidth - right}px` });
};
choose();
