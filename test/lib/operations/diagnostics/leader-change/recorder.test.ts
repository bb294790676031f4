/** The observations that nodes exchange about a leader change, over a NATS connection that the test can cut. */
import { expect, test } from "vitest";
import { translatorFor } from "../../../../../src/i18n/messages.ts";
import { whySentence } from "../../../../../src/i18n/why-sentence.ts";
import type { Why } from "../../../../../src/lib/operations/diagnostics/leader-change/explain.ts";
import type { Observation } from "../../../../../src/lib/operations/diagnostics/leader-change/observation.ts";
import { LeaderChangeRecorder } from "../../../../../src/lib/operations/diagnostics/leader-change/recorder.ts";
import { encodeStatus, statusFrom } from "../../../../../src/lib/operations/operator/node-status.ts";
import type { Effect, RoleStatus } from "../../../../../src/lib/raft/core/effect.ts";
import type { Event } from "../../../../../src/lib/raft/core/event.ts";
import { initialState, type ServerState } from "../../../../../src/lib/raft/core/state.ts";
import { configurationOfVoters, DEFAULT_TIMING, type NodeId } from "../../../../../src/lib/raft/core/types.ts";
import { VirtualClock } from "../../../../support/virtual-clock.ts";
import { statusOf } from "../../operator/statuses.ts";

type Cause = Extract<Effect, { type: "announce" }>["cause"];

/** A time after which every node has sent its observations of a leader change. */
const REPORTED_MS = 100;

