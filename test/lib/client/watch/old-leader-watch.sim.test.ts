/** Watches must keep working with a leader of release 0.2, which lacks the newer watch features. */
import { expect, onTestFinished, test, vi } from "vitest";
import { StoreAccess } from "../../../../src/lib/client/calls/store-access.ts";
import { follow, simulated } from "../simulated.ts";

/**
 * Makes the leader answer as release 0.2 does: it refuses `watchMany` queries, ignores `exact`, and sets neither
 * `position` nor `moreChanges`.
 */
function answerAsOldLeader() {
  const { query } = StoreAccess.prototype;
  const spy = vi.spyOn(StoreAccess.prototype, "query").mockImplementation(async function (
    this: StoreAccess,
    given,
    options,
  ) {
    const known = given.watch ? { watch: { ...given.watch, exact: false } } : given;
    const result = await query.call(this, given.watchMany ? {} : known, { ...options, onPush: undefined });
    if (result.watch !== null) Object.assign(result.watch, { moreChanges: false });
    for (const change of result.watch?.changes ?? []) Object.assign(change, { position: 0 });
    return result;
  });
  onTestFinished(() => spy.mockRestore());
  return spy.mock.calls;
}

test(
  "with a leader of the old release 0.2, a watch gets each change once, and a mirror of one key gets no other key",
  simulated(async (sim) => {
    const queries = answerAsOldLeader();
    const client = sim.client();
    await client.kv.put("ab", "0");
    const seen = follow(client, "a");
    const mirror = await client.kv.mirror({ key: "a" });
    for (const value of ["1", "2", "3"]) {
      await Promise.all([client.kv.put("a", value), client.kv.put("ab", value)]);
      await sim.sleep(16_000);
    }
    expect(seen.lines).toEqual(["reset", "a=1", "ab=1", "a=2", "ab=2", "a=3", "ab=3"]);
    expect([...mirror.values()].map((entry) => `${entry.key}=${entry.string()}`)).toEqual(["a=3"]);
    expect(mirror.ageMs).toBeLessThan(7000);
    expect(queries.filter(([query]) => query.watchMany).length).toBeGreaterThan(1);
    expect(queries.length).toBeLessThan(70);
  }, "cluster of 1"),
);
