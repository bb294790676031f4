/**
 * The suffix of a test file chooses its project. `--mode quick` is the selection of `npm test`, and `--mode soak` runs
 * the tests at their full size.
 */
import { availableParallelism, tmpdir } from "node:os";
import { join } from "node:path";
import { defineConfig } from "vitest/config";
import { mutantPlugin } from "./test/mutants/plugin.ts";
import { POLL } from "./test/support/poll.ts";

// Node reads these certificates at every start, which takes 0.1 s, and the tests start thousands of
// processes that use none.
process.env.GRAFT_NPM_CA_CERTS ??= process.env.NODE_EXTRA_CA_CERTS ?? "";
delete process.env.NODE_EXTRA_CA_CERTS;

// On newer versions of Node the commands keep a compile cache. It must not land in the temporary folders that
// tests expect to be empty.
const env = { NODE_COMPILE_CACHE: join(tmpdir(), "node-compile-cache") };

const SIMULATION = "test/**/*.sim.test.ts";
const LIVE = "test/**/*.live.test.ts";

const QUICK_SIMULATION = "test/lab/simulator/search/seeds.sim.test.ts";
const QUICK_LIVE = "test/{docs/walkthrough,e2e/coordination-examples,e2e/failover,e2e/nats-server}.live.test.ts";

/** These live tests keep every core busy, or measure what a busy neighbour would change. */
const ALONE = "test/long/{backup-cost,broker-load,live-scenarios,namespace-flood,namespaces,steady,why}.live.test.ts";

/** The mutant runner sets this variable. Its runs share dist/, so they must not build. */
const mutantEdits = process.env.GRAFT_MUTANT_EDITS;
const globalSetup = mutantEdits === undefined ? ["test/support/build-first.ts"] : [];

const live = {
  // Many tests choose a fault or a TTL of one minute, so that it cannot end by itself before this limit does.
  testTimeout: 60_000,
  env,
  globalSetup,
};

export default defineConfig(({ mode }) => ({
  root: import.meta.dirname,
  plugins: mutantEdits === undefined ? [] : [mutantPlugin(JSON.parse(mutantEdits))],
  test: {
    hookTimeout: 300_000,
    expect: { poll: POLL },
    maxWorkers: availableParallelism(),
    setupFiles: ["test/support/seed-properties.ts"],
    provide: { isSoak: mode === "soak" },
    // Without this cache, each project transforms the sources again.
    experimental: { fsModuleCache: true },
    // The generated code is large plain JavaScript, which Node loads faster by itself.
    server: { deps: { external: [/wire\/generated\/[\w-]+\.js$/] } },
    // Each project loads this file again, with the mode that it is given.
    projects: [
      {
        extends: true,
        mode,
        test: {
          name: "unit",
          include: ["test/**/*.test.ts"],
          exclude: [SIMULATION, LIVE],
          // Loading the sources takes longer than most of these tests do, so the files share their modules.
          isolate: false,
          setupFiles: ["test/support/restore-globals.ts"],
          testTimeout: mode === "soak" ? 1_200_000 : 120_000,
          sequence: { groupOrder: 1 },
        },
      },
      {
        extends: true,
        mode,
        test: {
          // A simulation forbids real timers and randomness in its process, so each file has its own.
          name: "simulation",
          include: [mode === "quick" ? QUICK_SIMULATION : SIMULATION],
          globalSetup,
          testTimeout: 1_200_000,
          sequence: { groupOrder: 2 },
        },
      },
      {
        extends: true,
        mode,
        test: {
          ...live,
          name: "live",
          include: [mode === "quick" ? QUICK_LIVE : LIVE],
          exclude: [ALONE],
          sequence: { groupOrder: 3 },
        },
      },
      {
        extends: true,
        mode,
        test: {
          ...live,
          name: "live-alone",
          include: mode === "quick" ? [] : [ALONE],
          maxWorkers: 1,
          // Each scenario has up to seven threads, and a starved one cannot start a node within its time limit.
          maxConcurrency: 3,
          sequence: { groupOrder: 4 },
        },
      },
    ],
  },
}));
