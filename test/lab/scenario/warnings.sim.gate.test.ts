/** A line that passes without having checked what it says gets a warning, and a correct line gets none. */
import { expect, test } from "vitest";
import { translatorFor } from "../../../src/i18n/messages.ts";
import { warningText } from "../../../src/lab/console/scenario-text.ts";
import { parseScenario } from "../../../src/lab/scenario/language/parse.ts";
import type { Unchecked } from "../../../src/lab/scenario/warnings.ts";
import { simulateScenario } from "../../../src/lab/simulator/scenario/backend.ts";
import { runScenarioCommand } from "../../cli/commands.ts";

function play(lines: string) {
  const text = lines.startsWith("cluster") ? lines : `cluster of 3; wait leader; ${lines}`;
  return simulateScenario(parseScenario(text.replaceAll("; ", "\n")), { seed: 1 });
}

const QUEUE = "client a; client b; a locks x; begin b locks x; wait b waits for x";

/** The last line of each gets the warning. */
const UNCHECKED: Record<Exclude<Unchecked["type"], "onlyCrash">, readonly string[]> = {
  unknownNode: [
    "crash n5",
    "crash n5 for 1s",
    "restart n5",
    "pause n5 for 1s",
    "isolate n5",
    "partition n1 n5",
    "cut n1 <> n5",
    "block any to n5",
    "disk n5 full",
    "let x be n5",
    "expect n5 down",
    "expect leader != n5",
    "expect no vote from n1 for n5 in term 1",
    "write k = v on n5 fails",
    "transfer n5 fails",
    "add n5; crash n4",
    "transfer n5 fails with UNKNOWN_NODE; crash n5",
    "cluster of 3, priority n5 1",
  ],
  ignoredValue: ["try read k = v", "begin read k = nothing", "crash all; read k from n1 = v fails"],
  notOneByOne: ["begin write 3 keys one by one"],
  overdue: [
    "at 2s pause leader for 5s; write k = v; at 2100ms expect leader",
    "wait 3s; at 2s wait leader within 1s",
    "wait 3s; at 2s expect read k = nothing",
    "wait 3s; at 2s read k = nothing",
    "write k = v; wait 3s; at 2s expect no acknowledged write lost",
    "disk all slow 10ms; at 2s write k = v; at 2001ms expect read k = v",
    "at 2s wait 10ms; at 2s expect leader",
    "at 2s expect leader for 10ms; at 2s expect leader",
    "disk all slow 300ms; at 2s write k = v; at 2s expect read k = v",
    "at 3s heal; at 1s heal; at 2s expect leader",
  ],
  usedUp: ["wait 1500ms; after 1500ms expect leader", "pause leader; write k = v; after 100ms expect leader"],
  // The expiry of the lease of c is the next write, and stops all nodes.
  silent: [`${QUEUE}; client c, ttl 1s; c locks y; crash c; disk all fails fsync; expect b waits for x for 5s`],
  nothingWritten: [
    "expect no acknowledged write lost",
    "crash all; try write k = v; expect no acknowledged write lost",
  ],
  noFollowers: ["crash followers; restart followers", "cluster of 1; wait leader; pause followers"],
  noTerm: ["crash all; let t be term"],
  noHits: ["block RequestVote from follower", "hold TimeoutNow", "hold Heartbeat to leader for 1s"],
};

test.each(Object.entries(UNCHECKED).flatMap(([type, all]) => all.map((lines) => [type, lines])))(
  "the warning %s is given for: %s",
  async (type, lines) => {
    const { failure, warnings } = await play(lines);
    const text = lines.split("; ").at(-1);
    expect({ failure, warnings }).toMatchObject({ failure: null, warnings: [{ type, text }] });
    for (const language of ["en", "zh"] as const)
      expect(warningText(translatorFor(language), "file", warnings[0])).toMatch(/^file:\d+[^{}\n]+$/);
  },
);

