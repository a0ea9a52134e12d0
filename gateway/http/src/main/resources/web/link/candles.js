// The candles of the selected instrument: the newest from the socket, older ones page by page from the store.

import { follow, set, state } from "../base/state.js";
import { assetPath, read } from "./http.js";
import { problem } from "./messages.js";
import { subscribe } from "./socket.js";

const KEPT_CANDLES = 10_000;
const PAGE = 500;

let end;
let history;

function merge(known, candles) {
  const first = Math.min(...candles.map(({ time }) => Date.parse(time) / 1000));
  const untouched = known.findLastIndex(({ seconds }) => seconds < first) + 1;
  const byTime = new Map(known.slice(untouched).map((candle) => [candle.seconds, candle]));
  for (const candle of candles) {
    const seconds = Date.parse(candle.time) / 1000;
    if (candle.seq > (byTime.get(seconds)?.seq ?? 0)) byTime.set(seconds, { ...candle, seconds });
  }
  const merged = [...byTime.values()].sort((a, b) => a.seconds - b.seconds);
  set({ candles: known.slice(0, untouched).concat(merged).slice(-KEPT_CANDLES) });
}

export async function loadOlderCandles() {
  const mine = history;
  if (!mine?.hasMore || state.candles.length >= KEPT_CANDLES) return;
  mine.hasMore = false;
  const query = new URLSearchParams({ timescale: state.interval, limit: PAGE, until: state.candles[0].time });
  try {
    const page = await read(`${assetPath(state.asset)}/data/priceHistory?${query}`, () => mine === history);
    if (!page) return;
    mine.hasMore = page.next !== undefined;
    merge(state.candles, page.candles);
  } catch (error) {
    problem(`Older candles are missing. ${error.message}`);
  }
}

function onCandles({ candles }, isSnapshot) {
  merge(isSnapshot ? [] : state.candles, candles);
  if (!isSnapshot) return;
  history = { hasMore: candles.length > 0 };
  loadOlderCandles();
}

follow(["asset", "interval"], () => {
  const { asset, interval } = state;
  end?.();
  history = undefined;
  set({ candles: [] });
  end = asset && subscribe({ channel: "candles", asset, interval }, onCandles);
});
