/** A list reads all pages, unless its options have `limit` or `after`. */
import { expect, test } from "vitest";
import { z } from "zod";
import type { Kv } from "../../../../src/lib/client/kv/kv.ts";
import type { ListOptions, ListPage } from "../../../../src/lib/client/session/kv-client.ts";
import { simulated } from "../simulated.ts";

const KEYS = Array.from({ length: 2500 }, (_, n) => `p/${1000 + n}`);

async function fill(kv: Kv): Promise<void> {
  for (let first = 0; first < KEYS.length; first += 100)
    await kv.transact({ write: KEYS.slice(first, first + 100).map((put) => ({ put, value: "1" })) });
}

test.each<[string, (kv: Kv, options?: ListOptions) => Promise<ListPage<{ key: string }>>]>([
  ["list", (kv, options) => kv.list("p/", options)],
  ["listKeys", (kv, options) => kv.listKeys({ prefix: "p/", ...options })],
  ["json().list", (kv, options) => kv.json("", z.number()).list({ prefix: "p/", ...options })],
])("%s returns all keys of its prefix, and one page if its options have limit or after", (_, list) =>
  simulated(async (sim) => {
    const { kv } = sim.client();
    await fill(kv);
    const revision = await kv.put("q", "1");
    const all = await list(kv);
    expect([all.items.map(({ key }) => key), all.next, all.revision]).toEqual([KEYS, null, revision]);
    for (const options of [{ after: null }, { after: undefined }, { limit: 1000 }, { limit: undefined }]) {
      const page = await list(kv, options as ListOptions);
      expect([page.items.length, page.next]).toEqual([1000, KEYS[999]]);
    }
  }, "cluster of 1")(),
);

test(
  "a whole list has the revision of its first page, and its later items may be newer",
  simulated(async (sim) => {
    const { kv } = sim.client();
    await fill(kv);
    const [{ items, revision }, written] = await Promise.all([kv.list("p/"), kv.put("p/last", "1")]);
    expect(revision).toBeLessThan(written);
    expect(items.at(-1)).toMatchObject({ key: "p/last", revision: written });
  }, "cluster of 1"),
);
