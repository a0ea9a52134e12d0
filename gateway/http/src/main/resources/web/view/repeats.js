// One press is one request. A held key, a bouncing key and a double click send nothing more, and confirm no warning.

const REPEAT_MS = 500;
const KEYS = ["Enter", "Delete"];

let last = {};

/** The `press` names what may send a request. Anything else that the trader does between two of them makes both count. */
function note(event, press, isRepeat) {
  const isEcho = press === last.press && event.timeStamp - last.timeMs < REPEAT_MS;
  last = { press, timeMs: event.timeStamp };
  if (!isRepeat && !(press && isEcho)) return;
  event.preventDefault();
  event.stopPropagation();
}

function onKey(event) {
  const { key, target } = event;
  const maySend = KEYS.includes(key) || (key === " " && target.matches("[type=submit]"));
  // There, Enter only copies a price into the ticket.
  const takesPrice = target.closest("#ladder, #depth");
  note(event, maySend && !takesPrice && key, maySend && event.repeat);
}

function onClick(event) {
  const button = event.target.closest("button");
  // A key made this click, and was noted itself.
  if (button && event.detail === 0) return;
  const maySend = button?.matches("[type=submit], .actions > *, .close");
  note(event, button?.id === "send" && "click", maySend && event.detail > 1);
}

document.addEventListener("keydown", onKey, { capture: true });
document.addEventListener("click", onClick, { capture: true });
