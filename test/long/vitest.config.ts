import { fileURLToPath } from "node:url";
import { defineConfig } from "vitest/config";
import { settings, WHOLE_PROCESS } from "../../vitest.config.ts";
import { FILES_WITH_LONG_TESTS, filesWhere } from "../support/tags.ts";

/** These tests measure, or keep all cores busy, so they run one at a time. */
const ALONE = ["broker-load", "live-scenarios", "steady"];

/** These tests mostly wait, and busy neighbours would disturb them. */
const QUIET = ["namespaces", "backup-cost", "server-cluster", "why"];

/** These tests only compute. Nothing disturbs them, and the gate runs them at a low priority beside the others. */
const COMPUTED = ["broker-fuzz"];

/** So do the tagged tests of these files. */
const SIMULATIONS = /^test\/(lab\/simulator|lib\/client|lib\/raft\/core)\/[^/]+$/;
const OTHER_COMPUTATIONS = [
  /^test\/lab\/(checkers\/|broker\/(parser|subscriptions))/,
  /^test\/lib\/(raft\/|store\/|wire\/|storage\/(log-)?crash)/,
  /^test\/lib\/node\/(restore\/interruption|bootstrap\/formation|server\/namespace-isolation)/,
];
const computes = (file: string): boolean => [SIMULATIONS, ...OTHER_COMPUTATIONS].some((pattern) => pattern.test(file));

/** At that priority a test can take ten times as long. */
const PATIENT = { testTimeout: 1_200_000, hookTimeout: 1_200_000 };

/** Where Node can load TypeScript by itself, a simulation runs a sixth faster without Vitest's module wrappers. */
const NATIVE_SOURCES = process.features.typescript
  ? { server: { deps: { external: [...settings.server.deps.external, /\/src\/(cli|i18n|lab|lib)\/.*\.ts$/] } } }
  : {};

const files = (names: readonly string[]): string[] => names.map((name) => `test/long/${name}.test.ts`);
const tagged = (include: string[]) => ({ include, tagsFilter: ["long && !sample"] });

/** A simulation forbids real timers and randomness in its process, so only another simulation may have run there before. */
const SIMULATING = filesWhere((text) => /simulat/i.test(text));

/** As in `npm test`, the files that can do so share their worker's modules, which take a second to load. */
const sharing = (name: string, include: string[], canShare: (file: string) => boolean, ofShared = {}) => {
  const shared = include.filter((file) => canShare(file) && !WHOLE_PROCESS.includes(file));
  return [
    { name, ...ofShared, ...tagged(shared), isolate: false },
    { name: `${name}-isolated`, ...tagged(include.filter((file) => !shared.includes(file))) },
  ];
};

const LIVE = FILES_WITH_LONG_TESTS.filter((file) => !computes(file));
const COMPUTING = FILES_WITH_LONG_TESTS.filter(computes);

/** Each group starts when the one before it has ended. The projects of a group share its workers. */
const groups = [
  {
    // A third worker would overload two cores, and cause elections that no test has asked for.
    maxWorkers: 2,
    projects: [
      { name: "beside", include: files(["*"]), exclude: files([...ALONE, ...QUIET, ...COMPUTED]) },
      ...sharing("tagged", LIVE, (file) => !SIMULATING.includes(file)),
    ],
  },
  { maxWorkers: 3, projects: [{ name: "quiet", include: files(QUIET) }] },
  { maxWorkers: 1, projects: [{ name: "alone", include: files(ALONE) }] },
  {
    maxWorkers: 2,
    projects: [
      { name: "computed", ...PATIENT, include: files(COMPUTED) },
      ...sharing("computed-tagged", COMPUTING, (file) => SIMULATIONS.test(file), NATIVE_SOURCES).map((project) => ({
        ...project,
        ...PATIENT,
      })),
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
