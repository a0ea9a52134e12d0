// Private data: the user's orders, fills, positions, balances and blocks, and a message for what happens to them.

import { balanceKey, marginText } from "../base/money.js";
import { alertAsOrder, entryOf, isLeg, isOpen } from "../base/order.js";
import { ofOtherShards, onShard } from "../base/shards.js";
import { changed, follow, set, state } from "../base/state.js";
import { grouped, words } from "../base/words.js";
import { assetName, read } from "./http.js";
import { KEPT_MESSAGES, post, problem } from "./messages.js";
import { tellEnd, tellReports } from "./order-notices.js";
import { orderHistory } from "./paging.js";
import { subscribe } from "./socket.js";

export const KEPT_FILLS = 1000;
const KEPT_MARGIN_EVENTS = 200;
const KEPT_ALERTS = 200;
const MOST_LEG_LOOKUPS = 50;

const loading = new Map();
const reportSeqs = new Map();
let owner;
let ends = [];

export const fillKey = (fill) => `${fill.tradeID} ${fill.side}`;

// Without the Z, times of six and of nine decimals sort as text.
const digits = ({ time }) => time.slice(0, -1);

/** A time that a reset of the exchange's clock has taken back says nothing about the order of events. */
const isAhead = ({ time }) => Date.parse(time) > Date.parse(state.time) + 60_000 && Date.parse(time) > Date.now();

/** Each shard counts its own events. */
function byTime(a, b) {
  const order = Number(digits(a) > digits(b)) - Number(digits(a) < digits(b));
  return order === 0 || isAhead(order > 0 ? a : b) ? a.seq - b.seq : order;
}

export const positionKey = (position) => `${position.assetID} ${position.accountID}`;

/** Who trades where. What belongs to one owner is never shown to, or sent for, another. */
export const presentOwner = () =>
  state.session.user && `${state.link.clusterId} ${state.link.history} ${state.session.user.participant}`;

/** Calls an action when the user logs out, or another takes the place. */
export const onOwnerLeaving = (action) => follow(["ownerLeft"], action);

async function loadHistory(path, use) {
  const mine = {};
  loading.set(path, mine);
  const page = await read(path, () => loading.get(path) === mine).catch((error) =>
    problem(`Earlier orders, alerts or trades are missing. ${error.message}`),
  );
  if (loading.get(path) !== mine) return;
  loading.delete(path);
  if (page) use(page);
  changed("fills");
}

/** Whether earlier trades or messages are still to come. */
export const isLoadingHistory = () => loading.size > 0;

function addTriggered(alerts) {
  const all = new Map([...state.triggeredAlerts, ...alerts].map((alert) => [alert.orderID, alert]));
  set({ triggeredAlerts: [...all.values()].sort(byTime).slice(-KEPT_ALERTS) });
}

/** A bracket of another program looks like a pair once its entry has filled. Only its steps tell the difference. */
async function findLegs(orders, shard) {
  const isUnclear = (order) => (order.ocoOrderID || order.contingencyType) && !order.bracketOrderID && !isLeg(order);
  const unclear = [...orders.values()].filter((order) => order.shard === shard && isUnclear(order));
  for (const { orderID } of unclear.slice(-MOST_LEG_LOOKUPS)) {
    const isWanted = () => state.orders === orders && orders.has(orderID);
    // Without a response, the order only keeps the name of its type.
    const page = await read(`/orders/${orderID}/why?after=0&limit=20`, isWanted).catch(() => undefined);
    if (!page?.steps.some(({ event }) => event === "ENTRY_FILLED") || !isWanted()) continue;
    orders.get(orderID).wasLeg = true;
    changed("orders");
  }
}

function onOrders(snapshot) {
  const { reportSeq, shard } = snapshot;
  reportSeqs.set(shard, reportSeq);
  for (const order of [...state.orders.values()]) if (order.shard === shard) state.orders.delete(order.orderID);
  for (const order of [...snapshot.orders, ...snapshot.alerts.map(alertAsOrder)])
    state.orders.set(order.orderID, order);
  changed("orders");
  if (snapshot.gap === "SEEK") set({ messages: [], triggeredAlerts: [] });
  else if (snapshot.gap)
    post({ text: "The page was disconnected for too long, and has reloaded your orders", tone: "warn" });
  orderHistory.outdate();
  if (reportSeq === 0) return;
  findLegs(state.orders, shard);
  loadHistory(onShard("/orders/ended?limit=200", shard), ({ orders }) => {
    for (const order of orders) if (order.seq <= snapshot.seq) tellEnd(order);
  });
  loadHistory(onShard(`/alerts/triggered?limit=${KEPT_ALERTS}`, shard), ({ alerts }) => {
    const earlier = alerts.filter(({ seq }) => seq <= snapshot.seq).map(alertAsOrder);
    earlier.forEach(tellEnd);
    addTriggered(earlier);
  });
}

