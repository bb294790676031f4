import fc from "fast-check";
import { describe, expect, test } from "vitest";
import { MEMBER_ANNOUNCE_PERIOD_MS, PROPOSAL_MS } from "../../../../src/lib/node/bootstrap/formation.ts";
import { ANNOUNCE_PERIOD_MS } from "../../../../src/lib/node/bootstrap/formation-peers.ts";
import { type Configuration, configurationOfVoters, type Member } from "../../../../src/lib/raft/core/types.ts";
import type { FormationMessage } from "../../../../src/lib/wire/formation-types.ts";
import { type Action, brokenInvariant, FormationLab } from "../../raft/driver/formation-lab.ts";

const NODES_MAX = 6;
const node = fc.nat(NODES_MAX - 1);
const which = fc.nat(50);

const calmAction: fc.Arbitrary<Action> = fc.oneof(
  { weight: 12, arbitrary: fc.record({ type: fc.constant("deliver" as const), to: node, which, keep: fc.boolean() }) },
  { weight: 3, arbitrary: fc.record({ type: fc.constant("lose" as const), to: node, which }) },
  { weight: 6, arbitrary: fc.record({ type: fc.constant("save" as const), node }) },
  {
    weight: 4,
    arbitrary: fc.record({
      type: fc.constant("wake" as const),
      node,
      afterMs: fc.constantFrom(0, 10, 250, 1_500, PROPOSAL_MS),
    }),
  },
  { weight: 2, arbitrary: fc.record({ type: fc.constant("crash" as const), node, written: fc.boolean() }) },
  { weight: 4, arbitrary: fc.record({ type: fc.constant("start" as const), node }) },
);
const anyAction: fc.Arbitrary<Action> = fc.oneof(
  { weight: 30, arbitrary: calmAction },
  { weight: 1, arbitrary: fc.record({ type: fc.constant("wipe" as const), node }) },
);
const schedule = (action: fc.Arbitrary<Action>) => fc.array(action, { minLength: 20, maxLength: 250, size: "max" });

function runFormation(starters: number, size: number, actions: readonly Action[]): FormationLab {
  const lab = new FormationLab(starters, size);
  for (const each of lab.nodes) lab.start(each);
  for (const action of actions) lab.do(action);
  return lab;
}

const outcomes = (lab: FormationLab): string[] => lab.nodes.map(({ outcome }) => outcome?.type ?? "none").sort();

const clusterIds = (lab: FormationLab): string[] => [
  ...new Set(lab.formed.map(({ formation }) => formation.clusterId)),
];

describe("formation under random faults", () => {
  test("no node joins two clusters and each cluster has one member set, despite lost, duplicated or late messages and crashes", () => {
    fc.assert(
      fc.property(
        fc.integer({ min: 2, max: NODES_MAX }),
        fc.integer({ min: 1, max: 4 }),
        schedule(anyAction),
        (starters, size, actions) => {
          const lab = runFormation(starters, size, actions);
          expect(brokenInvariant(lab)).toBeNull();
          for (const each of lab.nodes) lab.start(each);
          lab.calm(3 * PROPOSAL_MS);
          expect(brokenInvariant(lab)).toBeNull();
        },
      ),
      { numRuns: 600 },
    );
  });

  test("when four nodes start a cluster of three, three form it once the faults end and the fourth learns that it is full", () => {
    fc.assert(
      fc.property(schedule(calmAction), (actions) => {
        const lab = runFormation(4, 3, actions);
        // A node that was told that the cluster is full has stopped, so it is restarted.
        for (const each of lab.nodes)
          if (each.outcome?.type === "full") lab.do({ type: "crash", node: lab.nodes.indexOf(each), written: false });
        for (const each of lab.nodes) lab.start(each);
        lab.calm(4 * PROPOSAL_MS);
        expect(brokenInvariant(lab)).toBeNull();
        expect(clusterIds(lab)).toHaveLength(1);
        expect(lab.nodes.filter(({ disk }) => disk.type === "formed")).toHaveLength(3);
        expect(lab.nodes.filter(({ outcome }) => outcome?.type === "full")).toHaveLength(1);
      }),
      { numRuns: 300 },
    );
  });

  test("every node that is still forming reports what it waits for", () => {
    fc.assert(
      fc.property(
        fc.integer({ min: 2, max: NODES_MAX }),
        fc.integer({ min: 2, max: 4 }),
        schedule(anyAction),
        (starters, size, actions) => {
          const lab = runFormation(starters, size, actions);
          lab.calm(3 * PROPOSAL_MS);
          for (const each of lab.nodes) {
            const running = each.state !== null && each.state.status.type !== "formed" && !each.state.isEnded;
            if (running) expect(each.waits).not.toBeNull();
          }
        },
      ),
      { numRuns: 300 },
    );
  });
});

