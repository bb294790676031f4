/**
 * The cause of a leader change, derived from the nodes' observations. In the table, n1 led term 1 and n2 leads term 2.
 */
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import {
  explain,
  WHY_CAUSES,
  type WhyCause,
} from "../../../../../src/lib/operations/diagnostics/leader-change/explain.ts";
import { WhyHistory } from "../../../../../src/lib/operations/diagnostics/leader-change/history.ts";
import type {
  Leads,
  Lost,
  Missed,
  NodeHealth,
  Observation,
  Stall,
  StallKind,
  ThreadLoad,
} from "../../../../../src/lib/operations/diagnostics/leader-change/observation.ts";
import { parseObservation } from "../../../../../src/lib/operations/diagnostics/leader-change/parse.ts";
import type { TransferBy } from "../../../../../src/lib/raft/core/types.ts";
import { HEALTHY } from "./healthy.ts";

/** The time at which n2 was elected. */
const T = 100_000;

const leads = (more: Partial<Leads> = {}): Leads => ({
  type: "leads",
  node: "n2",
  boot: "b2",
  atMs: T,
  term: 2,
  campaign: "electionTimeout",
  previous: { node: "n1", term: 1 },
  lastLedTerm: 1,
  silenceMs: 800,
  hint: null,
  askedMs: 10,
  health: HEALTHY,
  ...more,
});

const led: Leads = leads({
  node: "n1",
  boot: "b1",
  atMs: T - 60_000,
  term: 1,
  previous: null,
  lastLedTerm: 0,
  silenceMs: null,
});

const lost = (more: Partial<Lost> = {}): Lost => ({
  type: "lost",
  node: "n1",
  boot: "b1",
  atMs: T,
  term: 1,
  cause: "heardHigherTerm",
  errorCode: null,
  quorumSilenceMs: null,
  answering: ["n2", "n3"],
  transfer: null,
  natsEchoMs: null,
  health: HEALTHY,
  ...more,
});

const ended = (more: object = {}): Observation =>
  ({
    type: "ended",
    node: "n1",
    boot: "supervisor",
    atMs: T - 500,
    how: "crashed",
    code: null,
    ...more,
  }) as Observation;

const missed = (
  node: string,
  health: Partial<NodeHealth> = {},
  hint: "connectionEnded" | null = null,
): Observation => ({
  type: "missed",
  node,
  boot: `b-${node}`,
  atMs: T,
  leader: "n1",
  term: 1,
  role: "follower",
  cause: "votedForOther",
  silenceMs: 700,
  hint,
  health: { ...HEALTHY, ...health },
});

const started = (node: string, atMs: number): Observation => ({ type: "started", node, boot: `b${node[1]}`, atMs });
const goodbye = (node: string, atMs: number) =>
  ({ ...missed(node), boot: "before", atMs, cause: "closed" }) as Observation;
/**
 * The observation of a leader n1 that kept running, but lost its quorum: its followers fell silent 4 s before n2 won.
 */
const unanswered = lost({ cause: "lostQuorum", atMs: T - 3_000, quorumSilenceMs: 1_000, natsEchoMs: 1 });

const stop = (kind: StallKind, forMs: number, atMs = T + 50): Stall => ({ kind, atMs, forMs });
const hurt = (more: Partial<NodeHealth>): NodeHealth => ({ ...HEALTHY, ...more });
const to = (by: TransferBy) => ({
  cause: "heardHigherTerm" as const,
  transfer: { to: "n2", by },
});
const requested = leads({ campaign: "timeoutNow", silenceMs: 5 });

interface Row {
  readonly what: string;
  readonly leads?: Leads;
  /** The time at which n1 became leader. */
  readonly ledAtMs?: number;
  readonly output: readonly Observation[];
  readonly cause: WhyCause;
  readonly blamed?: readonly string[];
  readonly forMs?: number;
  readonly final?: boolean;
}

/**
 * Returns the observation of a leader n1 that stepped down because its disk seemed stalled. `load` and `stops` give the
 * load and the stalls of its thread in the second before.
 */
const busy = (load: Partial<ThreadLoad>, stops = [stop("blocked", 250, T - 500), stop("blocked", 200)]) =>
  lost({
    cause: "diskStalled",
    health: hurt({ diskOwesMs: 1000, stops }),
    load: { overMs: 1000, clientsMs: 0, collectingMs: 0, memoryPercent: 20, ...load },
  });

