/** Applies the edits of a mutant while Vitest loads the sources. No file is changed. */
import { relative } from "node:path";
import { fileURLToPath } from "node:url";
import type { Plugin } from "vitest/config";

interface Edit {
  readonly file: string;
  readonly find: string;
  readonly replace: string;
}

const ROOT = fileURLToPath(new URL("../..", import.meta.url));

const applyEdit = (text: string, { find, replace }: Edit): string => text.replace(find, () => replace);

export function mutantPlugin(edits: readonly Edit[]): Plugin {
  const editsOf = (path: string): Edit[] =>
    edits.filter(({ file }) => file === relative(ROOT, path).replaceAll("\\", "/"));
  return {
    name: "mutant",
    enforce: "pre",
    // All runs share a cache of transformed modules, which an edited module must neither use nor enter.
    configureVitest({ experimental_defineCacheKeyGenerator: defineKey }) {
      defineKey(({ id }) => (editsOf(id).length > 0 ? false : undefined));
    },
    transform(source, path) {
      const ownEdits = editsOf(path);
      return ownEdits.length === 0 ? null : ownEdits.reduce(applyEdit, source.replaceAll("\r\n", "\n"));
    },
  };
}