describe("formation, step by step", () => {
  test("the node with the lowest id proposes, and the nodes that accept become the cluster", () => {
    const lab = runFormation(3, 3, []);
    lab.calm(1_000);
    expect(outcomes(lab)).toEqual(["formed", "formed", "formed"]);
    expect(lab.formed[0]?.by).toBe("n1-1");
    expect(lab.formed[0]?.formation.configuration.voters.map(({ id }) => id)).toEqual(["n1", "n2", "n3"]);
  });

  test("a node does not propose a cluster itself while a node with a lower id is available to propose one", () => {
    const lab = runFormation(3, 3, []);
    const second = lab.at(1);
    while (second.inbox.length > 0) lab.do({ type: "deliver", to: 1, which: 0, keep: false });
    expect(second.state?.saving).toBeNull();
    expect(second.waits).toEqual({ type: "proposer", proposer: "n1", bound: false, heard: true });
  });

  test("a cluster of one forms alone, after waiting for an existing cluster to announce itself", () => {
    const lab = runFormation(1, 1, []);
    lab.calm(ANNOUNCE_PERIOD_MS);
    expect(outcomes(lab)).toEqual(["none"]);
    lab.calm(ANNOUNCE_PERIOD_MS);
    expect(outcomes(lab)).toEqual(["formed"]);
  });

  test("a node that is set to form a one-node cluster learns that the cluster is full if another node has already formed it", () => {
    const lab = runFormation(2, 1, []);
    lab.do({ type: "crash", node: 1, written: false });
    lab.calm(2 * ANNOUNCE_PERIOD_MS);
    lab.start(lab.at(1));
    lab.calm(2 * ANNOUNCE_PERIOD_MS);
    expect(lab.at(1).outcome).toMatchObject({ type: "full", members: [{ id: "n1" }] });
    expect(clusterIds(lab)).toHaveLength(1);
  });

  test("nodes that are too few to form a cluster wait, and report the known nodes and the required size", () => {
    const lab = runFormation(2, 3, []);
    lab.calm(1_000);
    expect(lab.at(0).waits).toEqual({ type: "members", known: ["n1", "n2"], size: 3 });
  });

  test("if the proposer crashes after its proposal was accepted, the others wait for it, and the cluster forms when it restarts", () => {
    const lab = runFormation(4, 3, []);
    proposedByFirst(lab);
    lab.do({ type: "crash", node: 0, written: true });
    lab.calm(10 * PROPOSAL_MS);
    expect(lab.formed).toEqual([]);
    expect(lab.at(1).waits).toEqual({ type: "proposer", proposer: "n1", bound: true, heard: false });
    expect(lab.at(2).waits).toEqual({ type: "proposer", proposer: "n1", bound: true, heard: false });
    expect(lab.at(3).waits).toEqual({ type: "proposer", proposer: "n1", bound: false, heard: false });
    lab.start(lab.at(0));
    lab.calm(1_000);
    expect(outcomes(lab)).toEqual(["formed", "formed", "formed", "full"]);
    expect(clusterIds(lab)).toHaveLength(1);
  });

  test("a node that has accepted a proposed cluster is free to join another once the proposer abandons the proposal", () => {
    const lab = runFormation(2, 3, []);
    lab.calm(1_000);
    const members = ["n1", "n2", "n3"].map((id) => ({ id, incarnation: `${id}-1` }));
    const first = { id: "n1", incarnation: "n1-1" };
    const proposal = { clusterId: "abandoned", proposer: first, members, leaseMs: 300 };
    const message = { from: first, size: 3, leaseMs: 300, body: { type: "proposing", proposal } } as const;
    lab.at(1).inbox = [message];
    lab.do({ type: "deliver", to: 1, which: 0, keep: false });
    lab.do({ type: "save", node: 1 });
    expect(lab.at(1).disk.type).toBe("bound");
    lab.at(1).inbox = [{ ...message, body: { type: "abandoned", clusterId: "abandoned" } }];
    lab.do({ type: "deliver", to: 1, which: 0, keep: false });
    lab.do({ type: "save", node: 1 });
    expect([lab.at(1).disk.type, lab.at(1).state?.saving]).toEqual(["free", null]);
  });

  test("a node stays bound to an accepted proposal across a restart, and no node but the proposer can release it", () => {
    const lab = runFormation(4, 3, []);
    proposedByFirst(lab);
    lab.do({ type: "crash", node: 0, written: true });
    for (const at of [1, 2, 3]) {
      lab.do({ type: "crash", node: at, written: false });
      lab.start(lab.at(at));
    }
    const { disk } = lab.at(1);
    const clusterId = disk.type === "bound" ? disk.proposal.clusterId : "";
    for (const from of [
      { id: "n3", incarnation: "n3-1" },
      { id: "n1", incarnation: "n1-9" },
    ]) {
      lab.at(1).inbox = [{ from, size: 3, leaseMs: 300, body: { type: "abandoned", clusterId } }];
      lab.do({ type: "deliver", to: 1, which: 0, keep: false });
    }
    lab.calm(10 * PROPOSAL_MS);
    expect(lab.formed).toEqual([]);
    expect(lab.at(1).disk).toEqual(disk);
  });

  test("a node that missed the announcement of the formed cluster learns of it by asking", () => {
    const lab = runFormation(4, 3, []);
    proposedByFirst(lab);
    for (const at of [1, 2]) lab.do({ type: "wake", node: at, afterMs: 300 });
    while (lab.at(0).inbox.length > 0) lab.do({ type: "deliver", to: 0, which: 0, keep: false });
    lab.do({ type: "save", node: 0 });
    expect(lab.at(0).disk.type).toBe("formed");
    for (const each of lab.nodes) each.inbox = [];
    lab.calm(1_000);
    expect(outcomes(lab)).toEqual(["formed", "formed", "formed", "full"]);
  });

  test("a node that is proposing a cluster gives way to the proposal of a node with a lower id", () => {
    const lab = runFormation(4, 3, []);
    lab.do({ type: "crash", node: 0, written: false });
    const second = lab.at(1);
    for (let round = 0; round < 5 && second.disk.type !== "proposing"; round += 1) {
      for (const at of [1, 2, 3]) lab.do({ type: "wake", node: at, afterMs: 90 });
      while (second.inbox.length > 0) lab.do({ type: "deliver", to: 1, which: 0, keep: false });
      lab.do({ type: "save", node: 1 });
    }
    expect(second.disk.type).toBe("proposing");
    const members = ["n1", "n2", "n3"].map((id) => ({ id, incarnation: `${id}-1` }));
    const proposer = { id: "n1", incarnation: "n1-1" };
    const proposal = { clusterId: "c", proposer, members, leaseMs: 300 };
    second.inbox = [{ from: proposer, size: 3, leaseMs: 300, body: { type: "proposing", proposal } }];
    lab.do({ type: "deliver", to: 1, which: 0, keep: false });
    expect(second.state?.saving).toEqual({ type: "bound", proposal });
  });

  test("a proposed member that never answers is replaced by a waiting node", () => {
    const lab = runFormation(4, 3, []);
    lab.calm(0);
    for (const each of lab.nodes) lab.do({ type: "wake", node: lab.nodes.indexOf(each), afterMs: 250 });
    lab.do({ type: "crash", node: 1, written: false });
    lab.calm(4 * PROPOSAL_MS);
    expect(lab.formed[0]?.formation.configuration.voters.map(({ id }) => id)).toEqual(["n1", "n3", "n4"]);
    lab.start(lab.at(1));
    lab.calm(1_000);
    expect(lab.at(1).outcome?.type).toBe("full");
  });

  test("an acceptance does not count if it comes from a node with a proposed member's id but another data folder", () => {
    const lab = runFormation(2, 2, []);
    lab.do({ type: "crash", node: 1, written: false });
    for (let round = 0; round < 3; round += 1) {
      lab.do({ type: "wake", node: 0, afterMs: ANNOUNCE_PERIOD_MS });
      while (lab.at(0).inbox.length > 0) lab.do({ type: "deliver", to: 0, which: 0, keep: false });
      lab.do({ type: "save", node: 0 });
    }
    const { disk } = lab.at(0);
    if (disk.type !== "proposing") throw new Error("it has not proposed");
    const { clusterId, proposer } = disk.proposal;
    const yes = { size: 2, leaseMs: 300, featureLevel: 4, body: { type: "bound", clusterId, proposer } } as const;
    for (const incarnation of ["n2-9", "n2-1"]) {
      lab.at(0).inbox = [{ ...yes, from: { id: "n2", incarnation } }];
      lab.do({ type: "deliver", to: 0, which: 0, keep: false });
      expect(lab.at(0).state?.saving?.type ?? null).toBe(incarnation === "n2-1" ? "formed" : null);
    }
  });

  test("a node stops with duplicateId when another incarnation uses its id", () => {
    const lab = runFormation(2, 3, []);
    const foreign = {
      from: { id: "n1", incarnation: "other" },
      size: 3,
      leaseMs: 300,
      body: { type: "free" },
    } as const;
    lab.at(0).inbox = [foreign];
    lab.do({ type: "deliver", to: 0, which: 0, keep: false });
    expect(lab.at(0).outcome).toEqual({ type: "duplicateId" });
  });

  test("a node reports another node that asks for a different cluster size", () => {
    const lab = runFormation(1, 2, []);
    const foreign = { from: { id: "n2", incarnation: "n2-1" }, size: 3, leaseMs: 300, body: { type: "free" } } as const;
    lab.at(0).inbox = [foreign];
    lab.do({ type: "deliver", to: 0, which: 0, keep: false });
    expect(lab.at(0).waits).toEqual({ type: "unlike", node: "n2", size: 3, leaseMs: 300 });
  });
});

