/**
 * Generates the schedule of faults for a chaos run. The plan depends only on the seed, never on a clock or on the
 * cluster's state. The name `leader` refers to the node that leads when the fault is due.
 *
 * The levels `gentle` and `rough` always leave a majority working. The plan counts a node as impaired until its fault
 * has ended and the node has had time to recover. It counts `leader` as one additional node, because it cannot know
 * which node that is.
 */

import { DRIFT_MAX } from "../../lib/raft/core/types.ts";
import type { DiskFault, Fault, FaultLink, LinkCondition } from "../faults/fault.ts";
import type { Rng } from "../rng.ts";

export const CHAOS_LEVELS = ["gentle", "rough", "brutal", "greedy"] as const;
/** How many faults a chaos run injects, and which kinds. */
export type ChaosLevel = (typeof CHAOS_LEVELS)[number];

/** The level `greedy` has no plan (`greedy-load.ts`). */
export type PlannedLevel = Exclude<ChaosLevel, "greedy">;

interface Due {
  /** The time since the start of the run. */
  readonly atMs: number;
  /** The time after which the fault ends. */
  readonly forMs: number;
}

export interface PlannedFault extends Due {
  readonly type: "fault";
  readonly fault: Fault<string>;
  /**
   * Injects the fault even if no majority remains. A wipe is never forced, because that could lose acknowledged writes.
   */
  readonly force: boolean;
}

/** "guest" adds a member for a while. "leave" empties `seat` for a while and then gives the seat to a new node. */
export type PlannedChange = { readonly type: "guest" } | { readonly type: "leave"; readonly seat: string };

export type Planned = PlannedFault | (Due & PlannedChange);

export interface PlanOptions {
  readonly level: PlannedLevel;
  readonly rng: Rng;
  readonly nodes: readonly string[];
  /** The maximum election timeout, which is the unit of fault durations. */
  readonly electionTimeoutMs: number;
}

interface LevelSettings {
  /** The range of intervals between two faults, in ms. */
  readonly every: readonly [number, number];
  readonly kinds: readonly Kind[];
  readonly force: boolean;
  /** The range of fault durations, in maximum election timeouts. */
  readonly lasts: readonly [number, number];
  readonly isOneAtATime: boolean;
}

const GENTLE = ["crash", "pause", "loss", "delay", "slowDisk", "disconnect"] as const;
const ROUGH = [
  ...GENTLE,
  "crash",
  "clog",
  "isolate",
  "partition",
  "oneWay",
  "cutLink",
  "duplicate",
  "fullDisk",
  "failingDisk",
  "wipe",
  "drift",
  "jump",
  "guest",
  "leave",
] as const;
const BRUTAL = [...ROUGH, "broker"] as const;

type Kind = (typeof BRUTAL)[number];

const LEVEL_SETTINGS: Readonly<Record<PlannedLevel, LevelSettings>> = {
  gentle: { every: [3_000, 6_000], kinds: GENTLE, force: false, lasts: [0.3, 1.5], isOneAtATime: true },
  rough: { every: [600, 2_500], kinds: ROUGH, force: false, lasts: [0.3, 4], isOneAtATime: false },
  brutal: { every: [150, 1_200], kinds: BRUTAL, force: true, lasts: [0.3, 5], isOneAtATime: false },
};

const JUMP_MS_MAX = 3_600_000;

/** An impaired node needs about this many election timeouts to recover. */
const RECOVERY = 2;

interface Impaired {
  readonly node: string;
  readonly untilMs: number;
}

/** The plan is infinite. The caller takes as many faults as it has time for. */
export function* chaosPlan({ level, rng, nodes, electionTimeoutMs }: PlanOptions): Generator<Planned, never> {
  const { every, kinds, force, lasts, isOneAtATime } = LEVEL_SETTINGS[level];
  const expendable = force ? nodes.length : Math.floor((nodes.length - 1) / 2);
  let impaired: Impaired[] = [];
  let changingUntilMs = 0;
  for (let atMs = rng.between(...every); ; atMs += rng.between(...every)) {
    impaired = impaired.filter(({ untilMs }) => untilMs > atMs);
    const forMs = Math.round(electionTimeoutMs * rng.scaled(...lasts));
    const drawing = drawn(rng.pick(kinds), nodes, Math.max(1, expendable), rng);
    const { impairs } = drawing;
    const isChange = "change" in drawing;
    const untilMs = atMs + forMs + RECOVERY * electionTimeoutMs;
    const after = withImpaired(impaired, impairs, untilMs);
    const isTooMuch = after.length > expendable || (isOneAtATime && impaired.length > 0);
    if (isTooMuch && impairs.length > 0 && !force) continue;
    // Only one membership change runs at a time.
    if (isChange && atMs < changingUntilMs) continue;
    impaired = after;
    if (isChange) changingUntilMs = untilMs;
    const due = { atMs: Math.round(atMs), forMs };
    if ("change" in drawing) yield { ...due, ...drawing.change };
    else yield { ...due, type: "fault", fault: drawing.fault, force: force && drawing.fault.type !== "wipe" };
  }
}

