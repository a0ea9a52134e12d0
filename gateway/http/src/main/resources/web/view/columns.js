// What the tables of orders, trades, positions and messages show.

import { add, multiply, round, sign, subtract } from "../base/decimal.js";
import { describe, isAlert, sideOf, terms } from "../base/order.js";
import { may, mayCancel, state } from "../base/state.js";
import { clock, dateAndClock, grouped, signed, toneOfNumber, toneOfSide, words } from "../base/words.js";
import { fillKey, positionKey } from "../link/account.js";
import { cancel } from "../link/requests.js";
import { askReduce, askReplace } from "../ticket/amend.js";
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
      { title: "Liquidity", text: (fill) => words(fill.liquidity) },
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
