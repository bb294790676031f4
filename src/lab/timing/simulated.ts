/** Measures a timing in virtual time. The checkers watch the run, and the same task always gives the same result. */

import { type Graft, graftOver } from "../../lib/client/graft.ts";
import { byteStringOf } from "../../lib/store/keys/bytes.ts";
import { encodeCommand } from "../../lib/store/keys/format.ts";
import { parseScenario } from "../scenario/language/parse.ts";
import { cutLink } from "../simulator/environment/link-conditions.ts";
import type { SimulatedNode } from "../simulator/environment/node.ts";
import { scenarioClientHost } from "../simulator/scenario/clients.ts";
import { ScenarioEnvironment } from "../simulator/scenario/environment.ts";
import { ScenarioFaults } from "../simulator/scenario/faults.ts";
import { ScenarioRequests } from "../simulator/scenario/requests.ts";
import { distanceOf, faultsOfConditions, nextPauseInMs, type TimingConditions } from "./conditions.ts";
import {
  type LeaderFailure,
  type MeasuredCluster,
  measureTiming,
  type TimingResult,
  type TimingTask,
} from "./measure.ts";

const SEED = 1;
/** Like the embedded broker, the server reports every ended connection as soon as it sees the end. */
const DISCONNECT_EVENTS = { areSent: true, lateMs: 2 };
const PUT = encodeCommand({ type: "put", key: byteStringOf("timing"), value: new Uint8Array() });
/** The time until a node notices that its connection is gone. */
const NOTICED_MS = 1;
/** A lost connection stays down for this many election timeouts, and so outlasts an election. */
const DISCONNECTED_TIMEOUTS = 4;

/** "cut-out" drops what the leader sends, and "cut-in" what it receives. */
export type SimulatedFailure = LeaderFailure | "cut-out" | "cut-in" | "nats-lost";
export type TimedCluster = Pick<TimingTask, "nodes" | "conditions" | "setting">;

export const simulateTiming = async (task: TimingTask): Promise<TimingResult> =>
  measureTiming(await openSimulatedTiming(task, SEED), task);

/** Forms a cluster, and then slows its links and disks. */
export async function openSimulatedTiming(
  { nodes, conditions, setting }: TimedCluster,
  seed: number,
): Promise<SimulatedTiming> {
  const { electionTimeoutMinMs: minMs, electionTimeoutMaxMs: maxMs, heartbeatMs, leaseMs } = setting;
  const { cluster: defaults } = parseScenario(
    `cluster of ${nodes}, network machine, snapshot every 200 entries, keep 20 entries`,
  );
  const options = {
    ...defaults,
    electionTimeoutMs: [minMs, maxMs] as const,
    heartbeatMs,
    leaseMs,
    segmentBytes: 16_384,
  };
  const environment = new ScenarioEnvironment(options, nodes, seed, null);
  environment.broker.disconnectEvents = DISCONNECT_EVENTS;
  await environment.form();
  const faults = new ScenarioFaults(environment, new ScenarioRequests(environment));
  const ids = environment.nodes.map(({ id }) => id);
  const distance = distanceOf(conditions);
  if (distance !== null) environment.broker.setDistance(ids, distance);
  for (const fault of faultsOfConditions(conditions, ids)) await faults.perform(fault);
  return new SimulatedTiming(environment, conditions);
}

export class SimulatedTiming implements MeasuredCluster {
  readonly environment: ScenarioEnvironment;
  readonly #nodes: readonly SimulatedNode[];
  /** The leader that a trial has paused. The end of an ordinary pause must not wake it. */
  #paused: SimulatedNode | null = null;

  constructor(environment: ScenarioEnvironment, conditions: TimingConditions) {
    this.environment = environment;
    this.#nodes = environment.nodes;
    if (conditions.pauseMs > 0) for (const node of this.#nodes) this.#pauseLater(node, conditions);
  }

  get term(): number {
    return this.environment.cluster.term;
  }

  get unleasedMs(): number {
    for (const node of this.#nodes) node.reportLease();
    return this.nowMs - this.environment.checkers.leases.totalMs;
  }

  get nowMs(): number {
    return this.environment.loop.nowMs;
  }

  get messages(): number {
    return this.environment.deliveries;
  }

  connect(): Promise<Graft> {
    return scenarioClientHost(this.environment).start("holder").then(graftOver);
  }

  random(): number {
    return this.environment.rng.unit();
  }

  async pass(forMs: number): Promise<void> {
    await this.until(() => false, forMs);
  }

  write(): void {
    this.environment.cluster.leader?.request({ type: "propose", clientId: 0, sequence: 0, command: PUT });
  }

  settle(withinMs: number): Promise<boolean> {
    return this.until(() => {
      const leader = this.environment.cluster.leader?.state;
      if (!leader || this.environment.checkers.ledger.at(leader.commitIndex)?.entry.term !== leader.term) return false;
      return this.#nodes.every(({ state }) => state?.term === leader.term && state.commitIndex === leader.commitIndex);
    }, withinMs);
  }

  async failOver(failure: LeaderFailure, withinMs: number): Promise<number | null> {
    const { leader } = this.environment.cluster;
    if (leader === null) return null;
    const beganMs = this.nowMs;
    const repair = this.fail(leader, failure);
    const isReplaced = await this.until(() => this.#nodes.some((node) => node !== leader && node.isLeader), withinMs);
    repair();
    return isReplaced ? this.nowMs - beganMs : null;
  }

  /** Injects the failure, and returns the function that ends it. A lost connection returns by itself. */
  fail(leader: SimulatedNode, failure: SimulatedFailure): () => void {
    const { cluster, conditions, options } = this.environment;
    switch (failure) {
      case "crash":
        leader.die("kill");
        return () => cluster.start(leader);
      case "pause":
        this.#paused = leader;
        leader.host?.pause();
        return () => {
          this.#paused = null;
          leader.host?.resume();
        };
      case "nats-lost":
        leader.link?.lose(NOTICED_MS, DISCONNECTED_TIMEOUTS * options.electionTimeoutMs[1]);
        return () => undefined;
      case "cut-out":
      case "cut-in": {
        const rules = this.#nodes.map(({ id }) =>
          failure === "cut-out" ? cutLink(leader.id, id) : cutLink(id, leader.id),
        );
        for (const rule of rules) conditions.begin(rule);
        return () => {
          for (const rule of rules) conditions.end(rule);
        };
      }
    }
  }

  /**
   * Runs the simulation until `isDone`, which is asked after each event. Returns false if that
   * takes longer than `withinMs`.
   */
  async until(isDone: () => boolean, withinMs: number): Promise<boolean> {
    await this.environment.loop.run(this.nowMs + withinMs, isDone);
    const [violation] = this.environment.violations;
    if (violation !== undefined) throw new Error(`the ${violation.checker} checker found: ${violation.what}`);
    return isDone();
  }

  #pauseLater(node: SimulatedNode, conditions: TimingConditions): void {
    const { loop } = this.environment;
    loop.after(nextPauseInMs(conditions, this.random()), () => {
      node.host?.pause();
      loop.after(conditions.pauseMs, () => {
        if (node !== this.#paused) node.host?.resume();
      });
      this.#pauseLater(node, conditions);
    });
  }
}
