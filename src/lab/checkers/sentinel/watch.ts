/**
 * Attaches a sentinel to a cluster over NATS, without the cluster's cooperation. It uses one connection, which `close`
 * releases.
 */

import { GraftSentinel } from "./graft-sentinel.ts";
import type { OnViolation } from "./invariants.ts";
import { type ObserverLinkOptions, observeGraft, observeRaft } from "./observer-link.ts";
import { Sentinel, type SentinelStats } from "./sentinel.ts";

export interface SentinelWatchOptions extends ObserverLinkOptions {
  readonly protocol: "raft" | "graft";
}

/** `unreadable` counts frames that no node of the cluster would have accepted. `gaps` counts disconnections. */
export type WatchStats = SentinelStats & { readonly unreadable: number; readonly gaps: number };

export interface SentinelWatch {
  readonly sighted: WatchStats;
  close(): Promise<void>;
}

/** Resolves once all subscriptions are active. @throws GraftError NATS_UNREACHABLE, NATS_REFUSED, INVALID_OPTION */
export async function watchCluster(
  { protocol, ...options }: SentinelWatchOptions,
  onViolation: OnViolation,
): Promise<SentinelWatch> {
  const sentinel = protocol === "raft" ? new Sentinel(onViolation) : new GraftSentinel(onViolation);
  const observer =
    sentinel instanceof Sentinel
      ? await observeRaft(options, {
          onFrame: (frame) => sentinel.handle(frame),
          onApplied: (message) => sentinel.handleApplied(message),
        })
      : await observeGraft(options, (message) => sentinel.handle(message));
  return {
    get sighted() {
      return { ...sentinel.sighted, ...observer.counters };
    },
    close: () => observer.close(),
  };
}
