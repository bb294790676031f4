/** A chaos run never overlaps a membership change with the replacement of a lost disk. */
import { expect, test } from "vitest";
import { MembershipChurn } from "../../../src/lab/chaos/membership-churn.ts";
import type { Cluster } from "../../../src/lab/cluster/cluster.ts";

/**
 * A fake cluster that records the requests of a chaos run. It refuses to replace a lost disk until `state.replaceable`
 * is set.
 */
function bench() {
  const requested: string[] = [];
  const refused: string[] = [];
  const state = { isOver: false, replaceable: false, running: new Set(["n1", "n2", "n3"]) };
  const waits: (() => void)[] = [];
  const all = ["n1", "n2", "n3", "n4"];
  const cluster: Pick<Cluster, "nodeIds" | "add" | "remove" | "replace" | "waitForLeader"> & {
    node(id: string): { readonly running: boolean; report(): Promise<unknown> };
  } = {
    nodeIds: ["n1", "n2", "n3"],
    add: async () => {
      requested.push("add");
      return "n4";
    },
    remove: async (id) => void requested.push(`remove ${id}`),
    replace: async (id) => {
      requested.push(`replace ${id}`);
      if (!state.replaceable) throw new Error("not yet");
      state.running.add(id);
    },
    waitForLeader: async () => "n3",
    node: (id) => ({
      running: state.running.has(id),
      report: async () => ({ incarnation: "i", voters: all.map((one) => ({ id: one })) }),
    }),
  };
  const members = new MembershipChurn({
    cluster: cluster as Cluster,
    wait: () => new Promise((resolve) => waits.push(resolve)),
    isOver: () => state.isOver,
    count: () => undefined,
    refuse: (statement) => refused.push(statement),
  });
  /** Keeps ending the pending waits until `done` has resolved. */
  const pass = async (done: Promise<unknown>): Promise<void> => {
    let isDone = false;
    void done.then(() => {
      isDone = true;
    });
    while (!isDone) {
      for (const resolve of waits.splice(0)) resolve();
      await new Promise((resolve) => setImmediate(resolve));
    }
  };
  const lose = (id: string) => async () => {
    requested.push(`wipe ${id}`);
    state.running.delete(id);
    return true;
  };
  return { members, state, requested, refused, pass, lose };
}

test("a chaos run adds or removes no member until a lost disk has been replaced", async () => {
  const { members, state, requested, pass, lose } = bench();
  state.replaceable = true;
  const wiped = members.wipe("n1", 100, lose("n1"));
  const left = members.leave("n2", 100);
  await pass(Promise.all([wiped, left]));
  expect(requested).toEqual(["wipe n1", "replace n1", "remove n2", "add"]);
});

test("a chaos run that ends with a lost disk and a removed member replaces the disk before it adds a new member", async () => {
  const { members, state, requested, refused, pass, lose } = bench();
  const left = members.leave("n2", 100);
  await new Promise((resolve) => setImmediate(resolve));
  const wiped = members.wipe("n1", 100, lose("n1"));
  await new Promise((resolve) => setImmediate(resolve));
  state.isOver = true;
  await pass(Promise.all([left, wiped]));
  expect(requested).toEqual(["remove n2", "wipe n1", "replace n1"]);
  expect(refused).toEqual([]);
  state.replaceable = true;
  await members.settle(performance.now() + 10_000);
  expect(requested).toEqual(["remove n2", "wipe n1", "replace n1", "replace n1", "add"]);
});
