/**
 * One failover trial, for `graft timing` and the benchmarks, on threads, on processes and in the simulator. It injects
 * a fault, and times the next leader, its lease, and the next response to a client that writes across the fault.
 *
 * A trial starts on a healthy cluster, at a random moment of the heartbeat interval and of the client's write. Healthy
 * means that all nodes follow the leader and have the committed entries. With sites, the leader stands in the first
 * one. Timing starts just before the fault.
 */
import type { NodeId } from "../../lib/raft/core/types.ts";
import { rttBetween, type SiteLayout } from "../faults/sites.ts";
import { clientSiteOf, leaderSiteOf, nodesIn } from "./site-plan.ts";
import type { TrialTime } from "./trial-time.ts";
import { longestGap, usualGapMs, type WritingClient } from "./writing-client.ts";

export interface KnownLeader {
  readonly node: NodeId;
  readonly term: number;
}

/** A node has asked for pre-votes or votes, has become the leader, or has begun to hold the leader's lease. */
export interface TrialEvent extends KnownLeader {
  readonly type: "campaigns" | "leads" | "leased";
  readonly atMs: number;
}

export interface TrialCluster {
  readonly time: TrialTime;
  /** The interval at which heartbeats are really sent. */
  readonly heartbeatMs: number;
  /** The longest round trip between two nodes. */
  readonly rttMs: number;
  /** Absent if the cluster has no sites. */
  readonly sites?: TrialSites | undefined;
  /** Returns the leader once the cluster is healthy, or null if that takes longer than `withinMs`. */
  settle(withinMs: number, needsLease?: boolean): Promise<KnownLeader | null>;
  /** Returns false if the node has lost its leadership, even if it has regained it. */
  isStillLeader(leader: KnownLeader): boolean;
  /** Returns the function that ends the observation. */
  observe(listener: (event: TrialEvent) => void): () => void;
}

export interface TrialSites {
  readonly layout: SiteLayout;
  /** Asks the leader to hand over, without waiting for the result. */
  transfer(leader: NodeId, to: NodeId): void;
  /** Returns the fault that separates the site from all others. */
  lossOf(site: string): { do(): unknown; heal(): unknown };
}

/** The faults that both threads and the simulator take. "cut-out" drops what the leader sends, "cut-in" the rest. */
export type LeaderFailure = "crash" | "pause" | "cut-out" | "cut-in" | "nats-lost" | "site-loss";

export interface TrialFault {
  /** The nodes that the fault cuts off together with the leader. */
  readonly cutOff?: readonly NodeId[];
  /** Injects the fault without waiting for a new leader. A rejection fails the trial. */
  do(leader: NodeId): unknown;
  /** Lets the cluster become healthy again. */
  heal(leader: NodeId): unknown;
}

export interface TrialPlan {
  readonly fault: TrialFault;
  /**
   * Without a writer, the leader's last message before the fault is a heartbeat. A writer that is not started yet
   * writes only across the fault.
   */
  readonly writer?: WritingClient | undefined;
  /** Whether the trial waits for the leases of the old and the new leader. */
  readonly needsLease: boolean;
  /** The trial fails if one of its steps takes longer. */
  readonly patienceMs: number;
}

/** All times are in ms since just before the fault. */
export interface Trial {
  /** The first follower has begun to campaign. */
  readonly noticedMs: number;
  readonly ledMs: number;
  /** Null if the trial has not waited for the lease. */
  readonly leasedMs: number | null;
  /** Null if no client was writing. */
  readonly writes: TrialWrites | null;
  /** The number of terms that had no leader, because votes were split or a candidate failed. */
  readonly lostTerms: number;
}

export interface TrialWrites {
  /** The client has got its first response from the new leader. */
  readonly wroteMs: number;
  /** The client's longest wait across the fault. `usualGapMs` is its median wait before the fault. */
  readonly gapMs: number;
  readonly usualGapMs: number;
}

export class TrialTimeout extends Error {
  constructor(time: TrialTime, patienceMs: number, what: string) {
    super(`waited ${patienceMs} ${time.unit} for ${what}`);
  }
}

export const isCampaignRole = (role: string): boolean => role === "preCandidate" || role === "candidate";

