/**
 * The coordination workload of one namespace: a few client processes that use locks, elections, TTLs, transactions and
 * watches, and are restarted when they die. The seed chooses the activities of a run.
 *
 * After the faults, each activity must succeed once more. Then, while the clients still renew their leases, no claim
 * may remain and every watcher must catch up. At last the clients close, and no lease may remain.
 */

import { DEFAULT_NAMESPACE } from "../../../../lib/service/ports/store.ts";
import type { CoordinationEvent } from "../../../checkers/coordination/events.ts";
import { type Activity, type CreateActivity, GIVEN_UP, repeatActivity } from "../../../workload/activity.ts";
import {
  election,
  lock,
  mixedLimits,
  observer,
  readWrite,
  semaphore,
  severalNames,
} from "../../../workload/claim-activities.ts";
import { counting, sweeping } from "../../../workload/extended-key-activities.ts";
import { BANK_PREFIX, burst, expiring, transfer, watching } from "../../../workload/key-activities.ts";
import type { FaultTable, FaultTools } from "../../faults/tools.ts";
import type { Workload, WorkloadDeps } from "../workload.ts";
import { Evidence } from "./evidence.ts";
import { clientFaults } from "./faults.ts";
import { changingLifetimes } from "./lifetime-activity.ts";
import { MEMBER_PREFIX, member } from "./member-activity.ts";
import { NamespaceOperator } from "./namespace-operator.ts";
import { runOnce } from "./once-activity.ts";
import { ClientProcess, type SimulatedActivityDeps } from "./process.ts";

type Group = readonly CreateActivity<SimulatedActivityDeps>[];

const watcher = watching(["", "", BANK_PREFIX, "ttl/", "burst/", MEMBER_PREFIX]);

/** A run has one group of each list, so that the clients meet often in each activity. */
const CLAIM_GROUPS: readonly Group[] = [[lock], [semaphore], [election, observer], [runOnce]];
/** These claims need feature level 3. A third of the runs has one of these groups instead. */
const EXTENDED_CLAIM_GROUPS: readonly Group[] = [[readWrite, mixedLimits], [severalNames]];
const KEY_GROUPS: readonly Group[] = [[member], [expiring, member, watcher], [burst, watcher], [transfer, watcher]];
/** These calls need feature level 3 or 4. A quarter of the runs has them in place of a key group. */
const EXTENDED_KEY_GROUP: Group = [counting, sweeping, watcher, changingLifetimes];

const TEND_MS = 100;
/** A shorter lease would often run out on a healthy cluster with slow disks. */
const TTL_MS_MIN = 400;

interface Running {
  readonly process: ClientProcess;
  readonly calm: AbortController;
  readonly activities: Activity[];
  /** The number of activities that have not succeeded since the faults ended. */
  unfinished: number;
}

export class CoordinationWorkload implements Workload {
  readonly namespace: string;
  readonly evidence: Evidence;
  readonly operator: NamespaceOperator;
  readonly ttlMs: number;
  /** Describes what has not recovered yet. It is null once the run is complete. */
  #missing: string | null = "the faults have not ended";
  /** Called when the work of a `once` has returned, before its completion is sent. */
  onOnceFinished: (runner: ClientProcess) => void = () => undefined;
  readonly #deps: WorkloadDeps;
  readonly #activities: Group;
  readonly #hostNames: readonly string[];
  /** The latest process of each host. */
  readonly #running = new Map<string, Running>();
  #started = 0;
  #phase: "faults" | "calm" | "closing" = "faults";

