/**
 * This folder takes a typed state machine from logged commands to logged outcomes. Below feature level 4, a leader
 * logged each command, and every node ran it. No leader writes such entries any more, but old folders and backups hold
 * them. `TypedMachine.apply` runs them, from the entry on that `machine-start.ts` finds. The driver takes them out of
 * the log after the first outcome.
 *
 * This file compares the voters' states before the first outcome. That outcome replaces the state of every member, and
 * logged commands may have left different ones: a member ran with other handlers, or without the module.
 *
 * From the raise of the level until the first outcome, each member hashes its state, and reports the digest in its
 * heartbeat acknowledgements. No command is logged in that time, so all digests after the last command are comparable.
 *
 * Invariant: a leader logs its state only if that state prevails (`prevailing-state.ts`). If another one does, the
 * leader hands over to a voter that has it.
 */

import { createHash } from "node:crypto";
import type { Clock } from "../../../../platform/clock.ts";
import type { Logger } from "../../../../platform/log.ts";
import { configurationAt } from "../../../../raft/core/log.ts";
import type { FollowerStatus } from "../../../../raft/core/message.ts";
import type { Progress } from "../../../../raft/core/progress.ts";
import { isVoter } from "../../../../raft/core/quorum.ts";
import { configurationIn, type Leader, type ServerState } from "../../../../raft/core/state.ts";
import { featureLevelOf, type NodeId } from "../../../../raft/core/types.ts";
import { LeadershipOffers } from "../../../../raft/driver/leadership-offers.ts";
import type { StateMachineHost } from "../../../apply/state-machine-host.ts";
import { type ServiceStatus, serviceStatusOf } from "../../../ports/message-fields.ts";
import type { TypedMachine } from "../../typed-machine.ts";
import { NO_STATE, prevails, type ReportedState } from "./prevailing-state.ts";

/** The feature level from which a typed state machine logs outcomes instead of commands. */
const OUTCOME_LEVEL = 4;

/** Hashing runs for about this long in one turn of the event loop. */
const SLICE_MS = 5;

const DIGEST_CHARACTERS = 16;

const OUTVOTED =
  "the state machine of this node differs from that of other voters, which prevails: it hands over leadership, and will take their state";

const NOT_TAKEN_OVER = "a node that has the prevailing state did not take over leadership";

interface ComparisonDeps {
  readonly state: ServerState;
  readonly clock: Pick<Clock, "nowMs">;
  readonly log: Logger;
  readonly machine: TypedMachine;
  readonly host: StateMachineHost;
  readonly hasRunWithoutMachine: boolean;
  requestBatch(): void;
  transferLeadership(to: NodeId, by: "diverged"): Promise<void>;
}

interface Tally {
  /** The leader's own digest. */
  readonly digest: string;
  /** The reports of the voters, including the leader. */
  readonly reports: readonly ReportedState[];
  readonly awaited: readonly Progress[];
}

export class StateComparison {
  readonly #deps: ComparisonDeps;
  readonly #offers: LeadershipOffers;
  #hashing: IncrementalDigest | null = null;
  #wasOutvoted = false;
  #awaited: readonly Progress[] = [];

