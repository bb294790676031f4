/** Random commands and queries do the same on a typed state machine as on plain objects, in any form of its state. */
import fc from "fast-check";
import { expect, test } from "vitest";
import { jsonBytesOf } from "../../../../src/lib/service/typed-machine/state/diff.ts";
import { isView } from "../../../../src/lib/service/typed-machine/state/views.ts";
import { repeats } from "../../../support/repeats.ts";
import { containersIn, copyOf, expectCanonical, KEYS, pair, VALUES } from "./machine-pair.ts";

const range = (length: number) => Array.from({ length }, (_, n) => n);
const textOf = (value: unknown) => JSON.stringify(value) ?? "undefined";
const byLength = (one, other) => textOf(one).length - textOf(other).length;

/** Copies a value into objects without a prototype. As in the state, `__proto__` is a key like any other. */
const bare = (value) =>
  JSON.parse(JSON.stringify(value), (_, item) =>
    typeof item === "object" && item !== null && !Array.isArray(item) ? Object.setPrototypeOf(item, null) : item,
  );
const objectOf = (entries) => Object.setPrototypeOf(Object.fromEntries(entries), null);

/** `n` is any number from -20 on. A read returns what the handler has seen. */
const ARRAY_READS = [
  (list, { n }) => [list.length, list[n], list.at(n), n in list, Object.hasOwn(list, n)],
  (list, { n }) => [list.slice(n), list.slice(1, n), list.slice(undefined, -n)],
  (list, { n }) => [list.indexOf(list.at(n)), list.includes(1, n), list.findLastIndex((item) => !item)],
  (list) => [list.map((_, at, all) => all === list && at), list.reduce((sum, _, at) => sum + at, 0)],
  (list) => [[...list], [0].concat(list), list.toReversed(), Object.keys(list), [...list.entries()]],
];
const OBJECT_READS = [
  (object, { key }) => [object[key], key in object, Object.hasOwn(object, key), Object.is(object[key], object[key])],
  (object) => [Object.keys(object), Object.values(object), { ...object }],
  (object) =>
    Object.keys(object)
      .reverse()
      .map((key) => object[key]),
];
const ARRAY_EDITS = [
  (list, { value }) => list.push(value),
  (list, { value }) => list.unshift(value, 7),
  (list) => list.shift(),
  (list) => list.pop(),
  (list) => list.reverse(),
  (list) => list.sort(byLength),
  (list, { n }) => list.splice(n),
  (list, { n }) => list.splice(n, Math.abs(n) % 3),
  (list, { n, value }) => list.splice(n, 1, value, 8),
  (list, { n }) => list.push(...list.splice(0, n % 12)),
  (list, { n }) => list.splice(n, 0, ...list.splice(-1)),
  (list, { n }) => list.push(...range(Math.abs(n) % 12)),
  (list, { n, value }) => (list[Math.abs(n) % (list.length + 1)] = value),
  (list, { n }) => (list.length = Math.max(0, list.length - (Math.abs(n) % 12))),
  (list, { n }) => Array.prototype.splice.call(list, n, 1),
];
const OBJECT_EDITS = [
  (object, { key, value }) => (object[key] = value),
  (object, { key }) => delete object[key],
  (object, { key }) => (object[key] = typeof object[key] === "string" ? `${object[key].slice(5)}more` : ""),
  (object, { n, value }) => (object[n] = value),
  (object, { n }) => range(Math.abs(n) % 12).map((at) => (object[at % 2 ? `new${n + at}` : n + at] = at)),
  (object, { n }) =>
    Object.keys(object)
      .slice(n, n + (Math.abs(n) % 12))
      .map((key) => delete object[key]),
  (object, { n }) => {
    const [key, value] = Object.entries(object).at(n) ?? ["a", 1];
    delete object[key];
    object[key] = value;
  },
];
/** Each returns a new container that takes the place of the old one. */
const ARRAY_REPLACEMENTS = [
  (list, { n }) => list.filter((_, at) => at !== n),
  (list, { value }) => [value, ...list],
  (list) => list.toSorted(byLength),
  (list) => [list],
];
const OBJECT_REPLACEMENTS = [
  (object, { key, value }) => objectOf([...Object.entries(object), [key, value]]),
  (object, { key, value }) => objectOf([[key, value], ...Object.entries(object)]),
  (object) => objectOf(Object.entries(object).reverse()),
  (object, { n }) => objectOf(Object.entries(object).filter((_, at) => at !== n)),
];

