import { spawnSync } from "node:child_process";
import { chmodSync, mkdtempSync, readdirSync, readFileSync, rmdirSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { describe, expect, onTestFinished, test } from "vitest";
import { startCluster } from "../../src/lab/cluster/cluster.ts";
import { isPortFree } from "../support/free-port.ts";
import { STEADY } from "../support/live-cluster.ts";
import { Running, runCluster, runUntilLeader } from "./run-cluster.ts";

const leads = (line: { type: string }): boolean => line.type === "leaderChange";

function residentMiB(pid: number): number {
  const status = readFileSync(`/proc/${pid}/status`, "utf8");
  // The status file of a process that has just exited has no VmRSS line.
  return Number(/VmRSS:\s+(\d+) kB/.exec(status)?.[1] ?? 0) / 1024;
}

describe("node dist/cluster.js", () => {
  test("runs for a while with exactly one leader in each term, and leaves nothing behind", async () => {
    const running = new Running(["--size", "3", "--duration", "5s", "--json"]);
    const { code, lines, stderr } = await running.finished();
    expect(stderr).toBe("");
    expect(code).toBe(0);
    const leaders = lines.filter(leads);
    expect(leaders.length).toBeGreaterThanOrEqual(1);
    expect(new Set(leaders.map(({ term }) => term)).size).toBe(leaders.length);
    expect(lines[0]).toMatchObject({ type: "clusterStarted", size: 3, name: "graft" });
    expect(
      lines
        .filter(({ type }) => type === "nodeStarted")
        .map(({ node }) => node)
        .sort(),
    ).toEqual(["n1", "n2", "n3"]);
    expect(lines.at(-1)).toMatchObject({ type: "clusterStopped" });
    const ats = lines.map(({ at }) => at);
    expect(ats).toEqual([...ats].sort((a, b) => a - b));
    const url = new URL(String(lines[0]?.nats));
    expect(await isPortFree(Number(url.port))).toBe(true);
    expect(running.leftBehind()).toEqual([]);
  });

  test.each([1, 2, 9])("elects a leader in a cluster of %i nodes", async (size) => {
    const running = new Running(["--size", String(size), "--json"]);
    const { node } = await running.line(leads);
    expect(String(node)).toMatch(/^n[1-9]$/);
    running.child.kill("SIGINT");
    expect((await running.finished()).code).toBe(0);
    expect(running.leftBehind()).toEqual([]);
  });

  test.skipIf(process.platform !== "linux")("keeps its resident memory small (skipped: no /proc)", async () => {
    // The same build takes about 55 MiB more on Node 24 than on Node 20.
    const limitMiB = process.versions.node.startsWith("20.") ? 220 : 275;
    const running = new Running(["--size", "3", "--json", "--duration", "3s"]);
    await running.line(leads);
    let mostMiB = 0;
    const watch = setInterval(() => {
      mostMiB = Math.max(mostMiB, residentMiB(running.child.pid ?? 0));
    }, 100);
    await running.line(({ type }) => type === "nodeStopped");
    clearInterval(watch);
    await running.finished();
    expect(mostMiB).toBeGreaterThan(30);
    expect(mostMiB).toBeLessThan(limitMiB);
  });

  test("restarts from its data folder in a later term", async () => {
    const data = mkdtempSync(join(tmpdir(), "graft-data-"));
    const first = await runUntilLeader("--data", data);
    const second = await runUntilLeader("--data", data);
    expect([first.code, second.code]).toEqual([0, 0]);
    const terms = [first, second].map(({ lines }) => Number(lines.find(leads)?.term));
    expect(terms[1]).toBeGreaterThan(terms[0] ?? Number.NaN);
    rmSync(data, { recursive: true });
  });
});

describe("a cluster that cannot start prints one line and exits with 1", () => {
  const oneLine = /^[^\n]+\n$/;

  test("if NATS is unreachable, and names the address", async () => {
    const { code, stderr } = await runCluster("--nats", "nats://127.0.0.1:9");
    expect(code).toBe(1);
    expect(stderr).toMatch(oneLine);
    expect(stderr).toContain("127.0.0.1:9");
  });

  test("if nats-server is not on PATH", async () => {
    const running = new Running(["--broker", "nats-server"], { PATH: "/nonexistent" });
    const { code, stderr } = await running.finished();
    expect(code).toBe(1);
    expect(stderr).toMatch(oneLine);
    expect(stderr).toContain("nats-server");
    expect(running.leftBehind()).toEqual([]);
  });

  test("if the data folder is in use", async () => {
    const data = mkdtempSync(join(tmpdir(), "graft-data-"));
    const holder = new Running(["--data", data, "--json"]);
    await holder.line(leads);
    const { code, stderr } = await runCluster("--data", data);
    expect(code).toBe(1);
    expect(stderr).toMatch(oneLine);
    expect(stderr).toContain(data);
    holder.child.kill("SIGTERM");
    expect((await holder.finished()).code).toBe(0);
    rmSync(data, { recursive: true });
  });

  test("if the data folder belongs to another cluster, in Chinese with --lang zh", async () => {
    const data = mkdtempSync(join(tmpdir(), "graft-data-"));
    await runCluster("--data", data, "--duration", "200ms", "--json");
    const { code, stderr } = await runCluster("--data", data, "--name", "other", "--lang", "zh");
    expect(code).toBe(1);
    expect(stderr).toMatch(oneLine);
    expect(stderr).toMatch(/[\u4e00-\u9fff]/);
    expect(stderr).toContain("other");
    rmSync(data, { recursive: true });
  });

  test("if --size differs from the stored cluster's size", async () => {
    const data = mkdtempSync(join(tmpdir(), "graft-data-"));
    await runCluster("--data", data, "--duration", "200ms", "--json");
    const { code, stderr } = await runCluster("--data", data, "--size", "5");
    expect(code).not.toBe(0);
    expect(stderr).toMatch(oneLine);
    expect(stderr).toContain("3");
    expect(readdirSync(data).sort()).toEqual(["n1", "n2", "n3"]);
    rmSync(data, { recursive: true });
  });

  test("if --size still counts a member that has been removed", async () => {
    const data = mkdtempSync(join(tmpdir(), "graft-data-"));
    const cluster = await startCluster({
      size: 3,
      timing: STEADY,
      dataDir: data,
      logLevel: "silent",
      onLog: () => undefined,
    });
    await cluster.waitForLeader();
    await cluster.remove("n2");
    await cluster.close();
    const { code, stderr } = await runCluster("--data", data, "--size", "3");
    expect([code, stderr]).toEqual([1, expect.stringMatching(/--size 2/)]);
    const back = await runUntilLeader("--data", data);
    expect(back.code).toBe(0);
    expect(back.lines[0]).toMatchObject({ type: "clusterStarted", size: 2 });
    expect(back.lines).toContainEqual(expect.objectContaining({ type: "nodeRemoved", node: "n2" }));
    expect(back.lines.filter(leads)).not.toEqual([]);
    rmSync(data, { recursive: true });
  });

  test("if the data folder is a file", async () => {
    const folder = mkdtempSync(join(tmpdir(), "graft-data-"));
    const file = join(folder, "file");
    writeFileSync(file, "");
    const { code, stderr } = await runCluster("--data", file);
    expect(code).toBe(1);
    expect(stderr).toMatch(oneLine);
    expect(stderr).toContain(file);
    rmSync(folder, { recursive: true });
  });

  test("if the data folder is not accessible", () => {
    const folder = mkdtempSync(join(tmpdir(), "graft-data-"));
    onTestFinished(() => rmdirSync(folder));
    chmodSync(folder, 0o000);
    // Root ignores file permissions, so as root the command is run with all capabilities dropped.
    const launcher = process.getuid?.() === 0 ? ["setpriv", "--bounding-set=-all", "--inh-caps=-all"] : [];
    const [program = "", ...args] = [
      ...launcher,
      process.execPath,
      "dist/cluster.js",
      "--data",
      folder,
      "--duration",
      "30s",
    ];
    const { status, stderr } = spawnSync(program, args, { encoding: "utf8" });
    expect(status).toBe(1);
    expect(stderr).toMatch(oneLine);
    expect(stderr).toContain(folder);
  });

  test.each(["--bogus", "--size 0", "--size x", "--size 100", "--snapshot-every 99", "--election-timeout 1000-500"])(
    "unless the cause is invalid arguments (%s), for which it exits with 2",
    async (line) => {
      const { code, stderr, lines } = await runCluster(...line.split(" "));
      expect(code).toBe(2);
      expect(stderr).not.toContain("    at ");
      expect(lines).toEqual([]);
    },
  );
});

test.each(["cluster", "simulate"])(
  "graft %s plays a scenario to its end although its stdout is closed",
  async (command) => {
    const folder = mkdtempSync(join(tmpdir(), "graft-test-"));
    onTestFinished(() => rmSync(folder, { recursive: true }));
    const scenario = join(folder, "story");
    writeFileSync(scenario, "cluster of 1\nwait leader\n");
    const running = new Running(["--scenario", scenario, "--scenario", scenario], {}, command);
    running.child.stdout?.destroy();
    expect(await running.finished()).toMatchObject({ code: 0, stderr: "" });
  },
);