/** Returns the same fault, with a cooldown after its repair. */
export const withCooldown = (fault: TrialFault, time: TrialTime, cooldownMs: number): TrialFault => ({
  ...fault,
  async heal(leader) {
    await fault.heal(leader);
    await time.pass(cooldownMs);
  },
});

/** Returns the fault "site-loss". */
export function lossOfLeaderSite({ sites }: TrialCluster): TrialFault {
  if (sites === undefined) throw new Error("a cluster without sites cannot lose one");
  const site = leaderSiteOf(sites.layout);
  return { ...sites.lossOf(site), cutOff: nodesIn(sites.layout, site) };
}

/** A transfer that has had no effect after this many heartbeats and round trips is requested again. */
const TRANSFER_ROUNDS = 5;

/** Like `cluster.settle`, but with sites it first moves the leadership to `site`, which is the first one by default. */
export async function settleWithLeaderIn(
  cluster: TrialCluster,
  { patienceMs, needsLease }: Pick<TrialPlan, "patienceMs" | "needsLease">,
  site?: string,
): Promise<KnownLeader | null> {
  const { time, sites } = cluster;
  if (sites === undefined) return cluster.settle(patienceMs, needsLease);
  const wanted = nodesIn(sites.layout, site ?? leaderSiteOf(sites.layout));
  for (const untilMs = time.nowMs + patienceMs; time.nowMs < untilMs; ) {
    const leader = await cluster.settle(patienceMs, needsLease);
    if (leader === null || wanted.includes(leader.node)) return leader;
    sites.transfer(leader.node, wanted[0] ?? leader.node);
    await time.until(() => !cluster.isStillLeader(leader), TRANSFER_ROUNDS * (cluster.heartbeatMs + cluster.rttMs));
  }
  return null;
}

/** Two responses show how long a write takes. */
const WRITES_BEFORE_FAULT = 2;

/** @throws TrialTimeout, or the error of the fault */
export async function runTrial(cluster: TrialCluster, plan: TrialPlan): Promise<Trial> {
  const { writer } = plan;
  const wasWriting = writer?.isStarted === true;
  const endWrites = (): void => {
    if (!wasWriting) writer?.stop();
  };
  try {
    return await failOver(cluster, await leaderAtRandomMoment(cluster, plan, endWrites), plan, endWrites);
  } finally {
    endWrites();
  }
}

/** With short timeouts or a bad network, the leader can change by itself. The wait then starts again. */
async function leaderAtRandomMoment(
  cluster: TrialCluster,
  { writer, needsLease, patienceMs }: TrialPlan,
  endWrites: () => void,
): Promise<KnownLeader> {
  const { time } = cluster;
  for (const untilMs = time.nowMs + patienceMs; time.nowMs < untilMs; endWrites()) {
    const leader = await settleWithLeaderIn(cluster, { patienceMs, needsLease });
    if (leader === null) break;
    writer?.forget();
    await time.pass(cluster.rttMs + (1 + time.random()) * cluster.heartbeatMs);
    if (writer !== undefined) await passIntoWrite(time, writer, patienceMs);
    if (cluster.isStillLeader(leader)) return leader;
  }
  throw new TrialTimeout(time, patienceMs, "a healthy cluster");
}

/** Returns at a random moment of a write. */
async function passIntoWrite(time: TrialTime, writer: WritingClient, patienceMs: number): Promise<void> {
  const count = writer.responsesMs.length + WRITES_BEFORE_FAULT;
  writer.start();
  if (!(await time.until(() => writer.responsesMs.length >= count, patienceMs)))
    throw new TrialTimeout(time, patienceMs, "a write");
  const [beganMs = 0, endedMs = 0] = writer.responsesMs.slice(-2);
  await time.pass(time.random() * (endedMs - beganMs));
}

/**
 * The second half of a trial, for a caller that chooses the moment itself. It injects the fault at once, and heals it
 * after the failover or a timeout. It calls `onWritten` when it needs no more writes.
 * @throws TrialTimeout, or the error of the fault
 */
