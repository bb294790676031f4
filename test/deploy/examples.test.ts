/** The files of examples/deploy pass the checks of their own tools, and use only variables that `graft node` reads. */
import { spawnSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { variableOf } from "../../src/cli/args/given-values.ts";
import { NODE_FLAGS } from "../../src/cli/args/node-arguments.ts";
import { missingTools, skipNoteFor } from "../support/tools.ts";

const example = (name: string): string => join(import.meta.dirname, "../../examples/deploy", name);

test.each(["graft.service", "graft.env", "Dockerfile", "compose.yaml", "kubernetes.yaml"])(
  "every variable in %s stands for a flag",
  (name) => {
    const used = readFileSync(example(name), "utf8").match(/\bGRAFT_\w+/g) ?? [];
    expect(used).not.toEqual([]);
    expect(NODE_FLAGS.map(variableOf)).toEqual(expect.arrayContaining(used));
  },
);

test("every alert rule has a case in which it fires, and a row in the manual", () => {
  const alerts = readFileSync(example("alerts.yml"), "utf8").match(/(?<=- alert: )\w+/g) ?? [];
  expect(alerts).toContain("GraftNoLeader");
  for (const alert of alerts) {
    expect(readFileSync(join(import.meta.dirname, "alerts.test.yml"), "utf8")).toContain(`{alertname="${alert}"`);
    expect(readFileSync(example("../../docs/deployment.md"), "utf8")).toContain(`| \`${alert}\` |`);
  }
});

for (const [what, tool, ...args] of [
  ["the configuration and the rules", "promtool", "check", "config", example("prometheus.yml")],
  ["the cases of the rules", "promtool", "test", "rules", join(import.meta.dirname, "alerts.test.yml")],
  ["the unit", "systemd-analyze", "verify", example("graft.service")],
] as const) {
  const missing = missingTools(tool);
  test.skipIf(missing !== null)(`${tool} accepts ${what}${skipNoteFor(missing)}`, { tags: ["long"] }, () => {
    const { status, stdout, stderr } = spawnSync(tool, args, { encoding: "utf8" });
    expect(status, stdout + stderr).toBe(0);
    // systemd-analyze only warns of a setting that it does not know.
    expect(stderr).not.toContain("graft.service");
  });
}
