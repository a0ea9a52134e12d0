// The operator's panel: buttons for phases and the uncross, and a form for each other command that the user may send.

import { compare } from "../base/decimal.js";
import { button, byId, element } from "../base/dom.js";
import { draw, follow, isCall, isRecorded, may, state } from "../base/state.js";
import { words } from "../base/words.js";
import { assetPath } from "../link/http.js";
import { post } from "../link/messages.js";
import { command } from "../link/requests.js";
import { ask } from "./ask.js";
import { askCommand } from "./command-form.js";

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

const HAVE_BUTTONS = ["TRADING_PHASE", "UNCROSS"];
const otherCommands = () =>
  isRecorded() ? [] : (state.session.user?.commands ?? []).filter(({ name }) => !HAVE_BUTTONS.includes(name));

const chooser = byId("operator-command");
byId("operator-open").onclick = () => askCommand(otherCommands()[chooser.selectedIndex]);
follow(["session"], () => {
  chooser.replaceChildren(...otherCommands().map(({ name }) => element("option", { value: name }, words(name))));
});

draw(["session", "asset", "assets"], () => {
  const hasButtons = may("market") && Boolean(state.asset);
  const hasOthers = otherCommands().length > 0;
  byId("operator-controls").hidden = !hasButtons;
  byId("operator-more").hidden = !hasOthers;
  byId("operator").hidden = !hasButtons && !hasOthers;
  for (const choice of buttons) choice.disabled = choice.value === state.asset?.phase;
});
