// Public data: all instruments, and book, trades, auction, protection and marks of the selected one.

import { isDerivative } from "../base/money.js";
import { hasShards, isAway, ofOtherShards } from "../base/shards.js";
import { changed, follow, set, state } from "../base/state.js";
import { preferences } from "../base/storage.js";
import { checksum, update } from "./book.js";
import { read } from "./http.js";
import { post, problem } from "./messages.js";
import { subscribe } from "./socket.js";

const KEPT_TRADES = 50;
const QUOTE = [
  "phase",
  "last",
  "bid",
  "ask",
  "open",
  "high",
  "low",
  "volume",
  "previousClose",
  "mark",
  "unprotected",
  "stale",
];

let tickers = new Map();
let loadingFor;
let endTickers;
let ends = [];
let watchEnds = [];

/** Keeps the `book` and the `protection` of a market up to date. Returns the functions that unsubscribe. */
function followBook(market, asset) {
  const onBook = (message, isSnapshot) => {
    const book = isSnapshot ? { bids: message.bids, asks: message.asks } : update(market.book, message);
    market.book = checksum(book) === message.checksum ? book : undefined;
    changed("book");
    return Boolean(market.book);
  };
  const onProtection = ({ protection, nextPhase }) => {
    Object.assign(market, { protection, nextPhase });
    changed("protection", "nextPhase");
  };
  return [subscribe({ channel: "book", asset }, onBook), subscribe({ channel: "protection", asset }, onProtection)];
}

/** Follows the book of an instrument beside the selected one, until the next call. */
export function watch(asset) {
  for (const end of watchEnds) end();
  state.watched = asset && asset !== state.asset ? { asset } : undefined;
  watchEnds = state.watched ? followBook(state.watched, asset) : [];
}

function onTrades({ trades, busts = [] }, isSnapshot) {
  const busted = new Set(busts.map(({ tradeID }) => tradeID));
  set({
    trades: trades
      .reverse()
      .concat(isSnapshot ? [] : state.trades)
      .filter(({ tradeID }) => !busted.has(tradeID))
      .slice(0, KEPT_TRADES),
  });
}

export function select(asset) {
  if (asset === state.asset) return;
  if (asset?.assetID === state.watched?.asset.assetID) watch(undefined);
  for (const end of ends) end();
  ends = [];
  set({ asset, book: undefined, trades: [], auction: {}, protection: undefined, nextPhase: undefined, marks: {} });
  if (!asset) return;
  preferences.set("ticker", asset.ticker);
  ends = [
    ...followBook(state, asset),
    subscribe({ channel: "trades", asset }, onTrades),
    subscribe({ channel: "auction", asset }, (auction) => set({ auction })),
  ];
  if (isDerivative(asset)) ends.push(subscribe({ channel: "marks", asset }, (marks) => set({ marks })));
}

function quote(asset) {
  const ticker = tickers.get(asset.assetID);
  for (const field of ticker ? QUOTE : []) asset[field] = ticker[field];
}

function selectAny() {
  if (state.assets.has(state.asset?.assetID)) return;
  const all = [...state.assets.values()];
  const remembered = preferences.get("ticker", "");
  select(all.find((asset) => asset.ticker === remembered) ?? all.find((asset) => !isAway(asset)) ?? all[0]);
}

const termsOf = ({ ticker, name, tickSize, lotSize, minQty, maxQty, clearing }) =>
  JSON.stringify([ticker, name, tickSize, lotSize, minQty, maxQty, clearing?.makerFeePpm, clearing?.takerFeePpm]);

/** An amended instrument is a new object, so that every view of it starts again. */
function define(asset) {
  const old = state.assets.get(asset.assetID);
  if (old && termsOf(old) === termsOf(asset)) return;
  quote(asset);
  state.assets.set(asset.assetID, asset);
  if (!old) return;
  for (const row of [...state.orders.values(), ...state.fills]) {
    if (row.assetID === asset.assetID) row.ticker = asset.ticker;
  }
  changed("orders", "fills");
  if (old !== state.asset) return;
  const terms = `Its terms were amended. The tick size is ${asset.tickSize}, and the lot size ${asset.lotSize}`;
  post({ subject: old.ticker, text: old.ticker === asset.ticker ? terms : `Renamed to ${asset.ticker}`, tone: "warn" });
  select(asset);
}

/**
 * A ticker lacks tick, lot and limits. An unavailable shard sends no tickers, but the gateway remembers its
 * instruments.
 */
async function loadDefinitions() {
  const mine = tickers;
  if (loadingFor === mine) return;
  loadingFor = mine;
  const count = mine.size;
  const assets = await read("/assets/all?partial=true", () => mine === tickers).catch((error) =>
    problem(error.message),
  );
  if (!assets) return;
  for (const asset of assets) if (hasShards() || tickers.has(asset.assetID)) define(asset);
  selectAny();
  changed("assets");
  loadingFor = undefined;
  if (mine.size > count) loadDefinitions();
}

function onTickers(message, isSnapshot) {
  const { shard } = message;
  if (isSnapshot) tickers = new Map(ofOtherShards(tickers.values(), shard).map((ticker) => [ticker.assetID, ticker]));
  for (const ticker of message.tickers) {
    tickers.set(ticker.assetID, ticker);
    if (state.assets.has(ticker.assetID)) quote(state.assets.get(ticker.assetID));
  }
  if (isSnapshot) {
    state.assets = new Map([...state.assets].filter(([id, asset]) => asset.shard !== shard || tickers.has(id)));
    if (message.gap === "REDEFINED" && state.asset && !state.assets.has(state.asset.assetID)) {
      post({ subject: state.asset.ticker, text: "Delisted. Its orders were cancelled", tone: "warn" });
    }
    selectAny();
  }
  changed("assets");
  const hasNew = message.tickers.some(({ assetID }) => !state.assets.has(assetID));
  if (hasNew || isSnapshot) loadDefinitions();
}

follow(["exchange"], () => {
  endTickers?.();
  select(undefined);
  tickers = new Map();
  set({ assets: new Map() });
  endTickers = subscribe({ channel: "ticker" }, onTickers);
});
