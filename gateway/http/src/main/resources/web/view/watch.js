// The watch list, with pinned instruments first, and the trades of the selected one.

import { arrowFocus, button, byId, element, keyedList, setText, span } from "../base/dom.js";
import { isAway, phaseOf } from "../base/shards.js";
import { draw, state } from "../base/state.js";
import { preferences } from "../base/storage.js";
import { clock, grouped, toneOfPhase, toneOfSide, words } from "../base/words.js";
import { select } from "../link/market.js";
import { showChange } from "./quote.js";
import { createTable } from "./table.js";

const SHOWN = 100;
const pinned = new Set(preferences.get("pinned", []));

function listed() {
  const wanted = byId("search").value.trim().toLowerCase();
  const rank = ({ ticker }) => (ticker.toLowerCase() === wanted ? 2 : Number(pinned.has(ticker)));
  return [...state.assets.values()]
    .filter(({ ticker, name = "" }) => `${ticker} ${name}`.toLowerCase().includes(wanted))
    .sort((a, b) => rank(b) - rank(a) || a.assetID - b.assetID);
}

export function selectNeighbour(steps) {
  const all = listed();
  if (all.length > 0) select(all.at((all.indexOf(state.asset) + steps) % all.length));
}

function togglePin({ ticker }) {
  if (!pinned.delete(ticker)) pinned.add(ticker);
  preferences.set("pinned", [...pinned]);
  redraw();
}

function createRow(asset) {
  const [last, detail, change] = [span("number"), span(""), span("")];
  const pin = button("", () => togglePin(asset), { className: "pin", ariaLabel: `Pin ${asset.ticker}` });
  const pick = button(element("strong", {}, asset.ticker), () => select(asset), { className: "pick" });
  pick.append(last, detail, change);
  const update = () => {
    const phase = phaseOf(asset);
    const isTrading = phase === "CONTINUOUS";
    last.classList.toggle("muted", isAway(asset));
    pick.ariaCurrent = String(asset === state.asset);
    pin.ariaPressed = String(pinned.has(asset.ticker));
    setText(pin, pinned.has(asset.ticker) ? "★" : "☆");
    setText(last, asset.last ?? "–");
    const risks = ["stale", "unprotected"].filter((risk) => asset[risk]);
    const status = words([...(isTrading ? [] : [words(phase)]), ...risks].join(", "));
    setText(detail, status || asset.name || words(phase));
    detail.className = isTrading ? (status ? "warn" : "muted") : toneOfPhase(phase);
    showChange(change, asset);
  };
  return { node: element("div", { className: "watched" }, pin, pick), update };
}

const showRows = keyedList(byId("watch"), (asset) => asset, createRow);

const redraw = draw(["assets", "asset", "shards"], () => {
  const all = listed();
  showRows(all.slice(0, SHOWN));
  byId("watch-note").hidden = all.length > 0 && all.length <= SHOWN;
  setText(byId("watch-note"), all.length > 0 ? `Search to find ${all.length - SHOWN} more.` : "No instruments.");
});

byId("search").oninput = redraw;
byId("search").onkeydown = ({ key, target }) => {
  if (key !== "Enter" || listed().length === 0) return;
  select(listed()[0]);
  target.value = "";
  target.blur();
  redraw();
};
arrowFocus(byId("watch-panel"), ".pick");

const showTrades = createTable(byId("tape"), {
  title: "Market trades",
  keyOf: (trade) => trade.tradeID,
  columns: [
    { title: "Time", width: 68, style: "muted", text: (trade) => clock(trade.time) },
    {
      title: "Price",
      width: 72,
      style: "number",
      text: (trade) => trade.price,
      tone: (trade) => toneOfSide(trade.aggressor),
    },
    { title: "Quantity", style: "number", text: (trade) => grouped(trade.qty) },
  ],
});
draw(["trades"], () => showTrades(state.trades, "No trades yet."));
