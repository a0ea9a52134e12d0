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
  const show = (wanted) => {
    size = Math.round(Math.max(least, Math.min(most, wanted)));
    node.ariaValueNow = size;
    root.style.setProperty(`--${name}-size`, `${size}px`);
  };
  const resize = (wanted) => {
    show(wanted);
    preferences.set(`${name}-size`, size);
  };
  // Until the trader chooses a size, it follows the window.
  const fit = () => show(preferences.get(`${name}-size`, 0) || usual());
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
  byId("reset-layout").addEventListener("click", () => {
    preferences.set(`${name}-size`, 0);
    fit();
  });
  addEventListener("resize", fit);
  fit();
}

splitter("watch", { least: 200, usual: () => (innerWidth < 1400 ? 204 : 224), most: 420 }, (x) => x);
splitter("book", { least: 240, usual: () => 310, most: 520 }, (x) => -x);
splitter(
  "own",
  { least: 100, usual: () => Math.max(140, Math.min(220, innerHeight * 0.4 - 120)), most: 700 },
  (_, y) => -y,
);

const lowWindow = matchMedia("(height < 760px)");
/** The trader's choice. Without one, a low window folds the tables until they have a row. */
let isFolded;
let hasHadRows = false;

function drawFold() {
  const folded = isFolded ?? (lowWindow.matches && !hasHadRows);
  document.body.dataset.folded = folded;
  byId("fold").ariaExpanded = String(!folded);
  setText(byId("fold"), folded ? "▲" : "▼");
}

function fold(wanted) {
  isFolded = wanted;
  drawFold();
}

export const showTables = () => fold(false);

/** Unfolding moves the ladder and the chart, so it waits while the pointer is on one of them. */
export function offerTables() {
  if (hasHadRows) return;
  const aimedAt = matchMedia("(hover: none) and (pointer: coarse)").matches
    ? undefined
    : document.querySelector(":is(#book-panel, #chart-panel):hover");
  if (aimedAt) {
    aimedAt.onpointerleave = offerTables;
  } else {
    hasHadRows = true;
    drawFold();
  }
}

byId("fold").onclick = () => fold(document.body.dataset.folded !== "true");
byId("reset-layout").addEventListener("click", () => fold(undefined));
lowWindow.onchange = drawFold;
drawFold();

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
