/**
 * The simulated environment of a scenario. It has the same components as a seed's run, but only latencies and timeouts
 * are random. The scenario, its options and its seed determine everything.
 */

import { termAt } from "../../../lib/raft/core/log.ts";
import type { Message } from "../../../lib/raft/core/message.ts";
import { BATCH_ENTRIES_MAX, TRAILING_ENTRIES } from "../../../lib/raft/core/state.ts";
import { DEFAULT_TIMING } from "../../../lib/raft/core/types.ts";
import { SNAPSHOT_CHUNK_BYTES } from "../../../lib/raft/driver/snapshots/snapshot-manager.ts";
import type { FormationWait } from "../../../lib/wire/formation-types.ts";
import { KvHistory } from "../../checkers/history.ts";
import { Rng } from "../../rng.ts";
import type { ClusterView, ScenarioNode } from "../../scenario/backend.ts";
import type { ScenarioCluster } from "../../scenario/language/syntax.ts";
import { Checkers, type Violation } from "../environment/checkers.ts";
import { SimulatedCluster } from "../environment/cluster.ts";
import { CLUSTER_NAME, SimulatedEnvironment, type Site } from "../environment/environment.ts";
import { MessageInterceptor } from "../environment/message-interceptor.ts";
import { SimulatedNode } from "../environment/node.ts";
import type { ScenarioObserver } from "./observer.ts";
import { VoteHistory } from "./votes.ts";

export { CLUSTER_NAME };

const SEGMENT_BYTES = 262_144;
const SYNC_MS = [0.1, 2] as const;

/** In a scenario, these errors are not violations. The scenario itself states whether it expects them. */
const MAY_STOP_WITH = new Set([
  "STORAGE_FAILED",
  "DUPLICATE_ID",
  "LOG_DAMAGED",
  "SNAPSHOT_UNREADABLE",
  "DATA_FOLDER_UNREADABLE",
  "DISK_FULL",
  "CLUSTER_FULL",
]);

function siteOf(options: ScenarioCluster, nodes: number): Site {
  const [electionTimeoutMinMs, electionTimeoutMaxMs] = options.electionTimeoutMs;
  return {
    nodes,
    network: options.network,
    syncMs: SYNC_MS,
    timing: { ...DEFAULT_TIMING, electionTimeoutMinMs, electionTimeoutMaxMs, heartbeatMs: options.heartbeatMs },
    snapshotEvery: options.snapshotEvery,
    sizes: {
      segmentBytes: options.segmentBytes ?? SEGMENT_BYTES,
      segmentBytesMax: options.segmentBytes ?? SEGMENT_BYTES,
      batchEntries: options.batchEntries ?? BATCH_ENTRIES_MAX,
      trailingEntries: options.keepEntries ?? TRAILING_ENTRIES,
      chunkBytes: options.chunkBytes ?? SNAPSHOT_CHUNK_BYTES,
    },
    driftMax: 0,
    scripted: { priorityOf: (id) => options.priorities.get(id) ?? 0, mayStopWith: MAY_STOP_WITH },
  };
}

export class ScenarioEnvironment extends SimulatedEnvironment {
  readonly history = new KvHistory();
  readonly interceptor = new MessageInterceptor(this.loop, this.rng.fork("mailroom"));
  readonly options: ScenarioCluster;
  readonly #copies: SimulatedNode[] = [];
  readonly #rivals: { readonly cluster: SimulatedCluster; readonly checkers: Checkers }[] = [];
  readonly #votes = new VoteHistory();

