/**
 * Injects faults into a running cluster and ends them again.
 *
 * When `inject` resolves, the fault is in force in every running worker. A frozen worker receives it when it thaws.
 * Ending a fault restores the previous conditions. Unless forced, a fault is refused if it would break the quorum at
 * any time before its end (`quorum.ts`).
 *
 * Invariant: `faults` lists what acts. After every change, each node receives its complete set of faults
 * (`node-plan.ts`), so the order in which faults end does not matter, and the other faults go on without a gap.
 */
import { setTimeout as pause } from "node:timers/promises";
import { type ErrorCode, GraftError, isGraftError } from "../../../lib/errors.ts";
import type { NodeId } from "../../../lib/raft/core/types.ts";
import type { Timer } from "../../../lib/raft/ports/clock.ts";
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
  split,
  type TypeIn,
  takesDown,
} from "../../faults/kinds-of-fault.ts";
import { planFor } from "../../faults/node-plan.ts";
import { allOrFirstError } from "../all.ts";
import {
  checkedFaultOptions,
  checkFault,
  checkLifetime,
  refuseOthersBroker,
  refuseUnsignedCorruption,
} from "./check-fault.ts";
import { FaultList } from "./fault-list.ts";
import type { FaultyCluster, FaultyNode } from "./faulty-cluster.ts";
import { LogCopies } from "./log-copies.ts";
import { PreventedStarts } from "./prevented-starts.ts";
import { type QuorumShortage, shortageOf } from "./quorum.ts";
import { breaksQuorum } from "./quorum-error.ts";
import { FaultRestarts } from "./restarts.ts";

/** The errors of a membership change that `heal` does not retry. */
const NOT_RETRIED: readonly ErrorCode[] = ["UNCERTAIN", "TIMED_OUT"];

type FaultTest = (fault: Fault<NodeId>) => boolean;

export class FaultInjector {
  readonly #cluster: FaultyCluster;
  readonly #list: FaultList;
  readonly #copies = new LogCopies();
  readonly #restarts: FaultRestarts;
  readonly #prevented: PreventedStarts;
  readonly #ending = new AbortController();
  /** The work of faults that are being activated or are ending, with those faults. */
  readonly #underWay = new Map<Promise<void>, readonly ActiveFault[]>();
  /** The listed faults whose `#strike` is still to come. */
  readonly #aboutToStrike = new WeakSet<ActiveFault>();
  /** For each crash that a torn write has turned into, the id of the original fault. */
  readonly #tornIds = new WeakMap<ActiveFault, number>();

  constructor(cluster: FaultyCluster) {
    this.#cluster = cluster;
    this.#list = new FaultList(cluster);
    this.#restarts = new FaultRestarts(cluster, this.#copies, (id) => this.holdsDown(id));
    this.#prevented = new PreventedStarts(cluster, this.#list, () => void this.#bringBack([]).catch(() => undefined));
  }

  get faults(): readonly ActiveFault[] {
    return this.#list.listed;
  }

  /** Returns whether an active fault keeps the node down. */
  holdsDown(id: NodeId): boolean {
    return this.faults.some(({ fault }) => takesDown(fault) && nodesOf(fault).includes(id));
  }

