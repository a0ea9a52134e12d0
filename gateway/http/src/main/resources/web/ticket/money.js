// Closing a position, and moving money between own accounts.

import { abs, compare, decimalsOf } from "../base/decimal.js";
import { element, offer, setText } from "../base/dom.js";
import { accountChoices, accountName, availableOf, isMargined, ownAccounts, sizeText } from "../base/money.js";
import { describe } from "../base/order.js";
import { state } from "../base/state.js";
import { money, signed } from "../base/words.js";
import { positionKey } from "../link/account.js";
import { post, problem } from "../link/messages.js";
import { command, place } from "../link/requests.js";
import { ask } from "../view/ask.js";
import { check } from "./checks.js";

import { amountFault, createInput } from "./input.js";

/** The exchange cuts the order to the position, so the least quantity also closes a smaller one. */
function closingOrder({ qty, accountID }, { minQty, maxQty }) {
  const [, within] = [minQty, abs(qty), maxQty].sort(compare);
  const side = qty.startsWith("-") ? "BUY" : "SELL";
  return { account: accountID, side, type: "MARKET", timeInForce: "IOC", qty: within, reduceOnly: true };
}

export async function askClose(position) {
  const asset = state.assets.get(position.assetID);
  const subject = `Close ${sizeText(position)} ${asset.ticker}`;
  const order = closingOrder(position, asset);
  const findings = check(order, asset);
  const fault = findings.find(({ level }) => level === "error");
  if (fault) return problem(`Not sent: ${fault.text}`, subject);
  const isPart = compare(order.qty, abs(position.qty)) < 0;
  const body = [
    `${describe(order, asset.ticker)}, reduce-only, in account ${accountName(position.accountID)}.`,
    isPart && "That is the maximum for one order. The rest of the position stays.",
    `Unrealized profit at the mark price of ${position.mark}: ${signed(position.unrealizedProfit)} ${position.currency}.`,
  ]
    .filter(Boolean)
    .map((text) => element("p", {}, text));
  body.push(
    ...findings.map(({ level, text }) => element("p", { className: level === "note" ? "muted" : "warn" }, text)),
  );
  if (!(await ask({ title: `${subject}?`, body, yes: "Close position" }))) return;
  if (state.link.stale) return problem("Not sent: the prices are not live.", subject);
  if (!isMargined(state.positions.get(positionKey(position)) ?? {}))
    return problem("Not sent: the position has ended.", subject);
  place(asset, order);
}

export async function askTransfer({ accountID, currency, balance, shard }) {
  const to = createInput("transfer", { kind: "choice", name: "to", label: "To account" });
  offer(to.control, accountChoices(ownAccounts().filter((account) => account.accountID !== accountID)));
  const amount = createInput("transfer", { kind: "amount", name: "amount", label: "Amount" });
  const available = element("p", { className: "muted" });
  const faultOf = () => {
    const [text, most] = [amount.control.value.trim(), availableOf(accountID, currency, shard)];
    setText(available, `${money(most, currency)} is available in account ${accountName(accountID)}.`);
    const fault = amountFault(amount.label, text, { currency, decimals: decimalsOf(balance) });
    return fault ?? (compare(text, most) > 0 ? `Only ${money(most, currency)} is available.` : undefined);
  };
  faultOf();
  if (!(await ask({ title: `Transfer ${currency}`, body: [available, to.row, amount.row], yes: "Transfer", faultOf })))
    return;
  const body = {
    shard,
    currency,
    accountID,
    toAccountID: Number(to.control.value),
    amount: amount.control.value.trim(),
  };
  const subject = `Transfer ${money(body.amount, currency)} from ${accountName(accountID)} to ${accountName(body.toAccountID)}`;
  if (await command("/admin/transfer", body, subject)) post({ subject, text: "Done" });
}
