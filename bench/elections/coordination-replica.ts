/**
 * A replica: a process that is only a client and campaigns in one election. `runReplica` is the process, and
 * `Replica` is its parent's handle. Times come from the clock that all processes share. The process exits
 * when its parent disconnects.
 */
import { type ChildProcess, fork } from "node:child_process";
import { once } from "node:events";
import { connect } from "../../src/lib/client/connect.ts";
import { sharedMs } from "../clusters/own-node.ts";
import { BENCH_PROGRAM, CLUSTER } from "../clusters/program.ts";
import { pause } from "../clusters/waits.ts";

export const REPLICA = "coordination-replica";

/** How long the work goes on after it was asked to stop. */
const DRAIN_MS = 200;

export interface ReplicaOptions {
  readonly servers: readonly string[];
  readonly election: string;
  readonly releaseOnDisconnect: boolean;
}

type ReplicaEvent = "queued" | "started" | "ended";

interface ReplicaMessage {
  readonly event: ReplicaEvent;
  readonly atMs: number;
}

export async function runReplica({ election, ...options }: ReplicaOptions): Promise<void> {
  const send = (event: ReplicaEvent): void => void process.send?.({ event, atMs: sharedMs() }, () => undefined);
  process.on("disconnect", () => process.exit(0));
  const graft = await connect({ ...options, cluster: CLUSTER });
  process.once("SIGTERM", () => graft.close());
  const running = graft.election(election).run(async ({ signal }) => {
    send("started");
    await once(signal, "abort");
    await pause(DRAIN_MS);
    send("ended");
  });
  // A client's commands are executed in order, so the campaign is queued once this one is done.
  await graft.kv.put("queued", "");
  send("queued");
  await running;
}

export class Replica {
  /** Each promise resolves to the time at which the event first happened. */
  readonly queued: Promise<number>;
  readonly started: Promise<number>;
  readonly ended: Promise<number>;
  readonly #child: ChildProcess;
  readonly #exited: Promise<unknown>;

  constructor(options: ReplicaOptions) {
    this.#child = fork(BENCH_PROGRAM, [REPLICA, JSON.stringify(options)], { detached: true });
    this.#exited = once(this.#child, "exit");
    this.queued = this.#timeOf("queued");
    this.started = this.#timeOf("started");
    this.ended = this.#timeOf("ended");
  }

  signal(signal: NodeJS.Signals): void {
    this.#child.kill(signal);
  }

  /** Sends SIGKILL, and resolves once the process has exited. */
  async kill(): Promise<void> {
    this.signal("SIGKILL");
    await this.#exited;
  }

  #timeOf(wanted: ReplicaEvent): Promise<number> {
    return new Promise((resolve) => {
      this.#child.on("message", ({ event, atMs }: ReplicaMessage) => event === wanted && resolve(atMs));
    });
  }
}
