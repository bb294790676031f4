/** Measures a timing in virtual time. The checkers watch the run, and the same task always gives the same result. */
import { type Graft, graftOver } from "../../lib/client/graft.ts";
import { byteStringOf } from "../../lib/store/keys/bytes.ts";
import { encodeCommand } from "../../lib/store/keys/format.ts";
import { parseScenario } from "../scenario/language/parse.ts";
import type { SimulatedNode } from "../simulator/environment/node.ts";
import { scriptClientHost } from "../simulator/scenario/clients.ts";
import { ScriptEnvironment } from "../simulator/scenario/environment.ts";
import { ScriptFaults } from "../simulator/scenario/faults.ts";
import { ScriptRequests } from "../simulator/scenario/requests.ts";
import { faultsOfConditions, nextPauseInMs, type TimingConditions } from "./conditions.ts";
import {
  type LeaderFailure,
  type MeasuredCluster,
  measureTiming,
  type TimingResult,
  type TimingTask,
} from "./measure.ts";

const SEED = 1;
/** Like the embedded broker, the server reports every ended connection at once. */
const DISCONNECT_EVENTS = { areSent: true, lateMs: 2 };
const PUT = encodeCommand({ type: "put", key: byteStringOf("timing"), value: new Uint8Array() });

export async function simulateTiming(task: TimingTask): Promise<TimingResult> {
  const { nodes, conditions, setting } = task;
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
  const environment = new ScriptEnvironment(options, nodes, SEED, null);
  environment.broker.disconnectEvents = DISCONNECT_EVENTS;
  await environment.form();
  const faults = new ScriptFaults(environment, new ScriptRequests(environment));
  const ids = environment.nodes.map(({ id }) => id);
  for (const fault of faultsOfConditions(conditions, ids)) await faults.perform(fault);
  return measureTiming(new SimulatedTiming(environment, conditions), task);
}

class SimulatedTiming implements MeasuredCluster {
  readonly #environment: ScriptEnvironment;
  readonly #nodes: readonly SimulatedNode[];
  /** The leader that a trial has failed. The end of an ordinary pause must not wake it. */
  #failed: SimulatedNode | null = null;

  constructor(environment: ScriptEnvironment, conditions: TimingConditions) {
    this.#environment = environment;
    this.#nodes = environment.nodes;
    if (conditions.pauseMs > 0) for (const node of this.#nodes) this.#pauseLater(node, conditions);
  }

  get term(): number {
    return this.#environment.cluster.term;
  }

  get unleasedMs(): number {
    for (const node of this.#nodes) node.reportLease();
    return this.nowMs - this.#environment.checkers.leases.totalMs;
  }

  get nowMs(): number {
    return this.#environment.loop.nowMs;
  }

  get messages(): number {
    return this.#environment.deliveries;
  }

  connect(): Promise<Graft> {
    return scriptClientHost(this.#environment).start("holder").then(graftOver);
  }

  random(): number {
    return this.#environment.rng.unit();
  }

  async pass(forMs: number): Promise<void> {
    await this.#until(() => false, forMs);
  }

  write(): void {
    this.#environment.cluster.leader?.request({ type: "propose", clientId: 0, sequence: 0, command: PUT });
  }

  settle(withinMs: number): Promise<boolean> {
    return this.#until(() => {
      const leader = this.#environment.cluster.leader?.state;
      if (!leader || this.#environment.checkers.ledger.at(leader.commitIndex)?.entry.term !== leader.term) return false;
      return this.#nodes.every(({ state }) => state?.term === leader.term && state.commitIndex === leader.commitIndex);
    }, withinMs);
  }

  async failOver(failure: LeaderFailure, withinMs: number): Promise<number | null> {
    const { cluster } = this.#environment;
    const { leader } = cluster;
    if (leader === null) return null;
    const beganMs = this.nowMs;
    this.#failed = leader;
    if (failure === "crash") leader.die("kill");
    else leader.host?.pause();
    const isReplaced = await this.#until(() => this.#nodes.some((node) => node !== leader && node.isLeader), withinMs);
    this.#failed = null;
    if (failure === "crash") cluster.start(leader);
    else leader.host?.resume();
    return isReplaced ? this.nowMs - beganMs : null;
  }

  async #until(isDone: () => boolean, withinMs: number): Promise<boolean> {
    await this.#environment.loop.run(this.nowMs + withinMs, isDone);
    const [violation] = this.#environment.violations;
    if (violation !== undefined) throw new Error(`the ${violation.checker} checker found: ${violation.what}`);
    return isDone();
  }

  #pauseLater(node: SimulatedNode, conditions: TimingConditions): void {
    const { loop } = this.#environment;
    loop.after(nextPauseInMs(conditions, this.random()), () => {
      node.host?.pause();
      loop.after(conditions.pauseMs, () => {
        if (node !== this.#failed) node.host?.resume();
      });
      this.#pauseLater(node, conditions);
    });
  }
}
