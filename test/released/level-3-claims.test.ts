/**
 * The current code must read the log entries and the snapshot in which feature level 3 stores shared locks, locks on
 * several names and semaphores with different limits. The fixture must never change.
 */
import { readFileSync } from "node:fs";
import { Readable } from "node:stream";
import { expect, test } from "vitest";
import { Store } from "../../src/lib/store/store.ts";
import { extendedCommands, storeQueries, storeResults } from "../../src/lib/wire/store-codec.ts";
import { fromHex, toHex } from "../lib/wire/bytes.ts";

interface Fixture {
  /** The log entries from index 1 on, each with its command and its result in hex. */
  readonly log: readonly { readonly isExtended: boolean; readonly command: string; readonly result: string }[];
  /** A snapshot of the store after all entries of `log`, in hex. */
  readonly snapshot: string;
}

const fixture: Fixture = JSON.parse(readFileSync(new URL("fixtures/level-3-claims.json", import.meta.url), "utf8"));

/** Returns the holders and waiters of each lock, each as `client:limit:fencing token`. */
function queuesOf(store: Store): Record<string, string> {
  const { locks = [] } = storeResults.decode(store.query(storeQueries.encode({ listLocks: {} })))?.locks ?? {};
  const queues = locks.map(({ name, limit, holders, waiters }) => [
    name,
    [...holders, ...waiters].map((claim) => `${claim.client}:${claim.limit || limit}:${claim.token}`).join(" "),
  ]);
  return Object.fromEntries(queues);
}

function expectClaims(store: Store): void {
  expect(queuesOf(store)).toEqual({
    api: "new:3:7 old:2:8 new:3:0",
    doc: "new:10000:3 new:10000:4 old:1:0 new:1:0",
    index: "new:10000:4",
    账户: "new:1:0",
  });
  store.apply(extendedCommands.encode({ release: { lease: { id: "n".repeat(16) }, claim: 1 } }), 20);
  store.apply(extendedCommands.encode({ release: { lease: { id: "n".repeat(16) }, claim: 2 } }), 21);
  store.apply(extendedCommands.encode({ revokeLease: { id: "o".repeat(16) } }), 22);
  expect(queuesOf(store)).toEqual({ api: "new:3:7 new:3:22", doc: "new:1:22", 账户: "new:1:22" });
}

test("lock commands that an earlier version logged still give their recorded results, and the waiters are granted in order", () => {
  const store = new Store();
  const results = fixture.log.map(({ isExtended, command }, at) =>
    toHex(isExtended ? store.applyExtendedCommand(fromHex(command), at + 1) : store.apply(fromHex(command), at + 1)),
  );
  expect(results).toEqual(fixture.log.map(({ result }) => result));
  expectClaims(store);
});

test("a snapshot from an earlier version restores its lock holders and waiters, and the waiters are granted in order", async () => {
  const store = new Store();
  await store.restore(Readable.from([fromHex(fixture.snapshot)]));
  expectClaims(store);
});
