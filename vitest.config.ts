/**
 * The suffix of a test file chooses its project. `--mode quick` is the selection of `npm test`, and `--mode soak` runs the tests at
 * their full size.
 */
import { availableParallelism } from "node:os";
import { defineConfig } from "vitest/config";
import { mutantPlugin } from "./test/mutants/plugin.ts";
import { POLL } from "./test/support/poll.ts";

// Node reads these certificates at every start, which takes 0.1 s, and the tests start thousands of processes that use none.
process.env.GRAFT_NPM_CA_CERTS ??= process.env.NODE_EXTRA_CA_CERTS ?? "";
delete process.env.NODE_EXTRA_CA_CERTS;

const SIMULATION = "test/**/*.sim.test.ts";
const LIVE = "test/**/*.live.test.ts";

const QUICK_SIMULATION = "test/lab/simulator/seeds.sim.test.ts";
const QUICK_LIVE = "test/e2e/{example,failover}.live.test.ts";

/** The mutant runner sets this variable. Its runs share dist/, so they must not build. */
const mutantEdits = process.env.GRAFT_MUTANT_EDITS;

export default defineConfig(({ mode }) => ({
  root: import.meta.dirname,
  plugins: mutantEdits === undefined ? [] : [mutantPlugin(JSON.parse(mutantEdits))],
  test: {
    // These limits only end a test that hangs. A busy machine must not reach them.
    testTimeout: mode === "soak" ? 1_200_000 : 180_000,
    hookTimeout: 300_000,
    expect: { poll: POLL },
    maxWorkers: availableParallelism(),
    setupFiles: ["test/support/seed-properties.ts"],
    provide: { isSoak: mode === "soak" },
    // Without this cache, each project transforms the sources again.
    experimental: { fsModuleCache: true },
    // The generated code is large plain JavaScript, which Node loads faster by itself.
    server: { deps: { external: [/wire\/generated\/[\w-]+\.js$/] } },
    projects: [
      {
        extends: true,
        test: {
          name: "unit",
          include: ["test/**/*.test.ts"],
          exclude: [SIMULATION, LIVE],
          // Loading the sources takes longer than most of these tests do, so the files share their modules.
          isolate: false,
          sequence: { groupOrder: 1 },
        },
      },
      {
        extends: true,
        test: {
          // A simulation forbids real timers and randomness in its process, so each file has its own.
          name: "simulation",
          include: [mode === "quick" ? QUICK_SIMULATION : SIMULATION],
          sequence: { groupOrder: 2 },
        },
      },
      {
        extends: true,
        test: {
          name: "live",
          include: [mode === "quick" ? QUICK_LIVE : LIVE],
          globalSetup: mutantEdits === undefined ? ["test/support/build-first.ts"] : [],
          sequence: { groupOrder: 3 },
        },
      },
    ],
  },
}));
