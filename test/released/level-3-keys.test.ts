/**
 * The current code must apply logged `increment` and `deletePrefix` commands with the same results as the version that
 * introduced them. The fixture must never change.
 */
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { Store } from "../../src/lib/store/store.ts";
import { storeQueries, storeResults } from "../../src/lib/wire/store-codec.ts";
import { fromHex, toHex } from "../lib/wire/bytes.ts";

/** The log entries from index 1 on, each with its command and its result in hex. */
const log: readonly { readonly command: string; readonly result: string }[] = JSON.parse(
  readFileSync(new URL("fixtures/level-3-keys.json", import.meta.url), "utf8"),
);

test("increment and deletePrefix commands that an earlier version logged still give their recorded results, and leave the same keys", () => {
  const store = new Store();
  const results = log.map(({ command }, at) => toHex(store.applyExtendedCommand(fromHex(command), at + 1)));
  expect(results).toEqual(log.map(({ result }) => result));
  const { entries = [] } = storeResults.decode(store.query(storeQueries.encode({ listKeys: {} })))?.keys ?? {};
  expect(entries.map(({ key, revision, value }) => `${key} ${revision} ${Buffer.from(value)}`)).toEqual([
    "max 3 9007199254740991",
    "p/a 5 text",
    "p/d 8 text",
    "q 5 text",
    "计数 2 -2",
  ]);
  expect(storeResults.decode(store.query(storeQueries.encode({ get: { key: "计数" } })))?.entry?.ttlMs).toBe(60_000);
});
