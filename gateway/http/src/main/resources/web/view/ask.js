// The dialog that asks before something is sent.

import { byId, setText } from "../base/dom.js";
import { draw, follow } from "../base/state.js";
import { createFindings, firstError } from "./findings.js";

const dialog = byId("ask");
const form = byId("ask-form");
/** The question in the dialog. */
let shown;

function refresh() {
  shown?.refresh?.();
  setText(byId("ask-title"), shown && (shown.titleOf?.() ?? shown.title));
  setText(byId("ask-error"), shown?.error);
  byId("ask-yes").ariaDisabled = String(Boolean(shown?.isSending));
}

function show(question) {
  shown = question;
  refresh();
  byId("ask-body").replaceChildren(...(question?.body ?? []));
  if (!question) return dialog.close();
  const { yes, isDrastic, hasBack = true } = question;
  setText(byId("ask-yes"), yes);
  byId("ask-yes").classList.toggle("sell", Boolean(isDrastic));
  byId("ask-no").hidden = !hasBack;
  dialog.showModal();
  const field = dialog.querySelector("input");
  field?.select();
  if (isDrastic) byId("ask-no").focus();
  else if (!field) byId("ask-yes").focus();
}

/** Says no to the question in the dialog, and to the form that waits behind it. */
function drop() {
  for (let question = shown; question; question = question.behind) question.resolve(false);
}

/**
 * Resolves with the answer. It does not take a yes while `faultOf` returns a text, and stays open if `send` then resolves
 * with one. Enter alone does not confirm what `isDrastic`. `refresh` and `titleOf` run at first, and after each change of
 * a field or of the market. After a yes, the form `behind` the question comes back.
 */
export function ask(question) {
  if (!question.behind) drop();
  return new Promise((resolve) => show({ ...question, resolve }));
}

/** Asks only if `findingsOf` returns a warning. The dialog then follows the findings, and takes no yes after an error. */
export async function acceptWarnings(title, findingsOf, yes = "Send anyway") {
  if (!findingsOf().some(({ level }) => level === "warning")) return true;
  const findings = createFindings();
  return ask({
    title,
    body: [findings.node],
    yes,
    refresh: () => findings.show(findingsOf()),
    faultOf: () => firstError(findingsOf())?.text,
    behind: dialog.open && shown?.isSending ? shown : undefined,
  });
}

form.onsubmit = async (event) => {
  event.preventDefault();
  const question = shown;
  if (question.isSending) return;
  question.error = question.faultOf?.();
  if (!question.error && question.send) {
    question.isSending = true;
    byId("ask-yes").ariaDisabled = "true";
    setText(byId("ask-error"), "");
    question.error = await question.send();
    question.isSending = false;
    // The user may have left, and opened another form.
    if (shown !== question) return;
  }
  if (question.error) return refresh();
  show(question.behind);
  question.resolve(true);
};
form.oninput = form.onchange = refresh;
dialog.onclose = () => {
  if (dialog.open) return;
  drop();
  show(undefined);
};
draw(["book", "assets", "protection", "orders", "positions", "balances", "link", "preview"], refresh);

for (const closer of document.querySelectorAll("[data-close]")) {
  closer.addEventListener("click", () => closer.closest("dialog").close());
}

follow(["owner", "ownerLeft"], () => dialog.close());
