/**
 * Decides whose state becomes the first outcome of a typed state machine. That outcome replaces the state of every
 * member, and logged commands may have left different ones: a member ran with other handlers, or without the module.
 *
 * From the raise of the level until the first outcome, each member hashes its state, and reports the digest in its
 * heartbeat acknowledgements. No command is logged in that time, so all digests after the last command are comparable.
 *
 * Invariant: a leader logs its state only if no other state can be that of more voters. A voter that has no state
 * supports none. If another state prevails, the leader hands over to a voter that has it.
 */
import { configurationAt } from "../../core/log.ts";
import type { Message } from "../../core/message.ts";
import type { Progress } from "../../core/progress.ts";
import { isVoter } from "../../core/quorum.ts";
import { configurationIn, type Leader, type ServerState } from "../../core/state.ts";
import { featureLevelOf, type Index, type NodeId } from "../../core/types.ts";
import type { Clock } from "../../ports/clock.ts";
import type { CommandNames } from "../../ports/command-names.ts";
import type { Logger } from "../../ports/log.ts";
import { OUTCOME_LEVEL } from "../../ports/outcomes.ts";
import type { StateMachineHost } from "../apply/state-machine-host.ts";
import { LeadershipOffers } from "../leadership-offers.ts";

/** The digest of a member on which no logged command has started the state machine. */
const NO_STATE = "none";

/** Hashing runs for about this long in one turn of the event loop. */
const SLICE_MS = 5;

const OUTVOTED =
  "the state machine of this node differs from that of most voters: it hands over leadership, and will take their state";
const UNDECIDED =
  "the state machine differs between the voters, and typed commands wait until those named have reported theirs: start, reconnect or remove them";

interface ComparisonDeps {
  readonly state: ServerState;
  readonly clock: Pick<Clock, "nowMs">;
  readonly log: Logger;
  readonly names: CommandNames;
  readonly host: StateMachineHost;
  requestDrain(): void;
  offerLeadership(to: NodeId): void;
}

/** The voters by what they have reported. */
interface Tally {
  /** The number of voters that have the leader's state, including the leader. */
  readonly own: number;
  /** The largest group with another state. */
  readonly rivals: readonly NodeId[];
  readonly awaited: readonly Progress[];
}

const prevails = ({ own, rivals, awaited }: Tally): boolean => own >= rivals.length + awaited.length;

export class StateComparison {
  readonly #deps: ComparisonDeps;
  readonly #offers: LeadershipOffers;
  #wasOutvoted = false;
  #hasWarnedOfWait = false;

  constructor(deps: ComparisonDeps) {
    this.#deps = deps;
    this.#offers = new LeadershipOffers(deps.state, deps.offerLeadership);
  }

  /** Whether the leader may log its applied state. It has itself logged no typed command after `typedIndex`. */
  mayLogState(leader: Leader, typedIndex: Index): boolean {
    const tally = this.#tally(leader, typedIndex);
    return tally !== null && prevails(tally);
  }

  /** Call this after each drain, on every member. */
  poll(typedIndex: Index): void {
    if (!this.#isComparing) return;
    const { state, clock, log } = this.#deps;
    this.#hashSlice();
    const tally = state.role.name === "leader" ? this.#tally(state.role, typedIndex) : null;
    if (tally === null) return this.#offers.reset();
    const { own, rivals, awaited } = tally;
    if (rivals.length > own && rivals.length >= own + awaited.length) {
      if (!this.#wasOutvoted) log.warn({ members: rivals }, OUTVOTED);
      this.#wasOutvoted = true;
      this.#offers.poll(clock.nowMs(), (id) => rivals.includes(id));
    } else if (rivals.length > 0 && !prevails(tally)) this.#warnOfSilent(awaited);
  }

  /**
   * Returns `message` as it must be sent. An outvoted member gives up its priority, because leadership would otherwise
   * return to it before a large first outcome is complete.
   */
  withReport(message: Message): Message {
    const { body } = message;
    if (body.type !== "heartbeatAck" || body.status === undefined || !this.#isComparing) return message;
    const stateDigest = this.#digest;
    if (stateDigest === null || this.#deps.host.appliedIndex < body.status.appliedIndex) return message;
    const priority = this.#wasOutvoted ? 0 : body.priority;
    return { ...message, body: { ...body, priority, status: { ...body.status, stateDigest } } };
  }

  get #isComparing(): boolean {
    const { state, names, host } = this.#deps;
    if (names.hasOutcomes || host.restoring !== null) return false;
    return featureLevelOf(configurationAt(state.log, host.appliedIndex)) >= OUTCOME_LEVEL;
  }

  /** Null while the state is being hashed. */
  get #digest(): string | null {
    const { names } = this.#deps;
    return names.hasCommands ? names.stateDigest : NO_STATE;
  }

  #hashSlice(): void {
    const { clock, names, requestDrain } = this.#deps;
    const endsMs = clock.nowMs() + SLICE_MS;
    while (this.#digest === null) {
      if (clock.nowMs() >= endsMs) return requestDrain();
      names.hashNextChunk();
    }
  }

  #warnOfSilent(awaited: readonly Progress[]): void {
    const { state, clock, log } = this.#deps;
    const silent = awaited.filter(({ answeredMs }) => clock.nowMs() - answeredMs > state.timing.electionTimeoutMaxMs);
    if (silent.length === 0 || this.#hasWarnedOfWait) return;
    this.#hasWarnedOfWait = true;
    log.warn({ members: silent.map(({ member }) => member.id) }, UNDECIDED);
  }

  /** Returns null until the leader has applied every logged command, and has hashed the state that they have left. */
  #tally(leader: Leader, typedIndex: Index): Tally | null {
    const { state, host } = this.#deps;
    const index = Math.max(typedIndex, leader.firstIndex);
    const digest = this.#digest;
    if (digest === null || host.appliedIndex < index) return null;
    // The leader has applied the log from its first entry, so no member can have a state that it lacks.
    if (digest === NO_STATE && state.snapshot === null) return { own: 0, rivals: [], awaited: [] };
    const groups = new Map<string, NodeId[]>();
    const awaited: Progress[] = [];
    for (const progress of leader.progress.values()) {
      const { member, status } = progress;
      if (!isVoter(configurationIn(state), member)) continue;
      const reported = status !== undefined && status.appliedIndex >= index ? status.stateDigest : undefined;
      if (reported === undefined) awaited.push(progress);
      else if (reported !== NO_STATE) groups.set(reported, [...(groups.get(reported) ?? []), member.id]);
    }
    const own = digest === NO_STATE ? 0 : 1 + (groups.get(digest)?.length ?? 0);
    groups.delete(digest);
    const [rivals = []] = [...groups.values()].sort((one, other) => other.length - one.length);
    return { own, rivals, awaited };
  }
}
