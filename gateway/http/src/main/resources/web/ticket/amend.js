// Changes of open orders: replace, reduce, cancel.

import { compare } from "../base/decimal.js";
import { element } from "../base/dom.js";
import { describe, isAlert, waitingField } from "../base/order.js";
import { state } from "../base/state.js";
import { grouped } from "../base/words.js";
import { problem } from "../link/messages.js";
import { cancel, cancelAll, reduce, replace } from "../link/requests.js";
import { acceptWarnings, ask } from "../view/ask.js";
import { createFindings, error, firstError } from "../view/findings.js";
import { checkEnd, checkMove } from "./checks.js";
import { createInput, faultOf, textOf } from "./input.js";

/** Findings about new values of an order, as that is now. */
function checkReplace({ orderID, assetID }, fields) {
  const order = state.orders.get(orderID);
  if (state.link.stale) return [error("The prices are not live.")];
  if (!order) return [error("The order has ended.")];
  const ends = fields.qty && compare(fields.qty, order.filledQty) <= 0;
  return ends ? checkEnd(order) : checkMove(order, fields, state.assets.get(assetID));
}

/** Resolves with the order after the replace, or with undefined if there was none. */
export async function replaceChecked(order, fields) {
  const title = `Replace order ${order.orderID}`;
  const fault = firstError(checkReplace(order, fields));
  if (fault) return problem(`Not sent: ${fault.text}`, title);
  return (await acceptWarnings(title, () => checkReplace(order, fields))) ? replace(order, fields) : undefined;
}

/** Asks first if a linked order would end too. */
const acceptEnd = (order) => acceptWarnings(`Cancel both? ${describe(order)}`, () => checkEnd(order), "Cancel both");

export async function cancelChecked(order) {
  if (await acceptEnd(order)) cancel(order);
}

/** Resolves with the values that the trader changed. The dialog shows what `findingsOf` says about them. */
async function askValues(verb, order, hint, fields, findingsOf = () => []) {
  const asset = state.assets.get(order.assetID);
  const inputs = fields.map((field) => createInput("amend", field, () => asset));
  for (const { control, value = "" } of inputs) control.value = value;
  const isChanged = (input) => textOf(input) && (!input.value || compare(textOf(input), input.value) !== 0);
  const changes = () => Object.fromEntries(inputs.filter(isChanged).map((input) => [input.name, textOf(input)]));
  const fieldFault = () =>
    inputs
      .filter((input) => textOf(input) !== input.value)
      .map((input) => faultOf(input, textOf(input), asset, order.reduceOnly))
      .find(Boolean);
  const findings = createFindings();
  const isAgreed = await ask({
    title: `${verb} order ${order.orderID}`,
    body: [
      element("p", {}, describe(order)),
      ...inputs.map(({ row }) => row),
      element("p", { className: "muted" }, hint),
      findings.node,
    ],
    yes: verb,
    refresh: () => findings.show(fieldFault() ? [] : findingsOf(changes())),
    faultOf: () => fieldFault() ?? firstError(findingsOf(changes()))?.text,
  });
  return isAgreed ? changes() : {};
}

export async function askReplace(order) {
  const trigger = waitingField(order);
  const fields = [];
  if (trigger !== "limit") fields.push({ kind: "price", name: trigger, label: "Trigger price", value: order[trigger] });
  if (order.type === "PEGGED") {
    fields.push({
      kind: "price",
      name: "limit",
      label: "Price limit",
      value: order.pegLimit,
      optional: !order.pegLimit,
    });
  } else if (order.limit) {
    fields.push({ kind: "price", name: "limit", label: "Price", value: order.limit });
  }
  if (!isAlert(order)) fields.push({ kind: "quantity", name: "qty", label: "Total quantity", value: order.qty });
  const hint = "The total includes what is filled. A new price or a higher quantity loses time priority.";
  const values = await askValues("Replace", order, isAlert(order) ? "" : hint, fields, (changes) =>
    checkReplace(order, changes),
  );
  if (Object.keys(values).length > 0) replaceChecked(order, values);
}

export async function askReduce(order) {
  const hint = `${grouped(order.openQty)} is open. The order keeps its place in the queue.`;
  const { by } = await askValues("Reduce", order, hint, [{ kind: "quantity", name: "by", label: "Reduce by" }]);
  if (!by) return;
  const now = state.orders.get(order.orderID) ?? order;
  if (compare(by, now.openQty) < 0 || (await acceptEnd(now))) reduce(order, by);
}

export async function askCancelAll(asset) {
  const body = [`This cancels all your orders in ${asset?.ticker ?? "all instruments"}, stop-losses too. Alerts stay.`];
  if (await ask({ title: "Cancel all?", body, yes: "Cancel all" })) cancelAll(asset);
}
