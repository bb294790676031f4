/** A simulated cluster as failover trials see it, under the given conditions. The checkers watch the whole run. */
import { type Graft, graftOver } from "../../lib/client/graft.ts";
import type { NodeId } from "../../lib/raft/core/types.ts";
import { siteNamesOf } from "../faults/sites.ts";
import { parseScenario } from "../scenario/language/parse.ts";
import { cutLink } from "../simulator/environment/link-conditions.ts";
import type { SimulatedNode } from "../simulator/environment/node.ts";
import { scenarioClientHost } from "../simulator/scenario/clients.ts";
import { ScenarioEnvironment } from "../simulator/scenario/environment.ts";
import { ScenarioFaults } from "../simulator/scenario/faults.ts";
import { ScenarioRequests } from "../simulator/scenario/requests.ts";
import { distanceOf, faultsOfConditions, nextPauseInMs, type TimedCluster, usedHeartbeatMs } from "./conditions.ts";
import { clientSiteOf } from "./site-plan.ts";
import {
  isCampaignRole,
  type KnownLeader,
  type LeaderFailure,
  lossOfLeaderSite,
  type TrialCluster,
  type TrialEvent,
  type TrialFault,
  type TrialSites,
} from "./trial.ts";
import type { TrialTime } from "./trial-time.ts";

/** Like the embedded broker, the server reports every ended connection as soon as it sees the end. */
const DISCONNECT_EVENTS = { areSent: true, lateMs: 2 };
/** The time until a node notices that its connection is gone. */
const NOTICED_MS = 1;
/** A lost connection stays down for this many election timeouts, and so outlasts an election. */
const DISCONNECTED_TIMEOUTS = 4;
/** No event marks the start of a lease, so the cluster looks for it this many times in the length of one lease. */
const POLLS_PER_LEASE = 100;

function simulatedTime(environment: ScenarioEnvironment, afterEvent: () => void): TrialTime {
  const { loop, rng } = environment;
  const until = async (isDone: () => boolean, withinMs: number): Promise<boolean> => {
    await loop.run(loop.nowMs + withinMs, () => {
      afterEvent();
      return isDone();
    });
    const [violation] = environment.violations;
    if (violation !== undefined) throw new Error(`the ${violation.checker} checker found: ${violation.what}`);
    return isDone();
  };
  return {
    unit: "simulated ms",
    get nowMs() {
      return loop.nowMs;
    },
    random: () => rng.unit(),
    after: (ms, callback) => void loop.after(ms, callback),
    pass: async (forMs) => void (await until(() => false, forMs)),
    until,
  };
}

/** Returns the last step of an election that the node has reached, or null for a follower. */
function stageOf({ state, isLeader, holdsLease }: SimulatedNode): TrialEvent["type"] | null {
  if (isLeader) return holdsLease ? "leased" : "leads";
  return state !== null && isCampaignRole(state.role.name) ? "campaigns" : null;
}

/** `inject` returns the function that ends the fault. */
function faultFrom<Args extends unknown[]>(
  inject: (...args: Args) => () => void,
): { do(...args: Args): void; heal(): void } {
  let repair = (): void => undefined;
  return {
    do(...args) {
      repair = inject(...args);
    },
    heal: () => repair(),
  };
}

export class SimulatedTrialCluster implements TrialCluster {
  readonly environment: ScenarioEnvironment;
  readonly time: TrialTime;
  readonly heartbeatMs: number;
  readonly rttMs: number;
  readonly sites: TrialSites | undefined;
  readonly #task: TimedCluster;
  readonly #nodes: readonly SimulatedNode[];
  /** Each is called after every event. */
  readonly #observers = new Set<() => void>();
  /** The leader that a trial has paused. The end of an ordinary pause must not wake it. */
  #paused: SimulatedNode | null = null;

  /** Forms a cluster, and then slows its links and disks. */
  static async open(task: TimedCluster, seed: number): Promise<SimulatedTrialCluster> {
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
    const environment = new ScenarioEnvironment(options, nodes, seed, null);
    environment.broker.disconnectEvents = DISCONNECT_EVENTS;
    await environment.form();
    if (conditions.layout !== undefined) environment.broker.sites.set(conditions.layout);
    const faults = new ScenarioFaults(environment, new ScenarioRequests(environment));
    const ids = environment.nodes.map(({ id }) => id);
    const distance = distanceOf(conditions);
    if (distance !== null) environment.broker.setDistance(ids, distance);
    for (const fault of faultsOfConditions(conditions, ids)) await faults.perform(fault);
    return new SimulatedTrialCluster(environment, task);
  }

