/**
 * Measures what a backup costs, on three node processes and a nats-server: the leader must keep its lease, and
 * neither a node nor the command may grow by 100 MB. The state has 8 MiB, or 1 GiB under `npm run soak`;
 * GRAFT_BACKUP_MIB sets another size.
 *
 * The command copies from a follower. A second transfer then copies from the leader, as it would if
 * no follower could serve.
 */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { promisify } from "node:util";
import { describe, expect, onTestFinished, test } from "vitest";
import { startNatsServer } from "../../src/lab/broker/nats-server.ts";
import { connect } from "../../src/lib/client/connect.ts";
import { connectClient } from "../../src/lib/client/session/connect.ts";
import { Download } from "../../src/lib/operations/backup/download.ts";
import { openOperatorChannel } from "../../src/lib/operations/operator/channel.ts";
import { requestStatus } from "../../src/lib/operations/operator/status.ts";
import { configurationOfVoters } from "../../src/lib/raft/core/types.ts";
import { encodeSessions } from "../../src/lib/service/apply/snapshot-sections.ts";
import { openStorage } from "../../src/lib/storage/open-storage.ts";
import { realFileSystem } from "../../src/lib/storage/real-file-system.ts";
import { KvMachine } from "../../src/lib/store/keys/state-machine.ts";
import { natsServerMissing } from "../conformance/servers.ts";
import { eventually } from "../support/eventually.ts";
import { GraftProcess } from "../support/graft-cluster.ts";
import { STEADY, testFolder } from "../support/live-cluster.ts";
import { Program } from "../support/program.ts";
import { repeats } from "../support/repeats.ts";

const MIB = 2 ** 20;
const STATE_MIB = Number(process.env.GRAFT_BACKUP_MIB ?? repeats(8, 1024));
const EXTRA_BYTES_MAX = 100e6;
/**
 * A run with a large state has the host to itself, and keeps the default leader lease of 300 ms. A run with a small
 * state gets longer timeouts, because it must pass on a busy host.
 */
const TIMING = STATE_MIB > 8 ? { leaseMs: 300 } : { timing: STEADY, leaseMs: 1400 };
const TARGET = { cluster: "graft", name: "load", callTimeoutMs: 60_000 };

/** Makes one write that does not add to the state. */
type Write = (count: number) => Promise<unknown>;

const IDS = ["n1", "n2", "n3"];
const KEYS = STATE_MIB * 1024;
const VALUE = Buffer.alloc(1000, 1);
const keyOf = (count: number): string => `key/${String(count % KEYS).padStart(8, "0")}`;

/**
 * Writes data folders whose snapshot holds KEYS keys. Putting a million keys would take longer than the measurement.
 */
async function seedFolders(folder: string): Promise<void> {
  const voters = IDS.map((id, at) => ({ id, incarnation: String(at).repeat(32) }));
  const formation = { clusterId: "c".repeat(32), configuration: configurationOfVoters(voters, TIMING.leaseMs) };
  const keys = new KvMachine();
  for (let count = 0; count < KEYS; count++) keys.set(keyOf(count), VALUE, count + 1);
  for (const { id: nodeId, incarnation } of voters) {
    const identity = { clusterName: "graft", nodeId, makeIncarnation: () => incarnation };
    const storage = await openStorage({ fileSystem: realFileSystem, folder: join(folder, nodeId), ...identity });
    const batch = { formation, hardState: { term: 1, votedFor: null }, entries: [], restartFrom: null };
    await promisify(storage.append.bind(storage))(batch);
    const sink = await storage.snapshots.begin({ index: KEYS, term: 1 }, formation.configuration);
    for (const part of [encodeSessions(1, []), keys.snapshot()]) for (const chunk of part) await sink.write(chunk);
    await sink.commit();
    await storage.close();
  }
}

async function storeLoad(servers: string): Promise<Write> {
  const graft = await connect({ ...TARGET, servers });
  onTestFinished(() => graft.close());
  return (count) => graft.kv.put(keyOf(count * 7919), VALUE);
}

async function machineLoad(servers: string): Promise<Write> {
  const { client, close } = await connectClient({ ...TARGET, servers });
  onTestFinished(close);
  for (let mib = 0; mib < STATE_MIB; mib += 4) await client.execute(Uint8Array.of(4));
  return () => client.execute(Uint8Array.of(0));
}

/** Returns the resident memory of a process in bytes, or 0 if the process has ended. */
function residentBytes(pid: number): number {
  try {
    return 1024 * Number(/VmRSS:\s*(\d+)/.exec(readFileSync(`/proc/${pid}/status`, "utf8"))?.[1] ?? 0);
  } catch {
    return 0;
  }
}

