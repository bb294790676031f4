import fc from "fast-check";
import { describe, expect, test } from "vitest";
import { LANGUAGES } from "../../../src/i18n/language.ts";
import { translatorFor } from "../../../src/i18n/messages.ts";
import { textWidth } from "../../../src/i18n/text-width.ts";
import type { PromptCommand } from "../../../src/lab/console/prompt-command.ts";
import { completionOf } from "../../../src/lab/console/prompt-completion.ts";
import { parsePromptLine } from "../../../src/lab/console/prompt-grammar.ts";
import {
  columnOf,
  commandHelpLines,
  formsOf,
  problemLines,
  promptHelpLines,
  sidesLines,
} from "../../../src/lab/console/prompt-text.ts";
import {
  exampleOf,
  LIVE_FAULT_KEYWORDS,
  PROMPT_COMMANDS,
  PROMPT_KEYWORDS,
} from "../../../src/lab/console/prompt-tokens.ts";
import { MESSAGE_KINDS } from "../../../src/lab/faults/message-kinds.ts";
import { parseScenario } from "../../../src/lab/scenario/language/parse.ts";
import { repeats } from "../../support/repeats.ts";

const NODES = ["n1", "n2", "n3"];

function command(line: string): PromptCommand {
  const understood = parsePromptLine(line, NODES);
  if (understood.type !== "command") throw new Error(`${line}: ${JSON.stringify(understood)}`);
  return understood.command;
}

/** Returns the column and the message of the mistake in `line`, without the example that follows the message. */
function errorText(line: string, language: "en" | "zh" = "en"): string {
  const understood = parsePromptLine(line, NODES);
  if (understood.type !== "problem") throw new Error(`${line}: ${JSON.stringify(understood)}`);
  const { problem } = understood;
  return `${columnOf(problem)}: ${problemLines(translatorFor(language), problem, NODES)[0]}`;
}

const fault = (it: object, more: object = {}): object => ({
  type: "fault",
  fault: it,
  forMs: null,
  force: false,
  ...more,
});

describe("a `#` after `heal`", () => {
  test.each(["heal #2", " heal  #2 ", "heal ＃２", "heal #2 # the cut"])("names one fault in %j", (line) => {
    expect(command(line)).toEqual({ type: "healFault", id: 2 });
  });

  test.each(["heal # all of them", "heal all # 全部", "heal # 2nd", "heal # (all)"])(
    "begins a comment in %j",
    (line) => {
      expect(command(line)).toEqual({ type: "heal" });
    },
  );

  test.each([
    ["heal #", "6: expected the number of a fault"],
    ["heal # 2", "6: expected the number of a fault"],
    ["heal # 2,3", "6: expected the number of a fault"],
    ["heal #x", "6: expected the number of a fault"],
    ["heal #2,3", "6: expected the number of a fault"],
    ["heal #2 #3", "9: expected the end of the line"],
    ["heal #2 n1", "9: expected the end of the line"],
    ["heal n2 #3", "9: expected the end of the line"],
    ["heal all #3", "10: expected the end of the line"],
  ])("never ends more faults than were meant: %j is refused", (line, message) => {
    expect(errorText(line)).toContain(message);
  });

  test("is refused before a number in a scenario, where it would end all faults", () => {
    expect(() => parseScenario("cluster of 3\nafter 1s heal #2")).toThrow("line 2, column 15");
    expect(parseScenario("cluster of 3\nheal # as in #2").statements).toHaveLength(1);
  });
});

test.each(LANGUAGES)("`help hold` and the error for a wrong kind name each kind of message once, in %s", (language) => {
  const help = commandHelpLines(translatorFor(language), "hold").join("\n");
  expect(help).toContain("release");
  for (const kind of ["any", ...Object.keys(MESSAGE_KINDS)]) {
    expect(help.split(/\s/)).toContain(kind);
    expect(errorText("hold x", language).match(new RegExp(`\\b${kind}\\b`, "g"))).toHaveLength(1);
  }
});

