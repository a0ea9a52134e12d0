// One WebSocket to whichever gateway responds. Subscriptions outlive it, and resume where they were.

import { exactName, hasShards, isAway, markRows } from "../base/shards.js";
import { changed, hasChanges, isRecorded, set, state } from "../base/state.js";
import { request } from "./http.js";
import { post, problem } from "./messages.js";

// Counted in ticks of a second, not by the clock: a tab that slept has messages waiting, and has lost nothing.
const STALE_TICKS = 3;
const GIVE_UP_TICKS = 8;

const subscriptions = new Map();
let socket;
let attempt = 0;
let failures = 0;
let lastId = 0;
let silentTicks = 0;
let beatsWithoutCluster = 0;
let isRebuilding = false;
let hasMetOldSite = false;
let namesHistory = false;

const keyOf = ({ channel, asset, interval }) => JSON.stringify([channel, asset, interval]);

const gateways = new Set([location.origin]);

export function send(message) {
  if (state.link.open && socket?.readyState === WebSocket.OPEN) socket.send(JSON.stringify(message));
}

/**
 * Hands each snapshot and update of a channel to `apply`, once and in the order of its shard.
 * If that returns false, the data is
 * wrong and a new snapshot follows. Returns the function that unsubscribes. With `onTooLarge`, the page stays live
 * without a channel that has too much data.
 */
export function subscribe({ channel, asset, interval }, apply, onTooLarge) {
  const key = keyOf({ channel, asset: asset?.ticker, interval });
  const subscription = {
    topic: { channel, asset: asset && (hasChanges() ? exactName(asset) : asset.ticker), interval, shard: asset?.shard },
    apply,
    onTooLarge,
    parts: new Map(),
  };
  subscriptions.set(key, subscription);
  start(subscription);
  return () => {
    subscriptions.delete(key);
    // With an id, the error for an instrument that was delisted is ignored.
    send({ op: "unsubscribe", id: ++lastId, ...subscription.topic });
  };
}

/** A subscription has a part for each of its shards, which says how far it is. That of one cluster has no number. */
function start(subscription) {
  const { topic, parts } = subscription;
  const shards = hasShards() && topic.shard === undefined ? [...state.shards.keys()] : [topic.shard];
  // The player of a recorded day may have gone back meanwhile.
  const places = shards.map((shard) => [shard, isRecorded() ? undefined : parts.get(shard)?.completeTo]);
  const resume = hasShards() ? Object.fromEntries(places) : places[0][1];
  // Only a gateway that has named a history knows the field.
  const history = namesHistory ? state.link.history : undefined;
  subscription.parts = new Map(places.map(([shard, seq]) => [shard, { shard, seq, completeTo: seq, current: false }]));
  Object.assign(subscription, { id: ++lastId, confirmed: false });
  send({ op: "subscribe", id: subscription.id, ...topic, resume, history });
}

/** The next tick asks for a snapshot, so a fault that stays costs one request a second. */
function distrust(subscription, why) {
  Object.assign(subscription, { id: undefined, confirmed: false, parts: new Map(), stale: why });
}

/** The page does not wait for an unavailable shard. */
const hasCaughtUp = ({ confirmed, parts }) =>
  confirmed && [...parts.values()].every((part) => part.current || part.isRefused || isAway(part));

function onData(message) {
  const subscription = subscriptions.get(keyOf(message));
  const part = subscription?.confirmed && subscription.parts.get(message.shard);
  if (!part) return;
  const isSnapshot = message.type === "snapshot";
  if (!isSnapshot && message.prevSeq !== part.seq) {
    distrust(subscription, `An update of the ${message.channel} is missing`);
  } else if (subscription.apply(hasShards() ? markRows(message) : message, isSnapshot) === false) {
    distrust(subscription, `The ${message.channel} failed a check`);
  } else {
    Object.assign(part, { seq: message.seq, completeTo: message.seq, current: true });
  }
}

function setAway(shard, isGone) {
  const known = state.shards.get(shard);
  if (known.isAway === isGone) return;
  known.isAway = isGone;
  changed("shards");
}

const isAnother = ({ shard, clusterID }) =>
  clusterID && (state.shards.get(shard)?.clusterID ?? clusterID) !== clusterID;

function onShard(news) {
  // The hello of a new socket restarts everything.
  if (news.history > state.link.history || isAnother(news)) return connect();
  state.shards.get(news.shard).clusterID ??= news.clusterID;
  setAway(news.shard, news.state === "AWAY");
}

function onHello({ clusterID: clusterId, history, shards = [] }) {
  const isRestored = state.link.clusterId === clusterId && history > (state.link.history ?? 0);
  const isOther = state.link.clusterId !== clusterId || shards.length !== state.shards.size || shards.some(isAnother);
  state.shards = new Map(
    shards.map(({ shard, clusterID, state: now }) => [shard, { shard, clusterID, isAway: now === "AWAY" }]),
  );
  if (isRestored || isOther) {
    Object.assign(state.link, { clusterId, history });
    for (const subscription of subscriptions.values()) subscription.parts.clear();
    changed("exchange");
  }
  if (isRestored) problem("The exchange was restored from a backup. Orders and trades since the backup are lost");
  isRebuilding = false;
  hasMetOldSite = false;
  namesHistory = history !== undefined;
  state.link.open = true;
  for (const subscription of subscriptions.values()) {
    subscription.stale = "Catching up";
    start(subscription);
  }
  changed("link", "shards");
}

