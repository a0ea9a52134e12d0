// The list of messages, newest first. A message with a known key takes the place of the earlier one.

import { changed, state } from "../base/state.js";

export const KEPT_MESSAGES = 1000;

let count = 0;

/**
 * Adds `{key, time, shard, seq, subject, text, tone, order, past}`; only the text is needed.
 * A message from the `past` goes where its time puts it, and is not announced.
 */
export function post(fields) {
  const newest = state.messages[0];
  // A message far ahead is from before a reset of the exchange's clock.
  const leadMs = newest?.at - Date.parse(state.time);
  const time = leadMs > 0 && leadMs < 60_000 ? newest.time : (state.time ?? new Date().toISOString());
  const message = { key: `page ${++count}`, time, tone: "", postedMs: Date.now(), ...fields };
  message.at = Date.parse(message.time);
  const others = state.messages.filter(({ key }) => key !== message.key);
  const isLater = (other) =>
    other.seq && other.shard === message.shard ? other.seq > message.seq : other.at >= message.at;
  others.splice(message.past ? others.findLastIndex(isLater) + 1 : 0, 0, message);
  state.messages = others.slice(0, KEPT_MESSAGES);
  changed("messages");
}

export const isPosted = (key) => state.messages.some((message) => message.key === key);

export const problem = (text, subject) => post({ text, subject, tone: "sell" });
