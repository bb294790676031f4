/**
 * Assembles a node of protocol `graft`, which holds elections together with Go nodes of nats-io/graft and has no log.
 *
 * All options are checked before anything is opened. If a step of the start fails, the resources opened before it are
 * closed.
 */

import { randomBytes, randomInt } from "node:crypto";
import { resolve } from "node:path";
import { type GraftError, invalidOption } from "../../errors.ts";
import { numberIfNumeric } from "../../given-value.ts";
import { adoptNats, connectNats } from "../../nats/connection.ts";
import { securityFor } from "../../nats/credentials.ts";
import { checkNatsOption, warnOfUnknownNats } from "../../nats/option-checks.ts";
import type { NatsOptions } from "../../nats/options.ts";
import type { NatsSecurity } from "../../nats/security.ts";
import type { Clock } from "../../platform/clock.ts";
import { nodeErrorCopy } from "../../platform/error-copy.ts";
import { type Listener, Listeners, type ListenersOf, listenersFor } from "../../platform/listeners.ts";
import { optionalOptions } from "../../platform/optional-options.ts";
import { realClock } from "../../platform/real-clock.ts";
import { emitWarning } from "../../platform/stderr.ts";
import { warnOfUnknown } from "../../platform/unknown-options.ts";
import type { Cause, RoleName, RoleStatus } from "../../raft/core/effect.ts";
import {
  DEFAULT_TIMING,
  filledTiming,
  type NodeId,
  type Term,
  type Timing,
  timingProblem,
} from "../../raft/core/types.ts";
import type { FileSystem } from "../../storage/file-system.ts";
import { realFileSystem } from "../../storage/real-file-system.ts";
import { isGoCluster, isName } from "../../wire/names.ts";
import type { NatsConnection } from "../environment.ts";
import { nodeListenerOwner } from "../listener-owner.ts";
import { type ElectionFolder, openElectionFolder } from "./data-folder.ts";
import { ElectionDriver, type PositionHooks } from "./election-driver.ts";
import type { GraftReport } from "./election-report.ts";
import { createElectionTransport } from "./election-transport.ts";
import type { ElectionTransport } from "./ports.ts";
import { initialElection } from "./state.ts";

/**
 * The servers to connect to, or an existing connection. The node leaves an existing connection open when it closes.
 *
 * @example
 * ```ts
 * const own: NatsSource = { servers: "nats://localhost:4222" };
 * const shared: NatsSource = { connection }; // from `connect` of the nats package
 * ```
 */
export type NatsSource = Omit<NatsOptions, "name"> | { readonly connection: NatsConnection };

/** The options of `startNode` for protocol `graft`. */
export interface GraftNodeOptions {
  /** Selects the protocol of nats-io/graft: elections only, in a cluster that may include Go nodes. */
  readonly protocol: "graft";
  /** `size` counts all nodes, including Go nodes. Never run more nodes than that. */
  readonly cluster: { readonly name: string; readonly size: number };
  readonly nats: NatsSource;
  /**
   * The node's own data folder, which is created if missing. It holds `graft-state.json`, in the format that Go reads.
   */
  readonly dataDir: string;
  /**
   * The node's id, matching `[A-Za-z0-9_-]{1,64}`. It must be unique across all clusters on the same NATS servers,
   * because votes go to `graft.<id>.vote_response`. By default a random id is created and stored in the folder.
   */
  readonly id?: NodeId;
  /** The defaults are those of Go: an election timeout of 500 to 1000 ms, and a heartbeat every 100 ms. */
  readonly timing?: Partial<Omit<Timing, "earlyStartStepMs">>;
  /** By default the node sends an empty position and accepts every candidate's position. */
  readonly hooks?: PositionHooks;
}

/** The value of the event `stateChange`. */
export interface StateChange {
  readonly from: RoleName;
  readonly to: RoleName;
  readonly term: Term;
  readonly cause: Cause;
}

/** The value of the event `leaderChange`. */
export interface LeaderChange {
  /** The new leader, or null if no leader is known any more. */
  readonly leader: NodeId | null;
  readonly term: Term;
  readonly cause: Cause;
}

