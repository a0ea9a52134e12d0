// The dialog that asks before something is sent.

import { byId, element, setText } from "../base/dom.js";
import { follow } from "../base/state.js";

const dialog = byId("ask");

/** Resolves with the answer. It does not take a yes while `faultOf` returns a text. Enter alone does not confirm what is drastic. */
export function ask({ title, body, yes, faultOf, isDrastic }) {
  setText(byId("ask-title"), title);
  setText(byId("ask-yes"), yes);
  setText(byId("ask-error"), "");
  byId("ask-body").replaceChildren(...body);
  dialog.showModal();
  dialog.querySelector("input")?.select();
  byId("ask-yes").classList.toggle("sell", Boolean(isDrastic));
  if (isDrastic) byId("ask-no").focus();
  return new Promise((resolve) => {
    dialog.onclose = () => dialog.open || resolve(false);
    byId("ask-form").onsubmit = (event) => {
      event.preventDefault();
      const fault = faultOf?.();
      setText(byId("ask-error"), fault);
      if (fault) return;
      dialog.close();
      resolve(true);
    };
  });
}

export async function acceptWarnings(title, findings) {
  const warnings = findings.filter(({ level }) => level === "warning");
  const body = warnings.map(({ text }) => element("p", { className: "warn" }, text));
  return body.length === 0 || ask({ title, body, yes: "Send anyway" });
}

for (const closer of document.querySelectorAll("[data-close]")) {
  closer.addEventListener("click", () => closer.closest("dialog").close());
}

follow(["owner"], () => dialog.close());
