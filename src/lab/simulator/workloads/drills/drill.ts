/**
 * What a drill works with: clients of its own, and waits that have a bound.
 *
 * Virtual time passes only in these waits, so a drill never awaits a client's call directly. A wait throws
 * once the run has failed.
 */
import { type Graft, type GraftOverDeps, graftOver } from "../../../../lib/client/graft.ts";
import type { Rng } from "../../../rng.ts";
import type { SimulatedEnvironment } from "../../environment/environment.ts";
import type { SimulatedNode } from "../../environment/node.ts";
import { SimulatedProcess } from "../../environment/process.ts";
import { boundText, type DrillSite, msText, type StepTimes, stepTimesOf, type TimeBound, totalMs } from "./bounds.ts";

/** The limit of a step that is not measured, besides the times that the drill has drawn for it. */
export const PATIENCE_MS = 180_000;

export interface DrillClient {
  readonly graft: Graft;
  readonly process: SimulatedProcess;
}

type Condition = () => boolean;

export class Drill {
  readonly environment: SimulatedEnvironment;
  readonly site: DrillSite;
  readonly steps: StepTimes;
  readonly rng: Rng;
  /** For the drill's keys, locks and schedules. */
  readonly name: string;
  readonly #clients: DrillClient[] = [];
  /** The term whose leader the drill has asked to hand over. */
  #transferTerm: number | null = null;
  /**
   * A leader has begun to hand over by itself, to a higher priority or a faster disk. The bounds do not
   * allow for that second event.
   */
  #isDisturbed = false;

  constructor(environment: SimulatedEnvironment, site: DrillSite, name: string) {
    this.environment = environment;
    this.site = site;
    this.steps = stepTimesOf(site);
    this.name = `drill-${name}`;
    this.rng = environment.rng.fork(this.name);
  }

  get nowMs(): number {
    return this.environment.loop.nowMs;
  }

  get leader(): SimulatedNode {
    const { leader } = this.environment.cluster;
    if (leader === null) throw new Error("the sound cluster has lost its leader");
    return leader;
  }

  get followers(): SimulatedNode[] {
    return this.environment.cluster.voters().filter(({ isLeader }) => !isLeader);
  }

  /** The longest true time that a node's timer of `ms` takes. */
  timerMs(ms: number): number {
    return ms / (1 - this.site.driftMax);
  }

  /** Resolves to a client that has a session and knows the leader. */
  async connect(options: Partial<GraftOverDeps> = {}): Promise<DrillClient> {
    const name = `${this.name}${this.#clients.length + 1}`;
    const process = new SimulatedProcess(this.environment.broker, name, this.rng.fork(name));
    const logger = this.environment.loggerOf(name);
    const graft = graftOver({ ...process.clientDeps, name, logger, callTimeoutMs: PATIENCE_MS, ...options });
    const client = { graft, process };
    this.#clients.push(client);
    await this.until("a client's first write", this.track(graft.kv.delete(name)));
    return client;
  }

  async close(): Promise<void> {
    const closing = this.#clients.flatMap(({ graft, process }) => (process.isAlive ? graft.close() : []));
    await this.until("closing the clients", this.track(Promise.all(closing)));
  }

  /** Returns the condition that `call` has succeeded. The condition throws if the call has failed. */
  track(call: Promise<unknown>): Condition {
    const outcomes: (string | null)[] = [];
    void call.then(() => null, String).then((outcome) => outcomes.push(outcome));
    return () => {
      if (outcomes[0]) throw new Error(`a call of ${this.name} failed: ${outcomes[0]}`);
      return outcomes.length > 0;
    };
  }

  /**
   * Asks the leader to hand over. The target has the highest priority among the followers, so
   * that it is likely to stay.
   */
  transfer(): SimulatedNode {
    const { leader } = this;
    const target = this.rng.shuffled(this.followers).reduce((best, one) => (one.priority > best.priority ? one : best));
    this.#transferTerm = leader.state?.term ?? null;
    leader.transferLeadership(target.id);
    return target;
  }

  /**
   * Waits until every voter has caught up and the leader stays, and then until a random moment between two heartbeats.
   */
  async settle(): Promise<void> {
    const { cluster } = this.environment;
    const untilMs = this.nowMs + PATIENCE_MS;
    do {
      if (this.nowMs > untilMs) throw new Error("the leader of the sound cluster keeps changing");
      await this.until("settling the cluster", () => this.#isSettled());
      this.#isDisturbed = false;
      await this.sleep(2 * this.steps.roundTripMs + this.rng.between(1, 2) * this.site.timing.heartbeatMs);
    } while (this.#isDisturbed || cluster.leader === null);
  }

  sleep(forMs: number): Promise<void> {
    return this.#pass(forMs, () => false);
  }

  /** Waits for a step that is not measured. `drawn` holds the parts of it whose length the drill has drawn. */
  async until(what: string, isDone: Condition, drawn: TimeBound = {}): Promise<void> {
    const limit = { ...drawn, "any step": PATIENCE_MS };
    await this.#pass(totalMs(limit), isDone);
    if (!isDone()) throw new Error(`${what} has not ended in ${boundText(limit)}`);
  }

  /** Waits for a promised time, which counts from `fromMs`. A bound that is a function may grow meanwhile. */
  async within(
    promised: string,
    bound: TimeBound | (() => TimeBound),
    isDone: Condition,
    fromMs = this.nowMs,
  ): Promise<void> {
    const current = typeof bound === "function" ? bound : () => bound;
    const leftMs = (): number => fromMs + totalMs(current()) - this.nowMs;
    while (!isDone() && leftMs() > 0) await this.#pass(leftMs(), isDone);
    if (this.#isDisturbed) return;
    if (!isDone()) throw new Error(`${promised} took longer than ${boundText(current())}`);
    this.environment.trace.write(`timed: ${promised} took ${msText(this.nowMs - fromMs)} of ${boundText(current())}`);
  }

  #isSettled(): boolean {
    const { cluster, broker } = this.environment;
    const state = cluster.leader?.state;
    if (state?.role.name !== "leader" || state.commitIndex < state.role.firstIndex) return false;
    if (state.role.transfer !== null || cluster.isReplacing || cluster.unsettled() !== null) return false;
    if (cluster.configuration().nextLeaseMs !== undefined) return false;
    // The connection of a host that lost power takes requests until NATS notices its end.
    if (cluster.nodes.some(({ name }) => broker.linksOf(name).length > 1)) return false;
    return cluster.voters().every((node) => node.driver !== null && node.state?.term === state.term);
  }

  async #pass(forMs: number, isOver: Condition): Promise<void> {
    const { cluster, violations } = this.environment;
    const handsOver = ({ state }: SimulatedNode): boolean =>
      state?.role.name === "leader" && state.role.transfer !== null && state.term !== this.#transferTerm;
    await this.environment.pass(forMs, () => {
      this.#isDisturbed ||= cluster.nodes.some(handsOver);
      return isOver();
    });
    if (violations.length > 0) throw new Error("the run has failed");
  }
}
