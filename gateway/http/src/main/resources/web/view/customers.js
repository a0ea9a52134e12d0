// The operator's table of customers, and the form that adds one.

import { sign } from "../base/decimal.js";
import { byId, element } from "../base/dom.js";
import { coinOf, sizeText } from "../base/money.js";
import { commandNamed, draw, may, state } from "../base/state.js";
import { money, signed } from "../base/words.js";
import { post } from "../link/messages.js";
import { customers } from "../link/paging.js";
import { command } from "../link/requests.js";
import { createInput, textOf } from "../ticket/input.js";
import { ask } from "./ask.js";
import { MARGIN_RATIO, SHARD } from "./columns.js";
import { askCommand, showToken } from "./command-form.js";
import { NEW_TOKEN } from "./gateway-commands.js";

const pathOf = ({ participant, account }) => `${participant}/${account}`;

const amounts = (title, field) => ({
  title,
  width: 100,
  style: "number lines",
  text: ({ balances }) => balances.map((balance) => money(balance[field], balance.currency)).join("\n"),
});

function positionText(position) {
  const { ticker, mark, unrealizedProfit, liquidationPrice = "none" } = position;
  const figures = mark ? `, unrealized ${signed(unrealizedProfit)}, liquidation ${liquidationPrice}` : "";
  return `${ticker} ${sizeText(position)}${figures}`;
}

export const CUSTOMERS = {
  name: "customers",
  title: "Customers",
  empty: "No customer has that name.",
  list: customers,
  isOffered: () => may("money") && state.session.user.operator,
  keyOf: (row) => `${row.shard} ${row.accountID}`,
  columns: [
    { title: "Customer", width: 90, text: (row) => row.participant },
    { title: "Account", width: 80, text: (row) => row.account || "(no name)" },
    SHARD,
    MARGIN_RATIO,
    amounts("Balance", "balance"),
    amounts("Equity", "equity"),
    amounts("Available", "available"),
    {
      title: "Positions",
      style: "prose lines",
      text: ({ positions }) =>
        positions
          .filter((position) => sign(position.qty) !== 0 && !coinOf(position))
          .map(positionText)
          .join("\n"),
    },
  ],
  actions: [
    {
      title: "Deposit",
      key: "e",
      run: (row) => askCommand(commandNamed("DEPOSIT"), { account: pathOf(row), shard: row.shard }),
      subject: pathOf,
      applies: (row) => Boolean(row.account && commandNamed("DEPOSIT")),
    },
    {
      title: "Token",
      key: "r",
      run: ({ participant }) => askCommand(NEW_TOKEN, { participant }),
      subject: pathOf,
      applies: () => may("admin"),
    },
  ],
};

/** It takes three commands. After a rejection, the form continues with the one that failed. */
export function askNewCustomer() {
  const name = createInput("customer", { kind: "text", name: "name", label: "Name" });
  const account = createInput("customer", { kind: "text", name: "account", label: "Account" });
  account.control.value = "main";
  const send = async () => {
    const participant = textOf(name);
    const subject = `New customer ${participant}`;
    let failure = "It may be only partly done. See the messages.";
    const onRefused = (text) => {
      failure = text;
    };
    const create = (what, more) => command(`/admin/${what}`, { participant, ...more }, subject, { onRefused });
    name.control.disabled ||= Boolean(await create("participant"));
    account.control.disabled ||=
      name.control.disabled && Boolean(await create("account", { account: textOf(account) }));
    const token = account.control.disabled && (await create("token"));
    if (!token) return failure;
    post({ subject, text: "Done" });
    showToken(token);
  };
  ask({
    title: "New customer",
    body: [
      element("p", {}, "Creates a trader, its account, and the API token with which it logs in."),
      name.row,
      account.row,
    ],
    yes: "Create",
    faultOf: () => [name, account].map((input) => !textOf(input) && `${input.label} is missing.`).find(Boolean),
    send,
  });
}

byId("new-customer").onclick = askNewCustomer;
draw(["session"], () => {
  byId("new-customer").hidden = !may("admin");
});
