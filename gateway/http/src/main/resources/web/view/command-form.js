// The form of any operator command, made from the parameters that the gateway lists for it.

import { element } from "../base/dom.js";
import { state } from "../base/state.js";
import { clock, readTime, words } from "../base/words.js";
import { assetPath } from "../link/http.js";
import { loadLimits } from "../link/limits.js";
import { post } from "../link/messages.js";
import { command } from "../link/requests.js";
import { createInput, faultOf } from "../ticket/input.js";
import { ask } from "./ask.js";

const KINDS = { INSTRUMENT: "choice", ENUM: "choice", PRICE: "price", QUANTITY: "quantity", TIME: "time" };
const ASSET_PATH = "/assets/{assetID}";

function ownerOf({ participant, account, session }) {
  const part = (account && `account ${account} of `) || (session && `session ${session} of `) || "";
  return part + participant;
}

function tradeOf({ assetID, tradeID }) {
  const trade = assetID === state.asset?.ticker && state.trades.find((each) => each.tradeID === tradeID);
  return `Trade ${tradeID} of ${assetID}${trade ? `, ${trade.qty} at ${trade.price},` : ""}`;
}

const DRASTIC = {
  BLOCK: (values) => `New orders of ${ownerOf(values)} are refused until an operator releases it. Live orders stay.`,
  KILL: (values) =>
    `All orders of ${ownerOf(values)} are cancelled. New ones are refused until an operator releases it.`,
  HALT: ({ assetID = "all instruments" }) => `Trading stops in ${assetID} until an operator resumes it.`,
  TRADE_BUST: (values) => `${tradeOf(values)} is cancelled for both sides. This cannot be undone.`,
};

const assetNamed = (wanted) => [...state.assets.values()].find(({ ticker }) => ticker === wanted);

const option = (value, text) => element("option", { value }, text);

const textOf = (input) => input.control.value.trim();

function createField(parameter, assetOf) {
  const kind = KINDS[parameter.kind] ?? "text";
  const input = createInput("command", { ...parameter, kind, label: words(parameter.label) }, assetOf);
  input.control.title = parameter.description;
  if (parameter.kind === "INSTRUMENT") {
    input.control.append(
      option("", parameter.optional ? "All" : ""),
      ...[...state.assets.values()].map(({ ticker }) => option(ticker, ticker)),
    );
    input.control.value = parameter.optional ? "" : (state.asset?.ticker ?? "");
  } else if (parameter.kind === "ENUM") {
    input.control.append(
      option("", parameter.optional ? "Not stated" : ""),
      ...parameter.words.map((word) => option(word, words(word))),
    );
  } else if (parameter.name === "tradeID") {
    const trades = state.trades.map(({ tradeID, time, qty, price }) =>
      option(tradeID, `${clock(time)} ${qty} at ${price}`),
    );
    input.row.append(element("datalist", { id: "recent-trades" }, ...trades));
    input.control.setAttribute("list", "recent-trades");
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

/** Sends a command, after a second question if it is drastic. The values are texts, by the names of the parameters. */
export async function confirmAndSend({ name, path }, values) {
  const effect = DRASTIC[name]?.(values);
  const body = [element("p", { className: "warn" }, effect)];
  if (effect && !(await ask({ title: `${words(name)}?`, body, yes: words(name), isDrastic: true }))) return;
  const { assetID, ...others } = values;
  const isInPath = path.startsWith(ASSET_PATH);
  const route = isInPath ? assetPath(assetNamed(assetID)) + path.slice(ASSET_PATH.length) : path;
  const subject = [words(name), ...Object.values(values)].join(" ");
  if (await command(route, isInPath ? others : values, subject)) post({ subject, text: "Done" });
  loadLimits();
}

/** Asks for the parameters of a command, and sends it. The form begins with the presets. */
export async function askCommand(definition, presets = {}) {
  const { name, description, parameters } = definition;
  const inputs = parameters.map((parameter) => createField(parameter, assetOf));
  for (const input of inputs) input.control.value = presets[input.name] ?? input.control.value;
  const symbol = inputs[parameters.findIndex(({ kind }) => kind === "INSTRUMENT")];
  function assetOf() {
    return assetNamed(symbol?.control.value);
  }
  const isAgreed = await ask({
    title: words(name),
    body: [element("p", {}, `${description}.`), ...inputs.map(({ row }) => row)],
    yes: "Send",
    faultOf: () => inputs.map((input) => faultOfField(input, assetOf())).find(Boolean),
  });
  if (!isAgreed) return;
  const sent = (input) => (input.kind === "time" ? readTime(textOf(input)) : textOf(input));
  confirmAndSend(definition, Object.fromEntries(inputs.filter(textOf).map((input) => [input.name, sent(input)])));
}
