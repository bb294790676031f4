/**
 * The simulated environment of a scenario. It has the same components as a seed's run, but only latencies and timeouts
 * are random. The scenario, its options and its seed determine everything.
 */
import { BATCH_ENTRIES_MAX, TRAILING_ENTRIES } from "../../lib/raft/core/state.ts";
import {
  type Configuration,
  configurationOfVoters,
  DEFAULT_TIMING,
  FEATURE_LEVEL_MAX,
  sameMember,
} from "../../lib/raft/core/types.ts";
import { SNAPSHOT_CHUNK_BYTES } from "../../lib/raft/driver/snapshots/snapshot-manager.ts";
import type { FormationWait } from "../../lib/raft/ports/formation.ts";
import { KvHistory } from "../checkers/history.ts";
import type { ClusterView, GrantedVote, ScenarioNode } from "../scenario/backend.ts";
import type { ScenarioCluster } from "../scenario/language/syntax.ts";
import { Rng } from "../scenario/rng.ts";
import { SimulatedBroker } from "./broker.ts";
import { Checkers, type Violation } from "./checkers.ts";
import { SimulatedCluster } from "./cluster.ts";
import { EventLoop } from "./event-loop.ts";
import { LATENCIES, LinkConditions } from "./link-conditions.ts";
import { MessageInterceptor } from "./message-interceptor.ts";
import { type NodeSurroundings, SimulatedNode } from "./node.ts";
import { Trace } from "./trace.ts";

export const CLUSTER_NAME = "sim";
const SEGMENT_BYTES = 262_144;
const SYNC_MS = [0.1, 2] as const;
const FORMING_MS_MAX = 10_000;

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

export class ScriptEnvironment {
  readonly loop = new EventLoop();
  readonly history = new KvHistory();
  readonly rng: Rng;
  readonly checkers: Checkers;
  readonly trace: Trace;
  readonly conditions: LinkConditions;
  readonly broker: SimulatedBroker;
  readonly interceptor: MessageInterceptor;
  readonly cluster: SimulatedCluster;
  readonly options: ScenarioCluster;
  /** The number of frames that have arrived. */
  deliveries = 0;
  readonly #surroundings: NodeSurroundings;
  readonly #copies: SimulatedNode[] = [];
  readonly #rivals: { readonly cluster: SimulatedCluster; readonly checkers: Checkers }[] = [];
  readonly #votes: GrantedVote[] = [];
  #configuration: Configuration = configurationOfVoters([]);
  /** The last ledger index that `#configuration` reflects. */
  #readTo = 0;

