/**
 * A virtual cluster of Raft cores. The test controls time, links and disks, and one seed decides everything else.
 *
 * The lab acts as each core's driver: it sends a held message only after its write is durable, and a crash loses the
 * writes that are not. After each step it checks the invariants of the core and those of the cluster: one leader per
 * term, one vote per member and term across restarts, no promise before it is durable, and the log invariants.
 *
 * A test can order the events by hand with `deliver`, `persist` and `tick`. Or it can call `run`, which delivers
 * messages and completes writes after small random delays.
 */
import type { Effect } from "../../../../src/lib/raft/core/effect.ts";
import type { Entry } from "../../../../src/lib/raft/core/entry.ts";
import type { Event, MemberChange } from "../../../../src/lib/raft/core/event.ts";
import { captureBeforeStep, checkState, checkStep } from "../../../../src/lib/raft/core/invariants.ts";
import { lastPosition, termAt } from "../../../../src/lib/raft/core/log.ts";
import type { Message } from "../../../../src/lib/raft/core/message.ts";
import { nextBetween, type RandomState } from "../../../../src/lib/raft/core/random.ts";
import { initialState, type ServerState } from "../../../../src/lib/raft/core/state.ts";
import { step } from "../../../../src/lib/raft/core/step.ts";
import {
  configurationOfVoters,
  DEFAULT_TIMING,
  type HardState,
  type LogPosition,
  type Member,
  type NodeId,
  type Term,
  type Timing,
} from "../../../../src/lib/raft/core/types.ts";
import { ClusterInvariants } from "./cluster-invariants.ts";
import type { Instance, LabNode, LabOptions, Persist, Taken } from "./lab-node.ts";
import { LabSnapshots } from "./lab-snapshots.ts";
import { LeaseInvariants } from "./lease-invariants.ts";
import { type Before, LogInvariants } from "./log-invariants.ts";
import { type Choose, type Flight, Network } from "./network.ts";
import { answerText, effectText, eventText, hardStateText, messageText } from "./trace.ts";

export const memberOf = (id: NodeId, disk = 1): Member => ({ id, incarnation: `${id}-disk-${disk}` });

const NO_HARD_STATE: HardState = { term: 0, votedFor: null };
const commandOf = (text: string): Uint8Array => new TextEncoder().encode(text);

const entriesOf = (terms: readonly Term[]): Entry[] =>
  terms.map((term, place) => {
    const index = place + 1;
    return { type: "command", index, term, command: commandOf(`old ${index}:t${term}`) };
  });

const termsUpTo = ({ index, term }: LogPosition = { index: 0, term: 0 }): Term[] =>
  Array.from({ length: index }, () => term);

const SYNC_MS = { low: 0.1, high: 4 };

export class Lab {
  nowMs = 0;
  readonly seed: number;
  readonly nodes: ReadonlyMap<NodeId, LabNode>;
  readonly network: Network;
  readonly instances: Instance[] = [];
  readonly invariants = new ClusterInvariants();
  readonly log = new LogInvariants();
  readonly leases = new LeaseInvariants();
  readonly snapshots = new LabSnapshots(this.log.committed);
  readonly lines: string[] = [];
  /** One line of text for every change of a server's role, term or leader. */
  readonly changes: string[] = [];
  readonly timing: Timing;
  /** The number of commands generated so far, which keeps their texts distinct. */
  proposed = 0;
  readonly #options: LabOptions;
  readonly #random: RandomState;
  readonly #answers = new Map<number, string>();
  readonly #ran = new Set<string>();
  readonly #stalled = new Set<NodeId>();
  #requestId = 0;

