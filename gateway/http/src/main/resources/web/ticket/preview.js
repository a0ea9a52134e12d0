// What an order in a cleared instrument would cost. The gateway computes it with the exchange's arithmetic.

import { sign } from "../base/decimal.js";
import { byId, figures, setText } from "../base/dom.js";
import { availableOf, balanceKey, isDerivative, ownAccounts, percentOfPpm, sizeText } from "../base/money.js";
import { changed, follow, may, state } from "../base/state.js";
import { leverageText, money, percentText, spanText, toneOfNumber, toneOfRatio } from "../base/words.js";
import { presentOwner } from "../link/account.js";
import { assetPath, pause, request } from "../link/http.js";

const showRiskFigures = figures("risk", ["Equity", "Leverage", "Margin ratio"]);

const TYPING_MS = 120;
const REFRESH_MS = 1000;

/** The request that the ticket makes now, and the last one that got a response. */
let wanted;
let answered;
let isLoading = false;
let isOutdated = false;

function requestFor(order) {
  const path = `${assetPath(state.asset)}/orders/preview`;
  return { path, order, key: JSON.stringify([presentOwner(), path, order]) };
}

const fetchPreview = ({ path, order }) =>
  request("POST", path, order).catch((error) => {
    isOutdated ||= error.temporary;
    return { error: { message: `No preview. ${error.message}` } };
  });

/** What the gateway last said about exactly this order. */
export const knownPreview = (order) => (answered?.key === requestFor(order).key ? answered.preview : {});
export const freshPreview = (order) => fetchPreview(requestFor(order));

async function load() {
  if (isLoading || !wanted || (answered?.key === wanted.key && !isOutdated)) return;
  isLoading = true;
  await pause(TYPING_MS);
  const asked = wanted;
  isOutdated = false;
  if (asked) answered = { key: asked.key, preview: await fetchPreview(asked) };
  isLoading = false;
  changed("preview");
}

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
  const {
    clearing: { currency },
    shard,
  } = state.asset;
  const { equity = "0", leverage, marginRatio } = state.balances.get(balanceKey({ accountID, currency, shard })) ?? {};
  showRiskFigures(money(equity, currency), leverageText(leverage), percentText(marginRatio));
  byId("risk").lastChild.className = toneOfRatio(marginRatio);
}

function showOutcome({ after, price }) {
  const { qty, mark, leverage, liquidationPrice = "none" } = after ?? {};
  setText(byId("outcome-qty"), !qty ? "–" : sign(qty) === 0 ? "none" : sizeText(after));
  setText(
    byId("outcome-leverage-title"),
    mark && mark === price && mark !== state.marks.mark ? `Leverage at ${mark}` : "Leverage",
  );
  setText(byId("outcome-leverage"), leverageText(leverage) ?? "–");
  setText(byId("outcome-liquidation"), after ? liquidationPrice : "–");
  setText(byId("send-outcome"), leverage && `Leverage ${leverageText(leverage)}, liquidation ${liquidationPrice}`);
}

function showFigures({ account, side }, order, preview) {
  const { clearing } = state.asset;
  const funds = side === "SELL" && clearing.baseCurrency ? clearing.baseCurrency : clearing.currency;
  const accountID = account ? Number(account) : ownAccounts()[0]?.accountID;
  showRisk(accountID);
  const isEstimate = preview.price && !order.limit && !order.worstPrice;
  setText(byId("preview-value-title"), isEstimate ? `Value at ${preview.price}` : "Value");
  setText(byId("preview-value"), money(preview.value, clearing.currency));
  setText(byId("preview-fee"), money(preview.fee, clearing.currency));
  setText(byId("preview-needs-title"), isDerivative(state.asset) ? "Added margin" : "Hold");
  setText(byId("preview-needs"), money(preview.margin ?? preview.hold, funds));
  setText(
    byId("preview-available"),
    money(accountID && (preview.available ?? availableOf(accountID, funds, state.asset.shard)), funds),
  );
  setText(byId("preview-after-title"), preview.deferred ? "After its trigger" : "Available after");
  setText(byId("preview-after"), money(preview.availableAfter, funds));
  byId("preview-after").classList.toggle("sell", toneOfNumber(preview.availableAfter) === "sell");
}

/** The `order` is undefined while the ticket makes none. Figures of an earlier order are never shown. */
export function showPreview(values, order) {
  const clearing = values.type !== "ALERT" && state.asset?.clearing;
  wanted = clearing && order && may("trade") && requestFor(order);
  const preview = wanted ? knownPreview(order) : {};
  byId("outcome").hidden = !clearing || !isDerivative(state.asset);
  byId("risk").hidden = byId("outcome").hidden || ownAccounts().length === 0;
  showOutcome(preview);
  byId("preview").hidden = !clearing;
  byId("clearing-terms").hidden = !clearing;
  byId("preview-error").hidden = !preview.error || !byId("refusal").hidden;
  setText(byId("preview-error"), preview.error?.message);
  if (!clearing) return;
  setText(byId("clearing-terms"), termsText(state.marks.clearing ?? clearing));
  showFigures(values, order, preview);
  if (answered?.key !== wanted?.key) load();
}

follow(["balances", "book", "marks", "orders"], () => {
  isOutdated = true;
});
setInterval(() => !document.hidden && byId("preview").checkVisibility() && load(), REFRESH_MS);
