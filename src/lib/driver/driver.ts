/**
 * Performs what the core asks, and tells it what happened: inbox, drain, step, persist, send.
 *
 * Laws, in the order in which a drain keeps them:
 * - the inbox is taken, then the time sampled, and a deadline looked at last (`inbox.ts`);
 * - requests leave during the drain; what was held leaves after the sync that covers it (`persist.ts`);
 * - an exception of the core, or on the way to the disk, is a broken invariant: the node stops, and nothing that the step
 *   asked for is done.
 */

import type { DepartureHost } from "../bootstrap/departures.ts";
import type { Effect, Standing } from "../core/effect.ts";
import type { Entry } from "../core/entry.ts";
import type { Event, MemberChange } from "../core/event.ts";
import { withFeatureLevel } from "../core/feature-level.ts";
import { checkState, checkStep, snapshot } from "../core/invariants.ts";
import { changeAt } from "../core/log.ts";
import { mayJoin } from "../core/membership.ts";
import type { Message } from "../core/message.ts";
import { configurationIn, standing } from "../core/state.ts";
import { step } from "../core/step.ts";
import { isGivenAway } from "../core/transfer.ts";
import { type Configuration, heldLeaseMs, type Index, leaseMarginMs, type Member, type NodeId } from "../core/types.ts";
import type { TransferBy } from "../diagnostics/leader-change/observation.ts";
import { Witness } from "../diagnostics/leader-change/recorder.ts";
import type { GraftError } from "../errors.ts";
import type { ClientRequest, Respond } from "../ports/client-listener.ts";
import type { MembersReport } from "../ports/members.ts";
import type { Formation, Storage } from "../ports/storage.ts";
import type { Transport } from "../ports/transport.ts";
import { AppliedBlocks } from "./apply/applied-blocks.ts";
import { hashOf, type StateHash } from "./apply/state-hash.ts";
import { MachineHost } from "./apply/state-machine-host.ts";
import { DiskRoom } from "./disk-space.ts";
import type { Announcement, DriverParts } from "./driver-deps.ts";
import { coded, duplicateId, notLeader, notRecording } from "./driver-errors.ts";
import { Handovers } from "./handovers.ts";
import { type Drained, Inbox } from "./inbox.ts";
import { LeadOffers } from "./leadership-offers.ts";
import { reportOfMembers } from "./members-report.ts";
import { Persister } from "./persist.ts";
import { type NodeReport, NodeTally } from "./report.ts";
import { Intake } from "./requests/admission.ts";
import { ClientIds } from "./requests/client-ids.ts";
import { RequestDesk, STOPPED } from "./requests/pending-proposals.ts";
import { SettingsLog } from "./settings-log.ts";
import { SleepWatch } from "./sleep-watch.ts";
import { SnapshotKeeper } from "./snapshots/snapshot-manager.ts";

const NO_ROOM_FOR_SNAPSHOT =
  "the disk has no room for a snapshot, of this node or from its leader: the log grows, or the node lags, until there is some";

const LOST_ENTRIES =
  "a member has lost entries that it had acknowledged, and gets them again: its disk does not keep what it syncs, or its data folder was put back from a copy";

const LEAD_NOT_TAKEN = "the disk is full, and another node, which may have room, did not take the lead";

/** A new member has this long to be caught up, unless it is given another time. */
const CHANGE_MEMBERS_MS = 60_000;

export class Driver {
  readonly #parts: DriverParts;
  readonly #persister: Persister;
  readonly #tally: NodeTally;
  readonly #handovers: Handovers;
  readonly #nextRequestId: () => number;
  /** What the world was told last. */
  #told: Standing;
  readonly #requests: RequestDesk;
  readonly #intake: Intake;
  readonly #host: MachineHost;
  readonly #snapshots: SnapshotKeeper;
  readonly #room: DiskRoom;
  readonly #inbox: Inbox<Event>;
  readonly #witness: Witness | null;
  readonly #sleep: SleepWatch;
  readonly #settings: SettingsLog;
  #isDoorOpen = false;
  /** The state machine has been given entries, and the core does not know yet that it is done with them. */
  #hasApplied = false;
  #stopping: Promise<void> | null = null;
  /** What it has stopped of. */
  #failure: GraftError | null = null;

