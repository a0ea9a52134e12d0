// The fields of the ticket, when each applies, and the order that they make.

import { accountChoices, isDerivative } from "../base/money.js";
import { mayReduceOnly } from "../base/order.js";
import { hasControls, hasSafeguards, state } from "../base/state.js";
import { TAGGED_TERMS } from "../base/tagged-terms.js";
import { readTime, words } from "../base/words.js";

export const TYPES = {
  LIMIT: "Trades at your price or better. The rest waits in the book.",
  MARKET: "Trades immediately, at no worse a price than the button shows. The rest is cancelled.",
  MARKET_TO_LIMIT: "Takes the best opposite price as its limit, as the button shows it.",
  STOP: "Becomes a market order when a trade reaches the stop price.",
  STOP_LIMIT: "Becomes a limit order when a trade reaches the stop price.",
  TRAILING_STOP: "A stop that follows the best trade price at a distance.",
  PEGGED: "Follows the best bid, the best ask or the midpoint.",
  DARK: "Waits outside the book, and becomes a limit order when a trade reaches the trigger.",
  ALERT: "Sends you a message when a trade reaches the trigger. It trades nothing.",
};

const named = (...codes) => codes.map((code) => [code, words(code)]);
const is =
  (...types) =>
  (values) =>
    types.includes(values.type);
const isOrder = (values) => values.type !== "ALERT";
const isPlain = (values) => !is("DARK", "ALERT")(values);
const isImmediate = (values) => ["IOC", "FOK"].includes(values.timeInForce);
const canRest = (values) => is("LIMIT", "STOP_LIMIT", "MARKET_TO_LIMIT", "PEGGED")(values) && !isImmediate(values);
const linked = (link) => (values) => values.link === link;
const otherIs =
  (...types) =>
  (values) =>
    types.includes(values.otherType);

function timesInForce(values) {
  const lasting = [
    ["DAY", "Day"],
    ["GTC", "Until cancelled"],
    ["GTD", "Until a time"],
  ];
  const immediate = [
    ["IOC", "Immediate or cancel"],
    ["FOK", "Fill or kill"],
  ];
  return [
    ...lasting,
    ...(is("PEGGED")(values) ? [] : immediate),
    ...(is("LIMIT", "MARKET")(values) ? named("AT_THE_OPENING", "AT_THE_CLOSE") : []),
  ];
}

function links(values) {
  const canPair = !is("MARKET", "MARKET_TO_LIMIT")(values) && !isImmediate(values);
  const pair = ["OCO", hasControls() ? "One reduces other" : "One cancels other"];
  return [["", "None"], ...(canPair ? [pair] : []), ["BRACKET", "Bracket"]];
}

const lossTrails = (values) => values.lossType === "TRAILING_STOP";

const price = (name, label, when, optional) => ({ kind: "price", name, label, when, optional });
const quantity = (name, label, when, optional) => ({ kind: "quantity", name, label, when, optional });
const integer = (name, label, when, optional) => ({ kind: "integer", name, label, when, optional });
const choice = (name, label, when, options) => ({ kind: "choice", name, label, when, options });
const flag = (name, label, when) => ({ kind: "flag", name, label, when, optional: true });
const always = () => true;

export const TRIGGERS = [
  ["", "Last price"],
  ["MARK", "Mark price"],
];
const trigger = (name, when) =>
  choice(
    name,
    "Trigger on",
    (values) => when(values) && isDerivative(state.asset) && hasSafeguards(),
    () => TRIGGERS,
  );

const sizeUnits = () => [
  ["", "Quantity"],
  ["VALUE", state.asset.clearing.currency],
  ["PERCENT", "% of funds"],
  ...(isDerivative(state.asset) ? [["LEVERAGE", "Leverage"]] : []),
];
function tagged({ name, noun, kind, codes }) {
  const label = noun.charAt(0).toUpperCase() + noun.slice(1);
  if (kind === "choice") return choice(name, label, isOrder, () => [["", "Not set"], ...named(...codes)]);
  return { kind, name, label, when: isOrder, optional: true };
}

// `when` and `options` see the values of the fields above them.
export const MAIN_FIELDS = [
  choice(
    "account",
    "Account",
    (_, accounts) => accounts.length > 1,
    (_, accounts) => accountChoices(accounts),
  ),
  choice("type", "Type", always, () => named(...Object.keys(TYPES))),
  choice(
    "sizeIn",
    "Size in",
    (values, accounts) => isOrder(values) && Boolean(state.asset?.clearing) && accounts.length > 0,
    sizeUnits,
  ),
  quantity("qty", "Quantity", (values) => isOrder(values) && !values.sizeIn),
  { kind: "amount", name: "size", label: "Size", when: (values) => Boolean(values.sizeIn) },
  price("stopPrice", "Stop price", is("STOP", "STOP_LIMIT")),
  trigger("onMark", is("STOP", "STOP_LIMIT")),
  price("limit", "Price", is("LIMIT", "STOP_LIMIT")),
  price("triggerPrice", "Trigger price", is("DARK", "ALERT")),
  choice("direction", "Direction", is("DARK", "ALERT"), () => [
    ["", "From the last price"],
    ...named("AT_OR_ABOVE", "AT_OR_BELOW"),
  ]),
  { kind: "text", name: "note", label: "Note", when: is("ALERT"), optional: true },
  integer("priceOffset", "Offset, ticks", is("DARK"), true),
  integer("trailOffset", "Distance", is("TRAILING_STOP")),
  choice("trailUnit", "Distance in", is("TRAILING_STOP"), () => named("TICKS", "BASIS_POINTS")),
  choice("pegType", "Follows", is("PEGGED"), () => named("MID", "BID", "ASK")),
  integer("pegOffset", "Offset, ticks", is("PEGGED"), true),
  choice("timeInForce", "Time in force", isOrder, timesInForce),
  { kind: "time", name: "expireTime", label: "Until, UTC", when: (values) => values.timeInForce === "GTD" },
  // It stays in view for orders that cannot have it. Hidden, it would let an order pass for reduce-only that is not.
  flag("reduceOnly", "Reduce-only", (values) => isOrder(values) && isDerivative(state.asset)),
];