/** The events that nodes of both protocols emit. */
export interface GraftNodeEvents {
  readonly stateChange: StateChange;
  readonly leaderChange: LeaderChange;
  readonly error: GraftError;
  /** The last event. `error` is null after `close`. */
  readonly stopped: { readonly error: GraftError | null };
}

/** The node's dependencies on its host. Tests replace them. */
export interface GraftEnvironment {
  readonly fileSystem: FileSystem;
  readonly clock: Clock;
  transport(options: GraftNodeOptions, id: NodeId): Promise<ElectionTransport>;
  makeId(): NodeId;
  /** Returns 32 random bits. */
  randomSeed(): number;
}

const realEnvironment: GraftEnvironment = {
  fileSystem: realFileSystem,
  clock: realClock,
  transport: connectTransport,
  makeId: () => randomBytes(13).toString("hex"),
  randomSeed: () => randomInt(2 ** 32),
};

const NO_HOOKS: PositionHooks = { currentState: () => new Uint8Array(), grantVote: () => true };

/**
 * A running node of protocol `graft`. Create one with `startNode`.
 *
 * @example
 * ```ts
 * const node = await startNode({
 *   protocol: "graft",
 *   cluster: { name: "jobs", size: 3 },
 *   nats: { servers: "nats://localhost:4222" },
 *   dataDir: "./data/n1",
 * });
 * node.on("stateChange", ({ from, to }) => console.log(`${node.id}: ${from} -> ${to}`));
 * node.on("error", (error) => console.error(error.code, error.message));
 * ```
 */
export class GraftNode {
  readonly protocol = "graft";
  readonly id: NodeId;
  readonly #driver: ElectionDriver;
  #starting: Promise<void> | null = null;
  #isClosing = false;
  readonly #listeners: ListenersOf<GraftNodeEvents>;

