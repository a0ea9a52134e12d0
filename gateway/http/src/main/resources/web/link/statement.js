// The statement, a page at a time. The newest page follows the balances while it is shown.

import { follow, set, state } from "../base/state.js";
import { read } from "./http.js";

const PAGE_ROWS = 50;
const EVERY_MS = 1000;
// The gateway may answer with an empty page that has older ones behind it.
const MOST_EMPTY_PAGES = 10;

/** `cursors` has the `before` of each page after the first, up to the one that is shown. */
export const paging = { cursors: [], next: undefined, problem: undefined, isLoading: false };

let filter = {};
let isWanted = () => false;
let isOutdated = true;
let asked;

async function readPage(mine) {
  let page = { entries: [], next: paging.cursors.at(-1) };
  for (let i = 0; i < MOST_EMPTY_PAGES; i++) {
    const query = Object.entries({ ...filter, limit: PAGE_ROWS, before: page.next }).filter(([, value]) => value);
    page = await read(`/statement?${new URLSearchParams(query)}`, () => asked === mine);
    if (!page?.next || page.entries.length > 0) break;
  }
  return page;
}

export async function loadStatement() {
  if (!isOutdated || paging.isLoading || !isWanted() || !state.session.user) return;
  const mine = {};
  asked = mine;
  isOutdated = false;
  paging.isLoading = true;
  const page = await readPage(mine).catch((error) => ({ entries: [], problem: error.message }));
  if (asked !== mine) return;
  Object.assign(paging, { next: page.next, problem: page.problem, isLoading: false });
  set({ statement: page.entries.reverse() });
}

function turnTo(cursors) {
  asked = undefined;
  isOutdated = true;
  Object.assign(paging, { cursors, next: undefined, problem: undefined, isLoading: false });
  loadStatement();
  set({ statement: [] });
}

export const showOlder = () => turnTo([...paging.cursors, paging.next]);

export const showNewer = () => turnTo(paging.cursors.slice(0, -1));

/** Takes `{accountID, currency, holds}` as texts. An empty one selects all. */
export function filterStatement(wanted) {
  filter = wanted;
  turnTo([]);
}

export function loadStatementWhile(condition) {
  isWanted = () => !document.hidden && condition();
}

follow(["balances"], () => {
  isOutdated ||= paging.cursors.length === 0;
});
setInterval(loadStatement, EVERY_MS);
