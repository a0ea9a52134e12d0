// Moving money between own accounts.

import { compare, decimalsOf } from "../base/decimal.js";
import { element, offer, setText } from "../base/dom.js";
import { accountChoices, accountName, availableOf, ownAccounts } from "../base/money.js";
import { money } from "../base/words.js";
import { post } from "../link/messages.js";
import { command, failureOf } from "../link/requests.js";
import { ask } from "../view/ask.js";

import { amountFault, createInput, textOf } from "./input.js";

export function askTransfer({ accountID, currency, balance, shard }) {
  const to = createInput("transfer", { kind: "choice", name: "to", label: "To account" });
  offer(to.control, accountChoices(ownAccounts().filter((account) => account.accountID !== accountID)));
  const amount = createInput("transfer", { kind: "amount", name: "amount", label: "Amount" });
  const available = element("p", { className: "muted" });
  const faultOf = () => {
    const [text, most] = [textOf(amount), availableOf(accountID, currency, shard)];
    setText(available, `${money(most, currency)} is available in account ${accountName(accountID)}.`);
    const fault = amountFault(amount.label, text, { currency, decimals: decimalsOf(balance) });
    return fault ?? (compare(text, most) > 0 ? `Only ${money(most, currency)} is available.` : undefined);
  };
  faultOf();
  const send = async () => {
    const body = {
      shard,
      currency,
      accountID,
      toAccountID: Number(to.control.value),
      amount: textOf(amount),
    };
    const subject = `Transfer ${money(body.amount, currency)} from ${accountName(accountID)} to ${accountName(body.toAccountID)}`;
    const failure = await failureOf((onRefused) => command("/admin/transfer", body, subject, { onRefused }));
    if (!failure) post({ subject, text: "Done" });
    return failure;
  };
  ask({ title: `Transfer ${currency}`, body: [available, to.row, amount.row], yes: "Transfer", faultOf, send });
}
