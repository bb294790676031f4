import { fileURLToPath } from "node:url";
import { defineConfig } from "vitest/config";
import { settings } from "../../vitest.config.ts";
import { FILES_WITH_LONG_TESTS } from "../support/tags.ts";

/** These tests measure, or keep all cores busy, so they run one at a time. */
const ALONE = ["broker-load", "live-scenarios", "steady"];

/** These tests mostly wait, and busy neighbours would disturb them. */
const QUIET = ["namespaces", "backup-cost", "server-cluster", "why"];

/** These tests only compute. Nothing disturbs them, and the gate runs them at a low priority beside the others. */
const COMPUTED = ["broker-fuzz", "scenarios", "seeds"];

const files = (names: readonly string[]): string[] => names.map((name) => `test/long/${name}.test.ts`);

/** Each project starts when the one before it has ended. */
const projects = [
  { name: "tagged", include: FILES_WITH_LONG_TESTS, tagsFilter: ["long && !sample"], maxWorkers: 2 },
  { name: "alone", include: files(ALONE), maxWorkers: 1 },
  { name: "beside", include: files(["*"]), exclude: files([...ALONE, ...QUIET, ...COMPUTED]), maxWorkers: 2 },
  { name: "quiet", include: files(QUIET), maxWorkers: 2 },
  { name: "computed", include: files(COMPUTED), maxWorkers: 2 },
];

export default defineConfig({
  root: fileURLToPath(new URL("../..", import.meta.url)),
  test: {
    ...settings,
    globalSetup: ["test/support/build-first.ts"],
    projects: projects.map((project, groupOrder) => ({
      test: { ...settings, ...project, sequence: { groupOrder } },
    })),
  },
});
