/**
 * Starts one node of protocol `raft`: checks the options, creates the engine, forms or joins the cluster and waits
 * until the node is ready.
 *
 * A start that fails or is aborted leaves nothing running. Only the first start needs the cluster's size, because the
 * data folder records the cluster afterwards.
 */

import { type GraftError, invalidOption } from "../errors.ts";
import type { Clock, Timer } from "../platform/clock.ts";
import { callIsolated } from "../platform/isolated-callback.ts";
import type { Logger } from "../platform/log.ts";
import { realClock } from "../platform/real-clock.ts";
import { explainTimeout } from "../platform/timeouts.ts";
import { withResolvers } from "../platform/with-resolvers.ts";
import { type Configuration, type NodeId, sameMember } from "../raft/core/types.ts";
import type { Formation } from "../raft/ports/storage.ts";
import type { FormationWait } from "../wire/formation-types.ts";
import { warnOfIneffectiveOptions } from "./ineffective-options.ts";
import { jsonLog } from "./json-log.ts";
import type { NodeClient, NodeClientDeps } from "./node-client.ts";
import { type CheckedNodeOptions, checkNodeOptions, preferencesOf, type RaftNodeOptions } from "./options.ts";
import { type NodeEngine, RaftNode } from "./raft-node.ts";
import { describeWait, type StartingNode, untilReplayed, untilVoter } from "./readiness.ts";
import type { EngineHooks } from "./same-thread.ts";
import { toStderr } from "./stderr-log.ts";
import { NodeHandle } from "./worker/node-handle.ts";
import { errorFrom, NodeWorker } from "./worker/node-worker.ts";
import type { NodeEvent, NodeSettings } from "./worker/protocol.ts";

export type { RaftNodeOptions } from "./options.ts";

/** What `startNode` and `graft node` add to the options. */
export interface CallerSettings {
  /** Without it, the node can neither propose nor read. */
  readonly createClient?: (deps: NodeClientDeps) => NodeClient;
  /** True if the process runs nothing but this node. */
  readonly isAlone?: boolean;
}

interface StartRequest extends CallerSettings {
  readonly options: RaftNodeOptions;
  readonly checked: CheckedNodeOptions;
}

/**
 * Resolves once the node is in a cluster and receives its messages. A restarted node also replays its log first, and a
 * joining node catches up and becomes a voter.
 */
export async function startRaftNode(options: RaftNodeOptions, caller: CallerSettings): Promise<RaftNode> {
  const request = { ...caller, options, checked: checkNodeOptions(options) };
  options.signal?.throwIfAborted();
  let lastWait: FormationWait | null = null;
  let warnings: WaitWarnings | null = null;
  const onWait = (on: FormationWait): void => {
    lastWait = on;
    warnings?.onWait(on);
    callIsolated(() => options.onWait?.(on));
  };
  const hooks: EngineHooks = {
    onAnnounce: ({ from, to, cause }) => node.hear(from, to, cause),
    onWait,
    onWhy: (update) => node.hearWhy(update),
    onStopped: (error) => node.stopped(error),
  };
  const engine = options.thread === "same" ? await sameThreadEngine(request, hooks) : workerEngine(request, hooks);
  const { id, security, nats: servers } = request.checked;
  const nats = "connection" in options.nats ? options.nats : { ...security, servers };
  const clusterName = options.cluster.name;
  const electionTimeoutMaxMs = options.timing?.electionTimeoutMaxMs;
  const client = caller.createClient?.({ id, clusterName, nats, electionTimeoutMaxMs, logger: logOf(request) }) ?? null;
  const node = new RaftNode({ id, clusterName, engine, client });
  if (request.checked.probes !== null) request.checked.probes.node = node.probed;
  const giveUp = (): void => void engine.stop();
  options.signal?.addEventListener("abort", giveUp);
  let failure: GraftError | null = null;
  const { promise: failed, reject } = withResolvers<never>();
  const fail = (error: GraftError): void => {
    failure = error;
    reject(error);
  };
  failed.catch(() => undefined);
  node.on("error", fail);
  if (!options.onWait) warnings = new WaitWarnings(logOf(request), realClock);
  try {
    const listeners = { onWait, onProgress: () => warnings?.onProgress() };
    const { clusterId } = await Promise.race([begin(engine, request, listeners), failed]);
    if (client !== null) client.clusterId = clusterId;
    // The signal may have aborted during the last step of `begin`.
    options.signal?.throwIfAborted();
    return node;
  } catch (error) {
    node.probed.ended(error);
    await engine.stop();
    const wait = `${id} to start in the cluster ${options.cluster.name}`;
    explainTimeout(options.signal?.reason, options.signal, wait, describeWait(lastWait));
    options.signal?.throwIfAborted();
    // A worker's node refuses calls with NODE_STOPPED before the worker's exit reports why it has stopped.
    throw failure ?? error;
  } finally {
    warnings?.stop();
    node.off("error", fail);
    options.signal?.removeEventListener("abort", giveUp);
  }
}

