// Requests that change something. Each has an id, so it has one effect however often and wherever it is sent.

import { describe, endReason, isAlert, LEG_ENDINGS } from "../base/order.js";
import { onShard, shortId } from "../base/shards.js";
import { follow, state } from "../base/state.js";
import { thisTab } from "../base/storage.js";
import { presentOwner } from "./account.js";
import { assetPath, pause, read, request } from "./http.js";
import { post } from "./messages.js";

// Later than this, the market is no longer the one that the trader saw.
const REPEAT_FOR_MS = 15_000;
const REPEAT_EVERY_MS = 500;
const NOT_SEEN =
  "Not placed so far, and the page will not send it again. If a stalled gateway still has it, it may yet arrive";

/** Orders whose outcome is not known yet, by client id. They outlast a reload, but not a logout. */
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

/** Resolves with the order, or with undefined if the exchange does not have it. */
async function lookUp(call) {
  try {
    return await read(onShard(`/orders/by-client-id/${call.id}`, call.shard), () => isMine(call));
  } catch (error) {
    if (error.code === "UNKNOWN_ORDER") return undefined;
    throw error;
  }
}

/** Whether an error only says that the user may not ask now. An earlier attempt may have had its effect. */
const isAtTheDoor = ({ status, refusal }) => [401, 403].includes(status) && !refusal;

/** Reports why an order is not known to be placed, and returns that as its outcome. */
function fail(call, verdict, { message, refusal }, order) {
  tell(call, `${verdict}: ${message}`, "sell", order);
  forget(call);
  return { failure: { verdict, message, refusal } };
}

async function settle(call) {
  tell(call, "No answer yet. The page is finding out what happened: do not send it again", "warn");
  while (isMine(call)) {
    try {
      const order = (await lookUp(call)) ?? (mayRepeat(call) && (await request("POST", call.path, call.body)));
      if (!isMine(call)) break;
      if (!order) return fail(call, "Outcome unknown", { message: NOT_SEEN });
      if (order.status === "REJECTED") return fail(call, "Rejected", { message: endReason(order) }, order);
      tell(call, `Confirmed: the exchange has it as order ${shortId(order.orderID)}`, "", order);
      forget(call);
      return { order };
    } catch (error) {
      if (isAtTheDoor(error)) return fail(call, "Outcome unknown", error);
      if (!error.temporary || error.refusal) return fail(call, "Rejected", error);
    }
    await pause(REPEAT_EVERY_MS);
  }
  return { failure: { verdict: "Outcome unknown", message: "The session has ended." } };
}

/**
 * Resolves with the `order` as its transaction left it, or with a `failure` as `{verdict, message, refusal}`. The
 * reports on the socket announce an order that was accepted.
 */
export async function place(asset, order) {
  if (isAlert(order)) {
    const message = await failureOf((onRefused) => setAlert(asset, order, onRefused));
    return { failure: message && { verdict: "Not confirmed", message } };
  }
  const call = newCall(`${assetPath(asset)}/orders/makeOrder`, describe(order, asset.ticker));
  call.shard = asset.shard;
  call.body = { ...order, clientOrderID: call.id };
  for (const [leg, end] of Object.entries(LEG_ENDINGS)) {
    call.body[leg] &&= { ...order[leg], clientOrderID: call.id + end };
  }
  unsettled[call.id] = call;
  thisTab.set("unsettled", unsettled);
  try {
    const placed = await request("POST", call.path, call.body);
    forget(call);
    return { order: placed };
  } catch (error) {
    const { assetID, ticker } = asset;
    return error.unknown
      ? settle(call)
      : fail(call, "Rejected", error, { ...order, assetID, ticker, reason: error.code });
  }
}

export const failureText = (failure) => failure && `${failure.verdict}: ${failure.message}`;

/** Calls `send` with an `onRefused` for its command. Resolves with the text of a failure, if there is one. */
export async function failureOf(send) {
  let failure = "The outcome is unknown. Check it before you send it again.";
  const answer = await send((text) => {
    failure = text;
  });
  return answer ? undefined : failure;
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
      if (isUnknown && isAtTheDoor(error)) return tell(call, `Outcome unknown: ${error.message}`, "sell", order);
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

function setAlert(asset, alert, onRefused) {
  const { triggerPrice, direction, note, account } = alert;
  return command(
    `${assetPath(asset)}/alerts/makeAlert`,
    { triggerPrice, direction, note, account },
    describe(alert, asset.ticker),
    { onRefused },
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

follow(["session"], () => {
  const { user } = state.session;
  for (const call of Object.values(unsettled)) if (!user || !call.owner.endsWith(` ${user.participant}`)) forget(call);
});
follow(["owner"], () => Object.values(unsettled).filter(isMine).forEach(settle));