const TABLE: readonly Row[] = [
  {
    what: "clients kept it too busy to see its write finish",
    output: [busy({ clientsMs: 900 })],
    cause: "overloaded",
    forMs: 900,
  },
  {
    what: "it collected garbage near its memory limit, in the middle of its clients' work",
    output: [busy({ clientsMs: 900, collectingMs: 700, memoryPercent: 110 })],
    cause: "lowMemory",
    forMs: 700,
  },
  {
    what: "it collected its clients' garbage far from its limit",
    output: [busy({ clientsMs: 900, collectingMs: 700 })],
    cause: "overloaded",
  },
  {
    what: "its disk stalled while it was short of memory",
    output: [busy({ memoryPercent: 110 })],
    cause: "diskStalled",
  },
  {
    what: "its disk stalled while it served clients in short turns",
    output: [busy({ clientsMs: 900 }, [])],
    cause: "diskStalled",
  },
  {
    what: "it was frozen in the middle of its clients' work",
    output: [busy({ clientsMs: 990 }, [stop("paused", 950)])],
    cause: "paused",
  },
  {
    what: "other code blocked it while it had a few clients",
    output: [busy({ clientsMs: 50 }, [stop("blocked", 950)])],
    cause: "eventLoopBlocked",
  },
  { what: "its worker ended", output: [ended()], cause: "crash" },
  { what: "its worker ended with an error", output: [ended({ code: "NODE_STOPPED" })], cause: "crash" },
  { what: "its worker closed gracefully", output: [ended({ how: "closed" })], cause: "shutdown" },
  { what: "a worker's disk failed", output: [ended({ how: "closed", code: "STORAGE_FAILED" })], cause: "diskFailed" },
  {
    what: "a worker lost its folder",
    output: [ended({ how: "closed", code: "DATA_FOLDER_LOST" })],
    cause: "diskFailed",
  },
  {
    what: "it lost its folder",
    output: [lost({ cause: "closed", errorCode: "DATA_FOLDER_LOST" })],
    cause: "diskFailed",
  },
  {
    what: "NATS reported its disconnect, and it restarts soon after",
    leads: leads({ hint: "connectionEnded" }),
    output: [{ type: "started", node: "n1", boot: "b9", atMs: T + 900 }],
    cause: "crash",
  },
  {
    what: "it restarts, but NATS reported no disconnect, so it may have been cut off",
    output: [{ type: "started", node: "n1", boot: "b9", atMs: T + 900 }],
    cause: "unknown",
    blamed: [],
    final: false,
  },
  {
    what: "NATS reported its disconnect, and it restarts long after",
    leads: leads({ hint: "connectionEnded" }),
    output: [{ type: "started", node: "n1", boot: "b9", atMs: T + 60_000 }],
    cause: "gone",
    final: false,
  },
  {
    what: "it restarts long after it has won the election itself",
    leads: leads({ node: "n1", boot: "b1" }),
    output: [{ type: "started", node: "n1", boot: "b9", atMs: T + 90_000 }],
    cause: "unknown",
    blamed: [],
    final: false,
  },
  {
    what: "the only reported start is that of the run which led",
    output: [{ type: "started", node: "n1", boot: "b1", atMs: T + 900 }],
    cause: "unknown",
    blamed: [],
    final: false,
  },
  { what: "no node has reported anything", output: [], cause: "unknown", blamed: [], final: false },
  {
    what: "NATS reported that it has no subscription any more",
    leads: leads({ hint: "noResponders" }),
    output: [],
    cause: "gone",
    final: false,
  },
  {
    what: "NATS reported its disconnect to another follower",
    output: [missed("n3", {}, "connectionEnded")],
    cause: "gone",
    final: false,
  },
  { what: "it closed", output: [lost({ cause: "closed" })], cause: "shutdown" },
  {
    what: "it stopped at a violated invariant",
    output: [lost({ cause: "closed", errorCode: "INVARIANT_BROKEN" })],
    cause: "crash",
  },
  {
    what: "its disk failed",
    output: [lost({ cause: "diskFailed", errorCode: "STORAGE_FAILED" })],
    cause: "diskFailed",
  },
  {
    what: "its disk did not answer",
    output: [lost({ cause: "diskStalled", health: hurt({ diskOwesMs: 1_400 }) })],
    cause: "diskStalled",
    forMs: 1_400,
  },
  {
    what: "its disk was full",
    output: [lost({ cause: "diskStalled", health: hurt({ diskOwesMs: 1_400, diskFull: true }) })],
    cause: "diskFull",
  },
  {
    what: "it was paused, so that its disk seemed stalled",
    output: [lost({ cause: "diskStalled", health: hurt({ diskOwesMs: 1_400, stops: [stop("paused", 1_400)] }) })],
    cause: "paused",
  },
  { what: "it was removed", output: [lost({ cause: "removed" })], cause: "removed" },
  { what: "it handed over on request", leads: requested, output: [lost(to("request"))], cause: "transferByRequest" },
  { what: "it handed over by priority", leads: requested, output: [lost(to("priority"))], cause: "priority" },
  { what: "it handed over to close", leads: requested, output: [lost(to("shutdown")), ended()], cause: "shutdown" },
  {
    what: "it handed over since its disk was full",
    leads: requested,
    output: [lost(to("diskFull"))],
    cause: "diskFull",
  },
  {
    what: "it handed over since its state differed from that of most voters",
    leads: requested,
    output: [lost(to("diverged"))],
    cause: "diverged",
  },
  {
    what: "it was paused",
    output: [lost({ health: hurt({ stops: [stop("paused", 3_100)] }) })],
    cause: "paused",
    forMs: 3_100,
  },
  {
    what: "it asked n2 to take over, but n2 campaigned by itself since n1 was paused",
    output: [lost({ ...to("request"), health: hurt({ stops: [stop("paused", 3_100)] }) })],
    cause: "paused",
  },
  {
    what: "it was busy",
    output: [lost({ health: hurt({ stops: [stop("blocked", 900)] }) })],
    cause: "eventLoopBlocked",
    forMs: 900,
  },
  {
    what: "it had to wait for a CPU",
    output: [lost({ health: hurt({ stops: [stop("starved", 900)] }) })],
    cause: "eventLoopBlocked",
  },
  {
    what: "it was busy many times",
    output: [lost({ health: hurt({ stops: [100, 300, 500, 700].map((ago) => stop("blocked", 150, T - ago)) }) })],
    cause: "eventLoopBlocked",
    forMs: 150,
  },
  {
    what: "it was paused long before, and is cut off now",
    output: [lost({ cause: "lostQuorum", health: hurt({ stops: [stop("paused", 3_000, T - 20_000)] }) })],
    cause: "partition",
  },
  {
    what: "it was paused until just before, and is cut off now",
    leads: leads({ silenceMs: 416 }),
    output: [
      lost({
        cause: "lostQuorum",
        quorumSilenceMs: 606,
        atMs: T + 180,
        health: hurt({ stops: [stop("paused", 2_493, T - 700)] }),
      }),
    ],
    cause: "partition",
    forMs: 606,
  },
  {
    what: "it was paused well before, and kept leading for long after it was cut off",
    leads: leads({ silenceMs: 322 }),
    output: [
      lost({
        cause: "lostQuorum",
        quorumSilenceMs: 1_593,
        atMs: T + 1_244,
        health: hurt({ stops: [stop("paused", 2_493, T - 1_000)] }),
      }),
    ],
    cause: "partition",
    forMs: 1_593,
  },
  {
    what: "it was paused before, and is busy now",
    leads: leads({ silenceMs: 322 }),
    output: [
      lost({
        cause: "heardLeader",
        quorumSilenceMs: 1_593,
        atMs: T + 1_244,
        health: hurt({ stops: [stop("paused", 2_493, T - 1_821), stop("blocked", 1_566, T + 1_242)] }),
      }),
    ],
    cause: "eventLoopBlocked",
    forMs: 1_566,
  },
  {
    what: "it was paused until just before, and is busy now",
    leads: leads({ silenceMs: 378 }),
    output: [
      lost({
        cause: "heardLeader",
        quorumSilenceMs: 2_036,
        atMs: T + 1_640,
        health: hurt({ stops: [stop("paused", 2_160, T - 689), stop("blocked", 1_991, T + 1_638)] }),
      }),
    ],
    cause: "eventLoopBlocked",
    forMs: 1_991,
  },
  {
    what: "it was paused for a moment, and is cut off now",
    output: [lost({ cause: "lostQuorum", quorumSilenceMs: 800, health: hurt({ stops: [stop("paused", 60)] }) })],
    cause: "partition",
    forMs: 800,
  },
  {
    what: "it lost NATS",
    leads: leads({ hint: "connectionEnded", silenceMs: 20 }),
    output: [
      lost({ cause: "disconnected", health: hurt({ natsLostAtMs: T - 20, stops: [stop("blocked", 40, T - 30)] }) }),
    ],
    cause: "disconnected",
  },
  {
    what: "NATS disconnected it because it was paused",
    leads: leads({ hint: "connectionEnded" }),
    output: [lost({ cause: "disconnected", health: hurt({ natsLostAtMs: T, stops: [stop("paused", 12_000)] }) })],
    cause: "paused",
  },
  {
    what: "all lost NATS",
    leads: leads({ silenceMs: null, health: hurt({ natsLostAtMs: T - 900 }) }),
    output: [lost({ cause: "disconnected", health: hurt({ natsLostAtMs: T - 1_000 }) })],
    cause: "brokerDown",
    blamed: [],
  },
  {
    what: "it lost NATS, and leads again before any other node has reported",
    leads: leads({ node: "n1", boot: "b1", silenceMs: null }),
    output: [lost({ cause: "disconnected", health: hurt({ natsLostAtMs: T - 1_000 }) })],
    cause: "disconnected",
    final: false,
  },
  {
    what: "all lost NATS, and it leads again",
    leads: leads({ node: "n1", boot: "b1", silenceMs: null }),
    output: [
      lost({ cause: "disconnected", health: hurt({ natsLostAtMs: T - 1_000 }) }),
      missed("n2", { natsLostAtMs: T - 1_010 }),
    ],
    cause: "brokerDown",
    blamed: [],
  },
  {
    what: "n2 had lost NATS long before",
    leads: leads({ health: hurt({ natsLostAtMs: T - 20_000 }) }),
    output: [lost({ cause: "disconnected", health: hurt({ natsLostAtMs: T - 1_000 }) })],
    cause: "disconnected",
  },
  {
    what: "it had lost NATS itself just before it led",
    ledAtMs: T - 500,
    output: [lost({ cause: "lostQuorum", quorumSilenceMs: 450, health: hurt({ natsLostAtMs: T - 600 }) })],
    cause: "partition",
  },
  {
    what: "n2 had lost NATS just before n1 became leader",
    ledAtMs: T - 1_100,
    leads: leads({ health: hurt({ natsLostAtMs: T - 1_200 }) }),
    output: [lost({ cause: "disconnected", health: hurt({ natsLostAtMs: T - 1_000 }) })],
    cause: "disconnected",
  },
  {
    what: "NATS answered nobody",
    output: [lost({ cause: "lostQuorum", atMs: T - 1_000, natsEchoMs: 1_000 })],
    cause: "brokerDown",
    blamed: [],
  },
  {
    what: "NATS did not answer it, but served the election of n2",
    output: [lost({ cause: "lostQuorum", atMs: T + 100, quorumSilenceMs: 900, natsEchoMs: 1_000 })],
    cause: "disconnected",
  },
  {
    what: "NATS did not answer it, and then all lost their connections",
    leads: leads({ health: hurt({ natsLostAtMs: T - 200 }) }),
    output: [lost({ cause: "lostQuorum", atMs: T - 500, quorumSilenceMs: 900, natsEchoMs: 1_000 })],
    cause: "brokerDown",
    blamed: [],
  },
  { what: "NATS answered it at once", output: [lost({ cause: "lostQuorum", natsEchoMs: 1 })], cause: "partition" },
  {
    what: "it kept running, but its messages did not arrive",
    output: [lost({ quorumSilenceMs: 820 })],
    cause: "partition",
    forMs: 800,
  },
  {
    what: "it saw a higher term while a majority answered it",
    output: [lost({ quorumSilenceMs: 50 })],
    cause: "unknown",
    blamed: [],
  },
  {
    what: "it saw a higher term, and the silence that n2 has measured was that of an earlier leader",
    leads: leads({ previous: { node: "n3", term: 0 }, silenceMs: 1_600 }),
    output: [lost({ quorumSilenceMs: 900 })],
    cause: "unknown",
    blamed: [],
  },
  {
    what: "n2 was shut down, and knows of its own restart only",
    leads: leads({ silenceMs: null }),
    output: [{ ...unanswered, stopped: ["n2"] }, started("n2", T - 60)],
    cause: "shutdown",
    blamed: ["n2"],
  },
  {
    what: "n2 was shut down and at once restarted, and knows of its own restart only",
    leads: leads({ silenceMs: null }),
    output: [{ ...unanswered, stopped: ["n2"] }, started("n2", T - 3_900)],
    cause: "shutdown",
    blamed: ["n2"],
  },
  {
    what: "it handed over for its slow writes, while a handler stalled it",
    leads: requested,
    output: [lost({ ...to("slowWrites"), health: hurt({ stops: [stop("paused", 450)] }) })],
    cause: "slowWrites",
  },
  {
    what: "it handed over to n3, which campaigned and lost",
    output: [lost({ transfer: { to: "n3", by: "request" } }), { ...missed("n3"), cause: "timeoutNow" } as Observation],
    cause: "transferByRequest",
  },
  { what: "it handed over to close, and n2 won only later", output: [lost(to("shutdown"))], cause: "shutdown" },
  {
    what: "the others were paused",
    leads: leads({ silenceMs: null, health: hurt({ stops: [stop("paused", 2_000)] }) }),
    output: [lost({ cause: "lostQuorum", quorumSilenceMs: 1_000 }), missed("n3", { stops: [stop("paused", 2_000)] })],
    cause: "paused",
    blamed: ["n2", "n3"],
  },
  {
    what: "the others were paused before it lost contact with them",
    leads: leads({ health: hurt({ stops: [stop("paused", 2_000, T - 950)] }) }),
    output: [lost({ cause: "lostQuorum", quorumSilenceMs: 1_000 })],
    cause: "partition",
  },
  {
    what: "n3 was paused, but n2 was running and did not hear it",
    output: [lost({ cause: "lostQuorum", quorumSilenceMs: 1_000 }), missed("n3", { stops: [stop("paused", 2_000)] })],
    cause: "partition",
  },
  {
    what: "the others died, and it leads again",
    leads: leads({ node: "n1", boot: "b1", silenceMs: null, askedMs: 3_000 }),
    output: [unanswered, ended({ node: "n2", atMs: T - 3_900 }), ended({ node: "n3", atMs: T - 3_800 })],
    cause: "crash",
    blamed: ["n2", "n3"],
  },
  {
    what: "the others died, as their restarts prove, and n2 leads",
    leads: leads({ silenceMs: null }),
    output: [unanswered, started("n2", T - 60), started("n3", T - 50)],
    cause: "crash",
    blamed: ["n2", "n3"],
  },
  {
    what: "the others died or were cut off, and were started again long after",
    leads: leads({ silenceMs: null }),
    output: [{ ...unanswered, atMs: T - 60_000 }, started("n2", T - 60), started("n3", T - 50)],
    cause: "gone",
    blamed: ["n2", "n3"],
    final: false,
  },
  {
    what: "the others were shut down, and started again",
    leads: leads({ silenceMs: null }),
    output: [unanswered, ...["n2", "n3"].flatMap((node) => [goodbye(node, T - 3_900), started(node, T - 50)])],
    cause: "shutdown",
    blamed: ["n2", "n3"],
  },
  {
    what: "n3 died, and n2, which had been down for long, came back",
    leads: leads({ silenceMs: null }),
    output: [unanswered, goodbye("n2", T - 50_000), started("n2", T - 60), ended({ node: "n3", atMs: T - 3_900 })],
    cause: "crash",
    blamed: ["n3"],
  },
  {
    what: "most others died, but n2 heard it until it stepped down",
    leads: leads({ silenceMs: 900, askedMs: 2_000 }),
    output: [unanswered, ...["n3", "n4", "n5"].map((node) => ended({ node, atMs: T - 3_900 }))],
    cause: "crash",
    blamed: ["n3", "n4", "n5"],
  },
  {
    what: "n3 died, but n2 was running and did not hear it",
    output: [lost({ cause: "lostQuorum", quorumSilenceMs: 1_000 }), ended({ node: "n3", atMs: T - 900 })],
    cause: "partition",
  },
  {
    what: "n2 had been shut down, but was back by the time that it lost its quorum",
    leads: leads({ silenceMs: 400 }),
    output: [lost({ cause: "lostQuorum", quorumSilenceMs: 600 }), goodbye("n2", T - 680), started("n2", T - 620)],
    cause: "partition",
  },
  {
    what: "it was cut off just after n2 had first started",
    output: [lost({ quorumSilenceMs: 900 }), started("n2", T - 850)],
    cause: "partition",
  },
  {
    what: "it was cut off just after the others had first started, and leads again",
    leads: leads({ node: "n1", boot: "b1", silenceMs: null }),
    output: [unanswered, started("n2", T - 3_950), started("n3", T - 3_900)],
    cause: "partition",
  },
  {
    what: "the others died, and only n2 was back at once",
    leads: leads({ silenceMs: null }),
    output: [unanswered, started("n2", T - 3_800), started("n3", T - 50)],
    cause: "crash",
    blamed: ["n2", "n3"],
  },
  {
    what: "it was cut off just after n2 had first started, and n2 died long after",
    output: [lost({ quorumSilenceMs: 900 }), started("n2", T - 850), ended({ node: "n2", atMs: T + 60_000 })],
    cause: "partition",
  },
  {
    what: "n3 was shut down in its first run, and stayed down",
    leads: leads({ node: "n1", boot: "b1", silenceMs: null }),
    output: [unanswered, { ...started("n3", T - 60_000), boot: "before" }, goodbye("n3", T - 3_900)],
    cause: "shutdown",
    blamed: ["n3"],
  },
  {
    what: "n2 started too late to answer it",
    leads: leads({ silenceMs: null }),
    output: [unanswered, started("n2", T - 3_100)],
    cause: "crash",
    blamed: ["n2"],
  },
  {
    what: "n2 died just after its first start, and was restarted at once",
    leads: leads({ silenceMs: null }),
    output: [unanswered, { ...started("n2", T - 3_950), boot: "before" }, started("n2", T - 3_700)],
    cause: "crash",
    blamed: ["n2"],
  },
  {
    what: "its worker ended long after it had lost leadership",
    output: [lost({ health: hurt({ stops: [stop("paused", 3_100)] }) }), ended({ atMs: T + 60_000 })],
    cause: "paused",
  },
  {
    what: "its worker had ended, and started again, just before it led",
    ledAtMs: T - 200,
    output: [ended({ atMs: T - 300 }), { type: "started", node: "n1", boot: "b1", atMs: T - 250 }],
    cause: "unknown",
    blamed: [],
    final: false,
  },
  {
    what: "its worker ended in another term",
    output: [ended({ atMs: T + 60_000 })],
    cause: "unknown",
    blamed: [],
    final: false,
  },
];

