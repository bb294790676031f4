// Jest fakes every timer and clock, `process.nextTick` and `queueMicrotask`, and gives the test a context of its own.
const useUnderFakeTimers = require("./scenario.cjs");

const load = () => ({ graft: require("graft-ts"), lab: require("graft-ts/lab") });
const controls = { advance: (ms) => jest.advanceTimersByTime(ms), restore: () => jest.useRealTimers() };

beforeEach(() => jest.resetModules());
afterEach(controls.restore);

test("the package runs on real time when it is loaded under fake timers", async () => {
  jest.useFakeTimers();
  await useUnderFakeTimers({ ...load(), ...controls });
});

test("the package runs on real time when timers are faked after it was loaded", async () => {
  const loaded = load();
  jest.useFakeTimers();
  await useUnderFakeTimers({ ...loaded, ...controls });
});

test("a node that starts after resetModules throws the package's own GraftError", async () => {
  const { GraftError, startCluster, startNode } = require("graft-ts");
  jest.resetModules();
  const cluster = await startCluster({ size: 1, logLevel: "silent" });
  const { nats } = await cluster.access();
  const dataDir = require("node:fs").mkdtempSync(`${__dirname}/data-`);
  const node = await startNode({ cluster: { name: "other", size: 1 }, nats, thread: "same", dataDir });
  const error = await node.transferLeadership("nobody").catch((thrown) => thrown);
  await node.close();
  await cluster.close();
  expect(Object.getPrototypeOf(error)).toBe(GraftError.prototype);
});
