/**
 * Chooses the workloads and the kinds of fault in a run. The seed decides unless a profile is requested. Some runs
 * have only a few kinds and others have all, because each mix finds bugs that the other hides (swarm testing, Groce et
 * al., 2012).
 */
import type { Rng } from "../../rng.ts";

/**
 * The chance that a mixed seed has each workload. The loads are drawn only in `LOADED_SHARE` of the seeds,
 * so that they meet often.
 */
const SHARES = { bystander: 1, keys: 1, locks: 0.03, watches: 0.06, machine: 0.15, schedules: 0.07, shards: 0.07 };
const LOAD_SHARES = { largeReads: 0.6, steadyWrites: 0.6, massExpiry: 0.35, greedy: 0.25 };
const LOADED_SHARE = 0.18;

export type WorkloadName = keyof typeof SHARES | keyof typeof LOAD_SHARES;
export const LOADS: readonly string[] = Object.keys(LOAD_SHARES);

interface Profile {
  /** Every run of the profile has these workloads. If the profile was requested, it has only them and the bystander. */
  readonly workloads?: readonly WorkloadName[];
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
    "busyRoutes",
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
    "busyRoutes",
    "brokerRestart",
  ),
  disks: about(
    "slowDisk",
    "failingSync",
    "fullDisk",
    "lostDisk",
    "damagedLog",
    "damagedSnapshot",
    "decayingDisk",
    "powerLoss",
  ),
  members: about("addMember", "removeMember", "lostDisk", "oldHostReturns", "transfer", "partition", "kill"),
  logs: about("favourite", "laggard", "isolatedLeader", "blackHole", "slowDisk", "storm", "powerLoss"),
  snapshots: {
    ...about(
      "favourite",
      "laggard",
      "isolatedLeader",
      "damagedSnapshot",
      "decayingDisk",
      "slowDisk",
      "lostDisk",
      "addMember",
    ),
    isShort: true,
  },
  clocks: {
    ...about(
      "isolatedLeader",
      "comatoseLeader",
      "sleepingLeader",
      "slewedLeader",
      "slewedNode",
      "bornWitnesses",
      "restlessLead",
      "changeLease",
      "suspend",
      "kill",
      "falseHint",
    ),
    isTight: true,
  },
  coordination: {
    ...about("kill", "pause", "isolatedLeader", "transfer", "storm", "slowDisk", "brokerRestart", "rollback"),
    workloads: ["keys", "locks"],
  },
};

/**
 * No seed draws these, but mixed seeds have their workloads. In the first two nothing is broken, so they
 * demand more (`setup.ts`).
 */
const PRESETS: Readonly<Record<string, Profile>> = {
  greedy: { ...about(), workloads: ["greedy"] },
  degraded: { ...about(), workloads: ["steadyWrites"] },
  jobs: { ...about("kill"), workloads: ["schedules", "shards"] },
  streams: { ...about("kill", "pause", "isolatedLeader"), workloads: ["watches"] },
};

/** The profiles that can be requested. */
export const PROFILE_NAMES: readonly string[] = Object.keys({ ...PROFILES, ...PRESETS });

export const profileNamed = (name: string): Profile => PROFILES[name] ?? PRESETS[name] ?? about();

export const drawProfile = (rng: Rng): string => (rng.chance(0.2) ? "any" : rng.pick(Object.keys(PROFILES)));

export function drawWorkloads(rng: Rng, profile: string, isMixed: boolean): WorkloadName[] {
  const { workloads } = profileNamed(profile);
  if (workloads !== undefined && !isMixed) return ["bystander", ...workloads];
  const shares = Object.entries({ ...SHARES, ...(rng.chance(LOADED_SHARE) && LOAD_SHARES) }) as [
    WorkloadName,
    number,
  ][];
  return shares.filter(([name, share]) => rng.chance(share) || workloads?.includes(name)).map(([name]) => name);
}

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
