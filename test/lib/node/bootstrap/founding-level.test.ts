/** Founders announce their feature level, so their cluster begins at it. These tests play the peers of one node. */
import { expect, test } from "vitest";
import { type FormationEffect, initialFormation, stepFormation } from "../../../../src/lib/node/bootstrap/formation.ts";
import { ANNOUNCE_PERIOD_MS } from "../../../../src/lib/node/bootstrap/formation-peers.ts";
import { createFormationCodec } from "../../../../src/lib/wire/formation-codec.ts";
import type { FormationAim, FormationBody } from "../../../../src/lib/wire/formation-types.ts";

const [a, b, c] = ["a", "b", "c"].map((id) => ({ id, incarnation: `${id}-disk` }));
const CLUSTER_ID = "f".repeat(32);
const codec = createFormationCodec("graft", () => []);

function node(self = a, featureLevel = 4, aim: FormationAim = "form") {
  const state = initialFormation(self, { size: 2, leaseMs: 0, aim, featureLevel }, { type: "free" });
  const effects: FormationEffect[] = [];
  let nowMs = 0;
  function step(event): void {
    effects.push(...stepFormation(state, event, { nowMs, freshId: CLUSTER_ID, membership: null }));
    if (state.saving !== null) step({ type: "saved" });
  }
  step({ type: "wake" });
  nowMs = ANNOUNCE_PERIOD_MS;
  return {
    /** The message passes through the codec. */
    receive(from, body: FormationBody, level?: number): void {
      const { message } = codec.decode(codec.encode({ from, size: 2, leaseMs: 0, featureLevel: level, body }));
      step({ type: "receive", message });
    },
    configuration: () => effects.find(({ type }) => type === "formed")?.formation.configuration,
    lastMessage: () => effects.findLast(({ type }) => type === "send")?.message,
  };
}

const BOUND = { type: "bound", clusterId: CLUSTER_ID, proposer: a } as const;
const PROPOSING = {
  type: "proposing",
  proposal: { clusterId: CLUSTER_ID, proposer: a, members: [a, b], leaseMs: 0 },
} as const;
const FORMED = {
  type: "formed",
  clusterId: CLUSTER_ID,
  members: [a, b],
  learners: [],
  isClosed: false,
  changeIndex: 0,
};

test.each([
  { own: 4, peer: 4, founded: 4 },
  { own: 5, peer: 4, founded: 4 },
  { own: 4, peer: 5, founded: 4 },
  { own: 5, peer: 5, founded: 5 },
])("founders at the levels $own and $peer found a cluster with the level $founded", ({ own, peer, founded }) => {
  const proposer = node(a, own);
  proposer.receive(b, { type: "free" }, peer);
  proposer.receive(b, BOUND, peer);
  expect(proposer.configuration()).toMatchObject({ voters: [a, b] });
  expect([proposer.configuration().featureLevel, proposer.lastMessage().featureLevel]).toEqual([founded, founded]);
});

test("a proposer does not count a founder that has accepted, but no longer confirms the level", () => {
  const proposer = node();
  proposer.receive(b, { type: "free" }, 4);
  proposer.receive(b, BOUND);
  expect(proposer.configuration()).toBeUndefined();
});

test("a founder begins at the level of the proposal, and accepts none above its own", () => {
  const founder = node(b);
  founder.receive(a, PROPOSING, 4);
  founder.receive(a, FORMED, 4);
  expect(founder.configuration()).toMatchObject({ featureLevel: 4 });
  const heldBack = node(b, 4);
  heldBack.receive(a, PROPOSING, 5);
  expect(heldBack.lastMessage().body).toEqual({ type: "free" });
});

test("a node that joins learns the level at which the cluster was founded, and passes it on", () => {
  const joiner = node(c, 4, "join");
  joiner.receive(a, { ...FORMED, learners: [c], changeIndex: 5 }, 4);
  expect([joiner.configuration().featureLevel, joiner.lastMessage().featureLevel]).toEqual([4, 4]);
});
