import { availableParallelism } from "node:os";
import { fileURLToPath } from "node:url";
import { defineConfig } from "vitest/config";
import { TAGS } from "./support/tags.ts";

/** The settings that all test runs share. */
export const settings = {
  // The limits are generous, so that a busy machine does not fail a test.
  testTimeout: 60_000,
  hookTimeout: 60_000,
  pool: "forks",
  // Live clusters mostly wait for their timers, so two cores can serve three workers.
  maxWorkers: Math.max(3, availableParallelism() - 1),
  tags: TAGS,
} as const;

/** These tests start no process and no thread. They share their worker's modules, because loading takes longer than they do. */
const UNITS = [
  "cli",
  "lib/bootstrap",
  "lib/client",
  "lib/core",
  "lib/driver",
  "lib/kv",
  "lib/storage",
  "lib/wire",
  "lab/checkers",
  "lab/console",
  "lab/memory",
  "lab/scenario",
  "i18n",
  "style",
].map((folder) => `test/${folder}/**/*.test.ts`);

/** All tests outside test/long and test/interop. `npm test` filters them by the tags of support/tags.ts. */
export default defineConfig({
  root: fileURLToPath(new URL("..", import.meta.url)),
  test: {
    ...settings,
    projects: [
      { extends: true, test: { name: "units", include: UNITS, isolate: false } },
      {
        extends: true,
        test: {
          name: "whole",
          include: ["test/**/*.test.ts"],
          exclude: ["test/long/**", "test/interop/**", ...UNITS],
          globalSetup: ["test/support/build-first.ts"],
        },
      },
    ],
  },
});
