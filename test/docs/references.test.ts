/** Compares what the manual says about the code with the code: error codes, functions, test titles and paths. */
import { existsSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { sourcesUnder } from "../style/sources.ts";
import { PAGES, ROOT, read } from "./pages.ts";

const matchesOf = (text: string, pattern: RegExp): string[][] =>
  [...text.matchAll(pattern)].map(([, ...groups]) => groups);

/** The codes that the commands print without a GraftError. */
const commandCodes = (): string[] =>
  sourcesUnder("src/cli").flatMap(({ text }) => matchesOf(text, /(?:\.fail\(\s*|\bcode: )"([A-Z_]+)"/g).flat());

test.each(["docs/reference/errors.md", "docs/zh/reference/errors.md"])(
  "%s gives every error code a cause and a remedy",
  (page) => {
    const codes = [...matchesOf(read("src/lib/errors.ts"), /^ {2}\| "([A-Z_]+)";?$/gm).flat(), ...commandCodes()];
    const documented = matchesOf(read(page), /^\| `([A-Z_]+)` \| [^|]+ \| [^|]+ \|$/gm).flat();
    expect(codes).toEqual(expect.arrayContaining(["UNCERTAIN", "INVALID_FILE", "UNEXPECTED"]));
    expect(documented.sort()).toEqual([...new Set(codes)].sort());
  },
);

describe("docs/internals/raft-explained.md", () => {
  const FUNCTION_LINK = /\[`(\w+)`\]\((?:\.\.\/)+(src\/\S+?\.ts)\)/g;
  const TEST_LINK = /\[([^\]]+)\]\((?:\.\.\/)+(test\/\S+?\.test\.ts)\)/g;
  const text = read("docs/internals/raft-explained.md");

  test("links to functions that exist in the linked source files", () => {
    const links = matchesOf(text, FUNCTION_LINK);
    const isDeclared = ([name, file = ""]: string[]) =>
      new RegExp(`^(export )?(function|const|class) ${name}\\b`, "m").test(read(file));
    expect(links.length).toBeGreaterThan(30);
    expect(links.filter((link) => !isDeclared(link))).toEqual([]);
  });

  test("quotes test titles that exist in the linked test files", () => {
    const links = matchesOf(text, TEST_LINK);
    const titlesIn = (file: string) => matchesOf(read(file), /(?:\btest|\bdescribe|\))\(\s*(["'].+)/g).flat();
    const isTitle = ([words = "", file = ""]: string[]) => titlesIn(file).some((title) => title.includes(words));
    expect(links.length).toBeGreaterThan(30);
    expect(links.filter((link) => !isTitle(link))).toEqual([]);
  });

  test("links to the same functions and tests as its Chinese translation", () => {
    for (const pattern of [FUNCTION_LINK, TEST_LINK])
      expect(matchesOf(read("docs/zh/internals/raft-explained.md"), pattern)).toEqual(matchesOf(text, pattern));
  });
});

test("every repository path that is mentioned in the docs exists", () => {
  const missing = PAGES.flatMap((page) =>
    matchesOf(read(page), /`((?:src|test|examples|proto|bench|docs|\.ci)\/[\w./-]+)`/g)
      .flat()
      .filter((path) => !existsSync(join(ROOT, path)))
      .map((path) => `${page}: ${path}`),
  );
  expect(missing).toEqual([]);
});

test("every docs page that is mentioned in the source code exists", () => {
  const named = sourcesUnder("src").flatMap(({ text }) => matchesOf(text, /\b(docs\/[\w/-]+\.md)/g).flat());
  expect(named.length).toBeGreaterThan(30);
  expect(named.filter((page) => !PAGES.includes(page))).toEqual([]);
});

test.each(["docs/internals/architecture.md", "docs/zh/internals/architecture.md"])(
  "%s describes every folder of src/lib",
  (page) => {
    const folders = readdirSync(join(ROOT, "src/lib"), { withFileTypes: true }).filter((entry) => entry.isDirectory());
    const rows = matchesOf(read(page), /^\| (`[^|]+`) \|/gm).join();
    expect(folders.map(({ name }) => name).filter((name) => !rows.includes(`\`${name}\``))).toEqual([]);
  },
);