  /** Creates nodes up to number `nodes`. `onLine` receives every line of the trace. */
  constructor(options: ScenarioCluster, nodes: number, seed: number, onLine: ((line: string) => void) | null) {
    const { loop } = this;
    this.options = options;
    this.rng = new Rng(`script ${seed}`);
    const [electionTimeoutMinMs, electionTimeoutMaxMs] = options.electionTimeoutMs;
    const timing = { ...DEFAULT_TIMING, electionTimeoutMinMs, electionTimeoutMaxMs, heartbeatMs: options.heartbeatMs };
    this.checkers = new Checkers(() => loop.nowMs, timing);
    this.trace = new Trace(() => loop.nowMs, onLine);
    const latency = LATENCIES[options.network];
    if (latency === undefined) throw new RangeError("no such network");
    this.conditions = new LinkConditions(this.rng.fork("weather"), latency);
    const interceptor = new MessageInterceptor(loop, this.rng.fork("mailroom"));
    this.interceptor = interceptor;
    this.broker = new SimulatedBroker({
      loop,
      rng: this.rng.fork("broker"),
      conditions: this.conditions,
      onDelivery: (from, to, bytes) => {
        this.deliveries += 1;
        this.trace.frame(from, to, bytes);
      },
      intercept: (transit) => interceptor.intercept(transit),
    });
    interceptor.broker = this.broker;
    this.#surroundings = {
      loop,
      broker: this.broker,
      checkers: this.checkers,
      trace: this.trace,
      clusterName: CLUSTER_NAME,
      timing,
      snapshotEvery: options.snapshotEvery,
      sizes: {
        segmentBytes: options.segmentBytes ?? SEGMENT_BYTES,
        segmentBytesMax: options.segmentBytes ?? SEGMENT_BYTES,
        batchEntries: options.batchEntries ?? BATCH_ENTRIES_MAX,
        trailingEntries: options.keepEntries ?? TRAILING_ENTRIES,
        chunkBytes: options.chunkBytes ?? SNAPSHOT_CHUNK_BYTES,
      },
      driftMax: 0,
      onSend: ({ name }, { to, term, body }) => {
        if (body.type === "voteResponse" && body.granted && to !== null)
          this.#votes.push({ voter: name, candidate: to, term });
      },
      scripted: { priorityOf: (id) => options.priorities.get(id) ?? 0, mayStopWith: MAY_STOP_WITH },
    };
    const ids = Array.from({ length: nodes }, (_, at) => `n${at + 1}`);
    this.cluster = new SimulatedCluster(ids, this.rng.fork("nodes"), this.#surroundings, SYNC_MS);
    loop.afterEvent = () => {
      this.cluster.check();
      for (const copy of this.#copies) copy.check();
      for (const rival of this.#rivals) rival.cluster.check();
    };
  }

  get nodes(): readonly SimulatedNode[] {
    return [...this.cluster.nodes, ...this.#copies, ...this.#rivals.flatMap(({ cluster }) => cluster.nodes)];
  }

  node(name: string): SimulatedNode | undefined {
    return this.nodes.find((one) => one.name === name);
  }

  /** Forms the cluster, and reports a violation if that fails. */
  async form(featureLevel = FEATURE_LEVEL_MAX): Promise<void> {
    const { loop, options } = this;
    for (const node of this.cluster.nodes) node.preferFeatureLevel(featureLevel);
    if (options.isSelfFormed) return this.cluster.formThemselves(options.size, options.leaseMs);
    const outcomes: (string | null)[] = [];
    this.cluster.form(options.size, options.leaseMs, featureLevel).then(
      () => outcomes.push(null),
      (error: unknown) => outcomes.push(String(error)),
    );
    await this.pass(FORMING_MS_MAX, () => outcomes.length > 0);
    const [problem = "it took too long"] = outcomes;
    if (problem !== null) this.checkers.report("formation", `the cluster was not formed: ${problem}`);
    this.trace.write(`formed at ${loop.nowMs}`);
  }

  /** Advances time by `forMs`, or until `isOver` returns true or a checker finds a violation. */
  async pass(forMs: number, isOver: () => boolean): Promise<void> {
    const { loop, checkers } = this;
    try {
      await loop.run(loop.nowMs + forMs, () => this.violations.length > 0 || isOver());
    } catch (error) {
      checkers.report("exception", error instanceof Error ? (error.stack ?? error.message) : String(error));
    }
  }

  /** Creates a second process with the id of `node` and a copy of its current disk. */
  async copy(node: SimulatedNode, name: string): Promise<SimulatedNode> {
    const disk = { syncMs: SYNC_MS, stuckUntilMs: 0 };
    const copy = new SimulatedNode(node.id, this.rng.fork(name), this.#surroundings, disk, name);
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
    const checkers = new Checkers(() => loop.nowMs, this.#surroundings.timing);
    const surroundings = { ...this.#surroundings, checkers, onSend: () => undefined };
    const ids = names.map((_, at) => `n${at + 1}`);
    const cluster = new SimulatedCluster(
      ids,
      this.rng.fork("rival"),
      surroundings,
      SYNC_MS,
      (id, at) => names[at] ?? id,
    );
    this.#rivals.push({ cluster, checkers });
    let isFormed = false;
    cluster.form(names.length, options.leaseMs).then(
      () => {
        isFormed = true;
      },
      (error: unknown) => checkers.report("formation", `the rival was not formed: ${String(error)}`),
    );
    await this.pass(FORMING_MS_MAX, () => isFormed);
  }

  /** The violations of this cluster and its rivals. */
  get violations(): readonly Violation[] {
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
      votes: this.#votes,
      held: this.interceptor.held,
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
    const member = this.cluster.memberOf(node);
    if (member === null) return "none";
    const { voters, learners } = this.#decided();
    if (voters.some((one) => sameMember(one, member))) return "voter";
    return learners.some((one) => sameMember(one, member)) ? "learner" : "none";
  }

  /** Returns the latest committed configuration. */
  #decided(): Configuration {
    const { ledger } = this.checkers;
    if (this.#readTo === 0) this.#configuration = this.cluster.configuration();
    for (; this.#readTo < ledger.lastIndex; this.#readTo++) {
      const entry = ledger.at(this.#readTo + 1)?.entry;
      if (entry?.type === "configuration") this.#configuration = entry.configuration;
    }
    return this.#configuration;
  }
}

function namesIn(on: FormationWait | null): readonly string[] {
  if (on?.type === "proposer") return [on.proposer];
  if (on?.type === "answers") return on.from;
  return on?.type === "unlike" ? [on.node] : [];
}
