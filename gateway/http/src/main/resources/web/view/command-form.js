// The form of any operator command, made from the parameters that the gateway lists for it.

import { element } from "../base/dom.js";
import { state } from "../base/state.js";
import { readTime, words } from "../base/words.js";
import { assetPath } from "../link/http.js";
import { post } from "../link/messages.js";
import { command } from "../link/requests.js";
import { createInput, faultOf } from "../ticket/input.js";
import { ask } from "./ask.js";

const KINDS = { INSTRUMENT: "choice", ENUM: "choice", PRICE: "price", QUANTITY: "quantity", TIME: "time" };
const ASSET_PATH = "/assets/{assetID}";

const option = (value, text) => element("option", { value }, text);

const textOf = (input) => input.control.value.trim();

function createField(parameter, assetOf) {
  const kind = KINDS[parameter.kind] ?? "text";
  const input = createInput("command", { ...parameter, kind, label: words(parameter.label) }, assetOf);
  input.control.title = parameter.description;
  if (parameter.kind === "INSTRUMENT") {
    input.control.append(option("", ""), ...[...state.assets.values()].map(({ ticker }) => option(ticker, ticker)));
    input.control.value = parameter.optional ? "" : (state.asset?.ticker ?? "");
  } else if (parameter.kind === "ENUM") {
    input.control.append(option("", ""), ...parameter.words.map((word) => option(word, words(word))));
  }
  return input;
}

/** The bounds of an order's quantity do not hold here, and the exchange judges a zero. */
function faultOfField(input, asset) {
  const text = textOf(input);
  if (!text) return input.optional ? undefined : `${input.label} is missing.`;
  if (["price", "quantity"].includes(input.kind) && !asset) return `${input.label} needs an instrument.`;
  return text === "0" ? undefined : faultOf({ kind: input.kind, label: input.label }, text, asset);
}

/** Asks for the parameters of a command, and sends it. */
export async function askCommand({ name, path, description, parameters }) {
  const inputs = parameters.map((parameter) => createField(parameter, assetOf));
  const symbol = inputs[parameters.findIndex(({ kind }) => kind === "INSTRUMENT")];
  function assetOf() {
    return [...state.assets.values()].find(({ ticker }) => ticker === symbol?.control.value);
  }
  const isAgreed = await ask({
    title: words(name),
    body: [element("p", {}, `${description}.`), ...inputs.map(({ row }) => row)],
    yes: "Send",
    faultOf: () => inputs.map((input) => faultOfField(input, assetOf())).find(Boolean),
  });
  if (!isAgreed) return;
  const given = inputs.filter(textOf);
  const isInPath = path.startsWith(ASSET_PATH);
  const body = Object.fromEntries(
    given
      .filter((input) => !isInPath || input !== symbol)
      .map((input) => [input.name, input.kind === "time" ? readTime(textOf(input)) : textOf(input)]),
  );
  const subject = [words(name), ...given.map(textOf)].join(" ");
  const route = isInPath ? assetPath(assetOf()) + path.slice(ASSET_PATH.length) : path;
  if (await command(route, body, subject)) post({ subject, text: "Done" });
}
