/**
 * Starts one node of protocol `raft`: checks the options, creates the engine, forms or joins the cluster and waits
 * until the node is ready.
 *
 * A start that fails or is aborted leaves nothing running. Only the first start needs the cluster's size, because the
 * data folder records the cluster afterwards.
 */
import { basename, resolve } from "node:path";
import { type Configuration, type NodeId, sameMember, type Timing } from "../core/types.ts";
import { type GraftError, invalidOption, isGraftError } from "../errors.ts";
import { callIsolated } from "../platform/isolated-callback.ts";
import type { FormationWait } from "../ports/formation.ts";
import type { Logger } from "../ports/log.ts";
import type { NatsAccess } from "../ports/nats.ts";
import type { Formation } from "../ports/storage.ts";
import { checkFunction, checkSignal, isObject, warnOfUnknown } from "./arguments.ts";
import { hasEcho } from "./environment.ts";
import { warnOfIneffectiveOptions } from "./ineffective-options.ts";
import { jsonLog, toStderr } from "./json-log.ts";
import { type CheckedOptions, checkOptions, isName, preferencesOf, type RecordOptions } from "./options.ts";
import { type NodeEngine, type RaftNats, RaftNode } from "./raft-node.ts";
import { untilReplayed, untilVoter } from "./readiness.ts";
import { type EngineHooks, SameThreadEngine } from "./same-thread.ts";
import { loadMachine } from "./state-machine-module.ts";
import { NodeHandle } from "./worker/node-handle.ts";
import { errorFrom } from "./worker/node-worker.ts";
import type { LogLevel, NodeEvent } from "./worker/protocol.ts";

export interface RaftNodeOptions {
  readonly protocol?: "raft";
  /** `size`: of how many nodes a new cluster is to be formed, 1 to 99. Needed at the first start only, and not to join one. */
  readonly cluster: { readonly name: string; readonly size?: number };
  readonly nats: RaftNats;
  /** Made where it is not there; one node each. */
  readonly dataDir: string;
  /**
   * With a new folder: be taken in by the cluster that there is, and form none. The node learns, then votes; it takes the place of
   * a member of its id that is gone, and is refused where that one runs. On the folder of a member it means nothing.
   */
  readonly join?: boolean;
  /** `[A-Za-z0-9_-]{1,64}`, unique in the cluster. Default: the last name in `dataDir`. */
  readonly id?: NodeId;
  /** "worker", the default: a thread of its own. "same": the caller's, as a borrowed connection needs it. */
  readonly thread?: "worker" | "same";
  readonly timing?: Partial<Timing>;
  /**
   * How long a lease runs, in whole ms; below the least election timeout. All nodes of a new cluster must give the same value. A
   * running cluster changes to a new value once all its voters run with it. Default: 60% of the least election timeout.
   */
  readonly leaseMs?: number;
  /**
   * The highest feature level that this node agrees to. The cluster raises its level as soon as all members agree, and version
   * 0.1 cannot run in it afterwards. Pass 1 to postpone that. Default: 2, the highest.
   */
  readonly featureLevel?: number;
  /** The lead is handed to the node of the highest one that has caught up. Default 0. */
  readonly priority?: number;
  /** How long a planned hand-over or `close()` waits for `lead()` work to return, in ms from 0 to 3,600,000. Default 10,000. */
  readonly drainMs?: number;
  /** Entries between two snapshots, from 100 up; fewer where they are large. Default 100,000. */
  readonly snapshotEvery?: number;
  /** A file with the keys of the cluster (`ClusterOptions`). Default: nothing is signed. */
  readonly clusterKeyFile?: string;
  /** A module whose `createStateMachine()` gives the node its machine. Default: the key-value store. */
  readonly stateMachine?: string | URL;
  /** It keeps its last events (`ClusterOptions`). Default: false. */
  readonly record?: boolean | RecordOptions;
  /** Default "warn". */
  readonly logLevel?: LogLevel;
  /** Takes the log, a line of JSON at a time. Default: to stderr. */
  readonly onLog?: (line: string) => void;
  /** Told what the start is waiting for: other nodes, or the replay of a long log. */
  readonly onWait?: (on: FormationWait) => void;
  /** Gives up the start, with its reason; of no effect afterwards. */
  readonly signal?: AbortSignal;
}

const OPTION_NAMES: Record<keyof RaftNodeOptions, true> = {
  protocol: true,
  cluster: true,
  nats: true,
  dataDir: true,
  join: true,
  id: true,
  thread: true,
  timing: true,
  leaseMs: true,
  featureLevel: true,
  priority: true,
  drainMs: true,
  snapshotEvery: true,
  clusterKeyFile: true,
  stateMachine: true,
  record: true,
  logLevel: true,
  onLog: true,
  onWait: true,
  signal: true,
};