  constructor(options: LabOptions) {
    this.#options = options;
    this.seed = options.seed;
    this.timing = options.timing ?? DEFAULT_TIMING;
    this.#random = { seed: options.seed };
    this.network = new Network(this.#random, options.lossRate ?? 0);
    this.nodes = new Map(options.ids.map((id) => [id, this.#newNode(id)]));
    for (const node of this.nodes.values()) this.#start(node);
  }

  #newNode(id: NodeId): LabNode {
    const { disks, lasts, logs } = this.#options;
    const entries = entriesOf(logs?.[id] ?? termsUpTo(lasts?.[id]));
    const disk = disks?.[id] ?? NO_HARD_STATE;
    const down = { applied: [], state: null, writes: [], arriving: null, news: [], wakeAtMs: Infinity, instances: 0 };
    const { drift = 0 } = this.#options;
    const clockRate = drift === 0 ? 1 : nextBetween(this.#random, 1 - drift, 1 + drift);
    const node: LabNode = { id, member: memberOf(id), disk, entries, snapshot: null, clockRate, ...down };
    this.invariants.oneVotePerTerm(node);
    this.log.matches(id, entries, 0);
    this.log.diskKeepsCommitted(node, entries);
    return node;
  }

  #start(node: LabNode): void {
    node.instances += 1;
    const founders = this.#foundersKnownTo(node).map((id) => memberOf(id));
    const configuration = configurationOfVoters(founders, this.#options.leaseMs);
    const place = this.#options.ids.indexOf(node.id);
    const seed = this.seed * 1009 + place * 31 + node.instances * 7919;
    node.entries = this.snapshots.recovered(node);
    const { member: self, disk: hardState, snapshot } = node;
    const base = snapshot?.last ?? { index: 0, term: 0 };
    node.applied = this.snapshots.contents({ last: base });
    const isNew = !this.#ran.has(self.incarnation);
    this.#ran.add(self.incarnation);
    node.state = initialState({
      self,
      configuration: snapshot?.configuration ?? configuration,
      hardState,
      timing: this.timing,
      seed,
      base,
      snapshot,
      entries: node.entries.slice(base.index),
      isNew,
      priority: this.#options.priorities?.[node.id] ?? 0,
    });
    node.wakeAtMs = Infinity;
    if (this.#options.record === true)
      this.instances.push({ first: structuredClone(node.state), taken: [], state: node.state });
  }

  /** Returns the voters of a server's initial configuration. A server that joins later starts with none. */
  #foundersKnownTo({ id }: LabNode): readonly NodeId[] {
    const { ids, voters = ids } = this.#options;
    return voters.includes(id) ? voters : [];
  }

  node(id: NodeId): LabNode {
    const node = this.nodes.get(id);
    if (node === undefined) throw new Error(`no node ${id} in this cluster`);
    return node;
  }

  /** Returns the state of a server's Raft core. @throws if the server is down */
  state(id: NodeId): ServerState {
    const { state } = this.node(id);
    if (state === null) throw new Error(`${id} is down`);
    return state;
  }

  // Methods that deliver an event to one server.

  connect(...ids: NodeId[]): void {
    for (const id of ids) this.#step(this.node(id), { type: "connected" });
  }

  connectAll(): void {
    this.connect(...this.nodes.keys());
  }

  disconnect(...ids: NodeId[]): void {
    for (const id of ids) this.#step(this.node(id), { type: "disconnected" });
  }

  transfer(id: NodeId, to: NodeId | null): void {
    this.#step(this.node(id), { type: "transferLeadership", requestId: this.#newRequest(), to });
  }

  /** Proposes each text as a command. Use distinct texts, so that each entry can be traced to its proposal. */
  propose(id: NodeId, ...texts: string[]): number[] {
    const proposals = texts.map((text) => ({ requestId: this.#newRequest(), command: commandOf(text) }));
    this.#step(this.node(id), { type: "propose", proposals });
    return proposals.map(({ requestId }) => requestId);
  }

  /** Starts a linearizable read. The lab checks that its result includes everything that is committed by now. */
  read(id: NodeId): number {
    const requestId = this.#newRequest();
    this.log.readBegins(requestId);
    this.#step(this.node(id), { type: "readIndex", requestIds: [requestId] });
    return requestId;
  }

  /** Asks server `id` to add server `joiner` to the cluster. */
  add(id: NodeId, joiner: NodeId): number {
    return this.#changeMembers(id, { type: "add", member: this.node(joiner).member });
  }

  remove(id: NodeId, leaver: NodeId): number {
    return this.#changeMembers(id, { type: "remove", id: leaver });
  }

  #changeMembers(id: NodeId, change: MemberChange): number {
    const requestId = this.#newRequest();
    this.#step(this.node(id), { type: "changeMembers", requestId, change });
    return requestId;
  }

  #newRequest(): number {
    this.#requestId += 1;
    return this.#requestId;
  }

  /** Returns the answer to a request as text, or undefined if there is none yet. */
  answerTo(requestId: number | undefined): string | undefined {
    return this.#answers.get(requestId ?? 0);
  }

  /**
   * Takes a snapshot of all that server `id` has applied. At the server's next start, its log begins after the
   * snapshot.
   */
  snapshot(id: NodeId): void {
    const node = this.node(id);
    this.#step(node, this.snapshots.take(node, this.state(id)));
  }

  crash(id: NodeId): void {
    const node = this.node(id);
    const lost = node.writes.map(({ effect }) => ` #${effect.writeId}`).join("");
    this.#trace(`${id} crashes${lost === "" ? "" : ` and loses${lost}`}`);
    node.state = null;
    node.writes = [];
    node.arriving = null;
    node.wakeAtMs = Infinity;
    this.leases.lost(node, this.nowMs);
  }

  restart(id: NodeId): void {
    const node = this.node(id);
    if (node.state !== null) this.crash(id);
    this.#trace(`${id} starts with ${hardStateText(node.disk)}`);
    this.#start(node);
  }

  /** Restarts a server with an empty disk. It keeps its id, but counts as a different member (a new incarnation). */
  wipe(id: NodeId): void {
    const node = this.node(id);
    this.crash(id);
    node.disk = NO_HARD_STATE;
    node.entries = [];
    node.snapshot = null;
    node.member = memberOf(id, node.instances + 1);
    this.restart(id);
  }

  /** Moves the clock to the deadline of `id` and wakes only that server, as if the timers of the others were late. */
  expire(id: NodeId): void {
    const node = this.node(id);
    if (!Number.isFinite(node.wakeAtMs)) throw new Error(`${id} waits for nothing`);
    this.nowMs = Math.max(this.nowMs, node.wakeAtMs);
    this.#wake(node);
  }

  /** Advances time and fires timers. No message is delivered, and no write completes unless `promptDisk` is set. */
  tick(ms: number): void {
    const untilMs = this.nowMs + ms;
    for (let node = this.#nextToWake(); node.wakeAtMs <= untilMs; node = this.#nextToWake()) {
      this.nowMs = Math.max(this.nowMs, node.wakeAtMs);
      this.#wake(node);
    }
    this.nowMs = untilMs;
  }

  // Methods that control the messages in flight.

  get flights(): readonly Flight[] {
    return this.network.flights;
  }

  /** Delivers the chosen messages that are in flight now, in order. Messages that they cause stay in flight. */
  deliver(choose: Choose = () => true): number {
    const chosen = this.network.take(choose);
    for (const flight of chosen) this.arrive(flight);
    return chosen.length;
  }

  /** Delivers the chosen messages, including those that they cause, until none is left in flight. */
  settle(choose: Choose = () => true): void {
    for (let rounds = 0; this.deliver(choose) > 0; rounds += 1) if (rounds > 100) throw new Error("never settles");
  }

  /** Delivers one message to its receiver. The test may have built or changed the message itself. */
  arrive({ to, message }: Flight): void {
    const node = this.node(to);
    if (node.state === null) this.#trace(`${to} is down: lost ${messageText(message)}`);
    else this.#step(node, { type: "receive", message });
  }

  // Methods that control the servers' disks.

  /**
   * Completes the first `count` pending writes, sends the messages that waited for them, and notifies the server. Each
   * write's messages are checked before the next write, which may overwrite the entries that they acknowledge.
   */
  persist(id: NodeId, count = Infinity): void {
    const node = this.node(id);
    const done = node.writes.splice(0, count);
    for (const { effect } of done) {
      this.#makeDurable(node, effect);
      for (const message of effect.release) this.#send(node, message);
    }
    const writeId = done.at(-1)?.effect.writeId;
    if (writeId !== undefined) this.#step(node, { type: "persisted", writeId });
  }

  /** Makes the server's disk hang: from now on its writes neither complete nor fail. */
  stallDisk(id: NodeId): void {
    this.#stalled.add(id);
  }

  failDisk(id: NodeId): void {
    this.node(id).writes = [];
    this.#step(this.node(id), { type: "persistFailed" });
  }

  // Methods that let the cluster run by itself.

  /** Runs the cluster for `ms`: messages arrive, writes complete and timers fire. */
  run(ms: number): void {
    const untilMs = this.nowMs + ms;
    while (this.#oneThing(untilMs));
    this.nowMs = untilMs;
  }

  /** Runs the cluster until `holds` returns true. Returns false if that does not happen within `limitMs`. */
  runUntil(holds: () => boolean, limitMs: number): boolean {
    const untilMs = this.nowMs + limitMs;
    while (!holds()) if (!this.#oneThing(untilMs)) return false;
    return true;
  }

  /** Performs the event that is due first. At equal times, messages come before writes, and writes before timers. */
  #oneThing(untilMs: number): boolean {
    const flight = this.network.next();
    let writer: LabNode | null = null;
    for (const node of this.nodes.values()) if (dueAtMs(node) < dueAtMs(writer)) writer = node;
    const sleeper = this.#nextToWake();
    const atMs = Math.min(flight?.dueAtMs ?? Infinity, dueAtMs(writer), sleeper.wakeAtMs);
    if (atMs > untilMs) return false;
    this.nowMs = Math.max(this.nowMs, atMs);
    if (flight?.dueAtMs === atMs) {
      this.network.take((one) => one === flight);
      this.arrive(flight);
    } else if (writer !== null && dueAtMs(writer) === atMs) this.persist(writer.id);
    else this.#wake(sleeper);
    return true;
  }

  /** Returns the servers that believe that they are the leader. */
  leading(): NodeId[] {
    return [...this.nodes.values()].filter(({ state }) => state?.role.name === "leader").map(({ id }) => id);
  }

  #nextToWake(): LabNode {
    const nodes = [...this.nodes.values()];
    return nodes.reduce((first, node) => (node.wakeAtMs < first.wakeAtMs ? node : first));
  }

  #wake(node: LabNode): void {
    node.wakeAtMs = Infinity;
    this.#step(node, { type: "wake" });
  }

  #step(node: LabNode, event: Event): void {
    const { state } = node;
    if (state === null) return;
    const description = eventText(node.id, event);
    if (description !== null) this.#trace(description);
    const before = { ...captureBeforeStep(state), lastIndex: lastPosition(state.log).index };
    const nowMs = this.nowMs * node.clockRate;
    try {
      const effects = step(state, event, nowMs);
      if (this.#options.record === true) this.#record(state, { event, nowMs, effects });
      checkStep(before, state);
      checkState(state);
      this.invariants.oneLeaderPerTerm(node, state);
      this.#checkLogInvariants(node, state, before, effects);
      for (const effect of effects) this.#perform(node, state, effect);
    } catch (error) {
      throw new Error(`lab seed ${this.seed}, at ${this.nowMs} ms, ${node.id}`, { cause: error });
    }
    for (const news of node.news.splice(0)) this.#step(node, news);
    const { applyingIndex: handedIndex, appliedIndex } = state;
    if (handedIndex > appliedIndex && event.type !== "applied")
      this.#step(node, { type: "applied", index: handedIndex });
    if (this.#options.promptDisk === true && node.writes.length > 0) this.persist(node.id);
  }

  #checkLogInvariants(node: LabNode, state: ServerState, before: Before, effects: readonly Effect[]): void {
    for (const effect of effects) {
      if (effect.type !== "persist" || effect.entries.length === 0) continue;
      const prevIndex = (effect.entries[0]?.index ?? 0) - 1;
      this.log.matches(node.id, effect.entries, termAt(state.log, prevIndex));
    }
    if (state.role.name === "leader" && before.role !== "leader") this.log.newLeaderHoldsAll(node.id, state);
    this.log.commits(node.id, state, before);
  }

  #record(state: ServerState, taken: Taken): void {
    this.instances.findLast((instance) => instance.state === state)?.taken.push(taken);
  }

  #perform(node: LabNode, state: ServerState, effect: Effect): void {
    const line = effectText(node.id, effect);
    if (line !== null) this.#trace(line);
    if (effect.type === "send") this.#send(node, effect.message);
    else if (effect.type === "wakeAt") node.wakeAtMs = trueMs(node, effect.atMs);
    else if (effect.type === "setLease") this.leases.set(node, effect.lease, this.nowMs);
    else if (effect.type === "apply") this.log.applies(node, effect.entries);
    else if (effect.type === "answer") this.#handleAnswer(effect);
    else if (effect.type === "persist")
      node.writes.push({ effect, dueAtMs: this.#stalled.has(node.id) ? Infinity : this.#syncedAtMs() });
    else if (effect.type === "sendSnapshot") this.#sendChunk(node, state, effect);
    else if (effect.type === "saveSnapshotChunk") node.news.push(this.snapshots.save(node, state, effect.chunk));
    else if (effect.type === "restoreSnapshot") node.applied = this.snapshots.contents(effect.snapshot);
    else if (effect.type === "announce" && line !== null)
      this.changes.push(`${Math.round(this.nowMs)} ms${line.slice(1)}`);
  }

  #syncedAtMs(): number {
    return this.nowMs + nextBetween(this.#random, SYNC_MS.low, SYNC_MS.high);
  }

  #sendChunk(node: LabNode, state: ServerState, wanted: Extract<Effect, { type: "sendSnapshot" }>): void {
    const message = this.snapshots.chunk(node, state, wanted);
    if (message === null) return;
    this.#trace(`  ${messageText(message)}`);
    this.#send(node, message);
  }

  #handleAnswer({ requestId, answer }: Extract<Effect, { type: "answer" }>): void {
    this.#answers.set(requestId, answerText(answer));
    if (answer.type === "readAt") this.log.readIsServed(requestId, answer.index);
  }

  #send(node: LabNode, message: Message): void {
    this.invariants.promiseIsDurable(node, message);
    if (node.state?.connected !== true) return;
    const to = message.to === null ? this.#options.ids.filter((id) => id !== node.id) : [message.to];
    for (const id of to) if (!this.network.post(message, id, this.nowMs)) this.#trace(`    lost on ${node.id}>${id}`);
  }

  #makeDurable(node: LabNode, { hardState, entries, restartFrom }: Persist): void {
    const [first] = entries;
    if (restartFrom !== null) {
      if (node.snapshot?.last.index !== restartFrom.index) throw new Error(`${node.id} begins anew behind no snapshot`);
      const kept = this.snapshots.contents(node.snapshot);
      this.log.diskKeepsCommitted(node, kept);
      node.entries = kept;
    }
    if (first !== undefined) {
      if (first.index > node.entries.length + 1) throw new Error(`${node.id} leaves a gap before ${first.index}`);
      const kept = [...node.entries.slice(0, first.index - 1), ...entries];
      this.log.diskKeepsCommitted(node, kept);
      node.entries = kept;
    }
    if (hardState === null) return;
    node.disk = hardState;
    this.invariants.oneVotePerTerm(node);
  }

  #trace(line: string): void {
    if (this.#options.record !== true) this.lines.push(line);
  }
}

/** Converts a time on a node's drifting clock to the simulation's true time, rounding up. */
const trueMs = ({ clockRate }: LabNode, atMs: number): number =>
  clockRate === 1 ? atMs : atMs / clockRate + Number.EPSILON * Math.abs(atMs) * 4;

const dueAtMs = (node: LabNode | null): number => node?.writes[0]?.dueAtMs ?? Infinity;
