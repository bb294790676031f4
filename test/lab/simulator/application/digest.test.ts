import { createHash } from "node:crypto";
import { expect, onTestFinished, test, vi } from "vitest";
import { digestOf } from "../../../../src/lab/simulator/application/digest.ts";

const SIZE = 100_000;
const bytesEndingWith = (last: number): Uint8Array => new Uint8Array(SIZE).fill(last, -1);

class Upload {
  readonly body: unknown;

  constructor(body: unknown) {
    this.body = body;
  }
}

const LARGE_VALUES: [string, (last: number) => unknown][] = [
  ["a Buffer", (last) => Buffer.from(bytesEndingWith(last))],
  ["an ArrayBuffer", (last) => bytesEndingWith(last).buffer],
  ["a DataView", (last) => new DataView(bytesEndingWith(last).buffer)],
  ["a string", (last) => `${"\n".repeat(SIZE)}${last}`],
  ["bytes in an object in an array", (last) => [{ body: bytesEndingWith(last) }]],
  ["bytes in an instance of a class", (last) => new Upload(bytesEndingWith(last))],
  ["bytes in a Map", (last) => new Map([["body", bytesEndingWith(last)]])],
];

test.each(LARGE_VALUES)("digestOf hashes each byte of %s once, without formatting the bytes as text", (_, valueFor) => {
  const update = vi.spyOn(Object.getPrototypeOf(createHash("sha256")), "update");
  onTestFinished(() => update.mockRestore());
  digestOf(valueFor(1));
  const hashed = update.mock.calls.reduce((sum, [data]) => sum + Object(data).length, 0);
  expect(hashed).toBeGreaterThanOrEqual(SIZE);
  expect(hashed).toBeLessThan(SIZE + 1000);
});

test.each<[string, (last: number) => unknown]>([
  ...LARGE_VALUES,
  ["a view of a part of a buffer", (last) => Uint8Array.of(1, 2).subarray(last - 1, last)],
  ["a Date", (last) => new Date(last)],
  ["an error's cause", (last) => new Error("bad", { cause: { status: last } })],
  ["a RegExp", (last) => new RegExp(`${last}`)],
  ["a Set", (last) => new Set([last])],
  ["a key", (last) => ({ [last]: null })],
  ["a proxy", (last) => new Proxy({ last }, {})],
  ["a number and its text", (last) => (last === 1 ? 1 : "1")],
  ["the nesting of arrays", (last) => (last === 1 ? [[1], [2, 3]] : [[1, 2], [3]])],
])("digestOf gives equal hashes for equal values, and different hashes for different values: %s", (_, valueFor) => {
  // All three values are created on one line, so that values which are errors have the same stack.
  const [first, same, other] = [1, 1, 2].map(valueFor).map(digestOf);
  expect(same).toBe(first);
  expect(other).not.toBe(first);
});

test("digestOf calls no getter, and can hash a cyclic object, a revoked proxy and a detached buffer", () => {
  const get = vi.fn();
  const cyclic = Object.defineProperty({ self: {} }, "lazy", { get, enumerable: true });
  cyclic.self = cyclic;
  const { proxy, revoke } = Proxy.revocable({}, {});
  revoke();
  const detached = new ArrayBuffer(8);
  structuredClone(detached, { transfer: [detached] });
  expect(new Set([cyclic, proxy, detached].map(digestOf)).size).toBe(3);
  expect(get).not.toHaveBeenCalled();
});
