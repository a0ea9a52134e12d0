// The sizes of the panels, the view of a phone, and the theme. The browser remembers them.

import { button, byId, onDrag, setText } from "../base/dom.js";
import { changed } from "../base/state.js";
import { preferences } from "../base/storage.js";
import { words } from "../base/words.js";

const VIEWS = ["markets", "chart", "trade", "orders"];
const ARROWS = { ArrowLeft: [-16, 0], ArrowRight: [16, 0], ArrowUp: [0, -16], ArrowDown: [0, 16] };
const root = document.documentElement;

/** `growth` turns a movement of the splitter into a change of its panel's size. */
function splitter(name, { least, usual, most }, growth) {
  const node = Object.assign(byId(`${name}-splitter`), { tabIndex: 0, ariaValueMin: least, ariaValueMax: most });
  let size;
  let sizeAtStart;
  const resize = (wanted) => {
    size = Math.round(Math.max(least, Math.min(most, wanted)));
    node.ariaValueNow = size;
    root.style.setProperty(`--${name}-size`, `${size}px`);
    preferences.set(`${name}-size`, size);
  };
  onDrag(node, {
    start(event) {
      event.preventDefault();
      sizeAtStart = size;
    },
    move: (x, y) => resize(sizeAtStart + growth(x, y)),
  });
  node.onkeydown = ({ key }) => {
    if (ARROWS[key]) resize(size + growth(...ARROWS[key]));
  };
  byId("reset-layout").addEventListener("click", () => resize(usual));
  resize(preferences.get(`${name}-size`, usual));
}

splitter("watch", { least: 200, usual: 224, most: 420 }, (x) => x);
splitter("book", { least: 240, usual: 270, most: 520 }, (x) => -x);
splitter("own", { least: 100, usual: 220, most: 700 }, (_, y) => -y);

export function showView(wanted) {
  const view = VIEWS.includes(wanted) ? wanted : "trade";
  document.body.dataset.view = view;
  for (const name of VIEWS) byId(`view-${name}`).ariaPressed = String(name === view);
  preferences.set("view", view);
}

for (const name of VIEWS) {
  byId("views").append(button(words(name), () => showView(name), { id: `view-${name}`, className: "flat" }));
}
showView(preferences.get("view", ""));

const systemIsLight = matchMedia("(prefers-color-scheme: light)");
const otherTheme = () => (root.dataset.theme === "light" ? "dark" : "light");

function showTheme(theme = preferences.get("theme", systemIsLight.matches ? "light" : "dark")) {
  root.dataset.theme = theme;
  setText(byId("theme"), words(otherTheme()));
  byId("theme").ariaLabel = `${words(otherTheme())} theme`;
  changed("theme");
}

export const colour = (name) => getComputedStyle(root).getPropertyValue(`--${name}`).trim();

byId("theme").onclick = () => {
  preferences.set("theme", otherTheme());
  showTheme(otherTheme());
};
systemIsLight.onchange = () => showTheme();
showTheme();
