/** Tests the dashboard's history of node states and messages, its size limits, and its playback in slow motion. */
import { describe, expect, test } from "vitest";
import { PAGE_CATALOGS } from "../../../src/i18n/page-messages.ts";
import { placeholdersOf } from "../../../src/i18n/translator.ts";
import { Feed } from "../../../src/lab/dashboard/feed.ts";
import { DashboardHistory } from "../../../src/lab/dashboard/history.ts";
import { ballotsOf } from "../../../src/lab/dashboard/page/ballots.ts";
import { betweenVia, distance, layoutOf } from "../../../src/lab/dashboard/page/geometry.ts";
import { columnsOf } from "../../../src/lab/dashboard/page/logs.ts";
import { Model } from "../../../src/lab/dashboard/page/model.ts";
import { Player } from "../../../src/lab/dashboard/page/player.ts";
import { bendOnWayTo, clientPlace } from "../../../src/lab/dashboard/page/replay/client.ts";
import { roleName } from "../../../src/lab/dashboard/page/ring-nodes.ts";
import { ScreenSchedule } from "../../../src/lab/dashboard/page/schedule.ts";
import { exactSeconds, seconds } from "../../../src/lab/dashboard/page/text.ts";
import { KEPT, type PageMessage, STORY_STEPS } from "../../../src/lab/dashboard/protocol.ts";
import { RemoteNodes } from "../../../src/lab/dashboard/remote-nodes.ts";
import { noMeasurements } from "../../../src/lib/operations/diagnostics/trace/sampling.ts";
import type { NodeView, TraceRecord } from "../../../src/lib/operations/diagnostics/trace/views.ts";
import type { TraceReply } from "../../../src/lib/operations/operator/trace.ts";

const view = (given: Partial<NodeView> = {}): NodeView => ({
  role: "follower",
  term: 1,
  votedFor: null,
  leader: null,
  votes: [],
  connected: true,
  isVoter: true,
  timerMs: 700,
  leaseMs: null,
  fullLeaseMs: 300,
  base: 0,
  last: 1,
  commit: 1,
  applied: 1,
  terms: [[1, 1]],
  ...given,
});

const request = { kind: "voteRequest", from: "n2", to: null, term: 2, index: 1 } as const;
const vote = { kind: "voteResponse", from: "n3", to: "n2", term: 2, index: 0, ok: true } as const;
const heartbeat = { kind: "heartbeat", from: "n2", to: null, term: 2, index: 1 } as const;

/** n1 goes down at 1000 ms, and n2 is elected within 2 ms. */
const ELECTION: TraceRecord[] = [
  ...["n1", "n2", "n3"].map((node) => ({ atMs: 900, node, view: view(node === "n1" ? { role: "leader" } : {}) })),
  { atMs: 1000, node: "n1", status: "down", isKey: true },
  { atMs: 1001, node: "n2", view: view({ role: "candidate", term: 2 }), isKey: true },
  { atMs: 1001.1, node: "n2", sent: request, isKey: true },
  { atMs: 1001.4, node: "n3", received: request, view: view({ term: 2, votedFor: "n2" }), isKey: true },
  { atMs: 1001.7, node: "n3", sent: vote, isKey: true },
  { atMs: 1002, node: "n2", received: vote, view: view({ role: "leader", term: 2 }), isKey: true },
  { atMs: 1100, node: "n2", sent: heartbeat },
  { atMs: 1100.2, node: "n3", received: heartbeat, view: view({ term: 2, votedFor: "n2" }) },
];

function modelOf(records: readonly TraceRecord[]): Model {
  const model = new Model();
  model.apply({ type: "trace", nowMs: 2000, records: records.toReversed(), entries: [] });
  return model;
}