function onHeartbeat(heartbeat) {
  const { time, shards } = heartbeat;
  const beats = shards?.length > 0 ? shards : [heartbeat];
  failures = 0;
  beatsWithoutCluster = beats.some(({ live }) => live) || isRecorded() ? 0 : beatsWithoutCluster + 1;
  for (const { shard, seq = 0, live } of beats) {
    if (shard !== undefined) setAway(shard, !live);
    for (const { parts } of subscriptions.values()) {
      const part = parts.get(shard);
      if (part?.current) part.completeTo = Math.max(part.completeTo, seq);
    }
  }
  // A recorded day has the time of its player, which also moves between events.
  if (!isRecorded()) set({ time });
  if (beatsWithoutCluster > GIVE_UP_TICKS && gateways.size > 1) {
    beatsWithoutCluster = 1;
    tryNextGateway();
  }
}

/** One shard has no data for a channel. Those of the others come. */
function onShardError(error) {
  const part = subscriptions.get(keyOf(error))?.parts.get(error.shard);
  if (part) part.isRefused = true;
  post({ key: `shard ${error.shard} ${error.code}`, text: error.message, tone: "sell" });
}

function onAnswer(answer) {
  const { type, id, code, message, shard } = answer;
  const subscription = id && [...subscriptions.values()].find((candidate) => candidate.id === id);
  if (code === "DELISTED" || code === "RENAMED") {
    // The tickers show what became of the instrument.
    const ended = subscriptions.get(keyOf(answer));
    if (ended) distrust(ended, message);
  } else if (!subscription) {
    if (type === "error" && !id) return shard === undefined ? problem(message) : onShardError(answer);
  } else if (code === "TOO_LARGE" && subscription.onTooLarge) {
    subscription.stale = undefined;
    subscription.onTooLarge();
  } else if (type === "error") {
    subscription.stale = `The gateway rejected the ${subscription.topic.channel}: ${message}`;
  } else {
    subscription.confirmed = true;
  }
}

const HANDLERS = {
  hello: onHello,
  heartbeat: onHeartbeat,
  shard: onShard,
  notice: ({ code }) => {
    isRebuilding = code === "OTHER_HISTORY";
  },
  subscribed: onAnswer,
  error: onAnswer,
  snapshot: onData,
  update: onData,
  replay: (replay) => set({ replay, time: replay.time }),
};

function whyStale() {
  if (isRebuilding) return "The exchange's history has diverged, and the gateway is reloading it";
  if (hasMetOldSite && !state.link.open) return "The exchange has moved to another site, and this is the old one";
  if (!state.link.open) return failures > 0 ? "No gateway is responding. Trying again" : "Connecting";
  if (silentTicks > STALE_TICKS) return "The gateway is not responding";
  if (beatsWithoutCluster > 0) return "The gateway has lost its connection to the exchange";
  return [...subscriptions.values()].find((subscription) => subscription.stale)?.stale ?? "";
}

function assess() {
  for (const subscription of subscriptions.values()) {
    if (state.link.open && hasCaughtUp(subscription)) subscription.stale = undefined;
  }
  const stale = whyStale();
  if (stale !== state.link.stale) set({ link: { ...state.link, stale } });
}

// A browser reports an error for a socket that is closed during its handshake, so that gets a second to finish.
function discard(old) {
  const close = () => old.close();
  Object.assign(old, { onmessage: null, onclose: null, onopen: close });
  if (old.readyState === WebSocket.CONNECTING) setTimeout(close, 1000);
  else close();
}

function disconnect() {
  if (socket) discard(socket);
  socket = undefined;
  state.link.open = false;
  assess();
  return ++attempt;
}

function tryNextGateway() {
  const round = Math.floor(failures++ / gateways.size);
  const mine = disconnect();
  const all = [...gateways];
  const next = all[(all.indexOf(state.link.gateway) + 1) % all.length];
  // The random part spreads the pages that lost the same gateway.
  setTimeout(() => mine === attempt && connect(next), Math.min(round * 250, 2000) + Math.random() * 100);
}

/** Reconnects, also after a change of user: a socket belongs to the user who opened it. */
export async function connect(gateway = state.link.gateway) {
  const mine = disconnect();
  set({ link: { ...state.link, gateway } });
  const session = await request("GET", "/session", undefined, { timeoutMs: GIVE_UP_TICKS * 1000 }).catch((error) => {
    hasMetOldSite ||= error.code === "OUTDATED_SITE";
  });
  if (mine !== attempt) return;
  if (!session) return tryNextGateway();
  // The content security policy allows only the peers of the gateway that served the page.
  if (!state.session.mode) for (const peer of session.peers) gateways.add(new URL(peer).origin);
  set({ session });
  silentTicks = 0;
  socket = new WebSocket(`${gateway.replace(/^http/, "ws")}/api/v1/ws`);
  socket.onclose = tryNextGateway;
  socket.onmessage = ({ data }) => {
    const message = JSON.parse(data);
    silentTicks = 0;
    HANDLERS[message.type]?.(message);
    assess();
  };
}

// Peers that start later are beyond the policy, so the page can only offer links to them.
setInterval(async () => {
  const session = state.link.open && (await request("GET", "/session").catch(() => undefined));
  if (!session) return;
  set({ laterPeers: session.peers.filter((peer) => !gateways.has(peer)) });
  // An upgrade of the rules brings other commands and fields, and an operator may have changed the user.
  const rightsOf = ({ user }) => JSON.stringify([user?.operator, user?.accounts.map(({ accountID }) => accountID)]);
  const isChanged = session.user && state.session.user && rightsOf(session) !== rightsOf(state.session);
  if (session.rulesVersion > state.session.rulesVersion || isChanged) connect();
}, 10_000);

setInterval(() => {
  if (!socket) return;
  if (++silentTicks > GIVE_UP_TICKS) tryNextGateway();
  for (const subscription of subscriptions.values()) {
    if (!subscription.id) start(subscription);
  }
  assess();
}, 1000);
