// The tabs with the user's orders, trades, positions, limits and messages.

import { arrowFocus, button, byId, element, setText } from "../base/dom.js";
import { commandNamed, draw, follow, isRecorded, mayCancel, state } from "../base/state.js";
import { preferences } from "../base/storage.js";
import { loadLimits, loadLimitsWhile } from "../link/limits.js";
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
let current;
let shownOrders = [];
let holding;

/** While the pointer aims, an order that ends keeps its row. Otherwise the click would cancel its neighbour. */
function orderRows() {
  const kept = holding ? shownOrders.map((order) => [order.orderID, { ...order, ended: true }]) : [];
  shownOrders = [...new Map([...kept, ...state.orders]).values()];
  return shownOrders;
}

function render() {
  const rows = current.name === "orders" ? orderRows() : [...state[current.name].values()];
  const isWanted = (row) => !filter.checked || [undefined, state.asset?.assetID].includes((row.order ?? row).assetID);
  const empty = current.name === "limits" && isRecorded() ? "A recorded day shows no limits." : current.empty;
  current.show(rows.filter(isWanted), state.session.user ? empty : "Log in to see your orders and trades.");
  setText(byId("tab-orders"), `Open orders (${state.orders.size})`);
  byId("cancel-all").disabled = !mayCancel();
  byId("kill").hidden = !commandNamed("KILL");
  byId("limits").dataset.operator = Boolean(commandNamed("LIMIT"));
}

function choose(name) {
  current = tabs.find((entry) => entry.name === name) ?? tabs[0];
  preferences.set("tab", current.name);
  for (const { tab, panel } of tabs) {
    panel.hidden = tab !== current.tab;
    tab.ariaSelected = String(!panel.hidden);
    tab.tabIndex = panel.hidden ? -1 : 0;
  }
  loadLimits();
  render();
}

export function focusTable(name) {
  showView("orders");
  choose(name);
  (current.panel.querySelector("tbody tr") ?? current.panel).focus();
}

const redraw = draw(["orders", "fills", "positions", "limits", "messages", "asset", "session"], render);
follow(["assets"], () => current.name === "positions" && redraw());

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
  choose(tabs.at((tabs.indexOf(current) + steps) % tabs.length).name);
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
