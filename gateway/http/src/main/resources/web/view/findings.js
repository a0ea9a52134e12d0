// Findings about a request. An error stops it, a warning needs a confirmation, a note only informs.

import { element, keyedList } from "../base/dom.js";

const TONES = { error: "sell", warning: "warn", note: "muted" };

export const error = (text) => ({ level: "error", text });
export const warning = (text) => ({ level: "warning", text });
export const note = (text) => ({ level: "note", text });

export const firstError = (findings) => findings.find(({ level }) => level === "error");

/** Returns the `node` of a list, and the function that can `show` findings in it. */
export function createFindings() {
  const node = element("div", { className: "stack findings", ariaLive: "polite" });
  const show = keyedList(
    node,
    ({ text }) => text,
    ({ level, text, isMissing }) => ({
      node: element("p", { className: isMissing ? "muted" : TONES[level] }, text),
      update() {},
    }),
  );
  return { node, show };
}