function onReports({ reports, shard }) {
  for (const entry of reports) {
    if (entry.reportSeq !== reportSeqs.get(shard) + 1) return false;
    reportSeqs.set(shard, entry.reportSeq);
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
    if (order.status === "TRIGGERED") addTriggered([order]);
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
  const sorted = [...all.values()].sort((a, b) => byTime(b, a));
  const ofSelected = sorted.filter(({ assetID }) => assetID === state.asset?.assetID);
  set({ fills: [...new Set([...sorted.slice(0, KEPT_FILLS), ...ofSelected.slice(0, KEPT_FILLS)])] });
}

/** The newest fills of all instruments may have none of the selected one. */
function loadSelectedFills() {
  if (!state.asset || state.fills.length < KEPT_FILLS) return;
  const query = new URLSearchParams({ limit: KEPT_FILLS, busted: true, asset: assetName(state.asset) });
  loadHistory(`/fills?${query}`, addFills);
}

function onFills(message, isSnapshot) {
  if (isSnapshot) {
    state.fills = ofOtherShards(state.fills, message.shard);
    state.fillsKeptFrom.set(message.shard, message.keptFrom);
    loadHistory(onShard(`/fills?limit=${KEPT_FILLS}&busted=true`, message.shard), (page) => {
      state.fillsKeptFrom.set(message.shard, page.keptFrom);
      addFills(page);
      loadSelectedFills();
    });
  }
  addFills(message);
  for (const bust of message.busts ?? []) {
    const subject = `${words(bust.side)} ${grouped(bust.qty)} ${bust.ticker} at ${bust.price}`;
    const text = `An operator busted trade ${bust.tradeID}. It no longer counts for your position`;
    const { seq, time, assetID, shard } = bust;
    post({ key: `bust ${fillKey(bust)}`, shard, seq, time, assetID, subject, text, tone: "warn", past: isSnapshot });
  }
}

function onPositions({ positions, shard }, isSnapshot) {
  const kept = isSnapshot ? ofOtherShards(state.positions.values(), shard) : [];
  if (isSnapshot) state.positions.clear();
  for (const position of [...kept, ...positions]) state.positions.set(positionKey(position), position);
  changed("positions");
}

/** An update has all balances of each account in it. */
function onBalances({ balances, shard }, isSnapshot) {
  const accounts = new Set(balances.map(({ accountID }) => accountID));
  const kept = [...state.balances.values()].filter(
    (row) => row.shard !== shard || !(isSnapshot || accounts.has(row.accountID)),
  );
  const all = [...kept, ...balances].sort(
    (a, b) => a.accountID - b.accountID || a.currency.localeCompare(b.currency) || a.shard - b.shard,
  );
  set({ balances: new Map(all.map((balance) => [balanceKey(balance), balance])) });
}

function onMargin({ events, shard }, isSnapshot) {
  for (const event of events.slice(-KEPT_MESSAGES)) {
    const { seq, time, assetID } = event;
    // The notice announces it, so it needs no toast.
    post({ key: `margin ${shard} ${seq}`, shard, seq, time, assetID, ...marginText(event), tone: "sell", past: true });
  }
  const kept = isSnapshot ? ofOtherShards(state.marginEvents, shard) : state.marginEvents;
  set({ marginEvents: [...kept, ...events].sort(byTime).slice(-KEPT_MARGIN_EVENTS) });
}

function onBlocks({ blocks, freezes = [], shard }) {
  const frozen = freezes.map((freeze) => ({ ...freeze, status: "FROZEN" }));
  set({ blocks: [...ofOtherShards(state.blocks, shard), ...frozen, ...blocks] });
}

const tooMany = (what) => () => problem(`You have too many accounts for this page to show their ${what}`);

follow(["asset"], loadSelectedFills);
follow(["session", "exchange"], () => {
  if (owner === presentOwner()) return;
  const hadOwner = Boolean(owner);
  owner = presentOwner();
  for (const end of ends) end();
  ends = [];
  loading.clear();
  state.fillsKeptFrom.clear();
  set({ orders: new Map(), fills: [], positions: new Map(), blocks: [], limits: [], messages: [] });
  set({ balances: new Map(), marginEvents: [], triggeredAlerts: [], limitsProblem: "Loading…" });
  if (hadOwner) changed("ownerLeft");
  if (!state.session.user?.roles.some((role) => ["view", "read", "trade"].includes(role))) return;
  ends = [
    subscribe({ channel: "reports" }, (message, isSnapshot) => (isSnapshot ? onOrders : onReports)(message)),
    subscribe({ channel: "fills" }, onFills),
    subscribe({ channel: "positions" }, onPositions, tooMany("positions")),
    subscribe({ channel: "balances" }, onBalances, tooMany("balances")),
    subscribe({ channel: "margin" }, onMargin),
    subscribe({ channel: "blocks" }, onBlocks),
  ];
  changed("owner");
});
