/** Draws what a seed runs: its workloads, its cluster, and the speed of its links, disks and CPUs. */
import { TRAILING_ENTRIES } from "../../../lib/raft/core/state.ts";
import { DEFAULT_TIMING, DRIFT_MAX, FEATURE_LEVEL_MAX, type Timing } from "../../../lib/raft/core/types.ts";
import { DEFAULT_NAMESPACE } from "../../../lib/service/ports/store.ts";
import type { Rng } from "../../rng.ts";
import { drawGreedyLoad, type GreedyLoad } from "../../workload/greedy/greedy-load.ts";
import { drawDegradation, drawEpisode, type EpisodeSite, FULL_SPEED, settlingMs } from "../faults/episodes.ts";
import { drawProfile, drawWorkloads, LOADS, profileNamed, type WorkloadName } from "../faults/profiles.ts";
import { type DrillName, drawDrills } from "./drills/drills.ts";

/** What the caller fixes. The seed decides the rest. */
export interface SetupChoices {
  readonly seed: number;
  /** The initial number of voters, or null to let the seed decide. */
  readonly nodes: number | null;
  /** The fault profile (see `faults/profiles.ts`). Default: null, which lets the seed decide. */
  readonly profile?: string | null;
}

export interface Setup extends EpisodeSite {
  readonly profile: string;
  readonly workloads: readonly WorkloadName[];
  readonly drills: readonly DrillName[];
  /** Each gets a workload `locks` of its own, with the same names of keys and locks. */
  readonly namespaces: readonly string[];
  readonly voters: number;
  readonly leaseMs: number;
  /** At formation. Level 1 stands for a cluster that has just been upgraded. */
  readonly featureLevel: number;
  /** Whether the nodes found and join the cluster by the formation protocol. Otherwise the operator forms it. */
  readonly isSelfFormed: boolean;
  /** The id of the node of a stray cluster that runs beside the real one, or null if there is none. */
  readonly strayId: string | null;
  /** The bandwidth of each node's link in bytes per second. */
  readonly nodeRate: number;
  /** Whether the first phase has faults, and how long it lasts. */
  readonly hasFaults: boolean;
  readonly faultMs: number;
  /** False if things are only slow. No call may then fail, and no claim may be lost. */
  readonly mayFail: boolean;
  /** That of the clients of `keys` and `locks`. */
  readonly callTimeoutMs: number;
  readonly greedy: GreedyLoad;
  readonly writes: { readonly writers: number; readonly putsPerSecond: number; readonly valueBytes: number };
}

type Timed = readonly [timing: Timing, ...networks: string[]];

function timeouts(min: number, max: number, heartbeatMs: number, earlyStartStepMs: number): Timing {
  return { electionTimeoutMinMs: min, electionTimeoutMaxMs: max, heartbeatMs, earlyStartStepMs };
}

const USUAL: Timed = [DEFAULT_TIMING, "machine", "lan", "cloud"];
/** The followers' timers expire almost together, so votes split repeatedly. */
const HARDLY_SPREAD: readonly Timed[] = [
  [timeouts(200, 208, 40, 1), "machine", "lan"],
  [timeouts(2_000, 2_040, 300, 1), "machine", "lan"],
];
const TIMINGS: readonly Timed[] = [
  USUAL,
  [timeouts(1_000, 2_000, 200, 20), "lan", "cloud"],
  [timeouts(3_000, 6_000, 1_000, 50), "cloud", "wan"],
  // The timeouts of NATS's own Raft.
  [timeouts(4_000, 9_000, 1_000, 50), "lan", "cloud", "wan"],
  [timeouts(150, 300, 50, 5), "machine", "lan"],
  [timeouts(50, 100, 15, 2), "machine"],
  ...HARDLY_SPREAD.slice(0, 1),
];

/** Ranges of sync durations, in minimum election timeouts. */
const SYNCS = { fast: [0.0002, 0.002], typical: [0.001, 0.03], barelyAdequate: [0.02, 0.4] } as const;

/** These workloads adapt their pace to any timeouts, write no value twice, and need no feature level to begin with. */
const ADAPTABLE: readonly WorkloadName[] = ["bystander", "keys", "locks"];

/** The chance that a mixed seed at the highest feature level runs the formation protocol. */
const SELF_FORMED_SHARE = 0.55;

/** The chance that a mixed seed which the operator forms has a stray cluster. */
const STRAY_SHARE = 0.1;

/** A longer run of the profile `degraded` has a lower rate, which keeps it cheap. */
const DEGRADED_PUTS = 300;

export function drawSetup(options: SetupChoices, rng: Rng): Setup {
  const profile = options.profile ?? drawProfile(rng.fork("profile"));
  const workloads = drawWorkloads(rng.fork("workloads"), profile, profile !== options.profile);
  const drawn = drawMixed(options, rng, profile, workloads);
  // A cluster below the highest level stands for one that an older release has formed.
  const mayFormItself = profile !== options.profile && drawn.featureLevel === FEATURE_LEVEL_MAX;
  const isSelfFormed = mayFormItself && rng.fork("formation").chance(SELF_FORMED_SHARE);
  const strayId = profile === options.profile || isSelfFormed ? null : drawStray(rng.fork("stray"));
  const mixed = { ...drawn, isSelfFormed, strayId };
  if (!workloads.some((name) => LOADS.includes(name))) return mixed;
  const loaded = { ...mixed, ...drawForLoad(mixed, rng) };
  if (profile !== "greedy" && profile !== "degraded") return loaded;
  const gentle: Setup = {
    ...loaded,
    hasFaults: false,
    faultMs: 1000,
    mayFail: false,
    episodes: [FULL_SPEED],
    nodes: mixed.voters,
    leaseMs: 300,
    distanceMs: 0,
    syncMs: [0.1, 5],
    driftMax: 0.001,
    cpuFactor: 1,
    snapshotEvery: 100_000,
    // With different priorities, the leader would hand over its role.
    scripted: { priorityOf: () => 0, mayStopWith: new Set() },
  };
  if (profile === "greedy") return gentle;
  const episodes = drawDegradation(options.seed, rng);
  const seconds = episodes.reduce((sum, episode) => sum + (1.5 * settlingMs(episode, episode)) / 1000, 0);
  const putsPerSecond = Math.max(2, Math.ceil(DEGRADED_PUTS / seconds));
  const writes = { ...mixed.writes, putsPerSecond, valueBytes: rng.pick([100, 4000, 4000, 6000]) };
  return { ...gentle, episodes, writes, nodeRate: 125e6, mayFail: episodes.some(({ minority }) => minority) };
}

