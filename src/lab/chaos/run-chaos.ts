/**
 * Runs chaos: injects random faults into a live cluster under client load while checkers watch, then lets the cluster
 * recover and returns a verdict.
 *
 * The checks do not depend on which faults occurred: acknowledged writes must survive, two nodes must never lead at
 * once, and the cluster must work again after healing. The seed determines the faults and the clients' calls, but
 * timing depends on the host, so two runs of one seed are similar rather than identical.
 */
import { randomBytes, randomInt } from "node:crypto";
import { setTimeout as pause } from "node:timers/promises";
import { GraftError, invalidOption, isGraftError } from "../../lib/errors.ts";
import type { NatsAccess } from "../../lib/nats/security.ts";
import { callIsolated } from "../../lib/platform/isolated-callback.ts";
import { realClock } from "../../lib/platform/real-clock.ts";
import { linkSignals, abortablePause as pauseOn } from "../../lib/platform/signals.ts";
import { emitWarning } from "../../lib/platform/stderr.ts";
import type { NodeId } from "../../lib/raft/core/types.ts";
import { LeaseWatch } from "../checkers/lease-watch.ts";
import { type SentinelWatch, watchCluster } from "../checkers/sentinel/watch.ts";
import type { Cluster } from "../cluster/cluster.ts";
import type { ClusterEvent, EventError } from "../cluster/events.ts";
import type { InjectOptions } from "../faults/active-fault.ts";
import type { Fault } from "../faults/fault.ts";
import { faultText } from "../faults/write-fault.ts";
import { Rng } from "../rng.ts";
import { resolvedFault } from "../scenario/resolve.ts";
import { runGreedyLoad } from "./greedy-load.ts";
import { isExcused } from "./halted-nodes.ts";
import { HistoryFile } from "./history-file.ts";
import { historyLine } from "./history-line.ts";
import { ChaosLoad } from "./load.ts";
import { MembershipChurn } from "./membership-churn.ts";
import type { Outage } from "./operation-history.ts";
import { type ChaosOptions, checkChaosOptions } from "./options.ts";
import { chaosPlan, type Planned, type PlannedFault } from "./plan.ts";
import { healAndVerify } from "./recovery.ts";
import { type ChaosReport, Findings } from "./report.ts";
import { chaosWarnings } from "./warnings.ts";

export type { ChaosOptions } from "./options.ts";
export type { ChaosLevel } from "./plan.ts";

const DURATION_DEFAULT_MS = 60_000;
const CLIENTS_DEFAULT = 8;
const LEASE_POLL_MS = 4;
const SEED_MAX = 999_999_999;

/** A node that stopped by itself is restarted after this delay. */
const RESTART_AFTER_MS = 500;

/**
 * Injects random faults into `cluster` under client load, heals them, and reports whether any guarantee was violated.
 * The clients write to the built-in key-value store, so a cluster with a custom state machine is refused.
 *
 * @throws GraftError NATS_* or INVALID_OPTION before any fault is injected; CLUSTER_STOPPED, with no verdict, if the
 * cluster is closed during the run
 * @example
 * ```ts
 * const cluster = await startCluster({ size: 5 });
 * try {
 *   const report = await runChaos(cluster, { level: "rough", seed: 7, durationMs: 30_000 });
 *   console.log(report.verdict, report.violations);
 * } finally {
 *   await cluster.close();
 * }
 * ```
 */
export async function runChaos(cluster: Cluster, given: ChaosOptions): Promise<ChaosReport> {
  const report = await runChaosQuietly(cluster, given);
  // Most tests read only the verdict.
  for (const warning of report.warnings) emitWarning(warning, { type: "GraftWarning", code: "GRAFT_CHAOS" });
  return report;
}