describe("the dashboard's slow-motion playback", () => {
  test("keeps the order of events, and gives each message time to be seen", () => {
    const schedule = new ScreenSchedule(modelOf(ELECTION), 950, 1200, false);
    expect(schedule.steps.map(({ text }) => text)).toEqual([
      "n1 goes down.",
      "n2 starts term 2, votes for itself and asks for votes.",
      "n2 asks n3 for its vote in term 2. n3 votes for n2.",
      "The vote of n3 reaches n2. n2 has a majority, and leads term 2.",
    ]);
    expect(schedule.flights.map(({ message, to, isLost }) => [message.kind, to, isLost])).toEqual([
      ["voteRequest", "n1", true],
      ["voteRequest", "n3", false],
      ["voteResponse", "n2", false],
    ]);
    for (const { start, end } of schedule.flights) expect(end - start).toBeGreaterThan(1000);
    expect(schedule.flights[2]?.start).toBeGreaterThanOrEqual(schedule.flights[1]?.end ?? Number.NaN);
    expect(schedule.realTime(schedule.screenTime(1001.55))).toBeCloseTo(1001.55);
  });

  test("steps back message by message, and through heartbeats only on request", () => {
    const player = new Player(modelOf(ELECTION));
    const stepsBack = (): number[] => {
      const times = [];
      for (player.seek(1500); player.stepBack(); ) times.push(player.atMs);
      return times;
    };
    expect(stepsBack()).toEqual([1002, 1001.4, 1001, 1000]);
    player.withHeartbeats = true;
    expect(stepsBack()[0]).toBe(1100.2);
  });

  test("shows a time in milliseconds, and its tooltip tells apart steps that are a microsecond apart", () => {
    expect(seconds(7185.101)).toBe("7.185");
    expect(exactSeconds(7185.101)).not.toBe(exactSeconds(7185.102));
  });
});

describe("the dashboard's summary of an election", () => {
  const votedFor = (candidate: string, term = 2) => view({ term, votedFor: candidate });
  const rival = (term = 2) => view({ role: "candidate", term, votedFor: "n4" });

  /** n2 campaigns at 1001 ms, and wins term 2 at 1002 ms with the votes of n1 and n3. Returns how n4 and n5 voted. */
  function ballotsAfter(records: readonly TraceRecord[]): string[] {
    const { history } = modelOf([
      ...["n1", "n2", "n3", "n4", "n5"].map((node) => ({ atMs: 900, node, view: view() })),
      { atMs: 1001, node: "n2", view: view({ role: "candidate", term: 2, votedFor: "n2" }) },
      { atMs: 1002, node: "n2", view: view({ role: "leader", term: 2, votedFor: "n2", votes: ["n1", "n2", "n3"] }) },
      ...records,
    ]);
    const leadership = { leader: "n2", term: 2, fromMs: 1002, outageFromMs: 950 };
    const ballots = ballotsOf(history, leadership, history.election(leadership));
    expect(ballots.slice(0, 3).map(({ outcome }) => outcome)).toEqual(["voted", "voted", "voted"]);
    return ballots.slice(3).map(({ outcome, candidate }) => `${outcome} ${candidate ?? ""}`.trim());
  }

  test.each([
    ["before", 1000],
    ["after", 1001.5],
  ])("shows the votes for a losing candidate whose campaign began %s the winner's", (_, atMs) => {
    const records = [
      { atMs, node: "n4", view: rival() },
      { atMs: atMs + 0.2, node: "n5", view: votedFor("n4") },
    ];
    expect(ballotsAfter(records)).toEqual(["votedForItself n4", "votedForOther n4"]);
  });

  test("shows the vote of a node that has since gone down, or reached a later term", () => {
    const records = [
      { atMs: 990, node: "n4", view: rival() },
      { atMs: 995, node: "n4", status: "down" },
      { atMs: 1003, node: "n5", view: votedFor("n2") },
      { atMs: 1100, node: "n5", view: votedFor("n3", 3) },
    ];
    expect(ballotsAfter(records)).toEqual(["votedForItself n4", "votedLate n2"]);
  });

  test("shows no vote of another term", () => {
    const records = [
      { atMs: 990, node: "n4", view: rival(1) },
      { atMs: 990, node: "n5", view: votedFor("n4", 1) },
      { atMs: 995, node: "n5", status: "down" },
    ];
    expect(ballotsAfter(records)).toEqual(["noVote", "down"]);
  });
});