describe("a line at the prompt", () => {
  test.each<[string, object]>([
    ["status", { type: "status" }],
    ["crash leader", fault({ type: "crash", nodes: ["leader"] })],
    ["pause n2 3s", fault({ type: "pause", nodes: ["n2"], forMs: 3_000 })],
    ["pause n2 for 3s", fault({ type: "pause", nodes: ["n2"], forMs: 3_000 })],
    ["partition n1 | n2 n3", fault({ type: "partition", sides: [["n1"], ["n2", "n3"]] })],
    ["partition n1|n2 n3 5s", fault({ type: "partition", sides: [["n1"], ["n2", "n3"]] }, { forMs: 5_000 })],
    ["partition leader", fault({ type: "partition", sides: [["leader"]] })],
    [
      "link n1>n2 drop 30%",
      fault({ type: "link", links: [{ from: "n1", to: "n2" }], weather: { type: "drop", chance: 0.3 } }),
    ],
    [
      "link n1 > n2 delay 20ms..80ms for 10s",
      fault(
        { type: "link", links: [{ from: "n1", to: "n2" }], weather: { type: "delay", minMs: 20, maxMs: 80 } },
        { forMs: 10_000 },
      ),
    ],
    ["disk n3 full", fault({ type: "disk", nodes: ["n3"], how: { type: "full" } })],
    ["disk n3 slow 50ms 2s", fault({ type: "disk", nodes: ["n3"], how: { type: "slow", ms: 50 } }, { forMs: 2_000 })],
    ["broker stop 2s force", fault({ type: "brokerStop", forMs: 2_000 }, { force: true })],
    ["crash n1 n2 5s force", fault({ type: "crash", nodes: ["n1", "n2"] }, { forMs: 5_000, force: true })],
    ["crash leader!", fault({ type: "crash", nodes: ["leader"] }, { force: true })],
    ["crash leader !", fault({ type: "crash", nodes: ["leader"] }, { force: true })],
    ["heal", { type: "heal" }],
    ["heal all", { type: "heal" }],
    ["heal n2", { type: "healNode", node: "n2" }],
    ["heal leader", { type: "healNode", node: "leader" }],
    ["keys", { type: "keys", prefix: "" }],
    [' keys "" ', { type: "keys", prefix: "" }],
    ["keys config/", { type: "keys", prefix: "config/" }],
    ['keys "a k"', { type: "keys", prefix: "a k" }],
    ["put a 1", { type: "put", key: "a", value: "1" }],
    ["put a/b.c some text # all of it", { type: "put", key: "a/b.c", value: "some text # all of it" }],
    ['put "a key" "in quotes "', { type: "put", key: "a key", value: "in quotes " }],
    ["put 键 值", { type: "put", key: "键", value: "值" }],
    ["get a", { type: "get", key: "a" }],
    ["delete force", { type: "delete", key: "force" }],
    ["transfer n3", { type: "transfer", node: "n3" }],
    ["transfer", { type: "transfer", node: null }],
    ["add", { type: "add", node: null }],
    ["add n4", { type: "add", node: "n4" }],
    ["remove n2", { type: "remove", node: "n2" }],
    ["replace n2", { type: "replace", node: "n2" }],
    ["chaos on gentle", { type: "chaosOn", level: "gentle", seed: null, forMs: null }],
    ["chaos on rough seed 7 30s", { type: "chaosOn", level: "rough", seed: 7, forMs: 30_000 }],
    ["chaos off", { type: "chaosOff" }],
    ["why", { type: "why", all: false }],
    ["show n1", { type: "show", node: "n1" }],
    ["log leader", { type: "log", node: "leader" }],
    ["why all", { type: "why", all: true }],
    ["help", { type: "help", about: null }],
    ["help table", { type: "help", about: "table" }],
    ["? pause", { type: "help", about: "pause" }],
    ["帮助", { type: "help", about: null }],
    ["帮助　pause", { type: "help", about: "pause" }],
    ["退出", { type: "quit" }],
    ["exit", { type: "quit" }],
    ["  quit  # enough", { type: "quit" }],
  ])("%s is parsed into its command", (line, meant) => expect(command(line)).toEqual(meant));

  test.each(["", "   ", "# a thought"])("%j is ignored", (line) =>
    expect(parsePromptLine(line, NODES)).toEqual({ type: "nothing" }),
  );

  test("parses a fault exactly as the scenario language does", () => {
    const faults = PROMPT_COMMANDS.filter(({ keyword }) => LIVE_FAULT_KEYWORDS.includes(keyword)).flatMap(
      ({ keyword }) => formsOf(keyword),
    );
    const shared = faults.map((form) => form.replace(/ (for )?\d+s$| force$/g, "").replace(/ (for )?\d+s$/, ""));
    expect(shared.length).toBeGreaterThan(25);
    for (const line of shared) {
      const action = parseScenario(`cluster of 3\n${line}`).statements[0]?.action;
      expect(command(line), line).toMatchObject({ type: "fault", fault: action });
    }
  });

  test("refuses a duration on a one-time action such as restart", () => {
    expect(errorText("restart n2 3s")).toMatch(/^12: .*but found "3s"/);
    expect(errorText("disk n2 well 3s")).toMatch(/^14: /);
  });
});

