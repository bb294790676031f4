/** Tests how the fault injector counts the intact copies of the log, of which a majority must remain. */
import { expect, test } from "vitest";
import { LogCopies } from "../../../src/lab/cluster/faults/log-copies.ts";

const NODES = ["n1", "n2", "n3", "n4", "n5"];

test("the check before a disk wipe requires a majority of intact logs, not counting damaged logs, lost logs or learners", () => {
  const copies = new LogCopies();
  copies.damaged("n1");
  expect(copies.shortageWithout(["n2"], NODES)).toBeNull();
  copies.lost("n2");
  expect(copies.shortageWithout(["n3"], NODES)).toEqual({ together: ["n4", "n5"], needed: 3, isOfCopies: true });
  copies.learning("n2");
  expect(copies.isLost("n2")).toBe(false);
  expect(copies.shortageWithout(["n3"], NODES)).not.toBeNull();
  copies.whole("n2");
  expect(copies.shortageWithout(["n3"], NODES)).toBeNull();
});

test("the check before a disk wipe does not count an already lost log as a second loss", () => {
  const copies = new LogCopies();
  copies.lost("n1");
  copies.lost("n2");
  expect(copies.shortageWithout(["n2"], NODES)).toBeNull();
});

test("when a disk replacement is undone, the node's log counts as lost or intact just as it did before", () => {
  const copies = new LogCopies();
  copies.lost("n1");
  const lostAgain = copies.learning("n1");
  expect(copies.isLost("n1")).toBe(false);
  lostAgain();
  expect(copies.isLost("n1")).toBe(true);
  copies.learning("n2")();
  expect(copies.isWhole("n2")).toBe(true);
});
