/** §5.4.2, Figure 8: an entry of an older term is not committed by counting its copies. */
import { expect, test } from "vitest";
import { entryAt } from "../../../../src/lib/raft/core/log.ts";
import { Lab } from "./lab.ts";
import { flightsOf } from "./network.ts";

const FIVE = ["n1", "n2", "n3", "n4", "n5"];

/** Sets up Figure 8. n1 and n2 have entry 1 of term 2, n5 has another entry 1 of term 3, and all are in term 3. */
function figure8(): Lab {
  const disk = { term: 3, votedFor: null };
  const lab = new Lab({
    ids: FIVE,
    seed: 1,
    promptDisk: true,
    disks: { n1: disk, n2: disk, n3: disk, n4: disk, n5: disk },
    lasts: { n1: { index: 1, term: 2 }, n2: { index: 1, term: 2 }, n5: { index: 1, term: 3 } },
  });
  lab.connectAll();
  lab.crash("n5");
  lab.expire("n1");
  for (const id of ["n3", "n4"]) lab.network.take(flightsOf(`n1>${id}`, "appendEntries"));
  lab.settle(({ message }) => /vote/i.test(message.body.type));
  expect(lab.leading()).toEqual(["n1"]);
  return lab;
}

/**
 * Replicates only the entry of term 2 from n1 to `id`, without the no-op of term 4. This is state (c) of the figure.
 */
function sendOldEntryTo(lab: Lab, id: string): void {
  const isAppend = flightsOf(`n1>${id}`, "appendEntries");
  lab.deliver(isAppend);
  lab.deliver(flightsOf(`${id}>n1`));
  for (const { message } of lab.network.take(isAppend)) {
    if (message.body.type !== "appendEntries") continue;
    const entries = message.body.entries.filter(({ term }) => term === 2);
    lab.arrive({ to: id, dueAtMs: 0, message: { ...message, body: { ...message.body, entries } } });
  }
}

/** Makes `id` acknowledge only the entry of term 2, which it already has, by emptying the AppendEntries of n1. */
function acknowledgeOldEntryBy(lab: Lab, id: string): void {
  for (const { message } of lab.network.take(flightsOf(`n1>${id}`, "appendEntries"))) {
    if (message.body.type !== "appendEntries") continue;
    lab.arrive({ to: id, dueAtMs: 0, message: { ...message, body: { ...message.body, entries: [] } } });
  }
  lab.deliver(flightsOf(`${id}>n1`));
}

function matchIndexOf(lab: Lab, id: string): number | undefined {
  const { role } = lab.state("n1");
  return role.name === "leader" ? role.progress.get(id)?.matchIndex : undefined;
}

test("Figure 8 (d): an entry of an older term on a majority is not committed, and another leader overwrites it", () => {
  const lab = figure8();
  sendOldEntryTo(lab, "n3");
  acknowledgeOldEntryBy(lab, "n2");
  lab.deliver(flightsOf("n3>n1"));
  lab.network.take(flightsOf(null, "appendEntries"));
  const known = ["n2", "n3"].map((id) => matchIndexOf(lab, id));
  expect(known).toEqual([1, 1]);
  expect(lab.node("n3").entries).toMatchObject([{ index: 1, term: 2 }]);
  expect(lab.log.committed).toEqual([]);
  lab.crash("n1");
  lab.network.take(() => true);
  lab.restart("n5");
  lab.connect("n5");
  lab.nowMs += 600;
  // The first attempt fails, but n5 learns the current term from the refusals.
  for (let times = 0; times < 2; times += 1) {
    lab.expire("n5");
    lab.settle();
  }
  expect(lab.leading()).toEqual(["n5"]);
  expect(entryAt(lab.state("n3").log, 1)).toMatchObject({ term: 3 });
});

test("Figure 8 (e): an entry of the leader's term on a majority commits the older entry too, and both survive", () => {
  const lab = figure8();
  lab.run(400);
  expect(lab.log.committed.map(({ term }) => term)).toEqual([2, 4]);
  lab.crash("n1");
  lab.restart("n5");
  lab.connect("n5");
  lab.run(5000);
  expect(lab.leading()).not.toEqual(["n5"]);
  expect(
    lab
      .state("n5")
      .log.entries.slice(0, 2)
      .map(({ term }) => term),
  ).toEqual([2, 4]);
});
