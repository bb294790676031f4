/**
 * Compares random updates under a schema that strips fields with the same updates under one that keeps them. The
 * unknown fields begin with `_`.
 */
import fc from "fast-check";
import { expect, test } from "vitest";
import { CarryOver } from "../../../../src/lib/client/kv/carry-over/carry-over.ts";
import { repeats } from "../../../support/repeats.ts";
import { SEED } from "../../../support/seed.ts";

const RUNS = repeats(400, 4000);

interface Item {
  id: number;
  n: number;
  part?: { size: number } | undefined;
}

interface Doc {
  owner: Item;
  open: Item[];
  done: Item[];
}

/** `at` is a random number, by which a step chooses its item. */
type Step = (doc: Doc, at: number) => Doc;

const stripped = (text: string): unknown => JSON.parse(text, (name, part) => (name.startsWith("_") ? undefined : part));

/** Returns what `update` stores, or null if it refuses. */
async function updated(text: string, parse: (text: string) => unknown, change: (doc: Doc) => Doc): Promise<unknown> {
  const output = parse(text);
  const carryOver = await CarryOver.of("key", text, output, async (variant) => parse(variant));
  const next = change((carryOver?.value ?? output) as Doc);
  const plain = JSON.stringify(next);
  try {
    return JSON.parse((await carryOver?.textOf(next, parse(plain))) ?? plain);
  } catch (error) {
    expect(error).toMatchObject({ code: "INVALID_VALUE", message: expect.stringContaining("with a spread") });
    return null;
  }
}

const withItem =
  (change: (item: Item, doc: Doc) => Item): Step =>
  (doc, at) => ({ ...doc, open: doc.open.map((item, index) => (index === at ? change(item, doc) : item)) });

/** These never make an object twice, so that a later deep copy leaves no original behind. */
const MOVES: Record<string, Step> = {
  spread: withItem((item) => ({ ...item, n: item.n + 1 })),
  renumber: (doc) => ({ ...doc, open: doc.open.map((item, id) => Object.assign({}, item, { id })) }),
  resize: withItem((item) => ({ ...item, part: item.part && { ...item.part, size: 9 } })),
  dropPart: withItem(({ part: _, ...item }) => item),
  inPlace: withItem((item) => Object.assign(item, { id: 7 })),
  reverse: (doc) => Object.assign(doc, { open: doc.open.reverse() }),
  remove: (doc, at) => ({ ...doc, open: doc.open.filter((_, index) => index !== at) }),
  finish: (doc, at) => ({ ...doc, open: doc.open.slice(at), done: [...doc.done, ...doc.open.slice(0, at)] }),
  promote: (doc) => ({ ...doc, owner: doc.open[0] ?? doc.owner, open: doc.open.slice(1) }),
};
const SECOND_COPIES: Record<string, Step> = {
  duplicate: (doc) => ({ ...doc, done: [...doc.done, { ...doc.owner, id: 8 }] }),
  merge: withItem((item, { owner }) => ({ ...item, ...owner })),
};
const NEW_OBJECTS: Record<string, Step> = {
  append: (doc, id) => ({ ...doc, open: [...doc.open, { id, n: 0 }] }),
  cap: (doc, id) => ({ ...doc, open: [...doc.open, { id, n: 0 }].slice(-2) }),
  newOwner: (doc, id) => ({ ...doc, owner: { id, n: 0 } }),
  rebuild: withItem(({ id, n, part }) => ({ id, n, part })),
  deepCopy: withItem((item) => structuredClone(item)),
  throughJson: (doc) => ({ ...doc, ...JSON.parse(JSON.stringify({ open: doc.open, done: doc.done })) }),
};

/** Few values, so that objects often look alike. */
const small = fc.nat(2);
const unknown = fc.oneof(fc.nat(), fc.record({ id: fc.nat() }));
const part = fc.record({ size: small, _: unknown }, { requiredKeys: ["size"] });
const item = fc.record({ id: small, n: small, part, _: unknown, _more: unknown }, { requiredKeys: ["id", "n"] });
const items = fc.array(item, { maxLength: 4 });
const docs = fc.record(
  { owner: item, open: items, done: items, _: unknown },
  { requiredKeys: ["owner", "open", "done"] },
);

/** Returns how many updates were refused. Each other one has stored what it would with the other schema. */
async function refusalsOf(steps: Record<string, Step>): Promise<number> {
  let refusals = 0;
  const programs = fc.array(fc.tuple(fc.constantFrom(...Object.keys(steps)), small), { minLength: 1, maxLength: 4 });
  await fc.assert(
    fc.asyncProperty(docs, programs, async (stored, program) => {
      const text = JSON.stringify(stored);
      const change = (first: Doc): Doc => program.reduce((doc, [name, at]) => steps[name]?.(doc, at) ?? doc, first);
      const written = await updated(text, stripped, change);
      if (written === null) refusals += 1;
      else expect(written).toEqual(await updated(text, JSON.parse, change));
    }),
    { seed: SEED, numRuns: RUNS },
  );
  return refusals;
}

test("an update that spreads, moves and removes stores the same as with a schema that keeps unknown fields", async () => {
  expect(await refusalsOf({ ...MOVES, ...SECOND_COPIES })).toBe(0);
});

test("an update that also makes new objects and deep copies stores the same, or is refused", async () => {
  const refusals = await refusalsOf({ ...MOVES, ...NEW_OBJECTS });
  expect(refusals).toBeGreaterThan(RUNS / 10);
  expect(refusals).toBeLessThan(RUNS * 0.8);
});
