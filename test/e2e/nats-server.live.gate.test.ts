import { spawnSync } from "node:child_process";
import { beforeEach, describe, expect, test } from "vitest";
import { startNatsServer } from "../../src/lab/broker/nats-server.ts";
import { skipOnWindows } from "../support/platform.ts";
import { runUntilLeader } from "./run-cluster.ts";

const missing = spawnSync("nats-server", ["--version"]).error !== undefined;

describe.skipIf(missing)("with a real nats-server (skipped where none is on PATH)", () => {
  beforeEach((context) => skipOnWindows(context, "signals"));

  test("--broker nats-server starts a server on which the cluster elects a leader", async () => {
    const { code, lines, stderr } = await runUntilLeader("--broker", "nats-server");
    expect(stderr).toBe("");
    expect(code).toBe(0);
    expect(lines.map(({ type }) => type)).toContain("leaderChange");
  });

  test("--nats uses a running server", async () => {
    const server = await startNatsServer();
    const { code, lines, stderr } = await runUntilLeader("--nats", server.url);
    expect(stderr).toBe("");
    expect(code).toBe(0);
    expect(lines[0]?.nats).toBe(server.url);
    expect(lines.map(({ type }) => type)).toContain("leaderChange");
    await server.close();
  });
});
