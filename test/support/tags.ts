/**
 * Divides the tests between `npm test` and `npm run test:long`. A test with the tag `long` is left to the second. A file
 * can give that tag to all of its tests in its first comment, and keep some of them in `npm test` with the tag `sample`.
 */
import { readdirSync, readFileSync } from "node:fs";

export const TAGS = [
  { name: "long", description: "Runs in `npm run test:long`." },
  { name: "sample", description: "Runs in `npm test`, although its file is tagged `long`." },
];

const folder = new URL("..", import.meta.url);

/** Returns the test files whose text passes the check, relative to the repository. */
export function filesWhere(check: (text: string) => boolean): string[] {
  return readdirSync(folder, { recursive: true, encoding: "utf8" })
    .map((path) => path.replaceAll("\\", "/"))
    .filter((path) => path.endsWith(".test.ts") && check(readFileSync(new URL(path, folder), "utf8")))
    .map((path) => `test/${path}`);
}

/** Loading a file takes time even if all of its tests are filtered out, so `npm test` does not load these. */
export const FILES_WITH_ONLY_LONG_TESTS = filesWhere(
  (text) => /@module-tag long/.test(text) && !/tags: \["sample"\]/.test(text),
);

/** For the same reason, the long run loads only these. */
export const FILES_WITH_LONG_TESTS = filesWhere((text) => /@module-tag long|tags: \["long"\]/.test(text));
