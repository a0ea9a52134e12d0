// What the tables of open and ended orders, trades, positions, balances, the statement, limits and messages show.

import { add, multiply, percentFrom, round, sign, subtract } from "../base/decimal.js";
import {
  accountName,
  asHeld,
  averageText,
  balanceKey,
  hasMoney,
  isMargined,
  ownAccounts,
  sizeText,
  tradeValue,
  unsettledLoss,
} from "../base/money.js";
import { describe, ending, endReason, isAlert, isOpen, limitText, sideOf, statusText, terms } from "../base/order.js";
import { isAway, shortId } from "../base/shards.js";
import { commandNamed, hasFairClearing, hasSafeguards, may, mayCancel, state } from "../base/state.js";
import {
  clock,
  dateAndClock,
  grouped,
  leverageText,
  money,
  partOf,
  percentText,
  signed,
  toneOfNumber,
  toneOfRatio,
  toneOfSide,
  words,
} from "../base/words.js";
import { fillKey, positionKey } from "../link/account.js";
import { orderHistory, statement } from "../link/paging.js";
import { askReduce, askReplace, cancelChecked } from "../ticket/amend.js";
import { askClose } from "../ticket/close.js";
import { askExits, exitText, STOP_LOSS, TAKE_PROFIT } from "../ticket/exits.js";
import { askTransfer } from "../ticket/money.js";
import { askCommand } from "./command-form.js";
import { explain } from "./why.js";

const number = (title, text, width = 130) => ({ title, text, width, style: "number" });
const profit = (title, amountOf) => ({
  ...number(title, (row) => signed(amountOf(row))),
  tone: (row) => toneOfNumber(amountOf(row)),
});
/** A gain or loss that only some rows have. */
const result = (title, hint, amountOf, unitOf = () => "") => ({
  ...profit(title, amountOf),
  text: (row) => amountOf(row) && signed(amountOf(row)) + unitOf(row),
  hint,
  optional: true,
});
const unlessZero = (text) => (text && sign(text) !== 0 ? text : undefined);
const amount = (title, field) => number(title, (row) => grouped(row[field]));
/** A figure that only a position in a derivative has. */
const margined = (title, text) => ({
  ...number(title, (position) => (isMargined(position) ? (text(position) ?? "none") : ""), 100),
  optional: true,
});
const quantity = (title, field) => number(title, (order) => (isAlert(order) ? "" : grouped(order[field])), 76);

const when = ({ time }) => (state.time && !state.time.startsWith(time.slice(0, 10)) ? dateAndClock(time) : clock(time));

const TIME = { title: "Time", width: 90, style: "muted", text: when };
const ORDER = { title: "Order", width: 76, style: "muted", text: (row) => shortId((row.order ?? row).orderID) };
const SYMBOL = { title: "Symbol", width: 84, text: (row) => row.ticker };
const SIDE = { title: "Side", width: 44, text: (row) => words(sideOf(row)), tone: (row) => toneOfSide(row.side) };
const TYPE = { title: "Type", width: 112, text: (order) => words(order.type) };
const PRICE = number("Price", limitText, 84);
const TRIGGER = number("Trigger", (order) => order.triggerPrice ?? order.stopPrice, 84);
const ACCOUNT = {
  title: "Account",
  text: (row) => accountName(row.accountID),
};
const CURRENCY = { title: "Currency", width: 84, text: (row) => row.currency };

export const SHARD = {
  title: "Shard",
  width: 100,
  optional: true,
  text: (row) => (isAway(row) ? `${row.shard}, unavailable` : row.shard?.toString()),
  tone: (row) => (isAway(row) ? "warn" : ""),
};

const WHY = {
  title: "Why",
  key: "w",
  run: (row) => explain(row.order ?? row, row.text ?? (isOpen(row) ? undefined : ending(row))),
  applies: (row) => Boolean(row.order ?? row.orderID ?? row.status),
  subject: (row) => row.subject ?? `order ${row.orderID ?? "unknown"}`,
};

function action(title, key, run, fits = () => may("trade")) {
  return { title, key, run, subject: describe, applies: (order) => !order.ended && !isAway(order) && fits(order) };
}

