// Builds and updates elements. Strings become text nodes, never markup.

export const byId = (id) => document.getElementById(id);

export function element(tag, properties = {}, ...children) {
  const node = Object.assign(document.createElement(tag), properties);
  node.append(...children);
  return node;
}

export const span = (className, text = "") => element("span", { className }, text);

export const button = (text, onclick, properties = {}) =>
  element("button", { type: "button", onclick, ...properties }, text);

/** Leaves equal text alone, so that a selection stays and a screen reader does not repeat it. */
export function setText(node, text) {
  const wanted = String(text ?? "");
  if (node.textContent !== wanted) node.textContent = wanted;
}

/**
 * Returns a function that shows a list of items as the children of a parent. An item keeps its element, and with it
 * focus and pointer capture. `create(item)` returns `{node, update(item)}`.
 */
export function keyedList(parent, keyOf, create) {
  const rows = new Map();
  return (items) => {
    const wanted = new Map(items.map((item) => [keyOf(item), item]));
    for (const [key, row] of rows) {
      if (wanted.has(key)) continue;
      if (row.node.contains(document.activeElement)) parent.closest("[tabindex]")?.focus({ preventScroll: true });
      row.node.remove();
      rows.delete(key);
    }
    let next = parent.firstChild;
    for (const [key, item] of wanted) {
      if (!rows.has(key)) rows.set(key, create(item));
      const row = rows.get(key);
      row.update(item);
      if (row.node === next) next = next.nextSibling;
      else parent.insertBefore(row.node, next);
    }
  };
}

/** 1 for arrow up, -1 for arrow down, ten times that with Shift, else 0. */
export const arrowSteps = (event) => (({ ArrowUp: 1, ArrowDown: -1 })[event.key] ?? 0) * (event.shiftKey ? 10 : 1);

/** Lets the arrow keys move the focus among the matching elements of a container. */
export function arrowFocus(container, selector) {
  container.addEventListener("keydown", (event) => {
    const steps = arrowSteps(event);
    if (steps === 0 || event.target.matches("select")) return;
    event.preventDefault();
    const items = [...container.querySelectorAll(selector)];
    const at = items.findIndex((item) => item.contains(document.activeElement));
    items[Math.max(0, Math.min(items.length - 1, at - steps))]?.focus();
  });
}

/** Follows a mouse, pen or finger from its press on a node. `move` gets the distance from there in pixels. */
export function onDrag(node, { start, move, drop, abort }) {
  let from;
  node.addEventListener("pointerdown", (event) => {
    if (event.button !== 0 || start(event) === false) return;
    from = event;
    node.setPointerCapture(event.pointerId);
  });
  node.addEventListener("pointermove", (event) => {
    if (from?.pointerId === event.pointerId) move(event.clientX - from.clientX, event.clientY - from.clientY);
  });
  const ending = (action) => (event) => {
    if (from?.pointerId !== event.pointerId) return;
    from = undefined;
    action?.(event);
  };
  node.addEventListener("pointerup", ending(drop));
  node.addEventListener("lostpointercapture", ending(abort));
}

/** Gives a select its options as `[value, label]`, and keeps the choice. */
export function offer(select, options) {
  if (select.dataset.options === String(options)) return;
  select.dataset.options = String(options);
  const chosen = select.value;
  select.replaceChildren(...options.map(([value, label]) => new Option(label, value, false, value === chosen)));
}

/** Fills a strip with titles, and returns the function that shows their values. */
export function figures(id, titles) {
  const cells = titles.map(() => element("dd"));
  byId(id).append(...titles.map((title, i) => element("div", {}, element("dt", {}, title), cells[i])));
  return (...values) => {
    for (const [i, cell] of cells.entries()) setText(cell, values[i] ?? "–");
  };
}

/** Downloads a text as a file. */
export function save(name, text) {
  const href = URL.createObjectURL(new Blob([text], { type: "application/octet-stream" }));
  element("a", { href, download: name }).click();
  setTimeout(() => URL.revokeObjectURL(href), 60_000);
}
