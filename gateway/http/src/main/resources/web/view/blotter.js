// The tabs with the user's open and ended orders, trades, positions, money, limits and messages.

import { arrowFocus, button, byId, element, setText } from "../base/dom.js";
import { hasMoney } from "../base/money.js";
import { commandNamed, draw, follow, hasControls, isRecorded, mayCancel, state } from "../base/state.js";
import { preferences } from "../base/storage.js";
import { grouped, lacking } from "../base/words.js";
import { isLoadingHistory, KEPT_FILLS, onOwnerLeaving } from "../link/account.js";
import { loadLimits, loadLimitsWhile } from "../link/limits.js";
import { askCancelAll } from "../ticket/amend.js";
import { TABLES } from "./columns.js";
import { confirmAndSend } from "./command-form.js";
import { CUSTOMERS } from "./customers.js";
import { offerTables, showTables, showView } from "./layout.js";
import { createTable } from "./table.js";

const HOLD_MS = 2500;

const phone = matchMedia("(width < 760px)");
const filter = byId("only-selected");
const tabs = [...TABLES, CUSTOMERS].map((table) => {
  const { name, title } = table;
  const tab = button(title, () => open(name), { id: `tab-${name}`, role: "tab", className: "flat" });
  const panel = element("div", { id: name, role: "tabpanel", ariaLabel: title, className: "scroll live", tabIndex: 0 });
  tab.setAttribute("aria-controls", name);
  byId("tabs").append(tab);
  byId("own-panel").append(panel);
  if (table.list) panel.append(byId(`${name}-bar`));
  const note = element("p", { className: "warn lacking", hidden: true });
  panel.append(note);
  arrowFocus(panel, "tbody tr");
  return { ...table, tab, panel, note, show: createTable(panel, table) };
});
let chosen;
let current;
let shownRows = [];
let holding;

/**
 * While the pointer aims, every row keeps its place. Otherwise the click would cancel the neighbour of an order that ends.
 * New orders come last, so they need not wait.
 */
function heldRows(rows) {
  const isOrders = current.name === "orders";
  const live = new Map(rows.map((row) => [current.keyOf(row), row]));
  const kept = shownRows.map((row) => live.get(current.keyOf(row)) ?? (isOrders ? { ...row, ended: true } : row));
  return isOrders ? [...new Map([...kept, ...rows].map((order) => [order.orderID, order])).values()] : kept;
}

const offered = () => tabs.filter(({ isOffered }) => isOffered?.() ?? true);

/** A remembered tab about money comes back as soon as the page knows that there is money. */
function showTabs() {
  const shown = offered();
  current = shown.find(({ name }) => name === chosen) ?? tabs[0];
  for (const entry of tabs) {
    const { tab, panel } = entry;
    tab.hidden = !shown.includes(entry);
    panel.hidden = entry !== current;
    tab.ariaSelected = String(!panel.hidden);
    tab.tabIndex = panel.hidden ? -1 : 0;
  }
}

function emptyText({ name, empty, list }) {
  if (!state.session.user) return "Log in to see your orders and trades.";
  if (list?.next) return "Nothing on this page. The next may have more.";
  if (list) return list.problem ?? (list.isLoading ? "Loading…" : empty);
  if (["fills", "messages"].includes(name) && isLoadingHistory()) return "Loading…";
  if (name !== "limits" || !hasControls()) return empty;
  return isRecorded() ? "A recorded day shows no limits." : (state.limitsProblem ?? empty);
}

function showLacking({ name, list, note }) {
  const starts = name === "fills" ? [...state.fillsKeptFrom.values()] : [list?.keptFrom];
  const latest = starts.filter(Boolean).sort((a, b) => Date.parse(b.time) - Date.parse(a.time))[0];
  const missing = list?.missingShards && `Incomplete: no rows from shard ${list.missingShards.join(", ")}.`;
  const isCut = name === "fills" && shownRows.length === KEPT_FILLS;
  const cut =
    isCut && `These are the newest ${grouped(String(KEPT_FILLS))} trades. The order history goes further back.`;
  setText(note, missing || cut || lacking("rows", latest));
  note.hidden = !note.textContent;
}

