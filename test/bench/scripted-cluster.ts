/**
 * Clusters for the virtual host, in which every step takes the time that `SCRIPT` gives. They stand in for the nodes
 * and their clients, so all the code that a benchmark has for measuring them runs.
 */
import childProcess from "node:child_process";
import { EventEmitter } from "node:events";
import { vi } from "vitest";
import * as brokers from "../../src/lab/cluster/broker-handle.ts";
import * as clusters from "../../src/lab/cluster/cluster.ts";
import * as kvClients from "../../src/lib/client/session/connect.ts";
import { addProcess, elapse, replaceBuiltin } from "./virtual-host.ts";

/** The times of a failover count from its fault. */
const SCRIPT = {
  noticedMs: 120,
  ledMs: 150,
  wroteMs: 190,
  leasedMs: 310,
  putMs: 10,
  /** A leader that receives nothing goes on for this long, before its fault begins to count. */
  stepDownMs: 1500,
  /** From the start of a cluster, or the restart of all its nodes, to its leader. */
  firstLeaderMs: 70,
  /** From the start of a node until it runs. */
  startMs: 400,
  /** The first term of every fourth election ends without a leader. */
  splitEvery: 4,
};

/** The elections that both kinds of cluster share. It emits "campaigns", "leads" and "leased". */
class Elections extends EventEmitter {
  readonly ids: string[];
  leader: string | null = "n1";
  term = 1;
  leased = Promise.resolve();
  /** Resolves when the writes that a fault has held up are answered. */
  outage: Promise<void> | null = null;
  #count = 0;

  constructor(size: number) {
    super();
    this.ids = Array.from({ length: size }, (_, at) => `n${at + 1}`);
  }

  async replaceLeader(successor = this.leader === "n1" ? "n2" : "n1"): Promise<void> {
    if (this.leader === null) return;
    this.leader = null;
    this.leased = elapse(SCRIPT.leasedMs).then(() => void this.emit("leased", successor));
    this.outage = elapse(SCRIPT.wroteMs).then(() => {
      this.outage = null;
    });
    await elapse(SCRIPT.noticedMs);
    this.emit("campaigns", successor);
    await elapse(SCRIPT.ledMs - SCRIPT.noticedMs);
    this.#count += 1;
    this.term += this.#count % SCRIPT.splitEvery === 0 ? 2 : 1;
    this.leader = successor;
    this.emit("leads", successor);
  }

  reportOf(id: string) {
    const { term, leader } = this;
    const indexes = { lastIndex: 9, commitIndex: 9, appliedIndex: 9 };
    return { role: id === leader ? "leader" : "follower", term, leader, connected: true, holdsLease: true, ...indexes };
  }

  readonly put = (): Promise<unknown> => elapse(SCRIPT.putMs).then(() => this.outage);

  /** Makes `connectKv` return a client of this cluster. */
  serveClients(): void {
    const { put } = this;
    vi.spyOn(kvClients, "connectKv").mockResolvedValue({ client: { put }, close: async () => undefined } as never);
  }
}

