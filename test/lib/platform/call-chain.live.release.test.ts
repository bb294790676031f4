/**
 * `awaitersAmong` uses async stack traces to find which callbacks, started by `callInFrame`, are awaiting the running
 * code.
 */

import { execFileSync } from "node:child_process";
import { EventEmitter } from "node:events";
import { setImmediate as nextTurn } from "node:timers/promises";
import { pathToFileURL } from "node:url";
import { expect, test } from "vitest";
import { awaitersAmong, callInFrame, newFrameName } from "../../../src/lib/platform/call-chain.ts";

type Shape = (probe: () => Promise<void>) => unknown;

/**
 * Runs `shape` beside an unrelated callback. Returns which of the two ("own", "other") `awaitersAmong` finds when
 * `shape` calls `probe`.
 */
async function found(shape: Shape): Promise<string[]> {
  const own = newFrameName();
  const other = newFrameName();
  let names: string[] = ["the probe was not called"];
  const probe = async (): Promise<void> => {
    names = (await awaitersAmong([{ frame: own }, { frame: other }])).map(({ frame }) =>
      frame === own ? "own" : "other",
    );
  };
  await Promise.all([callInFrame(other, () => nextTurn().then(nextTurn)), callInFrame(own, () => shape(probe))]);
  return names;
}

async function nested(depth: number, probe: () => Promise<void>): Promise<void> {
  if (depth > 0) return await nested(depth - 1, probe);
  await nextTurn();
  await probe();
}

test.each<[string, Shape]>([
  ["at once", (probe) => probe()],
  ["through async functions that return its promise", async (probe) => (async () => probe())()],
  ["under 100 awaits", (probe) => nested(100, probe)],
  ["in a chain of then and finally", (probe) => nextTurn().then(probe).finally(nextTurn)],
  ["under Promise.all", (probe) => Promise.all([nested(1, probe), nextTurn()])],
  ["under Promise.race", (probe) => Promise.race([nested(1, probe), new Promise(() => {})])],
])(
  "awaitersAmong finds exactly the callback that awaits the current code, when that callback runs the code %s",
  async (_, shape) => {
    expect(await found(shape)).toEqual(["own"]);
  },
);

test.each<[string, Shape]>([
  ["a timer", (probe) => new Promise((resolve) => setImmediate(() => probe().then(() => resolve(null))))],
  ["a listener on its own stack", (probe) => nextTurn(new EventEmitter().on("stop", probe).emit("stop"))],
  ["a task that it does not await", (probe) => nextTurn(void nested(1, probe))],
])(
  "awaitersAmong does not count a callback as awaiting code that the callback has only handed to %s",
  async (_, shape) => {
    expect(await found(shape)).toEqual([]);
  },
);

test("awaitersAmong works whatever Error.stackTraceLimit and Error.prepareStackTrace are, and leaves both unchanged", async () => {
  const { stackTraceLimit, prepareStackTrace } = Error;
  const settings = { stackTraceLimit: 0, prepareStackTrace: () => "hidden" };
  Object.assign(Error, settings);
  try {
    expect(await found((probe) => nested(1, probe))).toEqual(["own"]);
    expect([Error.stackTraceLimit, Error.prepareStackTrace]).toEqual([0, settings.prepareStackTrace]);
  } finally {
    Object.assign(Error, { stackTraceLimit, prepareStackTrace });
  }
});

test("running a callback under a lock or in lead() does not turn on promise hooks, which would slow down every await", () => {
  // The program detects promise hooks by `executionAsyncId`, which changes across an `await` only while hooks are on.
  const program = `import(${JSON.stringify(pathToFileURL("dist/index.js"))}).then(async ({ startCluster }) => {
    const { executionAsyncId } = require("node:async_hooks");
    const cluster = await startCluster({ size: 1 });
    const leader = cluster.node(await cluster.waitForLeader());
    const graft = await cluster.connect();
    const isHooked = async () => {
      const ids = [await null, executionAsyncId(), await null, executionAsyncId()];
      return ids[1] !== ids[3];
    };
    console.log(await graft.locks.request("job", isHooked), await leader.lead(isHooked));
    await cluster.close();
  })`;
  const output = execFileSync(process.execPath, ["-e", program], { encoding: "utf8" });
  expect(output.trim()).toBe("false false");
});
