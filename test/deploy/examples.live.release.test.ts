/** The files of examples/deploy pass the checks of their own tools, and use only variables that `graft node` reads. */
import { spawnSync } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { variableOf } from "../../src/cli/args/given-values.ts";
import { NODE_FLAGS } from "../../src/cli/commands/node/arguments.ts";
import { testFolder } from "../support/live-cluster.ts";
import { missingTools, skipNoteFor } from "../support/tools.ts";

const example = (name: string): string => join(import.meta.dirname, "../../examples/deploy", name);

const UNITS = ["graft.service", "graft-elect.service"];

const settingsOf = (unit: string): Record<string, string> =>
  Object.fromEntries(
    [...readFileSync(example(unit), "utf8").matchAll(/^(\w+)=(.*)$/gm)].map((match) => match.slice(1)),
  );

test.each(UNITS)("the systemd unit %s restarts its service after every failure, whatever the exit code", (unit) => {
  const settings = settingsOf(unit);
  expect(settings).toMatchObject({
    Restart: expect.stringMatching(/^(always|on-failure)$/),
    StartLimitIntervalSec: "0",
  });
  expect(settings).not.toHaveProperty("RestartPreventExitStatus");
});

test("graft-elect.service sends SIGTERM only to its main process, and is restarted even after a clean exit", () => {
  expect(settingsOf("graft-elect.service")).toMatchObject({ KillMode: "mixed", Restart: "always" });
});

test.each([...UNITS, "graft.env", "Dockerfile", "compose.yaml", "kubernetes.yaml"])(
  "every GRAFT_ environment variable in %s corresponds to a flag of graft node",
  (name) => {
    const used = readFileSync(example(name), "utf8").match(/\bGRAFT_\w+/g) ?? [];
    expect(used).not.toEqual([]);
    expect(NODE_FLAGS.map(variableOf)).toEqual(expect.arrayContaining(used));
  },
);

const noShell = missingTools("sh");

test.skipIf(noShell !== null)(
  `the Dockerfile installs the package's tarball, and fails if it finds two tarballs${skipNoteFor(noShell)}`,
  async () => {
    const cwd = await testFolder();
    const [, folder = "", step = ""] =
      /^COPY \S+ (\S+)\nRUN (.*?[^\\])$/ms.exec(readFileSync(example("Dockerfile"), "utf8")) ?? [];
    const buildWith = (tarball: string) => {
      writeFileSync(join(cwd, tarball), "");
      const script = `npm() { echo "$@"; }; install() { :; }; ${step.replaceAll(folder, "./")}`;
      return spawnSync("sh", ["-c", script], { cwd, encoding: "utf8" });
    };
    expect(buildWith("a.tgz")).toMatchObject({ status: 0, stdout: expect.stringContaining("./a.tgz") });
    expect(buildWith("b.tgz")).toMatchObject({
      status: 1,
      stdout: "",
      stderr: expect.stringContaining("./a.tgz ./b.tgz"),
    });
  },
);

test("the GitHub workflow uses only actions that are known to run on Node.js 24", () => {
  const used = readFileSync(example("../../.github/workflows/ci.yml"), "utf8").match(/(?<=uses: )\S+/g);
  expect(new Set(used)).toEqual(new Set(["actions/checkout@v6", "actions/setup-go@v6", "actions/setup-node@v6"]));
});

test("every Prometheus alert rule has a test case in which it fires, and a row in monitoring.md", () => {
  const alerts = readFileSync(example("alerts.yml"), "utf8").match(/(?<=- alert: )\w+/g) ?? [];
  expect(alerts).toContain("GraftNoLeader");
  for (const alert of alerts) {
    expect(readFileSync(join(import.meta.dirname, "alerts.test.yml"), "utf8")).toContain(`{alertname="${alert}"`);
    expect(readFileSync(example("../../docs/reference/monitoring.md"), "utf8")).toContain(`| \`${alert}\` |`);
  }
});

test.each(["docs", "docs/zh"])("%s/reference/monitoring.md links every alert to a remedy", (folder) => {
  const alerts = readFileSync(example("alerts.yml"), "utf8").match(/(?<=- alert: )\w+/g);
  const page = readFileSync(example(`../../${folder}/reference/monitoring.md`), "utf8");
  const linked = [...page.matchAll(/^\| `(Graft\w+)` \|[^|]+\|[^|]*\]\([^|]+\|$/gm)].map(([, alert]) => alert);
  expect(linked).toEqual(alerts);
});

test("an alert that advises a command for one namespace gives it with --namespace", () => {
  const rules = readFileSync(example("alerts.yml"), "utf8");
  const commands = rules.match(/graft (limits \w+|locks|schedules|shards) \S+/g) ?? [];
  expect(commands.length).toBeGreaterThan(4);
  expect(commands.filter((command) => !command.endsWith(" --namespace"))).toEqual([]);
});

for (const [what, tool, ...args] of [
  ["the configuration and the rules", "promtool", "check", "config", example("prometheus.yml")],
  ["the cases of the rules", "promtool", "test", "rules", join(import.meta.dirname, "alerts.test.yml")],
  ["the units", "systemd-analyze", "verify", ...UNITS.map(example)],
] as const) {
  const missing = missingTools(tool);
  test.skipIf(missing !== null)(
    `the example deployment is valid: ${tool} accepts ${what}${skipNoteFor(missing)}`,
    () => {
      const { status, stdout, stderr } = spawnSync(tool, args, { encoding: "utf8" });
      expect(status, stdout + stderr).toBe(0);
      // For an unknown setting, systemd-analyze only prints a warning, so stderr is checked too.
      for (const unit of UNITS) expect(stderr).not.toContain(unit);
    },
  );
}
