/** What the prompt says about sites: the examples of its help, and the advice if a site stands in place of a node. */
import { expect, test } from "vitest";
import { translatorFor } from "../../../src/i18n/messages.ts";
import { parsePromptLine } from "../../../src/lab/console/prompt-grammar.ts";
import { commandHelpLines, problemLines } from "../../../src/lab/console/prompt-text.ts";

const nodeSites = new Map(Object.entries({ n1: "east", n2: "east", n3: "west", n4: "west", n5: "force" }));
const PLACES = { nodeSites, sites: ["east", "west", "force"], clients: [] };
const NODES = [...nodeSites.keys()];

function adviceOn(line: string, language: "en" | "zh" = "en"): string[] {
  const parsed = parsePromptLine(line, NODES, PLACES);
  return parsed.type === "problem" ? problemLines(translatorFor(language), parsed.problem, NODES) : [];
}

test.each(["crash east", "crash n3 east", "stop east 5s", "pause east", "disk east full", "cut east <> west"])(
  "`%s` points to isolate, and lists the site's nodes",
  (line) => {
    expect(adviceOn(line)).toEqual([expect.stringMatching(/: isolate east$/), "The nodes of east: n1 n2"]);
    expect(adviceOn(line, "zh")).toEqual([expect.stringMatching(/：isolate east$/), "east 的节点：n1 n2"]);
  },
);

test.each(["crash north", "restart east", "show east", "disk n1 slow east"])(
  "`%s` does not point to isolate",
  (line) => {
    expect(adviceOn(line)[0]).toMatch(/^expected /);
  },
);

test.each([
  ["isolate", ["isolate east", "isolate east 30s"]],
  ["partition", ['partition east | west "force"']],
] as const)("`help %s` ends with examples that run on the cluster's own sites", (keyword, examples) => {
  const lines = commandHelpLines(translatorFor("en"), keyword, false, PLACES.sites).map((line) => line.trim());
  expect(lines.slice(-examples.length)).toEqual(examples);
  for (const example of examples) expect(parsePromptLine(example, NODES, PLACES).type).toBe("command");
});

test("without sites, `help isolate` says which flag its example of a site needs", () => {
  expect(commandHelpLines(translatorFor("en"), "isolate").join("\n")).toContain("--sites:\n  isolate eu\n");
});
