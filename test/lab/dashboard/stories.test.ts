/** Plays the dashboard's stories about elections on scripted records, and checks what a page shows at each step. */
import { describe, expect, test } from "vitest";
import { Feed } from "../../../src/lab/dashboard/feed.ts";
import { Model } from "../../../src/lab/dashboard/page/model.ts";
import { roleName } from "../../../src/lab/dashboard/page/ring-nodes.ts";
import type { Scene, StoryName } from "../../../src/lab/dashboard/protocol.ts";
import { STORIES } from "../../../src/lab/dashboard/stories.ts";
import { type StoryDeps, StoryTools } from "../../../src/lab/dashboard/story-tools.ts";
import type { TraceRecord } from "../../../src/lib/operations/diagnostics/trace/views.ts";
import { view } from "./scripted-page.ts";

const NODES = ["n1", "n2", "n3", "n4", "n5"];
const NOW_MS = 20_000;

const change = (atMs: number, node: string, fields: object = {}): TraceRecord => ({
  atMs,
  node,
  view: view({ term: 0, votedFor: null, leader: null, last: 0, commit: 0, ...fields }),
  isKey: true,
});

const asks = (atMs: number, node: string): TraceRecord => change(atMs, node, { role: "preCandidate", votes: [node] });

function newFeed(): Feed {
  const feed = new Feed(() => {});
  feed.observed(0, Number.POSITIVE_INFINITY);
  return feed;
}

async function scenesOf(name: StoryName, feed: Feed, cluster: object = {}): Promise<Scene[]> {
  const deps = { cluster: { nodeIds: NODES, ...cluster }, feed, nowMs: () => NOW_MS, collect: async () => {} };
  const scenes: Scene[] = [];
  for await (const scene of STORIES[name](new StoryTools(deps as StoryDeps, new AbortController().signal)))
    scenes.push(scene);
  return scenes;
}

describe('"First election", with five nodes that start a second apart and a page that opens 15 s later', () => {
  const leads = { role: "leader", term: 1, last: 1 };
  /** n1 asks in vain until n3 has started, and wins at 3220 ms. */
  const START: TraceRecord[] = [
    ...NODES.map((node) => ({ atMs: 0, node, status: "starting" }) as const),
    ...NODES.map((node, at) => change(1000 * (at + 1), node)),
    ...[1010, 1700, 2500, 3200].map((atMs) => asks(atMs, "n1")),
    asks(2010, "n2"),
    change(3205, "n1", { role: "preCandidate", votes: ["n1", "n2"] }),
    change(3210, "n1", { role: "candidate", term: 1 }),
    change(3220, "n1", leads),
  ];
  const commitAt = (atMs: number): TraceRecord => change(atMs, "n1", { ...leads, commit: 1 });

  /** Returns the scenes, and the roles that a page shows at the end of each, after the server has dropped records. */
  async function play(records: readonly TraceRecord[], reportedMs = 3221) {
    const feed = newFeed();
    feed.leaderElected("n1", 1, reportedMs);
    feed.record([...START, ...records]);
    for (const atMs of [NOW_MS - 2000, NOW_MS]) {
      feed.record(NODES.map((node) => ({ atMs, node, view: view({ term: 1 }) })));
      feed.tick(atMs);
    }
    const page = new Model();
    for (const message of feed.greeting(NOW_MS)) page.apply(message);
    const scenes = await scenesOf("election", feed);
    const rolesAt = (atMs = 0) => page.history.nodesAt(atMs).map((node) => roleName(node, false));
    return { scenes, roles: scenes.map(({ replay }) => rolesAt(replay?.[1])) };
  }

  test.each([
    ["at once", 3221],
    ["4 s late", 7220],
  ])("shows all five nodes at the winner's own moments, if the election is reported %s", async (_, reportedMs) => {
    const { scenes, roles } = await play([commitAt(3230)], reportedMs);
    expect(scenes.map(({ replay }) => replay?.[1])).toEqual([1009.999, 3200, 3210, 3220, 3230]);
    expect(scenes[0]?.values).toMatchObject({ size: 5, majority: 3 });
    expect(roles[0]).toEqual(["Follower", "Starting", "Starting", "Starting", "Starting"]);
    expect(roles.map(({ length }) => length)).toEqual([5, 5, 5, 5, 5]);
    expect(roles.slice(2).map(([winner]) => winner)).toEqual(["Candidate", "Leader", "Leader"]);
  });

  test("shows all five nodes if the start has too many records to keep", async () => {
    const routine = Array.from({ length: 900 }, (_, at) => ({ atMs: 1011 + at / 2, node: "n1" }));
    const { roles } = await play([...routine, commitAt(3230)]);
    expect(roles[0]).toHaveLength(5);
    expect(roles[4]).toHaveLength(5);
  });

  test("shows a first commit that takes seconds", async () => {
    const { scenes } = await play([commitAt(6000)]);
    expect(scenes[4]).toEqual({ values: expect.anything(), replay: [3220, 6000] });
  });

  test("claims no commit if the first leader steps down without one", async () => {
    const { scenes } = await play([change(4500, "n1", { term: 1, last: 1 })]);
    expect(scenes[4]?.sentence).toBe("story.noCommit");
  });
});

test('"Leader crash" gives the time without writes as the card does, if the election is reported late', async () => {
  const feed = newFeed();
  const follow = (atMs: number, leader: string, term: number) =>
    feed.record(NODES.map((node) => change(atMs, node, { leader, term, applied: 1 })));
  feed.leaderElected("n1", 1, 100);
  follow(100, "n1", 1);
  function inject(): void {
    feed.leaderLost("n1", 1000);
    feed.record([
      change(1200, "n2", { role: "candidate", term: 2 }),
      change(1210, "n2", { role: "leader", term: 2, last: 1 }),
      change(1217, "n2", { role: "leader", term: 2, last: 1, commit: 1 }),
    ]);
    feed.leaderElected("n2", 2, 1243);
    const evidence = { silenceMs: 230, askedMs: 12, steppedDown: null, stops: [], missedBy: [] };
    feed.explain({ leader: "n2", term: 2, previous: "n1", cause: "unknown", blamed: [], evidence } as never, 50);
    follow(2000, "n2", 2);
  }
  const scenes = await scenesOf("crash", feed, { inject, heal() {}, faults: [], waitForLeader: () => "n2" });
  expect(scenes[3]?.values.outage).toBe("243 ms");
});
