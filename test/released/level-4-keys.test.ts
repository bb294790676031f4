/**
 * The current code must apply logged commands that have a lifetime rule as the version that introduced them did. The
 * fixture must never change.
 */
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { Sessions } from "../../src/lib/service/apply/sessions.ts";
import { Store } from "../../src/lib/store/store.ts";
import { storeQueries, storeResults } from "../../src/lib/wire/store-codec.ts";
import { fromHex, toHex } from "../lib/wire/bytes.ts";

/** The log entries from index 1 on, each with its envelope and its result in hex. */
const log: readonly { readonly about: string; readonly entry: string; readonly result: string }[] = JSON.parse(
  readFileSync(new URL("fixtures/level-4-keys.json", import.meta.url), "utf8"),
);

test("commands that were logged with and without a lifetime rule still give their recorded results and lifetimes", () => {
  const store = new Store();
  const sessions = new Sessions(null, store);
  const results = log.map(({ entry }, at) => {
    const response = sessions.apply(fromHex(entry), at + 1);
    return response.type === "ok" ? toHex(response.result) : response.code;
  });
  expect(results).toEqual(log.map(({ result }) => result));
  const lifetimesIn = (namespace: string) =>
    storeResults
      .decode(store.query(storeQueries.encode({ listKeys: {} }), namespace))
      ?.keys?.entries.map(({ key, value, ttlMs, ephemeral }) => `${key} ${Buffer.from(value)} ${ttlMs} ${ephemeral}`);
  expect(lifetimesIn("default")).toEqual([
    "both 2 60000 true",
    "counter 2 5000 false",
    "lease 2 0 true",
    "none 2 0 false",
    "oldCounter 2 0 false",
    "ttl 2 60000 false",
  ]);
  expect(lifetimesIn("shop")).toEqual(["ttl 2 60000 false"]);
});
