/** The dashboard's server on a real cluster, without a browser. */
import { setImmediate } from "node:timers/promises";
import { expect, onTestFinished, test } from "vitest";
import { Feed } from "../../../src/lab/dashboard/feed.ts";
import { LabObserver } from "../../../src/lab/dashboard/lab-observer.ts";
import { LabSession } from "../../../src/lab/dashboard/lab-session.ts";
import { NO_PLACES } from "../../../src/lab/faults/sites.ts";
import { noMeasurements } from "../../../src/lib/operations/diagnostics/trace/sampling.ts";
import { DEFAULT_TIMING } from "../../../src/lib/raft/core/types.ts";
import { Running } from "../../e2e/run-cluster.ts";
import { STEADY, STEADY_FLAGS } from "../../support/live-cluster.ts";
import { followDashboard } from "./stream.ts";

test("a first visitor can replay the first election, and `graft dashboard` shows the same cluster", async () => {
  const cluster = new Running(["--size", "3", "--json", "--dashboard", "0", ...STEADY_FLAGS]);
  onTestFinished(() => void cluster.child.kill("SIGINT"));
  const { nats } = await cluster.line(({ type }) => type === "clusterStarted");
  const attached = new Running(["dashboard", "--nats", String(nats), "--json"], {}, "graft");
  onTestFinished(() => void attached.child.kill("SIGKILL"));
  const { node: leader } = await cluster.line(({ type }) => type === "leaderChange");
  expect(await cluster.line(({ to }) => to === "preCandidate")).toMatchObject({ isFirstPreVote: true });
  const own = await followDashboard(String((await cluster.line(({ type }) => type === "dashboard")).url));
  const remote = await followDashboard(String((await attached.line(({ type }) => type === "dashboard")).url));

  const firstElection = () => own.model.leaderships[0] && own.model.history.election(own.model.leaderships[0]);
  await expect.poll(firstElection).toBeTruthy();
  const votes = own.model.history
    .between(0, firstElection()?.wonMs ?? 0)
    .filter((one) => one.received?.kind === "voteResponse");
  expect(votes.map(({ node }) => node)).toContain(leader);

  await remote.post("command", "put forbidden 1");
  await own.post("command", "put greeting hello");
  for (const { model } of [own, remote])
    await expect.poll(() => model.store?.store.keys).toMatchObject([{ key: "greeting", text: "hello" }]);
  const logsOf = ({ nodes }: typeof own) =>
    JSON.stringify(nodes().map(({ id, view }) => [id, view?.role, view?.terms, view?.commit]));
  await expect.poll(() => logsOf(remote) === logsOf(own)).toBe(true);
  expect(remote.model.about).toMatchObject({ isAttached: true, takesCommands: false });
  // The arcs of the election timers are shares of this time.
  for (const { model } of [own, remote])
    await expect.poll(() => model.about?.electionTimeoutMaxMs).toBe(STEADY.electionTimeoutMaxMs);

  attached.child.kill("SIGINT");
  expect((await attached.finished()).code).toBe(0);
  cluster.child.kill("SIGINT");
  await cluster.finished();
});

test("the page learns the site of each node, also of a new one, and the links that an isolated site cuts", async () => {
  const cluster = new Running(["--sites", "eu=1,us=2", "--rtt", "4ms", "--json", "--dashboard", "0", ...STEADY_FLAGS]);
  onTestFinished(() => void cluster.child.kill("SIGINT"));
  await cluster.line(({ type }) => type === "leaderChange");
  const page = await followDashboard(String((await cluster.line(({ type }) => type === "dashboard")).url));
  await expect.poll(() => page.model.about?.sites).toEqual({ n1: "eu", n2: "us", n3: "us" });
  expect(page.model.about?.rttMs).toEqual({ "eu:us": 4 });
  await page.post("command", "add");
  await expect.poll(() => page.model.about?.sites?.n4).toBe("eu");
  await page.post("command", "isolate eu force");
  const { statement, active } = await cluster.line(({ type }) => type === "faultBegan");
  expect({ statement, active }).toMatchObject({ statement: "partition eu | us", active: { fault: { holds: true } } });
  await expect
    .poll(() => [...page.model.faults.values()][0]?.links)
    .toContainEqual({ from: "n4", to: "n2", isCut: true });
  cluster.child.kill("SIGINT");
  await cluster.finished();
});

