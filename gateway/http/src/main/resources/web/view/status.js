// Whether the data is live, which shards are unavailable, the exchange's time, whether the user is blocked, and the
// newest messages.

import { byId, element, keyedList, setText } from "../base/dom.js";
import { isAway } from "../base/shards.js";
import { draw, isRecorded, state } from "../base/state.js";
import { dateAndClock, partOf, words } from "../base/words.js";

const TOAST_MS = 6000;
const TOASTS = 2;
const NAMED_AWAY = 12;

const showPeers = keyedList(
  byId("later-peers"),
  (peer) => peer,
  (href) => ({ node: element("a", { href }, `Continue at ${new URL(href).host}`), update() {} }),
);

draw(["link", "session", "time"], () => {
  const { stale, gateway } = state.link;
  document.body.dataset.stale = Boolean(stale);
  byId("stale").hidden = !stale;
  showPeers(state.link.open ? [] : state.laterPeers);
  setText(byId("why-stale"), stale && `Not live. ${stale}…`);
  const where = gateway === location.origin ? "" : ` via ${new URL(gateway).host}`;
  setText(byId("link"), stale ? "Not live" : `${isRecorded() ? "Recorded day" : "Live"}${where}`);
  byId("link").className = `badge ${stale || isRecorded() ? "warn" : "buy"}`;
  setText(byId("clock"), state.time && `${dateAndClock(state.time)} UTC`);
});

draw(["shards", "assets", "asset", "link"], () => {
  const shards = [...state.shards.values()].filter(isAway).map(({ shard }) => shard);
  document.body.dataset.away = isAway(state.asset);
  byId("away").hidden = shards.length === 0 || Boolean(state.link.stale);
  if (byId("away").hidden) return;
  const tickers = [...state.assets.values()].filter(isAway).map(({ ticker }) => ticker);
  const more = tickers.length > NAMED_AWAY ? ` and ${tickers.length - NAMED_AWAY} more` : "";
  const which = shards.length > 1 ? `shards ${shards.join(", ")}` : `shard ${shards[0]}`;
  setText(
    byId("away-title"),
    `Unavailable: ${tickers.slice(0, NAMED_AWAY).join(", ") || `the instruments of ${which}`}${more}.`,
  );
  setText(
    byId("away-text"),
    `The gateway receives no updates from ${which}. Your orders there cannot be changed now. ` +
      "Your data from there may be stale or missing. All other instruments keep trading.",
  );
});

draw(["blocks"], () => {
  // A block is set on each shard.
  const [first, ...rest] = new Set(
    state.blocks.map((block) => [words(block.status), partOf(block)].filter(Boolean).join(": ")),
  );
  const others = rest.length > 0 ? ` +${rest.length}` : "";
  byId("blocked").hidden = !first;
  setText(byId("blocked"), first && first + others);
});

const showToasts = keyedList(
  byId("toasts"),
  (message) => message,
  ({ tone, subject = "", text }) => ({
    node: element("p", { className: tone }, element("strong", {}, subject), element("div", {}, text)),
    update() {},
  }),
);

const drawToasts = draw(["messages"], () => {
  const isNew = ({ past, postedMs }) => !past && Date.now() - postedMs < TOAST_MS;
  showToasts(state.messages.slice(0, TOASTS).filter(isNew).reverse());
});
setInterval(drawToasts, 1000);
