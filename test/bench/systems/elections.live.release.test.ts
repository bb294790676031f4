import { describe, expect, test } from "vitest";
import { WorkerCluster } from "../../../bench/clusters/worker-cluster.ts";
import {
  ElectionCluster,
  type ElectionKind,
  goGraft,
  graftTs,
  SHORT_TIMEOUTS,
  withTimeouts,
} from "../../../bench/systems/peers/elections.ts";

const CONSTANTS = `package graft

const (
	// Election timeout MIN and MAX per RAFT spec suggestion.
	MIN_ELECTION_TIMEOUT = 500 * time.Millisecond
	MAX_ELECTION_TIMEOUT = 2 * MIN_ELECTION_TIMEOUT
	HEARTBEAT_INTERVAL = 100 * time.Millisecond
	NO_VOTE   = ""
)
`;
const CLUSTER_MS_MAX = 120_000;

describe("the timeout constants of the Go library graft", () => {
  test("are replaced in its source code without changing other constants", () => {
    const text = withTimeouts(CONSTANTS, { minMs: 12, maxMs: 24, heartbeatMs: 3 });
    expect(text).toContain("MIN_ELECTION_TIMEOUT = 12 * time.Millisecond\n");
    expect(text).toContain("MAX_ELECTION_TIMEOUT = 24 * time.Millisecond\n");
    expect(text).toContain("HEARTBEAT_INTERVAL = 3 * time.Millisecond\n");
    expect(text.split("\n").length).toBe(CONSTANTS.split("\n").length);
    expect(text).toContain('NO_VOTE   = ""');
  });

  test("cause an error if the source has no constant of the expected name", () => {
    expect(() => withTimeouts("package graft\n", SHORT_TIMEOUTS)).toThrow("no constant MIN_ELECTION_TIMEOUT");
  });
});

describe.each([["graft-ts", graftTs] as const, ["Go graft", goGraft] as const])("processes of %s", (_name, kind) => {
  test("elect a new leader after the leader is killed, twice in a row", { timeout: CLUSTER_MS_MAX }, async ({
    skip,
  }) => {
    const reason = kind.absent();
    skip(reason !== null, `${kind.name}: ${reason}`);
    const cluster = await ElectionCluster.start(kind, { minMs: 150, maxMs: 300, heartbeatMs: 30 }, 3);
    try {
      for (let time = 0; time < 2; time += 1) expect(await cluster.failOver()).toBeGreaterThan(0);
      expect(await cluster.idlePercent(200)).toBeLessThan(200);
    } finally {
      await cluster.close();
    }
  });
});

test("graft-ts nodes in worker threads elect a new leader after the leader crashes, twice in a row", {
  timeout: CLUSTER_MS_MAX,
}, async () => {
  const cluster = await WorkerCluster.open({ nodes: 3, broker: "embedded" });
  try {
    for (let time = 0; time < 2; time += 1) expect(await cluster.failOver()).toBeGreaterThan(0);
  } finally {
    await cluster.close();
  }
});

/** A fake node. As n0, it keeps printing that it leads. As the other node, it says so 200 ms after n0 has exited. */
const TALKATIVE = `
const { existsSync, readFileSync, writeFileSync } = require("node:fs");
const [number, file] = process.argv.slice(1);
const say = (line) => process.stdout.write(JSON.stringify(line) + "\\n");
const lead = () => say({ type: "stateChange", to: "leader" });
say({ type: "nodeStarted" });
if (number === "0" && !existsSync(file)) {
  writeFileSync(file, String(process.pid));
  const insist = () => { lead(); setImmediate(insist); };
  insist();
} else if (number === "1") {
  const watch = setInterval(() => {
    try { process.kill(Number(readFileSync(file, "utf8")), 0); } catch (error) {
      if (error.code !== "ESRCH") return;
      clearInterval(watch);
      setTimeout(lead, 200);
    }
  }, 5);
} else setInterval(() => {}, 1000);
`;

test("late output of a killed leader is not mistaken for a new leader's", async ({ skip }) => {
  const reason = graftTs.absent();
  skip(reason !== null, `${reason}`);
  const talkative: ElectionKind = {
    name: "talkative",
    absent: () => null,
    prepare:
      async (_, folder) =>
      ({ number }) => ({
        program: process.execPath,
        args: ["-e", TALKATIVE, `${number}`, `${folder}/leader`],
      }),
  };
  const cluster = await ElectionCluster.start(talkative, SHORT_TIMEOUTS, 2);
  try {
    expect(await cluster.failOver()).toBeGreaterThanOrEqual(195);
  } finally {
    await cluster.close();
  }
});
