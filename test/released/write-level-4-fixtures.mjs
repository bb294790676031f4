/**
 * Writes the fixtures of feature level 4: the folders and the backup of `machine-fixtures.mjs`, which hold outcomes.
 *
 *     node test/released/write-level-4-fixtures.mjs DIST test/released/fixtures/level-4
 *
 * The first code with that level has run it once. Never write these fixtures again with later code.
 */
import { mkdirSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { pathToFileURL } from "node:url";
import { writeMachineFixtures } from "./machine-fixtures.mjs";

const [dist, target] = process.argv.slice(2);
const release = await import(pathToFileURL(resolve(dist, "index.js")));
const data = mkdtempSync(join(tmpdir(), "graft-fixtures-"));
mkdirSync(target, { recursive: true });
await writeMachineFixtures({ release, data, target });
rmSync(data, { recursive: true, force: true });
process.exit(0);
