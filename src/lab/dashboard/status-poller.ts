/**
 * Feeds the page with the alarms and the jobs. It asks as `graft status` does, so the page shows every
 * alarm that the command shows.
 */
import { alarmText } from "../../i18n/status-messages.ts";
import { hasCode } from "../../lib/client/calls/store-access.ts";
import type { OperatorChannel } from "../../lib/operations/operator/channel.ts";
import { isNonMember, type MemberStatus } from "../../lib/operations/operator/cluster-status.ts";
import { requestJobs } from "../../lib/operations/operator/jobs.ts";
import type { NodeStatus } from "../../lib/operations/operator/node-status.ts";
import { requestStatus, STATUS_TIMEOUT_MS } from "../../lib/operations/operator/status.ts";
import { type Feed, inBothLanguages } from "./feed.ts";
import type { ObserverEnvironment } from "./lab-observer.ts";
import { ShownCluster } from "./shown-cluster.ts";

const PERIOD_MS = 1000;
const JOBS_TIMEOUT_MS = 5000;
/** A request that NATS has refused is repeated after this time, because the permissions may have been reloaded. */
export const REFUSED_MS = 30_000;

export class StatusPoller {
  /** The page lists the jobs that match this. */
  filter = "";
  readonly #feed: Feed;
  readonly #environment: ObserverEnvironment;
  readonly #channel: () => Promise<OperatorChannel>;
  readonly #shown: ShownCluster;
  #stopPolling: (() => void) | null = null;
  #isPolling = false;
  #refusedUntilMs = 0;
  #nodes: readonly MemberStatus[] = [];

  constructor(
    feed: Feed,
    environment: ObserverEnvironment,
    channel: () => Promise<OperatorChannel>,
    shown = new ShownCluster(null),
  ) {
    this.#shown = shown;
    this.#feed = feed;
    this.#environment = environment;
    this.#channel = channel;
  }

  setWatched(isWatched: boolean): void {
    this.#stopPolling?.();
    this.#stopPolling = isWatched ? this.#environment.timers.every(PERIOD_MS, () => void this.#poll()) : null;
    if (isWatched) void this.#poll();
  }

  /** Whether the latest status shows that the sender of a reply is no member, although it may have a member's id. */
  isFromNonMember({ id, incarnation }: Pick<NodeStatus, "id" | "incarnation">): boolean {
    const senders = this.#nodes.filter(
      (node) => node.id === id && node.detail && node.detail.incarnation === incarnation,
    );
    return senders.length > 0 && senders.every(isNonMember);
  }

  async #poll(): Promise<void> {
    const { filter } = this;
    if (this.#isPolling || this.#environment.nowMs() < this.#refusedUntilMs) return;
    this.#isPolling = true;
    try {
      const channel = await this.#channel();
      const status = await requestStatus(channel, STATUS_TIMEOUT_MS, this.#shown.expectedId);
      if (!this.#shown.follow(status)) return this.#feed.set({ type: "jobs", filter, view: null });
      this.#nodes = status.nodes;
      const alarms = status.alarms.map((alarm) => inBothLanguages((language) => alarmText(alarm, language)));
      this.#feed.set({ type: "alarms", alarms });
      this.#feed.set({ type: "jobs", filter, view: await requestJobs(channel, status, { filter }, JOBS_TIMEOUT_MS) });
    } catch (error) {
      // The page names the cause as a blind spot, and keeps the last alarms.
      if (hasCode(error, "NATS_REFUSED")) this.#refusedUntilMs = this.#environment.nowMs() + REFUSED_MS;
      this.#feed.set({ type: "jobs", filter, view: null });
    } finally {
      this.#isPolling = false;
    }
  }
}
