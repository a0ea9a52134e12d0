// Phases, halts and the uncross, for users with the role "market".

import { compare } from "../base/decimal.js";
import { button, byId } from "../base/dom.js";
import { draw, isCall, may, state } from "../base/state.js";
import { words } from "../base/words.js";
import { assetPath } from "../link/http.js";
import { post } from "../link/messages.js";
import { command } from "../link/requests.js";
import { ask } from "./ask.js";

const COLLECTS = "Orders are collected. Nothing trades until the uncross.";
const PHASES = {
  PRE_OPEN: COLLECTS,
  OPENING_AUCTION: COLLECTS,
  CONTINUOUS: "Orders trade as they arrive.",
  CLOSING_AUCTION: COLLECTS,
  CLOSED: "All day orders expire, and new orders are refused.",
  HALTED: "Trading stops. Orders stay in the book, and can be cancelled or reduced.",
};

const titleOf = (phase) => (phase === "HALTED" ? "Halt" : words(phase));

async function run(asset, route, body, title) {
  const subject = `${asset.ticker}: ${title}`;
  const answer = await command(`${assetPath(asset)}/admin/${route}`, body, subject);
  if (answer) post({ subject, text: "Done" });
  return answer;
}

async function askPhase(phase) {
  const { asset } = state;
  const isCrossed = asset.bid && asset.ask && compare(asset.bid, asset.ask) >= 0;
  const uncrosses =
    phase === "CONTINUOUS" ? isCall(asset.phase) || isCrossed : phase === "CLOSED" && asset.phase === "CLOSING_AUCTION";
  const body = [uncrosses ? "The book is uncrossed first. " : "", PHASES[phase]];
  if (!(await ask({ title: `${asset.ticker}: ${titleOf(phase)}?`, body, yes: titleOf(phase) }))) return;
  if (uncrosses && !(await run(asset, "uncross", {}, "Uncross"))) return;
  run(asset, "phase", { phase }, titleOf(phase));
}

async function askUncross() {
  const { asset } = state;
  const body = ["All orders that cross trade at one price. The phase stays."];
  if (await ask({ title: `${asset.ticker}: Uncross?`, body, yes: "Uncross" })) run(asset, "uncross", {}, "Uncross");
}

const buttons = Object.keys(PHASES).map((phase) =>
  button(titleOf(phase), () => askPhase(phase), { value: phase, className: phase === "HALTED" ? "sell" : "" }),
);
byId("operator-controls").append(...buttons, button("Uncross", askUncross, { value: "UNCROSS" }));

draw(["session", "asset", "assets"], () => {
  byId("operator").hidden = !may("market") || !state.asset;
  for (const choice of buttons) choice.disabled = choice.value === state.asset?.phase;
});