describe("joining an existing cluster", () => {
  /** Returns a simulation in which n1 to n3 have formed a cluster, and n4 and n5 are down. */
  function formed(): FormationLab {
    const lab = runFormation(5, 3, []);
    for (const at of [3, 4]) lab.do({ type: "crash", node: at, written: false });
    lab.calm(1_000);
    expect(clusterIds(lab)).toHaveLength(1);
    return lab;
  }
  const waitsOf = (lab: FormationLab, at: number) => lab.at(at).waits;
  const N4 = { id: "n4", incarnation: "n4-1" };

  test("a node repeats its request, and belongs to the cluster only once it is committed as a learner", () => {
    const lab = formed();
    lab.start(lab.at(3), "join");
    lab.calm(1_000);
    expect(lab.requested).toContainEqual(N4);
    expect(lab.at(3).disk).toEqual({ type: "free" });
    expect(waitsOf(lab, 3)).toEqual({ type: "admission", members: ["n1", "n2", "n3"] });
    const configuration = lab.formed[0]?.formation.configuration;
    if (configuration === undefined) throw new Error("there is a cluster");
    lab.configuration = { ...configuration, learners: [N4] };
    lab.calm(1_000);
    expect(lab.at(3).outcome).toMatchObject({ type: "formed", formation: { configuration: lab.configuration } });
    expect(clusterIds(lab)).toHaveLength(1);
  });

  test.each(["join", "form"] as const)(
    "a node (aim: %s) that hears of its admission from a learner waits for a voter, so a lagging voter cannot stop it as removed",
    (aim) => {
      const lab = new FormationLab(4, 3);
      const joiner = lab.at(3);
      const N1 = { id: "n1", incarnation: "n1-1" };
      const N5 = { id: "n5", incarnation: "n5-1" };
      const hear = (from: Member, changeIndex: number, learners: readonly Member[]): void => {
        const body = { type: "formed", clusterId: "c", members: [N1], learners, isClosed: false, changeIndex } as const;
        joiner.inbox = [{ from, size: 0, leaseMs: 300, body }];
        lab.calm(ANNOUNCE_PERIOD_MS);
      };
      lab.start(joiner, aim);
      hear(N5, 0, [N4, N5]);
      expect([joiner.outcome, joiner.waits?.type]).toEqual([null, "admission"]);
      hear(N1, 120, [N4, N5]);
      hear(N1, 100, []);
      expect(joiner.outcome).toMatchObject({ type: "formed", formation: { admittedIndex: 120 } });
    },
  );

  test("a stale copy of a join request is ignored after the membership has changed, but a fresh request is accepted", () => {
    const lab = formed();
    const configuration = lab.formed[0]?.formation.configuration;
    if (configuration === undefined) throw new Error("there is a cluster");
    lab.configuration = configuration;
    lab.changeIndex = 7;
    lab.start(lab.at(3), "join");
    lab.calm(1_000);
    expect(lab.requested).toContainEqual(N4);
    lab.do({ type: "wake", node: 3, afterMs: 1_000 });
    const recorded = lab.at(0).inbox.at(-1);
    if (recorded?.body.type !== "joining") throw new Error("it asks");
    lab.do({ type: "crash", node: 3, written: false });
    lab.changeIndex = 8;
    for (const at of [0, 1, 2]) lab.at(at).inbox = [recorded];
    lab.requested.splice(0);
    lab.calm(1_000);
    expect(lab.requested).toEqual([]);
    lab.start(lab.at(3), "join");
    lab.calm(1_000);
    expect(lab.requested).toContainEqual(N4);
  });

  test("a joining node neither forms a cluster nor takes part in forming one", () => {
    const lab = new FormationLab(3, 2);
    lab.start(lab.at(0), "join");
    lab.start(lab.at(1));
    lab.calm(1_000);
    expect(lab.formed).toEqual([]);
    expect(waitsOf(lab, 0)).toEqual({ type: "admission", members: [] });
    lab.start(lab.at(2));
    lab.calm(1_000);
    expect(lab.formed[0]?.formation.configuration.voters.map(({ id }) => id)).toEqual(["n2", "n3"]);
  });

  test("a node that tries to join under the id of a running member stops with duplicateId, and the member keeps running", () => {
    const lab = formed();
    const second = lab.at(1);
    const body = { type: "joining", changeIndex: 0, featureLevel: 4 } as const;
    second.inbox = [{ from: { id: "n2", incarnation: "other" }, size: 0, leaseMs: 300, body }];
    lab.at(0).inbox = [];
    lab.do({ type: "deliver", to: 1, which: 0, keep: false });
    expect(second.outcome?.type).toBe("formed");
    expect(lab.at(0).inbox).toMatchObject([{ from: { id: "n2", incarnation: "n2-1" }, body: { type: "formed" } }]);
    const twin = new FormationLab(2, 3);
    twin.start(twin.at(1), "join");
    twin.at(1).inbox = [{ ...(lab.at(0).inbox[0] as FormationMessage), from: { id: "n2", incarnation: "n2-9" } }];
    twin.do({ type: "deliver", to: 1, which: 0, keep: false });
    expect(twin.at(1).outcome).toEqual({ type: "duplicateId" });
  });

  test("a supervised cluster refuses join requests", () => {
    const lab = formed();
    for (const at of [0, 1, 2]) {
      lab.do({ type: "crash", node: at, written: false });
      lab.start(lab.at(at), "answer");
    }
    lab.start(lab.at(3), "join");
    lab.calm(1_000);
    expect(lab.requested).toEqual([]);
    expect(lab.at(3).outcome).toMatchObject({ type: "full" });
  });
});

