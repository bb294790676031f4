import { fileURLToPath } from "node:url";
import { defineConfig } from "vitest/config";
import { settings } from "../vitest.config.ts";

/** What is disturbed by others, since it measures, or keeps all cores busy. */
const ALONE = ["broker-load", "live-scenarios", "steady"];

/** What is disturbed by those who are busy, and does little but wait itself. */
const QUIET = ["server-cluster", "why"];

/** What only computes, in virtual time or none: nothing disturbs it, and at a low priority it disturbs nobody. */
const COMPUTED = ["broker-fuzz", "scenarios"];

const files = (names: readonly string[]): string[] => names.map((name) => `test/long/${name}.test.ts`);

/** The tests that take long: some one at a time, then the others two at a time, and the quiet ones for themselves. */
export default defineConfig({
  root: fileURLToPath(new URL("../..", import.meta.url)),
  test: {
    ...settings,
    globalSetup: ["test/support/build-first.ts"],
    projects: [
      {
        extends: true,
        test: { name: "alone", include: files(ALONE), maxWorkers: 1, sequence: { groupOrder: 0 } },
      },
      {
        extends: true,
        test: {
          name: "beside",
          include: files(["*"]),
          exclude: files([...ALONE, ...QUIET, ...COMPUTED]),
          maxWorkers: 2,
          sequence: { groupOrder: 1 },
        },
      },
      {
        extends: true,
        test: { name: "quiet", include: files(QUIET), maxWorkers: 2, sequence: { groupOrder: 2 } },
      },
      {
        extends: true,
        test: { name: "computed", include: files(COMPUTED), maxWorkers: 2, sequence: { groupOrder: 3 } },
      },
    ],
  },
});