/** The profit of the open quantity: in a derivative at the mark, else at the last price. */
function unrealized({ assetID, qty, averagePrice, unrealizedProfit }) {
  if (unrealizedProfit) return unrealizedProfit;
  const asset = state.assets.get(assetID);
  if (!asset?.last || (!averagePrice && sign(qty) !== 0)) return undefined;
  const gain = sign(qty) === 0 ? "0" : multiply(subtract(asset.last, averagePrice), qty);
  return round(gain, asset.clearing?.currencyDecimals ?? asset.priceDecimals + asset.qtyDecimals);
}

/** Outside derivatives, which alone have a currency. */
function returnOnCost({ assetID, qty, averagePrice, currency }) {
  const last = state.assets.get(assetID)?.last;
  if (currency || !last || !averagePrice || sign(qty) === 0) return undefined;
  const change = percentFrom(averagePrice, last);
  return change && multiply(change, String(sign(qty)));
}

const grossProfit = (position) => position.realizedProfit && add(position.realizedProfit, unrealized(position) ?? "0");

const positionAction = (title, key, run, isOffered = () => true) => ({
  title,
  key,
  run,
  subject: (position) => `${sizeText(position)} ${position.ticker}`,
  applies: (position) => may("trade") && isMargined(position) && state.assets.has(position.assetID) && isOffered(),
});

export const MARGIN_RATIO = {
  ...number("Margin ratio", (row) => percentText(row.marginRatio), 100),
  tone: (row) => toneOfRatio(row.marginRatio),
};

/** The page does not know the multiplier of a delisted instrument. */
const fillValue = ({ assetID, feeCurrency, qty, price }) =>
  feeCurrency && !state.assets.has(assetID) ? undefined : tradeValue(state.assets.get(assetID), qty, price);

