/** Checks that no source file is unused, and that every file begins with a comment that says what it is for. */
import { describe, expect, test } from "vitest";
import { importsOf, isGenerated, type Source, sourcesUnder } from "./sources.ts";

const isEntry = (path: string): boolean =>
  /^(workers\/|bench\/main\.ts$|src\/lab\/dashboard\/page\/main\.ts$|src\/cli\/bin\/|src\/(index|client|lab\/index)\.ts$)/.test(
    path,
  );

/** In-memory implementations of ports, which only tests may import. */
const STAND_INS = ["src/lab/memory/memory-file-system.ts"];

/** The build puts these into the bundles. */
const INJECTED = ["src/lib/platform/bundled-globals.ts", "src/lib/platform/bundled-timer-promises.ts"];

/** The compiler reads declaration files without an import. */
const isDeclaration = (path: string): boolean => path.endsWith(".d.ts");

function unreached(sources: readonly Source[], entries: readonly string[]): string[] {
  const byPath = new Map(sources.map((source) => [source.path, source]));
  const reached = new Set<string>();
  const open = [...entries];
  for (let path = open.pop(); path !== undefined; path = open.pop()) {
    const source = byPath.get(path);
    if (reached.has(path) || source === undefined) continue;
    reached.add(path);
    for (const { target } of importsOf(source)) if (target !== null) open.push(target);
  }
  return sources.map(({ path }) => path).filter((path) => !reached.has(path) && !isDeclaration(path));
}

describe("dead files", () => {
  const sources = sourcesUnder("src", "workers", "bench");

  test("every file is reached from a command, a package entry, or a worker", () => {
    const entries = sources.map(({ path }) => path).filter(isEntry);
    expect(entries.length).toBeGreaterThan(2);
    expect(unreached(sources, [...entries, ...STAND_INS, ...INJECTED])).toEqual([]);
  });

  test("every import names a file that is there", () => {
    const paths = new Set(sources.map(({ path }) => path));
    const missing = sources.flatMap((source) =>
      importsOf(source).flatMap(({ target }) =>
        target !== null && !paths.has(target) ? [`${source.path}: ${target}`] : [],
      ),
    );
    expect(missing).toEqual([]);
  });

  test("the listed stand-ins exist", () => {
    expect(sources.map(({ path }) => path)).toEqual(expect.arrayContaining(STAND_INS));
  });

  test("a file that only a dead file imports is dead", () => {
    const files = [
      { path: "src/index.ts", text: 'import "./used.ts";' },
      { path: "src/used.ts", text: "" },
      { path: "src/dead.ts", text: 'import "./deader.ts";' },
      { path: "src/deader.ts", text: "" },
    ];
    expect(unreached(files, ["src/index.ts"])).toEqual(["src/dead.ts", "src/deader.ts"]);
  });
});

describe("every file opens with a doc comment", () => {
  const opens = ({ text }: Source): boolean => text.split("\n", 3).some((line) => line.startsWith("/**"));

  test("within its first three lines", () => {
    const silent = sourcesUnder("src", "workers").filter((source) => !isGenerated(source) && !opens(source));
    expect(silent.map(({ path }) => path)).toEqual([]);
  });

  test("a plain comment, or a doc comment further down, does not count", () => {
    expect(opens({ path: "x", text: "/* head */\nimport x;\n\n/** late */" })).toBe(false);
    expect(opens({ path: "x", text: "#!/usr/bin/env node\n/** head */" })).toBe(true);
  });
});
