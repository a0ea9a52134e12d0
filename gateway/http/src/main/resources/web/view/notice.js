// The notice of a liquidation, deleveraging, a margin call or a haircut. It stays until the trader dismisses it, also after a reload.

import { byId, setText } from "../base/dom.js";
import { marginText } from "../base/money.js";
import { draw, follow, isRecorded, state } from "../base/state.js";
import { preferences } from "../base/storage.js";
import { dateAndClock } from "../base/words.js";
import { presentOwner } from "../link/account.js";
import { focusTable } from "./blotter.js";

/** The last dismissed event of each shard. That of one cluster is under "seq". */
let dismissed = {};

const placeOf = ({ shard }) => shard ?? "seq";

const storageName = () => `dismissed.${state.session.user.participant}`;

const redraw = draw(["marginEvents"], () => {
  const unread = state.marginEvents.filter((event) => event.seq > (dismissed[placeOf(event)] ?? 0));
  // Every settlement cycle may bring a haircut. It must not hide the loss of a position.
  const shown = unread.findLast(({ qty }) => qty) ?? unread.at(-1);
  byId("notice").hidden = !shown;
  if (!shown) return;
  const { subject, text } = marginText(shown);
  setText(byId("notice-title"), subject);
  setText(byId("notice-text"), `${dateAndClock(shown.time)} UTC. ${text}.`);
  byId("notice-more").hidden = unread.length < 2;
  setText(byId("notice-more"), `${unread.length - 1} more`);
});

follow(["owner"], () => {
  const { owner, ...seqs } = preferences.get(storageName(), {});
  dismissed = owner === presentOwner() && !isRecorded() ? seqs : {};
});
byId("notice-more").onclick = () => focusTable("messages");
byId("notice-dismiss").onclick = () => {
  for (const event of state.marginEvents) dismissed[placeOf(event)] = event.seq;
  if (!isRecorded()) preferences.set(storageName(), { owner: presentOwner(), ...dismissed });
  redraw();
};
