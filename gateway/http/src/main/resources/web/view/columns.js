// What the tables of orders, trades, positions, limits and messages show.

import { add, multiply, round, sign, subtract } from "../base/decimal.js";
import { describe, isAlert, sideOf, terms } from "../base/order.js";
import { commandNamed, may, mayCancel, state } from "../base/state.js";
import { clock, dateAndClock, grouped, partOf, signed, toneOfNumber, toneOfSide, words } from "../base/words.js";
import { fillKey, positionKey } from "../link/account.js";
import { cancel } from "../link/requests.js";
import { askReduce, askReplace } from "../ticket/amend.js";
import { askCommand } from "./command-form.js";
import { explain } from "./why.js";

const number = (title, text, width = 130) => ({ title, text, width, style: "number" });
const profit = (title, amountOf) => ({
  ...number(title, (row) => signed(amountOf(row))),
  tone: (row) => toneOfNumber(amountOf(row)),
});
const quantity = (title, field) => number(title, (order) => (isAlert(order) ? "" : grouped(order[field])), 76);

const when = ({ time }) => (state.time && !state.time.startsWith(time.slice(0, 10)) ? dateAndClock(time) : clock(time));

const TIME = { title: "Time", width: 90, style: "muted", text: when };
const ORDER = { title: "Order", width: 76, style: "muted", text: (row) => (row.order ?? row).orderID };
const SYMBOL = { title: "Symbol", width: 84, text: (row) => row.ticker };
const SIDE = { title: "Side", width: 44, text: (row) => words(sideOf(row)), tone: (row) => toneOfSide(row.side) };
const ACCOUNT = {
  title: "Account",
  text: (row) =>
    state.session.user?.accounts.find(({ accountID }) => accountID === row.accountID)?.name || row.accountID,
};

const WHY = {
  title: "Why",
  key: "w",
  run: (row) => explain(row.order ?? row, row.text),
  applies: (row) => Boolean(row.order ?? row.orderID),
  subject: (row) => row.subject ?? `order ${row.orderID ?? "unknown"}`,
};

function action(title, key, run, fits = () => may("trade")) {
  return { title, key, run, subject: describe, applies: (order) => !order.ended && fits(order) };
}

/** The profit of the open quantity at the last price. */
function unrealized({ assetID, qty, averagePrice }) {
  const asset = state.assets.get(assetID);
  if (!asset?.last) return undefined;
  const amount = sign(qty) === 0 ? "0" : multiply(subtract(asset.last, averagePrice), qty);
  return round(amount, asset.priceDecimals + asset.qtyDecimals);
}

const ownerOf = (row) => [row.participant, partOf(row)].filter(Boolean).join(", ");

/** Open quantity and open value count each side on its own. */
function usedText({ used, usedBySells }) {
  if (!used) return "";
  return usedBySells ? `buys ${grouped(used)}, sells ${grouped(usedBySells)}` : grouped(used);
}

function usedShare({ limit, value, used = 0, usedBySells = 0 }) {
  const most = Math.max(Number(used), Number(usedBySells));
  return value && most > 0 && limit !== "SHORT_SALES" ? most / Number(value) : 0;
}

/** Opens the form of an operator command with the values of a row. */
function riskAction(title, key, name, fits) {
  const run = (row) =>
    askCommand(commandNamed(name), { ...row, assetID: row.ticker, session: row.sessionID?.toString() });
  return { title, key, run, subject: ownerOf, applies: (row) => fits(row) && Boolean(commandNamed(name)) };
}

export const TABLES = [
  {
    name: "orders",
    title: "Open orders",
    empty: "No open orders. Click a price in the ladder and send the ticket.",
    keyOf: (order) => order.orderID,
    columns: [
      ORDER,
      SYMBOL,
      SIDE,
      { title: "Type", width: 96, text: (order) => words(order.type) },
      number("Price", (order) => order.limit, 84),
      number("Trigger", (order) => order.triggerPrice ?? order.stopPrice, 84),
      quantity("Open", "openQty"),
      quantity("Filled", "filledQty"),
      { title: "State", width: 80, text: (order) => (order.ended ? "Ended" : words(order.standing)) },
      { title: "Terms", style: "prose muted", text: terms },
    ],
    actions: [
      action("Replace", "e", askReplace),
      action("Reduce", "r", askReduce, (order) => may("trade") && !isAlert(order)),
      action("Cancel", "Delete", cancel, mayCancel),
      WHY,
    ],
  },
  {
    name: "fills",
    title: "Trades",
    empty: "You have no trades yet.",
    keyOf: fillKey,
    columns: [
      TIME,
      ORDER,
      SYMBOL,
      SIDE,
      number("Quantity", (fill) => grouped(fill.qty)),
      number("Price", (fill) => fill.price),
      number("Value", (fill) => grouped(multiply(fill.qty, fill.price))),
      { title: "Liquidity", text: (fill) => (fill.busted ? "Busted" : words(fill.liquidity)) },
      ACCOUNT,
    ],
    actions: [WHY],
  },
  {
    name: "positions",
    title: "Positions",
    empty: "You have no positions yet.",
    keyOf: positionKey,
    columns: [
      SYMBOL,
      ACCOUNT,
      profit("Position", (position) => position.qty),
      number("Average price", (position) => position.averagePrice),
      number("Last price", (position) => state.assets.get(position.assetID)?.last),
      profit("Unrealized", unrealized),
      profit("Realized", (position) => position.realizedProfit),
      profit("Profit", (position) => add(position.realizedProfit, unrealized(position) ?? "0")),
    ],
  },
  {
    name: "limits",
    title: "Limits",
    empty: "No limits are set, and nothing is blocked.",
    keyOf: (row) => [row.participant, row.accountID, row.sessionID, row.assetID, row.limit].join(),
    columns: [
      { title: "For", width: 170, text: ownerOf },
      { ...SYMBOL, text: (row) => row.ticker ?? "All" },
      {
        title: "Limit",
        width: 130,
        text: (row) => words(row.limit ?? row.status),
        tone: (row) => row.status && "sell",
      },
      number("Allowed", (row) => [words(row.permission), row.value && grouped(row.value)].filter(Boolean).join(", ")),
      {
        title: "Used",
        style: "number prose used",
        text: usedText,
        share: usedShare,
        tone: (row) => (usedShare(row) >= 1 ? "sell" : usedShare(row) >= 0.8 ? "warn" : ""),
      },
    ],
    actions: [
      riskAction("Change", "e", "LIMIT", (row) => Boolean(row.limit)),
      riskAction("Release", "r", "RELEASE", (row) => Boolean(row.status)),
    ],
  },
  {
    name: "messages",
    title: "Messages",
    empty: "No messages.",
    keyOf: (message) => message.key,
    columns: [
      TIME,
      ORDER,
      { title: "About", width: 290, style: "prose", text: (message) => message.subject },
      { title: "What happened", style: "prose", text: (message) => message.text, tone: (message) => message.tone },
    ],
    actions: [WHY],
  },
];