describe("the cause of a leader change", () => {
  test.each(TABLE)(
    "is derived from what happened to the old leader: when $what, the cause is $cause",
    ({ leads: won = leads(), ledAtMs, output, cause, ...row }) => {
      const { blamed = ["n1"], forMs, final = true } = row;
      const before = { ...led, atMs: ledAtMs ?? led.atMs };
      const why = explain(won, { node: "n1", term: 1 }, [before, ...output, won]);
      expect(why).toMatchObject({ leader: won.node, term: 2, previous: "n1", cause, blamed, final });
      if (forMs !== undefined) expect(why.forMs).toBe(forMs);
    },
  );

  test("is firstElection for the first leader, and every other possible cause has a case in this file's table", () => {
    const known = new Set<WhyCause>(TABLE.map(({ cause }) => cause));
    expect(WHY_CAUSES.filter((cause) => !known.has(cause))).toEqual(["firstElection"]);
    expect(explain(led, null, [led])).toMatchObject({ cause: "firstElection", previous: null, blamed: [] });
  });

  test.each([
    ["the log is empty, after elections that failed", { term: 3, lastLedTerm: 0 }, "firstElection"],
    ["the log has entries of an earlier leader", { term: 3, lastLedTerm: 2 }, "unknown"],
  ])("is derived from the log if the previous leader is not known and %s", (_, more, cause) => {
    const won = leads({ previous: null, ...more });
    expect(explain(won, null, [won])).toMatchObject({ cause, previous: null, blamed: [], final: true });
  });

  test("is unknown, and the last known leader is not blamed, if the log shows that another node has led since", () => {
    const won = leads({ term: 4, lastLedTerm: 3 });
    const why = explain(won, { node: "n1", term: 1 }, [led, missed("n3", {}, "connectionEnded"), won]);
    expect(why).toMatchObject({ cause: "unknown", previous: null, blamed: [] });
  });

  describe("when leader n1 loses its quorum because n3 falls silent while n2 is already away", () => {
    const won = leads({ node: "n1", boot: "b1", silenceMs: null });
    const alone = { ...unanswered, answering: ["n3"] };
    const whyWith = (...output: Observation[]) =>
      explain(won, { node: "n1", term: 1 }, [led, alone, started("n2", T - 500), ...output, won]);

    test("is unknown until n3 reports what happened", () => {
      expect(whyWith()).toMatchObject({ cause: "unknown", blamed: [], final: false });
    });

    test("is still unknown if only n2 reports, saying that it was paused", () => {
      const resumed = { ...missed("n2"), health: hurt({ stops: [stop("paused", 13_000)] }) };
      const why = explain(won, { node: "n1", term: 1 }, [led, alone, resumed, won]);
      expect(why).toMatchObject({ cause: "unknown", blamed: [] });
    });

    test("is a crash of n3 if n3 reports a restart", () => {
      expect(whyWith(started("n3", T - 400))).toMatchObject({ cause: "crash", blamed: ["n3"] });
    });

    test("is a partition if n3 reports that it kept running but did not hear the leader", () => {
      expect(whyWith(missed("n3"))).toMatchObject({ cause: "partition", blamed: ["n1"] });
    });
  });

  test("is a crash if the old leader's process has exited since its latest start, even if it never reported being elected", () => {
    const started = (atMs: number): Observation => ({ type: "started", node: "n1", boot: "b1", atMs });
    const causeOf = (...output: Observation[]): WhyCause => explain(leads(), { node: "n1", term: 1 }, output).cause;
    expect(causeOf(started(T - 900), ended(), leads())).toBe("crash");
    expect(causeOf(started(T - 100), ended(), leads())).not.toBe("crash");
    expect(causeOf(ended(), leads())).not.toBe("crash");
  });

  test("does not depend on the order in which the observations arrive", () => {
    fc.assert(
      fc.property(fc.constantFrom(...TABLE), fc.infiniteStream(fc.nat()), ({ leads: won = leads(), output }, rng) => {
        const all = [led, ...output, won];
        const shuffled = [...all].map((one) => [rng.next().value, one] as const).sort((a, b) => a[0] - b[0]);
        const previous = { node: "n1", term: 1 };
        expect(
          explain(
            won,
            previous,
            shuffled.map(([, one]) => one),
          ),
        ).toEqual(explain(won, previous, all));
      }),
    );
  });

  test("is never finally blamed on the old leader without a report from that node or its supervisor", () => {
    const others = TABLE.flatMap(({ output }) => output).filter(({ node }) => node !== "n1");
    fc.assert(
      fc.property(fc.subarray(others), (output) => {
        const why = explain(leads(), { node: "n1", term: 1 }, [led, ...output, leads()]);
        expect(why.final && why.blamed.includes("n1")).toBe(false);
      }),
    );
  });
});

