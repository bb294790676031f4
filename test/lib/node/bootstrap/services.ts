/**
 * Runs whole nodes in virtual time, including cluster formation and the check that keeps an old cluster from running
 * beside its restored successor. A node that fails is restarted 2 s later, as under `examples/deploy/graft.service`.
 */
import { Rng } from "../../../../src/lab/rng.ts";
import { CLUSTER_NAME, SimulatedEnvironment } from "../../../../src/lab/simulator/environment/environment.ts";
import { MemoryFileSystem } from "../../../../src/lab/simulator/environment/memory/memory-file-system.ts";
import { QUIET } from "../../../../src/lab/simulator/environment/node.ts";
import { SimulatedProcess } from "../../../../src/lab/simulator/environment/process.ts";
import { LeaseCell, newLeaseBuffer } from "../../../../src/lib/node/lease-cell.ts";
import { rescueFolder } from "../../../../src/lib/node/restore/rescue.ts";
import { NodeRuntime } from "../../../../src/lib/node/runtime.ts";
import { DEFAULT_TIMING, FEATURE_LEVEL_MAX } from "../../../../src/lib/raft/core/types.ts";
import { createCodec } from "../../../../src/lib/wire/codec.ts";
import { SEED } from "../../../support/seed.ts";

export const FOLDER = "/simulated/data";
export const IDS = ["n1", "n2", "n3"];
const RESTART_MS = 2_000;
const LEASE_MS = 300;
const ignore = () => undefined;

export class Service {
  readonly id: string;
  /** The host name, by which simulated network faults select this node. */
  readonly name: string;
  readonly disk: MemoryFileSystem;
  /** The errors with which the node has stopped by itself, one for each such run. */
  readonly errors = [];
  readonly loggedErrors: string[] = [];
  readonly #environment: SimulatedEnvironment;
  #run = null;
  #restart = null;

  constructor(environment: SimulatedEnvironment, name: string, id: string, disk: MemoryFileSystem) {
    this.#environment = environment;
    this.name = name;
    this.id = id;
    this.disk = disk;
  }

  /** The node's status report, or null if Raft is not running on it. */
  get report() {
    return this.#run?.runtime.sample()?.status.report ?? null;
  }

  get runtime(): NodeRuntime {
    return this.#run.runtime;
  }

  get codes(): string[] {
    return [...new Set(this.errors.map(({ code }) => code))];
  }

  start(aim: "form" | "join" = "join"): void {
    const { broker, rng } = this.#environment;
    const process = new SimulatedProcess(broker, this.name, (connection) => rng.fork(connection));
    const fail = (error): void => {
      if (this.#run !== run) return;
      this.errors.push(error);
      this.kill();
      this.#restart = this.#environment.loop.after(RESTART_MS, () => this.start(aim));
    };
    const runtime = this.#runtimeIn(process, fail);
    const run = { process, runtime };
    this.#run = run;
    const begin = async () => {
      await runtime.open([]);
      await runtime.formAmongOthers({ aim, size: IDS.length, leaseMs: LEASE_MS });
      await runtime.start();
    };
    begin().catch(fail);
  }

  /** Cuts the power, which loses every write that was not synced. The service stays stopped. */
  kill(): void {
    if (this.#restart !== null) this.#restart.run = null;
    this.#run?.process.kill();
    this.#run = null;
    this.disk.crash(() => 0);
  }

  #runtimeIn({ host, link, rng }: SimulatedProcess, onStopped: (error) => void): NodeRuntime {
    const settings = {
      nodeId: this.id,
      clusterName: CLUSTER_NAME,
      folder: FOLDER,
      timing: DEFAULT_TIMING,
      snapshotEvery: 10_000,
      priority: 0,
      preferences: { featureLevel: FEATURE_LEVEL_MAX, leaseMs: LEASE_MS },
      stateMachine: null,
      drainMs: 0,
      recording: null,
      security: {},
      clusterKeyFile: null,
    };
    const environment = {
      fileSystem: this.disk,
      clock: host.clock,
      connect: async () => link,
      createCodec: () => createCodec(),
      randomHex: () => rng.hex(),
      randomSeed: () => rng.bits(),
    };
    const log = { ...QUIET, error: (_, message) => this.loggedErrors.push(message) };
    const observer = { onAnnounce: ignore, onWait: ignore, onLeaseChange: ignore, onDrainChange: ignore, onStopped };
    return new NodeRuntime(settings, { environment, lease: new LeaseCell(newLeaseBuffer()), log, observer });
  }
}

/** Creates a simulation with a NATS server, a client, and a running three-node cluster, which is returned as `old`. */
export async function siteWithCluster() {
  const site = { nodes: 0, network: "machine", timing: DEFAULT_TIMING };
  const environment = new SimulatedEnvironment(site, new Rng(`services ${SEED}`), null);
  const { loop, rng } = environment;
  const graft = environment.connect("client", { callTimeoutMs: 1_000 });
  const service = (name: string, id: string, disk = new MemoryFileSystem()) => new Service(environment, name, id, disk);
  const pass = (ms: number) => loop.run(loop.nowMs + ms);

  async function until(isDone: () => boolean): Promise<void> {
    await loop.run(loop.nowMs + 60_000, isDone);
    if (!isDone()) throw new Error(`this did not happen within a minute: ${isDone}`);
  }

  /** Advances time until `promise` has settled. */
  async function settled(promise) {
    let isSettled = false;
    Promise.allSettled([promise]).then(() => (isSettled = true));
    await until(() => isSettled);
    return promise;
  }

  /** Waits until the given nodes are the voters of one cluster, and each knows a leader. */
  const untilCluster = (services: readonly Service[]) =>
    until(() =>
      services.every(({ report }) => {
        const isVoter = report?.voters.some(({ incarnation }) => incarnation === report.incarnation);
        return isVoter && report.leader !== null && report.voters.length === services.length && !report.outgoing.length;
      }),
    );

  /** Returns a stopped node with the data folder of a restored cluster, which is made by rescuing a copy of `from`. */
  async function restored(name: string, from: Service): Promise<Service> {
    await pass(10);
    const fileSystem = from.disk.copy();
    const surroundings = {
      fileSystem,
      removeEmptyFolder: async () => undefined,
      wallMs: () => 1_800_000_000_000 + loop.nowMs,
      randomHex: () => rng.hex(),
    };
    await rescueFolder(FOLDER, { confirm: true, maxTtlMs: 0 }, surroundings);
    return service(name, from.id, fileSystem);
  }

  const old = IDS.map((id) => service(`old-${id}`, id));
  for (const each of old) each.start("form");
  await untilCluster(old);
  return { environment, graft, old, service, restored, pass, until, untilCluster, settled };
}
