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

/** So do the tagged tests of these files. */
const COMPUTES = /^test\/(lab\/simulator\/|lib\/(raft\/|wire\/|storage\/(log-)?crash|node\/restore\/interruption))/;

/** At that priority a test can take ten times as long. */
const PATIENT = { testTimeout: 1_200_000, hookTimeout: 1_200_000 };

const files = (names: readonly string[]): string[] => names.map((name) => `test/long/${name}.test.ts`);
const tagged = (include: string[]) => ({ include, tagsFilter: ["long && !sample"] });

/** Each group starts when the one before it has ended. The projects of a group share its workers. */
const groups = [
  {
    // A third worker would overload two cores, and cause elections that no test has asked for.
    maxWorkers: 2,
    projects: [
      { name: "beside", include: files(["*"]), exclude: files([...ALONE, ...QUIET, ...COMPUTED]) },
      { name: "tagged", ...tagged(FILES_WITH_LONG_TESTS.filter((file) => !COMPUTES.test(file))) },
    ],
  },
  { maxWorkers: 3, projects: [{ name: "quiet", include: files(QUIET) }] },
  { maxWorkers: 1, projects: [{ name: "alone", include: files(ALONE) }] },
  {
    maxWorkers: 2,
    projects: [
      { name: "computed", ...PATIENT, include: files(COMPUTED) },
      { name: "computed-tagged", ...PATIENT, ...tagged(FILES_WITH_LONG_TESTS.filter((file) => COMPUTES.test(file))) },
    ],
  },
];

export default defineConfig({
  root: fileURLToPath(new URL("../..", import.meta.url)),
  test: {
    ...settings,
    globalSetup: ["test/support/build-first.ts"],
    projects: groups.flatMap(({ maxWorkers, projects }, groupOrder) =>
      projects.map((project) => ({ test: { ...settings, ...project, maxWorkers, sequence: { groupOrder } } })),
    ),
  },
});
