// The form of any operator command, made from the parameters that the gateway lists for it.

import { button, byId, element, setText } from "../base/dom.js";
import { isDerivative } from "../base/money.js";
import { hasShards } from "../base/shards.js";
import { hasSafeguards, state } from "../base/state.js";
import { clock, readTime, words } from "../base/words.js";
import { presentOwner } from "../link/account.js";
import { assetPath, request } from "../link/http.js";
import { loadLimits } from "../link/limits.js";
import { post, problem } from "../link/messages.js";
import { command } from "../link/requests.js";
import { amountFault, createInput, faultOf, textOf } from "../ticket/input.js";
import { ask } from "./ask.js";

const KINDS = {
  INSTRUMENT: "choice",
  CURRENCY: "choice",
  ENUM: "choice",
  PRICE: "price",
  QUANTITY: "quantity",
  TIME: "time",
  AMOUNT: "amount",
  RATE: "rate",
};
const ASSET_PATH = "/assets/{assetID}";
const OF_DERIVATIVES = [
  "MARK",
  "INDEX",
  "FUNDING",
  "FINAL_PRICE",
  "INSURANCE",
  "PAYOUT",
  "LIQUIDATION_BUDGET",
  "LIQUIDATION_FEE",
  "FUNDING_TERMS",
  "BASIS",
  "PRICE_GUARD",
  "PRICE_CONFIRMATION",
];
// These take a currency in place of an instrument.
const OF_POOLS = ["INSURANCE", "PAYOUT"];

let currencies = [];

function ownerOf({ participant, account, session }) {
  const part = (account && `account ${account} of `) || (session && `session ${session} of `) || "";
  return part + participant;
}

function tradeOf({ assetID, tradeID }) {
  const trade = assetID === state.asset?.ticker && state.trades.find((each) => each.tradeID === tradeID);
  return `Trade ${tradeID} of ${assetID}${trade ? `, ${trade.qty} at ${trade.price},` : ""}`;
}

const DRASTIC = {
  BLOCK: (values) => `New orders from ${ownerOf(values)} are rejected until an operator releases it. Live orders stay.`,
  KILL: (values) =>
    `All orders of ${ownerOf(values)} are cancelled. New ones are rejected until an operator releases it.`,
  HALT: ({ assetID = "all instruments" }) => `Trading stops in ${assetID} until an operator resumes it.`,
  TRADE_BUST: (values) => `${tradeOf(values)} is cancelled for both sides. This cannot be undone.`,
  WITHDRAWAL: ({ amount, currency, account }) => `${amount} ${currency} leaves account ${account} and the exchange.`,
  PAYOUT: ({ amount, source, assetID, currency = assetID }) =>
    `${amount} from the ${words(source).toLowerCase()} of ${currency} leaves the exchange.`,
  MARK: ({ assetID, price = "a computed mark price" }) =>
    `All positions in ${assetID} are settled at ${price}. Those that then lack margin are liquidated.`,
  INDEX: ({ assetID, price }) =>
    hasSafeguards() &&
    `The mark price of ${assetID} is held near ${price}. Positions that then lack margin are liquidated.`,
  PRICE_CONFIRMATION: ({ assetID, price }) =>
    `${assetID} takes the price ${price} despite its guard. Positions that then lack margin are liquidated.`,
  BASIS: ({ assetID }) =>
    `The next index price moves the mark price of ${assetID} to the new basis. Positions that then lack margin are liquidated.`,
  FINAL_PRICE: ({ assetID, price }) =>
    `${assetID} is settled at ${price} and closed permanently. All its orders and positions end.`,
  AMEND: ({ assetID }) => `Orders in ${assetID} that do not fit the new terms are cancelled.`,
  DELIST: ({ assetID }) => `${assetID} is removed, and all its orders and positions end. This cannot be undone.`,
  MOVE: ({ ticker, toShard }) => `${ticker} is listed again on shard ${toShard}. All its orders and positions end.`,
  ROLES: ({ participant, roles }) => `${participant} loses every role but ${roles}.`,
  FREEZE: (values) => `All orders of ${ownerOf(values)} are cancelled. New orders and payments are rejected.`,
  ACCOUNT_CLOSURE: ({ account }) => `Account ${account} is closed. This cannot be undone.`,
  PARTICIPANT_CLOSURE: ({ participant }) => `${participant} is closed, with its accounts, keys and API tokens.`,
};

