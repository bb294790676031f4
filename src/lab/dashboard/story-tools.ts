/** What a story does to the cluster, and how it waits for the result. */
import { setTimeout as sleep } from "node:timers/promises";
import type { Graft } from "../../lib/client/graft.ts";
import type { NodeView } from "../../lib/operations/diagnostics/trace/views.ts";
import type { Cluster } from "../cluster/cluster.ts";
import type { ClusterEvent } from "../cluster/events.ts";
import type { ActiveFault } from "../faults/active-fault.ts";
import type { Fault } from "../faults/fault.ts";
import { nodesOf } from "../faults/kinds-of-fault.ts";
import { faultText } from "../faults/write-fault.ts";
import type { Feed } from "./feed.ts";
import type { ElectionMoments } from "./history.ts";
import type { Leadership } from "./protocol.ts";

export interface StoryDeps {
  readonly cluster: Cluster;
  readonly feed: Feed;
  readonly nowMs: () => number;
  /** Brings the feed up to date. */
  readonly collect: () => Promise<void>;
  readonly client: () => Promise<Graft>;
  /** Sets the filter of the Store tab, in the namespace `default`. */
  readonly filterStore: (prefix: string) => void;
}

type FailureKey = `story.failed.${"tooSmall" | "changed" | "timedOut" | "notRecorded"}`;

/** A story cannot continue. `key` names the explanation in the page's catalog. */
export class StoryFailure extends Error {
  readonly key: FailureKey;

  constructor(key: FailureKey) {
    super(key);
    this.key = key;
  }
}

const POLL_MS = 100;
const WAIT_MS = 30_000;

export class StoryTools {
  readonly cluster: Cluster;
  readonly feed: Feed;
  readonly nowMs: () => number;
  readonly client: () => Promise<Graft>;
  readonly signal: AbortSignal;
  readonly #collect: () => Promise<void>;
  readonly #members: readonly string[];
  /** The fault that the story has injected and not yet ended. */
  #fault: Fault<string> | null = null;
  #isHealing = false;

  constructor({ cluster, feed, nowMs, client, collect }: StoryDeps, signal: AbortSignal) {
    this.cluster = cluster;
    this.feed = feed;
    this.nowMs = nowMs;
    this.client = client;
    this.signal = signal;
    this.#collect = collect;
    this.#members = [...cluster.nodeIds];
  }

  /** Returns whether an event shows a change of the cluster that the story has not made. */
  isUnplanned(event: ClusterEvent): boolean {
    if (this.#isHealing) return false;
    switch (event.type) {
      case "faultBegan":
        return !this.#isOwn(event.active);
      case "faultEnded":
        return this.#isOwn(event.active);
      case "nodeStopped":
        return this.#fault === null || !nodesOf(this.#fault).includes(event.node);
      case "nodeStarted":
        return !this.#members.includes(event.node);
      case "nodeRemoved":
        return true;
      case "stateChange":
        return event.cause === "timeoutNow";
      default:
        return false;
    }
  }

  /** Returns the first result of `check` that is neither null, undefined nor false. */
  async until<Result>(
    check: () => Promise<Result | null | undefined | false> | Result | null | undefined | false,
  ): Promise<Result> {
    for (const untilMs = this.nowMs() + WAIT_MS; this.nowMs() < untilMs; ) {
      await this.#collect();
      this.signal.throwIfAborted();
      const result = await check();
      if (result !== null && result !== undefined && result !== false) return result;
      await sleep(POLL_MS, undefined, { signal: this.signal });
    }
    throw new StoryFailure("story.failed.timedOut");
  }

  /** Returns the latest traced state of a node, or null if the node is down. */
  view(node: string): NodeView | null {
    const found = this.feed.history.nodesAt(this.nowMs()).find(({ id }) => id === node);
    return found === undefined || found.isDown ? null : found.view;
  }

  /** Ends all faults, and returns the leadership once every node follows it. */
  async healthy(nodesMin: number): Promise<Leadership> {
    if (this.cluster.nodeIds.length < nodesMin) throw new StoryFailure("story.failed.tooSmall");
    this.#isHealing = true;
    await this.cluster.heal();
    this.#isHealing = false;
    return this.until(() => {
      const current = this.feed.leaderships.at(-1);
      const follows = (id: string) =>
        this.view(id)?.leader === current?.leader && this.view(id)?.term === current?.term;
      return current?.untilMs === null && this.cluster.nodeIds.every(follows) && current;
    });
  }

  /** The fault lasts for as long as the reader takes. */
  inject(fault: Fault<string>): Promise<void> {
    this.signal.throwIfAborted();
    this.#fault = fault;
    return this.cluster.inject(fault, { forMs: null });
  }

  /** Ends the story's own fault. The faults that the user has injected go on. */
  async endFault(): Promise<void> {
    const own = this.cluster.faults.filter((active) => this.#isOwn(active));
    this.#fault = null;
    for (const active of own) await this.cluster.endFault(active);
  }

  /** Waits until a leader of a term after `term` has been explained and has committed its first entry. */
  electionAfter(term: number): Promise<Leadership & ElectionMoments> {
    return this.until(() => {
      const next = this.feed.leaderships.findLast((one) => one.term > term && one.why !== null);
      const moments = next === undefined ? null : this.feed.history.election(next);
      return next !== undefined && moments !== null && moments.endMs > moments.wonMs && { ...next, ...moments };
    });
  }

  /** Waits until `node` follows a leader and has applied all that the leader had committed before. */
  async caughtUp(node: string): Promise<NodeView> {
    const leader = await this.cluster.waitForLeader();
    const { commit, term } = await this.until(() => this.view(leader));
    return this.until(() => {
      const view = this.view(node);
      return view !== null && view.term >= term && view.applied >= commit && view;
    });
  }

  #isOwn({ fault }: ActiveFault): boolean {
    return this.#fault !== null && faultText(fault) === faultText(this.#fault);
  }
}
