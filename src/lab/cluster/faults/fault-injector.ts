/**
 * Injects faults into a running cluster and ends them again.
 *
 * When `inject` resolves, the fault is in force in every running worker. A frozen worker receives it when it thaws.
 * Ending a fault restores the previous conditions. Unless forced, a fault is refused if it would break the quorum at
 * any time before its end (`quorum-guard.ts`). This file decides when a fault begins and ends.
 * `fault-effects.ts` and `node-outages.ts` carry that out.
 *
 * Invariant: `faults` lists what acts. After every change, each node receives its complete set of faults
 * (`node-plan.ts`), so the order in which faults end does not matter, and the other faults go on without a gap.
 */
import { setTimeout as pause } from "node:timers/promises";
import { type ErrorCode, type GraftError, invalidOption, isGraftError } from "../../../lib/errors.ts";
import type { Timer } from "../../../lib/platform/clock.ts";
import type { NodeId } from "../../../lib/raft/core/types.ts";
import type { ActiveFault, InjectOptions } from "../../faults/active-fault.ts";
import type { Fault } from "../../faults/fault.ts";
import {
  isDoneOnce,
  isOfBroker,
  isOfNetwork,
  isOfNode,
  lifetimeOf,
  mayTakeDown,
  nodesOf,
  type OneTimeFault,
  reachesClients,
  split,
  takesDown,
} from "../../faults/kinds-of-fault.ts";
import { withTheRest } from "../../faults/sites.ts";
import { allOrFirstError } from "../all.ts";
import {
  checkedFaultOptions,
  checkFault,
  checkLifetime,
  refuseOthersBroker,
  refuseUnsignedCorruption,
} from "./check-fault.ts";
import { checkedPartition, type PartitionNames } from "./check-partition.ts";
import { FaultEffects } from "./fault-effects.ts";
import { FaultList, type FaultTest } from "./fault-list.ts";
import { type FaultyCluster, faultyNodeOrNull } from "./faulty-cluster.ts";
import { LogCopies } from "./log-copies.ts";
import { NodeOutages } from "./node-outages.ts";
import { breaksQuorum } from "./quorum-error.ts";
import { QuorumGuard } from "./quorum-guard.ts";

/** The errors of a membership change that `heal` does not retry. */
const NOT_RETRIED: readonly ErrorCode[] = ["UNCERTAIN", "TIMED_OUT"];

export class FaultInjector {
  readonly #cluster: FaultyCluster;
  readonly #list: FaultList;
  readonly #copies = new LogCopies();
  readonly #quorum: QuorumGuard;
  readonly #effects: FaultEffects;
  readonly #outages: NodeOutages;
  readonly #ending = new AbortController();
  /** The work of faults that are being activated or are ending, with those faults. */
  readonly #underWay = new Map<Promise<void>, readonly ActiveFault[]>();
  /** The listed faults whose `#hit` is still to come. */
  readonly #aboutToHit = new WeakSet<ActiveFault>();
  /** For each crash that a torn write has turned into, the id of the original fault. */
  readonly #tornIds = new WeakMap<ActiveFault, number>();

  constructor(cluster: FaultyCluster) {
    this.#cluster = cluster;
    this.#list = new FaultList(cluster);
    this.#quorum = new QuorumGuard(cluster, this.#list, this.#copies);
    this.#effects = new FaultEffects(cluster, this.#list, this.#ending.signal);
    this.#outages = new NodeOutages(cluster, this.#list, this.#copies);
  }

  get faults(): readonly ActiveFault[] {
    return this.#list.listed;
  }

  /** Returns whether an active fault keeps the node down. */
  holdsDown(id: NodeId): boolean {
    return this.#outages.holdsDown(id);
  }

  /** Returns whether the node, if it stops now, is started again when an active fault ends. */
  bringsBack(id: NodeId): boolean {
    return this.#outages.bringsBack(id);
  }