describe("the evidence of a leader change", () => {
  const whyOf = (won: Leads, ...output: Observation[]) => explain(won, { node: "n1", term: 1 }, [led, ...output, won]);
  const missedAt = (node: string, atMs: number, more: Partial<Missed> = {}) =>
    ({ ...missed(node), atMs, ...more }) as Missed;
  /** The new leader has just started, so it has never heard from the old leader. */
  const newcomer = leads({ silenceMs: null });

  test.each([
    ["its successor", leads(), ended()],
    ["a majority", newcomer, lost({ quorumSilenceMs: 800 })],
    ["another follower", newcomer, ended()],
  ])("leaves out a node that lost the old leader while that was still in contact with %s", (_, won, end) => {
    const why = whyOf(won, end, missedAt("n3", T - 100), missedAt("n4", T - 12_000));
    expect(why.evidence.missedBy).toEqual(["n3"]);
  });

  test.each([
    ["its successor", leads({ askedMs: 40_000 })],
    ["any follower", newcomer],
  ])("names the nodes that lost the old leader long ago, if it has not been in contact with %s since", (_, won) => {
    const why = whyOf(won, missedAt("n3", T - 40_000), missedAt("n4", T - 39_700));
    expect(why.evidence.missedBy).toEqual(["n3", "n4"]);
  });

  test("names a node that lost the old leader after its last contact with a majority, but before its successor did", () => {
    const why = whyOf(leads(), unanswered, missedAt("n3", T - 3_400));
    expect(why.evidence.missedBy).toEqual(["n3"]);
  });

  test("names a node whose clock is a little behind", () =>
    expect(whyOf(leads(), missedAt("n3", T - 1_000)).evidence.missedBy).toEqual(["n3"]));

  test("leaves out a node that was itself stopping", () => {
    const why = whyOf(leads(), missedAt("n3", T), missedAt("n4", T - 100, { role: "stopped", cause: "closed" }));
    expect(why.evidence.missedBy).toEqual(["n3"]);
  });

  test("of a transfer names only a node that had given up on the old leader by itself", () => {
    const won = leads({ campaign: "timeoutNow", silenceMs: 2 });
    const successor = missedAt("n2", T - 10, { cause: "timeoutNow", silenceMs: 2 });
    const voter = missedAt("n3", T - 5, { cause: "heardHigherTerm", silenceMs: 40 });
    expect(whyOf(won, successor, voter).evidence.missedBy).toEqual([]);
    const cutOff = missedAt("n4", T - 50, { cause: "electionTimeout" });
    expect(whyOf(won, successor, voter, cutOff).evidence.missedBy).toEqual(["n4"]);
  });

  test.each([
    ["has stepped down before the election", [lost({ cause: "lostQuorum", atMs: T - 450, quorumSilenceMs: 400 })], 470],
    ["has not reported yet", [], 30],
  ])("of a partition leaves out the node on the side of an old leader that %s", (_, reports, contactAgoMs) => {
    const otherSide = ["n2", "n3"].map((node) => missedAt(node, T - 10, { silenceMs: 800 }));
    const ownSide = missedAt("n5", T + 500, { cause: "electionTimeout", silenceMs: 500 + contactAgoMs });
    expect(whyOf(leads(), ...reports, ...otherSide, ownSide).evidence.missedBy).toEqual(["n2", "n3"]);
  });

  test("does not take an earlier hint as a sign that the old leader's connection has ended", () =>
    expect(whyOf(leads(), missedAt("n3", T - 12_000, { hint: "noResponders" })).cause).toBe("unknown"));

  test("does not let an earlier report make an earlier stall the cause", () => {
    const cutOff = { ...unanswered, health: hurt({ stops: [stop("blocked", 900, T - 20_000)] }) };
    const why = whyOf(newcomer, cutOff, missedAt("n3", T - 20_200));
    expect(why).toMatchObject({ cause: "partition", evidence: { stops: [] } });
  });

  test("takes an earlier report as a sign that an absent node has come back", () => {
    const won = leads({ node: "n1", boot: "b1", silenceMs: null });
    const why = whyOf(won, { ...unanswered, answering: ["n3"] }, missedAt("n2", T - 12_000));
    expect(why).toMatchObject({ cause: "unknown", final: false, evidence: { missedBy: [] } });
  });

  test("of a transfer has the stalls during the transfer, and none from before", () => {
    const during = stop("blocked", 40, T - 5);
    const health = hurt({ stops: [stop("blocked", 400, T - 21_000), stop("starved", 90, T - 1_500), during] });
    const load = { overMs: 2000, clientsMs: 0, collectingMs: 0, memoryPercent: 20 };
    const why = whyOf(requested, lost({ ...to("request"), health, load }));
    expect(why).toMatchObject({ cause: "transferByRequest", evidence: { stops: [during] } });
  });

  test.each([
    ["diskStalled", { overMs: 3000 }, 3000],
    ["overloaded", { overMs: 3000, clientsMs: 2000 }, 100],
  ])("of the cause %s has the stalls of the whole time that the cause lasted", (cause, load, diskOwesMs) => {
    const during = stop("blocked", 700, T - 2_000);
    const health = hurt({ diskOwesMs, stops: [stop("blocked", 700, T - 9_000), during] });
    expect(whyOf(leads(), { ...busy(load), health })).toMatchObject({ cause, evidence: { stops: [during] } });
  });
});

