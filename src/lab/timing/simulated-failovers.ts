/**
 * Runs the trials of the benchmark `failover` in virtual time. As in a live trial, the cluster is healthy, the fault
 * comes at a random moment of the heartbeat interval, and a client writes one value after another across the fault,
 * unless the task is idle.
 */
import type { Graft } from "../../lib/client/graft.ts";
import type { SimulatedNode } from "../simulator/environment/node.ts";
import { usedHeartbeatMs } from "./conditions.ts";
import { openSimulatedTiming, type SimulatedFailure, type SimulatedTiming, type TimedCluster } from "./simulated.ts";

export interface FailoversTask extends TimedCluster {
  readonly failure: SimulatedFailure;
  /** True if nobody writes, so that the leader's last message before the fault is a heartbeat. */
  readonly isIdle?: boolean;
  readonly trials: number;
  readonly seed: number;
}

/** All times are in ms since the fault. */
export interface FailoverMoments {
  /** The first follower has begun to campaign. */
  readonly noticedMs: number;
  readonly ledMs: number;
  readonly leasedMs: number;
  /** The client has got its first response from the new leader. It is null if no client was writing. */
  readonly wroteMs: number | null;
  /** The number of terms that had no leader, because votes were split or a candidate failed. */
  readonly lostTerms: number;
}

/** A trial fails if one of its steps takes longer than both of these. */
const PATIENCE = { ms: 60_000, timeouts: 20 };
/** No event marks the start of a lease, so the trial looks for it this many times in the length of one lease. */
const POLLS_PER_LEASE = 100;
const WRITES_BEFORE_FAULT = 2;
const WRITE_AGAIN_MS = 1;

export async function simulateFailovers(task: FailoversTask): Promise<FailoverMoments[]> {
  const cluster = await openSimulatedTiming(task, task.seed);
  const trials = new FailoverTrials(task, cluster, await cluster.connect());
  const results: FailoverMoments[] = [];
  while (results.length < task.trials) results.push(await trials.next());
  return results;
}

class FailoverTrials {
  readonly #task: FailoversTask;
  readonly #cluster: SimulatedTiming;
  readonly #client: Graft;
  readonly #patienceMs: number;
  /** The times of the responses to the client in this trial. */
  #responsesMs: number[] = [];
  #shouldWrite = false;
  #isWriting = false;

  constructor(task: FailoversTask, cluster: SimulatedTiming, client: Graft) {
    this.#task = task;
    this.#cluster = cluster;
    this.#client = client;
    this.#patienceMs = Math.max(PATIENCE.ms, PATIENCE.timeouts * task.setting.electionTimeoutMaxMs);
  }

  async next(): Promise<FailoverMoments> {
    const cluster = this.#cluster;
    const leader = await this.#healthyLeader();
    const { nowMs: faultMs, term } = cluster;
    const others = cluster.environment.nodes.filter((node) => node !== leader);
    const repair = cluster.fail(leader, this.#task.failure);
    const noticedMs = await this.#timeOf("a campaign", () =>
      others.some(({ state }) => state?.role.name !== "follower"),
    );
    const successor = (): SimulatedNode | undefined =>
      cluster.environment.nodes.find(({ isLeader, state }) => isLeader && (state?.term ?? 0) > term);
    const ledMs = await this.#timeOf("a new leader", () => successor() !== undefined);
    const lostTerms = (successor()?.state?.term ?? 0) - term - 1;
    const firstResponseMs = (): number | undefined => this.#responsesMs.find((atMs) => atMs > ledMs);
    const leasedMs = await this.#timeOfLease(() => {
      // Further writes would only cost CPU time.
      if (firstResponseMs() !== undefined) this.#shouldWrite = false;
      return successor();
    });
    if (this.#shouldWrite) await this.#timeOf("a write under the new leader", () => firstResponseMs() !== undefined);
    const wroteMs = firstResponseMs();
    this.#shouldWrite = false;
    repair();
    return {
      noticedMs: noticedMs - faultMs,
      ledMs: ledMs - faultMs,
      leasedMs: leasedMs - faultMs,
      wroteMs: wroteMs === undefined ? null : wroteMs - faultMs,
      lostTerms,
    };
  }

  /**
   * Returns at a random moment of a write, or of the heartbeat interval if the task is idle. If the leader changes by
   * itself meanwhile, the wait starts again.
   */
  async #healthyLeader(): Promise<SimulatedNode> {
    const cluster = this.#cluster;
    const { setting, conditions, isIdle = false } = this.#task;
    const leader = (): SimulatedNode | null => cluster.environment.cluster.leader;
    for (const untilMs = cluster.nowMs + this.#patienceMs; cluster.nowMs < untilMs; ) {
      if (!(await cluster.settle(this.#patienceMs))) break;
      await this.#timeOfLease(leader);
      const { term } = cluster;
      await cluster.pass(conditions.rttMs + (1 + cluster.random()) * usedHeartbeatMs(setting));
      if (!isIdle) await this.#startWriting();
      const current = leader();
      if (current !== null && cluster.term === term) return current;
      this.#shouldWrite = false;
    }
    throw this.#timedOut("a healthy cluster");
  }

  /** Returns at a random moment of a write, after the first few have been answered. */
  async #startWriting(): Promise<void> {
    this.#responsesMs = [];
    this.#shouldWrite = true;
    this.#write();
    const respondedMs = await this.#timeOf("a write", () => this.#responsesMs.length >= WRITES_BEFORE_FAULT);
    await this.#cluster.pass(this.#cluster.random() * (respondedMs - (this.#responsesMs.at(-2) ?? respondedMs)));
  }

  /** Writes one value after another while `#shouldWrite` is set. Only acknowledged writes count. */
  #write(): void {
    if (this.#isWriting || !this.#shouldWrite) return;
    this.#isWriting = true;
    const again = (): void => {
      this.#isWriting = false;
      this.#write();
    };
    this.#client.kv.put("key", "").then(
      () => {
        this.#responsesMs.push(this.#cluster.nowMs);
        again();
      },
      () => this.#cluster.environment.loop.after(WRITE_AGAIN_MS, again),
    );
  }

  async #timeOfLease(leader: () => SimulatedNode | null | undefined): Promise<number> {
    let isWaiting = true;
    const poll = (): void => {
      if (isWaiting)
        this.#cluster.environment.loop.after(Math.max(1, this.#task.setting.leaseMs / POLLS_PER_LEASE), poll);
    };
    poll();
    const atMs = await this.#timeOf("a leader's lease", () => leader()?.holdsLease === true);
    isWaiting = false;
    return atMs;
  }

  async #timeOf(what: string, hasHappened: () => boolean): Promise<number> {
    if (await this.#cluster.until(hasHappened, this.#patienceMs)) return this.#cluster.nowMs;
    throw this.#timedOut(what);
  }

  #timedOut(what: string): Error {
    return new Error(`waited ${this.#patienceMs} simulated ms for ${what}`);
  }
}
