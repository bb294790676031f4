/** Plays the scenarios as they are written, with `graft cluster --scenario`. This needs a host that does not stall. */
import { execFile } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { SEED } from "../support/seed.ts";
import { LEADER_FLAP, LIVE_SCENARIOS, PLAY_MS_MAX } from "./scenario-files.ts";

const command = join(import.meta.dirname, "../../dist/cluster.js");
const folder = mkdtempSync(join(tmpdir(), "graft-scenario-"));
afterAll(() => rmSync(folder, { recursive: true }));

for (const { name, text } of LIVE_SCENARIOS) {
  const path = join(folder, name);
  writeFileSync(path, text);
  // Only LEADER_FLAP runs on nats-server here, because slowed-scenarios.alone.release.test.ts plays the other scenarios
  // on it.
  test.concurrent.for(name === LEADER_FLAP ? ["embedded", "nats-server"] : ["embedded"])(
    `the scenario ${name} passes at its original speed on a live cluster with the broker %s`,
    { timeout: PLAY_MS_MAX },
    async (broker, { signal }) => {
      const args = [command, "--scenario", path, "--broker", broker, "--seed", String(SEED), "--lang", "en"];
      const failure = await new Promise((resolve) => {
        execFile(process.execPath, args, { signal }, (error, stdout) => resolve(error && error.message + stdout));
      });
      expect(failure).toBeNull();
    },
  );
}
