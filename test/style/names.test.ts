/** One exported name means one thing in the whole project, so that a search for it finds one definition. */
import { expect, test } from "vitest";
import { isGenerated, type Source, sourcesUnder, withoutComments } from "./sources.ts";

const EXEMPT = [
  // Each language has a catalog of the same name.
  /^src\/i18n\/(en|zh)\//,
  // The package's entry points wrap some functions under the same name, to load them on first use.
  /^src\/(lab\/)?index\.ts$/,
  // These files replace Node's timer functions, and so export the same names.
  /^src\/lib\/platform\/bundled-/,
];

const DEFINITION = /^export (?:abstract |async )?(?:const|let|function\*?|class|interface|type) (\w+)/gm;

function repeatedNames(sources: readonly Source[]): string[] {
  const files = new Map<string, Set<string>>();
  for (const { path, text } of sources)
    for (const [, name = ""] of withoutComments(text).matchAll(DEFINITION))
      files.set(name, (files.get(name) ?? new Set<string>()).add(path));
  return [...files].filter(([, paths]) => paths.size > 1).map(([name, paths]) => `${name}: ${[...paths].join(", ")}`);
}

test("no two source files define an export of the same name", () => {
  const sources = sourcesUnder("src", "workers", "bench").filter(
    (source) => !isGenerated(source) && !EXEMPT.some((pattern) => pattern.test(source.path)),
  );
  expect(repeatedNames(sources)).toEqual([]);
});

test("a second definition of a name is reported, but an overload or a re-export is not", () => {
  const sources = [
    { path: "a.ts", text: "export class Lease {}\nexport function f(): void;\nexport function f() {}" },
    { path: "b.ts", text: 'export interface Lease {}\nexport { f } from "./a.ts";' },
  ];
  expect(repeatedNames(sources)).toEqual(["Lease: a.ts, b.ts"]);
});
