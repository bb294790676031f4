/**
 * Feeds the events of a simulation to all checkers and collects their violations. The first violation matters most,
 * because later ones may merely result from it.
 */

import type { Message } from "../../../lib/raft/core/message.ts";
import type { ServerState } from "../../../lib/raft/core/state.ts";
import type { Index, LogPosition, Member, Timing } from "../../../lib/raft/core/types.ts";
import type { Recovered } from "../../../lib/raft/ports/storage.ts";
import type { LifetimeRule } from "../../../lib/service/ports/lifetime-rule.ts";
import { DEFAULT_NAMESPACE } from "../../../lib/service/ports/store.ts";
import { textOf } from "../../../lib/store/keys/bytes.ts";
import { decodeCommand, decodeResult } from "../../../lib/store/keys/format.ts";
import { ClientOutcomes, type ExecutedWrite } from "../../checkers/client-outcomes.ts";
import { Commitment } from "../../checkers/commitment.ts";
import { DurableState } from "../../checkers/durable-state.ts";
import { ElectionSafety } from "../../checkers/election-safety.ts";
import { FormationSafety } from "../../checkers/formation.ts";
import type { KvOperation } from "../../checkers/history.ts";
import { LastChecked } from "../../checkers/last-checked.ts";
import { LeaderAppendOnly } from "../../checkers/leader-append-only.ts";
import { LeaderCompleteness } from "../../checkers/leader-completeness.ts";
import { LeaderLeases } from "../../checkers/leases.ts";
import { Ledger } from "../../checkers/ledger.ts";
import { linearizabilityViolation, type OnLongSearch } from "../../checkers/linearizability.ts";
import { LogMatching } from "../../checkers/log-matching.ts";
import { MajorityBacking } from "../../checkers/majority-backing.ts";
import { OneChange } from "../../checkers/one-change.ts";
import { OneVote } from "../../checkers/one-vote.ts";
import { OwnCommitFirst } from "../../checkers/own-commit-first.ts";
import { PersistBeforeReply } from "../../checkers/persist-before-reply.ts";
import { QuorumContact } from "../../checkers/quorum-contact.ts";
import { Reads } from "../../checkers/reads.ts";
import { RestartMemory } from "../../checkers/restart-memory.ts";
import type { ReportViolation, ServerView } from "../../checkers/server-view.ts";
import { Snapshots } from "../../checkers/snapshots.ts";
import { StateMachineSafety } from "../../checkers/state-machine-safety.ts";
import { VerifiedIndex } from "../../checkers/verified-index.ts";

export interface Violation {
  readonly checker: string;
  readonly atMs: number;
  readonly what: string;
}

export type CommandKind = "client" | "extended" | "leader" | "logged";

export interface ExecutedCommand {
  readonly index: Index;
  readonly command: Uint8Array;
  readonly kind: CommandKind;
  /** The namespace in the command's envelope. A command of the kind "logged" carries its own namespace instead. */
  readonly namespace: string;
  readonly rule?: LifetimeRule | undefined;
}

