/** Lists the scenario files that a live cluster can play. Other tests play all scenario files in the simulator. */
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { parseScenario } from "../../src/lab/scenario/language/parse.ts";

const FOLDER = join(import.meta.dirname, "../scenarios");
const MANUAL = join(import.meta.dirname, "../../docs/reference/scenarios.md");

const files = readdirSync(FOLDER)
  .filter((name) => name.endsWith(".scenario"))
  .map((name) => ({ name, text: readFileSync(join(FOLDER, name), "utf8") }));

const firstOfManual = /^```\n([\s\S]*?)^```$/m.exec(readFileSync(MANUAL, "utf8"))?.[1] ?? "";

/** The files with `hold` stage an exact order of events, which only virtual time can repeat. */
export const LIVE_SCENARIOS = [
  { name: "from-docs.scenario", text: firstOfManual },
  ...files.filter(({ text }) => parseScenario(text).simulatorOnly === null && !/^(try )?hold /m.test(text)),
];

/**
 * This scenario takes four minutes and tests the default timing, so it cannot be slowed down. Only
 * live-scenarios.alone.release.test.ts plays it on a live cluster.
 */
export const LEADER_FLAP = "20-leader-flap.scenario";

export const PLAY_MS_MAX = 360_000;
