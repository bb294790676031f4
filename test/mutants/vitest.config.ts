/** Runs a unit test against the mutant whose edits are in GRAFT_MUTANT_EDITS. Nothing is built, and no file is changed. */
import { relative } from "node:path";
import { fileURLToPath } from "node:url";
import { defineConfig } from "vitest/config";
import { TAGS } from "../support/tags.ts";

interface Edit {
  readonly file: string;
  readonly find: string;
  readonly replace: string;
}

const root = fileURLToPath(new URL("../..", import.meta.url));
const edits: readonly Edit[] = JSON.parse(process.env.GRAFT_MUTANT_EDITS ?? "[]");

function transform(source: string, path: string): string | null {
  const ownEdits = edits.filter(({ file }) => file === relative(root, path).replaceAll("\\", "/"));
  if (ownEdits.length === 0) return null;
  const applyEdit = (text: string, { find, replace }: Edit): string => text.replace(find, () => replace);
  return ownEdits.reduce(applyEdit, source.replaceAll("\r\n", "\n"));
}

export default defineConfig({
  root,
  plugins: [{ name: "mutant", enforce: "pre", transform }],
  test: {
    include: ["test/**/*.test.ts"],
    cache: false,
    testTimeout: 30_000,
    hookTimeout: 30_000,
    pool: "forks",
    tags: TAGS,
    env: { GRAFT_FULL: "1" },
  },
});
