// Private data: the user's orders, fills, positions, balances and blocks, and a message for what happens to them.

import { balanceKey, marginNews } from "../base/money.js";
import { alertAsOrder, describe, ending, isOpen } from "../base/order.js";
import { changed, follow, set, state } from "../base/state.js";
import { feeText, grouped, words } from "../base/words.js";
import { read } from "./http.js";
import { isPosted, KEPT_MESSAGES, post, problem } from "./messages.js";
import { subscribe } from "./socket.js";

const KEPT_FILLS = 1000;
const KEPT_MARGIN_EVENTS = 200;
// These can come with every tick of the market. The order's row shows their result, and "Why" lists them.
const ROUTINE = ["REPEGGED", "TRAILED", "REFRESHED"];

const loading = new Map();
let owner;
let ends = [];
let reportSeq;

export const fillKey = (fill) => `${fill.tradeID} ${fill.side}`;

export const positionKey = (position) => `${position.assetID} ${position.accountID}`;

/** Who trades where. What belongs to one owner is never shown to, or sent for, another. */
export const presentOwner = () =>
  state.session.user && `${state.link.clusterId} ${state.link.history} ${state.session.user.participant}`;

function eventText(event, { standing, openQty }) {
  if (event === "OTHER_FILLED") return `Reduced to ${grouped(openQty)}: its linked order traded`;
  return event === "ACTIVATED" && standing === "IN_AUCTION" ? "Takes part in the auction" : words(event);
}

function report({ order, event, fill, seq = order.seq, time = order.time, past }) {
  const isRejected = order.status === "REJECTED";
  // The answer to the page's own request tells of the same rejection, with more detail.
  const isOwnRequest = isRejected && order.clientOrderID?.startsWith("page-");
  const key = isOwnRequest ? order.clientOrderID : `${seq} ${order.orderID}`;
  if (isPosted(key)) return;
  const parts = fill ? [`${order.side === "BUY" ? "Bought" : "Sold"} ${grouped(fill.qty)} at ${fill.price}`] : [];
  if (fill?.fee) parts.push(feeText(fill));
  if (!isOpen(order)) parts.push(ending(order));
  else if (!fill) parts.push(eventText(event, order));
  const tone = fill ? "buy" : ({ REJECTED: "sell", FILLED: "buy", TRIGGERED: "warn" }[order.status] ?? "");
  post({ key, seq, time, subject: describe(order), text: parts.join(". "), tone, order, past });
}

function loadHistory(path, use) {
  const mine = {};
  loading.set(path, mine);
  read(path, () => loading.get(path) === mine).then(
    (page) => page && use(page),
    (error) => problem(`Earlier orders and trades are missing. ${error.message}`),
  );
}

function onOrders(snapshot) {
  reportSeq = snapshot.reportSeq;
  const open = [...snapshot.orders, ...snapshot.alerts.map(alertAsOrder)];
  set({ orders: new Map(open.map((order) => [order.orderID, order])) });
  if (snapshot.gap === "SEEK") set({ messages: [] });
  else if (snapshot.gap) post({ text: "The page was away too long, and has loaded your orders again", tone: "warn" });
  if (reportSeq === 0) return;
  loadHistory("/orders/ended?limit=200", ({ orders }) => {
    for (const order of orders) if (order.seq <= snapshot.seq) report({ order, past: true });
  });
}

function onReports({ reports }) {
  for (const entry of reports) {
    if (entry.reportSeq !== ++reportSeq) return false;
    entry.order ??= alertAsOrder(entry.alert);
    if (isOpen(entry.order)) state.orders.set(entry.order.orderID, entry.order);
    else state.orders.delete(entry.order.orderID);
  }
  reports
    .filter(({ event }) => !ROUTINE.includes(event))
    .slice(-KEPT_MESSAGES)
    .forEach(report);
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
    const { seq, time } = bust;
    post({ key: `bust ${fillKey(bust)}`, seq, time, subject, text, tone: "warn", past: isSnapshot });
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
  owner = presentOwner();
  for (const end of ends) end();
  ends = [];
  loading.clear();
  set({ orders: new Map(), fills: [], positions: new Map(), blocks: [], limits: [], messages: [] });
  set({ balances: new Map(), marginEvents: [], statement: [] });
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
