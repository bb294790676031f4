/** Tests what the cluster status reports when too few voters are available to commit anything. */
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { statusLines } from "../../../../src/cli/terminal/status-lines.ts";
import { judged, membersOf, statusOf } from "./statuses.ts";

const JOINT = { voters: membersOf("n1", "n3"), outgoing: membersOf("n1", "n2", "n3") };
const withAlarm = (id: string, type: string, syncMs = 0, report = {}) =>
  statusOf(id, report, { alarms: [{ type, node: id, message: "", values: { syncMs } }] });
const waiting = (id: string, waitingFor: object | null) =>
  statusOf(id, {}, { report: null, notReady: "forming", waitingFor });
const empty = (id: string) => waiting(id, { type: "admission", members: [] });
const changing = [statusOf("n1", JOINT), statusOf("n2", JOINT)];

test.each([
  ["a change needs a dead node", changing, { isChangeStuck: true, down: ["n3"] }],
  ["two folders are lost", [statusOf("n1"), empty("n2"), empty("n3")], { dataLost: ["n2", "n3"] }],
  [
    "a node is dead and a disk hangs",
    [statusOf("n1"), withAlarm("n2", "diskHung")],
    { down: ["n3"], cannotStore: ["n2"] },
  ],
])(
  "when no quorum is left because %s, the status names the missing nodes and points to a section of the manual",
  (_, statuses, missing) => {
    const status = judged(statuses);
    expect(status.missingQuorum).toEqual({
      isChangeStuck: false,
      down: [],
      dataLost: [],
      cannotStore: [],
      stalled: [],
      ...missing,
    });
    expect(statusLines(status, "en")[0]).toContain("cannot accept writes: ");
    for (const language of ["en", "zh"] as const) {
      const [verdict] = statusLines(status, language).join("\n").split("\n\n");
      expect(verdict).toMatch(/n3.*graft rescue/s);
      const page = readFileSync(verdict.match(/docs\/[\w/]+\.md/)[0], "utf8");
      expect(page).toContain(`# ${verdict.match(/["“](.+)["”]/)[1]}\n`);
    }
  },
);

test.each([
  ["one node is dead", [statusOf("n1"), statusOf("n2")]],
  ["one node is being replaced", [statusOf("n1"), statusOf("n2"), empty("n3")]],
  ["a change waits for a slow disk", [...changing, withAlarm("n3", "diskSlow", 2000)]],
  ["all disks are very slow during a change", ["n1", "n2", "n3"].map((id) => withAlarm(id, "diskSlow", 6000, JOINT))],
  ["two nodes are starting", [statusOf("n1"), waiting("n2", null), waiting("n3", { type: "proposer" })]],
])("the status does not report a missing quorum when %s", (_, statuses) => {
  expect(judged(statuses)).not.toHaveProperty("missingQuorum");
});

test("the status reports a membership change that waits for a very slow disk, but does not advise a rescue", () => {
  const status = judged([...changing, withAlarm("n3", "diskSlow", 6000)]);
  expect(status.missingQuorum).toMatchObject({ cannotStore: [], stalled: ["n3"] });
  const text = statusLines(status, "en").join("\n");
  expect(text).toMatch(/wait for a slow or hung disk on n3.*recovery.md/);
  expect(text).not.toMatch(/rescue|cannot accept/);
});

test.each([
  ["a change needs a full disk", [...changing, withAlarm("n3", "diskFull")], ["n3"], true],
  [
    "two disks are full",
    [statusOf("n1"), withAlarm("n2", "diskFull"), withAlarm("n3", "diskFull")],
    ["n2", "n3"],
    false,
  ],
  ["two disks hang", [statusOf("n1"), withAlarm("n2", "diskHung"), withAlarm("n3", "diskHung")], ["n2", "n3"], false],
])("when %s and all voters answer, the status names each disk once and offers no rescue", (_, all, ids, isStuck) => {
  const status = judged(all);
  expect(status.missingQuorum).toMatchObject({ cannotStore: ids, isChangeStuck: isStuck });
  expect(statusLines(status, "en")[0]).toContain("cannot accept writes: ");
  for (const language of ["en", "zh"] as const) {
    const [, ...news] = statusLines(status, language).join("\n").split("\n\n")[0].split("\n");
    expect(news).toEqual(ids.map((id) => expect.stringMatching(new RegExp(`^(ALARM|告警)(?!.*rescue).*${id}`))));
  }
});