  /** @internal */
  constructor(
    options: GraftNodeOptions,
    environment: GraftEnvironment,
    folder: ElectionFolder,
    transport: ElectionTransport,
  ) {
    const { cluster, hooks = NO_HOOKS } = options;
    const { id, ballot } = folder;
    this.id = id;
    const owner = nodeListenerOwner(id, cluster.name, environment.clock, () => this.#isClosing);
    this.#listeners = {
      stateChange: new Listeners(owner, { event: "stateChange" }),
      leaderChange: new Listeners(owner, { event: "leaderChange" }),
      error: new Listeners(owner, { event: "error" }),
      stopped: new Listeners(owner, { event: "stopped" }),
    };
    const { echoes } = transport;
    const timing = timingOf(options);
    const state = initialElection({
      self: id,
      size: cluster.size,
      ballot,
      seed: environment.randomSeed(),
      timing,
      echoes,
    });
    this.#driver = new ElectionDriver({
      state,
      clusterName: cluster.name,
      ballot,
      store: folder,
      transport,
      clock: environment.clock,
      hooks,
      observer: {
        onStatusChange: (from, to, cause) => this.#emitChanges(from, to, cause),
        onError: (error) => this.#emitError(error),
        onStopped: (error) => {
          if (error !== null) this.#emitError(error);
          this.#listeners.stopped.emit({ error });
        },
      },
    });
  }

  /** The node's current role: "follower", "candidate", "leader" or "stopped". */
  get state(): RoleName {
    return this.#driver.status.role;
  }

  /** The id of the leader, or null if this node knows none. */
  get leader(): NodeId | null {
    return this.#driver.status.leader;
  }

  /** The current term. It is always durable. */
  get term(): Term {
    return this.#driver.status.term;
  }

  /**
   * Reports whether this node believes that it leads. This is a role, not a lease: another node may lead at the same
   * moment in another term or, if Go nodes vote, in the same term. `report().promise` states which guarantee holds.
   *
   * @example
   * ```ts
   * setInterval(() => {
   *   if (node.isLeader()) refreshCache(); // work that is harmless if two nodes do it
   * }, 1000);
   * ```
   */
  isLeader(): boolean {
    return this.#driver.isLeader();
  }

  /**
   * Returns a new report of the node's status, its counters and the guarantee that its leadership gives.
   *
   * @example
   * ```ts
   * if (graftNode.report().promise === "nothing") console.warn("elected with anonymous votes");
   * ```
   */
  report(): GraftReport {
    const dropped = Object.values(this.#listeners).map((listeners) => listeners.dropped);
    return { ...this.#driver.report(), eventsDropped: dropped.reduce((sum, one) => sum + one, 0) };
  }

  /**
   * Adds a listener. Listeners are called asynchronously and receive events in order. If a listener returns a promise,
   * its next call waits for that promise, for up to 10 s. A slow listener delays neither the node nor other listeners.
   * An `error` event without a listener becomes a process warning.
   *
   * @throws GraftError INVALID_OPTION if there is no such event, or `listener` is not a function.
   * @example
   * ```ts
   * node.on("leaderChange", ({ leader, term }) => console.log(`term ${term}: ${leader ?? "no leader"}`));
   * ```
   */
  on<Type extends keyof GraftNodeEvents>(type: Type, listener: Listener<GraftNodeEvents[Type]>): this {
    listenersFor(this.#listeners, type).add(listener);
    return this;
  }

  /**
   * Removes a listener that was added with `on`.
   *
   * @example
   * ```ts
   * node.off("leaderChange", onLeaderChange);
   * ```
   */
  off<Type extends keyof GraftNodeEvents>(type: Type, listener: Listener<GraftNodeEvents[Type]>): this {
    listenersFor(this.#listeners, type).remove(listener);
    return this;
  }

  /**
   * `startNode` has already called this method. Further calls have no effect.
   * @internal
   */
  start(): Promise<void> {
    this.#starting ??= this.#driver.start();
    return this.#starting;
  }

  /**
   * Stops the node. The state stays on disk, and a connection that the application provided stays open. It is safe to
   * call this more than once.
   *
   * @example
   * ```ts
   * for (const name of ["SIGINT", "SIGTERM"]) process.on(name, () => void node.close());
   * ```
   */
  close(): Promise<void> {
    this.#isClosing = true;
    return this.#driver.close();
  }

  #emitChanges(from: RoleStatus, to: RoleStatus, cause: Cause): void {
    const { stateChange, leaderChange } = this.#listeners;
    if (from.role !== to.role) stateChange.emit({ from: from.role, to: to.role, term: to.term, cause });
    if (from.leader !== to.leader) leaderChange.emit({ leader: to.leader, term: to.term, cause });
  }

  #emitError(error: GraftError): void {
    if (this.#listeners.error.count === 0) emitWarning(nodeErrorCopy(error));
    else this.#listeners.error.emit(error);
  }
}

/**
 * Starts a node, and resolves once it is subscribed.
 * @throws GraftError INVALID_OPTION, NATS_*, DATA_FOLDER_*, STATE_* or STORAGE_FAILED. Nothing is left open in that
 * case.
 */
export async function startGraftNode(
  options: GraftNodeOptions,
  environment: GraftEnvironment = realEnvironment,
): Promise<GraftNode> {
  checkGraftOptions(options);
  const folder = await openElectionFolder({
    fileSystem: environment.fileSystem,
    folder: resolve(options.dataDir),
    clusterName: options.cluster.name,
    id: options.id ?? null,
    makeId: environment.makeId,
  });
  const transport = await environment.transport(options, folder.id).catch(async (error: unknown) => {
    await folder.close();
    throw error;
  });
  const node = new GraftNode(options, environment, folder, transport);
  try {
    await node.start();
    return node;
  } catch (error) {
    await node.close();
    throw error;
  }
}

async function connectTransport({ cluster, nats }: GraftNodeOptions, nodeId: NodeId): Promise<ElectionTransport> {
  const { name: clusterName } = cluster;
  if ("connection" in nats)
    return createElectionTransport({ link: adoptNats(nats.connection), clusterName, nodeId, echoes: true });
  const { servers, tls, timeoutMs, pingIntervalMs, ...credentials } = nats;
  const rest = {
    ...credentials,
    ...(tls || tls === null ? { tls } : {}),
    ...(timeoutMs ? { timeoutMs: Number(timeoutMs) } : {}),
    ...(pingIntervalMs ? { pingIntervalMs: Number(pingIntervalMs) } : {}),
  };
  const name = `graft-${clusterName}-${nodeId}`;
  const link = await connectNats({ ...rest, ...withAbsolutePaths(securityFor(nodeId, rest)), servers, name });
  return createElectionTransport({ link, clusterName, nodeId, echoes: false });
}

/** Resolves the paths of credential files, which are read again later, when the working directory may have changed. */
function withAbsolutePaths({ tls, ...security }: NatsSecurity): NatsSecurity {
  return { ...absolute(security), ...(tls === undefined ? {} : { tls: tls && absolute(tls) }) };
}

const absolute = <T extends object>(options: T): T =>
  Object.assign(
    {},
    options,
    ...Object.entries(options).map(([name, value]) =>
      name.endsWith("File") && typeof value === "string" ? { [name]: resolve(value) } : {},
    ),
  );

/** @throws GraftError INVALID_OPTION if `timing` is not an object of numbers. */
function timingOf({ timing }: GraftNodeOptions): Timing {
  const allowed = "an object with electionTimeoutMinMs, electionTimeoutMaxMs and heartbeatMs";
  const given = filledTiming(optionalOptions("timing", timing, allowed));
  const milliseconds = (name: keyof Timing): number => {
    const ms = numberIfNumeric(given[name]);
    if (typeof ms !== "number") throw invalidOption(`timing.${name}`, ms, "a number of ms");
    return ms;
  };
  return {
    electionTimeoutMinMs: milliseconds("electionTimeoutMinMs"),
    electionTimeoutMaxMs: milliseconds("electionTimeoutMaxMs"),
    heartbeatMs: milliseconds("heartbeatMs"),
    earlyStartStepMs: DEFAULT_TIMING.earlyStartStepMs,
  };
}

const OPTION_NAMES: Readonly<Record<keyof GraftNodeOptions | "thread", true>> = {
  protocol: true,
  cluster: true,
  nats: true,
  dataDir: true,
  id: true,
  timing: true,
  hooks: true,
  thread: true,
};

const CLUSTER_ALLOWED = "what may stand in a subject of NATS, without wildcards";
const NAME_ALLOWED = "1 to 64 letters, digits, _ or -";

/** Types are checked at run time too, for JavaScript callers. */
function checkGraftOptions(options: GraftNodeOptions): void {
  const { cluster, nats, dataDir, id, hooks } = options;
  const { name, size } = cluster ?? {};
  must(isGoCluster(name), "cluster.name", name, CLUSTER_ALLOWED);
  must(Number.isSafeInteger(size) && size >= 1 && size <= 99, "cluster.size", size, "1 to 99");
  must(hooks === undefined || areHooks(hooks), "hooks", hooks, "two functions, currentState and grantVote");
  checkNatsOption(nats);
  must(typeof dataDir === "string" && dataDir !== "" && !dataDir.includes("\0"), "dataDir", dataDir, "a folder");
  must(id === undefined || isName(id), "id", id, NAME_ALLOWED);
  const problem = timingProblem(timingOf(options));
  must(problem === null, "timing", problem, "heartbeat <= min / 3, min < max, all from 1 ms to an hour");
  warnOfUnknown("", options, OPTION_NAMES);
  warnOfUnknown("cluster.", cluster, { name: true, size: true });
  warnOfUnknown("timing.", options.timing || {}, DEFAULT_TIMING);
  warnOfUnknownNats(nats);
}

const areHooks = (hooks: unknown): boolean =>
  typeof hooks === "object" &&
  hooks !== null &&
  ["currentState", "grantVote"].every((name) => typeof Reflect.get(hooks, name) === "function");

function must(holds: boolean, option: string, given: unknown, allowed: string): void {
  if (!holds) throw invalidOption(option, given, allowed);
}
