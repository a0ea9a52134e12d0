// The proof that a fill is in the sealed record, as a file to keep.

import { element, setText } from "../base/dom.js";
import { pause, request } from "../link/http.js";

const SEAL_WAIT_MS = 500;
const SEAL_ATTEMPTS = 8;

function save(name, text) {
  const href = URL.createObjectURL(new Blob([text], { type: "application/octet-stream" }));
  element("a", { href, download: name }).click();
  setTimeout(() => URL.revokeObjectURL(href), 60_000);
}

/** A new fill is sealed at the end of its block, within about a second. */
async function fetchSealed(path) {
  for (let attempt = 1; ; attempt++) {
    try {
      return await request("GET", path);
    } catch (error) {
      if (error.code !== "NOT_SEALED_YET" || attempt === SEAL_ATTEMPTS) throw error;
    }
    await pause(SEAL_WAIT_MS);
  }
}

function downloadButton(name, label, path, file, status, doneText) {
  const button = element("button", { type: "button", name }, label);
  let isBusy = false;
  button.onclick = async () => {
    if (isBusy) return;
    isBusy = true;
    setText(status, "Asking the gateway…");
    try {
      save(file, await fetchSealed(path));
      setText(status, doneText);
    } catch (error) {
      setText(status, `Not available: ${error.message}`);
    }
    isBusy = false;
  };
  return button;
}

/** The buttons below the step of a fill. */
export function proofOffer(seq, side) {
  const file = `fill-${seq}.tlog-proof`;
  const status = element("small", { className: "muted" });
  const howTo = `Keep the proof and the public key. To check them: tally seal verify --public-key seal-public-key ${file}`;
  return element(
    "div",
    { className: "proof" },
    downloadButton("proof", "Download proof", `/fills/${seq}/proof?side=${side}`, file, status, howTo),
    downloadButton("seal-key", "Public key", "/seal/key", "seal-public-key", status, howTo),
    status,
  );
}
