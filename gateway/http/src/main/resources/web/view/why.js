// The life of one order, step by step, as the event stream tells it.

import { byId, element, setText } from "../base/dom.js";
import { describe, isAlert, terms } from "../base/order.js";
import { dateAndClock, words } from "../base/words.js";
import { read } from "../link/http.js";
import { proofOffer } from "./proof.js";

let asked;

function toItem({ seq, time, event, text, rules = [] }, order) {
  return element(
    "li",
    {},
    element("p", { className: "muted" }, `${dateAndClock(time)} · event ${seq} · ${words(event)}`),
    element("p", {}, text),
    element("small", { className: "muted" }, rules.join(" · ")),
    ...(event === "TRADE" ? [proofOffer(seq, order.side)] : []),
  );
}

async function load(orderID, query = "") {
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
    byId("story").prepend(...page.steps.map((step) => toItem(step, page.order)));
    byId("why-earlier").hidden = page.next === undefined;
    byId("why-earlier").onclick = () => load(orderID, `?before=${encodeURIComponent(page.next)}`);
  } catch (error) {
    setText(byId("why-order"), error.message);
  }
}

/** Rejected orders and alerts have no steps. The `message` about them tells what happened. */
export function explain(order, message = "It is waiting.") {
  const hasSteps = order.orderID && !isAlert(order);
  asked = undefined;
  setText(byId("why-order"), hasSteps ? "Reading the record…" : `${describe(order)} (${terms(order)})`);
  byId("story").replaceChildren();
  byId("why-earlier").hidden = true;
  byId("why").showModal();
  if (hasSteps) return load(order.orderID);
  const rule = isAlert(order)
    ? "An alert triggers once, when the last price reaches it."
    : "A rejected order changes nothing.";
  byId("story").append(element("li", {}, message), element("li", { className: "muted" }, rule));
}
