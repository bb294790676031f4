/**
 * Property tests that run random clusters through random sequences of actions. The simulated cluster checks Raft's
 * invariants after each step. A failure prints the seed and the shortest failing sequence that fast-check found.
 */
import { isDeepStrictEqual } from "node:util";
import fc from "fast-check";
import { describe, expect, test } from "vitest";
import type { Entry } from "../../../../src/lib/raft/core/entry.ts";
import { configurationOf, lastPosition } from "../../../../src/lib/raft/core/log.ts";
import { allMembers } from "../../../../src/lib/raft/core/quorum.ts";
import { knownLeader } from "../../../../src/lib/raft/core/state.ts";
import { step } from "../../../../src/lib/raft/core/step.ts";
import { isJoint } from "../../../../src/lib/raft/core/types.ts";
import type { Lab } from "./lab.ts";
import type { Instance } from "./lab-node.ts";
import { actionsOf, calm, histories, laggard, perform, play } from "./schedule.ts";
import { entryText } from "./trace.ts";

const isJointEntry = (entry: Entry): boolean => entry.type === "configuration" && isJoint(entry.configuration);

/**
 * A time limit for fast-check, so that shrinking a failure cannot take for ever. The limit would also cut a passing run
 * short, so it is generous enough for a busy host.
 */
const BOUNDED = { interruptAfterTimeLimit: 600_000 };

describe("with random message loss, duplication, reordering, partitions, crashes and restarts", () => {
  test("Raft's safety invariants hold, no read is stale, and no two leader leases overlap", () => {
    const seen = { leaders: 0, terms: 0, lost: 0, committed: 0, reads: 0, joint: 0, leases: 0, delayed: 0 };
    fc.assert(
      fc.property(histories({ actionsMax: 300 }), (history) => {
        const lab = play(history);
        seen.leaders += lab.invariants.leaders.size;
        seen.terms += Math.max(...[...lab.nodes.values()].map(({ disk }) => disk.term));
        seen.committed += lab.log.committed.length;
        seen.reads += lab.log.reads;
        seen.leases += lab.leases.taken;
        seen.delayed += lab.leases.delayed;
        seen.joint += lab.log.committed.filter(isJointEntry).length;
        seen.lost += lab.lines.filter((line) => line.includes(" and loses #")).length;
      }),
      { ...BOUNDED, numRuns: 1_000 },
    );
    // The invariants would also hold if nothing happened, so check that the runs had enough elections, commits and
    // reads.
    expect(seen.leaders).toBeGreaterThan(200);
    expect(seen.terms).toBeGreaterThan(400);
    expect(seen.lost).toBeGreaterThan(30);
    expect(seen.committed).toBeGreaterThan(400);
    expect(seen.reads).toBeGreaterThan(100);
    expect(seen.joint).toBeGreaterThan(10);
    expect(seen.leases).toBeGreaterThan(100);
    expect(seen.delayed).toBeGreaterThan(10);
  });
});

describe("a follower that needs a snapshot", () => {
  test("breaks no invariant under random faults, and catches up once the faults end", () => {
    const seen = { installed: 0, chunks: 0 };
    fc.assert(
      fc.property(fc.integer({ min: 0, max: 2 ** 20 }), actionsOf(120), (seed, actions) => {
        const lab = laggard(seed);
        for (const action of actions) perform(lab, action);
        calm(lab);
        const { committed } = lab.log;
        const same = (): boolean => [...lab.nodes.values()].every(({ applied }) => applied.length === committed.length);
        expect(lab.runUntil(() => lab.leading().length === 1 && same(), 60_000)).toBe(true);
        const lines = lab.lines.join("\n");
        seen.installed += lines.split("takes up snapshot").length - 1;
        seen.chunks += lines.split("installSnapshot").length - 1;
      }),
      { ...BOUNDED, numRuns: 150 },
    );
    expect(seen.installed).toBeGreaterThan(100);
    expect(seen.chunks).toBeGreaterThan(500);
  });
});

/**
 * Replays a server's recorded events on a clone of its initial state, and expects the same effects and final state. The
 * state is cloned again halfway, to show that a clone loses nothing.
 */
function replay({ first, taken, state }: Instance): void {
  let twin = structuredClone(first);
  taken.forEach(({ event, nowMs, effects }, place) => {
    if (place === Math.floor(taken.length / 2)) twin = structuredClone(twin);
    const again = step(twin, structuredClone(event), nowMs);
    if (!isDeepStrictEqual(again, effects)) expect(again).toEqual(effects);
  });
  if (!isDeepStrictEqual(twin, state)) expect(twin).toEqual(state);
}

