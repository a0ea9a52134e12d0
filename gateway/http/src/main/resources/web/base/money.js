// What the views need to know about money and positions. The exchange computes balances and margins.

import { abs, add, compare, decimalsOf, divide, multiply, round, sign, subtract } from "./decimal.js";
import { hasFairClearing, state } from "./state.js";
import { grouped, money, signed } from "./words.js";

export const isDerivative = (asset) => ["FUTURE", "PERPETUAL"].includes(asset?.clearing?.kind);

/** Where nothing is cleared, the page says nothing about money. */
export const hasMoney = () => state.balances.size > 0 || [...state.assets.values()].some((asset) => asset.clearing);

export const balanceKey = ({ accountID, currency, shard }) => `${accountID} ${currency} ${shard}`;

export const availableOf = (accountID, currency, shard) =>
  state.balances.get(balanceKey({ accountID, currency, shard }))?.available ?? "0";

export const ownAccounts = () => state.session.user?.accounts ?? [];

/** The id of the account that an order names, or else of the user's first. */
export const accountOf = ({ account }) => (account ? Number(account) : ownAccounts()[0]?.accountID);

export const accountChoices = (accounts) =>
  accounts.map(({ accountID, name }) => [String(accountID), name || "(no name)"]);

export const accountName = (id) => ownAccounts().find(({ accountID }) => accountID === id)?.name || id;

/** In a cleared instrument it is a whole number of the currency's smallest unit, so nothing is rounded away. */
export function tradeValue(asset, qty, price) {
  const product = multiply(qty, price);
  const { multiplier = "1", currencyDecimals } = asset?.clearing ?? {};
  return asset?.clearing ? round(multiply(product, multiplier), currencyDecimals) : product;
}

/** 500 parts per million become "0.05%". */
export const percentOfPpm = (ppm) => `${divide(String(ppm), "10000", 4).replace(/\.?0+$/, "")}%`;

/** Only a position in a derivative has a mark. */
export const isMargined = (position) => Boolean(position.mark) && sign(position.qty) !== 0;

export const marginedIn = (asset) =>
  [...state.positions.values()].filter((position) => position.assetID === asset?.assetID && isMargined(position));

/** The losses of an account's positions in a currency since their last settlement. The exchange counts them as margin. */
export const unsettledLoss = (balance) =>
  [...state.positions.values()]
    .filter((position) => balanceKey(position) === balanceKey(balance) && sign(position.unsettled) < 0)
    .reduce((sum, { unsettled }) => subtract(sum, unsettled), "0");

/** The average price, with at most two more decimals than a price has. */
export function averageText({ assetID, averagePrice }) {
  const decimals = state.assets.get(assetID)?.priceDecimals + 2;
  return averagePrice && decimalsOf(averagePrice) > decimals ? round(averagePrice, decimals) : averagePrice;
}

export const closingSide = ({ qty }) => (sign(qty) < 0 ? "BUY" : "SELL");

/** The profit of closing some of a position at a price, before fees. */
export function profitText(position, qty, price) {
  const gain = multiply(subtract(price, position.averagePrice), String(sign(position.qty)));
  return `${signed(tradeValue(state.assets.get(position.assetID), qty, gain))} ${position.currency}`;
}

/** The coin that a position in cleared spot is a balance of. */
export const coinOf = ({ assetID }) => state.assets.get(assetID)?.clearing?.baseCurrency;

/** In cleared spot, an account has what it holds. Coins that were not bought here have no known cost, and so no profit. */
export function asHeld(position) {
  const coin = coinOf(position);
  if (!coin) return position;
  const balance = state.balances.get(balanceKey({ ...position, currency: coin }))?.balance ?? "0";
  const holding = money(balance.replace(/\.0+$|(\.\d*[1-9])0+$/, "$1"), coin);
  const { averagePrice, realizedProfit, ...unpriced } = position;
  return { ...(compare(balance, position.qty) === 0 ? position : unpriced), qty: balance, holding };
}

/** "long 2.5" */
export const sizeText = ({ qty }) => `${sign(qty) > 0 ? "long" : "short"} ${grouped(abs(qty))}`;

const isPartial = ({ remainingQty }) => sign(remainingQty) !== 0;

/** "Your long 10" or "7 of your long 10" */
const closedText = (event) =>
  `${isPartial(event) ? `${grouped(abs(event.qty))} of your` : "Your"} ${sizeText({ qty: add(event.qty, event.remainingQty) })}`;

function restText(event) {
  const cancelled = `Any orders of the account in ${event.ticker} were cancelled`;
  if (!isPartial(event)) return `${cancelled}, including stops`;
  const kept = event.event === "CLOSE_OUT" ? "reduce-only stops" : "reduce-only orders that your cash covers";
  return `That left you ${sizeText({ qty: event.remainingQty })}. ${cancelled}, ${hasFairClearing() ? `except ${kept}` : "including stops"}`;
}

const MARGIN_EVENTS = {
  CLOSE_OUT: (event, amount) => [
    isPartial(event) ? "Position partly liquidated" : "Position liquidated",
    `${closedText(event)} was closed at the mark price of ${event.price}. ` +
      `The collateral of ${amount("backing")} was below the maintenance margin of ${amount("maintenanceMargin")}. ` +
      (sign(event.charge) > 0 ? `You paid ${amount("charge")} to the insurance fund. ` : "") +
      (sign(event.refund ?? "0") > 0 ? `Of that, ${amount("refund")} was refunded. ` : "") +
      restText(event),
  ],
  DELEVERAGING: (event) => [
    isPartial(event) ? "Position partly deleveraged" : "Position deleveraged",
    `${closedText(event)} was closed at ${event.price} without a fee, against liquidated positions that the book could not absorb. ` +
      `The mark price was ${event.mark}. ${restText(event)}`,
  ],
  EXPIRY: (event) => [
    "Position expired",
    `${closedText(event)} was closed at the final price of ${event.price}, without a fee`,
  ],
  MARGIN_CALL: ({ orders }, amount) => [
    "Orders cancelled for margin",
    `Your available balance fell to ${amount("available")}, so the exchange cancelled ${orders} of your orders`,
  ],
  HAIRCUT: (_, amount) => [
    "Haircut applied",
    `You were due ${amount("due")}, and received ${amount("paid")}. The losers and the insurance funds could not pay more`,
  ],
  LOSS_UNPAID: (_, amount) => [
    "Loss not paid in full",
    `You owed ${amount("due")}, and paid ${amount("paid")}. ` +
      (hasFairClearing()
        ? "The rest is a debt until it is repaid from your available balance, or the account has nothing left"
        : "No debt remains"),
  ],
};

/** The `subject` and the `text` of a liquidation, deleveraging, an expiry, a margin call, a haircut or an unpaid loss. */
export function marginText(event) {
  const [title, text] = MARGIN_EVENTS[event.event](event, (field) => money(event[field], event.currency));
  const account = ownAccounts().length > 1 ? `, account ${accountName(event.accountID)}` : "";
  return { subject: `${title}: ${event.ticker}${account}`, text };
}
