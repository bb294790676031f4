/**
 * Tests the removal of a member while other nodes are faulty, for each cluster size, fault and removed node. n1 leads,
 * and n2 is a healthy follower.
 */
import { describe, expect, test } from "vitest";
import { parseScenario } from "../../../../src/lab/scenario/language/parse.ts";
import { simulateScenario } from "../../../../src/lab/simulator/scenario/backend.ts";

const lead = (id: string) => `transfer ${id}; wait leader = ${id}`;

/** Plays the statements of `story` on a cluster that n1 leads, and expects that a write still succeeds afterwards. */
async function play(size: number, story: string) {
  const start = `cluster of ${size}; wait leader; write a = 1; wait all applied; ${lead("n1")}; wait 1200ms`;
  const text = `${start}; ${story}; wait 1200ms; write z = 1`.replaceAll("; ", "\n");
  expect((await simulateScenario(parseScenario(text), { seed: 1 })).failure).toBeNull();
}

/** X stands for the faulty node, and `repair` ends the fault. */
const FAULTS = [
  { name: "is dead", fault: "power loss X", repair: "restart X", isSilent: true },
  { name: "has stopped gracefully", fault: "stop X", repair: "restart X", isSilent: true },
  { name: "is frozen", fault: "pause X for 1h", repair: "resume X", isSilent: true },
  { name: "is cut off", fault: "isolate X", repair: "heal", isSilent: true },
  { name: "gets no entries", fault: "block AppendEntries to X", repair: "heal", isSilent: false },
  { name: "has a hung disk", fault: "disk X stuck", repair: "disk X well", isSilent: false },
  { name: "has a full disk", fault: "disk X full", repair: "disk X well", isSilent: false },
];

const MOMENTS = [
  ["at once", "wait 1ms"],
  ["later", "write b = 1; wait 2s"],
  ["under a new leader", `wait 2s; ${lead("n2")}; wait 200ms; ${lead("n1")}`],
];

const refused = (id: string, time = "5s") =>
  `remove ${id} fails with TOO_FEW_VOTERS within ${time}; expect ${id} voter`;

describe.each(FAULTS)("while a minority of the voters $name", ({ fault, repair, isSilent }) => {
  const each = (line: string, ids: string[]) => ids.map((id) => line.replace("X", id)).join("; ");

  describe.each(MOMENTS)("%s", (_, moment) => {
    describe.each([
      [3, ["n3"]],
      [5, ["n4", "n5"]],
    ])("among %d voters", (size, faulty) => {
      const before = `${each(fault, faulty)}; ${moment}`;
      test("the removal of a healthy follower is refused", () => play(size, `${before}; ${refused("n2")}`));
      test("the removal of the leader is refused", () => play(size, `${before}; ${refused("n1")}`));
      test("the faulty nodes can be removed", () => play(size, `${before}; ${each("remove X within 1s", faulty)}`));
    });

    test("one healthy voter of four can be removed, but not a second", () =>
      play(4, `${each(fault, ["n4"])}; ${moment}; remove n3 within 1s; ${refused("n2")}`));
  });

  const broken = each(fault, ["n3"]);
  const repaired = `${each(repair, ["n3"])}; wait leader within 30s; wait 3s`;

  test("a removal that times out changes nothing, and succeeds when it is repeated after the repair", () =>
    play(
      3,
      `${broken}; ${refused("n2", "500ms")}; ${refused("n2", "500ms")}; ${repaired}; expect n2 voter; remove n2`,
    ));

  test(`a pending removal of a healthy follower ${isSilent ? "is given up within two seconds" : "succeeds once the faulty node is repaired"}`, () =>
    play(3, `${broken}; try remove n2 within 2s; ${repaired}; expect n2 ${isSilent ? "voter" : "not member"}`));

  test("a request to remove the faulty node succeeds, and cancels a pending removal of a healthy follower", () =>
    play(3, `${broken}; try remove n2 within 300ms; remove n3 within 1s; expect n2 voter for 2s`));

  test.each([100, 300, 500])("the cluster recovers if the fault begins %d ms after the removal has begun", (ms) =>
    play(3, `link all > all delay 100ms; begin remove n2; wait ${ms}ms; ${broken}; wait 3s; ${repaired}`),
  );
});

describe.each([
  ["distant links", "link all > all delay 100ms"],
  ["one much slower disk", "disk n3 slow 2s"],
  ["one much slower disk, just after an election", `${lead("n2")}; wait 200ms; disk n3 slow 2s; ${lead("n1")}`],
  ["a much slower disk on the leader", "disk n1 slow 2s"],
  ["slow disks under load", "disk all slow 2s; clients 2; wait 3s"],
  ["a node that is replaying", "write 500 keys; stop n3; write 500 keys; restart n3; wait 150ms"],
])("in a working cluster with %s", (_, setUp) => {
  test.each(["n1", "n2"])("the member %s is removed within the default timeout", (id) =>
    play(3, `${setUp}; remove ${id}; expect ${id} not member; disk all well; wait leader`),
  );
});

test("a removal succeeds if a follower's stuck disk recovers half a second before the timeout", () =>
  play(3, "disk n3 stuck for 4500ms; remove n2 within 5s"));

test("a member's removal completes even if leadership is transferred right after it was requested", () =>
  play(3, "begin remove n3; try transfer n2; wait n3 not member"));

test("removing a member fails with NOT_LEADER, rather than hanging, when the cluster has lost its majority", () =>
  play(3, "crash n2 n3; remove n3 fails with NOT_LEADER; restart n2 n3; wait leader; expect n3 voter"));

test("if a scenario expects an error code but gets no answer, the failure names the expected code and the time limit", async () => {
  const text = "cluster of 3\nwait leader\npause all\nwrite a = 1 fails with OVERLOADED within 1s";
  const { failure } = await simulateScenario(parseScenario(text), { seed: 1 });
  expect(failure).toMatchObject({ type: "answer", answer: null, code: "OVERLOADED", withinMs: 1000 });
});