  /** Creates nodes up to number `nodes`. `onLine` receives every line of the trace. */
  constructor(
    options: ScenarioCluster,
    nodes: number,
    seed: number,
    onLine: ((line: string) => void) | null,
    observer?: ScenarioObserver,
  ) {
    super({ ...siteOf(options, nodes), observer }, new Rng(`script ${seed}`), onLine);
    this.options = options;
    if (options.layout !== undefined) this.broker.sites.set(options.layout);
    this.broker.sites.onBroken = (link) => this.trace.write(`too much was waiting on a line: ${JSON.stringify(link)}`);
    this.interceptor.broker = this.broker;
    this.interceptor.onHold = (message, to, isHeld) => observer?.hold(message, to, isHeld);
    observer?.begin(() => this.loop.nowMs);
    this.intercept = (transit) => this.interceptor.intercept(transit);
    this.onSend = (node, message) => this.#votes.sent(node, message, this.cluster.nodes);
    this.loop.afterEvent = () => {
      this.cluster.check();
      for (const copy of this.#copies) copy.check();
      for (const rival of this.#rivals) rival.cluster.check();
      for (const node of this.nodes) this.#votes.observe(node);
    };
  }

  get nodes(): readonly SimulatedNode[] {
    return [...this.cluster.nodes, ...this.#copies, ...this.#rivals.flatMap(({ cluster }) => cluster.nodes)];
  }

  node(name: string): SimulatedNode | undefined {
    return this.nodes.find((one) => one.name === name);
  }

  /** Forms the cluster, and reports a violation if that fails. */
  async form(): Promise<void> {
    const { loop, options } = this;
    if (options.isSelfFormed) return this.cluster.formThemselves(options.size, options.leaseMs);
    await this.awaitFormation(this.cluster.form(options.size, options.leaseMs));
    this.trace.write(`formed at ${loop.nowMs}`);
  }

  /** Creates a second process with the id of `node` and a copy of its current disk. */
  async copy(node: SimulatedNode, name: string): Promise<SimulatedNode> {
    const disk = { syncMs: SYNC_MS, stuckUntilMs: 0 };
    const copy = new SimulatedNode(node.id, this.rng.fork(name), this.surroundings, disk, name);
    this.broker.sites.place(name, this.broker.sites.of(node.name));
    const folder = `/data/${node.id}`;
    await copy.files.makeFolder(folder);
    for (const file of await node.files.list(folder)) {
      const opened = await copy.files.open(`${folder}/${file}`, "create");
      await opened.write(node.files.contents(`${folder}/${file}`), 0);
      await opened.sync();
    }
    await copy.files.syncFolder(folder);
    this.#copies.push(copy);
    return copy;
  }

  /**
   * Starts another cluster with the same name and ids, and its own checkers. `names` are the names of its processes.
   */
  async addRival(names: readonly string[]): Promise<void> {
    const { loop, options } = this;
    const checkers = new Checkers(() => loop.nowMs, this.surroundings.timing);
    const onSend = (node: SimulatedNode, message: Message): void => this.#votes.sent(node, message, cluster.nodes);
    const surroundings = { ...this.surroundings, checkers, onSend };
    const ids = names.map((_, at) => `n${at + 1}`);
    const cluster: SimulatedCluster = new SimulatedCluster(
      ids,
      this.rng.fork("rival"),
      surroundings,
      SYNC_MS,
      (id, at) => names[at] ?? id,
    );
    this.#rivals.push({ cluster, checkers });
    await this.awaitFormation(cluster.form(names.length, options.leaseMs));
  }

  /** The violations of this cluster and its rivals. */
  override get violations(): readonly Violation[] {
    return [this.checkers, ...this.#rivals.map(({ checkers }) => checkers)].flatMap(({ violations }) => violations);
  }

  /** Returns the current view. It is requested after every event, so `nodes` is computed lazily. */
  view(): ClusterView {
    const viewNodes = (): readonly ScenarioNode[] => this.nodes.map((node) => this.#viewOf(node));
    let nodes: readonly ScenarioNode[] | null = null;
    return {
      get nodes() {
        nodes ??= viewNodes();
        return nodes;
      },
      committedIndex: this.checkers.ledger.lastIndex,
      votes: this.#votes.votes,
      held: this.interceptor.held,
      termAt: (name, index) => {
        const log = this.node(name)?.state?.log;
        return log === undefined ? null : termAt(log, index);
      },
    };
  }

  #viewOf(node: SimulatedNode): ScenarioNode {
    const { name: id, driver, state, stopCode, waitsOn } = node;
    const isRunning = driver !== null && state !== null;
    return {
      id,
      isRunning,
      role: isRunning ? state.role.name : null,
      term: state?.term ?? 0,
      commitIndex: state?.commitIndex ?? 0,
      appliedIndex: state?.appliedIndex ?? 0,
      snapshotIndex: state?.snapshot?.last.index ?? 0,
      hasLease: node.holdsLease,
      stopCode,
      membership: this.#membershipOf(node),
      isRival: this.#rivals.some(({ cluster }) => cluster.nodes.includes(node)),
      isReserve: !node.hasStarted,
      get isCrossed() {
        return (driver?.report().traffic.otherCluster ?? 0) > 0;
      },
      waitsFor: namesIn(waitsOn),
      boundTo: waitsOn?.type === "proposer" && waitsOn.bound ? waitsOn.proposer : null,
    };
  }

  #membershipOf(node: SimulatedNode): ScenarioNode["membership"] {
    const cluster = this.#rivals.find((rival) => rival.cluster.nodes.includes(node))?.cluster ?? this.cluster;
    const { voters, outgoing, learners } = cluster.configuration();
    if (node.isAmong(voters) || node.isAmong(outgoing)) return "voter";
    return node.isAmong(learners) ? "learner" : "none";
  }
}

function namesIn(on: FormationWait | null): readonly string[] {
  if (on?.type === "proposer") return [on.proposer];
  if (on?.type === "answers") return on.from;
  return on?.type === "unlike" ? [on.node] : [];
}
