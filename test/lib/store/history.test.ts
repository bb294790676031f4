import fc from "fast-check";
import { expect, test } from "vitest";
import { History } from "../../../src/lib/store/history.ts";
import { PrefixSet } from "../../../src/lib/store/prefix-set.ts";
import { ChangeKind } from "../../../src/lib/wire/store-codec.ts";

const text = (maxLength: number) => fc.string({ unit: fc.constantFrom("a", "b", "c"), maxLength });
const put = (key: string) => ({ kind: ChangeKind.PUT, key, value: new Uint8Array() });

test("the change history finds the same changes for a set of prefixes as a full scan does", () => {
  const steps = fc.array(fc.array(text(4), { minLength: 1, maxLength: 2 }), { minLength: 1100, maxLength: 1300 });
  fc.assert(
    fc.property(
      fc.nat(1000),
      steps,
      fc.array(text(4), { maxLength: 4 }),
      fc.nat(1100),
      (start, all, prefixes, skipped) => {
        const history = new History({ history: 1, position: start, digest: 0 });
        for (const [at, keys] of all.entries()) history.add(at, keys.map(put));
        const expected = all
          .map(
            (keys, at) =>
              [start + at + 1, at, keys.filter((key) => prefixes.some((one) => key.startsWith(one)))] as const,
          )
          .filter(([, at, keys]) => at >= skipped && keys.length > 0);
        const found = [...history.matching(start + skipped, new PrefixSet(prefixes))];
        expect(
          found.map(({ position, revision, changes }) => [position, revision, changes.map(({ key }) => key)]),
        ).toEqual(expected);
      },
    ),
    { numRuns: 25 },
  );
});

test("the change history finds the changes of a rarely written prefix without examining most changes of other keys", () => {
  const history = new History({ history: 1, position: 0, digest: 0 });
  for (let at = 0; at < 20_000; at++) history.add(at, [put(at % 5000 === 0 ? "quiet/k" : `busy/${at}`)]);
  let looks = 0;
  const prefixes = new PrefixSet(["quiet/"]);
  const matches = prefixes.matches.bind(prefixes);
  prefixes.matches = (key) => ++looks > 0 && matches(key);
  expect([...history.matching(0, prefixes)].map(({ revision }) => revision)).toEqual([0, 5000, 10_000, 15_000]);
  expect(looks).toBeLessThan(600);
});

test("the change history keeps each value in a buffer of its exact size, so that it retains no larger buffer", () => {
  const history = new History({ history: 1, position: 0, digest: 0 });
  history.add(1, [{ ...put("k"), value: Buffer.from("12") }, put("empty")]);
  const [step] = history.after(0);
  expect(step?.changes.map(({ value }) => value.buffer.byteLength)).toEqual([2, 0]);
});

test("a large value is freed when it leaves the history, and not before", () => {
  const value = new Uint8Array(100_000).fill(7);
  const history = new History({ history: 1, position: 0, digest: 0 }, 2.5 * value.length);
  const kept = [1, 2, 3].flatMap((revision) => {
    history.add(revision, [{ ...put("a"), value }]);
    return [...history.after(revision - 1)].flatMap(({ changes }) => changes);
  });
  expect(kept.map((change) => change.value.length)).toEqual([0, 100_000, 100_000]);
  expect(value).toHaveLength(100_000);
});
