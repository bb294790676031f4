// Remembers, outside git, the seed that last caught each mutant. It only saves time: a verdict is the same without it.
import { existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { ROOT } from "../../scripts/project.mjs";

const FOLDER = join(ROOT, ".ci/cache/mutants");

/** @param {string} key */
export function readLastHit(key) {
  const path = join(FOLDER, key);
  return existsSync(path) ? Number.parseInt(readFileSync(path, "utf8"), 10) : null;
}

/**
 * @param {string} key
 * @param {number} seed
 */
export function writeLastHit(key, seed) {
  mkdirSync(FOLDER, { recursive: true });
  writeFileSync(join(FOLDER, key), `${seed}\n`);
}

/**
 * Returns the `count` seeds from `first` on as ranges of [first seed, count]. If `lastHit` is
 * among them, it comes first.
 * @param {number} first
 * @param {number} count
 * @param {number | null} lastHit
 */
export function searchOrder(first, count, lastHit) {
  if (!(lastHit > first && lastHit < first + count)) return [[first, count]];
  return [
    [lastHit, 1],
    [first, lastHit - first],
    [lastHit + 1, first + count - lastHit - 1],
  ];
}
