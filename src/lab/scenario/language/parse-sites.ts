/**
 * Parses the options of a scenario's first line that describe its sites.
 *
 *   cluster of 3, site eu 1, site us 1, site asia 1, rtt eu <> us 80ms, rtt eu <> asia 150ms, rtt us <> asia 150ms
 */
import { isSiteName, type SiteLayout, siteLayoutOf } from "../../faults/sites.ts";
import type { TokenCursor } from "./cursor.ts";
import { type Names, needNumber, needSite, needTime } from "./keywords.ts";

export class SiteOptions {
  readonly #cursor: TokenCursor;
  readonly #names: Names;
  readonly #sizes: [site: string, size: number][] = [];
  readonly #ofPairs = new Map<string, number>();
  #ofAllMs: number | null = null;

  constructor(cursor: TokenCursor, names: Names) {
    this.#cursor = cursor;
    this.#names = names;
  }

  /** Returns false if the next option is not one of these. */
  take(): boolean {
    const option = this.#cursor.takeOneOf(["site", "rtt"] as const);
    if (option === "site") this.#needSite();
    if (option === "rtt") this.#needRoundTrip();
    return option !== null;
  }

  /** Call this at the end of the options. Returns null if they have named no site. */
  layoutFor(size: number): SiteLayout | null {
    if (this.#sizes.length === 0) return null;
    if (this.#sizes.reduce((sum, [, nodes]) => sum + nodes, 0) !== size) this.#cursor.fail("siteSizes");
    const layout = siteLayoutOf(this.#sizes, this.#ofPairs.size > 0 ? [...this.#ofPairs] : (this.#ofAllMs ?? 0));
    return "problem" in layout ? this.#cursor.fail("everyPair") : layout;
  }

  #needSite(): void {
    const cursor = this.#cursor;
    const token = cursor.needType("siteName", "word");
    if (!isSiteName(token.text) || this.#names.sites.includes(token.text)) cursor.fail("siteName", token);
    this.#names.sites.push(token.text);
    this.#sizes.push([token.text, needNumber(cursor, "size")]);
  }

  /** `rtt 80ms`, `rtt eu <> us 80ms` */
  #needRoundTrip(): void {
    const cursor = this.#cursor;
    const { next } = cursor;
    if (this.#sizes.length === 0 || this.#ofAllMs !== null) cursor.fail("roundTrip");
    if (next.type === "time") {
      if (this.#ofPairs.size > 0) cursor.fail("roundTrip");
      this.#ofAllMs = needTime(cursor, "rtt");
      return;
    }
    cursor.expect("time");
    const one = needSite(cursor, this.#names);
    cursor.need("<>");
    const other = needSite(cursor, this.#names);
    const pair = [one, other].sort().join(":");
    if (one === other || this.#ofPairs.has(pair)) cursor.fail("roundTrip", next);
    this.#ofPairs.set(pair, needTime(cursor, "rtt"));
  }
}
