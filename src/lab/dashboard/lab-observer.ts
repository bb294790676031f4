/**
 * Feeds the dashboard from a cluster that runs in this process.
 *
 * The timeline shows the cluster's events, such as elections and faults. They arrive even while no page is open, so the
 * timeline has no gaps. The charts show the nodes' traces. Those are requested only while a page is open, and
 * after the first election, so the charts have a gap for each time without a page.
 */

import { within } from "../../lib/platform/deadline.ts";
import type { Timing } from "../../lib/raft/core/types.ts";
import type { Cluster } from "../cluster/cluster.ts";
import { type ClusterEvent, endOfFault } from "../cluster/events.ts";
import type { ActiveFault } from "../faults/active-fault.ts";
import { amongNodes } from "../faults/sites.ts";
import type { CancellableTimers } from "./cancellable-timers.ts";
import { faultMark } from "./fault-mark.ts";
import { FEED_PERIOD_MS, type Feed } from "./feed.ts";
import { OBSERVED_FOR_MS } from "./gaps.ts";
import type { FaultMark } from "./protocol.ts";
import { sharedClockMs } from "./shared-clock.ts";

export interface ObserverEnvironment {
  readonly timers: CancellableTimers;
  readonly nowMs: () => number;
}

interface MarkedFault {
  readonly markId: number;
  readonly active: ActiveFault;
  readonly statement: string;
  readonly fromMs: number;
  readonly endsAtMs: number | null;
}

/** The store is read in every third period. */
const STORE_PERIODS = 3;
/** The first election is collected at this interval, until its leader has committed an entry. */
const FIRST_ELECTION_MS = 200;
/** A leader whose disk is stuck must not keep the nodes recording while no page is open. */
const FIRST_COLLECTIONS_MAX = 25;
/** A node that has not answered within this time is paused or hung. */
const ANSWER_MS = 500;

export class LabObserver {
  /** The prefix of the keys that the page lists. */
  prefix = "";
  namespace = "default";
  readonly #feed: Feed;
  readonly #environment: ObserverEnvironment;
  readonly #originMs: number;
  /** Each node has at most one outstanding request, so requests to a paused node do not pile up. */
  readonly #requests = new Map<string, Promise<void>>();
  /** The faults that are in force, by their ids. A fault that returns after it was hidden gets a new mark. */
  readonly #inForce = new Map<number, MarkedFault>();
  readonly #nodeSites = new Map<string, string | null>();
  #marks = 0;
  #running: { readonly cluster: Cluster; readonly timing: Timing } | null = null;
  #stopTicking: (() => void) | null = null;
  #cancelFirstCollection: (() => void) | null = null;
  #periods = 0;

  constructor(feed: Feed, environment: ObserverEnvironment) {
    this.#feed = feed;
    this.#environment = environment;
    this.#originMs = sharedClockMs() - environment.nowMs();
    feed.observed(0, Number.POSITIVE_INFINITY);
  }

  /** The site of each node. A removed node stays listed, because the page can go back to its time. */
  get nodeSites(): ReadonlyMap<string, string | null> {
    return this.#nodeSites;
  }

