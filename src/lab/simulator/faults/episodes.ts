/** The conditions that last while progress is checked: something is slow, or a minority of the nodes has failed. */
import { CALL_TIMEOUT_MS } from "../../../lib/client/session/session-client.ts";
import type { Delays } from "../../checkers/progress.ts";
import type { Rng } from "../../rng.ts";
import type { SimulatedEnvironment, Site } from "../environment/environment.ts";
import { latencyOf } from "../environment/link-conditions.ts";
import type { SimulatedNode } from "../environment/node.ts";
import { drawMinority, FaultyMinority, type MinorityPlan } from "./minority.ts";

/** A time in which one thing is slow. What was slow before is fast again. */
export interface Episode extends MinorityPlan {
  /**
   * `ms` is added to each sync, or to each round trip to NATS. A throttled CPU stands still for `ms` of every 100 ms.
   */
  readonly slow: "disk" | "link" | "cpu" | "nothing";
  readonly of: "all" | "leader" | "follower" | "clients";
  readonly ms: number;
  /** A spike ends before anything can settle. */
  readonly isSpike?: boolean;
}

export interface EpisodeSite extends Site {
  /** What each node's link adds to a round trip to NATS. */
  readonly distanceMs: number;
  readonly episodes: readonly Episode[];
}

export const FULL_SPEED: Episode = { slow: "nothing", of: "all", ms: 0 };
/** The host of the clients whose progress is checked. */
export const CLIENT_HOST = "clients";
const PERIOD_MS = 100;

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
  (rng) => ({ slow: "disk", of: "all", ms: rng.scaled(200, 5000), minority: "down", hitsLeader: true }),
];

/**
 * What the episode adds to one commit of the best majority. A leader may keep its role with a disk
 * that is only a little slow.
 */
function commitMs({ slow, of, ms }: Episode): number {
  if (of === "follower") return 0;
  if (slow === "disk") return of === "leader" ? Math.min(ms, 250) : ms;
  return of === "all" ? 2 * ms : ms;
}

/** The time after which the waits must be short again: 5 s or 20 commits, and the syncs that were under way. */
export function settlingMs(episode: Episode, previous: Episode): number {
  if (episode.ms + previous.ms === 0) return 0;
  const handoverMs = episode.slow === "disk" && episode.of === "leader" ? HANDOVER_MS : 0;
  // A new leader must be elected, begins with the smallest window, and finds the calls of all that time waiting.
  const failoverMs = episode.minority ? 2000 + 20 * episode.ms : 0;
  return Math.max(5000, 20 * commitMs(episode)) + failoverMs + handoverMs + 2 * previous.ms;
}

export function delaysOf({ network, distanceMs, syncMs }: EpisodeSite, episode: Episode): Omit<Delays, "loadMs"> {
  const { hopMs, spikeMs } = latencyOf(network);
  const diskMs = episode.slow === "disk" ? commitMs(episode) : 0;
  return { networkMs: 6 * hopMs[1] + 3 * distanceMs + commitMs(episode) - diskMs, syncMs: syncMs[1] + diskMs, spikeMs };
}

/** A client raises `callTimeoutMs` to six syncs, as docs/timing.md advises. */
export function patientTimeoutMs({ episodes, syncMs }: EpisodeSite): number {
  const slowMs = Math.max(...episodes.map(({ slow, of, ms }) => (slow === "disk" && of !== "follower" ? ms : 0)));
  return Math.max(CALL_TIMEOUT_MS, Math.ceil(6 * (slowMs + syncMs[1])));
}

/** The episode of a mixed seed. The other workloads keep their timeouts, so things are only moderately slow. */
export function drawEpisode(rng: Rng, maySlow: boolean): Episode {
  const slowed = rng.pick(KINDS.slice(0, -1))(rng);
  if (maySlow && rng.chance(0.15)) return { ...slowed, ms: Math.min(60, Math.round(slowed.ms)) };
  return rng.chance(0.7) ? { ...FULL_SPEED, ...drawMinority(rng) } : FULL_SPEED;
}

export function drawDegradation(seed: number, rng: Rng): Episode[] {
  const other = (): Episode => rng.pick(KINDS.slice(0, -1))(rng);
  const first = KINDS[seed % KINDS.length]?.(rng) ?? FULL_SPEED;
  const spikes = rng.chance(0.4) && !first.minority ? [{ ...other(), isSpike: true }] : [];
  const last = rng.chance(0.5) || first.minority ? FULL_SPEED : other();
  return [first, ...spikes, last].map((episode) => ({ ...episode, ms: Math.round(episode.ms) }));
}

interface RunningEpisode {
  /** Resolves when the episode's removal, if any, has had its answer or its time. */
  readonly operatorDone: Promise<void>;
  readonly minority: FaultyMinority | null;
  /** Ends the episode's faults. Disks and links keep their speed until the next episode. */
  end(): void;
}

export function beginEpisode(
  deps: { environment: SimulatedEnvironment; setup: EpisodeSite },
  episode: Episode,
): RunningEpisode {
  const { cluster, conditions, loop, rng } = deps.environment;
  const { nodes, leader } = cluster;
  const { slow, of, ms } = episode;
  const victims = { all: nodes, leader: [leader], follower: [nodes.find((node) => node !== leader)], clients: [] }[of];
  let isOver = false;
  // The process stops for a part of each period, as under a CPU quota.
  const throttle = (node: SimulatedNode): void => {
    if (isOver) return;
    const { host } = node;
    if (host?.isPaused === false) loop.after(ms, () => host.resume());
    host?.pause();
    loop.after(PERIOD_MS, () => throttle(node));
  };
  conditions.extraHopMs.set(CLIENT_HOST, of === "clients" ? ms / 2 : 0);
  for (const node of nodes) {
    const slowPart = victims.some((victim) => victim === node) ? slow : "nothing";
    node.disk.slowMs = slowPart === "disk" ? ms : 0;
    conditions.extraHopMs.set(node.id, (deps.setup.distanceMs + (slowPart === "link" ? ms : 0)) / 2);
    if (slowPart === "cpu") loop.after(rng.unit() * PERIOD_MS, () => throttle(node));
  }
  const minority = episode.minority ? new FaultyMinority(deps.environment, episode) : null;
  return {
    minority,
    operatorDone: minority?.begin(deps.setup.timing.electionTimeoutMaxMs, () => isOver) ?? Promise.resolve(),
    end: () => {
      isOver = true;
    },
  };
}
