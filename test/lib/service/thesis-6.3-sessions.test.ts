/**
 * Thesis 6.3, across nodes: a client that gets no answer retries at another leader with the same session and sequence
 * number, and its command is executed once. `sessions.test.ts` covers what a session keeps and when it expires.
 */
import { describe, expect, test } from "vitest";
import type { NodeId } from "../../../src/lib/raft/core/types.ts";
import type { ClientResponse } from "../../../src/lib/service/ports/client-listener.ts";
import { type Instance, NetworkRig } from "../raft/driver/network-rig.ts";
import { utf8 } from "../raft/driver/rig.ts";

interface Cluster {
  readonly rig: NetworkRig;
  readonly instances: Map<NodeId, Instance>;
}

async function started(): Promise<Cluster> {
  const rig = new NetworkRig({ size: 3, delayMs: 1 });
  const instances = new Map<NodeId, Instance>();
  for (const id of ["n1", "n2", "n3"]) instances.set(id, await rig.start(id, undefined, true));
  return { rig, instances };
}

async function leaderOf({ rig, instances }: Cluster): Promise<Instance> {
  for (let passedMs = 0; passedMs < 10_000; passedMs += 1) {
    const leader = [...instances.values()].find(({ listener }) => listener.isOpen);
    if (leader !== undefined) return leader;
    await rig.pass(1);
  }
  throw new Error("nobody leads");
}

const command = (clientId: number, sequence: number, text: string) =>
  ({ type: "propose", clientId, sequence, command: utf8(text) }) as const;

async function registered(cluster: Cluster): Promise<number> {
  const answers = (await leaderOf(cluster)).listener.request({ type: "register" });
  await cluster.rig.pass(20);
  const [answer] = answers;
  if (answer?.type !== "ok") throw new Error("not registered");
  return answer.index;
}

async function answered({ rig }: Cluster, answers: readonly ClientResponse[]): Promise<ClientResponse | undefined> {
  await rig.pass(50);
  expect(answers).toHaveLength(1);
  return answers[0];
}

describe("thesis 6.3: a command that is retried at a new leader", () => {
  test("is executed once if the old leader crashed after replicating it and before answering", async () => {
    const cluster = await started();
    const clientId = await registered(cluster);
    const first = await leaderOf(cluster);
    const unheard = first.listener.request(command(clientId, 1, "pay"));
    // The followers have stored the entry. Their acknowledgements are in flight when the leader crashes.
    await cluster.rig.pass(1);
    expect(unheard).toEqual([]);
    cluster.rig.crash(first);
    cluster.instances.delete(first.id);
    const next = await leaderOf(cluster);
    await cluster.rig.pass(20);
    expect(next.machine.journal).toEqual(["pay"]);
    const again = await answered(cluster, next.listener.request(command(clientId, 1, "pay")));
    expect(again).toMatchObject({ type: "ok", index: 3 });
    await cluster.rig.pass(100);
    for (const { machine } of cluster.instances.values()) expect(machine.journal).toEqual(["pay"]);
  });

  test("is executed by the new leader if the old one never replicated it", async () => {
    const cluster = await started();
    const clientId = await registered(cluster);
    const first = await leaderOf(cluster);
    first.listener.request(command(clientId, 1, "pay"));
    cluster.rig.crash(first);
    cluster.instances.delete(first.id);
    const next = await leaderOf(cluster);
    expect(await answered(cluster, next.listener.request(command(clientId, 1, "pay")))).toMatchObject({ type: "ok" });
    await cluster.rig.pass(100);
    for (const { machine } of cluster.instances.values()) expect(machine.journal).toEqual(["pay"]);
  });

  test("is not executed again after all nodes restart and replay their logs", async () => {
    const cluster = await started();
    const clientId = await registered(cluster);
    for (const text of ["a", "b"]) {
      const sequence = text === "a" ? 1 : 2;
      for (let times = 0; times < 3; times += 1)
        await answered(cluster, (await leaderOf(cluster)).listener.request(command(clientId, sequence, text)));
    }
    const disks = [...cluster.instances].map(([id, instance]) => [id, cluster.rig.crash(instance)] as const);
    for (const [id, disk] of disks) cluster.instances.set(id, await cluster.rig.start(id, disk, true));
    const leader = await leaderOf(cluster);
    const again = await answered(cluster, leader.listener.request(command(clientId, 2, "b")));
    expect(again).toMatchObject({ type: "ok" });
    await cluster.rig.pass(200);
    for (const { machine } of cluster.instances.values()) expect(machine.journal).toEqual(["a", "b"]);
  });
});
