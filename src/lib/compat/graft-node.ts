/**
 * Puts a node of protocol `graft` together from its parts: elections among nodes of ours and of nats-io/graft, and nothing
 * beside them. Law: all is checked before anything is opened; a part that fails to open takes down those opened before it.
 */
import { randomBytes, randomInt } from "node:crypto";
import { resolve } from "node:path";
import type { Cause, RoleName, RoleStatus } from "../core/effect.ts";
import { DEFAULT_TIMING, filledTiming, type NodeId, type Term, type Timing, timingProblem } from "../core/types.ts";
import { type GraftError, invalidOption, numberIfNumeric, optionalOptions } from "../errors.ts";
import { adoptNats, connectNats } from "../nats/connection.ts";
import { securityFor } from "../nats/credentials.ts";
import { checkNatsOption } from "../nats/option-checks.ts";
import type { NatsOptions } from "../nats/options.ts";
import type { NatsConnection } from "../node/environment.ts";
import { type Listener, Listeners, type ListenersOf, listenersFor } from "../platform/listeners.ts";
import { realClock } from "../platform/real-clock.ts";
import type { Clock } from "../ports/clock.ts";
import type { FileSystem } from "../ports/file-system.ts";
import type { NatsSecurity } from "../ports/nats.ts";
import { realFileSystem } from "../storage/file-system.ts";
import { isGoCluster, isName } from "../wire/names.ts";
import { type ElectionFolder, openElectionFolder } from "./data-folder.ts";
import { ElectionDriver, type PositionHooks } from "./election-driver.ts";
import type { GraftReport } from "./election-report.ts";
import { createElectionTransport } from "./election-transport.ts";
import type { ElectionTransport } from "./ports.ts";
import { initialElection } from "./state.ts";

/** Servers to connect to, or a connection that is there. */
export type NatsSource = Omit<NatsOptions, "name"> | { readonly connection: NatsConnection };

export interface GraftNodeOptions {
  /** The protocol of nats-io/graft: elections only, in clusters that nodes of ours and Go nodes share. */
  readonly protocol: "graft";
  /** `size`: of all nodes, ours and Go's. More than that must never run. */
  readonly cluster: { readonly name: string; readonly size: number };
  readonly nats: NatsSource;
  /** Made where it is not there; one node each. Holds `graft-state.json`, which Go reads too. */
  readonly dataDir: string;
  /**
   * `[A-Za-z0-9_-]{1,64}`, unique over all clusters on the same NATS servers, since votes go to `graft.<id>.vote_response`.
   * Default: random, made with the folder and kept.
   */
  readonly id?: NodeId;
  /** Default 500, 1000 and 100 ms, as in Go. */
  readonly timing?: Partial<Omit<Timing, "earlyStartStepMs">>;
  /** Default: no position, and every candidate's is good enough. */
  readonly hooks?: PositionHooks;
}

export interface StateChange {
  readonly from: RoleName;
  readonly to: RoleName;
  readonly term: Term;
  readonly cause: Cause;
}

export interface LeaderChange {
  /** null: none is known any more. */
  readonly leader: NodeId | null;
  readonly term: Term;
  readonly cause: Cause;
}

export interface GraftNodeEvents {
  readonly stateChange: StateChange;
  readonly leaderChange: LeaderChange;
  readonly error: GraftError;
  /** The last event. `error` null: it was closed. */
  readonly stopped: { readonly error: GraftError | null };
}

/** What a node has of the outside: the machine's own, unless a test hands in another. */
export interface GraftEnvironment {
  readonly fileSystem: FileSystem;
  readonly clock: Clock;
  transport(options: GraftNodeOptions, id: NodeId): Promise<ElectionTransport>;
  makeId(): NodeId;
  /** 32 random bits. */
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

/** A running node of protocol `graft`. */
export class GraftNode {
  readonly protocol = "graft";
  readonly id: NodeId;
  readonly #driver: ElectionDriver;
  #starting: Promise<void> | null = null;
  readonly #listeners: ListenersOf<GraftNodeEvents> = {
    stateChange: new Listeners(),
    leaderChange: new Listeners(),
    error: new Listeners(),
    stopped: new Listeners(),
  };

