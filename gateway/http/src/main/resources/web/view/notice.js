// The notice of a liquidation, deleveraging, a margin call, a haircut or a triggered alert. It stays until the trader
// dismisses it, also after a reload.

import { byId, setText } from "../base/dom.js";
import { marginText } from "../base/money.js";
import { describe, ending, isAlert } from "../base/order.js";
import { draw, follow, isRecorded, state } from "../base/state.js";
import { preferences } from "../base/storage.js";
import { dateAndClock } from "../base/words.js";
import { presentOwner } from "../link/account.js";
import { crc32 } from "../link/book.js";
import { focusTable } from "./blotter.js";

/** The last dismissed event of each shard. That of one cluster is under "seq". */
let dismissed = {};

const placeOf = ({ shard }) => shard ?? "seq";

/** It outlasts the session, so it does not name the user. */
const storageName = () => `dismissed.${crc32(presentOwner())}`;

const unreadEvents = () =>
  [...state.triggeredAlerts, ...state.marginEvents].filter((event) => event.seq > (dismissed[placeOf(event)] ?? 0));

const textsOf = (event) => (isAlert(event) ? { subject: describe(event), text: ending(event) } : marginText(event));

const redraw = draw(["marginEvents", "triggeredAlerts"], () => {
  const unread = unreadEvents();
  // Every settlement cycle may bring a haircut. It must not hide the loss of a position.
  const shown = unread.findLast(({ qty }) => qty) ?? unread.at(-1);
  const { subject, text } = shown ? textsOf(shown) : {};
  byId("notice").hidden = !shown;
  byId("notice").className = shown && isAlert(shown) ? "warn" : "sell";
  setText(byId("notice-title"), subject);
  setText(byId("notice-text"), shown && `${dateAndClock(shown.time)} UTC. ${text.replace(/\.?$/, ".")}`);
  byId("notice-more").hidden = unread.length < 2;
  setText(byId("notice-more"), unread.length < 2 ? "" : `${unread.length - 1} more`);
});

follow(["owner"], () => {
  dismissed = isRecorded() ? {} : preferences.get(storageName(), {});
});
byId("notice-more").onclick = () => focusTable("messages");
byId("notice-dismiss").onclick = () => {
  for (const event of unreadEvents()) dismissed[placeOf(event)] = Math.max(event.seq, dismissed[placeOf(event)] ?? 0);
  if (!isRecorded()) preferences.set(storageName(), dismissed);
  redraw();
};