  private constructor(environment: ScenarioEnvironment, task: TimedCluster) {
    this.environment = environment;
    this.time = simulatedTime(environment, () => {
      for (const observer of this.#observers) observer();
    });
    this.heartbeatMs = usedHeartbeatMs(task.setting);
    this.rttMs = task.conditions.rttMs;
    const { layout } = task.conditions;
    this.sites = layout && {
      layout,
      transfer: (leader, to) => this.#node(leader).transferLeadership(to),
      lossOf: (site) =>
        faultFrom(() =>
          environment.broker.sites.partition([[site], siteNamesOf(layout).filter((other) => other !== site)]),
        ),
    };
    this.#task = task;
    this.#nodes = environment.nodes;
    if (task.conditions.pauseMs > 0) for (const node of this.#nodes) this.#pauseLater(node);
  }

  /** Connects a client with default options. */
  connect(): Promise<Graft> {
    const site = this.sites && clientSiteOf(this.sites.layout);
    return scenarioClientHost(this.environment).start("holder", site).then(graftOver);
  }

  async settle(withinMs: number, needsLease = false): Promise<KnownLeader | null> {
    const { cluster } = this.environment;
    if (!(await this.time.until(() => this.#isHealthy(), withinMs))) return null;
    if (needsLease) {
      const stopPolling = this.#pollLeases();
      const isLeased = await this.time.until(() => cluster.leader?.holdsLease === true, withinMs);
      stopPolling();
      if (!isLeased) return null;
    }
    return cluster.leader && { node: cluster.leader.id, term: cluster.term };
  }

  isStillLeader({ node, term }: KnownLeader): boolean {
    const { cluster } = this.environment;
    return cluster.leader?.id === node && cluster.term === term;
  }

  observe(listener: (event: TrialEvent) => void): () => void {
    const stages = new Map(this.#nodes.map((node) => [node, node.isLeader ? stageOf(node) : null]));
    let stopPolling = (): void => undefined;
    const observer = (): void => {
      for (const [node, before] of stages) {
        const stage = stageOf(node);
        if (stage === before) continue;
        stages.set(node, stage);
        const emit = (type: TrialEvent["type"]): void =>
          listener({ type, node: node.id, term: node.state?.term ?? 0, atMs: this.time.nowMs });
        if (node.isLeader && before !== "leads" && before !== "leased") {
          emit("leads");
          stopPolling();
          stopPolling = this.#pollLeases();
        }
        if (stage === "campaigns" || stage === "leased") emit(stage);
      }
    };
    this.#observers.add(observer);
    return () => {
      this.#observers.delete(observer);
      stopPolling();
    };
  }

  faultOf(failure: LeaderFailure): TrialFault {
    if (failure === "site-loss") return lossOfLeaderSite(this);
    return faultFrom((leader: NodeId) => this.#fail(this.#node(leader), failure));
  }

  /** Injects the failure, and returns the function that ends it. A lost connection returns by itself. */
  #fail(leader: SimulatedNode, failure: Exclude<LeaderFailure, "site-loss">): () => void {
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

  #node(id: NodeId): SimulatedNode {
    const node = this.environment.node(id);
    if (node === undefined) throw new Error(`the simulated cluster has no node ${id}`);
    return node;
  }

  #isHealthy(): boolean {
    const leader = this.environment.cluster.leader?.state;
    if (!leader || this.environment.checkers.ledger.at(leader.commitIndex)?.entry.term !== leader.term) return false;
    return this.#nodes.every(({ state }) => state?.term === leader.term && state.commitIndex === leader.commitIndex);
  }

  /** Schedules empty events, after each of which a lease can be seen. Returns the function that stops them. */
  #pollLeases(): () => void {
    let isPolling = true;
    const poll = (): void => {
      if (isPolling) this.time.after(Math.max(1, this.#task.setting.leaseMs / POLLS_PER_LEASE), poll);
    };
    poll();
    return () => {
      isPolling = false;
    };
  }

  #pauseLater(node: SimulatedNode): void {
    const { conditions } = this.#task;
    this.time.after(nextPauseInMs(conditions, this.time.random()), () => {
      node.host?.pause();
      this.time.after(conditions.pauseMs, () => {
        if (node !== this.#paused) node.host?.resume();
      });
      this.#pauseLater(node);
    });
  }
}
