// A table whose rows keep their elements from one drawing to the next.

import { button, element, keyedList, setText } from "../base/dom.js";

const PAGE_ROWS = 100;

function createRow(columns, actions, headings) {
  let shown;
  const cells = columns.map(({ title }) => {
    const cell = element("td");
    cell.dataset.title = title;
    return cell;
  });
  const buttons = actions.map(({ title, run }) =>
    button(title, () => run(shown), { className: "flat", name: title.toLowerCase() }),
  );
  const node = element("tr", { tabIndex: -1 }, ...cells);
  if (actions.length > 0) node.append(element("td", { className: "actions" }, ...buttons));
  node.onkeydown = (event) => {
    const index = actions.findIndex(({ key }) => key === event.key);
    if (index < 0 || event.ctrlKey || event.metaKey || event.altKey) return;
    event.preventDefault();
    buttons[index].click();
  };
  const update = (item) => {
    shown = item;
    for (const [i, cell] of [...node.children].entries()) cell.hidden = headings[i].hidden;
    node.className = item.ended ? "ended muted" : item.busted ? "busted" : "";
    columns.forEach(({ text, style = "", tone, share }, i) => {
      setText(cells[i], text(item));
      cells[i].className = `${style} ${tone?.(item) ?? ""}`;
      if (share) cells[i].style.setProperty("--bar", `${Math.min(100, 100 * share(item))}%`);
    });
    actions.forEach(({ title, applies, subject }, i) => {
      buttons[i].disabled = !applies(item);
      buttons[i].ariaLabel = `${title}: ${subject(item)}`;
    });
  };
  return { node, update };
}

function heading({ title, width, style = "", hint }) {
  const cell = element("th", { scope: "col", className: style }, title);
  if (hint) cell.title = hint;
  if (width) cell.style.width = `${width}px`;
  return cell;
}

/**
 * Returns the function that shows items, or a text if there are none.
 * A column is `{title, text(item), width, style, hint, tone(item), share(item)}`. A share of 0 to 1 is drawn as a bar.
 * A column that is `optional` is hidden while no item has a text for it, and so are `optionalActions` that apply to none.
 * An action is `{title, key, run(item), applies(item), subject(item)}`.
 */
export function createTable(parent, { title, keyOf, columns, actions = [], optionalActions }) {
  const headings = columns.map(heading);
  if (actions.length > 0)
    headings.push(heading({ title: "Actions", style: "actions", width: 14 + 56 * actions.length }));
  const body = element("tbody");
  const showRows = keyedList(body, keyOf, () => createRow(columns, actions, headings));
  const empty = element("p", { className: "empty" });
  const more = button("", null, { className: "flat" });
  const head = element("thead", {}, element("tr", {}, ...headings));
  parent.append(element("table", { className: "table", ariaLabel: title }, head, body), empty, more);
  let limit = PAGE_ROWS;
  return function show(items, emptyText) {
    const shown = items.slice(0, limit);
    columns.forEach(({ optional, text }, i) => {
      headings[i].hidden = Boolean(optional) && !shown.some(text);
    });
    if (optionalActions) headings.at(-1).hidden = !actions.some(({ applies }) => shown.some(applies));
    showRows(shown);
    empty.hidden = items.length > 0;
    setText(empty, emptyText);
    more.hidden = items.length <= limit;
    setText(more, `Show more (${items.length - limit} left)`);
    more.onclick = () => {
      limit += PAGE_ROWS;
      show(items, emptyText);
    };
  };
}