/** Samples the memory of the processes while `work` runs. */
async function measured(pids: readonly number[], work: Promise<unknown>) {
  const startMs = performance.now();
  const before = pids.map(residentBytes);
  let peaks = before;
  const sample = (): void => {
    peaks = pids.map((pid, at) => Math.max(peaks[at] ?? 0, residentBytes(pid)));
  };
  const sampler = setInterval(sample, 10);
  await work.finally(() => clearInterval(sampler));
  const seconds = Math.round((performance.now() - startMs) / 100) / 10;
  return { seconds, peaks, growth: peaks.map((peak, at) => peak - (before[at] ?? 0)) };
}

const SHAPES = [
  { shape: "the built-in store", seed: seedFolders, loadOf: storeLoad, options: {} },
  {
    shape: "a state machine",
    seed: undefined,
    loadOf: machineLoad,
    options: { stateMachine: join(import.meta.dirname, "backup-machine.mjs") },
  },
];

describe.skipIf(natsServerMissing || process.platform !== "linux")("on Linux with a nats-server", () => {
  test.each(SHAPES)(
    `backing up ${STATE_MIB} MiB of $shape needs little extra memory, and the leader keeps its lease`,
    { timeout: 600_000 },
    async ({ shape, seed, loadOf, options }) => {
      const folder = await testFolder();
      const server = await startNatsServer({});
      onTestFinished(() => server.close());
      const servers = server.url;
      await seed?.(folder);
      const nodes = IDS.map((id) => {
        const own = { cluster: { name: "graft", size: 3 }, nats: { servers }, dataDir: join(folder, id) };
        return new Program("test/long/backup-node.mjs", [JSON.stringify({ ...own, ...TIMING, ...options })]);
      });
      const channel = await openOperatorChannel({ cluster: "graft", servers });
      onTestFinished(() => channel.close());
      const settled = () =>
        eventually(async () => {
          const status = await requestStatus(channel);
          expect(status.state).toBe("healthy");
          expect(nodes.map(({ lines }) => lines.at(-1))).toContain("gained");
          return status;
        });
      // Wait for a node to gain the leader's lease first, because loading a large state can outlast the timeout of
      // `settled`.
      await Promise.any(nodes.map((node) => node.shows("gained")));
      await settled();
      const pids = nodes.map(({ lines }) => Number(lines[0]));
      const runCommand = async (...args: string[]) => {
        const command = new GraftProcess(["backup", join(folder, "backup"), "--json", "--nats", servers, ...args]);
        onTestFinished(async () => void (await command.kill()));
        const cost = await measured([...pids, command.child.pid ?? 0], command.ended);
        return { ...cost, info: command.json[0] };
      };
      // This backup command finds no cluster, so it measures the memory that the command needs before it copies
      // anything.
      const empty = await runCommand("--name", "none");
      const write = await loadOf(servers);
      const { leader, clusterId } = await settled();
      const linesBefore = nodes.map(({ lines }) => [...lines]);

      let writes = 0;
      let isWriting = true;
      const writing = (async () => {
        while (isWriting) await write(writes++);
      })();
      writing.catch(() => undefined); // It is awaited below, unless the test fails first.
      await write(0);
      const byCommand = await runCommand();
      expect(byCommand.info).toMatchObject({ type: "backup" });
      const download = new Download({
        channel,
        clusterId: clusterId ?? "",
        node: { id: leader ?? "" },
        timeoutMs: 10_000,
      });
      const copy = async (): Promise<void> => {
        for await (const _ of download.chunks(await download.open()));
      };
      const fromLeader = await measured(pids, copy());
      isWriting = false;
      await writing;

      const extraBytes = {
        follower: byCommand.growth[Number(byCommand.info?.node.slice(1)) - 1] ?? Number.NaN,
        leader: fromLeader.growth[Number(leader?.slice(1)) - 1] ?? Number.NaN,
        command: (byCommand.peaks[3] ?? Number.NaN) - (empty.peaks[3] ?? Number.NaN),
      };
      const seconds = { follower: byCommand.seconds, leader: fromLeader.seconds };
      const figures = { shape, fileBytes: byCommand.info?.bytes, seconds, writes, extraBytes };
      process.stdout.write(`${JSON.stringify(figures)}\n`);
      expect(byCommand.info?.bytes).toBeGreaterThan(0.99 * STATE_MIB * MIB);
      expect(nodes.map(({ lines }) => lines)).toEqual(linesBefore);
      expect(Math.max(...Object.values(extraBytes))).toBeLessThan(EXTRA_BYTES_MAX);
    },
  );
});
