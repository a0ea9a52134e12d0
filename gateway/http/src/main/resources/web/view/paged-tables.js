// The filters and the pages of the statement, the order history and the customers, and the statement's download.

import { byId, offer, save, setText } from "../base/dom.js";
import { accountChoices, ownAccounts } from "../base/money.js";
import { draw, follow, state } from "../base/state.js";
import { lacking } from "../base/words.js";
import { onOwnerLeaving } from "../link/account.js";
import { assetName } from "../link/http.js";
import { post, problem } from "../link/messages.js";
import { customers, orderHistory, statement } from "../link/paging.js";

const [account, currency, holds, summary, download] = ["account", "currency", "holds", "summary", "download"].map(
  (name) => byId(`statement-${name}`),
);
const currencies = new Set();

for (const list of [statement, orderHistory, customers]) {
  const [page, newer, older] = ["page", "newer", "older"].map((name) => byId(`${list.part}-${name}`));
  newer.onclick = () => list.showNewer();
  older.onclick = () => list.showOlder();
  list.isShown = () => byId(list.part).checkVisibility();
  draw([list.part], () => {
    setText(page, `Page ${list.cursors.length + 1}`);
    // A disabled button would lose the focus while its page loads.
    newer.ariaDisabled = String(list.cursors.length === 0);
    older.ariaDisabled = String(!list.next);
  });
}

const chosenAsset = () => byId("only-selected").checked && state.asset && assetName(state.asset);

const filterStatement = () =>
  statement.filter({
    asset: chosenAsset(),
    accountID: account.value,
    currency: currency.value,
    holds: String(holds.checked),
    summary: String(summary.checked),
  });

function filterByAsset() {
  filterStatement();
  orderHistory.filter({ asset: chosenAsset() });
}

const filterCustomers = () => customers.filter({ search: byId("customers-search").value.trim() });

async function downloadStatement() {
  if (download.ariaDisabled === "true") return;
  download.ariaDisabled = "true";
  try {
    const { csv, keptFrom } = await statement.readCsv();
    const name = ["statement", state.session.user.participant, chosenAsset() && state.asset.ticker];
    save(`${name.filter(Boolean).join("-")}.csv`, csv);
    if (keptFrom) post({ subject: "Statement", text: lacking("rows", keptFrom), tone: "warn" });
  } catch (error) {
    problem(`Not downloaded. ${error.message}`, "Statement");
  }
  download.ariaDisabled = "false";
}

function forgetPages() {
  byId("customers-search").value = "";
  filterCustomers();
  currencies.clear();
  account.value = "";
  currency.value = "";
  filterByAsset();
}

draw(["statement", "balances", "session"], () => {
  for (const row of [...state.balances.values(), ...state.statement]) currencies.add(row.currency);
  account.hidden = ownAccounts().length < 2;
  offer(account, [["", "All accounts"], ...accountChoices(ownAccounts())]);
  offer(currency, [["", "All currencies"], ...[...currencies].sort().map((symbol) => [symbol, symbol])]);
});

follow(["owner"], forgetPages);
onOwnerLeaving(forgetPages);
follow(["balances", "shards"], () => statement.outdate());
follow(["shards"], () => orderHistory.outdate());
follow(["asset"], () => byId("only-selected").checked && filterByAsset());
byId("only-selected").addEventListener("change", filterByAsset);
byId("statement-bar").onchange = filterStatement;
byId("customers-search").oninput = filterCustomers;
download.onclick = downloadStatement;
