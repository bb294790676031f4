/**
 * The driver connects the pure Raft core to the network, the disk and the application. It feeds events to the core's
 * `step` and performs the effects that `step` returns. The class follows an event from top to bottom: it arrives,
 * `#runBatch` takes it with the rest of its batch, `#step` runs the core, and `#perform` hands each effect to one of
 * the parts in `driver-parts.ts`. Stopping and the operator's calls come last.
 *
 * Invariants, in the order in which a batch keeps them:
 * - A batch takes the queued events first, then reads the clock, and checks the core's deadline last (see
 *   `inbox.ts`).
 * - Requests are sent during the batch. A message that promises durable state is sent only after the sync that covers
 *   that state (see `persist.ts`).
 * - An exception in the core or on the way to the disk means that an invariant is broken. The node stops and performs
 *   none of the effects of that step.
 */

import type { GraftError } from "../../errors.ts";
import type { Effect, RoleStatus } from "../core/effect.ts";
import type { Entry } from "../core/entry.ts";
import type { Event, MemberChange } from "../core/event.ts";
import { withFeatureLevel } from "../core/extensions/feature-level.ts";
import { diskIsStalled } from "../core/extensions/sync-time.ts";
import { captureBeforeStep, checkState, checkStep } from "../core/invariants.ts";
import { changeAt } from "../core/log.ts";
import { mayJoin } from "../core/membership.ts";
import type { Message } from "../core/message.ts";
import { configurationIn, roleStatus } from "../core/state.ts";
import { step } from "../core/step.ts";
import { hasSentTimeoutNow } from "../core/transfer.ts";
import {
  awaitedLeaseMs,
  type Configuration,
  featureLevelOf,
  type Index,
  type Member,
  type NodeId,
  sameMember,
  type TransferBy,
} from "../core/types.ts";
import type { Application } from "../ports/application.ts";
import type { DepartureHost } from "../ports/departure-host.ts";
import type { Formation } from "../ports/storage.ts";
import type { Announcement, DriverDeps } from "./driver-deps.ts";
import { duplicateId, notLeader, notRecording, withErrorCode } from "./driver-errors.ts";
import { createDriverParts, type DriverParts } from "./driver-parts.ts";
import { type EventBatch, Inbox, isWakeDue } from "./inbox.ts";
import { type MembersReport, reportOfMembers } from "./members-report.ts";
import { NodeCounters, type NodeReport } from "./report.ts";
import { SharedAppends } from "./shared-appends.ts";
import { SleepWatch } from "./sleep-watch.ts";

const LOST_ENTRIES =
  "a member has lost entries that it had acknowledged, and will receive them again: its disk does not keep synced data, or its data folder was restored from a copy";

/** The default time that a new member has to catch up. */
const CHANGE_MEMBERS_MS = 60_000;

export class Driver<App extends Application> {
  readonly #deps: DriverDeps<App>;
  readonly #parts: DriverParts<App>;
  readonly #inbox: Inbox<Event>;
  readonly #counters: NodeCounters;
  readonly #sleep: SleepWatch;
  readonly #sharedAppends: SharedAppends;
  /** The role, term and leader that were last announced to the observer. They can lag behind the core's state. */
  #announced: RoleStatus;
  #loggedConfiguration: Configuration;
  /** A node that may not join repeats its request several times a second, but is logged only once. */
  #lastRefused: Member | null = null;
  #isServing = false;
  /** True if the state machine has received entries and the core has not yet received the matching `applied` event. */
  #hasApplied = false;
  #stopping: Promise<void> | null = null;
  /** The error that stopped the node, if any. */
  #failure: GraftError | null = null;
  /** A write to the data folder that the caller of `end` has begun. */
  #lastWrite: Promise<void> | undefined;

