// The proof that a fill is in the sealed record, as a file to keep.

import { element, save, setText } from "../base/dom.js";
import { onShard } from "../base/shards.js";
import { pause, request } from "../link/http.js";

const SEAL_WAIT_MS = 500;
const SEAL_ATTEMPTS = 8;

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
      const content = await fetchSealed(path);
      save(file, typeof content === "string" ? content : JSON.stringify(content));
      setText(status, doneText);
    } catch (error) {
      setText(status, `Not available: ${error.message}`);
    }
    isBusy = false;
  };
  return button;
}

/** The buttons below the step of a fill. */
export function proofOffer(seq, { side, shard, assetID }) {
  const own = shard === undefined ? "" : `shard-${shard}-`;
  const [file, key] = [`${own}fill-${seq}.tlog-proof`, `${own}seal-public-key`];
  const instrument = `${own}instrument-${assetID}.json`;
  const status = element("small", { className: "muted" });
  const howTo = `Keep the three files. To check them: tally seal verify --public-key ${key} --instruments ${instrument} ${file}`;
  return element(
    "div",
    { className: "proof" },
    downloadButton("proof", "Download proof", onShard(`/fills/${seq}/proof?side=${side}`, shard), file, status, howTo),
    downloadButton("seal-key", "Public key", onShard("/seal/key", shard), key, status, howTo),
    downloadButton(
      "instrument",
      "Instrument",
      onShard(`/assets/instrument:${assetID}`, shard),
      instrument,
      status,
      howTo,
    ),
    status,
  );
}