function threadCluster(size: number) {
  const elections = new Elections(size);
  elections.serveClients();
  const events = new EventEmitter();
  const down = new Set<string>();
  const emit = (event: object) => events.emit("event", event);
  elections.on("campaigns", (node) => emit({ type: "stateChange", node, to: "preCandidate", term: elections.term }));
  elections.on("leads", (node) => {
    emit({ type: "stateChange", node, to: "leader", term: elections.term });
    emit({ type: "leaderChange", node, term: elections.term });
  });
  let isLeaseHeld = true;
  let isForming = true;
  const nothing = async () => undefined;
  /** Each isolated site, with the leader at that time. */
  const isolated: [string, string][] = [];
  const fail = async (successor?: string) => {
    isLeaseHeld = false;
    void elections.replaceLeader(successor);
  };
  elections.on("leased", () => {
    isLeaseHeld = true;
  });
  const node = (id: string) => ({
    get running() {
      return !down.has(id);
    },
    async crash() {
      down.add(id);
      isForming = down.size === size;
      if (id === elections.leader) await fail();
    },
    async restart() {
      await elapse(SCRIPT.startMs);
      down.delete(id);
    },
    pause: () => fail(),
    resume: nothing,
    disconnect: () => fail(),
    transferLeadership: fail,
    report: async () => elections.reportOf(id),
    isLeader: () => isLeaseHeld && id === elections.leader,
    lead: (work) => elections.leased.then(() => work({ fencingToken: elections.term })),
    setDistance: nothing,
    dumpRecording: async () => import.meta.filename,
  });
  return {
    emit,
    nodeIds: elections.ids,
    get leader() {
      return elections.leader;
    },
    node,
    link: (from) => ({
      cut: () => (from === null ? elapse(SCRIPT.stepDownMs).then(() => fail()) : fail()),
      delay: nothing,
      block: nothing,
    }),
    site: (name: string) => ({
      async isolate() {
        isolated.push([name, elections.leader]);
        // A node of the lost site campaigns first, in vain.
        void elapse(SCRIPT.noticedMs / 2).then(() =>
          emit({ type: "stateChange", node: "n2", to: "preCandidate", term: elections.term }),
        );
        await fail("n3");
      },
      access: async () => ({ nats: { servers: [`nats://${name}`] } }),
    }),
    isolated,
    broker: { restart: () => fail() },
    async waitForLeader() {
      if (isForming) await elapse(SCRIPT.firstLeaderMs);
      isForming = false;
      return elections.leader;
    },
    observe(listener) {
      events.on("event", listener);
      return () => events.off("event", listener);
    },
    connect: async () => ({ kv: { put: elections.put }, stats: () => ({ claims: 1, claimsLost: 0 }) }),
    access: async () => ({ nats: { servers: [] } }),
    inject: nothing,
    heal: nothing,
    close: nothing,
  };
}

/** Scripts the clusters of worker threads. The returned list grows with each cluster that starts. */
export function scriptThreadClusters() {
  const started: ReturnType<typeof threadCluster>[] = [];
  for (const start of ["startChecked", "startCluster"] as const)
    vi.spyOn(clusters, start).mockImplementation(async ({ size }) => {
      await elapse(SCRIPT.startMs);
      started.push(threadCluster(size));
      return started.at(-1) as never;
    });
  return started;
}

/** A child process that exits when it is killed. It uses 10% of a core and 100 MiB. */
export class ScriptedChild extends EventEmitter {
  readonly usage = { corePercent: 10, residentMib: 100 };
  readonly pid = addProcess(this.usage);
  connected = true;
  exitCode = null;
  signalCode = null;

  /** Sends a message to the parent. */
  post(message: unknown): void {
    this.emit("message", message);
  }

  send(request: unknown): void {
    this.emit("request", request);
  }

  kill(signal: string): void {
    this.emit("signal", signal);
    queueMicrotask(() => this.emit("exit", null, signal));
  }
}

/** The clock that the processes of a host share. */
export const hostMs = (): number => Number(process.hrtime.bigint() / 1000n) / 1000;

/** Scripts the clusters of processes, and returns their nodes. `forkOther` starts the children that are no nodes. */
export function scriptProcessClusters(forkOther?: (options) => ScriptedChild): Map<string, ScriptedChild> {
  const nodes = new Map<string, ScriptedChild>();
  let elections: Elections;
  const post = (id: string, type: string) => nodes.get(id)?.post({ type, term: elections.term, sharedMs: hostMs() });
  vi.spyOn(brokers, "openBroker").mockImplementation(async () => {
    elections = new Elections(3);
    elections.serveClients();
    for (const type of ["campaigns", "leads", "leased"]) elections.on(type, (id) => post(id, type));
    return { servers: [], close: async () => undefined } as never;
  });
  replaceBuiltin(childProcess, "fork", (_program, [name, json]) => {
    if (name !== "own-node") return forkOther(JSON.parse(json));
    const { id } = JSON.parse(json);
    const child = new ScriptedChild();
    const runsAtMs = performance.now() + SCRIPT.startMs;
    nodes.set(id, child);
    child.on("signal", () => id === elections.leader && elections.replaceLeader());
    child.on("request", (request) => {
      if (request === "transfer") {
        post(id, "workEnded");
        void elections.replaceLeader();
      } else
        child.post({ type: "report", report: { ...elections.reportOf(id), connected: performance.now() >= runsAtMs } });
    });
    return child;
  });
  return nodes;
}