describe("an invalid line is reported with its column and what was expected", () => {
  test.each<[string, string]>([
    ["crsh leader", '1: there is no command "crsh". Did you mean "crash"?'],
    ["  kill n2", '3: there is no command "kill". Did you mean "crash"?'],
    ["crash", "6: expected a node (n1 n2 n3 leader follower), "],
    ["crash n9", "7: expected a node (n1 n2 n3 leader follower), "],
    ["pause n2 3", "10: expected "],
    ["link n1 n2 drop 30%", '9: expected ">" or "<>", but found "n2".'],
    ["link n1>n2 drp 30%", '12: expected "drop", "duplicate", "delay", "reorder" or "corrupt", but found "drp". Did'],
    ["link n1>n2 drop 130%", "17: expected a percentage from 0% to 100%"],
    ["disk n3 ful", "9: expected "],
    ["chaos on wild", '10: expected "gentle", "rough", "brutal" or "greedy", but found "wild".'],
    ["chaos on rough seed 9999999999", "21: expected a whole number"],
    ["put", "4: expected a key, but the line ends here."],
    ["put a", "6: expected a value, but the line ends here."],
    ["get a b", '7: expected the end of the line, but found "b".'],
    ["heal n9", "6: expected a node (n1 n2 n3 leader follower), the number of a fault (such as #2), the end"],
    ["heal n1 n2", "9: expected the end of the line"],
    ["keys a b", '8: expected the end of the line, but found "b".'],
    ["revive n2", 'Did you mean "restart"?'],
    ["unpause n2", 'Did you mean "resume"?'],
    ["unblock", 'Did you mean "heal"?'],
    ["unclog n2", 'Did you mean "heal"?'],
    ["list", 'Did you mean "keys"?'],
    ["drop held any", "1: drop needs the simulator"],
    ["duplicate held any", "1: duplicate needs the simulator"],
    ["power loss n2", "1: power loss needs the simulator"],
    ["deliver held any", "1: deliver needs the simulator"],
    ["crash n1 force 3s", "16: expected the end of the line"],
    ["__proto__", '1: there is no command "__proto__".'],
  ])("%s", (line, sentence) => expect(errorText(line)).toContain(sentence));

  test("followed by the list of commands for an unknown word, or by an example for any other mistake", () => {
    const unknown = parsePromptLine("xyzzy", NODES);
    const mistaken = parsePromptLine("pause", NODES);
    if (unknown.type !== "problem" || mistaken.type !== "problem") throw new Error("understood");
    const lines = problemLines(translatorFor("en"), unknown.problem, NODES);
    for (const word of PROMPT_KEYWORDS) expect(lines[1]).toContain(word);
    expect(problemLines(translatorFor("en"), mistaken.problem, NODES)).toContain("For example: pause n2 3s");
  });

  test.each(["lock", "unlock"])("for `%s`, with the command that takes locks instead of a fault", (word) => {
    expect(problemLines(translatorFor("en"), { type: "unknownCommand", column: 1, keyword: word }, NODES)).toEqual([
      `there is no command "${word}".`,
      expect.stringContaining("graft lock"),
    ]);
  });

  test.each(["clear", "cls"])("for `%s`, with no command that would change the cluster", (word) => {
    expect(problemLines(translatorFor("en"), { type: "unknownCommand", column: 1, keyword: word }, NODES)).toEqual([
      `there is no command "${word}".`,
      "Earlier output cannot be cleared. Type help to see the commands.",
    ]);
  });

  test.each(LANGUAGES)("for a simulated fault, with a command that an installed package has, in %s", (language) => {
    expect(errorText("suspend n1 2s", language)).toContain("graft simulate --scenario");
  });

  test("in Chinese, if that is the chosen language", () => {
    expect(errorText("crash n9", "zh")).toMatch(/^7: 此处应为一个节点（n1 n2 n3 leader follower）/);
    expect(errorText("crsh", "zh")).toBe("1: 没有“crsh”这个命令。是不是想写“crash”？");
  });

  const token = fc.constantFrom(
    ...PROMPT_KEYWORDS,
    "n1",
    "n2",
    "n9",
    "leader",
    "all",
    "|",
    ">",
    "<>",
    "3s",
    "30%",
    "for",
    "force",
    "!",
    "on",
    "off",
    "gentle",
    "seed",
    "7",
    "full",
    "drop",
    "delay",
    "..",
    '"',
    "#",
    "é",
    "值",
    "\u{1}",
    "\t",
    "any",
    "to",
    "from",
    " ",
  );

  test("for any input, at a column inside the line and without throwing", () => {
    const line = fc.oneof(
      fc.array(token, { maxLength: 9 }).map((words) => words.join(" ")),
      fc.array(token, { maxLength: 9 }).map((words) => words.join("")),
      fc.string({ unit: "binary" }),
    );
    fc.assert(
      fc.property(line, (typed) => {
        const understood = parsePromptLine(typed, NODES);
        completionOf(typed, { nodeIds: NODES, keys: ["a", "b c"] });
        if (understood.type !== "problem") return;
        const column = columnOf(understood.problem);
        expect(column).toBeGreaterThan(0);
        expect(column).toBeLessThanOrEqual(typed.length + 1);
        for (const language of LANGUAGES)
          expect(problemLines(translatorFor(language), understood.problem, NODES).join("\n")).not.toMatch(/\{\w+\}/);
      }),
      { numRuns: repeats(100, 1_000) },
    );
  });
});

