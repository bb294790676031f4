/**
 * What a fault is, as plain data. Scenarios, chaos runs, the prompt and `Cluster.inject` all describe faults with these
 * types. `Node` is a node's id, or its name in a scenario.
 */
import type { DurationRange } from "../../lib/platform/duration.ts";

/** Selects messages. A field of null matches anything. */
export interface Filter<Node> {
  /** A message name as scenarios write it, such as `AppendEntries` or `RequestVote`. */
  readonly kind: string | null;
  readonly from: Node | null;
  readonly to: Node | null;
}

export const NODE_FAULTS = ["crash", "restart", "stop", "wipe", "resume"] as const;

/** A fault that a live cluster can have. Where `forMs` is null, the fault sets no duration of its own. */
export type Fault<Node> =
  /** "crash" kills the process, "stop" closes it gracefully, and "wipe" kills it and erases its disk. */
  | { readonly type: (typeof NODE_FAULTS)[number]; readonly nodes: readonly Node[] }
  | {
      readonly type: "pause" | "clog" | "disconnect";
      readonly nodes: readonly Node[];
      readonly forMs: number | null;
    }
  /** The node's event loop is blocked for `busyMs` out of every `everyMs`. */
  | {
      readonly type: "slowLoop";
      readonly nodes: readonly Node[];
      readonly busyMs: number;
      readonly everyMs: number;
      readonly forMs: number | null;
    }
  /** The node crashes during its next log write, and half of that write reaches the disk. */
  | { readonly type: "tornWrite"; readonly nodes: readonly Node[] }
  | { readonly type: "cut"; readonly links: readonly FaultLink<Node>[] }
  /**
   * Separates the sides from each other. In a scenario, a single side is separated from all other nodes. If a side
   * names a site or a client, the cluster sets `holds`: the partition then holds messages until it ends, and drops
   * none.
   */
  | { readonly type: "partition"; readonly sides: readonly (readonly Node[])[]; readonly holds?: true }
  /** Separates each of the nodes from all others. */
  | { readonly type: "isolate"; readonly nodes: readonly Node[] }
  /** Removes all cuts, partitions, link conditions, blocks and holds. */
  | { readonly type: "heal" }
  | { readonly type: "link"; readonly links: readonly FaultLink<Node>[]; readonly weather: LinkCondition }
  /** Drops matching messages until `heal`. */
  | { readonly type: "block"; readonly filter: Filter<Node> }
  /** Keeps matching messages back, and delivers them when it ends. */
  | { readonly type: "hold"; readonly filter: Filter<Node> }
  /** Ends all faults of the type "hold". */
  | { readonly type: "release" }
  | { readonly type: "drift"; readonly node: Node; readonly rate: number }
  | { readonly type: "jump"; readonly node: Node; readonly ms: number }
  | { readonly type: "disk"; readonly nodes: readonly Node[]; readonly how: DiskFault }
  /** Flips one bit of the file while the node is down. */
  | { readonly type: "corrupt"; readonly nodes: readonly Node[]; readonly file: "log" | "snapshot" }
  | { readonly type: "broker"; readonly downMs: number }
  /** "brokerStop" closes the connections and the port. "brokerPause" leaves them open but forwards nothing. */
  | { readonly type: "brokerStop" | "brokerPause"; readonly forMs: number | null }
  /** Hits the application's clients of this name on a live cluster. */
  | { readonly type: "ofClient"; readonly client: string; readonly how: LastingClientFault };

/** A fault in a scenario, which may also be one that only the simulator or the player of scenarios can inject. */
export type ScenarioFault<Node> =
  | Fault<Node>
  /** Like a pause, but the monotonic clock stands still too. */
  | { readonly type: "suspend"; readonly nodes: readonly Node[]; readonly forMs: number | null }
  /** The host loses power, and with it all data that was not synced. */
  | { readonly type: "powerLoss"; readonly nodes: readonly Node[] }
  /** Starts a second process with the same id on a copy of the node's data folder. */
  | { readonly type: "copy"; readonly node: Node; readonly as: string }
  /** Starts another cluster with the same name and ids on the same NATS. `as` names its processes. */
  | { readonly type: "rival"; readonly as: readonly string[] }
  | { readonly type: "deliver" | "drop" | "duplicate"; readonly filter: Filter<Node> }
  /** Runs `count` clients that write and read until the scenario ends or the count changes. */
  | { readonly type: "clients"; readonly count: number };

/** The two ends of a link. */
export interface FaultLink<Node> {
  /** An end of null matches any node. */
  readonly from: Node | null;
  readonly to: Node | null;
}

/** What a faulty link does to its messages. */
export type LinkCondition =
  | { readonly type: "drop"; readonly chance: number }
  | { readonly type: "duplicate"; readonly chance: number }
  /** Flips one bit of the frame. */
  | { readonly type: "corrupt"; readonly chance: number }
  | { readonly type: "delay"; readonly minMs: number; readonly maxMs: number }
  | { readonly type: "reorder"; readonly minMs: number; readonly maxMs: number };

/** A single time is the longest delay, because equal delays would reorder nothing. */
export const reorderingOf = ({ minMs, maxMs }: DurationRange, isOneValue: boolean): LinkCondition => ({
  type: "reorder",
  minMs: isOneValue && minMs === maxMs ? 0 : minMs,
  maxMs,
});

/** A fault of a disk, with its parameters. */
export type DiskFault =
  | { readonly type: "slow"; readonly ms: number }
  /** "stuck" never responds, "full" refuses writes, "failsFsync" fails each sync, and "well" ends any disk fault. */
  | { readonly type: "stuck" | "full" | "failsFsync" | "well" };

/** A lasting fault of a client. `ClusterClient` describes each. */
export type LastingClientFault =
  | { readonly type: "isolate" | "pause" }
  | { readonly type: "delay"; readonly ms: number };
