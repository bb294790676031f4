/**
 * End-to-end tests of three nodes on a virtual clock. They cover the client, log, disk, network with the real codec,
 * state machine and snapshots.
 */
import { describe, expect, test } from "vitest";
import type { NodeId } from "../../../../src/lib/raft/core/types.ts";
import type { ClientResponse } from "../../../../src/lib/service/ports/client-listener.ts";
import { type Instance, NetworkRig } from "./network-rig.ts";
import { utf8 } from "./rig.ts";

const IDS: readonly NodeId[] = ["n1", "n2", "n3"];
/** A number of entries that exceeds what a leader keeps after a snapshot for lagging followers. */
const TRAILING = 4_096;

/** Returns a deterministic function that drops `perMille` of every thousand frames. */
function losing(perMille: number): () => boolean {
  let seed = 12_345;
  return () => {
    seed = (seed * 1_103_515_245 + 12_345) % 2 ** 31;
    return (seed >> 8) % 1_000 < perMille;
  };
}

class Cluster {
  readonly rig: NetworkRig;
  readonly instances = new Map<NodeId, Instance>();
  lossy = false;

  constructor(options: { snapshotEvery?: number; chunkBytes?: number } = {}) {
    const lost = losing(50);
    this.rig = new NetworkRig({
      size: 3,
      delayMs: () => (this.lossy && lost() ? Number.POSITIVE_INFINITY : 1),
      ...options,
    });
  }

  async start(): Promise<void> {
    for (const id of IDS) this.instances.set(id, await this.rig.start(id, undefined, true));
  }

  instance(id: NodeId): Instance {
    const instance = this.instances.get(id);
    if (instance === undefined) throw new Error(`${id} is down`);
    return instance;
  }

  crash(id: NodeId): () => Promise<void> {
    const disk = this.rig.crash(this.instance(id));
    this.instances.delete(id);
    return async () => void this.instances.set(id, await this.rig.start(id, disk, true));
  }

  get leader(): Instance | undefined {
    const leaders = [...this.instances.values()].filter(({ listener }) => listener.isOpen);
    return leaders.sort((a, b) => b.state.term - a.state.term)[0];
  }

  async until(holds: () => boolean, what: string, withinMs = 20_000): Promise<void> {
    for (let passedMs = 0; !holds(); passedMs++) {
      if (passedMs > withinMs) throw new Error(`${what}: not within ${withinMs} ms`);
      await this.rig.pass(1);
    }
  }

  async elect(): Promise<Instance> {
    await this.until(() => this.leader !== undefined, "a leader");
    return this.leader as Instance;
  }

  propose(text: string): ClientResponse[] {
    if (this.leader === undefined) throw new Error("nobody leads");
    return this.leader.listener.request({ type: "propose", clientId: 0, sequence: 0, command: utf8(text) });
  }

  /** Waits until every running node has applied the whole log. */
  async converge(): Promise<void> {
    const instances = [...this.instances.values()];
    const same = (): boolean =>
      new Set(instances.map(({ driver }) => driver.report().appliedIndex)).size === 1 &&
      instances.every(({ driver }) => driver.report().appliedIndex === driver.report().lastIndex);
    await this.until(same, "all have applied all");
    for (const { stopped } of instances) expect(stopped).toEqual([]);
  }

  /** Proposes `count` commands in batches, each acknowledged before the next. */
  async fill(count: number, prefix: string, padding = ""): Promise<void> {
    for (let done = 0; done < count; done += 500) {
      const batch = Math.min(500, count - done);
      const answers = Array.from({ length: batch }, (_, i) => this.propose(`${prefix}${done + i}${padding}`));
      await this.until(() => answers.every(([answer]) => answer !== undefined), "acknowledged");
      expect(answers.flat().every(({ type }) => type === "ok")).toBe(true);
    }
  }
}

test("all nodes apply the acknowledged commands once and in the same order, despite message loss and a leader crash", async () => {
  const cluster = new Cluster();
  await cluster.start();
  await cluster.elect();
  cluster.lossy = true;
  const requested: { text: string; answers: ClientResponse[] }[] = [];
  let restart: () => Promise<void> = async () => undefined;
  for (let i = 0; i < 200; i++) {
    if (i === 100) restart = cluster.crash((await cluster.elect()).id);
    if (i === 150) await restart();
    await cluster.elect();
    const text = `c${i}`;
    requested.push({ text, answers: cluster.propose(text) });
    if (i % 3 === 0) await cluster.rig.pass(2);
  }
  await cluster.rig.pass(1_000);
  cluster.lossy = false;
  await cluster.converge();
  const acknowledged = requested.filter(({ answers }) => answers[0]?.type === "ok").map(({ text }) => text);
  expect(acknowledged.length).toBeGreaterThan(120);
  const [first, ...others] = [...cluster.instances.values()].map(({ machine }) => machine.journal);
  for (const other of others) expect(other).toEqual(first);
  expect(new Set(first).size).toBe(first?.length);
  expect(acknowledged.filter((text) => first?.includes(text) !== true)).toEqual([]);
  const refused = requested.filter(({ answers: [answer] }) => answer?.type === "error" && !answer.mayHaveExecuted);
  expect(refused.filter(({ text }) => first?.includes(text))).toEqual([]);
  for (const { answers } of requested) expect(answers.length).toBeLessThanOrEqual(1);
});