  async inject(fault: Fault<NodeId>, options: InjectOptions): Promise<void> {
    const { forMs, force } = checkedFaultOptions(options);
    const { nodeIds, isSigned, hasBroker } = this.#cluster;
    checkFault(fault, nodeIds, force);
    const lifetimeMs = forMs === undefined ? lifetimeOf(fault) : forMs;
    if (!hasBroker) refuseOthersBroker(fault);
    if (!force && !isSigned) refuseUnsignedCorruption(fault);
    checkLifetime(lifetimeMs);
    const lastsMs = isDoneOnce(fault) ? 0 : lifetimeMs;
    // This awaits only if there is a shortage, so that a fault is normally announced synchronously.
    if (!force && this.#shortageBy(fault, lastsMs) !== null) {
      await this.#refreshCopies();
      this.#ending.signal.throwIfAborted();
      const shortage = this.#shortageBy(fault, lastsMs);
      if (shortage !== null) throw breaksQuorum(fault, shortage);
    }
    if (isDoneOnce(fault)) return this.#perform(fault);
    const begun = split(fault).map((part) => this.#begin(part, lifetimeMs));
    await this.#awaited(begun, this.#activate(begun));
  }

  /**
   * Ends all faults. Also waits for nodes that a fault is just stopping or restarting.
   * @throws the error of a node that failed to restart, after all nodes were tried
   */
  async heal(): Promise<void> {
    await this.#endAndWait(() => true);
    if (this.#cluster.hasBroker) await this.#settleBroker();
    await this.#restarts.tryAgain(this.#cluster.nodeIds);
  }

  /** Does what `heal` does, for one node's own faults. */
  async healNode(id: NodeId): Promise<void> {
    await this.#endAndWait((fault) => isOfNode(fault, id));
    await this.#restarts.tryAgain([id]);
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
    for (const active of begun) this.#aboutToStrike.add(active);
    try {
      await this.#distribute();
      await allOrFirstError(begun.map((active) => this.#strike(active)));
    } catch (error) {
      await this.#end(begun).catch(() => undefined);
      throw error;
    }
  }

  /** Called with each restart of a node, including those that a test requests. Settles like `restart`. */
  nodeRestarts(id: NodeId, restart: Promise<void>): Promise<void> {
    return this.#prevented.watch(id, restart);
  }

  /**
   * Called whenever a node has started. The node is no longer down or paused, and a new node receives the active
   * faults.
   */
  nodeStarted(id: NodeId): void {
    this.#restarts.isBack(id);
    this.#prevented.forget(id);
    this.#release(id);
    if (this.#list.all.length > 0) this.#distribute().catch(() => undefined);
  }

  /** Forgets the faults that kept the node down or paused. */
  #release(id: NodeId): void {
    this.#list.remove(this.#matching((fault) => (takesDown(fault) || fault.type === "pause") && isOfNode(fault, id)));
  }

  /**
   * Called when a node tears a write. The fault turns into a crash that ends when the original fault would have ended.
   */
  writeTorn(id: NodeId): void {
    const torn = this.#list.remove(this.#matching((fault) => fault.type === "tornWrite" && isOfNode(fault, id)));
    for (const { id: tornId, endsAtMs } of torn) {
      const leftMs = endsAtMs === null ? null : Math.max(1, endsAtMs - Date.now());
      const crash = this.#begin({ type: "crash", nodes: [id] }, leftMs);
      this.#tornIds.set(crash, tornId);
      this.#awaited([crash], this.#strike(crash)).catch(() => undefined);
    }
    // The node's next instance must not tear a write too.
    this.#distribute().catch(() => undefined);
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
    this.#list.remove(this.#matching((fault) => namesOnlyNode(nodesOf(fault))));
  }

  /** Called when a node has caught up and become a voter. */
  nodeVotes(id: NodeId): void {
    this.#copies.whole(id);
    this.#restarts.isBack(id);
  }

  /**
   * Lifts the faults of the running nodes, so that none delays their stop, because the cluster is closing for `reason`.
   * Nothing is restarted, and the faults stay listed.
   */
  close(reason?: GraftError): void {
    this.#list.cancelTimers();
    this.#ending.abort(reason);
    this.#distribute().catch(() => undefined);
    if (this.faults.some(({ fault }) => fault.type === "ofClient")) void this.#settleClients();
    for (const id of this.#cluster.nodeIds) this.#cluster.faultyNode(id).thaw();
    if (this.faults.some(({ fault }) => fault.type === "brokerPause"))
      void this.#cluster.faultyBroker().then((broker) => broker.thaw());
  }

  /**
   * Whether a majority may still work after `close`, which starts neither a node nor the broker. A node with a new disk
   * may or may not vote already, so it counts only if it runs.
   */
  get hasQuorumLeft(): boolean {
    if (this.faults.some(({ fault }) => fault.type === "brokerStop" || fault.type === "broker")) return false;
    const { nodeIds } = this.#cluster;
    const running = nodeIds.filter((id) => this.#cluster.faultyNode(id).running);
    const nodes = nodeIds.filter((id) => running.includes(id) || !this.#copies.isLearning(id));
    return shortageOf({ nodes, running, faults: [] }) === null;
  }

  async #refreshCopies(): Promise<void> {
    const running = this.#copies.doubtful.filter((id) => this.#nodeOf(id)?.running);
    const found = await Promise.all(running.map((id) => this.#cluster.hasCaughtUp(id)));
    for (const [at, id] of running.entries()) if (found[at] === true) this.#copies.whole(id);
  }

  /** A damaged or lost log is rebuilt from other nodes, so the intact copies are counted as well. */
  #shortageBy(fault: Fault<NodeId>, lifetimeMs: number | null): QuorumShortage | null {
    const losesCopies = fault.type === "corrupt" || fault.type === "wipe";
    const copies = losesCopies ? this.#copies.shortageWithout(fault.nodes, this.#cluster.nodeIds) : null;
    return copies ?? (fault.type === "corrupt" ? null : this.#shortageWith(fault, lifetimeMs));
  }

  /**
   * Checks the quorum now and after the end of each fault that expires before the new one, because the new fault may
   * break a quorum that would otherwise return.
   */
  #shortageWith(fault: Fault<NodeId>, lifetimeMs: number | null): QuorumShortage | null {
    const untilMs = lifetimeMs === null ? Infinity : Date.now() + lifetimeMs;
    const endOf = ({ endsAtMs }: ActiveFault): number => endsAtMs ?? Infinity;
    const sooner = this.#list.all.filter((active) => endOf(active) < untilMs).sort((a, b) => endOf(a) - endOf(b));
    for (let over = 0; over <= sooner.length; over += 1) {
      const shortage = this.#shortageAfter(sooner.slice(0, over), fault);
      if (shortage !== null) return shortage;
    }
    return null;
  }

  /**
   * Assumes that the faults in `over` have ended and their nodes run again. A fault that does not worsen an existing
   * shortage is allowed.
   */
  #shortageAfter(over: readonly ActiveFault[], fault: Fault<NodeId>): QuorumShortage | null {
    const { nodeIds: nodes } = this.#cluster;
    const back = over.flatMap((active) => (mayTakeDown(active.fault) ? nodesOf(active.fault) : []));
    const runs = (id: NodeId): boolean => back.includes(id) || this.#cluster.faultyNode(id).running;
    const running = nodes.filter((id) => runs(id) && this.#copies.isWhole(id));
    const others = this.#list.all.filter((active) => !over.includes(active)).map((active) => active.fault);
    const without = shortageOf({ nodes, running, faults: others });
    const shortage = shortageOf({ nodes, running, faults: [...others, fault] });
    const isHarmless = without !== null && shortage?.together.length === without.together.length;
    return isHarmless ? null : shortage;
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
   * That does not apply to a node that runs because the earlier fault has not struck yet.
   */
  #replaces(later: Fault<NodeId>, earlier: ActiveFault): boolean {
    if (!takesDown(later) || !takesDown(earlier.fault) || this.#aboutToStrike.has(earlier)) return false;
    const [id = ""] = nodesOf(later);
    const node = this.#nodeOf(id);
    return nodesOf(earlier.fault).includes(id) && node?.running === true && !node.isDismissed;
  }

  /** The timer is unreferenced, so that it does not keep the process alive. */
  #endAfter(active: ActiveFault, lifetimeMs: number): Timer {
    const timer = setTimeout(() => this.endFault(active).catch(() => undefined), lifetimeMs).unref();
    return { cancel: () => clearTimeout(timer) };
  }

  /** Applies the effects that the workers cannot apply themselves. */
  async #strike(active: ActiveFault): Promise<void> {
    this.#aboutToStrike.delete(active);
    const { fault } = active;
    if (fault.type === "ofClient") return this.#strikeClients(active, fault);
    if (isOfBroker(fault)) return this.#settleBroker();
    if (fault.type === "pause") return each(fault.nodes, () => this.#refreeze(fault.nodes));
    if (!takesDown(fault)) return;
    const { type } = fault;
    await each(nodesOf(fault), (id) => this.#restarts.falls(id, this.#takeDown(id, type)));
    // If the fault ended while the nodes were still stopping, its end found them running and did not restart them.
    if (!this.#list.has(active)) await this.#bringBack(nodesOf(fault));
  }

  async #strikeClients(
    active: ActiveFault,
    { client, how }: Extract<Fault<NodeId>, { type: "ofClient" }>,
  ): Promise<void> {
    if (how.type !== "pause") return this.#settleClients();
    if (this.#list.has(active) && !this.#ending.signal.aborted) await this.#cluster.clients.pause(client, active);
  }

  /** The clients of a closing cluster have no faults, so that they can close at once. */
  #settleClients(): Promise<void> {
    return this.#cluster.clients.setFaults(this.#ending.signal.aborted ? [] : this.faults);
  }

  async #takeDown(id: NodeId, type: TypeIn<"down">): Promise<void> {
    const node = this.#cluster.faultyNode(id);
    switch (type) {
      case "stop":
        return node.shutDown();
      case "crash":
      case "powerLoss":
        return node.terminate();
      case "wipe":
        await node.terminate();
        this.#copies.lost(id);
        return this.#cluster.loseDisk(id);
    }
    return type satisfies never;
  }

  /**
   * Freezes each node for its longest remaining pause. No node is frozen once the cluster is closing, because that
   * would delay the close.
   */
  async #refreeze(nodes: readonly NodeId[]): Promise<void> {
    for (const id of nodes) {
      const ends = this.faults.filter(({ fault }) => fault.type === "pause" && fault.nodes.includes(id));
      const node = this.#nodeOf(id);
      if (ends.length === 0 || this.#ending.signal.aborted) node?.thaw();
      else if (node?.running) await node.freeze(longestMs(ends));
    }
  }

  /** Sends each node its faults. Paused nodes cannot respond, so they are not awaited. */
  async #distribute(): Promise<void> {
    const { nodeIds } = this.#cluster;
    const faults = this.#ending.signal.aborted ? [] : this.#list.all.map(({ fault }) => fault);
    const paused = new Set(faults.flatMap((fault) => (fault.type === "pause" ? fault.nodes : [])));
    await allOrFirstError(
      nodeIds.map(async (id) => {
        const delivery = this.#cluster.faultyNode(id).setFaults(planFor(id, faults));
        if (paused.has(id)) delivery.catch(() => undefined);
        else await delivery;
      }),
    );
  }

  #perform(fault: OneTimeFault): Promise<void> {
    switch (fault.type) {
      case "restart":
        return this.#restart(fault.nodes);
      case "resume":
        return this.#endAll((active) => active.type === "pause" && fault.nodes.some((id) => active.nodes.includes(id)));
      case "disk":
        return this.#endAll((active) => active.type === "disk" && fault.nodes.some((id) => active.nodes.includes(id)));
      case "corrupt":
        return this.#flip(fault.nodes, fault.file);
      case "broker":
        return this.#restartBroker(fault);
      case "heal":
        return this.#endAll(isOfNetwork);
    }
  }

  /** Stops a running node first. A node that has lost its disk gets a new one. */
  #restart(nodes: readonly NodeId[]): Promise<void> {
    return each(nodes, async (id) => {
      if (this.#copies.isLost(id)) {
        this.#release(id);
        return this.#restarts.bringBack(id);
      }
      const node = this.#cluster.faultyNode(id);
      await node.shutDown();
      await node.restart().catch((error: unknown) => {
        this.#restarts.isMissing(id);
        throw error;
      });
    });
  }

  async #flip(nodes: readonly NodeId[], file: "log" | "snapshot"): Promise<void> {
    for (const id of nodes)
      if (this.#cluster.faultyNode(id).running)
        throw new GraftError("NODE_RUNNING", `${id} is running, and a bit can be flipped only while it is down`, {
          node: id,
        });
    for (const id of nodes) {
      await this.#cluster.flipBit(id, file);
      this.#copies.damaged(id);
      this.#restarts.isMissing(id);
    }
  }

  /** The time counts from the broker's stop, so that even a restart after 0 ms closes all connections. */
  async #restartBroker(fault: Extract<Fault<NodeId>, { type: "broker" }>): Promise<void> {
    const ended = new AbortController();
    const active = this.#list.add(fault, fault.downMs, () => ({ cancel: () => ended.abort() }));
    try {
      await this.#settleBroker();
      await pause(fault.downMs, undefined, { signal: ended.signal }).catch(() => undefined);
    } finally {
      this.#list.remove([active]);
    }
    await this.#settleBroker();
    await this.#bringBack([]);
  }

  /**
   * Brings the broker into the state that the remaining faults require: stopped, frozen for the longest pause, or
   * running.
   */
  async #settleBroker(): Promise<void> {
    const broker = await this.#cluster.faultyBroker();
    if (this.faults.some(({ fault }) => fault.type === "brokerStop" || fault.type === "broker")) return broker.stop();
    await broker.start();
    const pauses = this.faults.filter(({ fault }) => fault.type === "brokerPause");
    if (pauses.length === 0) broker.thaw();
    else await broker.freeze(longestMs(pauses));
  }

  /** Includes the hidden faults. */
  #matching(which: FaultTest): readonly ActiveFault[] {
    return this.#list.all.filter(({ fault }) => which(fault));
  }

  #endAll(which: FaultTest): Promise<void> {
    return this.#end(this.#matching(which));
  }

