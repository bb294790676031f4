/**
 * Chaos: random faults on a running cluster under a load of clients, with checkers that watch, then a calm end and a verdict.
 *
 * Law: nothing that a checker says rests on what the faults did; whatever was done to the cluster, what it acknowledged is there,
 * no two nodes lead at once, and when all is healed it works again. The seed decides the faults and what clients ask; when a
 * thing happens is the machine's affair, so two runs of a seed are alike and not the same.
 */
import { randomBytes, randomInt } from "node:crypto";
import { setTimeout as pause } from "node:timers/promises";
import { GraftError, invalidOption, isGraftError } from "../../lib/errors.ts";
import { callIsolated } from "../../lib/platform/isolated-callback.ts";
import { type Watch, watchCluster } from "../checkers/sentinel/watch.ts";
import type { Cluster } from "../cluster/cluster.ts";
import type { ClusterEvent } from "../cluster/events.ts";
import type { InjectOptions } from "../cluster/faults/active-fault.ts";
import type { Fault } from "../scenario/language/syntax.ts";
import { faultText } from "../scenario/language/write-fault.ts";
import { resolvedFault } from "../scenario/resolve.ts";
import { Rng } from "../scenario/rng.ts";
import { healAndVerify } from "./calm-end.ts";
import { HistoryFile } from "./history-file.ts";
import { historyLine } from "./history-line.ts";
import { LeaseWatch } from "./lease-watch.ts";
import { ChaosLoad } from "./load.ts";
import { MembershipChurn } from "./members.ts";
import type { Outage } from "./operation-history.ts";
import { type ChaosOptions, checkChaosOptions } from "./options.ts";
import { chaosPlan, type Planned, type PlannedFault } from "./plan.ts";
import { type ChaosReport, Findings } from "./report.ts";

export type { ChaosOptions } from "./options.ts";
export type { ChaosLevel } from "./plan.ts";

const DURATION_DEFAULT_MS = 60_000;
const CLIENTS_DEFAULT = 8;
const LEASE_POLL_MS = 4;
const SEED_MAX = 999_999_999;

/** Of a stop of which an injected fault may be the reason. */
const STOPS_BY_FAULT: ReadonlySet<string> = new Set(["STORAGE_FAILED"]);
/** A node that went down by itself is started again after so long. */
const RESTART_AFTER_MS = 500;

/**
 * Its clients write to the key-value store: a cluster with a state machine of its own is refused.
 * @throws GraftError NATS_*, INVALID_OPTION: nothing was done; CLUSTER_STOPPED where it is closed meanwhile: nothing is judged
 */
export async function runChaos(cluster: Cluster, given: ChaosOptions): Promise<ChaosReport> {
  if (typeof cluster?.access !== "function")
    throw invalidOption("cluster", cluster, "the cluster that startCluster resolves to");
  const options = checkChaosOptions(given);
  const { nats, clusterKeyFile, timing, stateMachine } = await cluster.access();
  if (stateMachine !== null)
    throw invalidOption("stateMachine", stateMachine, "the key-value store, where chaos is to write");
  const sink: { report: (law: string, what: string) => void } = { report: () => undefined };
  const access = { ...nats, ...(clusterKeyFile === null ? {} : { clusterKeyFile }) };
  const watch = await watchCluster(
    { ...access, name: "graft-sentinel", cluster: cluster.name, protocol: "raft" },
    ({ law, what }) => sink.report(law, what),
  );
  try {
    const history = options.historyFile === undefined ? null : await HistoryFile.open(options.historyFile);
    const chaos = new Chaos(cluster, options, { watch, history, electionTimeoutMs: timing.electionTimeoutMaxMs });
    sink.report = (law, what) => chaos.findings.violated(law, what);
    return await chaos.run({ cluster: cluster.name, nats });
  } finally {
    await watch.close();
  }
}

interface ChaosDeps {
  readonly watch: Watch;
  readonly history: HistoryFile | null;
  readonly electionTimeoutMs: number;
}

class Chaos {
  readonly #cluster: Cluster;
  readonly #options: ChaosOptions;
  readonly #deps: ChaosDeps;
  readonly #seed: number;
  readonly #startedAtMs = performance.now();
  readonly #leases: LeaseWatch;
  readonly #members: MembershipChurn;
  readonly #counts: Record<string, number> = {};
  readonly #underWay = new Set<Promise<void>>();
  readonly findings: Findings;
  #refused = 0;
  #leaderChanges = 0;
  readonly #calm = new AbortController();
  readonly #closed = new AbortController();

