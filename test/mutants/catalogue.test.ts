/**
 * Running the mutants (deliberate bugs) takes minutes. These tests only check that their edits still apply to the code.
 */
import { spawnSync } from "node:child_process";
import { readdirSync, readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { transform } from "esbuild";
import { expect, test } from "vitest";
import { applyEdits, misfits, parseCatalogue, readCatalogue } from "./catalogue.mjs";
import { searchOrder } from "./last-hits.mjs";

interface Mutant {
  readonly name: string;
  readonly edits: readonly object[];
  readonly catchers: readonly { readonly kind: string; readonly target: string }[];
}

const catalogue: readonly Mutant[] = readCatalogue();
const scenarios = new URL("../scenarios/", import.meta.url);

test("the edits of every mutant still apply to the source code, and the files that it names exist", () => {
  expect(catalogue.length).toBeGreaterThanOrEqual(250);
  expect(misfits(catalogue)).toEqual([]);
});

test("the source code is still valid TypeScript after the edits of each mutant", async () => {
  const errors = catalogue.flatMap((mutant) =>
    [...applyEdits(mutant).sources.values()].map((source) =>
      transform(source, { loader: "ts" }).then(
        () => [],
        (error: Error) => [`[${mutant.name}] ${error.message}`],
      ),
    ),
  );
  expect((await Promise.all(errors)).flat()).toEqual([]);
});

test("misfits reports each mutant whose text to replace is missing or ambiguous, or whose files have moved", () => {
  const mutants = parseCatalogue(
    [
      "[absent] A text is absent.\npackage.json\n- no such text\nseeds: mixed 1",
      "[ambiguous] A text is not unique.\npackage.json\n- dist\nseeds: mixed 1",
      "[moved] Two files have moved.\nsrc/gone.ts\n- text\nunit: test/gone.test.ts > title",
    ].join("\n\n"),
  );
  expect(misfits(mutants).map((problem: string) => problem.split(" ")[0])).toEqual([
    "[absent]",
    "[ambiguous]",
    "[moved]",
    "[moved]",
  ]);
});

test.each(["84", "3 jobs", "mixed", "mixed 0", "mixed 601"])(
  "parseCatalogue refuses the line `seeds: %s`, which is not a profile followed by a count of 1 to 600",
  (target) => {
    expect(() => parseCatalogue(`[bug] A bug.\npackage.json\n- text\nseeds: ${target}`)).toThrow(
      /a budget of 1 to 600/,
    );
  },
);

test.each([
  [3, [3, 1, 2, 4]],
  [4, [4, 1, 2, 3]],
  [5, [1, 2, 3, 4]],
  [null, [1, 2, 3, 4]],
  [Number.NaN, [1, 2, 3, 4]],
])(
  "the search for a seed that catches a mutant starts with the last successful seed (%s), if that seed is in range",
  (lastHit, seeds) => {
    const ranges: number[][] = searchOrder(1, 4, lastHit);
    expect(ranges.flatMap(([first = 0, length = 0]) => Array.from({ length }, (_, at) => first + at))).toEqual(seeds);
  },
);

test("every scenario file catches at least one mutant, and test/scenarios/README.md agrees with the mutant catalogue", () => {
  const pairs = catalogue.flatMap(({ name, catchers }) =>
    catchers.filter(({ kind }) => kind === "scenario").map(({ target }) => `${target} ${name}`),
  );
  const rows = readFileSync(new URL("README.md", scenarios), "utf8").matchAll(/^\| `(\S+\.scenario)` \| ([^|]*) \|/gm);
  const documented = [...rows].flatMap(([, file, names = ""]) =>
    [...names.matchAll(/`([a-z0-9-]+)`/g)].map(([, name]) => `${file} ${name}`),
  );
  expect(documented.sort()).toEqual(pairs.sort());
  const files = readdirSync(scenarios).filter((file) => file.endsWith(".scenario"));
  expect(files.filter((file) => !pairs.some((pair) => pair.startsWith(`${file} `)))).toEqual([]);
});

test.each([
  [["--only", "no-such-mutant"], /--only no-such-mutant is unknown/],
  [["--kind", "fuzz"], /unit, seeds, scenario, chaos/],
  [["--seeds", "many"], /--seeds must be a whole number/],
  [["--kind", "chaos", "--only", "no-sessions"], /No selected mutant/],
])("the mutant runner exits with a usage error for the arguments %j", (args, message) => {
  const runner = fileURLToPath(new URL("run.mjs", import.meta.url));
  const { status, stderr } = spawnSync(process.execPath, [runner, ...args], { encoding: "utf8" });
  expect(stderr).toMatch(message);
  expect(status).toBe(2);
});
