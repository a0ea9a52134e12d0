// The dialog that asks before something is sent.

import { byId, element, setText } from "../base/dom.js";
import { follow } from "../base/state.js";

const dialog = byId("ask");
const form = byId("ask-form");

/**
 * Resolves with the answer. It does not take a yes while `faultOf` returns a text, and stays open if `send` then resolves
 * with one. Enter alone does not confirm what is drastic. `onInput` runs at first and after each change of a field.
 */
export function ask({ title, body, yes, faultOf, send, onInput, isDrastic, error, hasBack = true }) {
  setText(byId("ask-title"), title);
  setText(byId("ask-yes"), yes);
  setText(byId("ask-error"), error);
  byId("ask-yes").ariaDisabled = "false";
  byId("ask-no").hidden = !hasBack;
  form.oninput = form.onchange = onInput;
  onInput?.();
  byId("ask-body").replaceChildren(...body);
  dialog.showModal();
  dialog.querySelector("input")?.select();
  byId("ask-yes").classList.toggle("sell", Boolean(isDrastic));
  if (isDrastic) byId("ask-no").focus();
  return new Promise((resolve) => {
    dialog.onclose = () => dialog.open || resolve(false);
    form.onsubmit = async function submit(event) {
      event.preventDefault();
      if (byId("ask-yes").ariaDisabled === "true") return;
      let fault = faultOf?.();
      if (!fault && send) {
        setText(byId("ask-error"), "");
        byId("ask-yes").ariaDisabled = "true";
        fault = await send();
        // The user may have left, and opened another form.
        if (form.onsubmit !== submit) return;
        byId("ask-yes").ariaDisabled = "false";
      }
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