  /** Use `startNode`. */
  constructor(
    options: GraftNodeOptions,
    environment: GraftEnvironment,
    folder: ElectionFolder,
    transport: ElectionTransport,
  ) {
    const { cluster, hooks = NO_HOOKS } = options;
    const { id, ballot } = folder;
    this.id = id;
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

  /** "follower", "candidate", "leader" or "stopped", as it was last told. */
  get state(): RoleName {
    return this.#driver.status.role;
  }

  /** null: it knows none. */
  get leader(): NodeId | null {
    return this.#driver.status.leader;
  }

  /** Durable. */
  get term(): Term {
    return this.#driver.status.term;
  }

  /**
   * Whether this node leads, by all that it knows now. It is a role, not a lease: another node may lead at the same moment, in
   * another term, or, where Go nodes vote, in this one. `report().promise` says which.
   */
  isLeader(): boolean {
    return this.#driver.isLeader();
  }

  report(): GraftReport {
    const dropped = Object.values(this.#listeners).map((listeners) => listeners.dropped);
    return { ...this.#driver.report(), eventsDropped: dropped.reduce((sum, one) => sum + one, 0) };
  }

  /**
   * Listeners are called after the fact, each in order, and the next time only when the promise they gave is done; none holds up
   * the node or another listener. An `error` that nobody listens for is a warning of the process.
   * @throws GraftError INVALID_OPTION if there is no such event, or `listener` is not a function.
   */
  on<Type extends keyof GraftNodeEvents>(type: Type, listener: Listener<GraftNodeEvents[Type]>): this {
    listenersFor(this.#listeners, type).add(listener);
    return this;
  }

  off<Type extends keyof GraftNodeEvents>(type: Type, listener: Listener<GraftNodeEvents[Type]>): this {
    listenersFor(this.#listeners, type).remove(listener);
    return this;
  }

  /** `startNode` has done it; again it has no effect. */
  start(): Promise<void> {
    this.#starting ??= this.#driver.start();
    return this.#starting;
  }

  /** Takes part no more; a borrowed connection stays open, and the state on disk. May be called more than once. */
  close(): Promise<void> {
    return this.#driver.close();
  }

  #emitChanges(from: RoleStatus, to: RoleStatus, cause: Cause): void {
    const { stateChange, leaderChange } = this.#listeners;
    if (from.role !== to.role) stateChange.emit({ from: from.role, to: to.role, term: to.term, cause });
    if (from.leader !== to.leader) leaderChange.emit({ leader: to.leader, term: to.term, cause });
  }

  #emitError(error: GraftError): void {
    if (this.#listeners.error.count === 0) process.emitWarning(error);
    else this.#listeners.error.emit(error);
  }
}

/**
 * Starts a node; resolves once it hears others.
 * @throws GraftError INVALID_OPTION, NATS_*, DATA_FOLDER_*, STATE_*, STORAGE_FAILED: then nothing is left open.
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
    ...(tls ? { tls } : {}),
    ...(timeoutMs ? { timeoutMs: Number(timeoutMs) } : {}),
    ...(pingIntervalMs ? { pingIntervalMs: Number(pingIntervalMs) } : {}),
  };
  const name = `graft-${clusterName}-${nodeId}`;
  const link = await connectNats({ ...rest, ...withAbsolutePaths(securityFor(nodeId, rest)), servers, name });
  return createElectionTransport({ link, clusterName, nodeId, echoes: false });
}

/** With its files by paths that mean the same wherever the process works when they are read again. */
function withAbsolutePaths({ tls, ...security }: NatsSecurity): NatsSecurity {
  return { ...absolute(security), ...(tls === undefined ? {} : { tls: absolute(tls) }) };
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

const CLUSTER_ALLOWED = "what may stand in a subject of NATS, without wildcards";
const NAME_ALLOWED = "1 to 64 letters, digits, _ or -";

/** Also what the compiler would refuse: who calls may have none. */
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
}

const areHooks = (hooks: unknown): boolean =>
  typeof hooks === "object" &&
  hooks !== null &&
  ["currentState", "grantVote"].every((name) => typeof Reflect.get(hooks, name) === "function");

function must(holds: boolean, option: string, given: unknown, allowed: string): void {
  if (!holds) throw invalidOption(option, given, allowed);
}