/** Works like `runChaos`, but emits no process warning. The commands print the report's warnings themselves. */
export async function runChaosQuietly(cluster: Cluster, given: ChaosOptions): Promise<ChaosReport> {
  if (typeof cluster?.access !== "function")
    throw invalidOption("cluster", cluster, "the cluster that startCluster resolves to");
  const options = checkChaosOptions(given);
  const { nats, clusterKeyFile, timing, stateMachine } = await cluster.access();
  if (stateMachine !== null)
    throw invalidOption("stateMachine", stateMachine, "the key-value store, where chaos is to write");
  const sink: { report: (checker: string, what: string) => void } = { report: () => undefined };
  const access = { ...nats, ...(clusterKeyFile === null ? {} : { clusterKeyFile }) };
  const watch = await watchCluster(
    { ...access, name: "graft-sentinel", cluster: cluster.name, protocol: "raft" },
    ({ law, what }) => sink.report(law, what),
  );
  try {
    const history = options.historyFile === undefined ? null : await HistoryFile.open(options.historyFile);
    const chaos = new Chaos(cluster, options, { watch, history, nats, electionTimeoutMs: timing.electionTimeoutMaxMs });
    sink.report = (checker, what) => chaos.findings.violated(checker, what);
    return await chaos.run();
  } finally {
    await watch.close();
  }
}

interface ChaosDeps {
  readonly watch: SentinelWatch;
  readonly history: HistoryFile | null;
  readonly nats: NatsAccess;
  readonly electionTimeoutMs: number;
}

class Chaos {
  readonly #cluster: Cluster;
  readonly #options: ChaosOptions;
  readonly #deps: ChaosDeps;
  readonly #seed: number;
  readonly #clients: number;
  /** It is not derived from the seed, because the same seed may be run twice on one cluster. */
  readonly #runId = randomBytes(6).toString("hex");
  readonly #startedAtMs = performance.now();
  readonly #leases: LeaseWatch;
  readonly #members: MembershipChurn;
  readonly #counts: Record<string, number> = {};
  readonly #underWay = new Set<Promise<void>>();
  readonly findings: Findings;
  #refused = 0;
  #leaderChanges = 0;
  /** Whether a fault was listed before the recovery. Unlike `#counts`, this includes the user's own faults. */
  #hasSeenFault: boolean;
  readonly #calm = new AbortController();
  readonly #closed = new AbortController();