class Environment {
  readonly clock = new VirtualClock();
  readonly latest = new Map<NodeId, Why>();
  isNatsThere = true;
  /** Changes each event on its way. */
  inTransit = (event: object): object => event;
  readonly states = new Map<NodeId, ServerState>();
  readonly observations: Observation[] = [];
  readonly #listeners: ((from: string, event: unknown) => void)[] = [];
  readonly nodes = ["n1", "n2", "n3"].map((id) => ({ id, recorder: this.#recorder(id), status: FRESH }));

  /** Announces `leader` to the recorders of all nodes at once. Null means that they know no leader. */
  handle(leader: NodeId | null, term: number, cause: Cause, event: Event): void {
    for (const node of this.nodes) {
      const to: RoleStatus = { role: node.id === leader ? "leader" : "follower", term, leader };
      node.recorder.observe({ type: "announce", from: node.status, to, cause }, event, this.clock.nowMs())();
      node.status = to;
    }
    this.clock.pass(REPORTED_MS);
  }

  /** Announces a new status to the recorder of one node. */
  announce(id: NodeId, to: RoleStatus, cause: Cause): void {
    const node = this.nodes.find((each) => each.id === id) ?? expect.unreachable();
    node.recorder.observe({ type: "announce", from: node.status, to, cause }, { type: "wake" }, this.clock.nowMs())();
    node.status = to;
    this.clock.pass(REPORTED_MS);
  }

  /** Suspends the host of `asleep` for `forMs`. All nodes share one clock, so the others elect `leader` first. */
  sleep(asleep: NodeId, leader: NodeId, forMs: number): void {
    const handleOn = (node: (typeof this.nodes)[number], cause: Cause): void => {
      const to: RoleStatus = { role: node.id === leader ? "leader" : "follower", term: 2, leader };
      node.recorder.observe({ type: "announce", from: node.status, to, cause }, { type: "wake" }, this.clock.nowMs())();
    };
    for (const node of this.nodes.filter(({ id }) => id !== asleep))
      handleOn(node, node.id === leader ? "electionWon" : "heardLeader");
    this.clock.pass(REPORTED_MS);
    this.clock.sleep(forMs);
    for (const node of this.nodes.filter(({ id }) => id === asleep)) {
      node.recorder.afterStep({ type: "suspended" }, this.clock.nowMs());
      handleOn(node, "heardHigherTerm");
    }
    this.clock.pass(REPORTED_MS);
  }

  #recorder(id: NodeId): LeaderChangeRecorder {
    const bus = {
      listen: (listener: (from: string, event: unknown) => void) => void this.#listeners.push(listener),
      emit: (event: object) => {
        if (this.isNatsThere) for (const listener of this.#listeners) listener(id, this.inTransit(event));
        return this.isNatsThere;
      },
      echo: () => Promise.resolve(),
    };
    const self = { id, incarnation: `i-${id}` };
    const hardState = { term: 0, votedFor: null };
    const configuration = configurationOfVoters([self]);
    const state = initialState({ self, configuration, hardState, timing: DEFAULT_TIMING, seed: 1 });
    this.states.set(id, state);
    const deps = {
      clusterId: "11",
      bus,
      meter: { read: () => null, close: () => undefined },
      boot: `b-${id}`,
      onObservation: (observation: Observation) => void this.observations.push(observation),
      onWhy: ({ why }: { readonly why: Why }) => void this.latest.set(id, why),
    };
    const recorder = new LeaderChangeRecorder(deps, state, this.clock, () => ({
      diskFull: false,
      reconnects: 0,
      memoryPercent: 95,
    }));
    recorder.start();
    return recorder;
  }
}

const FRESH: RoleStatus = { role: "follower", term: 0, leader: null };

test("when all nodes lose NATS and the same leader is elected again, all report brokerDown", () => {
  const environment = new Environment();
  environment.handle("n1", 1, "electionWon", { type: "wake" });
  environment.isNatsThere = false;
  environment.handle(null, 1, "disconnected", { type: "disconnected" });
  environment.isNatsThere = true;
  environment.handle("n1", 2, "electionWon", { type: "wake" });
  const reported = [...environment.latest.values()].map(({ term, cause, final }) => ({ term, cause, final }));
  expect(reported).toEqual(Array(3).fill({ term: 2, cause: "brokerDown", final: true }));
});

test("a leader whose host was suspended is reported as paused, although its monotonic clock stood still", () => {
  const environment = new Environment();
  environment.handle("n1", 1, "electionWon", { type: "wake" });
  environment.sleep("n1", "n2", 30_000);
  const reported = [...environment.latest.values()].map(({ term, cause, blamed, forMs }) => ({
    term,
    cause,
    blamed,
    forMs,
  }));
  expect(reported).toEqual(Array(3).fill({ term: 2, cause: "paused", blamed: ["n1"], forMs: 30_000 }));
});

test("the record of a leader change includes the time that the old leader spent on clients and on garbage collection, even if measured late", () => {
  const environment = new Environment();
  const { clock } = environment;
  const recorder = environment.nodes[0]?.recorder;
  const work = (forMs: number): void => {
    recorder?.beginWork();
    recorder?.beginWork();
    recorder?.endWork();
    clock.freeze(forMs);
    recorder?.endWork();
  };
  environment.handle("n1", 1, "electionWon", { type: "wake" });
  work(2000);
  clock.pass(1000);
  work(400);
  clock.afterInput(() => recorder?.collected({ agoMs: 300, forMs: 120, liveBytes: null }));
  environment.handle("n2", 2, "electionWon", { type: "wake" });
  expect(environment.latest.get("n3")).toMatchObject({
    cause: "overloaded",
    blamed: ["n1"],
    evidence: { load: { overMs: 500, clientsMs: 400, collectingMs: 120, memoryPercent: 95 } },
  });
});

test.each([
  ["of its own cluster is recorded", (event) => event, "n1"],
  [
    "of another cluster of the same name is ignored",
    (event) => ({ ...event, clusterId: event.clusterId && "22" }),
    undefined,
  ],
])("a leader change that a node learns from an observation %s", (_, inTransit, leader) => {
  const environment = new Environment();
  environment.inTransit = inTransit;
  environment.handle("n1", 1, "electionWon", { type: "wake" });
  expect(environment.latest.get("n2")?.leader).toBe(leader);
});

test("a node that is shut down while it knows no leader says so, and the leader that steps down passes that on", () => {
  const environment = new Environment();
  environment.announce("n2", { role: "leader", term: 2, leader: "n2" }, "electionWon");
  environment.announce("n1", { role: "stopped", term: 2, leader: null }, "closed");
  environment.announce("n2", { role: "follower", term: 2, leader: null }, "lostQuorum");
  environment.clock.pass(1000);
  expect(environment.observations.find(({ type }) => type === "lost")).toMatchObject({ node: "n2", stopped: ["n1"] });
});

test("a hand-over keeps its reason if its target campaigns only after the leader has given the transfer up", () => {
  const environment = new Environment();
  environment.handle("n1", 1, "electionWon", { type: "wake" });
  const state = environment.states.get("n1") ?? expect.unreachable();
  const follower = state.role;
  state.role = { name: "leader", transfer: { to: "n2", by: "slowWrites", timeoutNowSent: true } } as never;
  environment.nodes[0]?.recorder.afterStep({ type: "wake" }, environment.clock.nowMs());
  state.role = follower;
  environment.handle("n2", 2, "timeoutNow", { type: "wake" });
  expect(environment.latest.get("n3")).toMatchObject({ cause: "slowWrites", blamed: ["n1"] });
});

test("a leader that is deposed before its successor has heard from it is said to have seen a higher term", () => {
  const environment = new Environment();
  environment.handle("n1", 1, "electionWon", { type: "wake" });
  environment.announce("n3", { role: "preCandidate", term: 1, leader: null }, "electionTimeout");
  environment.announce("n2", { role: "leader", term: 2, leader: "n2" }, "electionWon");
  environment.announce("n2", { role: "follower", term: 3, leader: null }, "heardHigherTerm");
  environment.announce("n3", { role: "leader", term: 3, leader: "n3" }, "electionWon");
  const why = environment.latest.get("n3") ?? expect.unreachable();
  expect(whySentence(translatorFor("en"), why, false)).toBe(
    "n3 leads term 3: n2 saw a higher term before n3 had heard from it (see the leader change before, of term 2)",
  );
  expect(whySentence(translatorFor("zh"), why, false)).toMatch(/n2 在 n3 收到它的消息之前就发现了更高的任期.*任期 2/);
});

test("a status carries the cause slowWrites, and shows the previous release only causes that it knows", () => {
  const environment = new Environment();
  environment.handle("n1", 1, "electionWon", { type: "wake" });
  const lastLeaderChange = { ...(environment.latest.get("n1") ?? expect.unreachable()), cause: "slowWrites" } as const;
  const bytes = encodeStatus(statusOf("n1", {}, { lastLeaderChange }));
  expect(JSON.parse(Buffer.from(bytes).toString()).lastLeaderChange.cause).toBe("unknown");
  expect(statusFrom(bytes)?.lastLeaderChange).toEqual(lastLeaderChange);
});
