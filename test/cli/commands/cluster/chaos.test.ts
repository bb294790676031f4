/** `--chaos`: the options that it passes to the cluster, its output, and its exit code. */
import { describe, expect, test } from "vitest";
import { CLUSTER_COMMAND } from "../../../../src/cli/commands/cluster/command.ts";
import type { ChaosReport } from "../../../../src/lab/chaos/report.ts";
import type { ChaosOptions } from "../../../../src/lab/chaos/run-chaos.ts";
import { chaosWarnings } from "../../../../src/lab/chaos/warnings.ts";
import { GraftError } from "../../../../src/lib/errors.ts";
import { runClusterCommand } from "../../commands.ts";
import {
  FakeEnvironment,
  type FakeEnvironmentOptions,
  jsonLines,
  CHAOS_REPORT as REPORT,
} from "../../fake-environment.ts";

const VIOLATED: ChaosReport = {
  ...REPORT,
  verdict: "violated",
  violations: [{ checker: "oneLeader", what: "n1 and n2 both lead term 3", atMs: 5 }],
};

/**
 * Starts the command with a fake chaos run, which resolves with `report` when the test ends it or the command aborts
 * it.
 */
async function started(report: ChaosReport, options: FakeEnvironmentOptions) {
  const fake = new FakeEnvironment(options);
  const requested: ChaosOptions[] = [];
  let end = (): void => {};
  fake.cluster.chaos = (one) => {
    requested.push(one);
    return new Promise((resolve) => {
      end = () => resolve(report);
      one.signal?.addEventListener("abort", end);
    });
  };
  const ended = runClusterCommand(fake.environment);
  await fake.settle();
  return { fake, requested, ended, end: () => end() };
}