  constructor(cluster: Cluster, options: ChaosOptions, deps: ChaosDeps) {
    this.#cluster = cluster;
    this.#options = options;
    this.#deps = deps;
    this.#seed = options.seed ?? randomInt(SEED_MAX);
    this.#clients = options.clients ?? CLIENTS_DEFAULT;
    this.#hasSeenFault = cluster.faults.length > 0;
    this.findings = new Findings(
      () => this.#nowMs(),
      (entry) => callIsolated(() => options.onTimeline?.(entry)),
    );
    this.#leases = new LeaseWatch((what) => this.findings.violated("lease", what));
    this.#members = new MembershipChurn({
      cluster,
      wait: (forMs) => until(forMs, this.#calm.signal),
      isOver: () => this.#calm.signal.aborted,
      count: (what) => this.#count(what),
      refuse: (statement, error) => this.#refuse(statement, error),
    });
  }

  async run(): Promise<ChaosReport> {
    const { history, nats } = this.#deps;
    const rng = new Rng(`chaos ${this.#seed}`);
    const forget = this.#cluster.observe((event) => this.#handle(event));
    const polling = setInterval(() => this.#pollLeases(), LEASE_POLL_MS);
    const load = new ChaosLoad({
      cluster: this.#cluster.name,
      nats,
      run: this.#runId,
      clients: this.#clients,
      rng: rng.fork("clients"),
      nowMs: () => this.#nowMs(),
      report: (checker, what) => this.findings.violated(checker, what),
      onOperation: (operation) => void history?.write(historyLine(operation)),
    });
    const { durationMs, outage } = await this.#toTheEnd(load, rng.fork("faults")).finally(() => {
      clearInterval(polling);
      forget();
      return history?.close();
    });
    return this.#report(load, durationMs, outage);
  }

  /** Runs the fault phase and the recovery phase. Returns the duration and the longest outage of the fault phase. */
  async #toTheEnd(load: ChaosLoad, rng: Rng): Promise<{ readonly durationMs: number; readonly outage: Outage }> {
    const closed = this.#closed.signal;
    try {
      await this.#disturb(rng);
      closed.throwIfAborted();
      const disturbed = { durationMs: this.#nowMs(), outage: load.history.longestOutage };
      this.#calm.abort();
      this.findings.note({ type: "calm" });
      const deps = {
        cluster: this.#cluster,
        nats: this.#deps.nats,
        run: this.#runId,
        load,
        findings: this.findings,
        members: this.#members,
        closed,
      };
      await healAndVerify(deps, this.#underWay);
      return disturbed;
    } catch (error) {
      this.#calm.abort();
      await load.end(0);
      throw closed.aborted ? closed.reason : error;
    }
  }

  /** Executes the plan until the duration has passed or the signal is aborted. */
  async #disturb(rng: Rng): Promise<void> {
    const { level, signal: given, durationMs = given === undefined ? DURATION_DEFAULT_MS : Infinity } = this.#options;
    const signal = AbortSignal.any([this.#closed.signal, ...(given === undefined ? [] : [given])]);
    if (level === "greedy") return this.#beGreedy(rng, durationMs, signal);
    const { electionTimeoutMs } = this.#deps;
    for (const planned of chaosPlan({ level, rng, nodes: this.#cluster.nodeIds, electionTimeoutMs })) {
      await until(Math.min(planned.atMs, durationMs) - this.#nowMs(), signal);
      if (signal.aborted || planned.atMs >= durationMs) return;
      const doing = this.#perform(planned).finally(() => this.#underWay.delete(doing));
      this.#underWay.add(doing);
    }
  }

  async #beGreedy(rng: Rng, durationMs: number, signal: AbortSignal): Promise<void> {
    const over = new AbortController();
    const ending = linkSignals(signal, over.signal);
    if (durationMs !== Infinity)
      void pauseOn(realClock, durationMs - this.#nowMs(), ending.signal).then(() => over.abort());
    const { findings } = this;
    const deps = { cluster: this.#cluster, nats: this.#deps.nats, run: this.#runId, rng, findings };
    await runGreedyLoad({ ...deps, count: (what) => this.#count(what) }, ending.signal).finally(() => over.abort());
  }

  #perform(planned: Planned): Promise<void> {
    const leader = this.#cluster.leader ?? this.#cluster.nodeIds[0] ?? "";
    switch (planned.type) {
      case "guest":
        return this.#members.guest(planned.forMs);
      case "leave":
        return this.#members.leave(
          planned.seat === "leader" ? leader : (this.#members.idAt(planned.seat) ?? ""),
          planned.forMs,
        );
      case "fault":
        return this.#inject(planned, leader);
    }
  }

  async #inject({ fault, forMs, force }: PlannedFault, leader: string): Promise<void> {
    const idsOf = (name: string): string[] =>
      [name === "leader" ? leader : this.#members.idAt(name)].flatMap((id) => id ?? []);
    // An empty seat has no node id, so its name is used.
    const resolved = resolvedFault(fault, (name) => idsOf(name)[0] ?? name, idsOf);
    if ("nodes" in resolved && resolved.nodes.length === 0) return;
    const [id = ""] = "nodes" in resolved ? resolved.nodes : [];
    if (resolved.type === "wipe") {
      // A wipe ends when the node is replaced.
      return this.#members.wipe(id, forMs, () => this.#isInjected(resolved, { forMs: null, force }));
    }
    await this.#isInjected(resolved, { forMs, force });
  }

  async #isInjected(fault: Fault<string>, options: InjectOptions): Promise<boolean> {
    try {
      await this.#cluster.inject(fault, options);
    } catch (error) {
      this.#refuse(faultText(fault), error);
      return false;
    }
    this.#count(fault.type);
    return true;
  }

  #count(what: string): void {
    this.#counts[what] = (this.#counts[what] ?? 0) + 1;
  }

  #refuse(statement: string, error: unknown): void {
    const code = isGraftError(error) ? error.code : "UNEXPECTED";
    this.#refused += 1;
    this.findings.note({ type: "faultRefused", statement, code });
    if (!isGraftError(error)) this.findings.violated("fault", `${statement}: ${String(error)}`);
  }

  #handle(event: ClusterEvent): void {
    switch (event.type) {
      case "faultBegan":
        this.#hasSeenFault ||= !this.#calm.signal.aborted;
        return this.findings.note({ type: event.type, statement: event.statement });
      case "faultEnded":
        return this.findings.note({ type: event.type, statement: event.statement });
      case "leaderChange":
        this.#leaderChanges += 1;
        return this.findings.note({ type: "leaderChange", node: event.node, term: event.term });
      case "nodeStarted":
        return this.findings.note({ type: "nodeStarted", node: event.node });
      case "nodeStopped":
        this.findings.note({ type: "nodeStopped", node: event.node, code: event.error?.code ?? null });
        if (event.error !== null) this.#handleHalt(event.node, event.error);
        return;
      case "nodeRemoved":
        return this.findings.halted.forget(event.node);
      case "clusterStopped": {
        const { name } = this.#cluster;
        return this.#closed.abort(new GraftError("CLUSTER_STOPPED", `the cluster ${name} has been closed`, { name }));
      }
    }
  }

  #handleHalt(node: NodeId, error: EventError): void {
    this.findings.halted.add(node, error);
    if (!isExcused(error, this.#cluster.node(node)))
      this.findings.violated("node", `${node} stopped: ${error.message}`);
    if (!this.#calm.signal.aborted) this.#restartLater(node);
  }

  #restartLater(node: string): void {
    const restarting = (async () => {
      await pause(RESTART_AFTER_MS);
      if (!this.#calm.signal.aborted && this.#cluster.nodeIds.includes(node)) await this.#cluster.node(node).restart();
    })()
      // The disk may still be failing, or the node may be running already. The recovery phase retries.
      .catch(() => undefined)
      .finally(() => this.#underWay.delete(restarting));
    this.#underWay.add(restarting);
  }

  #pollLeases(): void {
    this.#leases.poll(this.#cluster.nodeIds.map((id) => this.#cluster.node(id)));
  }

  #nowMs(): number {
    return performance.now() - this.#startedAtMs;
  }

  #report({ history, coordination }: ChaosLoad, durationMs: number, outage: Outage): ChaosReport {
    const { violations, timeline } = this.findings;
    const { samples, held } = this.#leases;
    const { operations } = history;
    const hadFault = this.#hasSeenFault || Object.keys(this.#counts).length > 0;
    const isOk = violations.length === 0;
    return {
      verdict: isOk ? "ok" : "violated",
      violations,
      warnings: isOk ? chaosWarnings({ hadFault, clients: this.#clients, operations }) : [],
      level: this.#options.level,
      seed: this.#seed,
      durationMs,
      longestOutageMs: outage.forMs,
      longestOutageFromMs: outage.fromMs,
      operations,
      unknown: history.unknown,
      faults: this.#counts,
      refused: this.#refused,
      leaderChanges: this.#leaderChanges,
      leases: { samples, held },
      sighted: this.#deps.watch.sighted,
      coordination: { ...coordination.counts },
      historyFailure: this.#deps.history?.failure ?? null,
      timeline,
    };
  }
}

/** Resolves early if `signal` is aborted. */
async function until(forMs: number, signal: AbortSignal): Promise<void> {
  if (forMs > 0) await pause(forMs, undefined, { signal }).catch(() => undefined);
}