/** A table that is wider than its panel would hide columns, so each of its rows becomes a card of labelled figures. */
function fit(entry) {
  const { panel } = entry;
  const showCards = () => panel.classList.toggle("cards", phone.matches || entry.neededPx > panel.clientWidth + 1);
  if (shownRows.length === 0) entry.neededPx = 0;
  if (showCards() || holding) return;
  entry.neededPx = shownRows.length > 0 ? panel.querySelector("table").offsetWidth : 0;
  if (entry.neededPx <= panel.clientWidth + 1) entry.neededPx = 0;
  showCards();
}

function render() {
  showTabs();
  const isWanted = (row) => !filter.checked || [undefined, state.asset?.assetID].includes((row.order ?? row).assetID);
  const rows = [...state[current.name].values()].filter(isWanted).map((row) => current.rowOf?.(row) ?? row);
  // Beyond these, the page has only trades of the selected instrument.
  if (current.name === "fills") rows.splice(KEPT_FILLS);
  shownRows = holding ? heldRows(rows) : rows;
  current.show(shownRows, emptyText(current));
  showLacking(current);
  fit(current);
  if (rows.length > 0) offerTables();
  setText(byId("tab-orders"), `Open orders (${state.orders.size})`);
  byId("cancel-all").disabled = !mayCancel();
  byId("kill").hidden = !commandNamed("KILL");
  byId("limits").dataset.operator = Boolean(commandNamed("LIMIT"));
}

function choose(name) {
  chosen = name;
  preferences.set("tab", name);
  showTabs();
  loadLimits();
  current.list?.load();
  release();
  render();
}

function open(name) {
  showTables();
  choose(name);
}

export function focusTable(name) {
  showView("orders");
  open(name);
  (current.panel.querySelector("tbody tr") ?? current.panel).focus();
}

const redraw = draw(
  [
    "orders",
    "history",
    "fills",
    "positions",
    "balances",
    "statement",
    "limits",
    "customers",
    "messages",
    "asset",
    "session",
    "shards",
  ],
  render,
);
follow(["assets"], () => (current.name === "positions" || byId("tab-balances").hidden === hasMoney()) && redraw());

function release() {
  clearTimeout(holding);
  holding = undefined;
  redraw();
}

for (const { panel } of tabs) {
  const body = panel.querySelector("tbody");
  body.onpointermove = body.onpointerdown = () => {
    clearTimeout(holding);
    holding = setTimeout(release, HOLD_MS);
  };
  body.onpointerleave = ({ pointerType }) => pointerType === "touch" || release();
}
// On a touch screen, the finger goes from a row to a button of the pages without leaving.
for (const bar of document.querySelectorAll(".pages")) bar.addEventListener("click", release);
follow(["asset"], release);
new ResizeObserver(redraw).observe(byId("own-panel"));
onOwnerLeaving(() => {
  for (const { show } of tabs) show([], "");
  release();
});
byId("tabs").onkeydown = ({ key }) => {
  const steps = { ArrowLeft: -1, ArrowRight: 1 }[key];
  if (!steps) return;
  const shown = offered();
  open(shown.at((shown.indexOf(current) + steps) % shown.length).name);
  current.tab.focus();
};
byId("cancel-all").onclick = () => askCancelAll(filter.checked ? state.asset : undefined);
byId("kill").onclick = () => confirmAndSend(commandNamed("KILL"), { participant: state.session.user.participant });
byId("blocked").onclick = () => focusTable("limits");
loadLimitsWhile(() => byId("limits").checkVisibility());
filter.checked = preferences.get("only-selected", false);
filter.onchange = () => {
  preferences.set("only-selected", filter.checked);
  release();
};
choose(preferences.get("tab", ""));