/** Returns a fake cluster that records the calls that it receives, and fake timers that the test fires. */
function fakes() {
  const calls: string[] = [];
  const timers = new Set<() => void>();
  const start = (_: number, callback: () => void) => {
    timers.add(callback);
    return () => void timers.delete(callback);
  };
  const node = {
    running: true,
    trace: async () => calls.push("trace") && null,
    stopTrace: () => calls.push("stopTrace"),
  };
  const cluster = {
    name: "c",
    nodeIds: ["n1"],
    leader: "n1",
    places: NO_PLACES,
    node: () => node,
    access: async () => ({ timing: DEFAULT_TIMING }),
    heal: async () => calls.push("heal"),
  };
  return {
    calls,
    timers,
    cluster: cluster as never,
    environment: { nowMs: () => 0, timers: { after: start, every: start } },
  };
}

test("the dashboard collects traces from the nodes only while a page is connected", () => {
  const { calls, timers, cluster, environment } = fakes();
  const observer = new LabObserver(new Feed(() => {}), environment);
  observer.start(cluster, DEFAULT_TIMING);
  expect([calls, timers.size]).toEqual([[], 0]);
  observer.setWatched(true);
  expect([calls, timers.size]).toEqual([["trace"], 1]);
  observer.setWatched(false);
  expect([calls, timers.size]).toEqual([["trace", "stopTrace"], 0]);
});

test.each([
  ["until the first commit", 4, 4],
  ["for a limited time if the leader never commits", Number.POSITIVE_INFINITY, 25],
])("without a page, the dashboard collects the first election %s", async (_, commitsAt, collections) => {
  const { calls, timers, cluster, environment } = fakes();
  cluster.node("n1").trace = async () => {
    const count = calls.push("trace");
    const record = (role: string, commit: number) => ({
      atMs: 200 * count,
      node: "n1",
      view: { role, term: 1, last: 1, commit },
    });
    const records = [...(count === 1 ? [record("candidate", 0)] : []), record("leader", count < commitsAt ? 0 : 1)];
    return { records, entries: [], measurements: noMeasurements(), store: null };
  };
  const observer = new LabObserver(new Feed(() => {}), environment);
  observer.start(cluster, DEFAULT_TIMING);
  observer.event({ type: "leaderChange", node: "n1", term: 1 } as never, 100);
  for (const fire of timers) {
    fire();
    await setImmediate();
  }
  expect(calls).toEqual([...Array(collections).fill("trace"), "stopTrace"]);
});

test("without a page, the dashboard collects a first election that ended before the last node had started", async () => {
  const { calls, timers, cluster, environment } = fakes();
  const observer = new LabObserver(new Feed(() => {}), environment);
  async function fireTimers(): Promise<void> {
    const due = [...timers];
    timers.clear();
    for (const fire of due) fire();
    await setImmediate();
  }
  observer.event({ type: "leaderChange", node: "n1", term: 1 } as never, 100);
  await fireTimers();
  observer.start(cluster, DEFAULT_TIMING);
  // The leader's first answer holds no records, so it is asked again.
  await fireTimers();
  await fireTimers();
  expect(calls).toEqual(["trace", "trace"]);
});

test("a dashboard that takes no commands starts neither background writes nor a guided demo", async () => {
  const { timers, cluster, environment } = fakes();
  const sent: string[] = [];
  const session = new LabSession(environment, ({ type }) => sent.push(type), false);
  await session.start(cluster);
  session.perform({ type: "writes", isOn: true });
  session.perform({ type: "story", name: "fencing" });
  expect([sent, timers.size]).toEqual([["about"], 0]);
});