describe("the history of leader changes", () => {
  test("reports a record once, and again when a later observation refines it", () => {
    const reported: string[] = [];
    const history = new WhyHistory(({ why, refined }) =>
      reported.push(`${why.term} ${why.cause}${refined ? " refined" : ""}`),
    );
    const paused = lost({ health: hurt({ stops: [stop("paused", 3_100)] }) });
    for (const observation of [led, leads(), leads(), paused, paused]) history.handle(observation);
    expect(reported).toEqual(["1 firstElection", "2 unknown", "2 paused refined"]);
    expect(history.whys.map(({ term }) => term)).toEqual([2, 1]);
  });

  test("fills in the previous leader when the new leader did not know it", () => {
    const history = new WhyHistory(() => undefined);
    for (const observation of [led, leads({ previous: null }), ended()]) history.handle(observation);
    expect(history.whys[0]).toMatchObject({ previous: "n1", cause: "crash" });
  });

  test("keeps the latest 32 records, and does not report old ones again", () => {
    let reported = 0;
    const history = new WhyHistory(() => reported++);
    for (let term = 1; term <= 300; term += 1)
      history.handle(leads({ node: `n${term % 3}`, term, atMs: term, previous: null }));
    expect(history.whys.length).toBe(32);
    expect(reported).toBe(300);
  });
});

