/** What a node logs and counts of the errors of typed handlers. */
import { runInNewContext } from "node:vm";
import { expect, test } from "vitest";
import { HandlerBugs } from "../../../../src/lib/operations/diagnostics/handler-bugs.ts";
import { VirtualClock } from "../../../support/virtual-clock.ts";

function monitored() {
  const clock = new VirtualClock();
  const logged: Record<string, unknown>[] = [];
  const keep = (values: object): void => void logged.push({ ...values });
  const bugs = new HandlerBugs(clock, { debug: keep, info: keep, warn: keep, error: keep });
  const note = (thrown: unknown, name = "book"): void => bugs.note({ kind: "command", name }, thrown);
  return { clock, logged, bugs, note };
}

function thrownBy(work: () => unknown): unknown {
  try {
    return work();
  } catch (error) {
    return error;
  }
}

const FAKE_FRAMES = "secret\n    at secret (file:///secret.js:1:1)\n    at secret";

test.each([
  ["one line", () => new TypeError("secret")],
  ["no text", () => new TypeError()],
  ["lines that look like frames", () => new RangeError(FAKE_FRAMES)],
  ["an empty first line", () => new ReferenceError(`\n    at ${FAKE_FRAMES}\n`)],
  ["a key that the engine quotes", () => thrownBy(() => Reflect.get({}, "none")[FAKE_FRAMES])],
  ["a value that Node.js quotes", () => thrownBy(() => Buffer.alloc("secret" as never))],
  ["a cause", () => new TypeError("failed", { cause: new Error(FAKE_FRAMES) })],
  ["another realm", () => runInNewContext("new TypeError('secret')")],
])("an error whose message has %s is logged with its frames, and without its message", (_, create) => {
  const { note, logged } = monitored();
  note(create());
  const frames = expect.arrayContaining([expect.stringContaining("handler-bugs.test.ts:")]);
  expect(logged).toEqual([{ kind: "command", handler: "book", error: expect.stringMatching(/^\w+Error$/), frames }]);
  expect(JSON.stringify(logged)).not.toContain("secret");
});

test.each<[string, (error: Error) => object]>([
  ["the message is replaced", () => ({ message: "failed" })],
  ["the message is cut to its first line", () => ({ message: "secret" })],
  ["the message is emptied", () => ({ message: "" })],
  ["the message is no text", () => ({ message: 7 })],
  ["another stack is appended", ({ stack }) => ({ stack: `${stack}\nCaused by: ${FAKE_FRAMES}` })],
  ["the stack is removed", () => ({ stack: undefined })],
])("if %s after the stack was read, the error is logged without frames", (_, changesOf) => {
  const { note, logged } = monitored();
  const error = new TypeError(FAKE_FRAMES);
  expect(error.stack).toContain("secret");
  note(Object.assign(error, changesOf(error)));
  expect(logged).toEqual([{ kind: "command", handler: "book", error: "TypeError", frames: [] }]);
});

const PLACE = /^\S+:\d+:\d+$/;
const PLACE_HERE = /handler-bugs\.test\.ts:\d+:\d+$/;

const bug = (): never => Reflect.get({}, "none").cents;

test.each<[string, (key: string) => unknown]>([
  ["a function", (key) => ({ [key]: () => bug() })[key]()],
  ["an alias of a function", (key) => ({ [key]: bug })[key]()],
  ["a getter", (key) => Object.defineProperty({}, key, { get: { [key]: () => bug() }[key] })[key]],
  ["the caller of a built-in function", (key) => ({ [key]: () => [1].map(bug) })[key]()],
  ["the caller of generated code", (key) => ({ [key]: () => new Function("bug", "bug()")(bug) })[key]()],
])("if %s is named after user data, only the places of the frames are logged", (_, call) => {
  for (const key of ["secret@example.com", "secret (secret.js:1:1)", "secret.js:1:1), secret ("]) {
    const { note, logged } = monitored();
    const error = thrownBy(() => call(key));
    expect(error.stack).toContain(key);
    note(error);
    const [{ frames }] = logged;
    expect(frames[0]).toMatch(PLACE_HERE);
    expect(frames.filter((frame) => !PLACE.test(frame) || frame.includes("secret"))).toEqual([]);
  }
});

test("if a function is named after several lines of user data, none of them is logged", () => {
  const { note, logged } = monitored();
  const key = "secret.js:1:1\nsecret";
  note(thrownBy(() => ({ [key]: () => bug() })[key]()));
  expect(logged).toMatchObject([{ frames: [] }]);
});

test.each([
  ["async file:///app/rules.js:3:14", "file:///app/rules.js:3:14"],
  ["async Object.book (C:\\My Files\\rules.js:3:14)", "C:\\My Files\\rules.js:3:14"],
  ["book (/app (copy)/rules.js:3:14)", "copy)/rules.js:3:14"],
])("the frame %s is logged as %s", (frame, place) => {
  const { note, logged } = monitored();
  note(Object.assign(new TypeError("failed"), { stack: `TypeError: failed\n    at ${frame}` }));
  expect(logged).toMatchObject([{ frames: [place] }]);
});

test("other errors and values are neither logged nor counted", () => {
  const { note, logged, bugs } = monitored();
  const { proxy, revoke } = Proxy.revocable({}, {});
  revoke();
  const unreadable = Object.defineProperty(new TypeError(), "name", { get: () => expect.unreachable() });
  const meant = Object.assign(new RangeError(), { name: "SoldOut" });
  for (const thrown of [new Error("sold out"), meant, { name: "TypeError" }, null, proxy, unreadable]) note(thrown);
  expect([logged, bugs.counts]).toEqual([[], { TypeError: 0, ReferenceError: 0, RangeError: 0 }]);
});

test("every bug is counted, but each handler is logged once a minute", () => {
  const { note, logged, bugs, clock } = monitored();
  for (const name of ["book", "book", "cancel", "book"]) note(new TypeError(), name);
  clock.pass(60_000);
  note(new TypeError());
  expect(logged.map(({ handler, suppressed }) => [handler, suppressed])).toEqual([
    ["book", undefined],
    ["cancel", undefined],
    ["book", 2],
  ]);
  expect(bugs.counts.TypeError).toBe(5);
});