/**
 * A node that is impaired twice stays impaired until the later end. `leader` is counted again, because it may be
 * another node by then.
 */
function withImpaired(impaired: readonly Impaired[], again: readonly string[], untilMs: number): Impaired[] {
  const isAgain = ({ node }: Impaired): boolean => node !== "leader" && again.includes(node);
  const longest = (node: string): number =>
    Math.max(untilMs, ...impaired.filter((one) => isAgain(one) && one.node === node).map((one) => one.untilMs));
  return [...impaired.filter((one) => !isAgain(one)), ...again.map((node) => ({ node, untilMs: longest(node) }))];
}

type Drawn = ({ readonly fault: Fault<string> } | { readonly change: PlannedChange }) & {
  /** The nodes that cannot contribute to a quorum during the fault. */
  readonly impairs: readonly string[];
};

/** `expendable` is the number of nodes that may be impaired, at least 1. */
function drawn(kind: Kind, nodes: readonly string[], expendable: number, rng: Rng): Drawn {
  const victim = rng.chance(0.4) ? "leader" : rng.pick(nodes);
  const group = rng.shuffled(nodes).slice(0, 1 + rng.below(expendable));
  const forMs = null;
  switch (kind) {
    case "crash":
      return { fault: { type: "crash", nodes: [victim] }, impairs: [victim] };
    case "pause":
    case "clog":
    case "disconnect":
      return { fault: { type: kind, nodes: [victim], forMs }, impairs: [victim] };
    case "isolate":
      return { fault: { type: "isolate", nodes: group }, impairs: group };
    case "partition":
      return {
        fault: { type: "partition", sides: [group, nodes.filter((node) => !group.includes(node))] },
        impairs: group,
      };
    case "oneWay": {
      const link = rng.chance(0.5) ? { from: victim, to: null } : { from: null, to: victim };
      return { fault: { type: "cut", links: [link] }, impairs: [victim] };
    }
    case "cutLink": {
      const [from = "", to = ""] = rng.shuffled(nodes);
      const links = [
        { from, to },
        { from: to, to: from },
      ];
      return { fault: { type: "cut", links }, impairs: [from] };
    }
    case "loss":
    case "delay":
    case "duplicate":
      return { fault: { type: "link", links: [someLink(nodes, rng)], weather: conditionOf(kind, rng) }, impairs: [] };
    case "slowDisk":
      return { fault: disk([victim], { type: "slow", ms: Math.round(rng.scaled(2, 60)) }), impairs: [] };
    case "fullDisk":
      return { fault: disk([victim], { type: "full" }), impairs: [victim] };
    case "failingDisk":
      return { fault: disk([victim], { type: "failsFsync" }), impairs: [victim] };
    case "wipe":
      return { fault: { type: "wipe", nodes: [victim] }, impairs: [victim] };
    case "drift":
      return { fault: { type: "drift", node: victim, rate: 1 + (rng.chance(0.5) ? 1 : -1) * DRIFT_MAX }, impairs: [] };
    case "jump": {
      const ms = Math.round(rng.scaled(100, JUMP_MS_MAX)) * (rng.chance(0.5) ? 1 : -1);
      return { fault: { type: "jump", node: victim, ms }, impairs: [] };
    }
    case "guest":
      return { change: { type: "guest" }, impairs: [] };
    case "leave":
      return { change: { type: "leave", seat: victim }, impairs: [victim] };
    case "broker":
      return { fault: { type: "broker", downMs: Math.round(rng.scaled(50, 2_000)) }, impairs: nodes };
  }
}

const disk = (nodes: readonly string[], how: DiskFault): Fault<string> => ({ type: "disk", nodes, how });

function conditionOf(kind: "loss" | "delay" | "duplicate", rng: Rng): LinkCondition {
  if (kind === "loss") return { type: "drop", chance: rounded(rng.scaled(0.01, 0.3)) };
  if (kind === "duplicate") return { type: "duplicate", chance: rounded(rng.scaled(0.05, 0.5)) };
  const minMs = Math.round(rng.scaled(1, 20));
  return { type: "delay", minMs, maxMs: minMs + Math.round(rng.scaled(1, 60)) };
}

const rounded = (chance: number): number => Math.round(chance * 100) / 100;

/** Picks all links, the links of one node, or a single link. */
function someLink(nodes: readonly string[], rng: Rng): FaultLink<string> {
  const [from = "", to = ""] = rng.shuffled(nodes);
  return rng.pick([
    { from: null, to: null },
    { from, to: null },
    { from: null, to },
    { from, to },
  ]);
}
