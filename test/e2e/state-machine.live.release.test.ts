/** A custom state machine, loaded by each worker. */
import { fileURLToPath } from "node:url";
import { describe, expect, onTestFinished, test } from "vitest";
import { type Cluster, type ClusterOptions, startCluster } from "../../src/lab/cluster/cluster.ts";
import type { ClusterEvent } from "../../src/lab/cluster/events.ts";
import { connectClient } from "../../src/lib/client/session/connect.ts";
import type { CommandClient } from "../../src/lib/client/session/session-client.ts";
import { loadMachine, machineUrl } from "../../src/lib/node/state-machine-module.ts";
import { QUICK, settledLeader, testFolder } from "../support/live-cluster.ts";

const COUNTER = new URL("../../examples/counter-machine.js", import.meta.url);
const machine = (name: string): string => fileURLToPath(new URL(`machines/${name}.mjs`, import.meta.url));

async function live(
  options: ClusterOptions,
): Promise<{ cluster: Cluster; client: CommandClient; events: ClusterEvent[] }> {
  const events: ClusterEvent[] = [];
  const onEvent = (event: ClusterEvent): void => void events.push(event);
  const cluster = await startCluster({ timing: QUICK, logLevel: "silent", ...options, onEvent });
  onTestFinished(() => cluster.close());
  const started = events.find((event) => event.type === "clusterStarted");
  const { client, close } = await connectClient({ servers: [started?.nats ?? ""], name: "test", cluster: "graft" });
  onTestFinished(close);
  return { cluster, client, events };
}

const bytes = (text: string): Uint8Array => Buffer.from(text);
const textOf = ({ result }: { readonly result: Uint8Array }): string => Buffer.from(result).toString();

describe("a custom state machine", () => {
  test("executes commands, answers queries, and recovers its state from a snapshot after a restart", async () => {
    const dataDir = await testFolder();
    const first = await live({ size: 3, dataDir, stateMachine: COUNTER, snapshotEvery: 100 });
    for (let number = 1; number <= 150; number++) await first.client.execute(bytes(String(number)));
    expect(textOf(await first.client.execute(bytes("-25")))).toBe("11300");
    const leader = await settledLeader(first.cluster);
    await expect.poll(async () => (await first.cluster.node(leader).report()).snapshotIndex).toBeGreaterThan(0);
    await first.cluster.close();
    // A start without the state machine is refused, because the key-value store would misread the stored data.
    const without = startCluster({ dataDir, timing: QUICK, logLevel: "silent" });
    await expect(without).rejects.toMatchObject({ code: "INVALID_OPTION", values: { option: "stateMachine" } });
    const second = await live({ dataDir, stateMachine: fileURLToPath(COUNTER) });
    expect(textOf(await second.client.query(bytes(""), "linearizable"))).toBe("11300");
    expect(textOf(await second.client.execute(bytes("what?")))).toBe("11300");
  });

  test("that throws on a committed command stops its node with APPLY_FAILED", async () => {
    const { client, events, cluster } = await live({ size: 1, stateMachine: machine("fragile") });
    expect(textOf(await client.execute(bytes("fine")))).toBe("fine");
    await expect(client.execute(bytes("boom"))).rejects.toMatchObject({ code: "UNCERTAIN" });
    const stopped = events.find((event) => event.type === "nodeStopped");
    expect(stopped).toMatchObject({ node: "n1", error: { code: "APPLY_FAILED", values: { reason: "no such thing" } } });
    expect(cluster.node("n1").running).toBe(false);
  });

  test("gets a command or query as a plain Uint8Array even if it was a Buffer, and may modify the command", async () => {
    const rough = (await loadMachine(machineUrl(machine("rough"))))();
    for (const command of [Buffer.from("a"), new Uint8Array([97])]) {
      expect(textOf({ result: rough.apply(command, 1) })).toBe("97");
      expect(textOf({ result: rough.query(command) })).toBe("97");
    }
  });

  test.each([
    ["absent", /Cannot find module/],
    ["none", /exports no function createStateMachine/],
    ["half", /must return an object with the methods apply, query, snapshot, restore/],
  ])("that is unusable (%s) fails the start with an error that names the file and the reason", async (name, reason) => {
    await expect(startCluster({ size: 1, stateMachine: machine(name), logLevel: "silent" })).rejects.toMatchObject({
      code: "MACHINE_UNUSABLE",
      values: { file: expect.stringContaining(`${name}.mjs`), reason: expect.stringMatching(reason) },
    });
  });
});
