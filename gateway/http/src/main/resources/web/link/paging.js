// A list that the gateway keeps, a page at a time. Only one page is in memory, and only a shown one is loaded.

import { set, state } from "../base/state.js";
import { read } from "./http.js";

const PAGE_ROWS = 50;
const EVERY_MS = 1000;
// The gateway may answer with an empty page that has older ones behind it.
const MOST_EMPTY_PAGES = 10;

export class PagedList {
  /** The `before` of each page after the first, up to the one that is shown. */
  cursors = [];
  next;
  problem;
  keptFrom;
  isLoading = false;
  isShown = () => false;
  #filter = {};
  #isOutdated = true;
  #asked;

  /** The rows are the `key` of the answers at the `path`. They go to that `part` of the state, newest first. */
  constructor({ path, key, part }) {
    Object.assign(this, { path, key, part });
    setInterval(() => this.load(), EVERY_MS);
  }

  async #readPage(mine) {
    let page = { next: this.cursors.at(-1) };
    for (let i = 0; i < MOST_EMPTY_PAGES; i++) {
      const query = Object.entries({ ...this.#filter, limit: PAGE_ROWS, before: page.next });
      const given = new URLSearchParams(query.filter(([, value]) => value));
      page = await read(`${this.path}?${given}`, () => this.#asked === mine);
      if (!page?.next || page[this.key].length > 0) break;
    }
    return page;
  }

  async load() {
    if (!this.#isOutdated || this.isLoading || document.hidden || !this.isShown() || !state.session.user) return;
    const mine = {};
    this.#asked = mine;
    this.#isOutdated = false;
    this.isLoading = true;
    const page = await this.#readPage(mine).catch((error) => ({ [this.key]: [], problem: error.message }));
    if (this.#asked !== mine) return;
    Object.assign(this, { next: page.next, problem: page.problem, keptFrom: page.keptFrom, isLoading: false });
    set({ [this.part]: page[this.key].reverse() });
  }

  #turnTo(cursors) {
    this.#asked = undefined;
    this.#isOutdated = true;
    Object.assign(this, { cursors, next: undefined, problem: undefined, isLoading: false });
    this.load();
    set({ [this.part]: [] });
  }

  showOlder() {
    if (this.next) this.#turnTo([...this.cursors, this.next]);
  }

  showNewer() {
    if (this.cursors.length > 0) this.#turnTo(this.cursors.slice(0, -1));
  }

  /** Takes parameters of the query as texts. An empty one selects all. */
  filter(wanted) {
    this.#filter = wanted;
    this.#turnTo([]);
  }

  /** Says that there are new rows. Only the first page follows them. */
  outdate() {
    this.#isOutdated ||= this.cursors.length === 0;
  }
}

export const statement = new PagedList({ path: "/statement", key: "entries", part: "statement" });

export const orderHistory = new PagedList({ path: "/orders/ended", key: "orders", part: "history" });
