// Whether the data is live, the exchange's time, whether the user is blocked, and the newest messages.

import { byId, element, keyedList, setText } from "../base/dom.js";
import { draw, isRecorded, state } from "../base/state.js";
import { dateAndClock, partOf, words } from "../base/words.js";

const TOAST_MS = 6000;
const TOASTS = 2;

const showPeers = keyedList(
  byId("later-peers"),
  (peer) => peer,
  (href) => ({ node: element("a", { href }, `Go on at ${new URL(href).host}`), update() {} }),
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

draw(["blocks"], () => {
  const [first] = state.blocks;
  const others = state.blocks.length > 1 ? ` +${state.blocks.length - 1}` : "";
  byId("blocked").hidden = !first;
  setText(byId("blocked"), first && [words(first.status), partOf(first)].filter(Boolean).join(": ") + others);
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