describe("a user who guesses the syntax of a fault", () => {
  test.each([
    ["drop 2%", "drop 2%"],
    ["drop n1>n2 10%", "drop 10%"],
    ["drop 130%", "drop 2%"],
    ["loss", "drop 2%"],
    ["packet loss 5%", "drop 5%"],
    ["丢包５％", "drop 5%"],
    ["latency", "delay 50ms"],
    ["Latency n2 80ms for 5s", "delay 80ms"],
    ["delay 20ms..80ms", "delay 20ms..80ms"],
    ["duplicate 10%", "duplicate 10%"],
    ["reorder 10%", "reorder 50ms"],
  ])("by typing %s is pointed to the command `link` with %s", (line, condition) => {
    for (const language of LANGUAGES) expect(errorText(line, language)).toContain(`link all > all ${condition}`);
  });

  test("for a partition gets an example that suits the size of the cluster", () => {
    const translate = translatorFor("en");
    expect(sidesLines(translate, ["n2", "n3", "n4", "n5"]).at(-1)).toMatch(/: partition n2 n3 n4 \| n5$/);
    expect(sidesLines(translate, ["n1", "n2"]).at(-1)).toMatch(/: partition n1 \| n2 force$/);
    expect(sidesLines(translate, ["n1"]).at(-1)).toContain("at least two nodes");
  });
});