  start(cluster: Cluster, timing: Timing): void {
    this.#running = { cluster, timing };
    this.#placeNewNodes();
    this.#feed.record(cluster.nodeIds.map((node) => ({ atMs: 0, node, status: "starting" })));
    // A majority may have elected a leader before the last node has started.
    if (this.#feed.hasLeaderships) this.#scheduleFirstCollection(FIRST_COLLECTIONS_MAX);
  }

  event(event: ClusterEvent, atMs: number): void {
    const feed = this.#feed;
    switch (event.type) {
      case "leaderChange":
        if (this.#running !== null && !feed.hasLeaderships) this.#scheduleFirstCollection(FIRST_COLLECTIONS_MAX);
        return feed.leaderElected(event.node, event.term, atMs);
      case "stateChange":
        return event.from === "leader" ? feed.leaderLost(event.node, atMs) : undefined;
      case "why":
        return feed.explain(event.why, this.#running?.timing.heartbeatMs ?? 0);
      case "nodeStarted":
        return this.#placeNewNodes();
      case "nodeStopped":
      case "nodeRemoved":
        return this.#stopped(event.node, event.type === "nodeStopped" ? "down" : "removed", atMs);
      case "faultBegan": {
        this.#marks += 1;
        const { active, statement } = event;
        const marked = { markId: this.#marks, active, statement, fromMs: atMs, endsAtMs: endOfFault(event, atMs) };
        this.#inForce.set(active.id, marked);
        this.#mark(marked);
        return this.#listFaults();
      }
      case "faultEnded":
        feed.faultEnded(this.#inForce.get(event.active.id)?.markId ?? 0, atMs);
        this.#inForce.delete(event.active.id);
        this.#listFaults();
    }
  }

  setWatched(isWatched: boolean): void {
    this.#stopTicking?.();
    this.#stopTicking = isWatched ? this.#environment.timers.every(FEED_PERIOD_MS, () => this.#tick()) : null;
    const nowMs = this.#environment.nowMs();
    this.#feed.observed(nowMs, isWatched ? OBSERVED_FOR_MS : Number.POSITIVE_INFINITY);
    this.#feed.restartSample(nowMs);
    if (isWatched) void this.collect();
    else this.#stopTracing();
  }

  /** Resolves once the feed holds the records of all nodes that answer. */
  async collect(): Promise<void> {
    await within(Promise.all(this.#request(null)), ANSWER_MS);
  }

  close(): void {
    this.#cancelFirstCollection?.();
    this.setWatched(false);
    this.#running = null;
  }

  /** A partition that names a site also separates the nodes that join the site later, so its mark is sent again. */
  #placeNewNodes(): void {
    const known = this.#nodeSites.size;
    for (const [id, site] of this.#running?.cluster.places.nodeSites ?? []) this.#nodeSites.set(id, site);
    if (this.#nodeSites.size > known) for (const marked of this.#inForce.values()) this.#mark(marked);
  }

  #mark({ markId, active, statement, fromMs }: MarkedFault): void {
    this.#feed.fault(faultMark(markId, amongNodes(active.fault, this.#nodeSites), fromMs, statement));
  }

  #listFaults(): void {
    const faults = [...this.#inForce.values()].map(({ active: { id, hits }, markId, statement, endsAtMs }) => ({
      id,
      markId,
      statement,
      hits,
      endsAtMs,
    }));
    this.#feed.set({ type: "faults", faults: faults.sort((a, b) => a.id - b.id) });
  }

  /** The peers of a crashed node may react before the supervisor has seen its thread end. */
  #stopped(node: string, status: "down" | "removed", seenAtMs: number): void {
    const atMs = Math.min(seenAtMs, this.#crashedAtMs(node) ?? seenAtMs);
    const lastAtMs = this.#feed.history.between(atMs, seenAtMs).findLast((one) => one.node === node)?.atMs ?? atMs;
    this.#feed.record([{ atMs: lastAtMs, node, status, isKey: true }]);
    this.#feed.leaderLost(
      node,
      Math.max(lastAtMs, this.#feed.leaderships.findLast(({ leader }) => leader === node)?.fromMs ?? 0),
    );
    if (this.#stopTicking === null) this.#feed.flush(seenAtMs);
  }

  #crashedAtMs(node: string): number | null {
    const isCrash = ({ kind, nodes, untilMs }: FaultMark) =>
      kind === "crash" && untilMs === null && nodes.includes(node);
    return this.#feed.faults.find(isCrash)?.fromMs ?? null;
  }

  #tick(): void {
    const nowMs = this.#environment.nowMs();
    this.#feed.observed(nowMs);
    this.#feed.tick(nowMs);
    this.#periods += 1;
    if (this.#inForce.size > 0) this.#listFaults();
    const cluster = this.#running?.cluster;
    const source = cluster?.leader ?? cluster?.nodeIds.find((id) => cluster.node(id).running) ?? null;
    this.#request(this.#periods % STORE_PERIODS === 1 ? source : null);
  }

  /** The nodes run in this process, so they have slept in each of its gaps. */
  #awakeMs(): number {
    const nowMs = this.#environment.nowMs();
    const gap = this.#feed.gapsUpTo(nowMs).at(-1);
    return gap === undefined ? Number.POSITIVE_INFINITY : nowMs - (gap.untilMs ?? nowMs);
  }

  #scheduleFirstCollection(attempts: number): void {
    const collect = () => void this.#collectFirstElection(attempts);
    this.#cancelFirstCollection = this.#environment.timers.after(FIRST_ELECTION_MS, collect);
  }

  async #collectFirstElection(attempts: number): Promise<void> {
    await this.collect();
    if (this.#stopTicking !== null || this.#running === null) return;
    const isWaiting = this.#feed.leaderships[0]?.firstCommit?.isDone !== true;
    if (isWaiting && attempts > 1) this.#scheduleFirstCollection(attempts - 1);
    else this.#stopTracing();
  }

  #stopTracing(): void {
    const cluster = this.#running?.cluster;
    for (const id of cluster?.nodeIds ?? []) cluster?.node(id).stopTrace();
  }

  /** `storeSource` is the node whose store is read. */
  #request(storeSource: string | null): Promise<void>[] {
    const cluster = this.#running?.cluster;
    if (cluster === undefined) return [];
    return cluster.nodeIds.map((id) => {
      const request =
        this.#requests.get(id) ??
        this.#collectFrom(cluster, id, id === storeSource).finally(() => this.#requests.delete(id));
      this.#requests.set(id, request);
      return request;
    });
  }

  async #collectFrom(cluster: Cluster, node: string, withStore: boolean): Promise<void> {
    const { prefix } = this;
    const handle = cluster.node(node);
    if (!handle.running) return;
    // The call fails if the node stops meanwhile, and an event reports that.
    const trace = await handle
      .trace({ originMs: this.#originMs, storePrefix: withStore ? prefix : null, namespace: this.namespace })
      .catch(() => null);
    if (trace === null) return;
    this.#feed.record(trace.records, trace.entries);
    this.#feed.measure(trace.measurements, this.#awakeMs());
    if (trace.store !== null) this.#feed.set({ type: "store", node, prefix, store: trace.store });
  }
}