interface StartRequest {
  readonly options: RaftNodeOptions;
  readonly checked: CheckedOptions;
  readonly id: NodeId;
  readonly folder: string;
}

/**
 * Resolves once the node is in a cluster and receives its messages. A restarted node also replays its log first, and a
 * joining node catches up and becomes a voter. `defaultSize` stands in for a missing `cluster.size`, and causes no
 * warning if it has no effect.
 */
export async function startRaftNode(options: RaftNodeOptions, defaultSize: number | null = null): Promise<RaftNode> {
  const request = check(options);
  options.signal?.throwIfAborted();
  const hooks: EngineHooks = {
    onAnnounce: (from, to, cause) => node.hear(from, to, cause),
    onWait: (on) => callIsolated(() => options.onWait?.(on)),
    onWhy: (update) => node.hearWhy(update),
    onStopped: (error) => node.stopped(error),
  };
  const engine = options.thread === "same" ? await ownThread(request, hooks) : ownWorker(request, hooks);
  const { security, nats: servers } = request.checked;
  const nats = "connection" in options.nats ? options.nats : { ...security, servers };
  const node = new RaftNode({ id: request.id, clusterName: options.cluster.name, nats, engine });
  const giveUp = (): void => void engine.stop();
  options.signal?.addEventListener("abort", giveUp);
  let fail: (error: GraftError) => void = () => undefined;
  const failed = new Promise<never>((_, reject) => {
    fail = reject;
  });
  failed.catch(() => undefined);
  node.on("error", fail);
  try {
    // The signal may abort while the engine is created, and again during the last step of `begin`.
    options.signal?.throwIfAborted();
    await Promise.race([begin(engine, request, defaultSize), failed]);
    options.signal?.throwIfAborted();
    return node;
  } catch (error) {
    await engine.stop();
    options.signal?.throwIfAborted();
    throw error;
  } finally {
    node.off("error", fail);
    options.signal?.removeEventListener("abort", giveUp);
  }
}

async function begin(engine: NodeEngine, request: StartRequest, defaultSize: number | null): Promise<void> {
  const { options, checked, id } = request;
  const { join = false } = options;
  const { formation, latest } = await engine.open();
  const { leaseMs } = checked;
  const size = checked.size ?? defaultSize;
  if (formation === null && size === null && !join)
    throw invalidOption("cluster.size", "not given", "1 to 99, where the data folder is new");
  await engine.formAmongOthers({ aim: join ? "join" : "form", size, leaseMs });
  options.signal?.throwIfAborted();
  await engine.start();
  const onWait = (on: FormationWait): void => callIsolated(() => options.onWait?.(on));
  const waiting = { report: () => engine.report(), onWait, signal: options.signal };
  if (join && (formation === null || isLearning(id, formation, latest.configuration))) await untilVoter(waiting);
  else if (formation !== null) await untilReplayed(waiting, checked.fullTiming.heartbeatMs);
  const { voters, leaseMs: clusterLeaseMs, featureLevel } = await engine.report();
  const given = { size: options.cluster.size, join, leaseMs: options.leaseMs, featureLevel: options.featureLevel };
  warnOfIneffectiveOptions(logOf(request), given, { voters, leaseMs: clusterLeaseMs, featureLevel });
}

/**
 * Reports whether a joining node was stopped before it became a voter. The incarnations are compared, because the log
 * may still name an earlier member with the same id.
 */
function isLearning(id: NodeId, { configuration: first }: Formation, { voters, outgoing }: Configuration): boolean {
  const self = first.learners.find((learner) => learner.id === id);
  return self !== undefined && ![...voters, ...outgoing].some((voter) => sameMember(voter, self));
}

/** What a node is told, wherever it runs. */
function ownOptions({ options: { priority = 0 }, checked, id, folder }: StartRequest) {
  const { name: clusterName, fullTiming: timing, snapshotEvery, recording, security, drainMs } = checked;
  const preferences = preferencesOf(checked);
  return {
    nodeId: id,
    clusterName,
    folder,
    timing,
    snapshotEvery,
    priority,
    preferences,
    recording,
    security,
    drainMs,
  };
}

/** The worker is not restarted if it dies. The node emits `stopped`, and the application decides what to do. */
function ownWorker(request: StartRequest, hooks: EngineHooks): NodeEngine {
  const onLog = request.options.onLog ?? toStderr;
  const { clusterKeyFile = null, stateMachine = null, logLevel, nats: servers } = request.checked;
  return new NodeHandle({ ...ownOptions(request), logLevel, clusterKeyFile, stateMachine }, async () => servers, {
    onEvent: (_, event: NodeEvent) => {
      if (event.type === "log") callIsolated(() => onLog(event.line));
      if (event.type === "waits") hooks.onWait(event.on);
      if (event.type === "why") hooks.onWhy(event.update);
      if (event.type === "announce")
        hooks.onAnnounce(event.announcement.from, event.announcement.to, event.announcement.cause);
    },
    onStopped: (_, error) => hooks.onStopped(error === null ? null : errorFrom(error)),
  });
}

