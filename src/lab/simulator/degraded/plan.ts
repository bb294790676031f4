/** Draws the load of a degraded run and its episodes, and says what the cluster owes its clients in each episode. */
import type { Rng } from "../../scenario/rng.ts";

/** A time in which one thing is slow. What was slow before is fast again. */
export interface Episode {
  /** `ms` is added to each sync, or to each round trip to NATS. A throttled CPU stands still for `ms` of every 100 ms. */
  readonly slow: "disk" | "link" | "cpu" | "nothing";
  readonly of: "all" | "leader" | "follower" | "clients";
  readonly ms: number;
  /** A spike ends before anything can settle. */
  readonly isSpike?: boolean;
  /** The leader is killed as the episode begins, and stays down. */
  readonly killsLeader?: boolean;
}

export interface DegradedPlan {
  readonly episodes: readonly Episode[];
  readonly writers: number;
  /** The rate of all writers together. */
  readonly putsPerSecond: number;
  readonly valueBytes: number;
}

const HEALTHY: Episode = { slow: "nothing", of: "all", ms: 0 };

/** A longer run has a lower rate, which keeps it cheap. */
const PUTS_MAX = 350;

/** The time within which a leader with a slow disk has handed over, besides some of its syncs. */
const HANDOVER_MS = 10_000;

/** The kinds take turns as the first episode, so consecutive seeds cover all of them. */
const KINDS: readonly ((rng: Rng) => Episode)[] = [
  (rng) => ({ slow: "disk", of: "all", ms: rng.scaled(30, 500) }),
  (rng) => ({ slow: "disk", of: "all", ms: rng.scaled(500, 5000) }),
  (rng) => ({ slow: "disk", of: "leader", ms: rng.scaled(30, 2000) }),
  (rng) => ({ slow: "disk", of: "follower", ms: rng.scaled(100, 5000) }),
  (rng) => ({ slow: "link", of: "all", ms: rng.scaled(20, 100) }),
  (rng) => ({ slow: "link", of: rng.pick(["leader", "follower", "clients"] as const), ms: rng.scaled(40, 200) }),
  (rng) => ({ slow: "cpu", of: rng.pick(["all", "leader", "follower"] as const), ms: rng.between(30, 80) }),
  (rng) => ({ slow: "disk", of: "all", ms: rng.scaled(200, 5000), killsLeader: true }),
];

/** What the episode adds to one commit of the best majority. A leader may keep its role with a disk that is only a little slow. */
export function commitMs({ slow, of, ms }: Episode): number {
  if (of === "follower") return 0;
  if (slow === "disk") return of === "leader" ? Math.min(ms, 250) : ms;
  return of === "all" ? 2 * ms : ms;
}

/** The time after which the waits must be short again: 5 s or 20 commits, and the syncs that were under way. */
export function settlingMs(episode: Episode, previous = HEALTHY): number {
  const handoverMs = episode.slow === "disk" && episode.of === "leader" ? HANDOVER_MS : 0;
  // A new leader must be elected, begins with the smallest window, and finds the calls of all that time waiting.
  const failoverMs = episode.killsLeader ? 2000 + 20 * episode.ms : 0;
  return Math.max(5000, 20 * commitMs(episode)) + failoverMs + handoverMs + 2 * previous.ms;
}

/** A put waits for the commit before its own. The longest wait allows for a new segment of the log, which takes more syncs. */
export const putMsMax = (episode: Episode): { median: number; longest: number } => ({
  median: 2.2 * commitMs(episode) + 50,
  longest: 5 * commitMs(episode) + 400,
});

export const durationMs = (episode: Episode, previous?: Episode): number =>
  episode.isSpike ? 200 + episode.ms : settlingMs(episode, previous) + 1000 + 2 * putMsMax(episode).longest;

export function drawPlan(seed: number, rng: Rng): DegradedPlan {
  const other = (): Episode => rng.pick(KINDS.slice(0, -1))(rng);
  const first = KINDS[seed % KINDS.length]?.(rng) ?? HEALTHY;
  const spikes = rng.chance(0.4) && !first.killsLeader ? [{ ...other(), isSpike: true }] : [];
  // With a node down, the majority needs every other node.
  const last = rng.chance(0.5) || first.killsLeader ? HEALTHY : other();
  const episodes = [first, ...spikes, last].map((episode) => ({ ...episode, ms: Math.round(episode.ms) }));
  const seconds = episodes.reduce((sum, episode, at) => sum + durationMs(episode, episodes[at - 1]), 0) / 1000;
  return {
    episodes,
    writers: rng.pick([1, 1, 2, 5]),
    putsPerSecond: Math.max(2, Math.ceil(PUTS_MAX / seconds)),
    valueBytes: rng.pick([100, 4000, 4000, 6000]),
  };
}
