// Numbers, times and the exchange's codes as a trader reads them.

import { abs, compare, sign } from "./decimal.js";

/** The codes for which traders have another term. */
const LABELS = new Map(
  Object.entries({
    DARK: "Limit if touched",
    DARK_ABOVE: "If touched above",
    DARK_BELOW: "If touched below",
    SLEEPING: "Untriggered",
    ELECTED: "Triggered",
    AT_BAND: "Waits at band",
    DEBT: "Debt repaid",
    CLOSE_OUT: "Liquidation",
    POOL: "Insurance fund",
    SHARES: "Quotas",
    AWAY: "Unavailable",
    MMP: "Market maker protection",
    MMP_GROUP: "Market maker protection: group",
    MMP_RESET: "Market maker protection: reset",
  }),
);

/** STOP_LIMIT becomes "Stop limit". */
export const words = (code = "") =>
  LABELS.get(code) ?? code.charAt(0).toUpperCase() + code.slice(1).toLowerCase().replaceAll("_", " ");

export const grouped = (text) => text?.replace(/\d+/, (whole) => whole.replace(/\B(?=(\d{3})+$)/g, ",")) ?? "–";

export const signed = (text) => (text && sign(text) > 0 ? "+" : "") + grouped(text);

export const money = (amount, currency) => (amount ? `${grouped(amount)} ${currency}` : "–");

export const percentText = (percent) => percent && `${grouped(percent)}%`;
export const leverageText = (leverage) => leverage && `${grouped(leverage)}×`;
export const feeText = ({ fee, feeCurrency }) => `${sign(fee) < 0 ? "Rebate" : "Fee"} ${money(abs(fee), feeCurrency)}`;

export const clock = (time) => time?.slice(11, 19) ?? "";

export const dateAndClock = (time) => time?.slice(0, 19).replace("T", " ") ?? "";

/** What a list lacks, or "" if the gateway has all of it. */
export const lacking = (what, keptFrom) =>
  keptFrom ? `Incomplete: this gateway has no ${what} from before ${dateAndClock(keptFrom.time)} UTC.` : "";

/** "0:07", "2:05:00" or "3 d 2:05:00" */
export function duration(ms) {
  const seconds = Math.max(0, Math.ceil(ms / 1000));
  const days = Math.floor(seconds / 86_400);
  const rest = clock(new Date((seconds % 86_400) * 1000).toJSON());
  return days > 0 ? `${days} d ${rest.replace(/^0/, "")}` : rest.replace(/^(00:)?0?/, "");
}

/** "8 h", "90 min" or "1.5 s" */
export function spanText(ms) {
  if (ms % 3_600_000 === 0) return `${ms / 3_600_000} h`;
  return ms % 60_000 === 0 ? `${ms / 60_000} min` : `${ms / 1000} s`;
}

/** Reads "2026-03-02 09:30", with or without seconds, as UTC. Undefined if there is no such time. */
export function readTime(text) {
  if (!/^\d{4}-\d\d-\d\d[ T]\d\d:\d\d(:\d\d)?$/.test(text)) return undefined;
  const written = text.replace(" ", "T");
  const time = new Date(`${written}Z`).toJSON();
  return time?.startsWith(written) ? time : undefined;
}

export const toneOfNumber = (text = "0") => ["sell", "", "buy"][sign(text) + 1];

/** Liquidation begins above 100. */
export const toneOfRatio = (ratio = "0") =>
  compare(ratio, "80") >= 0 ? "sell" : compare(ratio, "50") >= 0 ? "warn" : "";
export const toneOfSide = (side) => ({ BUY: "buy", SELL: "sell" })[side] ?? "warn";

export const toneOfPhase = (phase) => ({ CONTINUOUS: "buy", HALTED: "sell", CLOSED: "muted" })[phase] ?? "warn";

const REASONS = {
  REQUESTED: "on request",
  MASS_CANCEL: "by cancel all",
  IOC_REMAINDER: "the remainder could not trade immediately",
  FOK_NOT_FILLABLE: "it could not trade in full",
  MARKET_REMAINDER: "the book had no more liquidity for it within its worst price",
  FILL_LIMIT: "it reached the maximum number of fills for one order",
  REPLACED_BELOW_FILLED: "its new quantity was already filled",
  DISCONNECT: "its session lost the connection",
  SELF_TRADE: "it would have traded with your own order",
  OCO: "a linked order traded, was triggered or ended",
  MIN_QTY_NOT_FILLABLE: "less than its minimum could trade",
  AUCTION_REMAINDER: "its auction is over",
  WOULD_TRADE: "it is post-only and would have traded",
  PRICE_BAND: "it would have traded outside the price band or the collar",
  PRICE_COLLAR: "its price was outside the collar",
  KILLED: "by a kill switch",
  QUOTE_REPLACED: "a newer quote replaced it",
  LIMIT_EXCEEDED: "a limit did not allow it",
  BLOCKED: "you are blocked",
  INSUFFICIENT_FUNDS: "the account has insufficient funds",
  CLOSE_OUT: "your position was liquidated, in whole or in part",
  DELEVERAGED: "your position was deleveraged, in whole or in part",
  STALE_PRICE: "a price was in doubt, so you could only reduce positions, and not spend their collateral",
  POSITION_LIMIT: "it would have exceeded your position limit",
  NOT_REDUCING: "it is reduce-only and found no opposite position",
  POSITION_BOUND: "the exchange has reached its capacity limit on positions",
  FINAL_PRICE: "its instrument has expired",
  AMENDED: "it does not fit the new terms of its instrument",
  DELISTED: "its instrument was delisted",
  TAKEOVER: "the exchange was restored from a backup",
  MMP_TRIGGERED: "your market maker protection reached a limit",
  MMP_FROZEN: "your market maker protection is frozen after a trigger",
  FROZEN: "your money is frozen",
  MONEY_HELD: "your money is held after a restore",
};

export const reasonText = (code) => REASONS[code] ?? words(code).toLowerCase();

/** The account or session that a limit or block is for; empty if it is for the whole participant. */
export function partOf({ account, accountID, session, sessionID }) {
  if (accountID) return `account ${account || accountID}`;
  return sessionID ? `session ${session ?? sessionID}` : "";
}

/** The figures of a rejection, as pairs of a title and a text. */
export function refusalFigures({ limit, scope, value, asked, collarPrice, shortfall, currency } = {}) {
  return [
    [limit ? "Limit" : "Blocked", [words(limit), words(scope).toLowerCase()].filter(Boolean).join(", ")],
    ["Allowed", value && grouped(value)],
    ["Requested", asked && grouped(asked)],
    ["Collar", collarPrice],
    ["Shortfall", shortfall && money(shortfall, currency)],
  ].filter(([, text]) => text);
}
