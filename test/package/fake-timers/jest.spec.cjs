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
