// The filters and the pages of the statement.

import { byId, offer, setText } from "../base/dom.js";
import { accountChoices, ownAccounts } from "../base/money.js";
import { draw, follow, state } from "../base/state.js";
import { filterStatement, loadStatementWhile, paging, showNewer, showOlder } from "../link/statement.js";

const [account, currency, holds] = ["account", "currency", "holds"].map((name) => byId(`statement-${name}`));
const currencies = new Set();

const applyFilter = () =>
  filterStatement({ accountID: account.value, currency: currency.value, holds: String(holds.checked) });

draw(["statement", "balances", "session"], () => {
  for (const row of [...state.balances.values(), ...state.statement]) currencies.add(row.currency);
  account.hidden = ownAccounts().length < 2;
  offer(account, [["", "All accounts"], ...accountChoices(ownAccounts())]);
  offer(currency, [["", "All currencies"], ...[...currencies].sort().map((symbol) => [symbol, symbol])]);
  setText(byId("statement-page"), `Page ${paging.cursors.length + 1}`);
  // A disabled button would lose the focus while its page loads.
  byId("statement-newer").ariaDisabled = String(paging.cursors.length === 0);
  byId("statement-older").ariaDisabled = String(!paging.next);
});

follow(["owner"], () => {
  currencies.clear();
  account.value = "";
  currency.value = "";
  applyFilter();
});
byId("statement-bar").onchange = applyFilter;
byId("statement-newer").onclick = () => paging.cursors.length > 0 && showNewer();
byId("statement-older").onclick = () => paging.next && showOlder();
loadStatementWhile(() => byId("statement").checkVisibility());