describe("the Raft core is deterministic", () => {
  test("replaying the same events at the same times on a structured clone of the state gives the same effects and final state", () => {
    let steps = 0;
    fc.assert(
      fc.property(histories({ actionsMax: 200 }), (history) => {
        const { instances } = play(history, true);
        for (const instance of instances) replay(instance);
        steps += instances.reduce((sum, { taken }) => sum + taken.length, 0);
      }),
      { ...BOUNDED, numRuns: 100 },
    );
    expect(steps).toBeGreaterThan(5000);
  });

  test("two simulated runs with the same seed and actions give the same trace", () => {
    fc.assert(
      fc.property(histories({ actionsMax: 200 }), (history) => {
        expect(play(history).lines).toEqual(play(history).lines);
      }),
      { ...BOUNDED, numRuns: 50 },
    );
  });
});

/** Returns the leader that all members follow, or null if there is none. Removed servers are ignored. */
function soleLeader(lab: Lab): string | null {
  const [leader, ...others] = lab.leading();
  if (leader === undefined || others.length > 0) return null;
  const { term } = lab.state(leader);
  const all = membersAsOf(lab, leader).map((id) => lab.state(id));
  return all.every((state) => state.term === term && knownLeader(state)?.id === leader) ? leader : null;
}

const membersAsOf = (lab: Lab, id: string): string[] =>
  allMembers(configurationOf(lab.state(id).log)).map((member) => member.id);

/** Checks that all logs and applied entries are equal, and that no committed command was lost or applied twice. */
function expectConverged(lab: Lab, leader: string): void {
  const { committed } = lab.log;
  const last = lastPosition(lab.state(leader).log);
  for (const id of membersAsOf(lab, leader)) {
    expect({ id, last: lastPosition(lab.state(id).log) }).toEqual({ id, last });
    expect(lab.node(id).applied.map(entryText)).toEqual(committed.map(entryText));
  }
  const texts = committed.filter(({ type }) => type === "command").map((entry) => entryText(entry).split(" ", 2)[1]);
  const invented = texts.filter((text) => text !== '"old');
  expect(new Set(invented).size).toBe(invented.length);
}

/** Restarts a follower while no client writes, so it must learn the commit index without any new entry. */
function restartOneFollower(lab: Lab, leader: string): void {
  const id = membersAsOf(lab, leader).find((member) => member !== leader);
  if (id === undefined) return;
  lab.restart(id);
  lab.connect(id);
  lab.run(CALM_MS);
}

/**
 * The time that a cluster gets to elect a leader once the faults end: three maximum election timeouts. In 20,000 random
 * runs, an election took 13 ms at the median and 1.6 s at worst.
 */
const CALM_MS = 3000;

/**
 * The time within which a leader retries a failed transfer to a server of higher priority: five maximum election
 * timeouts, plus clock drift.
 */
const OFFERS_MS = 6000;

describe("liveness", () => {
  test("once the faults end, one leader is elected within a few election timeouts, all logs agree, and leadership stays stable", () => {
    fc.assert(
      fc.property(histories({ actionsMax: 150, without: ["wipe"] }), (history) => {
        const lab = play(history);
        calm(lab);
        lab.run(CALM_MS);
        if (soleLeader(lab) === null) throw new Error(`lab seed ${lab.seed}: no leader after ${CALM_MS} ms of calm`);
        lab.run(OFFERS_MS);
        const leader = soleLeader(lab) ?? "none";
        const [request] = lab.propose(leader, "the last");
        lab.run(1000);
        expect(lab.answerTo(request)).toContain("accepted");
        expect(lab.log.committed.map(entryText).at(-1)).toContain('"the last"');
        expectConverged(lab, leader);
        restartOneFollower(lab, leader);
        expectConverged(lab, leader);
        const changes = lab.changes.length;
        lab.run(20_000);
        expect(lab.changes.slice(changes)).toEqual([]);
        expect(soleLeader(lab)).toBe(leader);
      }),
      { ...BOUNDED, numRuns: 50 },
    );
  });

  test("a cluster that starts without faults elects a leader within 200 ms", () => {
    for (let seed = 0; seed < 50; seed += 1) {
      for (const size of [1, 2, 3, 5, 7]) {
        const ids = Array.from({ length: size }, (_, place) => `n${place + 1}`);
        const lab = play({ options: { ids, seed }, actions: [] });
        if (!lab.runUntil(() => soleLeader(lab) !== null, 200))
          throw new Error(`no leader: seed ${seed}, ${size} nodes`);
      }
    }
  });
});