const STEPS = fc.record({
  path: fc.array(fc.nat(), { minLength: 1, maxLength: 3 }),
  kind: fc.nat(),
  n: fc.oneof(fc.integer({ min: -20, max: 20 }), fc.nat(1100)),
  key: KEYS,
  value: VALUES,
});

const isContainer = (value: unknown) => typeof value === "object" && value !== null;

/** Follows `path` as long as it leads to containers. The rest of the state stays unread. */
function reach(state, path) {
  let place = { parent: null, key: null, target: state };
  for (const choice of path) {
    const keys = Object.keys(place.target);
    const key = keys[choice % keys.length];
    if (!isContainer(place.target[key])) break;
    place = { parent: place.target, key, target: place.target[key] };
  }
  return place;
}

const pick = (choices, { kind }) => choices[(kind >> 2) % choices.length];

function read(state, step) {
  const { target } = reach(state, step.path);
  return textOf(pick(Array.isArray(target) ? ARRAY_READS : OBJECT_READS, step)(target, step));
}

function perform(state, given) {
  const step = { ...given, value: bare(given.value) };
  const { parent, key, target } = reach(state, step.path);
  if (step.kind % 4 === 0) return read(state, step);
  if (step.kind % 4 === 1 && parent !== null) {
    parent[key] = pick(Array.isArray(target) ? ARRAY_REPLACEMENTS : OBJECT_REPLACEMENTS, step)(target, step);
    return "";
  }
  return textOf(pick(Array.isArray(target) ? ARRAY_EDITS : OBJECT_EDITS, step)(target, step));
}

/** Returns how often the number of the follower's views has risen and fallen. */
async function compare(initials, limits, numRuns) {
  const crossings = { up: 0, down: 0 };
  const viewsIn = (state) => containersIn(state).filter(isView).length;
  const commands = fc.array(fc.array(STEPS, { minLength: 1, maxLength: 6 }), { minLength: 1, maxLength: 8 });
  const property = fc.asyncProperty(initials, limits, commands, async (initial, chosen, all) => {
    const plain = bare(initial);
    const { follower, execute, query } = pair(copyOf(initial), chosen);
    for (const steps of all) {
      const before = { state: follower.state, text: textOf(plain), views: viewsIn(follower.state) };
      const seen = [];
      expect(execute((state) => void seen.push(...steps.map((step) => perform(state, step))))).toEqual({ ok: true });
      expect(seen.splice(0)).toEqual(steps.map((step) => perform(plain, step)));
      if (steps[0].kind % 5 === 0) await follower.restore(follower.snapshot());
      expect(query((state) => void seen.splice(0, Infinity, ...steps.map((step) => read(state, step))))).toEqual({
        ok: true,
      });
      expect(seen.splice(0)).toEqual(steps.map((step) => read(plain, step)));
      expect([textOf(follower.state), textOf(before.state)]).toEqual([textOf(plain), before.text]);
      expect(follower.stateBytes).toBe(jsonBytesOf(plain));
      const growth = viewsIn(follower.state) - before.views;
      if (growth !== 0) crossings[growth > 0 ? "up" : "down"] += 1;
    }
    expectCanonical(follower.state);
  });
  await fc.assert(property, { numRuns });
  return crossings;
}

test("handlers do the same as on plain objects, down to the order of keys, even if each node has another limit", async () => {
  const limit = fc.constantFrom(0, 2, 5, 1024);
  const limits = fc.record({ leader: limit, follower: limit });
  const { up, down } = await compare(fc.dictionary(KEYS, VALUES), limits, repeats(500, 20_000));
  expect(Math.min(up, down)).toBeGreaterThan(20);
});

test("handlers do the same as on plain objects while their collections cross the limit of 1,024 in both directions", async () => {
  const initials = fc.integer({ min: 1021, max: 1028 }).map((size) => ({
    records: range(size).map((id) => ({ id })),
    numbers: range(size).map((n) => (n * 7919) % 13),
    byName: Object.fromEntries(range(size).map((n) => [`user${(n * 7919) % 10_007}`, n % 2 ? { n } : n])),
    byId: Object.fromEntries(range(size).map((n) => [n % 5 ? 2 * n : `user${n}`, n])),
  }));
  const { up, down } = await compare(initials, fc.constant({}), repeats(40, 1000));
  expect(Math.min(up, down)).toBeGreaterThan(0);
});
