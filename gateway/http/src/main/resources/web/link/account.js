// Private data: the user's orders, fills, positions, balances and blocks, and a message for what happens to them.

import { balanceKey, marginNews } from "../base/money.js";
import { alertAsOrder, entryOf, isLeg, isOpen } from "../base/order.js";
import { changed, follow, set, state } from "../base/state.js";
import { grouped, words } from "../base/words.js";
import { read } from "./http.js";
import { KEPT_MESSAGES, post, problem } from "./messages.js";
import { tellEnd, tellReports } from "./order-news.js";
import { orderHistory } from "./paging.js";
import { subscribe } from "./socket.js";

const KEPT_FILLS = 1000;
const KEPT_MARGIN_EVENTS = 200;
const MOST_LEG_LOOKUPS = 50;

const loading = new Map();
let owner;
let ends = [];
let reportSeq;

export const fillKey = (fill) => `${fill.tradeID} ${fill.side}`;

export const positionKey = (position) => `${position.assetID} ${position.accountID}`;

/** Who trades where. What belongs to one owner is never shown to, or sent for, another. */
export const presentOwner = () =>
  state.session.user && `${state.link.clusterId} ${state.link.history} ${state.session.user.participant}`;

/** Calls an action when the user logs out, or another takes the place. */
export const onOwnerLeaving = (action) => follow(["ownerLeft"], action);

function loadHistory(path, use) {
  const mine = {};
  loading.set(path, mine);
  read(path, () => loading.get(path) === mine).then(
    (page) => page && use(page),
    (error) => problem(`Earlier orders and trades are missing. ${error.message}`),
  );
}

/** A bracket of another program looks like a pair once its entry has filled. Only its steps tell the difference. */
async function findLegs(orders) {
  const isUnclear = (order) => (order.ocoOrderID || order.contingencyType) && !order.bracketOrderID && !isLeg(order);
  for (const { orderID } of [...orders.values()].filter(isUnclear).slice(-MOST_LEG_LOOKUPS)) {
    const isWanted = () => state.orders === orders && orders.has(orderID);
    // Without an answer, the order only keeps the name of its type.
    const page = await read(`/orders/${orderID}/why?after=0&limit=20`, isWanted).catch(() => undefined);
    if (!page?.steps.some(({ event }) => event === "ENTRY_FILLED") || !isWanted()) continue;
    orders.get(orderID).wasLeg = true;
    changed("orders");
  }
}

function onOrders(snapshot) {
  reportSeq = snapshot.reportSeq;
  const open = [...snapshot.orders, ...snapshot.alerts.map(alertAsOrder)];
  set({ orders: new Map(open.map((order) => [order.orderID, order])) });
  if (snapshot.gap === "SEEK") set({ messages: [] });
  else if (snapshot.gap) post({ text: "The page was away too long, and has loaded your orders again", tone: "warn" });
  orderHistory.outdate();
  if (reportSeq === 0) return;
  findLegs(state.orders);
  loadHistory("/orders/ended?limit=200", ({ orders }) => {
    for (const order of orders) if (order.seq <= snapshot.seq) tellEnd(order);
  });
}

function onReports({ reports }) {
  for (const entry of reports) {
    if (entry.reportSeq !== ++reportSeq) return false;
    entry.order ??= alertAsOrder(entry.alert);
    const { order } = entry;
    const before = state.orders.get(order.orderID) ?? {};
    order.legOf = entryOf(order) ?? entryOf(before);
    order.wasLeg = isLeg(before);
    if (isOpen(order)) {
      state.orders.set(order.orderID, order);
    } else {
      state.orders.delete(order.orderID);
      orderHistory.outdate();
    }
  }
  tellReports(reports);
  changed("orders");
  return true;
}

/** A bust stays, even if a page of the history is older than it. */
function addFills({ fills, busts = [] }) {
  const busted = new Set([...state.fills.filter((fill) => fill.busted), ...busts].map(fillKey));
  const all = new Map([...state.fills, ...fills].map((fill) => [fillKey(fill), fill]));
  for (const [key, fill] of all) fill.busted ||= busted.has(key);
  set({ fills: [...all.values()].sort((a, b) => b.seq - a.seq).slice(0, KEPT_FILLS) });
}

function onFills(message, isSnapshot) {
  if (isSnapshot) {
    state.fills = [];
    loadHistory(`/fills?limit=${KEPT_FILLS}&busted=true`, addFills);
  }
  addFills(message);
  for (const bust of message.busts ?? []) {
    const subject = `${words(bust.side)} ${grouped(bust.qty)} ${bust.ticker} at ${bust.price}`;
    const text = `An operator busted trade ${bust.tradeID}. It no longer counts for your position`;
    const { seq, time, assetID } = bust;
    post({ key: `bust ${fillKey(bust)}`, seq, time, assetID, subject, text, tone: "warn", past: isSnapshot });
  }
}

function onPositions({ positions }, isSnapshot) {
  if (isSnapshot) state.positions.clear();
  for (const position of positions) state.positions.set(positionKey(position), position);
  changed("positions");
}

/** An update has all balances of each account in it. */
function onBalances({ balances }, isSnapshot) {
  const accounts = new Set(balances.map(({ accountID }) => accountID));
  const kept = isSnapshot ? [] : [...state.balances.values()].filter(({ accountID }) => !accounts.has(accountID));
  const all = [...kept, ...balances].sort((a, b) => a.accountID - b.accountID || a.currency.localeCompare(b.currency));
  set({ balances: new Map(all.map((balance) => [balanceKey(balance), balance])) });
}

function onMargin({ events }, isSnapshot) {
  for (const event of events.slice(-KEPT_MESSAGES)) {
    const { seq, time, assetID } = event;
    // The notice announces it, so it needs no toast.
    post({ key: `margin ${seq}`, seq, time, assetID, ...marginNews(event), tone: "sell", past: true });
  }
  set({ marginEvents: [...(isSnapshot ? [] : state.marginEvents), ...events].slice(-KEPT_MARGIN_EVENTS) });
}

const tooMany = (what) => () => problem(`You have too many accounts for this page to show their ${what}`);

follow(["session", "exchange"], () => {
  if (owner === presentOwner()) return;
  const hadOwner = Boolean(owner);
  owner = presentOwner();
  for (const end of ends) end();
  ends = [];
  loading.clear();
  set({ orders: new Map(), fills: [], positions: new Map(), blocks: [], limits: [], messages: [] });
  set({ balances: new Map(), marginEvents: [] });
  if (hadOwner) changed("ownerLeft");
  if (!state.session.user?.roles.some((role) => ["view", "read", "trade"].includes(role))) return;
  ends = [
    subscribe({ channel: "reports" }, (message, isSnapshot) => (isSnapshot ? onOrders : onReports)(message)),
    subscribe({ channel: "fills" }, onFills),
    subscribe({ channel: "positions" }, onPositions, tooMany("positions")),
    subscribe({ channel: "balances" }, onBalances, tooMany("balances")),
    subscribe({ channel: "margin" }, onMargin),
    subscribe({ channel: "blocks" }, ({ blocks }) => set({ blocks })),
  ];
  changed("owner");
});
