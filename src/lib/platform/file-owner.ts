/** Finds out whom a path belongs to, for messages about permissions. */
import { readFileSync, type Stats, statSync } from "node:fs";
import { dirname } from "node:path";

export interface ExistingPath {
  readonly path: string;
  readonly status: Stats;
}

/**
 * Returns `path` if it can be examined, and otherwise the nearest parent that can. That parent is the one in which the
 * path would be created, or the one that this user may not enter. Returns null if there is none.
 */
export function nearestExisting(path: string): ExistingPath | null {
  try {
    return { path, status: statSync(path) };
  } catch {
    return dirname(path) === path ? null : nearestExisting(dirname(path));
  }
}

/** Returns a text such as `graft (uid 998)`, or only `uid 998` for a user who is not in /etc/passwd. */
export function describeUser(uid: number): string {
  const name = localAccounts().find((fields) => fields[2] === String(uid))?.[0];
  return name === undefined ? `uid ${uid}` : `${name} (uid ${uid})`;
}

/** Node.js can look up only the user of the process. */
function localAccounts(): string[][] {
  try {
    const lines = readFileSync("/etc/passwd", "utf8").split("\n");
    return lines.map((line) => line.split(":"));
  } catch {
    return [];
  }
}
