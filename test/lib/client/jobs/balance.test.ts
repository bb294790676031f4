/** The division of shards among replicas. */
import fc from "fast-check";
import { expect, test } from "vitest";
import { balance, type Share } from "../../../../src/lib/client/jobs/shards/balance.ts";

test("after each replica joins or leaves, the shards are divided evenly, and none moves between the replicas that stay", () => {
  fc.assert(
    fc.property(fc.integer({ min: 1, max: 100 }), fc.array(fc.nat(8), { minLength: 10 }), (count, steps) => {
      const listed = new Set(Array.from({ length: count }, (_, at) => String(at)));
      const shares: Share[] = [{ listed, isProven: true, assigned: new Set(listed) }];
      for (const step of steps) {
        const [left] = shares.length > 1 ? shares.splice(step, 1) : [];
        if (left === undefined) shares.push({ listed, isProven: true, assigned: new Set() });
        const before = shares.map(({ assigned }) => new Set(assigned));
        balance(shares);
        const moved = shares.flatMap(({ assigned }, at) => [...assigned].filter((shard) => !before[at]?.has(shard)));
        const sizes = shares.map(({ assigned }) => assigned.size);
        expect(moved).toHaveLength(left?.assigned.size ?? Math.floor(count / shares.length));
        expect(Math.max(...sizes) - Math.min(...sizes)).toBeLessThanOrEqual(1);
      }
    }),
  );
});

test("when replicas list different shards, balance gives each shard to one replica that lists it, and a second call changes nothing", () => {
  fc.assert(
    fc.property(fc.array(fc.tuple(fc.subarray([..."abcdefghij"]), fc.nat(10), fc.boolean())), (replicas) => {
      const shares = replicas.map(([list, had, isProven]) => ({
        isProven,
        listed: new Set(list),
        assigned: new Set(list.slice(0, had)),
      }));
      balance(shares);
      const all = new Set(replicas.flatMap(([list]) => list));
      expect(shares.flatMap(({ assigned }) => [...assigned]).sort()).toEqual([...all].sort());
      expect(shares.flatMap(({ listed, assigned }) => [...assigned].filter((one) => !listed.has(one)))).toEqual([]);
      const settled = structuredClone(shares);
      balance(shares);
      expect(shares).toEqual(settled);
    }),
  );
});

test.each([
  ["a join", false, "abcdef", [6, 0, 0]],
  ["a departure", false, "ab", [2, 2, 2]],
  ["an early death", true, "ab", [6, 0, 0]],
])(
  "after %s, balance takes no shard from an established replica to give it to newly started ones",
  (_, afterEarlyDeath, had, sizes) => {
    const shares = [had, "", ""].map((own) => ({
      listed: new Set("abcdef"),
      isProven: own !== "",
      assigned: new Set(own),
    }));
    balance(shares, afterEarlyDeath);
    expect(shares.map(({ assigned }) => assigned.size)).toEqual(sizes);
  },
);
