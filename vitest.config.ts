/**
 * A test file is named `NAME[.KIND][.TIER].test.ts`, and the two suffixes choose its project. CONTRIBUTING.md explains
 * them. `--mode soak` runs the tests at their full size.
 */
import { availableParallelism, tmpdir } from "node:os";
import { join } from "node:path";
import { defineConfig, type TestProjectInlineConfiguration } from "vitest/config";
import { mutantPlugin } from "./test/mutants/plugin.ts";
import { passedFiles } from "./test/support/passed-files.ts";
import { POLL } from "./test/support/poll.ts";
import { SkippedTests } from "./test/support/skipped-tests.ts";

// Node reads these certificates at every start, which takes 0.1 s, and the tests start thousands of
// processes that use none.
process.env.GRAFT_NPM_CA_CERTS ??= process.env.NODE_EXTRA_CA_CERTS ?? "";
delete process.env.NODE_EXTRA_CA_CERTS;

/** The suffix of each tier. `npm test` runs the first, `.ci/run` the first two, and `.ci/run release` the last. */
const TIERS = { quick: "", gate: ".gate", release: ".release" };

/** These simulations cannot share a process. `simulate` can leave an async hook behind, and the others mock modules. */
const OWN_PROCESS = [
  "{docs,lab/simulator/application}/*",
  "lab/simulator/model/check",
  "lab/simulator/search/recorded-runs",
  "lib/operations/diagnostics/recorder/flight-recorder",
];

/** `.ci/run release` sets this variable, so that it need not repeat the files that have passed. */
const passed = process.env.GRAFT_PASSED === undefined ? [] : passedFiles(process.env.GRAFT_PASSED);

/** The mutant runner sets this variable. Its runs share dist/, so they must not build. */
const mutantEdits = process.env.GRAFT_MUTANT_EDITS;
const unlessMutant = (setup: string): string[] => (mutantEdits === undefined ? [setup] : []);
const globalSetup = unlessMutant("test/support/build-first.ts");

/** Loading and compiling the sources takes longer than most files' tests do, so these files share their modules. */
const sharedProcess = { isolate: false, setupFiles: ["test/support/restore-globals.ts"] };

// Many simulations make a client warn. A test that expects a warning listens for it, so none need be printed.
const simulation = { globalSetup, testTimeout: 1_200_000, execArgv: ["--disable-warning=GraftWarning"] };

const RECORD_WARNINGS = join(import.meta.dirname, "test/support/record-warnings.cjs");

const live = {
  // Many tests choose a fault or a TTL of one minute, so that it cannot end by itself before this limit does.
  testTimeout: 60_000,
  env: {
    // On newer versions of Node the commands keep a compile cache. It must not land in the temporary folders that
    // tests expect to be empty.
    NODE_COMPILE_CACHE: join(tmpdir(), "node-compile-cache"),
    NODE_OPTIONS: `${process.env.NODE_OPTIONS ?? ""} --require ${JSON.stringify(RECORD_WARNINGS)}`,
  },
  setupFiles: ["test/support/fail-on-warnings.ts"],
  globalSetup,
};

type Project = TestProjectInlineConfiguration["test"];

/** Returns the projects of a tier. Those of a group share one pool of workers, and the groups run in this order. */
function groupsOf(tier: string, suffix: string, mode: string): Project[][] {
  const files = (names: string): string => `test/${names}${suffix}.test.ts`;
  const ownProcess = OWN_PROCESS.map((name) => files(`${name}.sim`));
  return [
    [
      {
        ...sharedProcess,
        name: `${tier}-unit`,
        globalSetup: unlessMutant("test/support/generate-first.ts"),
        include: [files("**/*")],
        exclude: [files("**/*.{sim,live,alone,gate,release}")],
        testTimeout: mode === "soak" ? 1_200_000 : 120_000,
      },
      {
        ...simulation,
        ...sharedProcess,
        name: `${tier}-simulation`,
        include: [files("**/*.sim")],
        exclude: ownProcess,
      },
      { ...simulation, name: `${tier}-simulation-own-process`, include: ownProcess },
    ],
    [
      {
        ...live,
        name: `${tier}-live`,
        include: [files("**/*.live")],
        // The live tests of `npm test` wait about as long as they compute, and their timeouts allow for a busy host.
        maxWorkers: (tier === "quick" ? 2 : 1) * availableParallelism(),
      },
    ],
  ];
}

/** Each scenario has up to seven threads, and a starved one cannot keep the default timing. */
const ALONE: Project = {
  ...live,
  name: "release-alone",
  include: ["test/**/*.alone.release.test.ts"],
  maxWorkers: 1,
  maxConcurrency: 3,
};

export default defineConfig(({ mode }) => ({
  root: import.meta.dirname,
  plugins: mutantEdits === undefined ? [] : [mutantPlugin(JSON.parse(mutantEdits))],
  test: {
    hookTimeout: 300_000,
    reporters: ["default", new SkippedTests()],
    // The report lists each test that takes longer than this.
    slowTestThreshold: 10_000,
    expect: { poll: POLL },
    maxWorkers: availableParallelism(),
    setupFiles: ["test/support/measure-cpu.ts", "test/support/seed-properties.ts"],
    provide: { isSoak: mode === "soak" },
    // Only `npm run coverage` turns this on. It prints the summary by folder.
    coverage: {
      provider: "v8",
      include: ["src/**/*.ts"],
      exclude: ["**/*.d.ts"],
      reporter: ["html", "json-summary"],
      reportOnFailure: true,
    },
    // Without this cache, each project transforms the sources again.
    experimental: { fsModuleCache: true },
    // The generated code is large plain JavaScript, which Node loads faster by itself.
    server: { deps: { external: [/wire\/generated\/[\w-]+\.js$/] } },
    // Each project loads this file again, with the mode that it is given.
    projects: Object.entries(TIERS)
      .flatMap(([tier, suffix]) => groupsOf(tier, suffix, mode))
      .concat([[ALONE]])
      .flatMap((group, at) =>
        group.map(({ exclude = [], ...test }) => ({
          extends: true,
          mode,
          test: { ...test, exclude: [...exclude, ...passed], sequence: { groupOrder: at + 1 } },
        })),
      ),
  },
}));
