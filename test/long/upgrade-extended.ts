/**
 * Checks `increment`, `deletePrefix` and `count` during a rolling upgrade from release 0.2.0, which lacks them. They
 * must be refused until the last node is upgraded.
 */
import { expect } from "vitest";
import type { Graft } from "../../src/index.ts";
import type { UpgradeChecks } from "./upgrade-cluster.ts";

/**
 * Returns one string for each call: "ok" if it succeeded, and otherwise the error's code, the name of the refused
 * method, and the nodes that are too old for that method.
 */
const outcomesOf = (calls: readonly Promise<unknown>[]): Promise<string[]> =>
  Promise.all(
    calls.map((call) =>
      call.then(
        () => "ok",
        ({ code, values }) => `${code} ${values.call} ${values.nodes}`,
      ),
    ),
  );

/**
 * Checks that the calls that release 0.2.0 lacks are refused, and that the puts between them succeed. All calls start
 * in one event-loop turn, so that they share a session and a batch.
 */
async function expectRefusals(graft: Graft, nodes: string, nodesOfQuery: string): Promise<void> {
  const { kv } = graft;
  const puts: Promise<number>[] = [];
  const refused: Promise<unknown>[] = [];
  for (const value of ["1", "2", "3"]) {
    puts.push(kv.put("order", value));
    refused.push(kv.increment("hits"));
  }
  refused.push(kv.deletePrefix("order"), kv.count());
  expect(await outcomesOf(refused)).toEqual([
    ...Array(3).fill(`FEATURE_NOT_ENABLED kv.increment ${nodes}`),
    `FEATURE_NOT_ENABLED kv.deletePrefix ${nodes}`,
    `FEATURE_NOT_ENABLED kv.count ${nodesOfQuery}`,
  ]);
  const revisions = await Promise.all(puts);
  // The puts follow each other in the log in the order of the calls.
  expect(revisions).toEqual(revisions.toSorted((a, b) => a - b));
  expect([(await kv.get("order"))?.string(), await kv.get("hits")]).toEqual(["3", null]);
  await graft.locks.request("lock", () => undefined);
}

/**
 * Checks that the new commands are refused with an error that names them, until the last node of version 0.2.0 is
 * upgraded.
 */
export const extendedChecks = (graft: Graft, old: Graft): UpgradeChecks => ({
  whileMixed: (oldNode, isLeader) => expectRefusals(graft, oldNode, isLeader ? "the leader" : oldNode),
  async afterwards() {
    expect(await graft.kv.increment("hits")).toBe(1);
    const entries = await Promise.all([old.kv.get("hits"), old.kv.get("order")]);
    expect(entries.map((entry) => entry?.string())).toEqual(["1", "3"]);
  },
});
