// Requests that change something. Each has an id, so it has one effect however often and wherever it is sent.

import { describe, ending, isAlert, LEG_ENDINGS } from "../base/order.js";
import { onShard, shortId } from "../base/shards.js";
import { follow, state } from "../base/state.js";
import { thisTab } from "../base/storage.js";
import { presentOwner } from "./account.js";
import { assetPath, pause, read, request } from "./http.js";
import { post } from "./messages.js";

// Later than this, the market is no longer the one that the trader saw.
const REPEAT_FOR_MS = 15_000;
const REPEAT_EVERY_MS = 500;
const NOT_PLACED = "Not placed so far, and too old to send again. Only a stalled gateway could still deliver it";

/** Orders whose outcome is not known yet, by client id. They outlast a reload. */
const unsettled = thisTab.get("unsettled", {});

function newId() {
  const bytes = crypto.getRandomValues(new Uint8Array(10));
  return `page-${Array.from(bytes, (byte) => byte.toString(16).padStart(2, "0")).join("")}`;
}

const newCall = (path, subject) => ({ id: newId(), path, subject, owner: presentOwner(), sentMs: Date.now() });

const isMine = (call) => call.owner === presentOwner();

const mayRepeat = (call) => isMine(call) && Date.now() - call.sentMs < REPEAT_FOR_MS;

function tell(call, text, tone, order) {
  if (isMine(call)) post({ key: call.id, subject: call.subject, text, tone, order });
}

function forget(call) {
  delete unsettled[call.id];
  thisTab.set("unsettled", unsettled);
}

async function lookUp(call) {
  try {
    return await read(onShard(`/orders/by-client-id/${call.id}`, call.shard), () => isMine(call));
  } catch (error) {
    if (error.code === "UNKNOWN_ORDER") return undefined;
    throw error;
  }
}

async function settle(call) {
  tell(call, "No answer yet. The page is finding out what happened: do not send it again", "warn");
  while (isMine(call)) {
    try {
      const order = (await lookUp(call)) ?? (mayRepeat(call) && (await request("POST", call.path, call.body)));
      if (!isMine(call)) return;
      const failure = order ? order.status === "REJECTED" && ending(order) : NOT_PLACED;
      if (failure) tell(call, failure, "sell", order || undefined);
      else tell(call, `Confirmed: the exchange has it as order ${shortId(order.orderID)}`, "", order);
      forget(call);
      return failure ? new Error(failure) : undefined;
    } catch (error) {
      // A session that ended says nothing about the order. The next log-in continues from here.
      if ((!error.temporary || error.refusal) && error.status !== 401) {
        tell(call, `Rejected: ${error.message}`, "sell");
        forget(call);
        return error;
      }
    }
    await pause(REPEAT_EVERY_MS);
  }
}

/**
 * Resolves when the outcome is known, with the error of a rejection. The reports on the socket announce an order that
 * was accepted.
 */
export async function place(asset, order) {
  if (isAlert(order)) return setAlert(asset, order).then(() => undefined);
  const call = newCall(`${assetPath(asset)}/orders/makeOrder`, describe(order, asset.ticker));
  call.shard = asset.shard;
  call.body = { ...order, clientOrderID: call.id };
  for (const [leg, end] of Object.entries(LEG_ENDINGS)) {
    call.body[leg] &&= { ...order[leg], clientOrderID: call.id + end };
  }
  unsettled[call.id] = call;
  thisTab.set("unsettled", unsettled);
  let refusal;
  try {
    await request("POST", call.path, call.body);
  } catch (error) {
    if (error.unknown) return settle(call);
    refusal = error;
    const { assetID, ticker } = asset;
    tell(call, `Rejected: ${error.message}`, "sell", { ...order, assetID, ticker, reason: error.code });
  }
  forget(call);
  return refusal;
}

/**
 * Resolves with the response, or with undefined after a message that says what went wrong.
 * `onRefused` gets that text only if the command has certainly not taken effect.
 */
export async function command(path, body, subject, { order, onRefused } = {}) {
  const call = newCall(path, subject);
  let isUnknown = false;
  let failure = "No gateway answered.";
  for (let round = 0; mayRepeat(call); round++) {
    try {
      if (state.link.open) {
        const answer = await request("POST", path, { ...body, requestID: call.id });
        if (round > 0) tell(call, "Done", "", order);
        return answer;
      }
    } catch (error) {
      if (error.code === "SHARD_MISSED") return tell(call, `Only partly ${error.message}`, "sell", order);
      // A limit of the exchange has used up the request's id, so a repetition would get the same response.
      if (!error.temporary || error.refusal) {
        if (!isUnknown) onRefused?.(`Rejected: ${error.message}`);
        return tell(call, `Rejected: ${error.message}`, "sell", order);
      }
      isUnknown ||= error.unknown;
      failure = error.message;
    }
    if (round === 0) tell(call, "No answer yet. Trying again", "warn", order);
    await pause(REPEAT_EVERY_MS);
  }
  if (!isUnknown) onRefused?.(`Not done. ${failure}`);
  const outcome = isUnknown ? "Outcome unknown: check it when the page is live again." : "Not done.";
  return tell(call, `${outcome} ${failure}`, "sell", order);
}

function change(verb, order, body, onRefused) {
  const path = `${assetPath(order)}/orders/${verb.toLowerCase()}Order/${order.orderID}`;
  return command(path, body, `${verb} order ${shortId(order.orderID)}`, { order, onRefused });
}

function setAlert(asset, alert) {
  const { triggerPrice, direction, note, account } = alert;
  return command(
    `${assetPath(asset)}/alerts/makeAlert`,
    { triggerPrice, direction, note, account },
    describe(alert, asset.ticker),
  );
}

export function cancel(order, onRefused) {
  if (!isAlert(order)) return change("Cancel", order, {}, onRefused);
  return command(`/alerts/cancelAlert/${order.alertID}`, { shard: order.shard }, `Cancel: ${describe(order)}`);
}

/** The exchange cannot move an alert. The new one comes first, so the price is watched all the time. */
export async function replace(order, fields, onRefused) {
  if (!isAlert(order)) return change("Replace", order, fields, onRefused);
  return (await setAlert(order, { ...order, ...fields, account: order.accountID })) && cancel(order);
}

export const reduce = (order, qty) => change("Reduce", order, { qty });

export const cancelAll = (asset) => command(`${asset ? assetPath(asset) : ""}/orders/cancelAll`, {}, "Cancel all");

follow(["owner"], () => Object.values(unsettled).filter(isMine).forEach(settle));
