// Signs a log-in with a key file. The private key never leaves the browser, and is not kept.

import { request } from "./http.js";

const MOST_BYTES = 16_384;

const fromBase64 = (text) =>
  Uint8Array.from(atob(text.replaceAll("-", "+").replaceAll("_", "/")), (letter) => letter.charCodeAt(0));

const hex = (bytes) => Array.from(new Uint8Array(bytes), (byte) => byte.toString(16).padStart(2, "0")).join("");

async function readKey(file) {
  try {
    const [, base64] = /BEGIN PRIVATE KEY-+([^-]+)/.exec(await file.slice(0, MOST_BYTES).text());
    return await crypto.subtle.importKey("pkcs8", fromBase64(base64), "Ed25519", true, ["sign"]);
  } catch (error) {
    if (!crypto.subtle || error.name === "NotSupportedError") {
      throw new Error("A key file needs a browser with Ed25519, and HTTPS or loopback. Use an API token.");
    }
    throw new Error(`${file.name} is not a private Ed25519 key. Choose a file from "tally keys new".`);
  }
}

/** The headers of a signed log-in. It has the gateway's time, because this computer's clock may be off. */
export async function signLogIn(file) {
  const key = await readKey(file);
  const { x: publicKey } = await crypto.subtle.exportKey("jwk", key);
  const emptyBody = hex(await crypto.subtle.digest("SHA-256", new Uint8Array()));
  const { timeMs } = await request("GET", "/session");
  const text = new TextEncoder().encode([timeMs, "POST", "/api/v1/session", emptyBody].join("\n"));
  return {
    "Tally-Key": hex(fromBase64(publicKey)),
    "Tally-Timestamp": timeMs,
    "Tally-Signature": hex(await crypto.subtle.sign("Ed25519", key, text)),
  };
}