  constructor(deps: ComparisonDeps) {
    this.#deps = deps;
    this.#offers = new LeadershipOffers(deps.state, (to) => {
      deps.transferLeadership(to, "diverged").catch((err: unknown) => deps.log.info({ err, to }, NOT_TAKEN_OVER));
    });
  }

  /** The voters without whose reports this leader cannot tell which state prevails. */
  get awaited(): readonly Progress[] {
    return this.#awaited;
  }

  /** Whether the leader may log its applied state. */
  mayLogState(leader: Leader): boolean {
    const tally = this.#tally(leader);
    return tally !== null && prevails(tally.digest, tally.reports, tally.awaited.length);
  }

  /** Call this after each batch, on every member. */
  poll(): void {
    this.#awaited = [];
    if (!this.#isComparing) {
      this.#hashing = null;
      return;
    }
    const { state, clock, log } = this.#deps;
    this.#hashSlice();
    const tally = state.role.name === "leader" ? this.#tally(state.role) : null;
    if (tally === null) return this.#offers.reset();
    const { digest, reports, awaited } = tally;
    if (prevails(digest, reports, awaited.length)) return;
    const successors = reports.filter((report) => prevails(report.digest, reports, awaited.length)).map(({ id }) => id);
    if (successors.length === 0) {
      this.#awaited = awaited;
      return;
    }
    if (!this.#wasOutvoted) log.warn({ members: successors }, OUTVOTED);
    this.#wasOutvoted = true;
    this.#offers.poll(clock.nowMs(), successors);
  }

  /** Returns what a heartbeat acknowledgement reports for the comparison. */
  statusFields({ appliedIndex }: FollowerStatus): Partial<ServiceStatus> {
    const { machine, host, hasRunWithoutMachine } = this.#deps;
    if (machine.hasOutcomes) return {};
    const stateDigest = this.#isComparing && host.appliedIndex >= appliedIndex ? this.#digest : null;
    return {
      ...(stateDigest !== null && { stateDigest }),
      ...(hasRunWithoutMachine && { hasRunWithoutMachine }),
    };
  }

  /** Leadership would otherwise return to an outvoted member before a large first outcome is complete. */
  get yieldsPriority(): boolean {
    return this.#wasOutvoted && !this.#deps.machine.hasOutcomes;
  }

  get #isComparing(): boolean {
    const { state, machine, host } = this.#deps;
    if (machine.hasOutcomes || host.restoring !== null) return false;
    return featureLevelOf(configurationAt(state.log, host.appliedIndex)) >= OUTCOME_LEVEL;
  }

  /** Null while the state is being hashed. */
  get #digest(): string | null {
    const { machine } = this.#deps;
    if (!machine.hasCommands) return NO_STATE;
    return this.#hashing !== null && this.#hashing.state === machine.state ? this.#hashing.value : null;
  }

  #hashSlice(): void {
    const { clock, machine, requestBatch } = this.#deps;
    const endsMs = clock.nowMs() + SLICE_MS;
    while (this.#digest === null) {
      if (clock.nowMs() >= endsMs) return requestBatch();
      if (this.#hashing === null || this.#hashing.state !== machine.state)
        this.#hashing = new IncrementalDigest(machine);
      this.#hashing.hashNextChunk();
    }
  }

  /** Returns null until the leader has applied every logged command, and has hashed the state that they have left. */
  #tally(leader: Leader): Tally | null {
    const { state, host, hasRunWithoutMachine } = this.#deps;
    const index = leader.firstIndex;
    const digest = this.#digest;
    if (!this.#isComparing || digest === null || host.appliedIndex < index) return null;
    const reports: ReportedState[] = [{ id: state.self.id, digest, hasRunWithoutMachine }];
    const awaited: Progress[] = [];
    // The leader has applied the log from its first entry, so no member can have a state that it lacks.
    if (digest === NO_STATE && state.snapshot === null) return { digest, reports, awaited };
    for (const progress of leader.progress.values()) {
      const { member } = progress;
      const status = serviceStatusOf(progress);
      if (!isVoter(configurationIn(state), member)) continue;
      if (status?.stateDigest === undefined || status.appliedIndex < index) awaited.push(progress);
      else
        reports.push({
          id: member.id,
          digest: status.stateDigest,
          hasRunWithoutMachine: status.hasRunWithoutMachine === true,
        });
    }
    return { digest, reports, awaited };
  }
}

/** Hashes the state a chunk at a time, so that a large one does not block the thread. */
export class IncrementalDigest {
  readonly state: unknown;
  readonly #chunks: Iterator<Uint8Array>;
  readonly #hash = createHash("sha256");
  #value: string | null = null;

  constructor(machine: TypedMachine) {
    this.state = machine.state;
    this.#chunks = machine.stateChunks();
  }

  /** Null until the whole state has been hashed. */
  get value(): string | null {
    return this.#value;
  }

  hashNextChunk(): void {
    const next = this.#chunks.next();
    if (next.done === true) this.#value ??= this.#hash.digest("base64url").slice(0, DIGEST_CHARACTERS);
    else this.#hash.update(next.value);
  }
}
