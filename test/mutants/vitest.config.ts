/** Runs a unit test against the mutant whose edits are in GRAFT_MUTANT_EDITS. Nothing is built, and no file is changed. */
import { relative } from "node:path";
import { fileURLToPath } from "node:url";
import { defineConfig } from "vitest/config";
import type { VitestPluginContext } from "vitest/node";
import { TAGS } from "../support/tags.ts";

interface Edit {
  readonly file: string;
  readonly find: string;
  readonly replace: string;
}

const root = fileURLToPath(new URL("../..", import.meta.url));
const edits: readonly Edit[] = JSON.parse(process.env.GRAFT_MUTANT_EDITS ?? "[]");

const editsOf = (path: string): Edit[] =>
  edits.filter(({ file }) => file === relative(root, path).replaceAll("\\", "/"));

/** All runs share a cache of transformed modules, which an edited module must neither use nor enter. */
function configureVitest({ experimental_defineCacheKeyGenerator: defineKey }: VitestPluginContext): void {
  defineKey(({ id }) => (editsOf(id).length > 0 ? false : undefined));
}

function transform(source: string, path: string): string | null {
  const ownEdits = editsOf(path);
  if (ownEdits.length === 0) return null;
  const applyEdit = (text: string, { find, replace }: Edit): string => text.replace(find, () => replace);
  return ownEdits.reduce(applyEdit, source.replaceAll("\r\n", "\n"));
}

export default defineConfig({
  root,
  plugins: [{ name: "mutant", enforce: "pre", transform, configureVitest }],
  test: {
    include: ["test/**/*.test.ts"],
    cache: false,
    experimental: { fsModuleCache: true },
    server: { deps: { external: [/wire\/generated\/[\w-]+\.js$/] } },
    testTimeout: 30_000,
    hookTimeout: 30_000,
    pool: "forks",
    tags: TAGS,
    env: { GRAFT_FULL: "1" },
  },
});
