/**
 * The driver connects the pure Raft core to the network, the disk and the state machine. It feeds events to the core's
 * `step` and performs the effects that `step` returns. Start reading at `#drain`, which handles one batch of events.
 *
 * Invariants, in the order in which a drain keeps them:
 * - The drain takes the queued events first, then reads the clock, and checks the core's deadline last (see
 *   `inbox.ts`).
 * - Requests are sent during the drain. A message that promises durable state is sent only after the sync that covers
 *   that state (see `persist.ts`).
 * - An exception in the core or on the way to the disk means that an invariant is broken. The node stops and performs
 *   none of the effects of that step.
 */

import type { GraftError } from "../../errors.ts";
import type { Effect, RoleStatus } from "../core/effect.ts";
import type { Entry } from "../core/entry.ts";
import type { Event, MemberChange } from "../core/event.ts";
import { withFeatureLevel } from "../core/feature-level.ts";
import { captureBeforeStep, checkState, checkStep } from "../core/invariants.ts";
import { changeAt } from "../core/log.ts";
import { mayJoin } from "../core/membership.ts";
import type { Message } from "../core/message.ts";
import { configurationIn, roleStatus } from "../core/state.ts";
import { step } from "../core/step.ts";
import { hasSentTimeoutNow } from "../core/transfer.ts";
import { type Configuration, heldLeaseMs, type Index, leaseMarginMs, type Member, type NodeId } from "../core/types.ts";
import { atOnce, type ClientRequest, type InTurn, type Respond } from "../ports/client-listener.ts";
import type { DepartureHost } from "../ports/departure-host.ts";
import type { LeaderChangeObserver, TransferBy } from "../ports/leader-change.ts";
import type { MembersReport } from "../ports/members.ts";
import type { Collection, MemoryUsage } from "../ports/memory.ts";
import type { SnapshotSupplier } from "../ports/snapshots.ts";
import type { Formation, Storage } from "../ports/storage.ts";
import type { Coordinator } from "../ports/store.ts";
import type { Transport } from "../ports/transport.ts";
import { AppliedBlocks } from "./apply/applied-blocks.ts";
import { hashOf, type StateHash } from "./apply/state-hash.ts";
import { StateMachineHost } from "./apply/state-machine-host.ts";
import { DiskSpace } from "./disk-space.ts";
import type { Announcement, DriverDeps } from "./driver-deps.ts";
import { duplicateId, notLeader, notRecording, withErrorCode } from "./driver-errors.ts";
import { Handovers } from "./handovers.ts";
import { type Drained, Inbox } from "./inbox.ts";
import { LeadershipOffers } from "./leadership-offers.ts";
import { reportOfMembers } from "./members-report.ts";
import { MemoryGuard } from "./memory/memory-guard.ts";
import { Persister } from "./persist.ts";
import { NodeCounters, type NodeReport } from "./report.ts";
import { Admission } from "./requests/admission.ts";
import { ClientIds } from "./requests/client-ids.ts";
import { CommandGate } from "./requests/command-gate.ts";
import { PendingProposals, STOPPED } from "./requests/pending-proposals.ts";
import { SettingsLog } from "./settings-log.ts";
import { SleepWatch } from "./sleep-watch.ts";
import { SnapshotManager } from "./snapshots/snapshot-manager.ts";
import { snapshotSupplier } from "./snapshots/snapshot-supplier.ts";

const NO_SPACE_FOR_SNAPSHOT =
  "the disk has no space for a local or incoming snapshot: the log will grow, or the node will lag, until space is freed";

const LOST_ENTRIES =
  "a member has lost entries that it had acknowledged, and will receive them again: its disk does not keep synced data, or its data folder was restored from a copy";

const LEADERSHIP_NOT_TAKEN = "the disk is full, and the node that was offered leadership did not take over";

/** The default time that a new member has to catch up. */
const CHANGE_MEMBERS_MS = 60_000;

