// All that the page knows. Whoever changes a part calls `changed` with its name.

export const state = {
  session: { user: null, peers: [], demoUsers: [], callPhases: [] },
  /** `stale` says why the data may be out of date. It is empty while the data is live. */
  link: { gateway: location.origin, open: false, stale: "Connecting", clusterId: undefined, history: undefined },
  /** Each shard as {shard, isAway, clusterID}, by its number. It is empty for an exchange of one cluster. */
  shards: new Map(),
  laterPeers: [],
  time: undefined,
  replay: undefined,
  assets: new Map(),
  asset: undefined,
  /** Levels as [price, quantity, orders], best first. Undefined until the snapshot is there. */
  book: undefined,
  trades: [],
  auction: {},
  /** Of the selected instrument: its collar and bands, and what the exchange does next by itself. */
  protection: undefined,
  nextPhase: undefined,
  /** Of the selected derivative: its mark price, index price, insurance fund and last funding. */
  marks: {},
  /** The `asset`, `book` and `protection` of an instrument that a dialog trades while another is selected. */
  watched: undefined,
  interval: "1m",
  candles: [],
  /** The averages that the chart draws, each as {kind, length}. */
  averages: [],
  orders: new Map(),
  fills: [],
  /** Where the gateway's fills begin, by shard, if it lacks earlier ones. */
  fillsKeptFrom: new Map(),
  positions: new Map(),
  balances: new Map(),
  /** The newest liquidations, margin calls, haircuts and unpaid losses, oldest first. */
  marginEvents: [],
  /** The newest alerts that have triggered, oldest first. */
  triggeredAlerts: [],
  /** One page, newest first. It is only loaded while it is shown. */
  statement: [],
  /** One page of ended orders, in the same way. */
  history: [],
  /** For an operator, one page of all accounts, the highest margin ratio first. */
  customers: [],
  /** The user's own blocks, kills and freezes. */
  blocks: [],
  /** The limits and blocks that the user may see. They are only loaded while they are shown. */
  limits: [],
  /** Why the limits are not known, if so. */
  limitsProblem: undefined,
  messages: [],
};

const followers = [];
const due = new Set();

/** Calls an action at once whenever one of the parts changes. */
export function follow(parts, action) {
  followers.push({ parts, action });
}

/** Draws a view first and after changes of the parts, at most once a frame. Returns a function that asks for it. */
export function draw(parts, view) {
  const schedule = () => {
    if (due.has(view)) return;
    due.add(view);
    requestAnimationFrame(() => {
      due.delete(view);
      view();
    });
  };
  follow(parts, schedule);
  schedule();
  return schedule;
}

export function changed(...parts) {
  for (const follower of followers) {
    if (follower.parts.some((part) => parts.includes(part))) follower.action();
  }
}

export function set(values) {
  Object.assign(state, values);
  changed(...Object.keys(values));
}

export const isRecorded = () => state.session.mode === "recorded";

export const may = (role) => !isRecorded() && Boolean(state.session.user?.roles.includes(role));

export const mayCancel = () => may("trade") || may("risk");

/** Whether the exchange's rules have limits, bands and the link "one reduces the other". */
export const hasControls = () => state.session.rulesVersion >= 3;

/** Whether they hold marks near the index, and let reduce-only orders rest. */
export const hasSafeguards = () => state.session.rulesVersion >= 4;

/** Whether instruments can be amended, renamed and delisted. */
export const hasChanges = () => state.session.rulesVersion >= 4;

/** Debts, anchored bands, and reduce-only orders below the minimum quantity. */
export const hasFairClearing = () => state.session.rulesVersion >= 5;

/** A stale price locks only the value of its positions. */
export const hasMeasuredLocks = () => state.session.rulesVersion >= 6;

/** The collar also stops market orders. */
export const hasMarketCollar = () => state.session.rulesVersion >= 7;

export const commandNamed = (name) =>
  isRecorded() ? undefined : state.session.user?.commands.find((command) => command.name === name);

export const isCall = (phase) => state.session.callPhases.includes(phase);

/** The `book` and the `protection` of an instrument, as far as the page follows them. */
export const marketOf = (asset) => [state, state.watched].find((market) => market?.asset === asset) ?? {};

export const ordersOf = (asset) => [...state.orders.values()].filter((order) => order.assetID === asset?.assetID);