describe("graft cluster --chaos", () => {
  test("passes the level, the seed, the duration and the history file to the cluster", async () => {
    const args = ["--chaos", "rough", "--seed", "7", "--duration", "10m", "--history", "h.jsonl"];
    const { requested, end, ended } = await started(REPORT, { args });
    expect(requested).toMatchObject([{ level: "rough", seed: 7, durationMs: 600_000, historyFile: "h.jsonl" }]);
    end();
    expect(await ended).toBe(0);
  });

  test("chooses a seed if none is given, and prints it at the start", async () => {
    const { fake, requested, end, ended } = await started(REPORT, { args: ["--chaos", "gentle"] });
    const [{ seed } = { seed: -1 }] = requested;
    expect(seed).toBeGreaterThanOrEqual(0);
    expect(fake.stdout.text).toContain(`chaos gentle, seed ${seed}`);
    end();
    await ended;
  });

  test("prints violations and the verdict, but no role changes, when its output is a pipe", async () => {
    const { fake, requested, end, ended } = await started(VIOLATED, { args: ["--chaos", "rough", "--seed", "7"] });
    fake.emit({ type: "stateChange", node: "n1", from: "follower", to: "leader", term: 1, cause: "electionWon" });
    requested[0]?.onTimeline?.({
      type: "violation",
      checker: "oneLeader",
      what: "n1 and n2 both lead term 3",
      atMs: 5,
    });
    requested[0]?.onTimeline?.({ type: "calm", atMs: 6 });
    end();
    expect(await ended).toBe(1);
    expect(fake.stdout.text).not.toContain("follower");
    expect(fake.stdout.text).toContain("VIOLATED, oneLeader: n1 and n2 both lead term 3");
    expect(fake.stdout.text).toContain("all faults are healed");
    expect(fake.stdout.text).toMatch(/verdict: 1 violation\nto repeat the same faults: --chaos rough --seed 7\n$/);
  });

  test("prints the nodes' role changes when its output is a terminal", async () => {
    const terminal = { columns: 100, rows: 30 };
    const { fake, end, ended } = await started(REPORT, { args: ["--chaos", "rough", "--seed", "7"], terminal });
    fake.emit({ type: "stateChange", node: "n1", from: "follower", to: "candidate", term: 1, cause: "started" });
    end();
    expect(await ended).toBe(0);
    expect(fake.stdout.text).toContain("n1 follower → candidate");
    expect(fake.stdout.text).toContain("locks and elections: 40 grants, 75 fenced writes, 2 refused as late");
    expect(fake.stdout.text).toContain("verdict: no violation");
  });

  test("with --json ends with a summary object that has the verdict and the counts", async () => {
    const { fake, end, ended } = await started(VIOLATED, { args: ["--chaos", "rough", "--seed", "7", "--json"] });
    end();
    expect(await ended).toBe(1);
    const lines = jsonLines(fake.stdout.text);
    expect(lines.find(({ type }) => type === "chaosBegins")).toMatchObject({ level: "rough", seed: 7 });
    expect(lines.at(-1)).toMatchObject({
      type: "chaosEnded",
      verdict: "violated",
      violations: [{ checker: "oneLeader" }],
      seed: 7,
      longestOutageMs: 812,
      operations: 1234,
      faults: { crash: 3, link: 4 },
    });
  });

  test("ends with a verdict on Ctrl-C, and at once on a second Ctrl-C", async () => {
    const first = await started(REPORT, { args: ["--chaos", "rough", "--seed", "7"] });
    first.fake.signal("SIGINT");
    expect(await first.ended).toBe(0);
    expect(first.fake.stdout.text).toContain("verdict: no violation");
    const second = await started(REPORT, { args: ["--chaos", "rough"] });
    second.fake.cluster.chaos = () => new Promise(() => {});
    second.fake.cluster.close = () => new Promise(() => {});
    second.fake.signal("SIGINT");
    second.fake.nowMs += 500;
    second.fake.signal("SIGINT");
    expect(await second.ended).toBe(130);
  });

  test("reports why it cannot start, and closes the cluster", async () => {
    const fake = new FakeEnvironment({ args: ["--chaos", "rough", "--history", "/nowhere/h"] });
    const refused = new GraftError("INVALID_OPTION", "no", {
      option: "historyFile",
      value: "/nowhere/h",
      allowed: "a file",
    });
    fake.cluster.chaos = () => Promise.reject(refused);
    expect(await runClusterCommand(fake.environment)).toBe(2);
    expect(fake.cluster.calls).toEqual(["close"]);
    expect(fake.stderr.text).toContain("/nowhere/h");
  });

  test("continues while all nodes are down", async () => {
    const { fake, end, ended } = await started(REPORT, { args: ["--chaos", "brutal"] });
    for (const node of ["n1", "n2", "n3"]) fake.emit({ type: "nodeStopped", node, error: null });
    await fake.settle();
    expect(fake.cluster.calls).toEqual([]);
    end();
    expect(await ended).toBe(0);
  });

  test("prints its verdict in Chinese with --lang zh", async () => {
    const { fake, end, ended } = await started(REPORT, { args: ["--chaos", "rough", "--lang", "zh"] });
    end();
    await ended;
    expect(fake.stdout.text).toContain("结论：没有违规");
  });

  test.each([
    [["--chaos", "wild"], "badValue"],
    [["--seed", "3"], "needsChaos"],
    [["--history", "f"], "needsChaos"],
    [["--chaos", "rough", "--seed", "-1"], "badValue"],
  ])("refuses the arguments %j with the usage error %s", (args, problem) => {
    expect(CLUSTER_COMMAND.parse(args, {})).toMatchObject({ type: "misused", problem: { type: problem } });
  });

  test.each([
    ["en", /no violation\nWarning: No fault was injected.*\nWarning: The clients ran no operation.*\n$/],
    ["zh", /没有违规\n警告：没有注入任何故障.*\n警告：客户端没有执行任何操作.*\n$/],
  ])("prints the warnings in %s after the verdict, and exits with 0", async (lang, text) => {
    const warnings = chaosWarnings({ hadFault: false, clients: 8, operations: 0 });
    const { fake, end, ended } = await started({ ...REPORT, warnings }, { args: ["--chaos", "rough", "--lang", lang] });
    end();
    expect(await ended).toBe(0);
    expect(fake.stdout.text).toMatch(text);
  });

  test.each([
    ["en", "incomplete"],
    ["zh", "内容不全"],
  ])("warns in %s that the history file is incomplete, and keeps the exit code of the verdict", async (lang, words) => {
    const args = ["--chaos", "rough", "--history", "h", "--lang", lang];
    const { fake, end, ended } = await started({ ...REPORT, historyFailure: "ENOSPC: no space" }, { args });
    end();
    expect(await ended).toBe(0);
    expect(fake.stdout.text).toMatch(new RegExp(`${words}.*ENOSPC: no space`));
  });
});
