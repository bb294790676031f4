/**
 * One file runs unchanged in all places: the stories of common statements are played on worker threads, with the embedded
 * broker and with a real nats-server, and at least 25 of them pass in both; that they pass in the simulator is tested there.
 */
import { execFile } from "node:child_process";
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { basename, dirname } from "node:path";
import { fileURLToPath } from "node:url";
import { afterAll, expect, test } from "vitest";
import { parseScenario } from "../../src/lab/scenario/language/parse.ts";

const docs = fileURLToPath(new URL("../../docs/scenarios.md", import.meta.url));
const folder = fileURLToPath(new URL("../scenarios", import.meta.url));
const command = fileURLToPath(new URL("../../dist/cluster.js", import.meta.url));
const PLACES = ["embedded", "nats-server"] as const;
const PASSING_MIN = 25;
/** Minutes are nothing to the simulator. */
const TOO_LONG = ["20-leader-flap.scenario"];
const AT_ONCE = 4;

interface Played {
  readonly file: string;
  readonly place: string;
  readonly code: number;
  readonly seconds: number;
  readonly told: string;
}

/** The first story of the documentation, in a file of its own. */
const ofTheDocs = `${mkdtempSync(`${tmpdir()}/graft-story-`)}/of-the-docs.scenario`;
writeFileSync(ofTheDocs, /^```\n([\s\S]*?)^```$/m.exec(readFileSync(docs, "utf8"))?.[1] ?? "");
afterAll(() => rmSync(dirname(ofTheDocs), { recursive: true }));

const common = readdirSync(folder)
  .filter((name) => name.endsWith(".scenario") && !TOO_LONG.includes(name))
  .map((name) => `${folder}/${name}`)
  .filter((path) => parseScenario(readFileSync(path, "utf8")).simulatorOnly === null);

function played(path: string, place: string): Promise<Played> {
  const file = basename(path);
  const beganMs = performance.now();
  const args = [command, "--scenario", path, "--broker", place, "--lang", "en"];
  return new Promise((resolve) => {
    execFile(process.execPath, args, { timeout: 120_000 }, (error, stdout, stderr) => {
      const code = error === null ? 0 : Number(error.code ?? -1);
      resolve({ file, place, code, seconds: (performance.now() - beganMs) / 1_000, told: stdout + stderr });
    });
  });
}

async function playAll(place: string): Promise<Played[]> {
  const waiting = [ofTheDocs, ...common];
  const results: Played[] = [];
  const work = async (): Promise<void> => {
    for (let file = waiting.shift(); file !== undefined; file = waiting.shift())
      results.push(await played(file, place));
  };
  await Promise.all(Array.from({ length: AT_ONCE }, work));
  return results.sort((a, b) => (a.file < b.file ? -1 : 1));
}

test.each(PLACES)(
  "the stories of common statements pass on worker threads, with %s",
  {
    timeout: 1_200_000,
  },
  async (place) => {
    const results = await playAll(place);
    for (const { file, code, seconds } of results)
      process.stdout.write(`${code === 0 ? "passed" : "FAILED"} ${seconds.toFixed(1).padStart(5)} s  ${file}\n`);
    expect(results.filter(({ code }) => code !== 0).map(({ file, told }) => `${file}\n${told}`)).toEqual([]);
    expect(results.length).toBeGreaterThanOrEqual(PASSING_MIN);
  },
);
