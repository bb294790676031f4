import { availableParallelism } from "node:os";
import { fileURLToPath } from "node:url";
import { defineConfig } from "vitest/config";
import { FILES_WITH_ONLY_LONG_TESTS, filesWhere, TAGS } from "./test/support/tags.ts";

// Node reads these certificates at every start, which takes 0.1 s, and the tests start thousands of processes that use none.
process.env.GRAFT_NPM_CA_CERTS ??= process.env.NODE_EXTRA_CA_CERTS ?? "";
delete process.env.NODE_EXTRA_CA_CERTS;

/** The settings that all test runs share. */
export const settings = {
  // The limits are generous, so that a busy machine does not fail a test.
  testTimeout: 60_000,
  hookTimeout: 60_000,
  pool: "forks",
  // Live clusters mostly wait for their timers, so two cores can serve three workers.
  maxWorkers: Math.max(3, availableParallelism() - 1),
  tags: TAGS,
  // Without this cache, each project transforms the sources again.
  experimental: { fsModuleCache: true },
  // The generated code is large plain JavaScript, which Node loads faster by itself.
  server: { deps: { external: [/wire\/generated\/[\w-]+\.js$/] as RegExp[] } },
} as const;

/** The settings of the tests that only compute. They run after the others. */
const COMPUTING = {
  ...settings,
  sequence: { groupOrder: 1 },
  // Each worker loads and optimizes the sources again, so more workers than cores would only add work.
  maxWorkers: availableParallelism(),
  // These short tests spend a quarter of their CPU in V8's optimizer. Without inlining they need a tenth less.
  execArgv: ["--no-turbo-inlining"],
  isolate: false,
};

/** These tests start no cluster. They share their worker's modules, because loading takes longer than the tests do. */
const UNITS = [
  "cli",
  "i18n",
  "lab/{checkers,console,memory,scenario}",
  "lib/{client/session,node/bootstrap,raft,storage,store,wire}",
  "style",
].map((folder) => `test/${folder}/**/*.test.ts`);

/** These tests use sockets and threads, but no cluster. They share their modules with each other only. */
const SOCKETS = ["lab/{broker,chaos}", "lib/node/{server,transport}", "mutants", "released"].map(
  (folder) => `test/${folder}/**/*.test.ts`,
);

/** A simulation forbids real timers and randomness in its process, so nothing that other tests leave behind may run there. */
const SIMULATOR = [
  "test/{lab/simulator,lib/client,cli/commands/simulate}/*.test.ts",
  "test/lab/scenario/named-clients.test.ts",
];

/** These tests replace modules, so they cannot share them. */
const MOCKING = ["model-check", "recorded-runs"].map((name) => `test/lab/simulator/${name}.test.ts`);

/** `npm test` filters by tags, and leaves test/style to `npm run check`. `npx vitest FILE` and editors can run every file. */
const FILTERED = process.argv.includes("--tags-filter") ? [...FILES_WITH_ONLY_LONG_TESTS, "test/style/**"] : [];

const OTHERS = [...FILTERED, "test/long/**", "test/interop/**", ...UNITS, ...SOCKETS, ...SIMULATOR];

/** The remaining tests share their modules too, except those that change or inspect their whole process. A spy must be restored. */
export const WHOLE_PROCESS = filesWhere((text) =>
  /vi\.(mock|doMock|useFakeTimers|stub)|process\.(on|once|chdir)\(|getActiveResources|memoryUsage|setFlagsFromString/.test(
    text,
  ),
);

/** All tests outside test/long and test/interop. `npm test` filters them by the tags of support/tags.ts. */
export default defineConfig({
  root: fileURLToPath(new URL(".", import.meta.url)),
  test: {
    ...settings,
    globalSetup: ["test/support/build-first.ts"],
    projects: [
      { test: { ...COMPUTING, name: "units", include: UNITS, exclude: [...SIMULATOR, ...FILTERED] } },
      { test: { ...settings, name: "sockets", include: SOCKETS, exclude: FILTERED, isolate: false } },
      { test: { ...COMPUTING, name: "simulator", include: SIMULATOR, exclude: [...MOCKING, ...FILTERED] } },
      { test: { ...settings, name: "mocking", include: MOCKING, exclude: FILTERED } },
      {
        test: {
          ...settings,
          name: "live",
          include: ["test/**/*.test.ts"],
          exclude: [...OTHERS, ...WHOLE_PROCESS],
          isolate: false,
        },
      },
      { test: { ...settings, name: "isolated", include: WHOLE_PROCESS, exclude: OTHERS } },
    ],
  },
});
