// Limits with their use. Only the exchange knows the use, so the page asks for it while it is shown.

import { follow, hasControls, isRecorded, set, state } from "../base/state.js";
import { presentOwner } from "./account.js";
import { request } from "./http.js";

const EVERY_MS = 2000;

let isWanted = () => false;
let isLoading = false;

/** A failure is silent: the next round asks again, and the page already says when it is not live. */
export async function loadLimits() {
  const mayRead = state.session.user?.roles.some((role) => ["view", "read", "trade", "risk"].includes(role));
  if (isLoading || !isWanted() || !mayRead || !state.link.open || isRecorded() || !hasControls()) return;
  const owner = presentOwner();
  isLoading = true;
  const answer = await request("GET", "/limits").catch(() => undefined);
  isLoading = false;
  if (answer && owner === presentOwner()) set({ limits: [...answer.blocks, ...answer.limits] });
}

export function loadLimitsWhile(condition) {
  isWanted = () => !document.hidden && condition();
}

follow(["blocks", "link"], loadLimits);
setInterval(loadLimits, EVERY_MS);
