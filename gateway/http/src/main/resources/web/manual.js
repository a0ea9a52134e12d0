// Lays out a page of the manual. The gateway sends its Markdown as the text of the page.

import { byId, element } from "./base/dom.js";
import { anchorOf } from "./base/rules.js";
import { preferences } from "./base/storage.js";
import { lexer } from "./vendor/marked.js";

const anchors = new Map();

const inside = ({ tokens }) => tokens.flatMap(toNodes);

const wrapped = (tag) => (token) => element(tag, {}, ...inside(token));

function heading(token) {
  const node = wrapped(`h${token.depth}`)(token);
  const anchor = anchorOf(node.textContent);
  const earlier = anchors.get(anchor) ?? 0;
  anchors.set(anchor, earlier + 1);
  node.id = earlier > 0 ? `${anchor}-${earlier}` : anchor;
  return node;
}

/** The gateway serves only the manual, by page name. A link to a source file or to another site becomes its text. */
function link(token) {
  const target = token.href.match(/^(?:[a-z./]*\/)?([a-z-]+\.md(?:#.*)?|#.*)$/)?.[1];
  return target ? element("a", { href: target.replace(".md", ".html") }, ...inside(token)) : inside(token);
}

function table({ header, rows }) {
  const row = (cells, tag) => element("tr", {}, ...cells.map(wrapped(tag)));
  return element("table", {}, row(header, "th"), ...rows.map((cells) => row(cells, "td")));
}

const BUILDERS = {
  heading,
  link,
  table,
  paragraph: wrapped("p"),
  blockquote: wrapped("blockquote"),
  strong: wrapped("strong"),
  em: wrapped("em"),
  list: ({ ordered, start, items }) => element(ordered ? "ol" : "ul", { start }, ...items.map(wrapped("li"))),
  code: ({ text }) => element("pre", {}, text),
  codespan: ({ text }) => element("code", {}, text),
  html: ({ text }) => (text.startsWith("<!--") ? [] : text),
};

function toNodes(token) {
  return BUILDERS[token.type]?.(token) ?? (token.tokens ? inside(token) : (token.text ?? []));
}

function markTarget() {
  document.querySelector(".cited")?.classList.remove("cited");
  const target = byId(location.hash.slice(1));
  target?.classList.add("cited");
  target?.scrollIntoView();
}

const systemTheme = matchMedia("(prefers-color-scheme: light)").matches ? "light" : "dark";
document.documentElement.dataset.theme = preferences.get("theme", systemTheme);
byId("manual").replaceChildren(...lexer(byId("source").textContent).flatMap(toNodes));
document.title = `${document.querySelector("h1").textContent} · Tallystick`;
addEventListener("hashchange", markTarget);
markTarget();
