// Remembers, outside git, the simulation seed that last caught each mutant, so that it is tried first. This only saves
// time, and changes no result.
import { existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { ROOT } from "../../scripts/project.mjs";

const FOLDER = join(ROOT, ".ci/cache/mutants");

/**
 * Returns the seed that last caught the mutant that `key` identifies, or null if none is stored.
 * @param {string} key
 */
export function readLastHit(key) {
  const path = join(FOLDER, key);
  return existsSync(path) ? Number.parseInt(readFileSync(path, "utf8"), 10) : null;
}

/**
 * Stores `seed` as the one that last caught the mutant that `key` identifies.
 * @param {string} key
 * @param {number} seed
 */
export function writeLastHit(key, seed) {
  mkdirSync(FOLDER, { recursive: true });
  writeFileSync(join(FOLDER, key), `${seed}\n`);
}

/**
 * Returns the `count` seeds from `first` on as ranges of [first seed, count]. If `lastHit`, the seed that last caught
 * the mutant, is among them, it comes first.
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