function causeOf({ kind, amount, otherAccountID, tradeID, orderID, reference, count, since }) {
  const other = otherAccountID && `${sign(amount) < 0 ? "to" : "from"} account ${accountName(otherAccountID)}`;
  const run = {
    FUNDING: hasFairClearing() ? undefined : "funding, including unsettled profit or loss",
    REFUND: "the part of a liquidation charge that was not needed",
    DEBT: "an earlier unpaid loss, to the insurance fund",
    CLOSE_OUT: "liquidation charge, to the insurance fund",
  }[kind];
  return [
    count && `sum of ${count} settlements since ${clock(since)}`,
    run,
    other,
    tradeID && `trade ${tradeID}`,
    orderID && `order ${orderID}`,
    reference && `reference ${reference}`,
  ]
    .filter(Boolean)
    .join(", ");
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
      SHARD,
      SIDE,
      TYPE,
      PRICE,
      TRIGGER,
      quantity("Open", "openQty"),
      quantity("Filled", "filledQty"),
      { title: "State", width: 88, text: (order) => (order.ended ? "Ended" : words(order.standing)) },
      { title: "Attributes", style: "prose muted", text: terms },
    ],
    actions: [
      action("Replace", "e", askReplace),
      action("Reduce", "r", askReduce, (order) => may("trade") && !isAlert(order)),
      action("Cancel", "Delete", cancelChecked, mayCancel),
      WHY,
    ],
  },
  {
    name: "history",
    title: "Order history",
    empty: "None of your orders has ended yet.",
    list: orderHistory,
    keyOf: (order) => `${order.shard} ${order.seq} ${order.orderID}`,
    columns: [
      TIME,
      ORDER,
      SYMBOL,
      SIDE,
      TYPE,
      PRICE,
      { ...TRIGGER, optional: true },
      quantity("Quantity", "qty"),
      quantity("Filled", "filledQty"),
      number("Average", (order) => order.averagePrice, 84),
      {
        title: "End",
        width: 80,
        text: statusText,
        tone: ({ status }) => ({ FILLED: "buy", REJECTED: "sell" })[status],
      },
      {
        title: "Reason and attributes",
        style: "prose muted",
        text: (order) => [endReason(order), terms(order)].filter(Boolean).join("; "),
      },
    ],
    actions: [WHY],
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
      number("Value", (fill) => grouped(fillValue(fill))),
      { ...number("Fee", (fill) => (fill.feeCurrency ? money(fill.fee, fill.feeCurrency) : "")), optional: true },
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
    rowOf: asHeld,
    columns: [
      SYMBOL,
      SHARD,
      ACCOUNT,
      {
        ...profit("Position", (position) => position.qty),
        text: (position) => position.holding ?? signed(position.qty),
      },
      number("Average", averageText),
      number("Mark or last", (position) => position.mark ?? state.assets.get(position.assetID)?.last),
      profit("Unrealized", unrealized),
      result("Return on cost", "The unrealized profit in percent of the cost", returnOnCost, () => "%"),
      result(
        "Return on initial margin",
        "The unrealized profit in percent of the initial margin at the average price, and not of your equity",
        (position) => position.returnPercent,
        () => "%",
      ),
      profit("Realized", (position) => position.realizedProfit),
      {
        ...result("Profit", "Realized and unrealized, before fees", grossProfit),
        text: (position) => (position.netProfit ? "" : signed(grossProfit(position))),
      },
      result(
        "Fees",
        "Trading fees and liquidation costs; negative if you paid",
        ({ fees }) => fees && subtract("0", fees),
      ),
      result("Funding", "Negative if you paid", (position) => position.funding),
      result("Loss sharing", "Losses that you have not paid, less haircuts", (position) =>
        unlessZero(position.lossSharing),
      ),
      result(
        "Net profit",
        "What this instrument has added to the account's equity, after fees and funding",
        (position) => position.netProfit,
        ({ costsSince }) => (costsSince ? ` (costs since ${dateAndClock(costsSince)})` : ""),
      ),
      margined("Margin", (position) => grouped(position.initialMargin)),
      margined("Maintenance", (position) => grouped(position.maintenanceMargin)),
      {
        ...margined("Liquidation", (position) => position.liquidationPrice),
        tone: (position) => position.liquidationPrice && "warn",
      },
      margined("Take-profit", (position) => exitText(position, TAKE_PROFIT)),
      margined("Stop-loss", (position) => exitText(position, STOP_LOSS)),
    ],
    optionalActions: true,
    actions: [positionAction("TP/SL", "e", askExits, hasSafeguards), positionAction("Close", "Delete", askClose)],
  },
  {
    name: "balances",
    title: "Balances",
    empty: "You have no money here. An operator can deposit some.",
    isOffered: hasMoney,
    keyOf: balanceKey,
    columns: [
      { ...ACCOUNT, width: 130 },
      CURRENCY,
      SHARD,
      amount("Balance", "balance"),
      amount("On hold", "hold"),
      number("Margin", (row) => grouped(subtract(row.margin, unsettledLoss(row)))),
      {
        ...number("Unsettled loss", (row) => unlessZero(unsettledLoss(row)) && grouped(unsettledLoss(row))),
        hint: "Lost since the last settlement. It is not available, and the next settlement takes it from the balance",
        tone: () => "sell",
        optional: true,
      },
      { ...amount("Available", "available"), tone: (row) => (sign(row.available) < 0 ? "sell" : "") },
      amount("Equity", "equity"),
      { ...number("Debt", (row) => unlessZero(row.debt) && grouped(row.debt)), tone: () => "sell", optional: true },
      { ...number("Leverage", (row) => leverageText(row.leverage), 100), optional: true },
      { ...MARGIN_RATIO, optional: true },
    ],
    optionalActions: true,
    actions: [
      {
        title: "Transfer",
        key: "e",
        run: askTransfer,
        subject: (row) => `${row.currency} of account ${accountName(row.accountID)}`,
        applies: (row) => ownAccounts().length > 1 && Boolean(commandNamed("TRANSFER")) && sign(row.available) > 0,
      },
    ],
  },
  {
    name: "statement",
    title: "Statement",
    empty: "No entries.",
    list: statement,
    isOffered: hasMoney,
    keyOf: (entry) => `${entry.shard} ${entry.seq} ${entry.accountID}`,
    columns: [
      TIME,
      { ...ACCOUNT, width: 90 },
      { title: "Kind", width: 96, text: (entry) => words(entry.kind) },
      SYMBOL,
      profit("Amount", (entry) => entry.amount),
      { ...number("Cash after", (entry) => (statement.hasEveryChange() ? grouped(entry.cash) : "")), optional: true },
      CURRENCY,
      SHARD,
      { title: "For", style: "prose muted", text: causeOf },
    ],
  },
  {
    name: "limits",
    title: "Limits",
    empty: "No limits are set, and nothing is blocked.",
    keyOf: (row) => [row.shard, row.participant, row.accountID, row.sessionID, row.assetID, row.limit].join(),
    columns: [
      { title: "For", width: 170, text: ownerOf },
      { ...SYMBOL, text: (row) => row.ticker ?? "All" },
      SHARD,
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
    empty: "No recent messages. The order history has older orders.",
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
