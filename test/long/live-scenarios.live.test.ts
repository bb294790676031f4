/**
 * Plays the scenarios that a live cluster supports on worker threads, with the embedded broker and with a real nats-server. The
 * same files are tested in the simulator elsewhere.
 */
import { execFile } from "node:child_process";
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { basename, dirname } from "node:path";
import { fileURLToPath } from "node:url";
import { afterAll, expect, test } from "vitest";
import { parseScenario } from "../../src/lab/scenario/language/parse.ts";
import { repeats } from "../support/repeats.ts";

const docs = fileURLToPath(new URL("../../docs/scenarios.md", import.meta.url));
const folder = fileURLToPath(new URL("../scenarios", import.meta.url));
const command = fileURLToPath(new URL("../../dist/cluster.js", import.meta.url));
const BROKERS = ["embedded", "nats-server"] as const;
const SCENARIOS_MIN = 25;
/** This scenario takes minutes of real time. */
const TOO_LONG = ["20-leader-flap.scenario"];
const AT_ONCE = 4;
/** Each broker plays another sixth of the scenarios, or all of them in the soak. */
const STRIDE = repeats(6, 1);

interface Result {
  readonly path: string;
  readonly code: number;
  readonly output: string;
}

/** The first scenario of the documentation, in a file of its own. */
const fromDocs = `${mkdtempSync(`${tmpdir()}/graft-scenario-`)}/from-docs.scenario`;
writeFileSync(fromDocs, /^```\n([\s\S]*?)^```$/m.exec(readFileSync(docs, "utf8"))?.[1] ?? "");
afterAll(() => rmSync(dirname(fromDocs), { recursive: true }));

const supported = readdirSync(folder)
  .filter((name) => name.endsWith(".scenario") && !TOO_LONG.includes(name))
  .map((name) => `${folder}/${name}`)
  .filter((path) => parseScenario(readFileSync(path, "utf8")).simulatorOnly === null);

function play(path: string, broker: string): Promise<Result> {
  const beganMs = performance.now();
  const args = [command, "--scenario", path, "--broker", broker, "--lang", "en"];
  return new Promise((resolve) => {
    execFile(process.execPath, args, { timeout: 120_000 }, (error, stdout, stderr) => {
      const code = error === null ? 0 : Number(error.code ?? -1);
      const seconds = ((performance.now() - beganMs) / 1_000).toFixed(1).padStart(5);
      process.stdout.write(`${code === 0 ? "passed" : "FAILED"} ${seconds} s  ${basename(path)}\n`);
      resolve({ path, code, output: stderr + stdout });
    });
  });
}

async function playAll(broker: (typeof BROKERS)[number]): Promise<Result[]> {
  const waiting = [fromDocs, ...supported.filter((_, at) => (at + BROKERS.indexOf(broker)) % STRIDE === 0)];
  const results: Result[] = [];
  const work = async (): Promise<void> => {
    for (let path = waiting.shift(); path !== undefined; path = waiting.shift()) results.push(await play(path, broker));
  };
  await Promise.all(Array.from({ length: AT_ONCE }, work));
  return results;
}

test.each(BROKERS)("the scenarios pass on worker threads, with %s", { timeout: 1_200_000 }, async (broker) => {
  const results = await playAll(broker);
  expect(results.filter(({ code }) => code !== 0).map(({ path, output }) => `${path}\n${output}`)).toEqual([]);
  expect(supported.length).toBeGreaterThanOrEqual(SCENARIOS_MIN);
});