describe("tab completion", () => {
  const KNOWN = { nodeIds: NODES, keys: ["color", "count"] };
  const offered = (line: string): readonly string[] => completionOf(line, KNOWN).offers;

  test.each<[string, readonly string[]]>([
    ["par", ["partition"]],
    ["cra", ["crash"]],
    ["chaos ", ["off", "on"]],
    ["chaos on ", ["gentle", "rough", "brutal", "greedy"]],
    ["disk n3 fu", ["full"]],
    ["disk n3 fa", ["fails fsync"]],
    ["link n1>", ["all", "n1", "n2", "n3", "leader", "follower"]],
    ["get co", ["color", "count"]],
    ["ke", ["keys"]],
    ["keys col", ["color"]],
    ["heal ", ["all", "n1", "n2", "n3", "leader", "follower"]],
    ["help pa", ["pause", "partition"]],
    ["block Re", ["RequestVote", "RequestVoteAnswer", "ReadIndex", "ReadIndexAnswer"]],
  ])("of %j offers the expected words", (line, words) => expect([...offered(line)].sort()).toEqual([...words].sort()));

  test("offers nodes, groups and what may follow them", () => {
    expect(offered("crash ")).toEqual(
      expect.arrayContaining(["n1", "n2", "n3", "leader", "follower", "followers", "all"]),
    );
    expect(offered("pause n2 ")).toEqual(expect.arrayContaining(["for", "3s", "force"]));
    expect(offered("partition n1 ")).toContain("|");
  });

  test("offers nothing after an invalid word or for free text", () => {
    expect(offered("crash n9 ")).toEqual([]);
    expect(offered("xyzzy ")).toEqual([]);
    expect(offered("put a ")).toEqual([]);
  });

  test("offers only words that lead to a valid or merely incomplete line", () => {
    fc.assert(
      fc.property(fc.array(fc.nat(), { minLength: 1, maxLength: 10 }), (choices) => {
        let line = "";
        for (const choice of choices) {
          const { partial, offers } = completionOf(line, KNOWN);
          const offer = offers[choice % Math.max(1, offers.length)];
          if (offer === undefined) break;
          line = `${line.slice(0, line.length - partial.length)}${offer} `;
          const understood = parsePromptLine(line, NODES);
          const isOpen =
            understood.type === "problem" &&
            understood.problem.type === "notUnderstood" &&
            understood.problem.problem.found === "";
          expect({ line, leadsOn: understood.type === "command" || isOpen }).toEqual({ line, leadsOn: true });
        }
      }),
      { numRuns: 300 },
    );
  });
});

describe("help", () => {
  test.each(PROMPT_COMMANDS.map(({ keyword, example }) => [keyword, example] as const))(
    "for %s has an example that parses",
    (_, example) => {
      command(example);
    },
  );

  test.each(PROMPT_KEYWORDS)("for %s shows only forms that parse", (word) => {
    for (const form of [...formsOf(word), exampleOf(word)]) {
      command(form);
      expect(form.split(" ")[0]).toBe(word);
    }
  });

  test.each(LANGUAGES)("names every command, and fits a usual terminal, in %s", (language) => {
    const lines = promptHelpLines(translatorFor(language), 79);
    for (const { example } of PROMPT_COMMANDS) expect(lines.join("\n")).toContain(example);
    expect(lines.length).toBeLessThanOrEqual(25);
    for (const line of lines) expect(textWidth(line), line).toBeLessThan(80);
    for (const word of PROMPT_KEYWORDS) expect(commandHelpLines(translatorFor(language), word)[0]).toContain(word);
  });

  test("lists a command for every fault that a live cluster supports", () =>
    expect([...LIVE_FAULT_KEYWORDS].filter((word) => !PROMPT_KEYWORDS.some((known) => known === word))).toEqual([]));
});