async function begin(
  engine: NodeEngine,
  request: StartRequest,
  listeners: Pick<StartingNode, "onWait" | "onProgress">,
): Promise<Formation> {
  const { options, checked } = request;
  const { join = false } = options;
  const { formation, latest } = await engine.open();
  const { id, size, leaseMs } = checked;
  if (formation === null && size === null && !join)
    throw invalidOption("cluster.size", "not given", "1 to 99, because the data folder is new", {
      reason: "newFolder",
      folder: checked.folder,
    });
  const joined = await engine.formAmongOthers({ aim: join ? "join" : "form", size, leaseMs });
  options.signal?.throwIfAborted();
  await engine.start();
  const waiting = { ...listeners, report: () => engine.report(), signal: options.signal };
  if (join && (formation === null || isLearning(id, formation, latest.configuration))) await untilVoter(waiting);
  else if (formation !== null) await untilReplayed(waiting, checked.fullTiming.heartbeatMs);
  const { voters, leaseMs: clusterLeaseMs, featureLevel } = await engine.report();
  const given = { size: options.cluster.size, join, leaseMs: options.leaseMs, featureLevel: options.featureLevel };
  warnOfIneffectiveOptions(logOf(request), given, { voters, leaseMs: clusterLeaseMs, featureLevel });
  return joined;
}

/**
 * Reports whether a joining node was stopped before it became a voter. The incarnations are compared, because the log
 * may still name an earlier member with the same id.
 */
function isLearning(id: NodeId, { configuration: first }: Formation, { voters, outgoing }: Configuration): boolean {
  const self = first.learners.find((learner) => learner.id === id);
  return self !== undefined && ![...voters, ...outgoing].some((voter) => sameMember(voter, self));
}

function settingsOf({ options, checked }: StartRequest): NodeSettings {
  const { id: nodeId, folder, fullTiming: timing, snapshotEvery, priority, recording, security, drainMs } = checked;
  const { clusterKeyFile = null, stateMachine = null } = checked;
  return {
    nodeId,
    clusterName: options.cluster.name,
    folder,
    timing,
    snapshotEvery,
    memoryLimitBytes: options.memoryLimitBytes,
    priority,
    preferences: preferencesOf(checked),
    recording,
    security,
    drainMs,
    clusterKeyFile,
    stateMachine,
  };
}

/** The worker is not restarted if it dies. The node emits `stopped`, and the application decides what to do. */
function workerEngine(request: StartRequest, hooks: EngineHooks): NodeEngine {
  const onLog = request.options.onLog ?? toStderr;
  const { logLevel, nats: servers } = request.checked;
  const settings = settingsOf(request);
  const ownsProcess = request.isAlone === true && settings.stateMachine === null;
  return new NodeHandle({ ...settings, logLevel, ownsProcess }, async () => servers, {
    spawn: (options, onEvent) => new NodeWorker(options, onEvent),
    onEvent: (_, event: NodeEvent) => {
      if (event.type === "log") callIsolated(() => onLog(event.line));
      if (event.type === "waits") hooks.onWait(event.on);
      if (event.type === "why") hooks.onWhy(event.update);
      if (event.type === "announce") hooks.onAnnounce(event.announcement);
    },
    onStopped: (_, error) => hooks.onStopped(error === null ? null : errorFrom(error)),
  });
}

/** Raft and storage are loaded on demand, because neither a client nor the owner of a worker needs them. */
async function sameThreadEngine(request: StartRequest, hooks: EngineHooks): Promise<NodeEngine> {
  const { SameThreadEngine } = await import("./same-thread.ts");
  const { environmentOver, realEnvironment } = await import("./environment.ts");
  request.options.signal?.throwIfAborted();
  const { nats } = request.options;
  const environment = "connection" in nats ? environmentOver(nats.connection) : realEnvironment;
  const { nats: natsServers, definition } = request.checked;
  const settings = { ...settingsOf(request), ...(definition === null ? {} : { stateMachine: definition }) };
  return new SameThreadEngine(settings, { environment, log: logOf(request), natsServers, hooks });
}

function logOf({ options, checked }: StartRequest): Logger {
  const onLog = options.onLog ?? toStderr;
  const base = { cluster: options.cluster.name, node: checked.id };
  return jsonLog(base, checked.logLevel, (line) => callIsolated(() => onLog(line)));
}

const TICK_MS = 1_000;
const WARN_AFTER_MS = 10_000;

/**
 * Logs what a start is waiting for, on behalf of a program that has no `onWait`.
 *
 * The time is counted for each kind of wait. A kind that passes quickly therefore causes no warning, and kinds that
 * alternate still add up. A replay or a catch-up begins a new count whenever it advances.
 */
export class WaitWarnings {
  readonly #log: Logger;
  readonly #clock: Clock;
  readonly #waitedMs = new Map<FormationWait["type"], number>();
  readonly #warned = new Set<FormationWait["type"]>();
  #timer: Timer | undefined;
  #current: FormationWait | null = null;

  constructor(log: Logger, clock: Clock) {
    this.#log = log;
    this.#clock = clock;
    this.#setTimer();
  }

  onWait(on: FormationWait): void {
    this.#current = on;
  }

  /** Notes that the current wait has made progress. */
  onProgress(): void {
    if (this.#current !== null) this.#waitedMs.delete(this.#current.type);
  }

  stop(): void {
    this.#timer?.cancel();
  }

  #setTimer(): void {
    this.#timer = this.#clock.at(this.#clock.nowMs() + TICK_MS, () => {
      this.#setTimer();
      if (this.#current !== null) this.#countTick(this.#current);
    });
  }

  #countTick(on: FormationWait): void {
    const waitedMs = (this.#waitedMs.get(on.type) ?? 0) + TICK_MS;
    this.#waitedMs.set(on.type, waitedMs);
    if (waitedMs < WARN_AFTER_MS || this.#warned.has(on.type)) return;
    this.#warned.add(on.type);
    this.#log.warn({ waitingFor: on }, `the node is still waiting to start: ${describeWait(on)}`);
  }
}
