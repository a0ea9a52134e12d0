// The candles of the selected instrument: the newest from the socket, older ones page by page from the store.

import { changed, follow, set, state } from "../base/state.js";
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
  const all = known.slice(0, untouched).concat(merged);
  if (history && all.length > KEPT_CANDLES) history.isComplete = false;
  set({ candles: all.slice(-KEPT_CANDLES) });
}

/** Whether the gateway may have candles before the first one here. */
export const hasOlderCandles = () => !history?.isComplete;

/** Where the gateway's candles begin, if it lacks earlier ones. */
export const candlesKeptFrom = () => history?.keptFrom;

export const dayOf = ({ seconds }) => Math.floor(seconds / 86_400);

/** The VWAP needs the newest day from its start. */
function loadNewestDay() {
  const { candles, averages } = state;
  if (candles.length === 0 || !averages.some(({ kind }) => kind === "VWAP")) return;
  if (dayOf(candles[0]) === dayOf(candles.at(-1))) loadOlderCandles();
}

export async function loadOlderCandles() {
  const mine = history;
  if (!mine?.hasMore || state.candles.length >= KEPT_CANDLES) return;
  mine.hasMore = false;
  const query = new URLSearchParams({ timescale: state.interval, limit: PAGE });
  if (state.candles.length > 0) query.set("until", state.candles[0].time);
  try {
    const page = await read(`${assetPath(state.asset)}/data/priceHistory?${query}`, () => mine === history);
    if (!page) return;
    mine.hasMore = page.next !== undefined;
    mine.keptFrom = page.keptFrom;
    mine.isComplete = !mine.hasMore && !page.keptFrom;
    merge(state.candles, page.candles);
    // The VWAP of the first day is known now, even if the page had no new candle.
    if (mine.isComplete) changed("averages");
    loadNewestDay();
  } catch (error) {
    problem(`Older candles are missing. ${error.message}`);
  }
}

function onCandles({ candles, keptFrom }, isSnapshot) {
  merge(isSnapshot ? [] : state.candles, candles);
  if (!isSnapshot) return;
  const hasMore = candles.length > 0 || Boolean(keptFrom);
  history = { hasMore, isComplete: !hasMore, keptFrom };
  loadOlderCandles();
}

follow(["averages"], loadNewestDay);

follow(["asset", "interval"], () => {
  const { asset, interval } = state;
  end?.();
  history = undefined;
  set({ candles: [] });
  end = asset && subscribe({ channel: "candles", asset, interval }, onCandles);
});
