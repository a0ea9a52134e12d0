// Changes of open orders: replace, reduce, cancel all.

import { compare } from "../base/decimal.js";
import { element } from "../base/dom.js";
import { describe, isAlert, waitingField } from "../base/order.js";
import { state } from "../base/state.js";
import { grouped } from "../base/words.js";
import { problem } from "../link/messages.js";
import { cancelAll, reduce, replace } from "../link/requests.js";
import { acceptWarnings, ask } from "../view/ask.js";
import { checkMove } from "./checks.js";
import { createInput, faultOf } from "./input.js";

/** Resolves with the order after the replace, or with undefined if there was none. */
export async function replaceChecked(order, fields) {
  const title = `Replace order ${order.orderID}`;
  if (!(await acceptWarnings(title, checkMove(order, fields, state.assets.get(order.assetID))))) return undefined;
  return state.link.stale ? problem("Not sent: the prices are not live.", title) : replace(order, fields);
}

/** Resolves with the values that the trader changed. */
async function askValues(verb, order, hint, fields) {
  const asset = state.assets.get(order.assetID);
  const inputs = fields.map((field) => createInput("amend", field, () => asset));
  for (const { control, value = "" } of inputs) control.value = value;
  const textOf = (input) => input.control.value.trim();
  const isChanged = (input) => textOf(input) && (!input.value || compare(textOf(input), input.value) !== 0);
  const isAgreed = await ask({
    title: `${verb} order ${order.orderID}`,
    body: [
      element("p", {}, describe(order)),
      ...inputs.map(({ row }) => row),
      element("p", { className: "muted" }, hint),
    ],
    yes: verb,
    faultOf: () =>
      inputs
        .filter((input) => textOf(input) !== input.value)
        .map((input) => faultOf(input, textOf(input), asset, order.reduceOnly))
        .find(Boolean),
  });
  return Object.fromEntries(isAgreed ? inputs.filter(isChanged).map((input) => [input.name, textOf(input)]) : []);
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
  const values = await askValues("Replace", order, isAlert(order) ? "" : hint, fields);
  if (Object.keys(values).length > 0) replaceChecked(order, values);
}

export async function askReduce(order) {
  const hint = `${grouped(order.openQty)} is open. The order keeps its place in the queue.`;
  const { by } = await askValues("Reduce", order, hint, [{ kind: "quantity", name: "by", label: "Reduce by" }]);
  if (by) reduce(order, by);
}

export async function askCancelAll(asset) {
  const body = [`This cancels all your orders in ${asset?.ticker ?? "all instruments"}. Alerts stay.`];
  if (await ask({ title: "Cancel all?", body, yes: "Cancel all" })) cancelAll(asset);
}