test.each([3, 4, 5])(
  "in the drawing of %i nodes, a message between the client and one node passes over no other node",
  (size) => {
    const ids = Array.from({ length: size }, (_, at) => `n${at + 1}`);
    const spaces = [180, 600].flatMap((height) =>
      [0.8, 1.1, 1.6, 2, 3.2].map((aspect) => ({ width: aspect * height, height })),
    );
    for (const layout of spaces.map((space) => layoutOf(ids, space)))
      for (const [id, place] of layout.places) {
        const via = bendOnWayTo(id, layout) ?? place;
        const way = Array.from({ length: 100 }, (_, at) => betweenVia(clientPlace(layout), via, place, at / 100, 0));
        const others = [...layout.places.values()].filter((other) => other !== place);
        const distances = others.flatMap((other) => way.map((point) => distance(point, other)));
        // A node is drawn with an outer radius of 58, and a message with a radius of 11.
        expect(Math.min(...distances), `${id} in ${layout.viewBox}`).toBeGreaterThan(69);
      }
  },
);

describe("the dashboard's history", () => {
  test("returns the state of each node at any moment", () => {
    const { history } = modelOf(ELECTION);
    const rolesAt = (atMs: number) => history.nodesAt(atMs).map((node) => (node.isDown ? "down" : node.view?.role));
    expect(rolesAt(999)).toEqual(["leader", "follower", "follower"]);
    expect(rolesAt(1001.5)).toEqual(["down", "candidate", "follower"]);
  });

  test("finds a moment before the first election at which each node is a follower or still starting", () => {
    const { history } = modelOf([
      ...["n1", "n2", "n3"].map((node) => ({ atMs: 0, node, status: "starting" }) as const),
      { atMs: 90, node: "n2", view: view({ term: 0 }) },
      { atMs: 95, node: "n2", view: view({ term: 0, role: "preCandidate" }) },
      { atMs: 100, node: "n1", view: view({ term: 0 }) },
      { atMs: 100.2, node: "n1", view: view({ term: 0, role: "preCandidate" }) },
    ]);
    const nodes = history.nodesAt(history.beforeFirstCampaign({ preVoteMs: 100.2 }));
    expect(nodes.map((node) => roleName(node, false))).toEqual(["Starting", "Follower", "Starting"]);
  });

  test("keeps a pinned time range and a dead node's last state when it drops old records", () => {
    const history = new DashboardHistory();
    history.add(ELECTION);
    for (let atMs = 2000; atMs < 12_000; atMs += 1) history.add([{ atMs, node: "n2", view: view() }]);
    history.prune(0, [[950, 1050]], 300);
    expect(history.size).toBeLessThanOrEqual(300);
    expect(history.between(950, 1050)).toEqual(ELECTION.slice(3, 9));
    expect(history.nodesAt(12_000)[0]).toMatchObject({ id: "n1", isDown: true, view: { role: "leader" } });
  });

  test("stays bounded on the server and in the page during an hour of elections and faults", () => {
    const model = new Model();
    const feed = new Feed((message) => model.apply(message));
    feed.observed(0, Number.POSITIVE_INFINITY);
    const sizes: number[] = [];
    for (let term = 1; term <= 360; term += 1) {
      const atMs = term * 10_000;
      const entries = Array.from({ length: 20 }, (_, index) => ({ index, term, kind: "put", name: "k" }) as const);
      feed.record(
        Array.from({ length: 60 }, (_, at) => ({ atMs: atMs + at, node: `n${at % 3}`, view: view() })),
        entries,
      );
      feed.leaderElected("n1", term, atMs);
      feed.fault({
        type: "fault",
        id: term,
        statement: "",
        kind: "",
        nodes: [],
        links: [],
        fromMs: atMs,
        untilMs: atMs,
      });
      feed.tick(atMs + 100);
      if (term % 40 === 0) sizes.push(feed.greeting(atMs + 100).length + feed.history.size + model.history.size);
    }
    expect(sizes.at(-1)).toBe(sizes.at(-2));
    expect([model.leaderships.length, model.faults.length, model.samples.length]).toEqual([
      KEPT.leaderships,
      KEPT.faults,
      KEPT.samples,
    ]);
    expect([feed.leaderships[0]?.term, model.leaderships[0]?.term]).toEqual([1, 1]);
  });

  test("lets a page that opens ten minutes after an election replay that election", () => {
    const feed = new Feed(() => {});
    feed.record(ELECTION);
    feed.leaderElected("n2", 2, 1002);
    feed.record(["n2", "n3"].map((node) => ({ atMs: 400_000, node, view: view({ term: 2 }) })));
    const model = new Model();
    for (const message of feed.greeting(600_000)) model.apply(message);
    expect(model.leaderships.map((one) => model.history.election(one))).toMatchObject([{ wonMs: 1002 }]);
  });
});

