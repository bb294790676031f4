import { availableParallelism } from "node:os";
import { fileURLToPath } from "node:url";
import { defineConfig } from "vitest/config";

/** Of all tests, wherever they run. */
export const settings = {
  testTimeout: 30_000,
  hookTimeout: 30_000,
  pool: "forks",
  // Vitest leaves one core to itself, which needs little. More of them make nothing faster: all that wait do so beside others.
  maxWorkers: Math.max(2, availableParallelism() - 1),
} as const;

/** What starts no process and no thread. Its files share a process each worker, since to load all anew costs more than most of them do. */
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
  "lab/scenario",
  "i18n",
  "style",
].map((folder) => `test/${folder}/**/*.test.ts`);

/** Keeps two cores busy by itself, so it runs after the others: beside it, live clusters would wait for a core, and so would it. */
const SEEDS = "test/lab/simulator/seeds.test.ts";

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
          exclude: ["test/long/**", "test/interop/**", ...UNITS, SEEDS],
          globalSetup: ["test/support/build-first.ts"],
        },
      },
      {
        extends: true,
        test: {
          name: "seeds",
          include: [SEEDS],
          globalSetup: ["test/support/build-first.ts"],
          sequence: { groupOrder: 1 },
        },
      },
    ],
  },
});
