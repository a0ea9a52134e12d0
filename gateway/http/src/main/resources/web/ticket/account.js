// What the ticket says about the account's risk, and about the instrument's fees and margins.

import { byId, figures, setText } from "../base/dom.js";
import { accountOf, balanceKey, isDerivative, percentOfPpm } from "../base/money.js";
import { state } from "../base/state.js";
import { leverageText, money, percentText, spanText, toneOfRatio } from "../base/words.js";

const showRiskFigures = figures("risk", ["Equity", "Leverage", "Margin ratio"]);

const settlementText = ({ liquidationFeePpm, fundingPeriodMs, fundingIntervalMs, basisPpm }) =>
  [
    liquidationFeePpm !== undefined && ` Liquidation fee ${percentOfPpm(liquidationFeePpm)}.`,
    fundingPeriodMs && ` Funding period ${spanText(fundingPeriodMs)}.`,
    fundingIntervalMs && ` Funding is paid every ${spanText(fundingIntervalMs)}.`,
    basisPpm && ` Basis ${percentOfPpm(basisPpm)}.`,
  ]
    .filter(Boolean)
    .join("");

function termsText({ makerFeePpm, takerFeePpm, tiers = [], currency, ...terms }) {
  const fees = `Fees: maker ${percentOfPpm(makerFeePpm)}, taker ${percentOfPpm(takerFeePpm)}.`;
  const [first, second] = tiers;
  if (!first) return fees;
  const more = second ? `, up to a value of ${money(second.fromValue, currency)}` : "";
  return `${fees} Margin: initial ${percentOfPpm(first.initialPpm)}, maintenance ${percentOfPpm(first.maintenancePpm)}${more}.${settlementText(terms)}`;
}

function showRisk(accountID) {
  byId("risk").hidden = !accountID;
  if (!accountID) return showRiskFigures();
  const { currency } = state.asset.clearing;
  const balance = state.balances.get(balanceKey({ accountID, currency, shard: state.asset.shard }));
  const { equity = "0", leverage, marginRatio } = balance ?? {};
  showRiskFigures(money(equity, currency), leverageText(leverage), percentText(marginRatio));
  byId("risk").lastChild.className = toneOfRatio(marginRatio);
}

export function showAccount(values) {
  const clearing = values.type !== "ALERT" && state.asset?.clearing;
  showRisk(clearing && isDerivative(state.asset) && accountOf(values));
  byId("clearing-terms").hidden = !clearing;
  setText(byId("clearing-terms"), clearing ? termsText(state.marks.clearing ?? clearing) : "");
}