describe("an observation about a leader change that arrives over NATS", () => {
  test.each(TABLE.flatMap(({ output }) => output).concat(led))(
    "is accepted only if a node reports it about itself (case %#)",
    (one) => {
      const sent: unknown = JSON.parse(JSON.stringify(one));
      expect(parseObservation(one.node, sent)).toEqual(one.type === "ended" && one.how === "crashed" ? null : one);
      expect(parseObservation("n9", sent)).toBeNull();
    },
  );

  test("is dropped if a field is missing or has the wrong type", () => {
    const whole: Observation[] = [led, lost(), missed("n1"), { type: "started", node: "n1", boot: "b", atMs: 1 }];
    for (const one of whole)
      for (const key of Object.keys(one))
        for (const wrong of [undefined, {}, key === "answering" ? [7] : [], "a b", Number.NaN, "x".repeat(65)])
          expect(parseObservation("n1", { ...one, [key]: wrong }), `${one.type}.${key}`).toBeNull();
  });

  test("is dropped if it is an arbitrary value", () => {
    fc.assert(fc.property(fc.anything(), (value) => parseObservation("n1", value) === null));
  });
});

describe("a history that has seen many leader changes", () => {
  const nodeOf = (term: number): string => `n${1 + (term % 2)}`;
  const won = (term: number): Leads => leads({ node: nodeOf(term), boot: `b${1 + (term % 2)}`, term, atMs: term * T });
  function historyOf(first: readonly Observation[], terms: number): WhyHistory {
    const history = new WhyHistory(() => undefined);
    for (const one of first) history.handle(one);
    for (let term = 2; term <= terms; term++) history.handle(won(term));
    return history;
  }

  test("does not read the observations of the first change again when it handles a new change", () => {
    let checks = 0;
    const get = (target: Leads, key: keyof Leads): unknown => {
      checks += 1;
      return target[key];
    };
    const history = historyOf([new Proxy(won(1), { get })], 20);
    checks = 0;
    history.handle(won(21));
    expect(checks).toBe(0);
  });

  test("still recognizes a crash when a node that started long ago dies just after winning an election", () => {
    const instances = [started("n3", 3_000), { ...started("n3", 1_000), boot: "before" }];
    const history = historyOf([...instances, ended({ node: "n3", atMs: 2_000, how: "closed" })], 20);
    history.handle(ended({ node: "n3", atMs: 21 * T }));
    history.handle({ ...won(22), previous: { node: "n3", term: 21 } });
    expect(history.whys[0]).toMatchObject({ term: 22, cause: "crash", blamed: ["n3"] });
  });

  test("keeps the observations of a node whose wall clock is far behind", () => {
    const history = historyOf([], 20);
    for (const term of [14, 16, 18]) history.handle(lost({ term, atMs: term, cause: "diskStalled" }));
    expect(history.whys.filter(({ cause }) => cause === "diskStalled").map(({ term }) => term)).toEqual([19, 17, 15]);
  });
});
