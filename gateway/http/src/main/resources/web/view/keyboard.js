// Shortcuts, and the help that lists them. No shortcut sends an order by itself.

import { byId, element } from "../base/dom.js";
import { preferences } from "../base/storage.js";
import { focusTicket } from "../ticket/ticket.js";
import { focusTable } from "./blotter.js";
import { chooseInterval, INTERVALS } from "./chart.js";
import { toggleDepth } from "./depth.js";
import { focusLadder } from "./ladder.js";
import { showView } from "./layout.js";
import { skip, togglePlay } from "./player.js";
import { selectNeighbour } from "./watch.js";

function focus(view, ...selectors) {
  showView(view);
  selectors
    .map((selector) => document.querySelector(selector))
    .find(Boolean)
    ?.focus();
}

// The action gets the index of its key. Keys without an action belong to the element that has the focus.
const SHORTCUTS = [
  ["B S", "Ticket: buy, sell", (i) => focusTicket(["BUY", "SELL"][i])],
  ["↑ ↓", "One tick, lot or row; ten with Shift"],
  ["Enter", "Send the ticket or the moved line"],
  ["Esc", "Leave a field, a dialog or a drag"],
  ["/", "Find an instrument", () => focus("markets", "#search")],
  ["[ ]", "Previous, next instrument", (i) => selectNeighbour(2 * i - 1)],
  ["L", "Ladder; Enter takes a price, Home centres", focusLadder],
  ["C", "Chart; Tab goes from line to line", () => focus("chart", "#depth:not([hidden])", ".grip:enabled", "#plot")],
  ["V", "Depth chart or candles", toggleDepth],
  ["1 2 3 4 5 6 7", "Candles, from a minute to a day", (i) => chooseInterval(INTERVALS[i]), "1 … 7"],
  ["← → + -", "In a chart: move, zoom; in the ladder: group"],
  [
    "O T P I M",
    "Orders, trades, positions, limits, messages",
    (i) => focusTable(["orders", "fills", "positions", "limits", "messages"][i]),
  ],
  ["H A N", "Order history, balances, statement", (i) => focusTable(["history", "balances", "statement"][i])],
  ["F", "Collapse or expand the tables", () => byId("fold").click()],
  ["E R W", "In a row: replace, transfer or TP/SL, reduce, why"],
  ["Delete", "Cancel an order, close a position"],
  ["X", "Cancel all", () => byId("cancel-all").click()],
  ["G", "Market control, for operators", () => focus("trade", "#operator button:enabled")],
  ["K", "Recorded day: play, pause", togglePlay],
  [", .", "Recorded day: a minute back, forward", (i) => skip(i === 0 ? -60 : 60)],
  ["D", "Dark or light", () => byId("theme").click()],
  ["?", "This help", () => byId("help").showModal()],
];

for (const [keys, text, , shown = keys] of SHORTCUTS) {
  byId("shortcuts").append(element("div", {}, element("dt", {}, element("kbd", {}, shown)), element("dd", {}, text)));
}

const enabled = byId("use-shortcuts");
enabled.checked = preferences.get("shortcuts", true);
enabled.onchange = () => preferences.set("shortcuts", enabled.checked);
byId("open-help").onclick = () => byId("help").showModal();

function onKey(event) {
  const isCommand = (event.ctrlKey || event.metaKey || event.altKey) && !event.getModifierState("AltGraph");
  if (event.defaultPrevented || isCommand || document.querySelector("dialog[open]")) return;
  if (event.key === "Escape" && !event.target.closest("[popover]")) event.target.blur();
  if (!enabled.checked || event.target.matches("select, input:not([type=checkbox], [type=range])")) return;
  for (const [keys, , action] of SHORTCUTS) {
    const index = keys.split(" ").indexOf(event.key.toUpperCase());
    if (!action || index < 0) continue;
    event.preventDefault();
    if (!event.repeat) action(index);
  }
}

document.addEventListener("keydown", onKey);
