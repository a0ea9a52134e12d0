// The lifecycle of one order, step by step, as the event stream records it.

import { CITED_RULES } from "../base/cited-rules.js";
import { byId, element, setText } from "../base/dom.js";
import { describe, isAlert, terms } from "../base/order.js";
import { ruleLink } from "../base/rules.js";
import { dateAndClock, lacking, words } from "../base/words.js";
import { onOwnerLeaving } from "../link/account.js";
import { read } from "../link/http.js";
import { proofOffer } from "./proof.js";

let asked;

/** A rule opens in a new tab, so that the page stays live. */
function ruleLinks(citations) {
  const links = citations
    .map(ruleLink)
    .map(({ href, text }) => element("a", { href, target: "_blank", rel: "noopener" }, text));
  return element("p", { className: "rules" }, ...links);
}

/** A sentence with figures, or about a bust, is about its own step. Any other states a rule. */
const statesRule = (sentence) => !/\d|busted/.test(sentence);

/** Only the first step that follows a rule states it and links to it. */
function toItems(steps, order) {
  const said = new Set();
  const isNew = (text) => !said.has(text) && Boolean(said.add(text));
  return steps.map(({ seq, time, event, text, rules = [] }) => {
    const sentences = text.split(/(?<=\.) /).filter((sentence) => !statesRule(sentence) || isNew(sentence));
    return element(
      "li",
      {},
      element("p", { className: "muted" }, `${dateAndClock(time)} · event ${seq} · ${words(event)}`),
      element("p", {}, sentences.join(" ")),
      ruleLinks(rules.filter(isNew)),
      ...(event === "TRADE" ? [proofOffer(seq, order)] : []),
    );
  });
}

async function load(orderID, query = "", laterSteps = []) {
  const mine = {};
  asked = mine;
  byId("why-earlier").hidden = true;
  try {
    const page = await read(`/orders/${orderID}/why${query}`, () => asked === mine && byId("why").open);
    if (!page) return;
    const { clientOrderID } = page.order;
    setText(
      byId("why-order"),
      `Order ${orderID}: ${describe(page.order)}${clientOrderID ? `, client id ${clientOrderID}` : ""}`,
    );
    const steps = [...page.steps, ...laterSteps];
    byId("story").replaceChildren(...toItems(steps, page.order));
    if (page.keptFrom) byId("story").prepend(element("li", { className: "warn" }, lacking("steps", page.keptFrom)));
    byId("why-earlier").hidden = page.next === undefined;
    byId("why-earlier").onclick = () => load(orderID, `?before=${encodeURIComponent(page.next)}`, steps);
  } catch (error) {
    setText(byId("why-order"), error.message);
  }
}

function begin(title) {
  asked = undefined;
  setText(byId("why-order"), title);
  byId("story").replaceChildren();
  byId("why-earlier").hidden = true;
}

/** Rejected orders and alerts have no steps. The `message` about them says what happened. */
export function explain(order, message = "It is waiting.") {
  const hasSteps = order.orderID && !isAlert(order);
  begin(hasSteps ? "Reading the record…" : [describe(order), terms(order)].filter(Boolean).join(", "));
  byId("why").showModal();
  if (hasSteps) return load(order.orderID);
  const rule = isAlert(order)
    ? "An alert triggers once, when the last price reaches it."
    : "A rejected order changes nothing.";
  const cited = CITED_RULES[isAlert(order) ? "ALERT" : order.reason] ?? [];
  byId("story").append(element("li", {}, element("p", {}, message), element("p", {}, rule), ruleLinks(cited)));
}

onOwnerLeaving(() => {
  byId("why").close();
  begin("");
});
