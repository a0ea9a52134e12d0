// What an order would do, for the ticket and for dialogs: findings, and in a cleared instrument the money, which the
// gateway computes with the exchange's arithmetic.

import { sign } from "../base/decimal.js";
import { element, setText } from "../base/dom.js";
import { accountOf, availableOf, isDerivative, sizeText } from "../base/money.js";
import { changed, follow, may } from "../base/state.js";
import { leverageText, money, toneOfNumber } from "../base/words.js";
import { presentOwner } from "../link/account.js";
import { assetPath, pause, request } from "../link/http.js";
import { createFindings } from "../view/findings.js";

const TYPING_MS = 120;
const REFRESH_MS = 1000;

function requestFor(asset, order) {
  const path = `${assetPath(asset)}/orders/preview`;
  return { path, order, key: JSON.stringify([presentOwner(), path, order]) };
}

/** Shows rows of `[title, text, tone]`, and hides a list that has none. */
function showRows(list, rows) {
  list.hidden = rows.length === 0;
  if (list.children.length !== 2 * rows.length)
    list.replaceChildren(...rows.flatMap(() => [element("dt"), element("dd")]));
  for (const [i, [title, text, tone = ""]] of rows.entries()) {
    setText(list.children[2 * i], title);
    setText(list.children[2 * i + 1], text ?? "–");
    list.children[2 * i + 1].className = tone;
  }
}

function moneyRows(asset, values, answer) {
  const { currency, baseCurrency } = asset.clearing;
  const funds = values.side === "SELL" && baseCurrency ? baseCurrency : currency;
  const accountID = accountOf(values);
  const isEstimate = answer.price && !values.limit && values.type !== "MARKET";
  const after = answer.availableAfter;
  const trades = [
    [isEstimate ? `Value at ${answer.price}` : "Value", money(answer.value, currency)],
    ["Taker fee", money(answer.fee, currency)],
  ];
  // The other figures are those of a resting order, but this one only frees margin.
  if (values.reduceOnly && values.type === "MARKET") return trades;
  return [
    ...trades,
    [isDerivative(asset) ? "Added margin" : "Hold", money(answer.margin ?? answer.hold, funds)],
    ["Available", money(accountID && (answer.available ?? availableOf(accountID, funds, asset.shard)), funds)],
    [
      answer.deferred ? "After its trigger" : "Available after",
      money(after, funds),
      toneOfNumber(after) === "sell" ? "sell" : "",
    ],
  ];
}

function positionRows(asset, { after, price }) {
  const { qty, mark, leverage, liquidationPrice = "none" } = after ?? {};
  return [
    ["Position after", qty && (sign(qty) === 0 ? "none" : sizeText(after))],
    [mark && mark === price && mark !== asset.mark ? `Leverage at ${mark}` : "Leverage", leverageText(leverage)],
    ["Liquidation price", after && liquidationPrice, "warn"],
  ];
}

export class OrderPreview {
  /** The request for the order that is shown, and the last one that got a response. */
  #wanted;
  #answered;
  #isLoading = false;
  #isOutdated = false;
  #findings = createFindings();

  /** Its elements are the lists of `figures` and the `remarks`. Their ids begin with the prefix. */
  constructor(prefix) {
    this.figures = ["preview", "outcome"].map((id) => element("dl", { id: prefix + id, className: "preview" }));
    this.error = element("p", { id: `${prefix}preview-error`, className: "sell preview-error", role: "status" });
    this.#findings.node.id = `${prefix}checks`;
    this.remarks = [this.error, this.#findings.node];
    follow(["balances", "book", "marks", "orders"], () => {
      this.#isOutdated = true;
    });
    setInterval(() => !document.hidden && this.figures[0].checkVisibility() && this.#load(), REFRESH_MS);
  }

  /** What the gateway last said about exactly this order. */
  known(asset, order) {
    return this.#answered?.key === requestFor(asset, order).key ? this.#answered.answer : {};
  }

  fresh(asset, order) {
    return this.#fetch(requestFor(asset, order));
  }

  #fetch({ path, order }) {
    return request("POST", path, order).catch((error) => {
      this.#isOutdated ||= error.temporary;
      return { error: { message: `No preview. ${error.message}` } };
    });
  }

  async #load() {
    if (this.#isLoading || !this.#wanted || (this.#answered?.key === this.#wanted.key && !this.#isOutdated)) return;
    this.#isLoading = true;
    await pause(TYPING_MS);
    const asked = this.#wanted;
    this.#isOutdated = false;
    if (asked) this.#answered = { key: asked.key, answer: await this.#fetch(asked) };
    this.#isLoading = false;
    changed("preview");
  }

  /**
   * The `values` have side, type, limit and account. The gateway is `asked` about an order, which is undefined while the
   * form makes none. Figures of an earlier order are never shown. Returns the gateway's answer so far.
   */
  show(asset, { values, asked, findings }) {
    const isCleared = values.type !== "ALERT" && asset?.clearing;
    this.#wanted = isCleared && asked && may("trade") && requestFor(asset, asked);
    const answer = this.#wanted ? this.known(asset, asked) : {};
    showRows(this.figures[0], isCleared ? moneyRows(asset, values, answer) : []);
    showRows(this.figures[1], isCleared && isDerivative(asset) ? positionRows(asset, answer) : []);
    setText(this.error, answer.error?.message);
    this.#findings.show(findings);
    if (this.#answered?.key !== this.#wanted?.key) this.#load();
    return answer;
  }
}