export async function failOver(
  cluster: TrialCluster,
  leader: KnownLeader,
  plan: TrialPlan,
  onWritten: () => void = () => undefined,
): Promise<Trial> {
  const failover = new Failover(cluster, leader, plan);
  const heal = async (): Promise<void> => {
    await failover.injected;
    await plan.fault.heal(leader.node);
  };
  const trial = await failover.measure(onWritten).catch(async (error: unknown) => {
    if (error instanceof TrialTimeout) await heal();
    throw error;
  });
  await heal();
  return trial;
}

/** Injects the fault when it is created, and collects what follows. */
class Failover {
  readonly injected: Promise<unknown>;
  readonly #time: TrialTime;
  readonly #leader: KnownLeader;
  readonly #plan: TrialPlan;
  readonly #faultMs: number;
  /** How long a response of the old leader takes to reach the client. */
  readonly #responseMs: number;
  readonly #events: TrialEvent[] = [];
  readonly #stopObserving: () => void;
  #failure: { readonly error: unknown } | null = null;

  constructor(cluster: TrialCluster, leader: KnownLeader, plan: TrialPlan) {
    this.#time = cluster.time;
    this.#leader = leader;
    this.#plan = plan;
    const layout = cluster.sites?.layout;
    this.#responseMs = layout ? rttBetween(layout, leaderSiteOf(layout), clientSiteOf(layout)) / 2 : 0;
    this.#stopObserving = cluster.observe((event) => this.#events.push(event));
    this.#faultMs = cluster.time.nowMs;
    this.injected = Promise.resolve(plan.fault.do(leader.node));
    this.injected.catch((error: unknown) => {
      this.#failure = { error };
    });
  }

  async measure(onWritten: () => void): Promise<Trial> {
    const { writer, needsLease } = this.#plan;
    try {
      const led = await this.#waitFor("a new leader", () => this.#ofSuccessor("leads"));
      const writes =
        writer && (await this.#waitFor("a write under the new leader", () => this.#writesAcross(writer, led.atMs)));
      onWritten();
      // The first new leader may be replaced before it holds its lease.
      const leased = needsLease ? await this.#waitFor("its lease", () => this.#ofSuccessor("leased")) : null;
      return {
        noticedMs: Math.max(0, this.#noticedAtMs(led) - this.#faultMs),
        ledMs: led.atMs - this.#faultMs,
        leasedMs: leased && leased.atMs - this.#faultMs,
        writes: writes ?? null,
        lostTerms: led.term - this.#leader.term - 1,
      };
    } finally {
      this.#stopObserving();
    }
  }

  #ofSuccessor(type: TrialEvent["type"]): TrialEvent | null {
    return this.#events.find((event) => event.type === type && event.term > this.#leader.term) ?? null;
  }

  /** The nodes that are cut off may campaign too, but that counts only if one of them wins. */
  #noticedAtMs(led: TrialEvent): number {
    const cutOff = [this.#leader.node, ...(this.#plan.fault.cutOff ?? [])];
    const counts = ({ type, node }: TrialEvent): boolean =>
      type === "campaigns" && (!cutOff.includes(node) || node === led.node);
    return Math.min(led.atMs, ...this.#events.filter(counts).map(({ atMs }) => atMs));
  }

  /**
   * Returns null until a response has come after `ledMs`. The outage is the longest gap until then, because the first
   * response of a live leader may reach this thread before the news of its election does. A distant client may get the
   * old leader's last response even after the election.
   */
  #writesAcross({ responsesMs }: WritingClient, ledMs: number): TrialWrites | null {
    const fromMs = this.#faultMs + this.#responseMs;
    const untilMs = Math.max(ledMs, fromMs);
    const gap = (responsesMs.at(-1) ?? 0) > untilMs ? longestGap(responsesMs, fromMs, untilMs) : null;
    if (gap === null) return null;
    return {
      wroteMs: gap.endedMs - this.#faultMs,
      gapMs: gap.endedMs - gap.beganMs,
      usualGapMs: usualGapMs(responsesMs, this.#faultMs),
    };
  }

  async #waitFor<Found>(what: string, find: () => Found | null): Promise<Found> {
    const { patienceMs } = this.#plan;
    await this.#time.until(() => this.#failure !== null || find() !== null, patienceMs);
    if (this.#failure !== null) throw this.#failure.error;
    const found = find();
    if (found === null) throw new TrialTimeout(this.#time, patienceMs, what);
    return found;
  }
}