const assetNamed = (wanted) => [...state.assets.values()].find(({ ticker }) => ticker === wanted);

const option = (value, text) => element("option", { value }, text);

const isSymbol = ({ kind }) => kind === "INSTRUMENT" || kind === "CURRENCY";

const currencyNamed = (wanted) => currencies.find(({ currency }) => currency === wanted);

function symbolsFor(name, parameter) {
  const symbols = [...new Set(currencies.map(({ currency }) => currency))];
  if (parameter.kind === "CURRENCY") return symbols;
  const assets = [...state.assets.values()].filter((asset) => !OF_DERIVATIVES.includes(name) || isDerivative(asset));
  return [...assets.map(({ ticker }) => ticker), ...(OF_POOLS.includes(name) ? symbols : [])];
}

function createField(name, parameter, assetOf) {
  // New instrument parameters need not fit the present tick and lot.
  const kind = (name === "AMEND" && !isSymbol(parameter) ? undefined : KINDS[parameter.kind]) ?? "text";
  const label = parameter.kind === "CURRENCY" ? "Currency" : words(parameter.label);
  const input = createInput("command", { ...parameter, kind, label }, assetOf);
  input.control.title = parameter.description;
  if (isSymbol(parameter)) {
    const symbols = symbolsFor(name, parameter);
    input.control.append(
      option("", parameter.optional ? "All" : ""),
      ...symbols.map((symbol) => option(symbol, symbol)),
    );
    const usual = [state.asset?.ticker, state.asset?.clearing?.currency].find((symbol) => symbols.includes(symbol));
    input.control.value = parameter.optional ? "" : (usual ?? "");
  } else if (parameter.kind === "ENUM") {
    input.control.append(
      option("", parameter.optional ? "Not set" : ""),
      ...parameter.words.map((word) => option(word, words(word))),
    );
  } else if (parameter.kind === "ACCOUNT" && !parameter.optional) {
    input.control.placeholder = "OWNER/name";
  } else if (parameter.kind === "SET") {
    input.control.placeholder = parameter.words.join(",").toLowerCase();
  } else if (parameter.removable) {
    input.control.placeholder = "a value, or off";
  } else if (kind === "rate") {
    input.control.placeholder = "computed, or like 0.0001";
  } else if (parameter.name === "tradeID") {
    const trades = state.trades.map(({ tradeID, time, qty, price }) =>
      option(tradeID, `${clock(time)} ${qty} at ${price}`),
    );
    input.row.append(element("datalist", { id: "recent-trades" }, ...trades));
    input.control.setAttribute("list", "recent-trades");
  }
  return input;
}

/** The limits on an order's quantity do not hold here, and the exchange judges a zero. */
function faultOfField(name, input, symbol) {
  const asset = assetNamed(symbol);
  const text = textOf(input);
  if (!text) return input.optional ? undefined : `${input.label} is missing.`;
  if (input.kind === "amount") {
    if (name === "LIQUIDATION_BUDGET" && /^0(\.0+)?$/.test(text)) return undefined;
    const currency = currencyNamed(asset?.clearing?.currency ?? symbol);
    return currency ? amountFault(input.label, text, currency) : `${input.label} needs a currency.`;
  }
  if (["price", "quantity"].includes(input.kind) && !asset) return `${input.label} needs an instrument.`;
  return text === "0" ? undefined : faultOf({ kind: input.kind, label: input.label }, text, asset);
}

export function showToken({ participant, tokenID, token }) {
  const note = token
    ? `${participant} logs in with it at ${location.origin}. Copy it now. It cannot be shown again.`
    : "The answer with its secret was lost. Revoke it.";
  const secret = element("input", { id: "new-token", value: token ?? "", readOnly: true, ariaLabel: "API token" });
  const copy = button(
    "Copy",
    () =>
      navigator.clipboard.writeText(token).then(
        () => setText(copy, "Copied"),
        () => secret.select(),
      ),
    { hidden: !token || !navigator.clipboard },
  );
  ask({ title: `API token ${tokenID}`, body: [element("p", {}, note), secret, copy], yes: "Done", hasBack: false });
}

