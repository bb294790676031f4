/**
 * Chooses the kinds of fault in a run and their frequencies. The seed decides unless a profile is requested. Some runs
 * have only a few kinds and others have all, because each mix finds bugs that the other hides (swarm testing, Groce et
 * al., 2012).
 */
import type { Rng } from "../../scenario/rng.ts";

interface Profile {
  /** The kinds that the profile emphasizes. Other kinds occur less often. An empty list emphasizes none. */
  readonly kinds: readonly string[];
  /** Uses the maximum supported clock drift and lease duration, and election timeouts with little spread. */
  readonly isTight: boolean;
  /**
   * Takes snapshots after few entries and keeps no entries behind them, so that any lagging follower needs a snapshot.
   */
  readonly isShort: boolean;
}

const about = (...kinds: readonly string[]): Profile => ({ kinds, isTight: false, isShort: false });

export const PROFILES: Readonly<Record<string, Profile>> = {
  any: about(),
  crashes: about(
    "kill",
    "powerLoss",
    "powerLossOfAll",
    "close",
    "strickenAfterWords",
    "brokenElection",
    "failingSync",
    "rollback",
  ),
  network: about(
    "cutOneWay",
    "cutBothWays",
    "partition",
    "deafOrMute",
    "storm",
    "blackHole",
    "clog",
    "falseHint",
    "brokerRestart",
  ),
  disks: about("slowDisk", "failingSync", "fullDisk", "lostDisk", "damagedLog", "damagedSnapshot", "powerLoss"),
  members: about("addMember", "removeMember", "lostDisk", "transfer", "partition", "kill"),
  logs: about("favourite", "laggard", "isolatedLeader", "blackHole", "slowDisk", "storm", "powerLoss"),
  snapshots: {
    ...about("favourite", "laggard", "isolatedLeader", "damagedSnapshot", "slowDisk", "lostDisk", "addMember"),
    isShort: true,
  },
  clocks: {
    ...about(
      "isolatedLeader",
      "comatoseLeader",
      "sleepingLeader",
      "bornWitnesses",
      "restlessLead",
      "changeLease",
      "suspend",
      "kill",
      "falseHint",
    ),
    isTight: true,
  },
  coordination: about("kill", "pause", "isolatedLeader", "transfer", "storm", "slowDisk", "brokerRestart", "rollback"),
};

/** Greedy clients take the place of all faults (`greedy-run.ts`). No seed draws this profile. */
export const GREEDY_PROFILE = "greedy";

/** Disks, links and CPUs change their speed under a steady load (`degraded/run.ts`). No seed draws this profile. */
export const DEGRADED_PROFILE = "degraded";

/** Replicas run a schedule and shards under faults of their own (`jobs/run.ts`). No seed draws this profile. */
export const JOBS_PROFILE = "jobs";

/** Pushed changes and grants are lost, repeated and late (`streams/run.ts`). No seed draws this profile. */
export const STREAMS_PROFILE = "streams";

/** The profiles that can be requested. */
export const PROFILE_NAMES: readonly string[] = [
  ...Object.keys(PROFILES),
  GREEDY_PROFILE,
  DEGRADED_PROFILE,
  JOBS_PROFILE,
  STREAMS_PROFILE,
];

export const profileNamed = (name: string): Profile => PROFILES[name] ?? about();

export const drawProfile = (rng: Rng): string => (rng.chance(0.2) ? "any" : rng.pick(Object.keys(PROFILES)));

/** The share of runs with the coordination workload, apart from those of its own profile, which all have it. */
const COORDINATION_SHARE = 0.03;

export const drawsCoordination = (rng: Rng, profile: string): boolean =>
  profile === "coordination" || rng.chance(COORDINATION_SHARE);

/**
 * Returns the relative frequency of each kind. A kind that is missing from the map never occurs. The kinds in
 * `frequent` occur more often under every profile.
 */
export function drawWeights(
  rng: Rng,
  profile: string,
  kinds: readonly string[],
  frequent: readonly string[] = [],
): Map<string, number> {
  const { kinds: main } = profileNamed(profile);
  const mood = rng.between(0.15, 0.9);
  const weights = new Map<string, number>();
  for (const kind of kinds) {
    const isMain = main.includes(kind);
    const isFrequent = frequent.includes(kind);
    if (rng.chance(isMain || isFrequent ? 0.8 : main.length > 0 ? mood / 2 : mood))
      weights.set(kind, rng.scaled(0.3, 3) * (isMain ? 4 : isFrequent ? 3 : 1));
  }
  return weights.size > 0 ? weights : new Map(kinds.map((kind) => [kind, 1]));
}

export function pickWeighted(rng: Rng, weights: ReadonlyMap<string, number>): string {
  let left = rng.unit() * [...weights.values()].reduce((sum, weight) => sum + weight, 0);
  for (const [kind, weight] of weights) {
    left -= weight;
    if (left < 0) return kind;
  }
  return [...weights.keys()][0] ?? "";
}
