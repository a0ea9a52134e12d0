// The controls of a recorded day.

import { byId, setText } from "../base/dom.js";
import { draw, isRecorded, state } from "../base/state.js";
import { dateAndClock, readTime } from "../base/words.js";
import { problem } from "../link/messages.js";
import { send } from "../link/socket.js";

const SPEEDS = [0.1, 0.5, 1, 2, 10, 60, 300, 1000, 10000];

const [slider, speeds, field] = ["seek", "speed", "go-to-time"].map(byId);
let isSliding = false;

const secondsOf = (time) => Date.parse(time) / 1000;
const timeOf = (seconds) => new Date(seconds * 1000).toISOString();
const control = (fields) => isRecorded() && send({ op: "replay", ...fields });

export const togglePlay = () => control({ playing: !state.replay?.playing });

export const skip = (seconds) => state.replay && control({ seek: timeOf(secondsOf(state.replay.time) + seconds) });

speeds.append(...SPEEDS.map((speed) => new Option(`${speed}×`, speed)));
speeds.onchange = () => control({ speed: Number(speeds.value) });
byId("play").onclick = togglePlay;
slider.oninput = () => {
  isSliding = true;
  field.value = dateAndClock(timeOf(slider.value));
};
slider.onchange = () => {
  isSliding = false;
  control({ seek: timeOf(slider.value) });
};
slider.onblur = slider.onpointerleave = () => {
  isSliding = false;
};
byId("go-to").onsubmit = (event) => {
  event.preventDefault();
  const text = field.value.trim();
  const seek = readTime(text) ?? readTime(`${state.replay.time.slice(0, 10)} ${text}`);
  if (!seek) return problem(`"${text}" is not a valid time. Write it like 09:30 or 2027-03-02 09:30:15.`);
  control({ seek });
  field.blur();
};

draw(["replay", "session"], () => {
  byId("replay").hidden = !isRecorded() || !state.replay;
  if (byId("replay").hidden) return;
  const { playing, seeking, speed, first, last, time } = state.replay;
  setText(byId("play"), playing ? "Pause" : "Play");
  if (![...speeds.options].some(({ value }) => Number(value) === speed)) speeds.append(new Option(`${speed}×`, speed));
  if (document.activeElement !== speeds) speeds.value = speed;
  if (isSliding) return;
  if (document.activeElement !== field) field.value = seeking ? "Seeking…" : dateAndClock(time);
  if (seeking) return;
  Object.assign(slider, { min: Math.floor(secondsOf(first)), max: Math.ceil(secondsOf(last)), value: secondsOf(time) });
  slider.ariaValueText = dateAndClock(time);
});
