/**
 * Each test file belongs to one project, which its suffix and the lists below choose. `--mode soak` runs the tests at
 * their full size.
 *
 * | suffix             | projects      | run by                             |
 * | ------------------ | ------------- | ---------------------------------- |
 * | `.test.ts`         | `quick-unit`  | `npm test`                         |
 * | `.sim.test.ts`     | `simulation*` | the gate, or `npm test` if listed  |
 * | `.live.test.ts`    | `live*`       | the gate, or `npm test` if listed  |
 * | `.release.test.ts` | `release`     | `.ci/run release`                  |
 */
import { availableParallelism, tmpdir } from "node:os";
import { join } from "node:path";
import { defineConfig, type TestProjectInlineConfiguration } from "vitest/config";
import { mutantPlugin } from "./test/mutants/plugin.ts";
import { POLL } from "./test/support/poll.ts";
import { SkippedTests } from "./test/support/skipped-tests.ts";

// Node reads these certificates at every start, which takes 0.1 s, and the tests start thousands of
// processes that use none.
process.env.GRAFT_NPM_CA_CERTS ??= process.env.NODE_EXTRA_CA_CERTS ?? "";
delete process.env.NODE_EXTRA_CA_CERTS;

const SIMULATION = "test/**/*.sim.test.ts";
const LIVE = "test/**/*.live.test.ts";
const RELEASE = "test/**/*.release.test.ts";

/** `npm test` shows the effect of each public call and option, and runs whatever else is cheap. */
const QUICK_SIMULATION = [
  "lib/{client,store}/**/!(stories|many-schedules|last-place)",
  "lib/node/server/namespaces",
  "lab/dashboard/decisions",
  "lab/{scenario,timing,simulator/environment}/*",
  "lab/simulator/{faults/fault-sizes,faults/faults,scenario/scenarios,workloads/workloads}",
].map((name) => `test/${name}.sim.test.ts`);

const QUICK_OWN_PROCESS = [
  "lab/simulator/application/{options,service-faults}",
  "lib/operations/diagnostics/recorder/flight-recorder",
].map((name) => `test/${name}.sim.test.ts`);

const QUICK_LIVE = [
  "cli/commands/machine/machine",
  "docs/readme",
  "e2e/{coordination-examples,failover,nats-server,prompt-commands}",
  "lib/node/{raft-node,start-node,restore/round-trip}",
  "lib/node/{bootstrap/formation-transport,transport/batches,transport/failure-detector,worker/*}",
  "lib/node/server/{client-listener,namespace-subjects,queue-group}",
  "lib/operations/{operator,backup/backup,backup/pipes,diagnostics/typed-machine}",
  "lab/broker/{limits,transcripts,worker}",
  "lab/cluster/{broker-handle,calls,fault-arguments,lab-worker,start-cluster}",
  "lab/dashboard/{cluster,server}",
  "lab/faults/{clients,effects}",
  "lab/{chaos/run-chaos,scenario/live/backend,timing/live}",
].map((name) => `test/${name}.live.test.ts`);

/** These simulations cannot share a process. `simulate` can leave an async hook behind, and the others mock modules. */
const OWN_PROCESS = [
  "test/{docs,lab/simulator/application}/*.sim.test.ts",
  "test/lab/simulator/model/check.sim.test.ts",
  "test/lab/simulator/search/recorded-runs.sim.test.ts",
  "test/lib/operations/diagnostics/recorder/flight-recorder.sim.test.ts",
];

/** These live tests keep every core busy, or measure what a busy neighbour would change. */
const ALONE = "test/long/{backup-cost,broker-load,live-scenarios,namespaces,why}.live.test.ts";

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

/** The projects of a group share one pool of workers. The groups run one after another, in this order. */
const groupsOf = (mode: string): TestProjectInlineConfiguration["test"][][] => [
  [
    {
      ...sharedProcess,
      name: "quick-unit",
      globalSetup: unlessMutant("test/support/generate-first.ts"),
      include: ["test/**/*.test.ts"],
      exclude: [SIMULATION, LIVE, RELEASE],
      testTimeout: mode === "soak" ? 1_200_000 : 120_000,
    },
    { ...simulation, ...sharedProcess, name: "quick-simulation", include: QUICK_SIMULATION },
    { ...simulation, name: "quick-simulation-own-process", include: QUICK_OWN_PROCESS },
    {
      ...simulation,
      ...sharedProcess,
      name: "simulation",
      include: [SIMULATION],
      exclude: [...QUICK_SIMULATION, ...OWN_PROCESS],
    },
    { ...simulation, name: "simulation-own-process", include: OWN_PROCESS, exclude: QUICK_OWN_PROCESS },
  ],
  // These tests wait about as long as they compute, and their timeouts are long enough for a busy host.
  [{ ...live, name: "quick-live", include: QUICK_LIVE, maxWorkers: 2 * availableParallelism() }],
  [{ ...live, name: "live", include: [LIVE], exclude: [...QUICK_LIVE, ALONE] }],
  // The scenarios of the gate mostly wait, so many of them can run at a time.
  [{ ...live, name: "live-alone", include: [ALONE], maxWorkers: 1, maxConcurrency: 7 }],
  // Each scenario has up to seven threads, and a starved one cannot keep the default timing.
  [{ ...live, name: "release", include: [RELEASE], maxWorkers: 1, maxConcurrency: 3 }],
];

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
    projects: groupsOf(mode).flatMap((group, at) =>
      group.map((test) => ({ extends: true, mode, test: { ...test, sequence: { groupOrder: at + 1 } } })),
    ),
  },
}));
