/**
 * Plays the scenarios that a live cluster supports on worker threads, with the embedded broker and with a real
 * nats-server. The same files are tested in the simulator elsewhere.
 */
import { execFile } from "node:child_process";
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { basename, dirname } from "node:path";
import { fileURLToPath } from "node:url";
import { afterAll, expect, test } from "vitest";
import { parseScenario } from "../../src/lab/scenario/language/parse.ts";
import { SEED } from "../support/seed.ts";

const docs = fileURLToPath(new URL("../../docs/reference/scenarios.md", import.meta.url));
const folder = fileURLToPath(new URL("../scenarios", import.meta.url));
const command = fileURLToPath(new URL("../../dist/cluster.js", import.meta.url));
const BROKERS = ["embedded", "nats-server"] as const;
const SCENARIOS_MIN = 25;
/** The longest scenario takes four minutes. */
const PLAY_MS_MAX = 360_000;

/** The first scenario of the documentation, in a file of its own. */
const fromDocs = `${mkdtempSync(`${tmpdir()}/graft-scenario-`)}/from-docs.scenario`;
writeFileSync(fromDocs, /^```\n([\s\S]*?)^```$/m.exec(readFileSync(docs, "utf8"))?.[1] ?? "");
afterAll(() => rmSync(dirname(fromDocs), { recursive: true }));

const supported = readdirSync(folder)
  .filter((name) => name.endsWith(".scenario"))
  .map((name) => `${folder}/${name}`)
  .filter((path) => parseScenario(readFileSync(path, "utf8")).simulatorOnly === null);

test("a live cluster supports many of the scenarios", () => {
  expect(supported.length).toBeGreaterThanOrEqual(SCENARIOS_MIN);
});

for (const path of [fromDocs, ...supported])
  test.concurrent.for(BROKERS)(
    `${basename(path)} passes with %s`,
    { timeout: PLAY_MS_MAX },
    async (broker, { signal }) => {
      const args = [command, "--scenario", path, "--broker", broker, "--seed", String(SEED), "--lang", "en"];
      const failure = await new Promise((resolve) => {
        execFile(process.execPath, args, { signal }, (error, stdout) => resolve(error && error.message + stdout));
      });
      expect(failure).toBeNull();
    },
  );