  constructor(deps: WorkloadDeps, namespace: string) {
    const { loop, trace, checkers, cluster } = deps.environment;
    const rng = deps.rng.fork(namespace);
    const { timing } = deps.setup;
    this.#deps = { ...deps, rng };
    this.namespace = namespace;
    this.evidence = new Evidence(loop, trace, checkers, namespace);
    const report = (what: string): void => checkers.report("namespaces", what);
    this.operator = new NamespaceOperator(cluster, this.evidence.store, report);
    this.ttlMs = Math.ceil(Math.max(TTL_MS_MIN, timing.electionTimeoutMaxMs * rng.scaled(0.5, 2)));
    const kinds = rng.fork("kinds of claims");
    const plain = rng.pick(CLAIM_GROUPS);
    const plainKeys = rng.pick(KEY_GROUPS);
    this.#activities = [
      ...(kinds.chance(1 / 3) ? kinds.pick(EXTENDED_CLAIM_GROUPS) : plain),
      ...(rng.fork("kinds of keys").chance(1 / 4) ? EXTENDED_KEY_GROUP : plainKeys),
    ];
    // A lock with several holders needs more clients before any of them has to wait.
    const hosts =
      3 + rng.below(2) + ([semaphore, readWrite, severalNames].some((activity) => this.has(activity)) ? 2 : 0);
    const prefix = namespace === DEFAULT_NAMESPACE ? "p" : namespace;
    this.#hostNames = Array.from({ length: hosts }, (_, at) => `${prefix}${at + 1}`);
  }

  /** The processes that a fault can hit. */
  get processes(): ClientProcess[] {
    return [...this.#running.values()].map(({ process }) => process).filter(({ isAlive }) => isAlive);
  }

  /** Whether the seed has chosen this activity. */
  has(activity: Group[number]): boolean {
    return this.#activities.includes(activity);
  }

  get operations(): number {
    return this.evidence.puts.operations().length;
  }

  async start(): Promise<void> {
    if (this.namespace !== DEFAULT_NAMESPACE) this.#operate();
    while (!this.operator.isSettled) await this.#deps.environment.sleep(TEND_MS);
    this.#tend();
  }

  faults(tools: FaultTools): FaultTable {
    return clientFaults(tools, this);
  }

  onBackup(): () => void {
    const { nowMs } = this.#deps.environment.loop;
    return () => this.evidence.rollBack(nowMs);
  }

  unfinished(): string | null {
    return this.#missing;
  }

  check(): void {
    this.evidence.finish();
  }

  /** Dead processes stay dead. */
  stop(): void {
    this.#phase = "calm";
    for (const { process, calm } of this.#running.values()) process.host.input(() => calm.abort(GIVEN_UP));
  }

  #operate(): void {
    this.operator.poll();
    this.#deps.environment.loop.after(this.ttlMs / 4, () => this.#operate());
  }

  #tend(): void {
    const { environment, rng } = this.#deps;
    if (this.#phase === "faults") {
      for (const hostName of this.#hostNames)
        if (this.#running.get(hostName)?.process.isAlive !== true && rng.chance(0.5)) this.#startOn(hostName);
    } else if (this.#phase === "calm") {
      const unsettled = this.#unsettled();
      if (unsettled === null) this.#close();
      this.#missing = unsettled ?? "the clients have not closed";
    } else if (this.processes.length === 0)
      this.#missing = this.evidence.store.leaseCount === 0 ? null : "a lease outlives its client";
    environment.loop.after(TEND_MS, () => this.#tend());
  }

  #startOn(hostName: string): void {
    const { environment, setup, rng } = this.#deps;
    const { loop, broker, trace, checkers } = environment;
    const { evidence, ttlMs, namespace } = this;
    this.#started += 1;
    const record = (event: CoordinationEvent): void => {
      evidence.record(event);
      if (event.type === "finished") this.onOnceFinished(process);
    };
    const { callTimeoutMs } = setup;
    const shared = { loop, broker, namespace, callTimeoutMs, ttlMs, record };
    const process = new ClientProcess(hostName, this.#started, rng.fork(this.#started), shared);
    trace.write(`${process.name} starts${process.releasesOnDisconnect ? " with releaseOnDisconnect" : ""}`);
    const calm = new AbortController();
    const firstId = evidence.store.id;
    const deps: SimulatedActivityDeps = {
      process,
      store: evidence.store,
      prefix: "",
      ttlMs,
      calm: calm.signal,
      record,
      beginPut({ key, value }) {
        const id = evidence.puts.begin(process.name, key, { type: "put", value }, loop.nowMs);
        return (outcome) => evidence.puts.end(id, outcome, loop.nowMs);
      },
      hasMetDeletion: () => !this.operator.isSettled || evidence.store.id !== firstId,
      nowMs: () => loop.nowMs,
      report: (checker, what) => checkers.report(checker, what),
    };
    const activities = this.#activities.filter(() => process.rng.chance(0.8)).map((create) => create(deps));
    const running = { process, calm, activities, unfinished: activities.length };
    this.#running.set(hostName, running);
    for (const activity of activities)
      void repeatActivity(activity, deps).then(() => {
        running.unfinished -= 1;
      });
  }

  #unsettled(): string | null {
    if (!this.operator.isSettled) return `${this.namespace} has not been deleted and created again`;
    const { store } = this.evidence;
    const alive = [...this.#running.values()].filter(({ process }) => process.isAlive);
    const busy = alive.find(({ process, unfinished }) => unfinished > 0 || process.isClosing);
    if (busy !== undefined) return `${busy.process.name} has not finished its calls`;
    const orphan = store.claims.find(({ endedMs }) => endedMs === Number.POSITIVE_INFINITY);
    if (orphan !== undefined) return `a claim of ${orphan.client} on ${orphan.lock} remains`;
    if (store.hasKeysWithTtl) return "a key with a TTL has not expired";
    if (store.leaseCount > alive.length) return "a lease outlives its client";
    return (
      alive.flatMap(({ activities }) => activities.flatMap((activity) => activity.missing?.(store.entries) ?? []))[0] ??
      null
    );
  }

  #close(): void {
    this.#phase = "closing";
    for (const process of this.processes) process.close();
  }
}
