// Limits with their use. Only the exchange knows the use, so the page asks for it while it is shown.

import { follow, hasControls, isRecorded, set, state } from "../base/state.js";
import { presentOwner } from "./account.js";
import { request } from "./http.js";

const EVERY_MS = 2000;

let isWanted = () => false;
let isLoading = false;

/** After a failure, the next round asks again. */
export async function loadLimits() {
  const mayRead = state.session.user?.roles.some((role) => ["view", "read", "trade", "risk"].includes(role));
  if (isLoading || !isWanted() || !mayRead || !state.link.open || isRecorded() || !hasControls()) return;
  const owner = presentOwner();
  isLoading = true;
  const answer = await request("GET", "/limits?partial=true").catch(({ message }) => ({ message }));
  isLoading = false;
  if (owner !== presentOwner()) return;
  set({ limits: answer.limits ? [...answer.blocks, ...answer.limits] : state.limits, limitsProblem: answer.message });
}

export function loadLimitsWhile(condition) {
  isWanted = () => !document.hidden && condition();
}

follow(["blocks", "link"], loadLimits);
setInterval(loadLimits, EVERY_MS);