/**
 * Sends a command, after a second question if it is drastic. The values are texts or null, by parameter name.
 * Resolves with the text of a rejection.
 */
export async function confirmAndSend({ name, path }, values) {
  const asset = assetNamed(values.assetID);
  const effect = DRASTIC[name]?.(values);
  const body = [element("p", { className: "warn" }, effect)];
  if (effect && !(await ask({ title: `${words(name)}?`, body, yes: words(name), isDrastic: true }))) return;
  const { assetID, ...others } = values;
  const isInPath = path.startsWith(ASSET_PATH);
  if (isInPath && !asset) return problem(`Not sent: ${assetID} was renamed or delisted`, words(name));
  const route = isInPath ? assetPath(asset) + path.slice(ASSET_PATH.length) : path;
  const subject = [words(name), ...Object.values(values).map((value) => value ?? "off")].join(" ");
  let refusal;
  const onRefused = (text) => {
    refusal = text;
  };
  const answer = await command(route, isInPath ? others : values, subject, { onRefused });
  if (answer) post({ subject, text: answer.notes?.length > 0 ? `Done. ${answer.notes.join(" ")}` : "Done" });
  if (answer?.tokenID && !answer.revoked) showToken(answer);
  loadLimits();
  return refusal;
}

/** Money is on one shard. Any other command finds its shard, or goes to all, unless one is chosen. */
function shardParameter({ name, path, parameters }) {
  if (!hasShards() || name === "MOVE" || path.startsWith(ASSET_PATH)) return [];
  const optional = OF_POOLS.includes(name) || !parameters.some(({ kind }) => kind === "AMOUNT");
  const numbers = [...state.shards.keys()].map(String);
  return [{ name: "shard", label: "shard", kind: "ENUM", optional, words: numbers, description: "Only this shard" }];
}

/** Asks for the parameters of a command, and sends it. The form begins with the presets. */
export async function askCommand(definition, presets = {}) {
  const { name, description } = definition;
  const parameters = [...definition.parameters, ...shardParameter(definition)];
  if (parameters.some(({ kind }) => kind === "AMOUNT")) {
    const loaded = await request("GET", "/currencies").catch((error) => problem(error.message, words(name)));
    if (!loaded) return;
    currencies = loaded;
  }
  const inputs = parameters.map((parameter) => createField(name, parameter, assetOf));
  for (const input of inputs) input.control.value = presets[input.name] ?? input.control.value;
  const symbol = inputs[parameters.findIndex(isSymbol)];
  function assetOf() {
    return assetNamed(symbol?.control.value);
  }
  const sent = (input) => (input.kind === "time" ? readTime(textOf(input)) : textOf(input));
  // The gateway keeps a setting that is left out, so one that the user has emptied or switched off is sent as null.
  const isRemoved = (input, index) =>
    parameters[index].removable && (textOf(input) ? textOf(input) === "off" : Boolean(presets[input.name]));
  const entryOf = (input, index) => {
    if (isRemoved(input, index)) return [[input.name, null]];
    return textOf(input) ? [[input.name, sent(input)]] : [];
  };
  const owner = presentOwner();
  const form = {
    title: words(name),
    body: [element("p", {}, `${description}.`), ...inputs.map(({ row }) => row)],
    yes: "Send",
    faultOf: () => inputs.map((input) => faultOfField(name, input, symbol?.control.value)).find(Boolean),
  };
  const send = () => confirmAndSend(definition, Object.fromEntries(inputs.flatMap(entryOf)));
  if (!DRASTIC[name]) return ask({ ...form, send });
  // The second question takes the form's place, so a rejection brings the form back.
  while (await ask(form)) {
    form.error = await send();
    if (!form.error || byId("ask").open || owner !== presentOwner()) return;
  }
}
