// The tabs with the user's orders, trades, positions, money, limits and messages.

import { arrowFocus, button, byId, element, setText } from "../base/dom.js";
import { hasMoney } from "../base/money.js";
import { commandNamed, draw, follow, isRecorded, mayCancel, state } from "../base/state.js";
import { preferences } from "../base/storage.js";
import { loadLimits, loadLimitsWhile } from "../link/limits.js";
import { loadStatement, paging } from "../link/statement.js";
import { askCancelAll } from "../ticket/amend.js";
import { TABLES } from "./columns.js";
import { confirmAndSend } from "./command-form.js";
import { showView } from "./layout.js";
import { createTable } from "./table.js";

const HOLD_MS = 2500;

const filter = byId("only-selected");
const tabs = TABLES.map((table) => {
  const { name, title } = table;
  const tab = button(title, () => choose(name), { id: `tab-${name}`, role: "tab", className: "flat" });
  const panel = element("div", { id: name, role: "tabpanel", ariaLabel: title, className: "scroll live", tabIndex: 0 });
  tab.setAttribute("aria-controls", name);
  byId("tabs").append(tab);
  byId("own-panel").append(panel);
  arrowFocus(panel, "tbody tr");
  return { ...table, tab, panel, show: createTable(panel, table) };
});
byId("statement").prepend(byId("statement-bar"));
let chosen;
let current;
let shownOrders = [];
let holding;

/** While the pointer aims, an order that ends keeps its row. Otherwise the click would cancel its neighbour. */
function orderRows() {
  const kept = holding ? shownOrders.map((order) => [order.orderID, { ...order, ended: true }]) : [];
  shownOrders = [...new Map([...kept, ...state.orders]).values()];
  return shownOrders;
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

function emptyText({ name, empty }) {
  if (!state.session.user) return "Log in to see your orders and trades.";
  if (name === "statement") return paging.problem ?? (paging.isLoading ? "Loading…" : empty);
  return name === "limits" && isRecorded() ? "A recorded day shows no limits." : empty;
}

function render() {
  showTabs();
  const rows = current.name === "orders" ? orderRows() : [...state[current.name].values()];
  const isWanted = (row) => !filter.checked || [undefined, state.asset?.assetID].includes((row.order ?? row).assetID);
  current.show(rows.filter(isWanted), emptyText(current));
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
  loadStatement();
  render();
}

export function focusTable(name) {
  showView("orders");
  choose(name);
  (current.panel.querySelector("tbody tr") ?? current.panel).focus();
}

const redraw = draw(
  ["orders", "fills", "positions", "balances", "statement", "limits", "messages", "asset", "session"],
  render,
);
follow(["assets"], () => (current.name === "positions" || byId("tab-balances").hidden === hasMoney()) && redraw());

function release() {
  clearTimeout(holding);
  holding = undefined;
  redraw();
}

byId("orders").onpointermove = byId("orders").onpointerdown = () => {
  clearTimeout(holding);
  holding = setTimeout(release, HOLD_MS);
};
byId("orders").onpointerleave = ({ pointerType }) => pointerType === "touch" || release();
byId("tabs").onkeydown = ({ key }) => {
  const steps = { ArrowLeft: -1, ArrowRight: 1 }[key];
  if (!steps) return;
  const shown = offered();
  choose(shown.at((shown.indexOf(current) + steps) % shown.length).name);
  current.tab.focus();
};
byId("cancel-all").onclick = () => askCancelAll(filter.checked ? state.asset : undefined);
byId("kill").onclick = () => confirmAndSend(commandNamed("KILL"), { participant: state.session.user.participant });
byId("blocked").onclick = () => focusTable("limits");
loadLimitsWhile(() => byId("limits").checkVisibility());
filter.checked = preferences.get("only-selected", false);
filter.onchange = () => {
  preferences.set("only-selected", filter.checked);
  render();
};
choose(preferences.get("tab", ""));
