/**
 * The package reads a few private fields of Node.js. These tests check what the built package does on a version of
 * Node.js where those fields have changed.
 */
import { execFile } from "node:child_process";
import { promisify } from "node:util";
import { expect, test } from "vitest";

/**
 * A script that imitates a Node.js with different private timer fields: a socket hides its idle timer, and the timer
 * functions return objects with only the public methods.
 */
const OTHER_FIELDS = `
  import { Socket } from "node:net";
  import timers from "node:timers";
  import { promisify } from "node:util";
  Socket.prototype.setTimeout = function () { return this; };
  for (const name of ["setTimeout", "setInterval"]) {
    const start = timers[name];
    timers[name] = (...args) => {
      const timer = start(...args);
      const handle = { [Symbol.toPrimitive]: () => Number(timer) };
      for (const method of ["close", "ref", "unref", "refresh"]) handle[method] = () => timer[method]() && handle;
      return handle;
    };
    if (promisify.custom in start) timers[name][promisify.custom] = start[promisify.custom];
  }
  timers.clearTimeout = timers.clearInterval = (handle) => handle.close();
`;

const FAKE_TIMERS = `(await import("node:test")).mock.timers.enable();`;

const printedBy = async (...parts: string[]): Promise<string> =>
  (await promisify(execFile)(process.execPath, ["--input-type=module", "--eval", parts.join("\n")])).stdout.trim();

const printOutcome = (call: string): string => `
  const graft = await import("./dist/index.js");
  try {
    console.log(await ${call}.then(() => "done"));
  } catch (error) {
    console.log(error.message);
  }
`;

/** A script that makes the package use a timer. */
const USE_A_TIMER = printOutcome(`graft.startCluster({ size: 1, logLevel: "silent" }).then((one) => one.close())`);

test("if a future Node.js changes its private timer fields, the package still works in a program without fake timers", async () => {
  expect(await printedBy(OTHER_FIELDS, USE_A_TIMER)).toBe("done");
});

test("if a future Node.js changes its private timer fields, using the package under fake timers gives an error that names the Node.js version", async () => {
  expect(await printedBy(OTHER_FIELDS, FAKE_TIMERS, USE_A_TIMER)).toContain(
    `cannot stay on real time under these fake timers on Node.js ${process.version}`,
  );
});

test("if a future Node.js changes its timer internals, simulate() fails at once with an error that names the Node.js version", async () => {
  const otherIntervals = `
    import { AsyncResource } from "node:async_hooks";
    import timers from "node:timers";
    const start = timers.setInterval;
    timers.setInterval = (...args) => {
      const timer = start(...args);
      new AsyncResource("Timeout");
      return timer;
    };
  `;
  const simulate = printOutcome(`graft.simulate(() => ({ replica: () => console.log("ran") }), { seeds: 1 })`);
  const printed = await printedBy(otherIntervals, simulate);
  expect(printed).toContain(`cannot simulate an application on Node.js ${process.version}`);
  expect(printed).not.toMatch(/^ran$/m);
});

test("this version of Node.js still has the private method stdout._handle.setBlocking, which the CLI relies on", async () => {
  expect(await printedBy("console.log(typeof process.stdout._handle.setBlocking);")).toBe("function");
});