  async inject(given: Fault<NodeId>, options: InjectOptions): Promise<void> {
    const checked = checkedFaultOptions(options);
    const { force } = checked;
    checkFault(given, this.#cluster.nodeIds, force);
    const fault = given.type === "partition" ? checkedPartition(given, this.#partitionNames, force) : given;
    await this.#injectChecked(fault, checked);
  }

  /** All names of this partition are sites, so a client may share one of them. */
  async isolateSite(site: string, options: InjectOptions): Promise<void> {
    this.#ending.signal.throwIfAborted();
    const names = { ...this.#partitionNames, clients: [] };
    const sides = withTheRest([[site]], names);
    if (sides.length < 2)
      throw invalidOption("site", site, "one of several sites, because it is isolated from the others");
    await this.#injectChecked(checkedPartition({ type: "partition", sides }, names, false), options);
  }

  async #injectChecked(fault: Fault<NodeId>, { forMs, force }: InjectOptions): Promise<void> {
    const { isSigned, hasBroker } = this.#cluster;
    const lifetimeMs = forMs === undefined ? lifetimeOf(fault) : forMs;
    if (!hasBroker) refuseOthersBroker(fault);
    if (!force && !isSigned) refuseUnsignedCorruption(fault);
    checkLifetime(lifetimeMs);
    const lastsMs = isDoneOnce(fault) ? 0 : lifetimeMs;
    // This awaits only if there is a shortage, so that a fault is normally announced synchronously.
    if (!force && this.#quorum.shortageBy(fault, lastsMs) !== null) {
      await this.#quorum.refreshCopies();
      this.#ending.signal.throwIfAborted();
      const shortage = this.#quorum.shortageBy(fault, lastsMs);
      if (shortage !== null) throw breaksQuorum(fault, shortage);
    }
    if (isDoneOnce(fault)) return this.#perform(fault);
    const begun = split(fault).map((part) => this.#begin(part, lifetimeMs));
    await this.#awaited(begun, this.#activate(begun));
  }

  get #partitionNames(): PartitionNames {
    return { ...this.#cluster.places, isEmbedded: this.#cluster.clients.isEmbedded };
  }

  /**
   * Ends all faults. Also waits for nodes that a fault is just stopping or restarting.
   * @throws the error of a node that failed to restart, after all nodes were tried
   */
  async heal(): Promise<void> {
    await this.#endAndWait(() => true);
    if (this.#cluster.hasBroker) await this.#effects.settleBroker();
    await this.#outages.retryMissing(this.#cluster.nodeIds);
  }

  /** Does what `heal` does, for one node's own faults. */
  async healNode(id: NodeId): Promise<void> {
    await this.#endAndWait((fault) => isOfNode(fault, id));
    await this.#outages.retryMissing([id]);
  }

  /** @throws GraftError INVALID_OPTION; the error of a node that failed to restart */
  async endFault(entry: ActiveFault): Promise<void> {
    const active = this.#list.find(entry) ?? this.#list.all.find((crash) => this.#tornIds.get(crash) === entry.id);
    if (active !== undefined) await this.#awaited([active], this.#end([active]));
  }

  /** Ends the matching faults, and waits for their work. It throws only the failures that a retry would not mend. */
  async #endAndWait(which: FaultTest): Promise<void> {
    const ending = this.#endAll(which);
    const underWay = [...this.#underWay].filter(([, faults]) => faults.some(({ fault }) => which(fault)));
    const [ended] = await Promise.allSettled([ending, ...underWay.map(([work]) => work)]);
    // After UNCERTAIN the node is running and stays so. Without a leader, an immediate retry would only time out again.
    if (ended.status === "rejected" && isGraftError(ended.reason) && NOT_RETRIED.includes(ended.reason.code))
      throw ended.reason;
  }

  /** Registers the work on `faults`, so that `heal` waits for it. */
  #awaited(faults: readonly ActiveFault[], work: Promise<void>): Promise<void> {
    const awaited = work.finally(() => this.#underWay.delete(awaited));
    this.#underWay.set(awaited, faults);
    return awaited;
  }

  async #activate(begun: readonly ActiveFault[]): Promise<void> {
    for (const active of begun) this.#aboutToHit.add(active);
    try {
      await this.#effects.distribute();
      await allOrFirstError(begun.map((active) => this.#hit(active)));
    } catch (error) {
      await this.#end(begun).catch(() => undefined);
      throw error;
    }
  }

  /** Called with each restart of a node, including those that a test requests. Settles like `restart`. */
  nodeRestarts(id: NodeId, restart: Promise<void>): Promise<void> {
    return this.#outages.nodeRestarts(id, restart);
  }

  /**
   * Called whenever a node has started. The node is no longer down or paused, and a new node receives the active
   * faults.
   */
  nodeStarted(id: NodeId): void {
    this.#outages.nodeStarted(id);
    if (this.#list.all.length > 0) this.#effects.distribute().catch(() => undefined);
  }

  /**
   * Called when a node tears a write. The fault turns into a crash that ends when the original fault would have ended.
   */
  writeTorn(id: NodeId): void {
    const torn = this.#list.remove(this.#list.matching((fault) => fault.type === "tornWrite" && isOfNode(fault, id)));
    for (const { id: tornId, endsAtMs } of torn) {
      const leftMs = endsAtMs === null ? null : Math.max(1, endsAtMs - Date.now());
      const crash = this.#begin({ type: "crash", nodes: [id] }, leftMs);
      this.#tornIds.set(crash, tornId);
      this.#awaited([crash], this.#hit(crash)).catch(() => undefined);
    }
    // The node's next instance must not tear a write too.
    this.#effects.distribute().catch(() => undefined);
  }

  /**
   * Called when a node gets a new data folder, which does not count as a copy until the node votes. Returns an undo
   * function.
   */
  nodeIsNew(id: NodeId): () => void {
    return this.#copies.learning(id);
  }

  /**
   * Called just before a node terminates its own worker. The crash is listed like any other, and lasts until `heal`.
   */
  nodeCrashed(id: NodeId): void {
    this.#begin({ type: "crash", nodes: [id] }, null);
  }

  /** Called when a node has been removed. Ends the faults that concerned only that node. */
  nodeIsGone(id: NodeId): void {
    const namesOnlyNode = (nodes: readonly NodeId[]): boolean => nodes.length > 0 && nodes.every((node) => node === id);
    this.#list.remove(this.#list.matching((fault) => namesOnlyNode(nodesOf(fault))));
  }

  /** Called when a node has caught up and become a voter. */
  nodeVotes(id: NodeId): void {
    this.#outages.nodeVotes(id);
  }

  /**
   * Lifts the faults of the running nodes, so that none delays their stop, because the cluster is closing for `reason`.
   * Nothing is restarted, and the faults stay listed.
   */
  close(reason?: GraftError): void {
    this.#list.cancelTimers();
    this.#ending.abort(reason);
    this.#effects.lift();
  }

  /** Whether a majority may still work after `close`. */
  get hasQuorumLeft(): boolean {
    return this.#quorum.hasQuorumLeft;
  }

  #begin(requested: Fault<NodeId>, lifetimeMs: number | null): ActiveFault {
    this.#list.remove(this.faults.filter((earlier) => this.#replaces(requested, earlier)));
    const fault = "forMs" in requested ? { ...requested, forMs: lifetimeMs } : requested;
    return this.#list.add(fault, lifetimeMs, (active) =>
      lifetimeMs === null ? null : this.#endAfter(active, lifetimeMs),
    );
  }

  /**
   * A node that is starting again is no longer down because of an earlier fault, so only the new one keeps it down.
   * That does not apply to a node that runs because the earlier fault has not hit yet.
   */
  #replaces(later: Fault<NodeId>, earlier: ActiveFault): boolean {
    if (!takesDown(later) || !takesDown(earlier.fault) || this.#aboutToHit.has(earlier)) return false;
    const [id = ""] = nodesOf(later);
    const node = faultyNodeOrNull(this.#cluster, id);
    return nodesOf(earlier.fault).includes(id) && node?.running === true && !node.isDismissed;
  }

  /** The timer is unreferenced, so that it does not keep the process alive. */
  #endAfter(active: ActiveFault, lifetimeMs: number): Timer {
    const timer = setTimeout(() => this.endFault(active).catch(() => undefined), lifetimeMs).unref();
    return { cancel: () => clearTimeout(timer) };
  }

  /** Applies the effects that the workers cannot apply themselves. */
  async #hit(active: ActiveFault): Promise<void> {
    this.#aboutToHit.delete(active);
    const { fault } = active;
    if (fault.type === "ofClient") return this.#effects.hitClients(active, fault);
    if (reachesClients(fault)) return this.#effects.settleClients();
    if (isOfBroker(fault)) return this.#effects.settleBroker();
    if (fault.type === "pause") return this.#effects.refreeze(fault.nodes);
    if (!takesDown(fault)) return;
    await this.#outages.takeDown(nodesOf(fault), fault.type);
    // If the fault ended while the nodes were still stopping, its end found them running and did not restart them.
    if (!this.#list.has(active)) await this.#outages.bringBack(nodesOf(fault));
  }

  #perform(fault: OneTimeFault): Promise<void> {
    switch (fault.type) {
      case "restart":
        return this.#outages.restart(fault.nodes);
      case "resume":
        return this.#endAll((active) => active.type === "pause" && fault.nodes.some((id) => active.nodes.includes(id)));
      case "disk":
        return this.#endAll((active) => active.type === "disk" && fault.nodes.some((id) => active.nodes.includes(id)));
      case "corrupt":
        return this.#outages.flipBit(fault.nodes, fault.file);
      case "broker":
        return this.#restartBroker(fault);
      case "heal":
        return this.#endAll(isOfNetwork);
      case "release":
        return this.#endAll(({ type }) => type === "hold");
    }
  }

  /** The time counts from the broker's stop, so that even a restart after 0 ms closes all connections. */
  async #restartBroker(fault: Extract<Fault<NodeId>, { type: "broker" }>): Promise<void> {
    const ended = new AbortController();
    const active = this.#list.add(fault, fault.downMs, () => ({ cancel: () => ended.abort() }));
    try {
      await this.#effects.settleBroker();
      await pause(fault.downMs, undefined, { signal: ended.signal }).catch(() => undefined);
    } finally {
      this.#list.remove([active]);
    }
    await this.#effects.settleBroker();
    await this.#outages.bringBack([]);
  }

  #endAll(which: FaultTest): Promise<void> {
    return this.#end(this.#list.matching(which));
  }

  /**
   * Ends faults in one step, so that what one of them has held back does not run into another. Nodes are restarted
   * last, so that they find a working broker and network.
   */
  async #end(ending: readonly ActiveFault[]): Promise<void> {
    const ended = this.#list.remove(ending).map(({ fault }) => fault);
    if (ended.length === 0) return;
    const undoing = [
      this.#effects.distribute(),
      this.#effects.refreeze(ended.filter(({ type }) => type === "pause").flatMap(nodesOf)),
    ];
    if (ended.some(reachesClients)) undoing.push(this.#effects.settleClients());
    if (ended.some((fault) => isOfBroker(fault) || fault.type === "broker")) undoing.push(this.#effects.settleBroker());
    const returning = [...new Set(ended.filter(mayTakeDown).flatMap(nodesOf))];
    await allOrFirstError(undoing).catch((error: unknown) => {
      // Their faults are no longer listed, and `heal` must still find these nodes.
      this.#outages.markMissing(returning);
      throw error;
    });
    await this.#outages.bringBack(returning);
  }
}