test.each([
  "partition n4; heal; add n4; expect n4 member",
  "add; expect n4 voter",
  "block Heartbeat to follower for 300ms; wait 1s",
  "hold Heartbeat; hold any; wait 300ms; release",
  "power loss follower",
  "try block TimeoutNow; after 1s try hold TimeoutNow for 1s",
  "let x be n4; add x; crash n4",
  "transfer n9 fails with UNKNOWN_NODE",
  "cluster of 3, formed by themselves; crash n4",
  "try read k; begin write 3 keys; try write 3 keys one by one",
  "at 2s crash follower; at 2s expect leader; at 2s expect leader for 100ms; at 2100ms expect leader",
  "at 2s write k = v; at 2s expect read k = v; at 2s expect leader for 100ms; at 2100ms expect leader",
  "disk all slow 100ms; at 2s write k = v; at 2s expect read k = v",
  "wait 1s; after 1500ms expect leader",
  "write k = v; after 0ms expect read k = v",
  "wait 3s; at 2s crash follower; at 2s write k = v",
  `${QUEUE}; crash leader; expect b waits for x for 2s`,
  "clients 3; wait 500ms; expect no acknowledged write lost; expect no acknowledged write lost",
  'write "load-1" = mine; clients 3; wait 1s; expect no acknowledged write lost',
  'put note "this fails"; expect read note = "this fails"',
  "crash followers; write k = v fails within 1s",
  "crash n1; write 3 keys on n1 fails with NODE_STOPPED",
  "disk all slow 100ms; write 10 keys one by one within 500ms",
  'client a; a watches "k"; expect a sees key = nothing',
  "cluster of 1; wait leader; expect n1 votes n1 in term 1",
  "client a; a locks x; crash leader; a unlocks x",
  "client a, ttl 60s; a locks x; crash all for 12s; a unlocks x within 30s; expect no holder of x",
  "client a, ttl 60s; a locks x; crash all; a unlocks x fails; restart all; a unlocks x; expect no holder of x",
  "client a, ttl 60s; a locks x; disconnect a for 12s; a unlocks x within 30s; expect no holder of x",
  "client a, ttl 60s; client b; a campaigns for x; begin b campaigns for x; disconnect a for 12s; a resigns from x within 30s; crash a; wait b holds x within 1s",
  "clients 2; wait 300ms; crash followers for 12s; expect no acknowledged write lost",
])("a correct scenario passes without a warning: %s", async (lines) => {
  expect(await play(lines)).toMatchObject({ failure: null, warnings: [] });
});

test("a block that ends before its message is sent gets a warning, although a later one hits", async () => {
  const { warnings } = await play(
    "wait 1s; block AppendEntries for 1ms; wait 1s; block AppendEntries to follower; put a 1",
  );
  expect(warnings).toMatchObject([{ type: "noHits", line: 4 }]);
});

test("a hold with a duration delivers its messages when that is over, and those of another hold stay", async () => {
  const holds = "hold Heartbeat to follower for 200ms; hold AppendEntries to follower; put a 1; wait 150ms";
  const then = "expect held Heartbeat; wait 100ms; expect no held Heartbeat; expect held AppendEntries";
  expect(await play(`${holds}; ${then}`)).toMatchObject({ failure: null, warnings: [] });
});

test("an unknown node gets one warning, and the warnings are in the order of their lines", async () => {
  const { warnings } = await play("expect no acknowledged write lost; crash n5; expect n5 down; crash n6");
  expect(warnings.map(({ line }) => line)).toEqual([3, 4, 6]);
});

test("a scenario that fails has no warnings", async () => {
  expect(await play("crash n5; expect no leader")).toMatchObject({ failure: { line: 4 }, warnings: [] });
});

test.each([
  ["en", /^Warning: (slip\.scenario:3: crash n5: n5 is not in the cluster, .*)\n$/],
  ["zh", /^警告：(slip\.scenario:3：语句 crash n5：集群里没有 n5，.*)\n$/],
])(
  "--scenario prints a warning in the language %s, lists it in the JSON, and exits with 0",
  async (language, expected) => {
    const outputOf = async (...options: string[]) => {
      const output = { stdout: "", stderr: "" };
      const code = await runScenarioCommand({
        args: ["--scenario", "slip.scenario", "--lang", language, ...options],
        backend: "simulator",
        env: {},
        stdout: { write: (text) => (output.stdout += text) },
        stderr: { write: (text) => (output.stderr += text), isTTY: false },
        readFile: async () => "cluster of 3\nwait leader\ncrash n5\n",
        writeFile: async () => undefined,
        play: simulateScenario,
      });
      expect(code).toBe(0);
      return output;
    };
    const { stderr } = await outputOf();
    expect(stderr).toMatch(expected);
    const [result] = (await outputOf("--json")).stdout.split("\n");
    expect(JSON.parse(result)).toMatchObject({ failure: null, warnings: [expected.exec(stderr)[1]] });
  },
);