const drawStray = (rng: Rng): string | null => (rng.chance(STRAY_SHARE) ? rng.pick(["n1", "s1"]) : null);

function drawMixed(
  options: SetupChoices,
  rng: Rng,
  profile: string,
  workloads: readonly WorkloadName[],
): Omit<Setup, "isSelfFormed" | "strayId"> {
  const { isTight, isShort } = profileNamed(profile);
  const isAdaptable = workloads.every((name) => ADAPTABLE.includes(name) || name === "machine");
  const timings = isTight && rng.chance(0.8) ? HARDLY_SPREAD : TIMINGS;
  const [timing, ...networks] = isAdaptable ? rng.pick(timings) : USUAL;
  const { electionTimeoutMinMs: minMs, electionTimeoutMaxMs: maxMs } = timing;
  const sync = rng.pick(isTight || !isAdaptable ? [SYNCS.fast, SYNCS.typical] : Object.values(SYNCS));
  const voters = options.nodes ?? rng.pick(isAdaptable ? [3, 3, 3, 4, 5, 5, 7] : [3, 3, 3, 3, 5]);
  const hasLocks = workloads.includes("locks");
  const pair = hasLocks && rng.chance(1 / 3) ? ["shop", rng.pick([DEFAULT_NAMESPACE, "billing"])] : null;
  const mayBeOld = pair === null && isAdaptable;
  return {
    profile,
    workloads,
    timing,
    voters,
    hasFaults: true,
    mayFail: true,
    distanceMs: 0,
    drills: profile === options.profile ? [] : drawDrills(rng.fork("drills")),
    // The checkers of `locks` account for every key and lease of its namespace.
    namespaces: isAdaptable ? (pair ?? [DEFAULT_NAMESPACE]) : ["shop"],
    nodes: voters + rng.below(isAdaptable ? 3 : 2),
    network: rng.pick(networks),
    nodeRate: Math.round(rng.scaled(2e6, 125e6)),
    syncMs: [sync[0] * minMs, sync[1] * minMs],
    cpuFactor: rng.pick([1, 1, 4]),
    hasDiagnostics: rng.chance(0.2),
    snapshotEvery: isShort ? 6 : rng.pick([10, 25, 100]),
    sizes: {
      segmentBytes: rng.pick([4_096, 16_384, 262_144]),
      segmentBytesMax: rng.pick([4_096, 65_536, 8_388_608]),
      batchEntries: rng.pick([1, 2, 2_048]),
      trailingEntries: isShort ? 0 : rng.pick([0, 5, 40]),
      chunkBytes: rng.pick([100, 1_000, 262_144]),
    },
    driftMax: isTight ? DRIFT_MAX : rng.pick([0, 0.001, DRIFT_MAX]),
    // A lease must be shorter than the minimum election timeout. 0 disables leases.
    leaseMs: Math.max(0, Math.ceil(minMs * rng.pick(isTight ? [1] : [0, 0.5, 0.9, 1])) - 1),
    featureLevel: mayBeOld ? 1 + rng.below(FEATURE_LEVEL_MAX) : FEATURE_LEVEL_MAX,
    faultMs: Math.max(3_000, maxMs * rng.between(6, 20)),
    episodes: [drawEpisode(rng, !isAdaptable)],
    // Locks keep the disks busy, so a commit can take several syncs. A shorter call would never succeed.
    callTimeoutMs: Math.max(hasLocks ? Math.ceil(4 * sync[1] * minMs) : 0, rng.pick([1_000, 3_000, 8_000])),
    greedy: drawGreedyLoad(options.seed, rng.fork("greedy"), profile === "greedy" ? 1 : 0.25),
    writes: { writers: rng.pick([1, 1, 2, 5]), putsPerSecond: Math.round(rng.between(10, 80)), valueBytes: 100 },
  };
}

/**
 * A load needs links that it can fill, and the sizes of production, without which each value would begin a new segment.
 */
function drawForLoad({ greedy, workloads }: Setup, rng: Rng): Partial<Setup> {
  const segments = { segmentBytes: 262_144, segmentBytesMax: 1_048_576 };
  return {
    network: rng.pick(["machine", "lan"]),
    nodeRate: workloads.includes("greedy") ? greedy.nodeRate : Math.round(rng.scaled(1e6, 2e6)),
    distanceMs: rng.chance(0.5) ? 0 : Math.round(rng.between(20, 80)),
    sizes: { ...segments, batchEntries: 2_048, trailingEntries: TRAILING_ENTRIES, chunkBytes: 262_144 },
    snapshotEvery: 500,
    faultMs: rng.between(1_000, 5_000),
  };
}