describe("the dashboard's view of remote nodes", () => {
  const reply = (id: string, sentAtMs: number, nowMs: number, given: Partial<NodeView> = {}) =>
    ({
      type: "trace",
      id,
      sentAtMs,
      nowMs,
      members: ["n1", "n2", "n3"],
      entries: [],
      store: null,
      records: [{ atMs: nowMs, node: id, view: view(given) }],
      measurements: noMeasurements(),
    }) as unknown as TraceReply;

  test("converts a node's timestamps to the dashboard's clock, with the offset measured by the fastest reply", () => {
    const feed = new Feed(() => {});
    const nodes = new RemoteNodes(feed);
    nodes.addTrace(reply("n1", 100, 50_101), 102);
    nodes.addTrace(reply("n1", 200, 50_201), 260);
    nodes.addTrace(reply("n1", 300, 7), 310);
    expect(feed.history.between(1, 1000).map(({ atMs }) => atMs)).toEqual([101, 201, 305]);
  });

  test("shows a leader that stops answering as down, and as the leader again when it answers", () => {
    const sent: PageMessage[] = [];
    const feed = new Feed((message) => sent.push(message));
    const nodes = new RemoteNodes(feed);
    nodes.addTrace(reply("n1", 100, 100, { role: "leader" }), 100);
    nodes.findSilent(1200, 0);
    expect(feed.history.nodesAt(101).map(({ id, isDown }) => [id, isDown])).toEqual([
      ["n1", true],
      ["n2", true],
      ["n3", true],
    ]);
    nodes.addTrace(reply("n1", 1300, 1300, { role: "leader" }), 1300);
    expect(sent).toMatchObject([{ fromMs: 0, untilMs: null }, { untilMs: 100 }, { untilMs: null }]);
  });
});

test("the dashboard's table of logs skips ranges of indexes, so that the end of a far-behind log stays visible", () => {
  const views = [view({ last: 5 }), view({ last: 5000, base: 900 })];
  expect(columnsOf(views, 8)).toEqual([5, null, 900, 901, null, 4998, 4999, 5000]);
});

test("the dashboard's table of logs begins at index 1 if no log is known", () => {
  expect(columnsOf([], 4)).toEqual([1, 2, 3, 4]);
});

test("the page's English and Chinese texts have the same keys and placeholders, and cover each step of each guided demo", () => {
  const { en, zh } = PAGE_CATALOGS;
  const shapeOf = (catalog: object) =>
    Object.entries(catalog).map(([key, text]) => [key, new Set(placeholdersOf(text))]);
  expect(shapeOf(zh)).toEqual(shapeOf(en));
  for (const [name, count] of Object.entries(STORY_STEPS))
    expect(Object.keys(en).filter((key) => key.startsWith(`story.${name}.`))).toHaveLength(count);
});