  constructor(deps: DriverDeps<App>) {
    this.#deps = deps;
    this.#inbox = new Inbox(deps.clock, (batch) => this.#runBatch(batch));
    this.#counters = new NodeCounters(deps.clock.nowMs());
    this.#sleep = new SleepWatch(deps.clock);
    this.#loggedConfiguration = configurationIn(deps.state);
    this.#sharedAppends = new SharedAppends(deps.state);
    this.#announced = roleStatus(deps.state);
    this.#parts = createDriverParts(deps, {
      push: (event) => this.#inbox.push(event),
      send: (message) => this.#send(message),
      fail: (error) => this.#fail(error),
      requestBatch: () => this.#inbox.requestBatch(),
      runGuarded: (work) => this.#runGuarded(work),
      isStopping: () => this.#stopping !== null,
      announcedLeader: () => this.#announced.leader,
      transferLeadership: (to, by) => this.transferLeadership(to, by),
    });
  }

  get application(): App {
    return this.#parts.application;
  }

  // Events arrive from the transport.

  /** Starts the transport. Resolves once the node can send and receive messages. */
  async start(): Promise<void> {
    const { transport, identity, log } = this.#deps;
    const started = transport.start(identity, {
      onMessage: (message) => this.#receive(message),
      onConnected: (connection) =>
        this.#inbox.push({ type: "connected", connection, ...this.#parts.handovers.offerMode }),
      onDisconnected: (reason) => {
        log.warn({ reason }, "lost NATS: stepping down until it is back");
        this.#inbox.push({ type: "disconnected" });
      },
      onEnded: (error) => this.#fail(withErrorCode(error, "INVARIANT_BROKEN")),
      onDuplicateId: () => this.#fail(duplicateId(identity.nodeId)),
      onPeerGone: (id) => this.#inbox.push({ type: "peerGone", id }),
      onConnectionEnded: (connection) => this.#inbox.push({ type: "connectionEnded", connection }),
    });
    await started.catch((error: unknown) => {
      // If a failure closed the transport, report that failure. The transport's own error only says that it was closed.
      throw this.#failure ?? error;
    });
    this.#parts.leaderChanges?.start();
    this.application.start();
  }

  #receive(message: Message): void {
    if (message.body.type === "heartbeat") this.#counters.heartbeats += 1;
    if (this.#parts.diskSpace.shouldDrop(message) || this.#parts.slowVotes.shouldDrop(message)) return;
    this.#parts.diskSpace.hear(message);
    this.application.hear(message);
    this.#inbox.push({ type: "receive", message });
  }

  // The core handles them in batches.

  #runBatch({ events, nowMs, firedAtMs }: EventBatch<Event>): void {
    const { state } = this.#deps;
    const { application, persister, diskSpace, handovers, leaderChanges } = this.#parts;
    this.#runGuarded(() => {
      leaderChanges?.beat(nowMs);
      application.beginBatch();
      this.#checkWallClock(nowMs);
      for (const event of events) this.#step(event, nowMs);
      // This follows the events, so that the core does not take a write that has waited for space for one that hangs.
      this.#reportSpace(nowMs);
      for (const event of application.takeEvents(nowMs)) this.#step(event, nowMs);
      if (firedAtMs !== null && isWakeDue(state, firedAtMs, nowMs)) this.#step({ type: "wake" }, nowMs);
      this.#takeApplied(nowMs);
      const lateEvent = application.takeLateEvent(nowMs);
      if (lateEvent !== null) this.#step(lateEvent, nowMs);
      // Start the write now, so that the disk works in parallel with the rest of the batch.
      persister.flush();
      this.#updateServing();
      handovers.poll(nowMs);
      this.#logSettings();
      application.endBatch(nowMs);
      this.#inbox.wakeAt(Math.min(state.wakeAtMs, application.wakeAtMs), nowMs);
      this.#parts.snapshots.poll(nowMs);
      this.#parts.snapshots.dropEntries(application.obsoleteIndex);
      this.#parts.snapshotRepair.poll(nowMs);
      diskSpace.watch();
      this.#deps.afterBatch?.(nowMs, diskSpace.full);
    }, application.isBusy);
  }

  /** Logs the cluster-wide settings that have changed since the last call. */
  #logSettings(): void {
    const { state, log } = this.#deps;
    const before = this.#loggedConfiguration;
    const now = configurationIn(state);
    if (now === before) return;
    this.#loggedConfiguration = now;
    if (featureLevelOf(now) > featureLevelOf(before))
      log.info({ featureLevel: now.featureLevel }, "the cluster's feature level was raised");
    if (now.leaseMs !== before.leaseMs)
      log.info({ from: before.leaseMs, to: now.leaseMs }, "the cluster's leaseMs was changed");
  }

  #reportSpace(nowMs: number): void {
    const isFull = this.#isDiskFull;
    if (isFull !== (this.#deps.state.disk.isFull === true)) this.#step({ type: "diskSpace", isFull }, nowMs);
  }

  get #isDiskFull(): boolean {
    const { diskSpace, snapshots } = this.#parts;
    // Without a leader no chunk arrives, so the node would not notice that space has been freed.
    return diskSpace.full || (snapshots.lacksSpaceToReceive && this.#announced.leader !== null);
  }

  #checkWallClock(nowMs: number): void {
    const { state, observer } = this.#deps;
    const found = this.#sleep.check(nowMs, awaitedLeaseMs(configurationIn(state)));
    if (found === "suspended") this.#step({ type: "suspended" }, nowMs);
    if (found === "stepped" && state.lease !== null) observer.onLease(this.#sleep.shorten(state.lease));
  }

  #step(event: Event, nowMs: number): void {
    const { state } = this.#deps;
    const before = captureBeforeStep(state);
    this.#parts.leaderChanges?.beforeStep();
    const effects = this.#coreStep(event, nowMs);
    checkStep(before, state);
    checkState(state);
    this.#deps.tracer?.stepped(event, effects);
    this.#parts.leaderChanges?.afterStep(event, nowMs);
    for (const effect of this.#sharedAppends.merge(effects, nowMs))
      if (effect.type === "announce") this.#announceWhenDurable(effect, event, nowMs);
      else this.#perform(effect);
  }

  #coreStep(event: Event, nowMs: number): Effect[] {
    const { state, recorder } = this.#deps;
    recorder?.recordEvent(event, nowMs);
    const effects = step(state, event, nowMs);
    recorder?.recordEffects(effects);
    return effects;
  }

  // The effects are performed.

  #perform(effect: Exclude<Effect, Announcement>): void {
    const { persister, handovers, application, snapshots, diskSpace } = this.#parts;
    switch (effect.type) {
      case "send":
        return this.#send(effect.message);
      case "persist":
        persister.add(effect);
        if (effect.hardState !== null) persister.notifyWhenDurable(this.#parts.slowVotes.writing());
        return;
      case "answer":
        handovers.answer(effect.requestId, effect.answer);
        return application.answer(effect.requestId, effect.answer);
      case "apply":
        return this.#apply(effect.entries);
      case "sendSnapshot":
        return snapshots.sendChunks(effect.to, effect.last, effect.offset);
      case "saveSnapshotChunk":
        return snapshots.saveChunk(effect.chunk);
      case "restoreSnapshot":
        this.#deps.onSnapshotInstalled?.(effect.snapshot.last.index);
        return snapshots.restore();
      case "compactLog":
        return diskSpace.forget(effect.base);
      case "setLease":
        return this.#deps.observer.onLease(this.#sleep.shorten(effect.lease));
      case "probePeer":
        return this.#deps.transport.probe(effect.to);
      case "reportLoss":
        return this.#deps.log.error({ member: effect.member, index: effect.index }, LOST_ENTRIES);
      case "wakeAt":
        return; // `#runBatch` sets the timer from `state.wakeAtMs` when it ends.
    }
  }

  #send(message: Message): void {
    // Close the listener before TimeoutNow is sent, so that NATS routes clients only to the successor once it listens.
    if (message.body.type === "timeoutNow") this.#updateServing();
    if (message.body.type === "heartbeat") this.#counters.heartbeats += 1;
    this.#deps.tracer?.sent(message);
    this.#deps.transport.send(this.#completed(message));
  }

  /** Returns a message of the core as it must be sent, with what only the driver knows. */
  #completed(message: Message): Message {
    const { state } = this.#deps;
    const { handovers, application } = this.#parts;
    const { body } = message;
    switch (body.type) {
      case "heartbeat":
        return withFeatureLevel(state, application.withOwnFields(message));
      case "heartbeatAck":
        return application.withOwnFields(message);
      case "voteResponse":
        return { ...message, body: handovers.withSafeWaiver(body) };
      default:
        return withFeatureLevel(state, message);
    }
  }

  #apply(entries: readonly Entry[]): void {
    const { snapshots, leaderChanges } = this.#parts;
    // Entries are applied in short slices, so a long one is a slow command of the state machine, and no overload.
    leaderChanges?.endWork();
    this.#deps.stateMachine.apply(entries);
    leaderChanges?.beginWork();
    this.#hasApplied = true;
    snapshots.applied();
  }

  /**
   * Reports applied entries to the core within the same batch, which saves one event-loop turn per commit. Entries that
   * the core hands over in response, and entries that the state machine had no time for, are reported in the next
   * batch, so that a long backlog cannot delay heartbeats.
   */
  #takeApplied(nowMs: number): void {
    const { stateMachine } = this.#deps;
    if (stateMachine.isBehind) this.#apply([]);
    if (!this.#hasApplied) return;
    this.#hasApplied = false;
    this.#step({ type: "applied", index: stateMachine.appliedIndex }, nowMs);
    if (!this.#hasApplied && !stateMachine.isBehind) return;
    this.#hasApplied = false;
    this.#inbox.push({ type: "applied", index: stateMachine.appliedIndex });
  }

  #announceWhenDurable(announcement: Announcement, event: Event, nowMs: number): void {
    const emitWhy = this.#parts.leaderChanges?.observe(announcement, event, nowMs);
    this.#parts.persister.notifyWhenDurable(() => {
      this.#announce(announcement);
      emitWhy?.();
    });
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
      this.#parts.handovers.leadershipLost();
      this.application.leadershipLost(to.leader);
    }
    this.#deps.observer.onAnnounce({ type: "announce", from, to, cause });
  }

  /**
   * Tells the application whether to serve. Only the leader does, but a candidate begins already because it is about to
   * win unless its disk is stalled. A leader stops once it hands over leadership.
   */
  #updateServing(): void {
    const { state, clock } = this.#deps;
    const { name } = state.role;
    const mayWin = name === "candidate" && !diskIsStalled(state, clock.nowMs());
    const isServing = mayWin || (name === "leader" && !hasSentTimeoutNow(state));
    if (isServing === this.#isServing) return;
    this.#isServing = isServing;
    this.application.setServing(isServing);
  }

  // The node stops.

  /**
   * Stops the node and releases its connection and data folder. The state stays on disk
   * (docs/internals/architecture.md, rule 7).
   */
  close(): Promise<void> {
    return this.#stop({ type: "stop" }, null);
  }

  /**
   * Stops the node at once with an error that was detected outside the driver, for example by its peers. The data
   * folder stays locked until `lastWrite` has resolved.
   */
  end(error: GraftError, lastWrite?: Promise<void>): void {
    this.#lastWrite ??= lastWrite;
    this.#fail(error);
  }

  /** Runs `work`, measures its time if it is done for clients, and stops the node if it throws. */
  #runGuarded(work: () => void, isForClients = true): void {
    if (isForClients) this.#parts.leaderChanges?.beginWork();
    try {
      work();
    } catch (error) {
      this.#fail(withErrorCode(error, "INVARIANT_BROKEN"));
    } finally {
      if (isForClients) this.#parts.leaderChanges?.endWork();
    }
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
    const { persister, diskSpace, handovers, application, leaderChanges } = this.#parts;
    const { clock, observer } = this.#deps;
    const nowMs = clock.nowMs();
    leaderChanges?.beforeStep();
    this.#inbox.stop();
    persister.stop();
    for (const effect of this.#coreStep(event, nowMs)) {
      if (effect.type === "setLease") observer.onLease(effect.lease);
      if (effect.type !== "announce") continue;
      const emitWhy = leaderChanges?.observe(effect, event, nowMs, error?.code);
      this.#announce(effect);
      emitWhy?.();
    }
    this.#updateServing();
    leaderChanges?.close();
    diskSpace.stop();
    handovers.close();
    application.close();
  }

  /** Closes the transport and the storage independently, and notifies the observer even if either fails to close. */
  async #release(error: GraftError | null): Promise<void> {
    const { transport, storage, log, observer } = this.#deps;
    const closed = (part: { close(): Promise<void> }): Promise<void> =>
      part.close().catch((err: unknown) => log.warn({ err }, "the connection or the storage did not close cleanly"));
    await closed(transport);
    if (error !== null) await this.#keepRecording(error);
    await this.#lastWrite;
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

  // The operator and the other parts of the node ask for reports and changes.

  report(): NodeReport {
    const { state, identity, storage, transport, clock } = this.#deps;
    const { clusterName, clusterId } = identity;
    return this.#counters.report(state, this.#announced, this.#parts.persister.durable, {
      clusterName,
      clusterId,
      syncs: this.#parts.persister.syncs,
      diskFull: this.#isDiskFull,
      logBytes: storage.bytesOnDisk,
      traffic: transport.counters,
      detector: transport.detector,
      nowMs: clock.nowMs(),
    });
  }

  /**
   * Transfers leadership to `to`, or, if `to` is null, to the caught-up voter that answered last (thesis 3.10).
   * Resolves once this node is no longer the leader.
   * @throws GraftError NOT_LEADER, UNKNOWN_NODE or NOT_A_VOTER; TIMED_OUT if the successor did not win, in which case
   * this node may still be the leader.
   */
  transferLeadership(to: NodeId | null, by: TransferBy = "request"): Promise<void> {
    if (this.#stopping !== null) return Promise.reject(notLeader(this.#deps.identity.nodeId));
    return this.#parts.handovers.transfer(to, by);
  }

  /**
   * Adds, removes or replaces a member. An added member starts as a learner and becomes a voter once it has caught up.
   * An `add` of an existing id with another incarnation replaces that member. Resolves once the change is committed and
   * an added member is a voter.
   * @throws GraftError NOT_LEADER, CHANGE_UNDER_WAY, ALREADY_MEMBER, UNKNOWN_NODE, LAST_VOTER, TOO_FEW_VOTERS,
   * TIMED_OUT or INVALID_OPTION if nothing was changed; UNCERTAIN if leadership was lost or `timeoutMs`
   * (default 60,000) elapsed, in which case the change may still commit.
   */
  changeMembers(change: MemberChange, timeoutMs = CHANGE_MEMBERS_MS): Promise<void> {
    if (this.#stopping !== null) return Promise.reject(notLeader(this.#deps.identity.nodeId));
    return this.#parts.handovers.changeMembers(change, timeoutMs);
  }

  /**
   * Returns the leader's view of each member.
   * @throws GraftError NOT_LEADER
   */
  membersReport(): MembersReport {
    const { state, identity, clock } = this.#deps;
    const report = this.#stopping === null ? reportOfMembers(state, identity.clusterName, clock.nowMs()) : null;
    if (report === null) throw notLeader(identity.nodeId);
    return { ...report, ...this.#parts.handovers.drainReport };
  }

  /** The latest committed configuration with the index of its log entry, and the last configuration in the log. */
  get membership(): { readonly index: Index; readonly configuration: Configuration; readonly latest: Configuration } {
    const { log, commitIndex } = this.#deps.state;
    return { ...changeAt(log, commitIndex), latest: configurationIn(this.#deps.state) };
  }

  /**
   * Handles a request to join, which the joining process repeats until it is a member. The leader adds the process as a
   * learner, replacing an unresponsive member with the same id. Other nodes ignore the request.
   */
  admit(member: Member, featureLevel: number): void {
    const { state, clock, log } = this.#deps;
    if (this.#stopping !== null || !mayJoin(state, member, clock.nowMs())) return;
    if (!this.#allowsJoin(member, featureLevel)) return;
    log.info({ member }, "adding a node that has requested to join");
    this.#inbox.push({
      type: "changeMembers",
      requestId: this.#deps.nextRequestId(),
      change: { type: "add", member },
    });
  }

  /** Whether a node that understands `featureLevel` may join. Logs the node's id if it may not. */
  #allowsJoin(member: Member, featureLevel: number): boolean {
    const { state, log } = this.#deps;
    const needed = featureLevelOf(configurationIn(state));
    if (featureLevel >= needed) return true;
    if (this.#lastRefused === null || !sameMember(this.#lastRefused, member))
      log.warn(
        { member: member.id, featureLevel, needed },
        `${member.id} cannot join: it understands feature level ${featureLevel}, and the cluster is at level ${needed}. Upgrade ${member.id}`,
      );
    this.#lastRefused = member;
    return false;
  }

  get departureHost(): DepartureHost {
    return this.#parts.handovers;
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
    if (this.#stopping === null) this.#parts.snapshots.takeNow();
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
}