  constructor(parts: DriverParts) {
    this.#parts = parts;
    this.#inbox = new Inbox(parts.clock, (drained) => this.#drain(drained));
    this.#tally = new NodeTally(parts.clock.nowMs());
    this.#sleep = new SleepWatch(parts.clock);
    this.#settings = new SettingsLog(parts.state, parts.log);
    // Starts elsewhere in each life: the leader's late answer to a read of a former life must not allow one of this life.
    let lastRequestId = (parts.state.random.seed >>> 0) * 2 ** 20;
    const nextRequestId = (): number => ++lastRequestId;
    this.#nextRequestId = nextRequestId;
    const onTransfer = (by: TransferBy): void => this.#witness?.transferAsked(by);
    this.#handovers = new Handovers(parts, { nextRequestId, onTransfer, push: (event) => this.#push(event) });
    this.#requests = new RequestDesk(parts.state.appliedIndex, nextRequestId);
    const { appliedIndex } = parts.state;
    const blocks = parts.onBlock === undefined ? null : new AppliedBlocks(appliedIndex, parts.onBlock);
    this.#host = new MachineHost(parts.machine, this.#requests, appliedIndex, parts.clock, blocks);
    const { state, storage, snapshotEvery, pieceBytes } = parts;
    const handlers = {
      push: (event: Event) => this.#push(event),
      send: (message: Message) => this.#send(message),
      failed: (error: unknown) => this.#fail(coded(error, "STORAGE_FAILED")),
      missed: (error: GraftError) => parts.log.error({ code: error.code, err: error }, error.message),
      noRoom: (error: GraftError) => parts.log.warn({ code: error.code, err: error }, NO_ROOM_FOR_SNAPSHOT),
      afterInput: (callback: () => void) => parts.clock.afterInput(callback),
    };
    this.#snapshots = new SnapshotKeeper(state, storage.snapshots, this.#host, snapshotEvery, handlers, pieceBytes);
    this.#told = standing(parts.state);
    const { term, votedFor } = parts.state;
    this.#persister = new Persister(
      parts.storage,
      { term, votedFor },
      {
        release: (message) => this.#send(message),
        persisted: (writeId) => this.#push({ type: "persisted", writeId }),
        failed: (error) => this.#fail(coded(error, "STORAGE_FAILED")),
        broken: (error) => this.#fail(coded(error, "INVARIANT_BROKEN")),
        withheld: () => this.#room.watch(),
      },
    );
    const offers = new LeadOffers(state, (to) => {
      this.transferLeadership(to, "diskFull").catch((err: unknown) => parts.log.info({ err, to }, LEAD_NOT_TAKEN));
    });
    this.#room = new DiskRoom(parts, this.#persister, this.#snapshots, offers);
    this.#intake = new Intake({
      state,
      clock: parts.clock,
      requests: this.#requests,
      clientIds: new ClientIds(parts.identity.clusterId, parts.randomHex),
      host: this.#host,
      room: this.#room,
      snapshots: this.#snapshots,
      leader: () => this.#told.leader,
      onWaiting: () => this.#inbox.askForDrain(),
    });
    const surroundings = () => ({ diskFull: this.#room.full, reconnects: parts.transport.counters.reconnects });
    const { witness, clock } = parts;
    this.#witness = witness === undefined ? null : new Witness(witness, state, clock, surroundings);
  }

  /** Resolves once the node hears others, and they it. */
  async start(): Promise<void> {
    const { transport, identity, log } = this.#parts;
    const started = transport.start(identity, {
      onMessage: (message) => this.#receive(message),
      onConnected: (connection) => this.#push({ type: "connected", connection, ...this.#handovers.offerMode }),
      onDisconnected: (reason) => {
        log.warn({ reason }, "lost NATS: stepping down until it is back");
        this.#push({ type: "disconnected" });
      },
      onEnded: (error) => this.#fail(coded(error, "INVARIANT_BROKEN")),
      onDuplicateId: () => this.#fail(duplicateId(identity.nodeId)),
      onPeerGone: (id) => this.#push({ type: "peerGone", id }),
      onConnectionEnded: (connection) => this.#push({ type: "connectionEnded", connection }),
    });
    await started.catch((error: unknown) => {
      // Closed because of that, the connection only says that it was.
      throw this.#failure ?? error;
    });
    this.#witness?.start();
  }

  report(): NodeReport {
    const { state, identity, storage, transport, clock } = this.#parts;
    const { clusterName, clusterId } = identity;
    return this.#tally.report(state, this.#told, this.#persister.durable, {
      clusterName,
      clusterId,
      syncs: this.#persister.syncs,
      diskFull: this.#room.full,
      logBytes: storage.bytesOnDisk,
      traffic: transport.counters,
      detector: transport.detector,
      nowMs: clock.nowMs(),
    });
  }

  /**
   * Hands the lead to `to`, or to the voter in step that was heard of last; resolves once this node leads no more.
   * @throws GraftError NOT_LEADER, UNKNOWN_NODE, NOT_A_VOTER, or TIMED_OUT when the heir did not win: this node may lead still.
   */
  transferLeadership(to: NodeId | null, by: TransferBy = "request"): Promise<void> {
    if (this.#stopping !== null) return Promise.reject(notLeader(this.#parts.identity.nodeId));
    return this.#handovers.transfer(to, by);
  }

  /**
   * Adds a member (as a learner, which becomes a voter by itself once it has caught up), removes one, or replaces one: an `add`
   * of the same id under another incarnation. Resolves once that is committed and an added member votes.
   * @throws GraftError NOT_LEADER, CHANGE_UNDER_WAY, ALREADY_MEMBER, UNKNOWN_NODE, LAST_VOTER, TOO_FEW_VOTERS, INVALID_OPTION:
   * nothing was changed; UNCERTAIN: the lead was lost, or `timeoutMs` (default 60,000) is over, and the change may yet commit.
   */
  changeMembers(change: MemberChange, timeoutMs = CHANGE_MEMBERS_MS): Promise<void> {
    if (this.#stopping !== null) return Promise.reject(notLeader(this.#parts.identity.nodeId));
    return this.#handovers.changeMembers(change, timeoutMs);
  }

  /** How the members do. @throws GraftError NOT_LEADER */
  membersReport(): MembersReport {
    const { state, identity, clock } = this.#parts;
    const report = this.#stopping === null ? reportOfMembers(state, identity.clusterName, clock.nowMs()) : null;
    if (report === null) throw notLeader(identity.nodeId);
    return { ...report, ...this.#handovers.drainReport };
  }

  /** Who the members are, as is committed; and the index of the entry that made them so. */
  get membership(): { readonly index: Index; readonly configuration: Configuration } {
    const { log, commitIndex } = this.#parts.state;
    return changeAt(log, commitIndex);
  }

  /**
   * A process asks to be a member, and goes on asking until it is one. Where this node leads, it is made a learner, in the place of
   * whoever had its id and is silent.
   */
  admit(member: Member, featureLevel: number): void {
    const { state, clock, log } = this.#parts;
    if (this.#stopping !== null || !mayJoin(state, member, clock.nowMs())) return;
    if (!this.#settings.allowsJoin(member, featureLevel)) return;
    log.info({ member }, "takes in a node that asks to be a member");
    this.#push({ type: "changeMembers", requestId: this.#nextRequestId(), change: { type: "add", member } });
  }

  get departureHost(): DepartureHost {
    return this.#handovers;
  }

  /** What a node that is to join this cluster has to know: its id, and the latest configuration. */
  formation(): Formation {
    const { state, identity } = this.#parts;
    return { clusterId: identity.clusterId, configuration: configurationIn(state) };
  }

  /** Takes a snapshot of all that is applied, though none may be due; it is there when the report says so. */
  takeSnapshot(): void {
    if (this.#stopping === null) this.#snapshots.takeNow();
  }

  /** What the state machine holds, as one value: the same on all nodes that have applied the same entries. */
  stateHash(): Promise<StateHash> {
    return hashOf(this.#host, this.#parts.clock);
  }

  /**
   * Writes what the node has done lately to `file`, where none may be yet, or where it writes it by itself when it fails; gives
   * the path.
   * @throws GraftError NOT_RECORDING, RECORDING_NOT_WRITTEN
   */
  async dumpRecording(file: string | null): Promise<string> {
    const { recorder, identity } = this.#parts;
    if (recorder === undefined) throw notRecording(identity.nodeId);
    return recorder.dump(null, file);
  }

  /** A client's request, from wherever. `respond` is called once, sometimes before this returns. */
  ask(request: ClientRequest, respond: Respond): void {
    if (this.#stopping !== null) return respond(STOPPED);
    this.#intake.ask(request, respond);
  }

  /** As `close`, for what is wrong with it as others say. */
  end(error: GraftError): void {
    this.#fail(error);
  }

  /** Takes part no more, and lets go of connection and folder. The state stays on disk (DESIGN 3.7). */
  close(): Promise<void> {
    return this.#stop({ type: "stop" }, null);
  }

  #receive(message: Message): void {
    if (message.body.type === "heartbeat") this.#tally.heartbeats += 1;
    if (this.#room.turnsAway(message)) return;
    this.#push({ type: "receive", message });
  }

  #push(event: Event): void {
    this.#inbox.push(event);
  }

  #drain({ events, nowMs, firedAtMs }: Drained<Event>): void {
    try {
      this.#witness?.beat(nowMs);
      this.#host.beginTurn();
      this.#intake.beginTurn();
      if (this.#hasSlept(nowMs)) this.#step({ type: "suspended" }, nowMs);
      for (const event of events) this.#step(event, nowMs);
      for (const event of this.#intake.take(nowMs)) this.#step(event, nowMs);
      if (firedAtMs !== null && this.#parts.state.wakeAtMs <= firedAtMs) this.#step({ type: "wake" }, nowMs);
      this.#takeApplied(nowMs);
      // The disk works on while the rest is looked after.
      this.#persister.flush();
      this.#turnDoor();
      this.#handovers.poll();
      this.#settings.logChanges();
      this.#requests.expire(nowMs);
      this.#inbox.wakeAt(Math.min(this.#parts.state.wakeAtMs, this.#requests.expiresAtMs), nowMs);
      this.#room.watch();
    } catch (error) {
      this.#fail(coded(error, "INVARIANT_BROKEN"));
    }
  }

  #hasSlept(nowMs: number): boolean {
    return this.#sleep.hasSlept(nowMs, leaseMarginMs(heldLeaseMs(configurationIn(this.#parts.state))));
  }

  /**
   * What this drain has applied is told in it, which spares each commit a turn of its own. What that hands over in its turn is
   * told in the next drain, and so is what the machine had no time for: a long log to be applied must not keep the heartbeats waiting.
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
    const { state } = this.#parts;
    const before = snapshot(state);
    this.#witness?.before();
    const effects = this.#coreStep(event, nowMs);
    checkStep(before, state);
    checkState(state);
    this.#witness?.after(event, nowMs);
    for (const effect of effects)
      if (effect.type === "announce") this.#announceWhenDurable(effect, event, nowMs);
      else this.#perform(effect);
  }

  #announceWhenDurable(announcement: Announcement, event: Event, nowMs: number): void {
    const tellWhy = this.#witness?.take(announcement, event, nowMs);
    this.#persister.tellWhenDurable(() => {
      this.#announce(announcement);
      tellWhy?.();
    });
  }

  #coreStep(event: Event, nowMs: number): Effect[] {
    const { state, recorder } = this.#parts;
    recorder?.takes(event, nowMs);
    const effects = step(state, event, nowMs);
    recorder?.gave(effects);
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
        return this.#requests.answer(effect.requestId, effect.answer, this.#told.leader);
      case "apply":
        return this.#apply(effect.entries);
      case "sendSnapshot":
        return this.#snapshots.sendPieces(effect.to, effect.last, effect.offset);
      case "saveSnapshotChunk":
        return this.#snapshots.savePiece(effect.chunk);
      case "restoreSnapshot":
        return this.#snapshots.restore();
      case "compactLog":
        return this.#room.forget(effect.base);
      case "setLease":
        return this.#parts.observer.onLease(effect.lease);
      case "probePeer":
        return this.#parts.transport.probe(effect.to);
      case "reportLoss":
        return this.#parts.log.error({ member: effect.member, index: effect.index }, LOST_ENTRIES);
      case "wakeAt":
        return; // `#drain` reads the state at its end
    }
  }

  #apply(entries: readonly Entry[]): void {
    this.#host.apply(entries);
    this.#hasApplied = true;
    this.#snapshots.applied();
  }

  /** From what was told before, which may be older than what was: a stop does not wait for the disk. */
  #announce({ to, cause }: Announcement): void {
    const from = this.#told;
    this.#told = to;
    this.#tally.hear(from, to, cause);
    if (to.role !== "leader") {
      this.#handovers.leadershipLost();
      this.#requests.lostTheLead(to.leader, this.#intake.reads);
    }
    this.#parts.observer.onAnnounce({ type: "announce", from, to, cause });
  }

  /** Clients are served by the leader alone; who is about to lead listens already, and who is giving the lead away no more. */
  #turnDoor(): void {
    const { door, state } = this.#parts;
    const { name } = state.role;
    const isOpen = name === "candidate" || (name === "leader" && !isGivenAway(state));
    if (isOpen === this.#isDoorOpen) return;
    this.#isDoorOpen = isOpen;
    if (isOpen) door.open((request, respond) => this.ask(request, respond));
    else door.shut();
  }

  #send(message: Message): void {
    // Before it leaves: when the heir says that it listens, NATS sends clients to nobody else.
    if (message.body.type === "timeoutNow") this.#turnDoor();
    if (message.body.type === "heartbeat") this.#tally.heartbeats += 1;
    this.#parts.transport.send(withFeatureLevel(this.#parts.state, message));
  }

  #fail(error: GraftError): void {
    if (this.#stopping !== null) return;
    this.#failure = error;
    this.#parts.log.error({ code: error.code, err: error }, error.message);
    const isDiskFault = error.code === "STORAGE_FAILED" || error.code === "DATA_FOLDER_LOST";
    void this.#stop({ type: isDiskFault ? "persistFailed" : "stop" }, error);
  }

  /** `#stopping` is set first: whoever is told of the stop may ask for it again. */
  #stop(event: Event, error: GraftError | null): Promise<void> {
    if (this.#stopping !== null) return this.#stopping;
    this.#stopping = Promise.resolve().then(() => this.#letGo(error));
    this.#takeNoPart(event, error);
    return this.#stopping;
  }

  #takeNoPart(event: Event, error: GraftError | null): void {
    const { clock, observer } = this.#parts;
    const nowMs = clock.nowMs();
    this.#witness?.before();
    this.#inbox.stop();
    this.#persister.stop();
    for (const effect of this.#coreStep(event, nowMs)) {
      if (effect.type === "setLease") observer.onLease(effect.lease);
      if (effect.type !== "announce") continue;
      const tellWhy = this.#witness?.take(effect, event, nowMs, error?.code);
      this.#announce(effect);
      tellWhy?.();
    }
    this.#turnDoor();
    this.#witness?.close();
    this.#room.stop();
    this.#handovers.close();
    this.#requests.close();
    this.#intake.close();
  }

  /** Folder and connection are let go of each for itself, and the end is told, whatever becomes of either. */
  async #letGo(error: GraftError | null): Promise<void> {
    const { transport, storage, log, observer } = this.#parts;
    const closed = (part: Transport | Storage): Promise<void> =>
      part.close().catch((err: unknown) => log.warn({ err }, "did not close in order"));
    await closed(transport);
    if (error !== null) await this.#keepRecording(error);
    await closed(storage);
    observer.onStopped(error);
  }

  async #keepRecording({ code, message }: GraftError): Promise<void> {
    const { recorder, log } = this.#parts;
    await recorder?.dump({ code, message }, null).then(
      (recording) => log.warn({ recording }, "wrote down what the node had done before it stopped"),
      (err: unknown) => log.warn({ err }, "could not write down what the node had done before it stopped"),
    );
  }
}
