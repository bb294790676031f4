/** A node or a cluster refuses wrong arguments from JavaScript callers with a GraftError, and keeps working. */
import { describe, expect, onTestFinished, test, vi } from "vitest";
import { startCluster } from "../../src/lab/cluster/cluster.ts";
import { checkOptions } from "../../src/lab/cluster/options.ts";
import { isGraftError } from "../../src/lib/errors.ts";
import { startNode } from "../../src/lib/node/start-node.ts";
import { nobodysAddress, STEADY, testFolder } from "../support/live-cluster.ts";
import { ownCluster } from "./own-cluster.ts";

type Call = readonly [option: string, method: string, ...args: unknown[]];

const work = (): void => undefined;

/** Returns the option that the call's INVALID_OPTION error names. Any other error or result is returned too. */
async function refusedOption(call: () => unknown): Promise<unknown> {
  try {
    return { answer: await call() };
  } catch (error) {
    return isGraftError(error) && error.code === "INVALID_OPTION" ? error.values.option : error;
  }
}

async function expectRefusals(target: object, calls: readonly Call[]): Promise<void> {
  for (const [option, method, ...args] of calls) {
    const refused = await refusedOption(() => Reflect.apply(Reflect.get(target, method), target, args));
    expect([method, args, refused]).toEqual([method, args, option]);
  }
}

const OF_ANY_NODE: readonly Call[] = [
  ["work", "lead"],
  ["work", "run", Promise.resolve()],
  ["options", "lead", work, null],
  ["signal", "lead", work, { signal: new AbortController() }],
  ["signal", "run", work, { signal: true }],
  ["to", "transferLeadership", work],
  ["change", "changeMembers"],
  ["change.type", "changeMembers", { remove: "n2" }],
  ["member", "changeMembers", { type: "add", id: "n2" }],
  ["timeoutMs", "changeMembers", { type: "remove", id: "n2" }, "5s"],
  ["file", "dumpRecording", 1],
];

test.each(["same", "worker"] as const)(
  "a node refuses wrong arguments, and keeps leading (thread: %s)",
  async (thread) => {
    const { leader } = await ownCluster(1, { thread });
    await expectRefusals(leader, [
      ...OF_ANY_NODE,
      ["event", "on", "leader", work],
      ["event", "off", "toString", work],
      ["listener", "on", "error"],
      ["leave", "close", { leave: "yes" }],
      ["timeoutMs", "close", { leave: true, timeoutMs: 0 }],
      ["consistency", "read", new Uint8Array(), "linearisable"],
    ]);
    await expect(leader.lead(work, AbortSignal.abort("given without braces") as never)).rejects.toMatch("braces");
    expect(await leader.lead(() => "still leads")).toBe("still leads");
  },
);

test("a cluster from startCluster and its nodes refuse wrong arguments, and keep working", async () => {
  const cluster = await startCluster({ size: 1, timing: STEADY, logLevel: "silent" });
  onTestFinished(() => cluster.close());
  const node = cluster.node(await cluster.waitForLeader(20_000 as never));
  await expectRefusals(cluster, [
    ["timeoutMs", "waitForLeader", { timeoutMs: "soon" }],
    ["listener", "observe", "leaderChange", work],
  ]);
  await expectRefusals(node, [
    ...OF_ANY_NODE,
    ["request", "ask"],
    ["request.type", "ask", { type: "put" }],
    ["request.command", "ask", { type: "propose", clientId: 0, sequence: 0, command: "text" }],
    ["request.consistency", "ask", { type: "read", query: new Uint8Array() }],
  ]);
  await expect(node.close({ leave: true })).rejects.toMatchObject({ code: "CLUSTER_SUPERVISED" });
  expect(await node.lead(() => "still leads")).toBe("still leads");
});

describe("options", () => {
  const OF_BOTH: readonly (readonly [string, object])[] = [
    ["stateMachine", { stateMachine: work }],
    ["stateMachine", { stateMachine: { apply: work } }],
    ["drainMs", { drainMs: -1 }],
    ["drainMs", { drainMs: "10s" }],
    ["drainMs", { drainMs: Number.POSITIVE_INFINITY }],
    ["timing", { timing: null }],
    ["timing.heartbeatMs", { timing: { heartbeatMs: "100" } }],
    ["record", { record: null }],
    ["onLog", { onLog: console }],
    ["clusterKeyFile", { clusterKeyFile: true }],
    ["nats.servers", { nats: { servers: [undefined] } }],
  ];

  test.each<readonly [string, object]>([
    ...OF_BOTH,
    ["onWait", { onWait: true }],
    ["signal", { signal: new AbortController() }],
    ["nats.connection", { thread: "same", nats: { connection: Promise.resolve() } }],
    ["nats.connection", { thread: "same", nats: { connection: undefined } }],
  ])("startNode refuses a bad %s", async (option, bad) => {
    const good = {
      cluster: { name: "zy", size: 1 },
      nats: { servers: await nobodysAddress() },
      dataDir: await testFolder(),
    };
    expect(await refusedOption(() => startNode({ ...good, ...bad }))).toBe(option);
  });

  test.each<readonly [string, unknown]>([
    ...OF_BOTH,
    ["onEvent", { onEvent: "log" }],
    ["restart", { restart: null }],
    ["priorities", { priorities: null }],
    ["priorities", { priorities: 5 }],
    ["timing", { timing: 500 }],
    ["record", { record: "no" }],
    ["options", 3],
    ["options", null],
  ])("startCluster refuses a bad %s", async (option, bad) => {
    expect(await refusedOption(() => checkOptions(bad as never))).toBe(option);
  });

  test.each([
    ["drainMS", { drainMS: 5 }],
    ["timing.heartbeat", { timing: { heartbeat: 5 } }],
  ])("the unknown option %s is ignored with a warning", (option, given) => {
    const warn = vi.spyOn(process, "emitWarning").mockImplementation(() => undefined);
    onTestFinished(() => warn.mockRestore());
    expect(checkOptions(given as never).drainMs).toBe(10_000);
    expect(warn.mock.calls.map(([text]) => text)).toEqual([expect.stringContaining(`option ${option} is ignored`)]);
  });
});
