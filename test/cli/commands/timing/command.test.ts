/** The flags of `graft timing`, and those that it shares with three benchmarks. */
import { expect, test } from "vitest";
import { TIMING_COMMAND } from "../../../../src/cli/commands/timing/command.ts";
import { requestOf } from "../../../bench/request.ts";

const timing = (line: string) => TIMING_COMMAND.parse(line.split(" "), { GRAFT_HEARTBEAT: "1ms" });
const bench = (line: string) => requestOf(...line.split(" "));

test("given lists of election timeouts and heartbeat intervals, graft timing tries every valid combination", () => {
  const settings = [
    { electionTimeoutMinMs: 150, electionTimeoutMaxMs: 300, heartbeatMs: 50, leaseMs: 90 },
    { electionTimeoutMinMs: 1000, electionTimeoutMaxMs: 1500, heartbeatMs: 50, leaseMs: 600 },
    { electionTimeoutMinMs: 1000, electionTimeoutMaxMs: 1500, heartbeatMs: 100, leaseMs: 600 },
  ];
  expect(timing("--election-timeout 150ms,1s-1.5s --heartbeat 50，100ms")).toMatchObject({ settings: { settings } });
});

test("graft timing chooses twelve timeout settings to try, even for the slowest network that it accepts", () => {
  expect(timing("--rtt 10s --jitter 10s --pause 10s")).toHaveProperty("settings.settings.length", 12);
});

test.each([
  "--rtt 11s",
  "--loss 5",
  "--loss 101%",
  "--nodes 2",
  "--election-timeout 600-300",
  "--election-timeout 100,1s --heartbeat 100",
  "--heartbeat 50,1m",
  "--lease 1m",
  "--live-trials 0 --live-duration 1s",
])("graft timing %s is refused with an error that names the first option", (line) => {
  expect(timing(line)).toMatchObject({ type: "misused", problem: { option: line.slice(2, line.indexOf(" ")) } });
});

test.each([
  "--sites eu=3",
  "--sites eu=1,us=1",
  "--sites eu=5,us=5",
  "--sites eu=2,us=1 --nodes 5",
  "--rtt eu:us=80ms",
])("graft timing %s is refused", (line) => {
  expect(timing(line).type).toBe("misused");
});

test("graft timing accepts --name only with --measure, and no environment variable can turn --measure on", () => {
  expect(timing("--name billing").type).toBe("misused");
  expect(timing("--name billing --measure")).toMatchObject({ settings: { target: { name: "billing" } } });
  expect(TIMING_COMMAND.parse([], { GRAFT_MEASURE: "1", GRAFT_NAME: "a" })).toMatchObject({
    settings: { target: null },
  });
});

test("--rtt is accepted by the failover benchmark, but refused for benchmarks and cases in which it would have no effect", () => {
  const cluster = { timing: { heartbeatMs: 50 }, leaseMs: 300, conditions: { rttMs: 80, loss: 0.01, pauseMs: 0 } };
  expect(bench("failover --rtt 80ms --loss 1% --heartbeat 50")).toMatchObject({ options: { setting: { cluster } } });
  expect(() => bench("failover --rtt 80ms --case kill")).toThrow("kill");
  expect(() => bench("failover --rtt 80ms --peers graft")).toThrow("--peers");
  expect(() => bench("failover --lease 1s")).toThrow("below the shortest election timeout");
  expect(() => bench("commit --rtt 80ms")).toThrow("has no meaning");
});