  /**
   * Ends faults in one step, so that what one of them has held back does not run into another. Nodes are restarted
   * last, so that they find a working broker and network.
   */
  async #end(ending: readonly ActiveFault[]): Promise<void> {
    const ended = this.#list.remove(ending).map(({ fault }) => fault);
    if (ended.length === 0) return;
    const undoing = [this.#distribute(), this.#refreeze(ended.filter(({ type }) => type === "pause").flatMap(nodesOf))];
    if (ended.some(({ type }) => type === "ofClient")) undoing.push(this.#settleClients());
    if (ended.some((fault) => isOfBroker(fault) || fault.type === "broker")) undoing.push(this.#settleBroker());
    const returning = [...new Set(ended.filter(mayTakeDown).flatMap(nodesOf))];
    await allOrFirstError(undoing).catch((error: unknown) => {
      // Their faults are no longer listed, and `heal` must still find these nodes.
      for (const id of returning) this.#restarts.isMissing(id);
      throw error;
    });
    await this.#bringBack(returning);
  }

  /** Restarts the `returning` nodes, and those whose start no fault prevents any more. */
  #bringBack(returning: readonly NodeId[]): Promise<void> {
    // `bringBack` would replace a damaged disk, which a failed `restart()` has not asked for.
    const freed = this.#prevented.takeFreed().filter((id) => !this.#copies.isDamaged(id));
    // The failed start was meant to end the crash or the stop that came before it.
    for (const id of freed) this.#release(id);
    return each([...new Set([...returning, ...freed])], async (id) => {
      // An attempt that began during the fault may still fail.
      if (freed.includes(id)) await this.#restarts.settled(id);
      await this.#prevented.watch(id, this.#restarts.bringBack(id));
    });
  }

  /** Returns null if the node has been removed. */
  #nodeOf(id: NodeId): FaultyNode | null {
    return this.#cluster.nodeIds.includes(id) ? this.#cluster.faultyNode(id) : null;
  }
}

function longestMs(faults: readonly ActiveFault[]): number | null {
  const nowMs = Date.now();
  const left = faults.map(({ endsAtMs }) => (endsAtMs === null ? null : Math.max(0, endsAtMs - nowMs)));
  return left.reduce((a, b) => (a === null || b === null ? null : Math.max(a, b)), 0);
}

const each = async <T>(items: readonly T[], work: (item: T) => Promise<void>): Promise<void> => {
  await allOrFirstError(items.map(work));
};