function logOf({ options, checked, id }: StartRequest): Logger {
  const onLog = options.onLog ?? toStderr;
  return jsonLog({ cluster: checked.name, node: id }, checked.logLevel, (line) => callIsolated(() => onLog(line)));
}

async function ownThread(request: StartRequest, hooks: EngineHooks): Promise<NodeEngine> {
  const { nats } = request.options;
  const { clusterKeyFile, stateMachine, nats: natsServers } = request.checked;
  const own = { ...ownOptions(request), natsServers };
  const log = logOf(request);
  const key = clusterKeyFile === undefined ? {} : { clusterKeyFile };
  const machine = stateMachine === undefined ? {} : { createStateMachine: await loadMachine(stateMachine) };
  return new SameThreadEngine({ ...own, ...key, ...machine, log }, nats, hooks);
}

/** Also what the compiler would refuse: who calls may have none. */
function check(options: RaftNodeOptions): StartRequest {
  const { cluster, nats, dataDir, timing, leaseMs, snapshotEvery, record, logLevel, thread = "worker" } = options;
  const { clusterKeyFile, stateMachine, featureLevel, drainMs, onLog, onWait = null, signal } = options;
  if (typeof cluster !== "object" || cluster === null) throw invalidOption("cluster", cluster, "a name, and a size");
  if (typeof dataDir !== "string" || dataDir === "" || dataDir.includes("\0"))
    throw invalidOption("dataDir", dataDir, "a folder");
  if (thread !== "worker" && thread !== "same") throw invalidOption("thread", thread, "worker, same");
  if (onWait !== null) checkFunction("onWait", onWait);
  checkSignal(signal);
  warnOfUnknown("", options, OPTION_NAMES);
  warnOfUnknown("cluster.", cluster, { name: true, size: true });
  const access = accessOf(nats, thread);
  const folder = resolve(dataDir);
  const { id = basename(folder), priority = 0, join = false } = options;
  if (typeof join !== "boolean") throw invalidOption("join", join, "true, false");
  for (const [option, name] of [
    ["id", id],
    ["cluster.name", cluster.name],
  ] as const)
    if (!isName(name)) throw invalidOption(option, name, "1 to 64 letters, digits, _ or -");
  const ofCluster = {
    name: cluster.name,
    priorities: { [id]: priority },
    ...given({ size: cluster.size, nats: access, timing, leaseMs, snapshotEvery, record, logLevel }),
    ...given({ clusterKeyFile, stateMachine, featureLevel, drainMs, onLog }),
  };
  const names = new Map([
    ["size", "cluster.size"],
    [`priorities.${id}`, "priority"],
  ]);
  return { options, checked: calledAs(names, () => checkOptions(ofCluster)), id, folder };
}

/** A refused option is called as whoever gave it has, and not as a cluster calls it. */
function calledAs<T>(names: ReadonlyMap<unknown, string>, validate: () => T): T {
  try {
    return validate();
  } catch (error) {
    const option = isGraftError(error) ? names.get(error.values.option) : undefined;
    if (!isGraftError(error) || option === undefined) throw error;
    throw invalidOption(option, error.values.value, String(error.values.allowed));
  }
}

/** Without what is not given: an absent option is none that is undefined. */
function given<T extends object>(options: T): { [K in keyof T]?: Exclude<T[K], undefined> } {
  return Object.fromEntries(Object.entries(options).filter(([, value]) => value !== undefined)) as {
    [K in keyof T]?: Exclude<T[K], undefined>;
  };
}

function accessOf(nats: RaftNats, thread: "worker" | "same"): NatsAccess | undefined {
  if (typeof nats !== "object" || nats === null) throw invalidOption("nats", nats, "servers, or a connection");
  if ("connection" in nats) {
    if (thread !== "same") throw invalidOption("thread", thread, "same, where a connection is given");
    const { connection } = nats;
    if (!isObject(connection) || typeof connection.publish !== "function" || typeof connection.subscribe !== "function")
      throw invalidOption("nats.connection", connection, "an open NATS connection, as `await connect()` returns it");
    if (!hasEcho(nats.connection)) throw invalidOption("noEcho", true, "false: a leader serves its own program too");
    return undefined;
  }
  const { servers } = nats;
  if (typeof servers !== "string" && !Array.isArray(servers)) throw invalidOption("nats.servers", servers, "URLs");
  return nats;
}
