/** Applies the edits of a mutant while Vitest loads the sources. No file is changed. */
import { readFileSync } from "node:fs";
import { relative } from "node:path";
import { fileURLToPath } from "node:url";
import type { Plugin } from "vitest/config";

interface Edit {
  readonly file: string;
  readonly find: string;
  readonly replace: string;
}

const ROOT = fileURLToPath(new URL("../..", import.meta.url));

/** The suffix of a file that is imported as text. */
const AS_TEXT = "?raw";

const pathOf = (id: string): string => id.replace(AS_TEXT, "");

const applyEdit = (text: string, { find, replace }: Edit): string => text.replace(find, () => replace);

export function mutantPlugin(edits: readonly Edit[]): Plugin {
  const editsOf = (id: string): Edit[] =>
    edits.filter(({ file }) => file === relative(ROOT, pathOf(id)).replaceAll("\\", "/"));
  const mutate = (id: string, source: string): string => editsOf(id).reduce(applyEdit, source.replaceAll("\r\n", "\n"));
  return {
    name: "mutant",
    enforce: "pre",
    // All runs share a cache of transformed modules, which an edited module must neither use nor enter.
    configureVitest({ experimental_defineCacheKeyGenerator: defineKey }) {
      defineKey(({ id }) => (editsOf(id).length > 0 ? false : undefined));
    },
    transform(source, id) {
      if (editsOf(id).length === 0) return null;
      if (!id.endsWith(AS_TEXT)) return mutate(id, source);
      return `export default ${JSON.stringify(mutate(id, readFileSync(pathOf(id), "utf8")))};`;
    },
  };
}
