// What an order in a cleared instrument would cost. The gateway computes it with the exchange's arithmetic.

import { byId, setText } from "../base/dom.js";
import { availableOf, isDerivative, ownAccounts, percentOfPpm } from "../base/money.js";
import { changed, follow, may, state } from "../base/state.js";
import { money, toneOfNumber } from "../base/words.js";
import { presentOwner } from "../link/account.js";
import { assetPath, pause, request } from "../link/http.js";

const TYPING_MS = 120;
const REFRESH_MS = 1000;

/** The request that the ticket makes now, and the last one that was answered. */
let wanted;
let answered;
let isLoading = false;
let isOutdated = false;

async function load() {
  if (isLoading || !wanted || (answered?.key === wanted.key && !isOutdated)) return;
  isLoading = true;
  await pause(TYPING_MS);
  const asked = wanted;
  isOutdated = false;
  if (asked) {
    const preview = await request("POST", asked.path, asked.order).catch((error) => {
      isOutdated ||= error.temporary;
      return { error: { message: `No preview. ${error.message}` } };
    });
    answered = { key: asked.key, preview };
  }
  isLoading = false;
  changed("preview");
}

function termsText({ makerFeePpm, takerFeePpm, tiers = [], currency }) {
  const fees = `Fees: maker ${percentOfPpm(makerFeePpm)}, taker ${percentOfPpm(takerFeePpm)}.`;
  const [first, second] = tiers;
  if (!first) return fees;
  const more = second ? `, up to a value of ${money(second.fromValue, currency)}` : "";
  return `${fees} Margin: initial ${percentOfPpm(first.initialPpm)}, maintenance ${percentOfPpm(first.maintenancePpm)}${more}.`;
}

function showFigures({ account, side }, order, preview) {
  const { clearing } = state.asset;
  const funds = side === "SELL" && clearing.baseCurrency ? clearing.baseCurrency : clearing.currency;
  const accountID = account ? Number(account) : ownAccounts()[0]?.accountID;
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
  const path = clearing && order && may("trade") && `${assetPath(state.asset)}/orders/preview`;
  wanted = path && { path, order, key: JSON.stringify([presentOwner(), path, order]) };
  const preview = wanted && answered?.key === wanted.key ? answered.preview : {};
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