export class Checkers {
  readonly violations: Violation[] = [];
  readonly ledger = new Ledger();
  readonly durable = new DurableState();
  /** Listeners that are called whenever a node executes a command. */
  readonly onExecuted: ((executed: ExecutedCommand) => void)[] = [];
  /** Listeners that are called whenever a node does a slice of its store's backlog, such as a part of an expiry. */
  readonly onBacklogSlice: ((instance: string) => void)[] = [];
  readonly #lastChecked = new LastChecked();
  readonly #nowMs: () => number;
  #slewRateMax = 1;
  readonly #quorumContact: QuorumContact;
  readonly #oneVote = new OneVote(this.#as("one vote"));
  readonly election = new ElectionSafety(this.#as("election safety"));
  readonly #appendOnly = new LeaderAppendOnly(this.#as("leader append-only"));
  readonly #matching = new LogMatching(this.#as("log matching"));
  readonly #commitment = new Commitment(this.#as("commitment"), this.ledger);
  readonly #completeness = new LeaderCompleteness(this.#as("leader completeness"), this.ledger);
  readonly #oneChange = new OneChange(this.#as("one change"), this.ledger);
  readonly #ownCommitFirst = new OwnCommitFirst(this.#as("own commit first"));
  readonly restartMemory = new RestartMemory(this.#as("remembers"));
  readonly machines = new StateMachineSafety(this.#as("same machines"));
  readonly leases = new LeaderLeases(this.#as("leases"));
  readonly #clientOutcomes = new ClientOutcomes(this.#as("told truth"));
  readonly #majorityBacking = new MajorityBacking(this.#as("backed"), this.durable);
  readonly #persistBeforeReply = new PersistBeforeReply(this.#as("promises"), this.durable);
  readonly #verified = new VerifiedIndex(this.#as("verified"));
  readonly #snapshots = new Snapshots(this.#as("snapshots"), this.ledger);
  readonly reads = new Reads(this.#as("reads"), this.ledger);
  readonly formation = new FormationSafety(this.#as("formation"), this.ledger);

  constructor(nowMs: () => number, timing: Timing) {
    this.#nowMs = nowMs;
    this.#quorumContact = new QuorumContact(this.#as("quorum contact"), timing);
  }

  /** The highest rate at which a node's clock was slewed. A TTL or a `keepMs` may end earlier by that factor. */
  get slewRateMax(): number {
    return this.#slewRateMax;
  }

  onSlew(rate: number): void {
    this.#slewRateMax = Math.max(this.#slewRateMax, rate);
  }

  report(checker: string, what: string): void {
    this.violations.push({ checker, atMs: this.#nowMs(), what });
  }

  /**
   * Checks a server after one of its events. The server's `durableIndex` is compared with its disk every time, because
   * the disk can change while the state does not. The other checks run only if the state has changed. Their order
   * matters: a leader's log is checked before its commits enter the ledger.
   */
  check(view: ServerView): void {
    this.#persistBeforeReply.check(view);
    if (!this.#lastChecked.isNew(view)) return;
    this.election.check(view);
    this.#appendOnly.check(view);
    this.#matching.check(view);
    this.#completeness.check(view);
    this.#majorityBacking.check(view);
    this.#verified.check(view);
    this.#commitment.check(view);
    this.#snapshots.check(view);
    this.#oneChange.check(view);
    this.#ownCommitFirst.check(view);
    this.machines.applied(view.instance, view.state.appliedIndex);
  }

  /** Checks a message that a node sends. `state` is the sender's current state, or null if it has none yet. */
  onSend(instance: string, message: Message, state: ServerState | null): void {
    this.#persistBeforeReply.onSend(instance, message, state);
    this.durable.onSend(message);
    this.#quorumContact.onSend(instance, message, state, this.#nowMs());
    this.#oneVote.onSend(message);
    this.restartMemory.onSend(message);
  }

  /** Checks that a new instance has recovered everything that was durable on its disk. */
  found(instance: string, member: Member, recovered: Recovered, snapshot: LogPosition): void {
    const lost = this.durable.found(member, recovered, snapshot);
    if (lost !== null) this.report("durability", `${instance}: ${lost}`);
  }

  executes(
    instance: string,
    index: number,
    command: Uint8Array,
    result: Uint8Array,
    kind: CommandKind = "client",
    namespace: string = DEFAULT_NAMESPACE,
    rule?: LifetimeRule,
  ): void {
    this.machines.executes(instance, index, command, result);
    for (const listener of this.onExecuted) listener({ index, command, kind, namespace, rule });
  }

  /** Runs the checks that need the complete history. */
  finish(operations: readonly KvOperation[], onLongSearch?: OnLongSearch): void {
    const keys = new Set(operations.map(({ key }) => key));
    const writes = this.#writes().filter(({ key }) => keys.has(key));
    this.#clientOutcomes.finish(operations, writes);
    const problem = linearizabilityViolation(operations, onLongSearch);
    if (problem !== null) this.report("linearizability", problem);
  }

  #writes(): ExecutedWrite[] {
    return [...this.machines.commands()].flatMap(({ index, command, result }) => {
      const decoded = decodeCommand(command);
      if (decoded === null || !("value" in decoded) || decodeResult(result)?.type !== "written") return [];
      return [{ key: textOf(decoded.key), value: Buffer.from(decoded.value).toString(), revision: index }];
    });
  }

  #as(checker: string): ReportViolation {
    return (what) => this.report(checker, what);
  }
}
