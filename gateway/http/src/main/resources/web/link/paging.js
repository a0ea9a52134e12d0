// A list that the gateway keeps, a page at a time. Only one page is in memory, and only a shown one is loaded.

import { set, state } from "../base/state.js";
import { read, request } from "./http.js";

const PAGE_ROWS = 50;
const CSV_ROWS = 1000;
const EVERY_MS = 1000;
// The gateway may respond with an empty page that has older ones behind it.
const MOST_EMPTY_PAGES = 10;

export class PagedList {
  /** The cursor of each page after the first, up to the one that is shown. */
  cursors = [];
  next;
  problem;
  keptFrom;
  missingShards;
  isLoading = false;
  isShown = () => false;
  query = {};
  #isOutdated = true;
  #asked;

  /**
   * The rows are the `key` of the responses at the `path`. They go to that `part` of the state: newest first, or in the
   * gateway's order if the list `isRanking`.
   */
  constructor({ path, key, part, isRanking }) {
    Object.assign(this, { path, key, part, isRanking });
    setInterval(() => this.load(), EVERY_MS);
  }

  #pathOf(cursor, more) {
    const query = Object.entries({
      ...this.query,
      ...more,
      partial: true,
      [this.isRanking ? "after" : "before"]: cursor,
    });
    return `${this.path}?${new URLSearchParams(query.filter(([, value]) => value))}`;
  }

  /** All pages as one `csv`, oldest row first, and `keptFrom` if the gateway lacks earlier rows. It throws rather than omit a page. */
  async readCsv() {
    const filter = this.query;
    const pages = [];
    let next, heading, keptFrom;
    do {
      const { csv, headers } = await request("GET", this.#pathOf(next, { limit: CSV_ROWS, format: "csv" }));
      if (filter !== this.query) throw new Error("The filter or the user has changed.");
      if (headers.has("Tally-Missing-Shards")) throw new Error("A shard is unavailable.");
      heading = csv.slice(0, csv.indexOf("\n") + 1);
      pages.push(csv.slice(heading.length));
      next = headers.get("Tally-Next");
      if (headers.has("Tally-Kept-From")) keptFrom = { time: headers.get("Tally-Kept-From") };
    } while (next);
    return { csv: heading + pages.reverse().join(""), keptFrom };
  }

  async #readPage(mine) {
    let page = { next: this.cursors.at(-1) };
    for (let i = 0; i < MOST_EMPTY_PAGES; i++) {
      page = await read(this.#pathOf(page.next, { limit: PAGE_ROWS }), () => this.#asked === mine);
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
    const { next, problem, keptFrom, missingShards, [this.key]: rows } = page;
    Object.assign(this, { next, problem, keptFrom, missingShards, isLoading: false });
    // No channel says when a ranking changes.
    this.#isOutdated ||= this.isRanking;
    set({ [this.part]: this.isRanking ? rows : rows.reverse() });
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
    this.query = wanted;
    this.#turnTo([]);
  }

  /** Says that there are new rows. Only the first page follows them. */
  outdate() {
    this.#isOutdated ||= this.cursors.length === 0;
  }
}

class Statement extends PagedList {
  /** Whether each entry's cash follows from the entry before. A filter may leave out changes between two. */
  hasEveryChange() {
    return this.query.holds !== "false" && !this.query.asset;
  }
}

export const statement = new Statement({ path: "/statement", key: "entries", part: "statement" });

export const orderHistory = new PagedList({ path: "/orders/ended", key: "orders", part: "history" });
export const customers = new PagedList({
  path: "/admin/customers",
  key: "customers",
  part: "customers",
  isRanking: true,
});