const KIB = "x".repeat(1_000);

/** Makes the leader compact entries that one follower lacks, so that this follower needs a snapshot. */
async function laggard(cluster: Cluster) {
  await cluster.start();
  const leader = await cluster.elect();
  const id = IDS.find((one) => one !== leader.id) ?? "";
  await cluster.fill(5, "early");
  await cluster.converge();
  const restart = cluster.crash(id);
  await cluster.fill(700, "large", KIB);
  await cluster.fill(TRAILING + 100, "c");
  await cluster.until(() => leader.state.log.base.index > 100, "the log is cut");
  return { id, restart, leader };
}

const chunksWritten = ({ storage }: Instance): number[] =>
  storage.snapshots.journal.filter((line) => line.startsWith("write")).map((line) => Number(line.match(/\d+/)?.[0]));

describe("a follower that needs entries that were compacted", () => {
  test("gets a snapshot in chunks and then the later entries, and reaches the leader's state", async () => {
    const cluster = new Cluster({ snapshotEvery: 4_500, chunkBytes: 64 * 1024 });
    const { id, restart } = await laggard(cluster);
    await restart();
    await cluster.converge();
    const instance = cluster.instance(id);
    expect(instance.machine.restores).toBe(1);
    expect(chunksWritten(instance).length).toBeGreaterThan(2);
    for (const { machine } of cluster.instances.values()) expect(machine.journal).toEqual(instance.machine.journal);
    expect(instance.machine.journal).toHaveLength(5 + 700 + TRAILING + 100);
  });

  test("gets the snapshot despite a slow disk and message loss, without restarting the transfer", async () => {
    const cluster = new Cluster({ snapshotEvery: 4_500, chunkBytes: 64 * 1024 });
    const { id, restart, leader } = await laggard(cluster);
    const { term } = leader.state;
    await restart();
    const instance = cluster.instance(id);
    let open: () => void = () => undefined;
    instance.storage.snapshots.writeGate = new Promise((resolve) => {
      open = resolve;
    });
    await cluster.rig.pass(1_500);
    expect(instance.driver.report()).toMatchObject({ role: "follower", leader: leader.id });
    open();
    cluster.lossy = true;
    await cluster.until(() => instance.machine.restores === 1, "the snapshot is taken up");
    cluster.lossy = false;
    await cluster.converge();
    const written = chunksWritten(instance);
    expect(instance.storage.snapshots.journal.filter((line) => line.startsWith("begin"))).toHaveLength(1);
    expect(written).toEqual([...new Set(written)].sort((a, b) => a - b));
    expect(leader.state.term).toBe(term);
  });

  test("discards a log that conflicts with the snapshot, and converges after one restore", async () => {
    const cluster = new Cluster({ snapshotEvery: 4_500, chunkBytes: 64 * 1024 });
    await cluster.start();
    const old = await cluster.elect();
    await cluster.fill(5, "early");
    await cluster.converge();
    cluster.rig.isolated.add(old.id);
    for (let i = 0; i < 5_000; i++)
      old.driver.application.request(
        { type: "propose", clientId: 0, sequence: 0, command: utf8(`never${i}`) },
        () => undefined,
      );
    await cluster.rig.pass(5);
    const restart = cluster.crash(old.id);
    const leader = await cluster.elect();
    expect(leader.id).not.toBe(old.id);
    await cluster.fill(TRAILING + 700, "c");
    await cluster.until(() => leader.state.log.base.index > 100, "the log is cut");
    await restart();
    const instance = cluster.instance(old.id);
    const end = leader.state.snapshot?.last;
    expect(instance.state.log.entries.some(({ index, term }) => index === end?.index && term !== end.term)).toBe(true);
    cluster.rig.isolated.delete(old.id);
    await cluster.converge();
    expect(instance.machine.restores).toBe(1);
    expect(instance.machine.journal).toEqual(leader.machine.journal);
    expect(instance.machine.journal.some((text) => text.startsWith("never"))).toBe(false);
  });
});
