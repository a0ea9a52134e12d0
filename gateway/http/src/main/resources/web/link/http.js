// Requests to the present gateway.

import { exactName, markRows } from "../base/shards.js";
import { follow, hasChanges, state } from "../base/state.js";

const TIMEOUT_MS = 15_000;
const underWay = new Set();
/** The latest takeover that any gateway has stated, by cluster. */
const takeovers = new Map();

class RequestError extends Error {
  /** Status 0 means that no response came. */
  constructor(status, { code, message, refusal }) {
    super(message ?? `The gateway answered with status ${status}.`);
    this.status = status;
    this.code = code;
    this.refusal = refusal;
    /** Whether the request may have been carried out all the same. */
    this.unknown = status === 0 || (status >= 500 && status !== 503);
    /** Whether the same request may succeed later. */
    this.temporary = status === 0 || status === 429 || status >= 500;
  }
}

/** The id fits any path. But the gateway tries tickers first, and one may look like that id. Among shards, only the ticker names it. */
export function assetName({ assetID, ticker, shard }) {
  if (hasChanges() && shard === undefined) return exactName({ assetID });
  const isTaken = [...state.assets.values()].some((asset) => asset.ticker === String(assetID));
  return isTaken || shard !== undefined ? ticker : String(assetID);
}

export const assetPath = (asset) => `/assets/${encodeURIComponent(assetName(asset))}`;

export const pause = (ms) => new Promise((resolve) => setTimeout(resolve, ms));

/** A gateway of an earlier release states no takeover, and ignores the one in the request. */
function admitsSite(response) {
  const stated = response.headers.get("Tally-Takeover");
  for (const [, cluster, id] of (stated ?? "").matchAll(/(\w+)-(\d+)/g)) {
    if (Number(id) > (takeovers.get(cluster) ?? 0)) takeovers.set(cluster, Number(id));
  }
  return stated !== null || takeovers.size === 0;
}

export async function request(method, path, body, { headers, timeoutMs = TIMEOUT_MS } = {}) {
  const call = { gateway: state.link.gateway, control: new AbortController() };
  const timer = setTimeout(() => call.control.abort(), timeoutMs);
  underWay.add(call);
  const seen = takeovers.size > 0 && { "Tally-Takeover": [...takeovers].map((each) => each.join("-")).join() };
  let response;
  let answer;
  try {
    response = await fetch(`${call.gateway}/api/v1${path}`, {
      method,
      credentials: "include",
      signal: call.control.signal,
      headers: { ...headers, ...seen, ...(body && { "Content-Type": "application/json" }) },
      body: JSON.stringify(body),
    });
    const type = response.ok && response.headers.get("Content-Type")?.split(";")[0];
    if (type === "text/csv") return { csv: await response.text(), headers: response.headers };
    answer = await (type === "text/plain" ? response.text() : response.json());
  } catch {
    throw new RequestError(0, { message: "The gateway did not answer." });
  } finally {
    clearTimeout(timer);
    underWay.delete(call);
  }
  if (!admitsSite(response) && response.ok) {
    const message = "This gateway is of an old site, which a takeover has replaced.";
    throw new RequestError(method === "GET" ? 503 : 502, { code: "OUTDATED_SITE", message });
  }
  if (!response.ok) throw new RequestError(response.status, answer);
  return markRows(answer);
}

/** Retries until a gateway responds. Returns undefined once the response is no longer wanted. */
export async function read(path, isWanted) {
  for (let waitMs = 250; isWanted(); waitMs = Math.min(2 * waitMs, 4000)) {
    try {
      if (state.link.open) {
        const answer = await request("GET", path);
        return isWanted() ? answer : undefined;
      }
    } catch (error) {
      if (!error.temporary && isWanted()) throw error;
    }
    await pause(waitMs);
  }
  return undefined;
}

// A gateway that hangs must not hold up requests that its peer can serve.
follow(["link"], () => {
  for (const call of underWay) {
    if (call.gateway !== state.link.gateway) call.control.abort();
  }
});
