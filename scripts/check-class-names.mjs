// Part of check-package.mjs: Node and pino print an object under the name of its class, so the build must
// rename no public class. esbuild turns Name into _Name if the body of the class names it, and into Name2 if
// the bundle has another Name.
import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { ROOT } from "./project.mjs";

const textOf = (folder, pattern) =>
  readdirSync(join(ROOT, folder))
    .filter((name) => pattern.test(name))
    .map((name) => readFileSync(join(ROOT, folder, name), "utf8"))
    .join("\n");

/** Matches `class Name` and `Name=class`. A class with both names prints the one behind `class`. */
const CLASS = /\bclass\s+(?!extends\b)([\w$]+)|([\w$]+)\s*=\s*class\s*(?=\{|extends\b)/g;

export function checkClassNames() {
  const publicNames = new Set(textOf("scripts/api", /\.api\.md$/).match(/(?<=^export class )\w+/gm));
  assert(publicNames.has("GraftError"), "The API report lists no classes.");
  for (const files of [/\.js$/, /\.cjs$/]) {
    const built = [...textOf("dist", files).matchAll(CLASS)].map(([, own, assigned]) => own ?? assigned);
    const renamed = [...publicNames].filter((name) => !built.includes(name));
    assert.deepEqual(renamed, [], `The build has renamed these classes in the files that match ${files}.`);
  }
}