export class Driver {
  readonly #deps: DriverDeps;
  readonly #persister: Persister;
  readonly #counters: NodeCounters;
  readonly #handovers: Handovers;
  readonly #nextRequestId: () => number;
  /** The role, term and leader that were last announced to the observer. They can lag behind the core's state. */
  #announced: RoleStatus;
  readonly #requests: PendingProposals;
  readonly #admission: Admission;
  readonly #host: StateMachineHost;
  readonly #coordinator: Coordinator;
  readonly #snapshots: SnapshotManager;
  readonly #diskSpace: DiskSpace;
  readonly #memory: MemoryGuard | null;
  readonly #inbox: Inbox<Event>;
  readonly #leaderChanges: LeaderChangeObserver | null;
  readonly #sleep: SleepWatch;
  readonly #settings: SettingsLog;
  #isListening = false;
  /** True if the state machine has received entries and the core has not yet received the matching `applied` event. */
  #hasApplied = false;
  #stopping: Promise<void> | null = null;
  /** The error that stopped the node, if any. */
  #failure: GraftError | null = null;

  constructor(deps: DriverDeps) {
    this.#deps = deps;
    this.#inbox = new Inbox(deps.clock, (drained) => this.#drain(drained));
    this.#counters = new NodeCounters(deps.clock.nowMs());
    this.#sleep = new SleepWatch(deps.clock);
    this.#settings = new SettingsLog(deps.state, deps.log);
    // Request ids start at a different value in each run. Otherwise the leader's late answer to a read from before a
    // restart could confirm a new read.
    let lastRequestId = (deps.state.random.seed >>> 0) * 2 ** 20;
    const nextRequestId = (): number => ++lastRequestId;
    this.#nextRequestId = nextRequestId;
    const onTransfer = (by: TransferBy): void => this.#leaderChanges?.transferRequested(by);
    this.#handovers = new Handovers(deps, { nextRequestId, onTransfer, push: (event) => this.#push(event) });
    this.#requests = new PendingProposals(deps.state.appliedIndex, nextRequestId);
    const { appliedIndex } = deps.state;
    const blocks = deps.onBlock === undefined ? null : new AppliedBlocks(appliedIndex, deps.onBlock);
    this.#host = new StateMachineHost(
      deps.stateMachine,
      this.#requests,
      appliedIndex,
      deps.clock,
      blocks,
      deps.applyObserver,
    );
    const { state, storage, snapshotEvery, chunkBytesMax } = deps;
    const handlers = {
      push: (event: Event) => this.#push(event),
      send: (message: Message) => this.#send(message),
      failed: (error: unknown) => this.#fail(withErrorCode(error, "STORAGE_FAILED")),
      missed: (error: GraftError) => deps.log.error({ code: error.code, err: error }, error.message),
      noSpace: (error: GraftError) => deps.log.warn({ code: error.code, err: error }, NO_SPACE_FOR_SNAPSHOT),
      afterInput: (callback: () => void) => deps.clock.afterInput(callback),
    };
    this.#snapshots = new SnapshotManager(state, storage.snapshots, this.#host, snapshotEvery, handlers, chunkBytesMax);
    this.#announced = roleStatus(deps.state);
    const { term, votedFor } = deps.state;
    this.#persister = new Persister(
      deps.timedStorage ?? deps.storage,
      { term, votedFor },
      {
        release: (message) => this.#send(message),
        persisted: (writeId) => this.#push({ type: "persisted", writeId }),
        failed: (error) => this.#fail(withErrorCode(error, "STORAGE_FAILED")),
        broken: (error) => this.#fail(withErrorCode(error, "INVARIANT_BROKEN")),
        withheld: () => this.#diskSpace.watch(),
      },
    );
    const offers = new LeadershipOffers(state, (to) => {
      this.transferLeadership(to, "diskFull").catch((err: unknown) => deps.log.info({ err, to }, LEADERSHIP_NOT_TAKEN));
    });
    this.#diskSpace = new DiskSpace(deps, this.#persister, this.#snapshots, offers);
    const onCollection = (collection: Collection): void => this.#leaderChanges?.collected(collection);
    const guarded = { state, snapshots: this.#snapshots, log: deps.log, onCollection };
    this.#memory = deps.memory === undefined ? null : new MemoryGuard({ ...deps.memory, ...guarded });
    this.#coordinator = deps.coordinator({
      leadingTerm: () => this.#leadingTerm(),
      appliedIndex: () => this.#host.appliedIndex,
      requestPoll: () => this.#inbox.requestDrain(),
    });
    this.#admission = new Admission({
      state,
      clock: deps.clock,
      requests: this.#requests,
      gate: deps.commandNames === undefined ? null : new CommandGate(state, deps.commandNames),
      clientIds: new ClientIds(deps.identity.clusterId, deps.randomHex),
      host: this.#host,
      coordinator: this.#coordinator,
      diskSpace: this.#diskSpace,
      memory: this.#memory,
      snapshots: this.#snapshots,
      leader: () => this.#announced.leader,
      onWaiting: () => this.#inbox.requestDrain(),
    });
    const conditions = () => ({
      diskFull: this.#diskSpace.full,
      reconnects: deps.transport.counters.reconnects,
      memoryPercent: this.memory?.budgetPercent ?? 0,
    });
    this.#leaderChanges = deps.leaderChanges?.(conditions) ?? null;
  }

  /** Starts the transport. Resolves once the node can send and receive messages. */
  async start(): Promise<void> {
    const { transport, identity, log } = this.#deps;
    const started = transport.start(identity, {
      onMessage: (message) => this.#receive(message),
      onConnected: (connection) => this.#push({ type: "connected", connection, ...this.#handovers.offerMode }),
      onDisconnected: (reason) => {
        log.warn({ reason }, "lost NATS: stepping down until it is back");
        this.#push({ type: "disconnected" });
      },
      onEnded: (error) => this.#fail(withErrorCode(error, "INVARIANT_BROKEN")),
      onDuplicateId: () => this.#fail(duplicateId(identity.nodeId)),
      onPeerGone: (id) => this.#push({ type: "peerGone", id }),
      onConnectionEnded: (connection) => this.#push({ type: "connectionEnded", connection }),
    });
    await started.catch((error: unknown) => {
      // If a failure closed the transport, report that failure. The transport's own error only says that it was closed.
      throw this.#failure ?? error;
    });
    this.#leaderChanges?.start();
    this.#deps.applyObserver?.start();
  }

  report(): NodeReport {
    const { state, identity, storage, transport, clock } = this.#deps;
    const { clusterName, clusterId } = identity;
    return this.#counters.report(state, this.#announced, this.#persister.durable, {
      clusterName,
      clusterId,
      syncs: this.#persister.syncs,
      diskFull: this.#diskSpace.full,
      logBytes: storage.bytesOnDisk,
      traffic: transport.counters,
      detector: transport.detector,
      nowMs: clock.nowMs(),
    });
  }

  /** Null if the node does not measure its memory. */
  get memory(): MemoryUsage | null {
    return this.#memory?.usage ?? null;
  }

  /**
   * Transfers leadership to `to`, or, if `to` is null, to the caught-up voter that answered last (thesis 3.10).
   * Resolves once this node is no longer the leader.
   * @throws GraftError NOT_LEADER, UNKNOWN_NODE or NOT_A_VOTER; TIMED_OUT if the successor did not win, in which case
   * this node may still be the leader.
   */
  transferLeadership(to: NodeId | null, by: TransferBy = "request"): Promise<void> {
    if (this.#stopping !== null) return Promise.reject(notLeader(this.#deps.identity.nodeId));
    return this.#handovers.transfer(to, by);
  }

  /**
   * Adds, removes or replaces a member. An added member starts as a learner and becomes a voter once it has caught up.
   * An `add` of an existing id with another incarnation replaces that member. Resolves once the change is committed and
   * an added member is a voter.
   * @throws GraftError NOT_LEADER, CHANGE_UNDER_WAY, ALREADY_MEMBER, UNKNOWN_NODE, LAST_VOTER, TOO_FEW_VOTERS or
   * INVALID_OPTION if nothing was changed; UNCERTAIN if leadership was lost or `timeoutMs` (default 60,000) elapsed, in
   * which case the change may still commit.
   */
  changeMembers(change: MemberChange, timeoutMs = CHANGE_MEMBERS_MS): Promise<void> {
    if (this.#stopping !== null) return Promise.reject(notLeader(this.#deps.identity.nodeId));
    return this.#handovers.changeMembers(change, timeoutMs);
  }

  /**
   * Returns the leader's view of each member.
   * @throws GraftError NOT_LEADER
   */
  membersReport(): MembersReport {
    const { state, identity, clock } = this.#deps;
    const report = this.#stopping === null ? reportOfMembers(state, identity.clusterName, clock.nowMs()) : null;
    if (report === null) throw notLeader(identity.nodeId);
    return { ...report, ...this.#handovers.drainReport };
  }

  /** The latest committed configuration and the index of its log entry. */
  get membership(): { readonly index: Index; readonly configuration: Configuration } {
    const { log, commitIndex } = this.#deps.state;
    return changeAt(log, commitIndex);
  }

  /**
   * Handles a request to join, which the joining process repeats until it is a member. The leader adds the process as a
   * learner, replacing an unresponsive member with the same id. Other nodes ignore the request.
   */
  admit(member: Member, featureLevel: number): void {
    const { state, clock, log } = this.#deps;
    if (this.#stopping !== null || !mayJoin(state, member, clock.nowMs())) return;
    if (!this.#settings.allowsJoin(member, featureLevel)) return;
    log.info({ member }, "adding a node that has requested to join");
    this.#push({ type: "changeMembers", requestId: this.#nextRequestId(), change: { type: "add", member } });
  }

  get departureHost(): DepartureHost {
    return this.#handovers;
  }

  /** Returns what a joining node needs to know: the cluster id and the latest configuration. */
  formation(): Formation {
    const { state, identity } = this.#deps;
    return { clusterId: identity.clusterId, configuration: configurationIn(state) };
  }

  /**
   * Starts a snapshot of the applied state, even if none is due. The report's `snapshotIndex` shows when it is durable.
   */
  takeSnapshot(): void {
    if (this.#stopping === null) this.#snapshots.takeNow();
  }

  get snapshotSupplier(): SnapshotSupplier {
    return snapshotSupplier(this.#snapshots, (respond) =>
      this.#stopping === null ? this.#admission.readIndex(respond) : respond(STOPPED),
    );
  }

  /** Returns a hash of the replicated state. The hash is equal on all nodes that have applied the same entries. */
  stateHash(): Promise<StateHash> {
    return hashOf(this.#host, this.#deps.clock);
  }

  /**
   * Writes the flight recording to `file`, which must not exist yet, and returns the path. If `file` is null, the
   * recording goes to the folder that is used when the node fails.
   * @throws GraftError NOT_RECORDING or RECORDING_NOT_WRITTEN
   */
  async dumpRecording(file: string | null): Promise<string> {
    const { recorder, identity } = this.#deps;
    if (recorder === undefined) throw notRecording(identity.nodeId);
    return recorder.dump(null, file);
  }

  /** Handles a request from a local or remote client. `respond` is called exactly once, possibly synchronously. */
  request(request: ClientRequest, respond: Respond, inTurn: InTurn = atOnce): void {
    if (this.#stopping !== null) return respond(STOPPED);
    const timed: InTurn = (serve, refuse, bytes) => inTurn(() => this.#asClientWork(serve), refuse, bytes);
    this.#asClientWork(() => this.#admission.request(request, respond, timed));
  }

  /** Stops the node with an error that was detected outside the driver, for example by its peers. */
  end(error: GraftError): void {
    this.#fail(error);
  }

  /**
   * Stops the node and releases its connection and data folder. The state stays on disk (docs/architecture.md, rule 7).
   */
  close(): Promise<void> {
    return this.#stop({ type: "stop" }, null);
  }

  #asClientWork(work: () => void): void {
    this.#leaderChanges?.beginWork();
    try {
      work();
    } catch (error) {
      this.#fail(withErrorCode(error, "INVARIANT_BROKEN"));
    } finally {
      this.#leaderChanges?.endWork();
    }
  }

  #receive(message: Message): void {
    if (message.body.type === "heartbeat") this.#counters.heartbeats += 1;
    if (this.#diskSpace.shouldDrop(message)) return;
    this.#push({ type: "receive", message });
  }

  #push(event: Event): void {
    this.#inbox.push(event);
  }

  #drain({ events, nowMs, firedAtMs }: Drained<Event>): void {
    this.#leaderChanges?.beginWork();
    try {
      this.#leaderChanges?.beat(nowMs);
      this.#host.beginTurn();
      if (this.#hasSlept(nowMs)) this.#step({ type: "suspended" }, nowMs);
      for (const event of events) this.#step(event, nowMs);
      for (const event of this.#admission.take(nowMs)) this.#step(event, nowMs);
      if (firedAtMs !== null && this.#deps.state.wakeAtMs <= firedAtMs) this.#step({ type: "wake" }, nowMs);
      this.#takeApplied(nowMs);
      const leaderCommands = this.#admission.takeLeaderCommands(nowMs);
      if (leaderCommands !== null) this.#step(leaderCommands, nowMs);
      // Start the write now, so that the disk works in parallel with the rest of the drain.
      this.#persister.flush();
      this.#updateListener();
      this.#handovers.poll();
      this.#settings.logChanges();
      this.#requests.expire(nowMs);
      const wakeAtMs = Math.min(this.#deps.state.wakeAtMs, this.#requests.expiresAtMs, this.#coordinator.wakeAtMs);
      this.#inbox.wakeAt(wakeAtMs, nowMs);
      this.#diskSpace.watch();
    } catch (error) {
      this.#fail(withErrorCode(error, "INVARIANT_BROKEN"));
    }
    this.#leaderChanges?.endWork();
  }

  #leadingTerm(): number | null {
    const { role, term } = this.#deps.state;
    return role.name === "leader" && this.#host.appliedIndex >= role.firstIndex ? term : null;
  }

  #hasSlept(nowMs: number): boolean {
    return this.#sleep.hasSlept(nowMs, leaseMarginMs(heldLeaseMs(configurationIn(this.#deps.state))));
  }

  /**
   * Reports applied entries to the core within the same drain, which saves one event-loop turn per commit. Entries that
   * the core hands over in response, and entries that the state machine had no time for, are reported in the next
   * drain, so that a long backlog cannot delay heartbeats.
   */
  #takeApplied(nowMs: number): void {
    if (this.#host.isBehind) this.#apply([]);
    if (!this.#hasApplied) return;
    this.#hasApplied = false;
    this.#step({ type: "applied", index: this.#host.appliedIndex }, nowMs);
    if (!this.#hasApplied && !this.#host.isBehind) return;
    this.#hasApplied = false;
    this.#push({ type: "applied", index: this.#host.appliedIndex });
  }

  #step(event: Event, nowMs: number): void {
    const { state } = this.#deps;
    const before = captureBeforeStep(state);
    this.#leaderChanges?.beforeStep();
    const effects = this.#coreStep(event, nowMs);
    checkStep(before, state);
    checkState(state);
    this.#deps.tracer?.stepped(event);
    this.#leaderChanges?.afterStep(event, nowMs);
    for (const effect of effects)
      if (effect.type === "announce") this.#announceWhenDurable(effect, event, nowMs);
      else this.#perform(effect);
  }

  #announceWhenDurable(announcement: Announcement, event: Event, nowMs: number): void {
    const emitWhy = this.#leaderChanges?.observe(announcement, event, nowMs);
    this.#persister.notifyWhenDurable(() => {
      this.#announce(announcement);
      emitWhy?.();
    });
  }

  #coreStep(event: Event, nowMs: number): Effect[] {
    const { state, recorder } = this.#deps;
    recorder?.recordEvent(event, nowMs);
    const effects = step(state, event, nowMs);
    recorder?.recordEffects(effects);
    return effects;
  }

  #perform(effect: Exclude<Effect, Announcement>): void {
    switch (effect.type) {
      case "send":
        return this.#send(effect.message);
      case "persist":
        return this.#persister.add(effect);
      case "answer":
        this.#handovers.answer(effect.requestId, effect.answer);
        return this.#requests.answer(effect.requestId, effect.answer, this.#announced.leader);
      case "apply":
        return this.#apply(effect.entries);
      case "sendSnapshot":
        return this.#snapshots.sendChunks(effect.to, effect.last, effect.offset);
      case "saveSnapshotChunk":
        return this.#snapshots.saveChunk(effect.chunk);
      case "restoreSnapshot":
        return this.#snapshots.restore();
      case "compactLog":
        return this.#diskSpace.forget(effect.base);
      case "setLease":
        return this.#deps.observer.onLease(effect.lease);
      case "probePeer":
        return this.#deps.transport.probe(effect.to);
      case "reportLoss":
        return this.#deps.log.error({ member: effect.member, index: effect.index }, LOST_ENTRIES);
      case "wakeAt":
        return; // `#drain` sets the timer from `state.wakeAtMs` when it ends.
    }
  }

  #apply(entries: readonly Entry[]): void {
    // Entries are applied in short turns, so a long one is a slow command of the state machine, and no overload.
    this.#leaderChanges?.endWork();
    this.#host.apply(entries);
    this.#leaderChanges?.beginWork();
    this.#hasApplied = true;
    this.#snapshots.applied();
  }

  /**
   * Notifies the observer of a change of role, term or leader. `from` is the last announced status and not the core's
   * previous one, because a stop does not wait for announcements that are queued behind a write.
   */
  #announce({ to, cause }: Announcement): void {
    const from = this.#announced;
    this.#announced = to;
    this.#counters.recordChange(from, to, cause);
    if (to.role !== "leader") {
      this.#handovers.leadershipLost();
      this.#requests.leadershipLost(to.leader, this.#admission.reads);
    }
    this.#deps.observer.onAnnounce({ type: "announce", from, to, cause });
  }

  /**
   * Opens or closes the client listener. Only the leader serves clients, but a candidate listens already because it is
   * about to win, and a leader stops listening once it hands over leadership.
   */
  #updateListener(): void {
    const { listener, state } = this.#deps;
    const { name } = state.role;
    const isOpen = name === "candidate" || (name === "leader" && !hasSentTimeoutNow(state));
    if (isOpen === this.#isListening) return;
    this.#isListening = isOpen;
    if (isOpen) listener.open((request, respond, inTurn) => this.request(request, respond, inTurn));
    else listener.close();
  }

  #send(message: Message): void {
    // Close the listener before TimeoutNow is sent, so that NATS routes clients only to the successor once it listens.
    if (message.body.type === "timeoutNow") this.#updateListener();
    if (message.body.type === "heartbeat") this.#counters.heartbeats += 1;
    this.#deps.tracer?.sent(message);
    const marked = withFeatureLevel(this.#deps.state, message);
    this.#deps.transport.send(this.#handovers.withSafeWaiver(this.#memory?.withReport(marked) ?? marked));
  }

  #fail(error: GraftError): void {
    if (this.#stopping !== null) return;
    this.#failure = error;
    this.#deps.log.error({ code: error.code, err: error }, error.message);
    const isDiskFault = error.code === "STORAGE_FAILED" || error.code === "DATA_FOLDER_LOST";
    void this.#stop({ type: isDiskFault ? "persistFailed" : "stop" }, error);
  }

  /** Sets `#stopping` before notifying anyone, because an observer may react to the stop by calling `close` again. */
  #stop(event: Event, error: GraftError | null): Promise<void> {
    if (this.#stopping !== null) return this.#stopping;
    this.#stopping = Promise.resolve().then(() => this.#release(error));
    this.#halt(event, error);
    return this.#stopping;
  }

  #halt(event: Event, error: GraftError | null): void {
    const { clock, observer } = this.#deps;
    const nowMs = clock.nowMs();
    this.#leaderChanges?.beforeStep();
    this.#inbox.stop();
    this.#persister.stop();
    for (const effect of this.#coreStep(event, nowMs)) {
      if (effect.type === "setLease") observer.onLease(effect.lease);
      if (effect.type !== "announce") continue;
      const emitWhy = this.#leaderChanges?.observe(effect, event, nowMs, error?.code);
      this.#announce(effect);
      emitWhy?.();
    }
    this.#updateListener();
    this.#leaderChanges?.close();
    this.#deps.applyObserver?.close();
    this.#diskSpace.stop();
    this.#memory?.close();
    this.#handovers.close();
    this.#requests.close();
    this.#coordinator.poll(); // The node no longer leads, so this refuses the held queries.
  }

  /** Closes the transport and the storage independently, and notifies the observer even if either fails to close. */
  async #release(error: GraftError | null): Promise<void> {
    const { transport, storage, log, observer } = this.#deps;
    const closed = (part: Transport | Storage): Promise<void> =>
      part.close().catch((err: unknown) => log.warn({ err }, "the connection or the storage did not close cleanly"));
    await closed(transport);
    if (error !== null) await this.#keepRecording(error);
    await closed(storage);
    observer.onStopped(error);
  }

  async #keepRecording({ code, message }: GraftError): Promise<void> {
    const { recorder, log } = this.#deps;
    await recorder?.dump({ code, message }, null).then(
      (recording) => log.warn({ recording }, "saved a recording of the node's last steps"),
      (err: unknown) => log.warn({ err }, "could not save a recording of the node's last steps"),
    );
  }
}
