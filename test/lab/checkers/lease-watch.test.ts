/**
 * LeaseWatch asks each node whether it holds the leader lease, and reports two holders only if the overlap is certain.
 */
import { expect, test } from "vitest";
import { LeaseWatch } from "../../../src/lab/checkers/lease-watch.ts";

/** A fake node whose `isLeader` returns the given answers in turn, and then repeats the last one. */
const holder = (id: string, ...answers: readonly boolean[]) => {
  let requested = 0;
  return {
    id,
    isLeader() {
      const answer = answers[Math.min(requested, answers.length - 1)] ?? false;
      requested += 1;
      return answer;
    },
  };
};

function watched(...nodes: readonly ReturnType<typeof holder>[]) {
  const found: string[] = [];
  const watch = new LeaseWatch((what) => found.push(what));
  watch.poll(nodes);
  watch.poll(nodes);
  return { found, samples: watch.samples, held: watch.held };
}

test("LeaseWatch reports no violation if only one node holds the leader lease", () => {
  expect(watched(holder("n1", true), holder("n2", false))).toEqual({ found: [], samples: 2, held: 2 });
});

test("LeaseWatch reports one violation if two nodes hold the leader lease at the same time", () => {
  expect(watched(holder("n1", true), holder("n2", true), holder("n3", false)).found).toEqual([
    "n1 and n2 both hold a lease",
  ]);
});

test("LeaseWatch, which polls the nodes one by one, reports no overlap if the leader lease changes hands during a poll", () => {
  expect(watched(holder("n1", true, false), holder("n2", true)).found).toEqual([]);
});
