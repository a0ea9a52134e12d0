// The operator's panel: buttons for phases, limits and blocks, and a form for each other command that the user may send.

import { compare } from "../base/decimal.js";
import { button, byId, element } from "../base/dom.js";
import { commandNamed, draw, follow, hasControls, isCall, isRecorded, may, state } from "../base/state.js";
import { words } from "../base/words.js";
import { assetPath } from "../link/http.js";
import { post } from "../link/messages.js";
import { command } from "../link/requests.js";
import { ask } from "./ask.js";
import { askCommand } from "./command-form.js";
import { askNewCustomer } from "./customers.js";
import { gatewayCommands, NEW_CUSTOMER } from "./gateway-commands.js";

const COLLECTS = "Orders are collected. Nothing trades until the uncross.";
const PHASES = {
  PRE_OPEN: COLLECTS,
  OPENING_AUCTION: COLLECTS,
  CONTINUOUS: "Orders trade as they arrive.",
  CLOSING_AUCTION: COLLECTS,
  CLOSED: "All day orders expire, and new orders are rejected.",
  HALTED: "Trading stops. Orders stay in the book, and can be cancelled or reduced.",
};

const titleOf = (phase) => (phase === "HALTED" ? "Halt" : words(phase));

async function run(asset, route, body, title) {
  const subject = `${asset.ticker}: ${title}`;
  const answer = await command(`${assetPath(asset)}/admin/${route}`, body, subject);
  if (answer) post({ subject, text: "Done" });
  return answer;
}

/** With one command, no order can cross the book between the uncross and the phase. Older rules need two. */
async function uncrossInto(asset, phase) {
  const title = titleOf(phase);
  if (!hasControls()) return (await run(asset, "uncross", {}, "Uncross")) && run(asset, "phase", { phase }, title);
  const isInCall = isCall(asset.phase) || (await run(asset, "phase", { phase: "PRE_OPEN" }, "Pre open"));
  return isInCall && run(asset, "endAuction", { phase }, title);
}

async function askPhase(phase) {
  const { asset } = state;
  const uncrosses = () =>
    phase === "CONTINUOUS"
      ? isCall(asset.phase) || (asset.bid && asset.ask && compare(asset.bid, asset.ask) >= 0)
      : phase === "CLOSED" && asset.phase === "CLOSING_AUCTION";
  const body = [uncrosses() ? "The book is uncrossed first. " : "", PHASES[phase]];
  if (!(await ask({ title: `${asset.ticker}: ${titleOf(phase)}?`, body, yes: titleOf(phase) }))) return;
  // The schedule or a band may have changed the phase while the question was open.
  if (uncrosses()) uncrossInto(asset, phase);
  else run(asset, "phase", { phase }, titleOf(phase));
}

async function askUncross() {
  const { asset } = state;
  const body = ["All orders that cross trade at one price. The phase stays."];
  if (await ask({ title: `${asset.ticker}: Uncross?`, body, yes: "Uncross" })) run(asset, "uncross", {}, "Uncross");
}

const buttons = Object.keys(PHASES).map((phase) =>
  button(titleOf(phase), () => askPhase(phase), { value: phase, className: phase === "HALTED" ? "sell" : "" }),
);
const formButton = (title, name, presets) =>
  button(title, () => askCommand(commandNamed(name), presets?.()), {
    value: name,
    className: name === "KILL" ? "sell" : "",
  });
const resume = formButton("Resume", "RESUME", () => ({ assetID: state.asset.ticker }));
const bust = formButton("Bust", "TRADE_BUST");
const riskButtons = ["LIMIT", "BLOCK", "KILL", "RELEASE"].map((name) => formButton(words(name), name));
byId("operator-controls").append(...buttons, button("Uncross", askUncross, { value: "UNCROSS" }), resume, bust);
byId("operator-risk").append(...riskButtons);

const HAVE_BUTTONS = ["TRADING_PHASE", "UNCROSS", ...[bust, ...riskButtons].map(({ value }) => value)];
const otherCommands = () =>
  isRecorded() || !["market", "risk", "money", "admin"].some(may)
    ? []
    : [...state.session.user.commands.filter(({ name }) => !HAVE_BUTTONS.includes(name)), ...gatewayCommands()];

/** A form that replaces settings begins with the present ones. */
const presetsOf = ({ name }) =>
  ({
    PROTECTION: state.protection,
    PRICE_GUARD: { maxJump: state.marks.maxJump },
    LIQUIDATION_BUDGET: { amount: state.marks.budget },
  })[name];

const chooser = byId("operator-command");
byId("operator-open").onclick = () => {
  const chosen = otherCommands()[chooser.selectedIndex];
  if (chosen === NEW_CUSTOMER) askNewCustomer();
  else askCommand(chosen, presetsOf(chosen));
};
follow(["session", "exchange"], () => {
  chooser.replaceChildren(...otherCommands().map(({ name }) => element("option", { value: name }, words(name))));
});

draw(["session", "asset", "assets"], () => {
  const hasButtons = may("market") && Boolean(state.asset);
  const hasOthers = otherCommands().length > 0;
  byId("operator-controls").hidden = !hasButtons;
  byId("operator-risk").hidden = !commandNamed("LIMIT");
  byId("operator-more").hidden = !hasOthers;
  byId("operator").hidden = !hasButtons && !hasOthers;
  for (const choice of buttons) choice.disabled = choice.value === state.asset?.phase;
  for (const opener of [resume, bust]) opener.hidden = !commandNamed(opener.value);
  resume.disabled = state.asset?.phase !== "HALTED";
});