  constructor(cluster: Cluster, options: ChaosOptions, deps: ChaosDeps) {
    this.#cluster = cluster;
    this.#options = options;
    this.#deps = deps;
    this.#seed = options.seed ?? randomInt(SEED_MAX);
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

  async run(asked: Pick<ConstructorParameters<typeof ChaosLoad>[0], "cluster" | "nats">): Promise<ChaosReport> {
    const { history } = this.#deps;
    const rng = new Rng(`chaos ${this.#seed}`);
    const forget = this.#cluster.observe((event) => this.#handle(event));
    const polling = setInterval(() => this.#pollLeases(), LEASE_POLL_MS);
    const load = new ChaosLoad({
      ...asked,
      // Not of the seed: a cluster may see the same one again.
      run: randomBytes(6).toString("hex"),
      clients: this.#options.clients ?? CLIENTS_DEFAULT,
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

  /** How long it was disturbed, and what came of that until then. */
  async #toTheEnd(load: ChaosLoad, rng: Rng): Promise<{ readonly durationMs: number; readonly outage: Outage }> {
    const closed = this.#closed.signal;
    try {
      await this.#disturb(rng);
      closed.throwIfAborted();
      const disturbed = { durationMs: this.#nowMs(), outage: load.history.longestOutage };
      this.#calm.abort();
      this.findings.note({ type: "calm" });
      const deps = { cluster: this.#cluster, load, findings: this.findings, members: this.#members, closed };
      await healAndVerify(deps, this.#underWay);
      return disturbed;
    } catch (error) {
      this.#calm.abort();
      await load.end(0);
      throw closed.aborted ? closed.reason : error;
    }
  }

  /** The plan, until time is up or it is told to end. */
  async #disturb(rng: Rng): Promise<void> {
    const { level, signal: asked, durationMs = asked === undefined ? DURATION_DEFAULT_MS : Infinity } = this.#options;
    const signal = AbortSignal.any([this.#closed.signal, ...(asked === undefined ? [] : [asked])]);
    const { electionTimeoutMs } = this.#deps;
    for (const planned of chaosPlan({ level, rng, nodes: this.#cluster.nodeIds, electionTimeoutMs })) {
      await until(Math.min(planned.atMs, durationMs) - this.#nowMs(), signal);
      if (signal.aborted || planned.atMs >= durationMs) return;
      const doing = this.#perform(planned).finally(() => this.#underWay.delete(doing));
      this.#underWay.add(doing);
    }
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
    // Of an empty seat nothing is known but its name.
    const resolved = resolvedFault(fault, (name) => idsOf(name)[0] ?? name, idsOf);
    if ("nodes" in resolved && resolved.nodes.length === 0) return;
    const [id = ""] = "nodes" in resolved ? resolved.nodes : [];
    if (resolved.type === "wipe") {
      // It ends when the node is replaced.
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
      case "faultEnded":
        return this.findings.note({ type: event.type, statement: event.statement });
      case "leaderChange":
        this.#leaderChanges += 1;
        return this.findings.note({ type: "leaderChange", node: event.node, term: event.term });
      case "nodeStarted":
        return this.findings.note({ type: "nodeStarted", node: event.node });
      case "nodeStopped": {
        const code = event.error?.code ?? null;
        this.findings.note({ type: "nodeStopped", node: event.node, code });
        if (code === null) return;
        if (!STOPS_BY_FAULT.has(code)) this.findings.violated("node", `${event.node} stopped: ${event.error?.message}`);
        if (!this.#calm.signal.aborted) this.#restartLater(event.node);
        return;
      }
      case "clusterStopped": {
        const { name } = this.#cluster;
        return this.#closed.abort(new GraftError("CLUSTER_STOPPED", `the cluster ${name} has been closed`, { name }));
      }
    }
  }

  #restartLater(node: string): void {
    const restarting = (async () => {
      await pause(RESTART_AFTER_MS);
      if (!this.#calm.signal.aborted && this.#cluster.nodeIds.includes(node)) await this.#cluster.node(node).restart();
    })()
      .catch(() => undefined) // its disk may be as bad as before, or somebody else has started it: the calm end sees to it
      .finally(() => this.#underWay.delete(restarting));
    this.#underWay.add(restarting);
  }

  #pollLeases(): void {
    this.#leases.poll(this.#cluster.nodeIds.map((id) => this.#cluster.node(id)));
  }

  #nowMs(): number {
    return performance.now() - this.#startedAtMs;
  }

  #report({ history }: ChaosLoad, durationMs: number, outage: Outage): ChaosReport {
    const { violations, timeline } = this.findings;
    const { samples, held } = this.#leases;
    return {
      verdict: violations.length === 0 ? "ok" : "violated",
      violations,
      level: this.#options.level,
      seed: this.#seed,
      durationMs,
      longestOutageMs: outage.forMs,
      longestOutageFromMs: outage.fromMs,
      operations: history.operations,
      unknown: history.unknown,
      faults: this.#counts,
      refused: this.#refused,
      leaderChanges: this.#leaderChanges,
      leases: { samples, held },
      sighted: this.#deps.watch.sighted,
      historyFailure: this.#deps.history?.failure ?? null,
      timeline,
    };
  }
}

/** Resolves early where `signal` is aborted. */
async function until(forMs: number, signal: AbortSignal): Promise<void> {
  if (forMs > 0) await pause(forMs, undefined, { signal }).catch(() => undefined);
}