export const MORE_FIELDS = [
  price("worstPrice", "Worst price", (values) => is("MARKET")(values) && !values.timeInForce.startsWith("AT_"), true),
  price("firstStop", "First stop", is("TRAILING_STOP"), true),
  price("pegLimit", "Price limit", is("PEGGED"), true),
  quantity("displayQty", "Iceberg slice", canRest, true),
  quantity("minQty", "Minimum fill", (values) => isPlain(values) && values.timeInForce === "IOC", true),
  flag("postOnly", "Post-only", (values) => is("LIMIT")(values) && canRest(values)),
  flag("short", "Short sale", (values) => isPlain(values) && values.side === "SELL"),
  choice("link", "Linked orders", isPlain, links),
  choice("otherSide", "Other side", linked("OCO"), () => [["", "The same"], ...named("BUY", "SELL")]),
  choice("otherType", "Other type", linked("OCO"), () => named("STOP", "STOP_LIMIT", "LIMIT")),
  quantity("otherQty", "Other quantity", linked("OCO"), true),
  price("otherStop", "Other stop", otherIs("STOP", "STOP_LIMIT")),
  trigger("otherOnMark", otherIs("STOP", "STOP_LIMIT")),
  price("otherLimit", "Other price", otherIs("LIMIT", "STOP_LIMIT")),
  price("profit", "Take-profit", linked("BRACKET"), true),
  choice(
    "lossType",
    "Stop",
    (values) => linked("BRACKET")(values) && hasControls(),
    () => [
      ["", "At a price"],
      ["TRAILING_STOP", "Trailing"],
    ],
  ),
  integer("lossDistance", "Distance, ticks", lossTrails),
  price("loss", "Stop-loss", linked("BRACKET"), true),
  trigger("lossOnMark", (values) => Boolean(values.loss) && !lossTrails(values)),
  price("lossLimit", "Loss limit", (values) => Boolean(values.loss) && !lossTrails(values), true),
  choice("selfTradePrevention", "Self-trade", isPlain, () => [
    ["", "Your default"],
    ["NONE", "Allow"],
    ...named("CANCEL_AGGRESSOR", "CANCEL_RESTING", "CANCEL_BOTH", "DECREMENT"),
  ]),
  integer("selfTradeGroup", "Self-trade group", isPlain, true),
  ...TAGGED_TERMS.filter(({ name }) => name !== "contingencyType").map(tagged),
];

/** A leg that outlived its position would open the opposite one. */
const closing = (leg) => (isDerivative(state.asset) && mayReduceOnly(leg) ? { ...leg, reduceOnly: true } : leg);

/** The body of the request, from the values of the fields that apply. */
export function toOrder(values) {
  const { link, otherSide, otherType, otherQty, otherStop, otherLimit, otherOnMark, ...unpaired } = values;
  const { profit, loss, lossLimit, lossType, lossDistance, lossOnMark, ...single } = unpaired;
  const { side, short, firstStop, pegLimit, ...order } = single;
  if (isOrder(values)) order.side = short ? "SELL_SHORT" : side;
  order.account &&= Number(order.account);
  order.onMark &&= true;
  order.stopPrice ??= firstStop;
  order.limit ??= pegLimit;
  for (const { kind, name } of [...MAIN_FIELDS, ...MORE_FIELDS]) {
    if (kind === "time") order[name] &&= readTime(order[name]);
  }
  if (link && hasControls()) order.contingencyType = "ONE_REDUCES_OTHER";
  if (link === "OCO") {
    order.oco = {
      side: otherSide ?? order.side,
      type: otherType,
      qty: otherQty ?? order.qty,
      stopPrice: otherStop,
      onMark: otherOnMark && true,
      limit: otherLimit,
      timeInForce: order.timeInForce.startsWith("AT_") ? "DAY" : order.timeInForce,
      expireTime: order.expireTime,
      reduceOnly: order.reduceOnly,
    };
  } else if (link === "BRACKET") {
    // The position stays after the entry's time in force, so its protection does too.
    const leg = { side: side === "BUY" ? "SELL" : "BUY", qty: order.qty, timeInForce: "GTC" };
    const type = lossType ?? (lossLimit ? "STOP_LIMIT" : "STOP");
    order.takeProfit = profit && closing({ ...leg, type: "LIMIT", limit: profit });
    order.stopLoss =
      (loss || lossType) &&
      closing({
        ...leg,
        type,
        stopPrice: loss,
        onMark: lossOnMark && true,
        limit: lossLimit,
        trailOffset: lossDistance,
      });
  }
  return order;
}