describe("removal from the cluster", () => {
  const members = ["n1", "n2", "n3"].map((id) => ({ id, incarnation: `${id}-1` }));
  const all = configurationOfVoters(members, 300);
  const rest = members.slice(0, 2);
  const N3 = members.slice(2);

  /** Returns a cluster in which n1 and n2 have committed `configuration` at `index`. n3 still has the initial one. */
  function committed(index: number, configuration: Partial<Configuration>): FormationLab {
    const lab = runFormation(3, 3, []);
    lab.calm(1_000);
    lab.changeIndex = index;
    lab.configuration = { ...all, ...configuration };
    lab.at(2).knows = { index: 0, configuration: all };
    return lab;
  }
  const outcomesOf = (lab: FormationLab) => lab.nodes.map(({ outcome }) => outcome?.type);

  test.each(["while it runs", "when it comes back"])("a removed node learns of its removal %s", (when) => {
    const lab = committed(7, { voters: rest });
    if (when === "when it comes back") {
      lab.do({ type: "crash", node: 2, written: false });
      lab.calm(2 * MEMBER_ANNOUNCE_PERIOD_MS);
      lab.start(lab.at(2));
      lab.calm(0);
      for (const each of lab.nodes) for (const { body } of each.inbox) expect(body.type).toBe("formed");
    }
    lab.calm(when === "while it runs" ? MEMBER_ANNOUNCE_PERIOD_MS : ANNOUNCE_PERIOD_MS);
    expect(outcomesOf(lab)).toEqual(["formed", "formed", "removed"]);
  });

  test("a node learns of its removal only after the joint configuration has ended", () => {
    const lab = committed(7, { voters: rest, outgoing: members });
    lab.calm(2 * MEMBER_ANNOUNCE_PERIOD_MS);
    expect(outcomesOf(lab)).toEqual(["formed", "formed", "formed"]);
    lab.changeIndex = 8;
    lab.configuration = { ...all, voters: rest };
    lab.calm(MEMBER_ANNOUNCE_PERIOD_MS);
    expect(outcomesOf(lab)).toEqual(["formed", "formed", "removed"]);
  });

  test("a recently added node keeps running when a lagging member announces an older configuration without it", () => {
    const lab = committed(7, {});
    lab.at(0).knows = { index: 5, configuration: { ...all, voters: rest } };
    lab.at(2).knows = { index: 7, configuration: { ...all, voters: rest, learners: N3 } };
    lab.calm(2 * MEMBER_ANNOUNCE_PERIOD_MS);
    lab.do({ type: "crash", node: 0, written: false });
    lab.start(lab.at(0));
    lab.calm(2 * MEMBER_ANNOUNCE_PERIOD_MS);
    expect(outcomesOf(lab)).not.toContain("removed");
  });

  test("a node believes a member's announcement of its removal, but not a non-member's", () => {
    const lab = committed(0, {});
    const [clusterId = ""] = clusterIds(lab);
    const body = { type: "formed", clusterId, members: rest, learners: [], isClosed: false, changeIndex: 9 } as const;
    const foreign = { size: 3, leaseMs: 300, body };
    const sentBy = (from: Member): string | undefined => {
      lab.at(2).inbox = [{ ...foreign, from }];
      lab.do({ type: "deliver", to: 2, which: 0, keep: false });
      return lab.at(2).outcome?.type;
    };
    expect(sentBy({ id: "n9", incarnation: "n9-1" })).toBe("formed");
    expect(sentBy({ id: "n1", incarnation: "n1-1" })).toBe("removed");
  });

  test.each([
    ["n1", "removed"],
    ["n3", "formed"],
  ])(
    "a node that is told of its removal ignores the news only if the sender has the node's own id (sender: %s)",
    (id, outcome) => {
      const lab = committed(0, {});
      const [clusterId = ""] = clusterIds(lab);
      const replacements = members.map((member) => ({ ...member, incarnation: `${member.id}-2` }));
      const body = { type: "formed", clusterId, members: replacements, learners: [], isClosed: false, changeIndex: 9 };
      lab.at(2).inbox = [{ from: { id, incarnation: `${id}-2` }, size: 3, leaseMs: 300, body }];
      lab.do({ type: "deliver", to: 2, which: 0, keep: false });
      expect(lab.at(2).outcome?.type).toBe(outcome);
    },
  );

  test("two nodes that each consider the other removed do not exchange messages endlessly", () => {
    const lab = committed(7, { voters: rest });
    lab.at(2).knows = { index: 6, configuration: { ...all, voters: N3 } };
    lab.calm(2 * MEMBER_ANNOUNCE_PERIOD_MS);
    expect(lab.nodes.map(({ inbox }) => inbox)).toEqual([[], [], []]);
  });
});

/** Runs until n2 and n3 have accepted the proposal of n1. Their answers have not reached n1 yet. */
function proposedByFirst(lab: FormationLab): void {
  const first = lab.at(0);
  for (let round = 0; round < 20 && lab.at(2).disk.type !== "bound"; round += 1) {
    for (const at of [0, 1, 2, 3]) lab.do({ type: "wake", node: at, afterMs: 60 });
    for (const at of [0, 1, 2, 3]) {
      if (at === 0 && first.disk.type === "proposing") first.inbox = [];
      while (lab.at(at).inbox.length > 0) lab.do({ type: "deliver", to: at, which: 0, keep: false });
      lab.do({ type: "save", node: at });
    }
  }
  expect([1, 2].map((at) => lab.at(at).disk.type)).toEqual(["bound", "bound"]);
  expect(first.disk.type).toBe("proposing");
}
