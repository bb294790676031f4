/**
 * Reads the project's source files for the style tests. The files are found by searching the folders, because a fixed
 * list could be out of date.
 */
import { readdirSync, readFileSync } from "node:fs";
import { join, posix } from "node:path";
import { fileURLToPath } from "node:url";

export interface Source {
  /** The path from the repository's root, with forward slashes. */
  readonly path: string;
  readonly text: string;
}

export interface Import {
  /** The specifier as it is written in the import statement. */
  readonly specifier: string;
  /** The imported file's path from the repository's root, or null for a package. */
  readonly target: string | null;
  readonly typesOnly: boolean;
}

const ROOT = fileURLToPath(new URL("../..", import.meta.url));

const filesUnder = (folders: readonly string[], pattern: RegExp): Source[] =>
  folders
    .flatMap((folder) =>
      readdirSync(join(ROOT, folder), { recursive: true, encoding: "utf8" }).map((name) => `${folder}/${name}`),
    )
    .map((path) => path.replaceAll("\\", "/"))
    .filter((path) => pattern.test(path) && !path.includes("/node_modules/"))
    .sort()
    .map((path) => ({ path, text: readFileSync(join(ROOT, path), "utf8") }));

export const isGenerated = ({ path }: Source): boolean => path.startsWith("src/lib/wire/generated/");

/** All .ts and .js files under `folders`, sorted. */
export const sourcesUnder = (...folders: readonly string[]): Source[] => filesUnder(folders, /\.(ts|js)$/);

/** All TypeScript and JavaScript of the project, except the generated code. */
export const writtenCode = (): Source[] =>
  filesUnder(["src", "workers", "bench", "scripts", "examples", "test"], /\.[cm]?[jt]s$/).filter(
    (source) => !isGenerated(source),
  );

const TOKENS = /\/\*[\s\S]*?\*\/|\/\/[^\n]*|"(?:\\.|[^"\\\n])*"|'(?:\\.|[^'\\\n])*'|`(?:\\.|[^`\\])*`/g;

/** Removes the comments, and keeps the line numbers unchanged. */
export const withoutComments = (text: string): string =>
  text.replace(TOKENS, (token) => (token.startsWith("/") ? token.replace(/[^\n]/g, " ") : token));

/** Removes the comments and the contents of strings. */
export const bareCode = (text: string): string =>
  text.replace(TOKENS, (token) =>
    /^["']/.test(token) ? '""' : token.startsWith("/") ? token.replace(/[^\n]/g, " ") : token,
  );

const STATEMENT = /\b(?:import|export)\s+(type\s+)?((?:[\w$*\s,]|\{[^}]*\})*?)\bfrom\s*["']([^"']+)["']/g;
const BARE = /^[ \t]*import\s*["']([^"']+)["']/gm;
const DYNAMIC = /\bimport\s*\(\s*["']([^"']+)["']/g;

const onlyTypes = (keyword: string | undefined, clause: string): boolean => {
  if (keyword !== undefined) return true;
  const [, names] = /^\s*\{([^}]*)\}\s*$/.exec(clause) ?? [];
  return (names ?? "value").split(",").every((name) => /^\s*(type\s|$)/.test(name));
};

const targetOf = (from: string, specifier: string): string | null =>
  specifier.startsWith(".") ? posix.join(posix.dirname(from), specifier) : null;

export function importsOf({ path, text }: Source): Import[] {
  const code = withoutComments(text);
  const found: Import[] = [];
  const add = (specifier: string | undefined, typesOnly: boolean): void => {
    if (specifier !== undefined) found.push({ specifier, target: targetOf(path, specifier), typesOnly });
  };
  for (const [, keyword, clause = "", specifier] of code.matchAll(STATEMENT))
    add(specifier, onlyTypes(keyword, clause));
  for (const [, specifier] of code.matchAll(BARE)) add(specifier, false);
  for (const [, specifier] of code.matchAll(DYNAMIC)) add(specifier, false);
  return found;
}
