// The forms of commands that the gateway composes, which the exchange's dictionary therefore lacks.

import { hasShards } from "../base/shards.js";
import { hasChanges, may } from "../base/state.js";

const field = (name, more) => ({ name, label: name, kind: "TEXT", optional: false, description: "", ...more });
const form = (name, path, description, ...parameters) => ({ name, path: `/admin/${path}`, description, parameters });
const roles = (...words) => field("roles", { kind: "SET", optional: true, words });

const OWNER = field("participant");
const LABEL = field("label", { optional: true });
export const NEW_TOKEN = form("NEW_TOKEN", "token", "Creates an API token", OWNER, roles("view", "trade"), LABEL);
/** It has a form of its own. */
export const NEW_CUSTOMER = { name: "NEW_CUSTOMER" };
const OF_CUSTOMERS = [
  NEW_CUSTOMER,
  form("NEW_PARTICIPANT", "participant", "Creates a participant", OWNER, roles("trader")),
  form("NEW_ACCOUNT", "account", "Creates an account", OWNER, field("account")),
  NEW_TOKEN,
  form("REVOKE_TOKEN", "revokeToken", "Revokes an API token", field("tokenID", { label: "token id" })),
];
const MOVE = form(
  "MOVE",
  "move",
  "Moves an instrument to another shard",
  field("ticker", { label: "symbol", kind: "INSTRUMENT" }),
  field("toShard", { label: "to shard" }),
  field("price", { label: "final price", kind: "PRICE", optional: true }),
);

export const gatewayCommands = () => [
  ...(may("admin") ? OF_CUSTOMERS : []),
  ...(may("market") && hasShards() && hasChanges() ? [MOVE] : []),
];
