/**
 * Checks that the tour of Raft quotes the real source and real output.
 *
 * A `typescript` block is an excerpt of the file that is linked just above it. A `log` block holds lines
 * that the scenario of its section prints or traces. A `diff` block is an edit that the reader makes
 * before playing that scenario.
 */
import { spawnSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { withScratchFolder } from "../../scripts/project.mjs";
import { applyEdits, readCatalogue } from "../mutants/catalogue.mjs";
import { Catchers } from "../mutants/catchers.mjs";
import { chineseOf, codeBlocksOf, ROOT, read } from "./pages.ts";

interface Mutant {
  readonly name: string;
  readonly edits: readonly { readonly file: string }[];
  readonly catchers: readonly { readonly kind: string; readonly file?: string }[];
}

interface Run {
  readonly status: number | null;
  readonly output: string;
}

const PAGE = "docs/internals/raft-explained.md";
const tour = read(PAGE);
const catalogue: readonly Mutant[] = readCatalogue();

const mutantNamed = (name: string): Mutant =>
  catalogue.find((mutant) => mutant.name === name) ?? expect.unreachable(`There is no mutant ${name}.`);

const blocksOf = (text: string, ...languages: string[]): string[] =>
  codeBlocksOf(text)
    .filter(({ language }) => languages.includes(language))
    .map(({ code }) => code);

const sectionOf = (title: string): string =>
  tour.split(/^#+ /m).find((section) => section.startsWith(`${title}\n`)) ?? expect.unreachable(`No section ${title}.`);

const excerptsOf = (text: string): { path: string; firstLine: string; code: string }[] =>
  [...text.matchAll(/^\[`(\S+)`\]\((?:\.\.\/)+\1\)[:：]\n\n```typescript\n((.*)[\s\S]*?)\n```$/gm)].map(
    ([, path = "", code = "", firstLine = ""]) => ({ path, firstLine, code }),
  );

/**
 * Returns as many lines of `source` as the excerpt has, from its first line on, and without the
 * indentation of that line.
 */
function originalOf(excerpt: string, source: string): string {
  const quoted = excerpt.split("\n");
  const lines = source.split("\n");
  const start = lines.findIndex((line) => line.trimStart() === quoted[0]);
  const indentation = lines[start]?.search(/\S/);
  if (indentation === undefined) return "";
  return lines
    .slice(start, start + quoted.length)
    .map((line) => line.slice(indentation))
    .join("\n");
}

/**
 * Returns a pattern that matches the quoted lines in order, with any lines between them. `…` matches any text. Raft
 * term numbers depend on timing, so a quoted term matches any number, but always the same one.
 */
function patternOf(log: string): RegExp {
  const terms = new Set<string>();
  const anyTerm = (_: string, prefix: string, term: string): string => {
    const isKnown = terms.has(term);
    terms.add(term);
    return isKnown ? `${prefix}\\k<t${term}>` : `${prefix}(?<t${term}>\\d+)`;
  };
  const lines = log
    .trimEnd()
    .replace(/[\\^$.*+?()[\]{}|]/g, "\\$&")
    .replaceAll("…", ".+")
    .replace(/\b(t|term )(\d+)/g, anyTerm)
    .split("\n");
  return new RegExp(lines.map((line) => `^[\\d. ]*${line}$`).join("[^]*?"), "m");
}

/**
 * Plays the scenario of a section, and returns what the reader sees: the command's output, and the lines that
 * `grep` finds in the trace.
 */
async function play(section: string, mutant: Mutant | null, folder: string): Promise<Run> {
  const [, scenario = "", filter = ""] =
    /^npm run simulate -- --scenario (\S+) --trace trace\.txt\ngrep -E "(.+)" trace\.txt$/m.exec(section) ?? [];
  const program: string =
    mutant === null ? "dist/simulate.js" : await new Catchers(folder, {}).bundle(mutant, "src/cli/bin/simulate.ts");
  const trace = join(folder, "trace.txt");
  const args = [program, "--scenario", scenario, "--trace", trace, "--lang", "en"];
  const { status, stdout, stderr } = spawnSync(process.execPath, args, { cwd: ROOT, encoding: "utf8" });
  const found = readFileSync(trace, "utf8")
    .split("\n")
    .filter((line) => new RegExp(filter).test(line));
  return { status, output: [stdout, stderr, ...found].join("\n") };
}

describe("the code excerpts in the tour of Raft", () => {
  const excerpts = excerptsOf(tour);

  test("each link to the source file that they quote", () => {
    expect(excerpts.length).toBeGreaterThanOrEqual(7);
    expect(excerpts.length).toBe(blocksOf(tour, "typescript").length);
  });

  test.each(excerpts)("match the current source code: $path, $firstLine", ({ path, code }) => {
    expect(code, `Copy the code of ${path} into ${PAGE} and ${chineseOf(PAGE)}`).toBe(originalOf(code, read(path)));
  });

  test("are detected as outdated if a line of the source is changed, added or removed", () => {
    const excerpt = "f() {\n  a();\n}";
    expect(originalOf(excerpt, "class C {\n  f() {\n    a();\n  }\n}")).toBe(excerpt);
    for (const source of ["f() {\n  b();\n}", "f() {\n  a();\n  b();\n}", "f() {\n}", "g() {\n  a();\n}"])
      expect(originalOf(excerpt, source)).not.toBe(excerpt);
  });
});

describe("the commands in the tour of Raft", () => {
  test.each([
    { title: "1. Election", mutant: null },
    { title: "Break the rule by hand", mutant: "old-term-commit" },
    { title: "Put the rule back", mutant: null },
    { title: "5. Snapshots", mutant: null },
  ])("print the output that is quoted in the section $title", async ({ title, mutant }) => {
    const section = sectionOf(title);
    const edit = mutant === null ? null : mutantNamed(mutant);
    const { status, output }: Run = await withScratchFolder((folder: string) => play(section, edit, folder));
    const logs = blocksOf(section, "log");
    expect(logs).not.toEqual([]);
    for (const log of logs) expect(output).toMatch(patternOf(log));
    expect(status).toBe(mutant === null ? 0 : 1);
  });

  test("name only mutants (deliberate bugs) that a seeded simulation catches", () => {
    const names = [...tour.matchAll(/test:mutants -- --only ([\w-]+)/g)].map(([, name = ""]) => name);
    expect(names.length).toBeGreaterThan(3);
    expect(names.filter((name) => !mutantNamed(name).catchers.some(({ kind }) => kind === "seeds"))).toEqual([]);
  });

  test("include a manual edit that makes the same bug as the mutant old-term-commit, and the test that catches it", () => {
    const section = sectionOf("Break the rule by hand");
    const mutant = mutantNamed("old-term-commit");
    const [, before = "", after = ""] = /^-(.+)\n\+(.+)\n$/.exec(blocksOf(section, "diff").join("")) ?? [];
    const [, path = ""] = /`(src\/\S+)`/.exec(section) ?? [];
    expect([...applyEdits(mutant).sources.values()]).toEqual([read(path).replace(before, after)]);
    expect(section).toContain(`npm test -- ${mutant.catchers.find(({ kind }) => kind === "unit")?.file}\n`);
  });
});

test("the Chinese tour has the same excerpts, commands and output as the English one", () => {
  const chinese = read(chineseOf(PAGE));
  expect(excerptsOf(chinese)).toEqual(excerptsOf(tour));
  expect(blocksOf(chinese, "sh", "diff", "log")).toEqual(blocksOf(tour, "sh", "diff", "log"));
});
