/**
 * Checks elections from the frames of a cluster. A node is checked only against its own messages. The `boot` field of a
 * frame distinguishes one instance (one run of the node's process) from the next.
 *
 * A request is sent before its term is durable, so a crash may undo that term. A response is sent after its term is
 * durable, and may therefore follow a request of the next term. Hence two rules hold: within an instance, the term
 * never decreases between messages of the same kind; and no instance responds in a lower term than an earlier instance
 * did.
 */
import type { Message } from "../../../lib/raft/core/message.ts";
import type { Member, Term } from "../../../lib/raft/core/types.ts";
import type { Frame } from "../../../lib/wire/codec-types.ts";
import type { ViolationLog } from "./invariants.ts";

const TERMS_KEPT = 1024;

type Kind = Message["body"]["type"];

interface Instance {
  readonly boot: string;
  /** The term of the latest message of each kind. */
  readonly terms: Map<Kind, Term>;
  /** The highest term in which the instance has responded, or 0. */
  promised: Term;
}

export const memberNameOf = ({ id, incarnation }: Member): string => `${id}~${incarnation.slice(0, 6)}`;

const keyOf = ({ id, incarnation }: Member): string => `${id}~${incarnation}`;

export class Elections {
  readonly #violations: ViolationLog;
  /** The instances of each member, in the order in which they were first observed. */
  readonly #instances = new Map<string, Instance[]>();
  readonly #leaders = new Map<Term, { readonly from: Member; readonly boot: string }>();
  /** The candidate that each member voted for, by term and member. */
  readonly #votes = new Map<Term, Map<string, string>>();
  #highestTerm = 0;

  constructor(violations: ViolationLog) {
    this.#violations = violations;
  }

  get highestTerm(): Term {
    return this.#highestTerm;
  }

  /** The number of terms in which a leader was observed. */
  get leaders(): number {
    return this.#leaders.size;
  }

  handle({ from, boot }: Frame, message: Message): void {
    this.#inTerm(from, boot, message);
    const { term, body } = message;
    if (LEADERS_ONLY.has(body.type)) this.#leads(term, from, boot);
    if (body.type === "voteResponse" && body.granted && message.to !== null) this.#voteIs(from, term, message.to);
  }

  #inTerm(from: Member, boot: string, { term, body }: Message): void {
    this.#highestTerm = Math.max(this.#highestTerm, term);
    const { instance, earlier } = this.#instanceOf(from, boot);
    const last = instance.terms.get(body.type) ?? 0;
    if (term < last) this.#wentBack(from, boot, last, term);
    instance.terms.set(body.type, Math.max(last, term));
    if (!PROMISES.has(body.type)) return;
    const before = Math.max(0, ...earlier.map(({ promised }) => promised));
    if (term < before) this.#wentBack(from, boot, before, term);
    instance.promised = Math.max(instance.promised, term);
  }

  #instanceOf(from: Member, boot: string): { readonly instance: Instance; readonly earlier: readonly Instance[] } {
    const instances = this.#instances.get(keyOf(from)) ?? [];
    this.#instances.set(keyOf(from), instances);
    const at = instances.findIndex((instance) => instance.boot === boot);
    const known = instances[at];
    if (known !== undefined) return { instance: known, earlier: instances.slice(0, at) };
    const instance = { boot, terms: new Map<Kind, Term>(), promised: 0 };
    const earlier = [...instances];
    instances.push(instance);
    return { instance, earlier };
  }

  #wentBack(from: Member, boot: string, before: Term, term: Term): void {
    this.#violations.report(
      "term",
      `${keyOf(from)} ${boot}`,
      `${memberNameOf(from)} goes back from term ${before} to ${term}`,
    );
  }

  /** A restarted node must win a new election, so another instance of the same member counts as another leader. */
  #leads(term: Term, from: Member, boot: string): void {
    const before = this.#leaders.get(term);
    if (before === undefined) {
      this.#leaders.set(term, { from, boot });
      forgetOldest(this.#leaders, TERMS_KEPT);
      this.#voteIs(from, term, from.id);
    } else if (keyOf(before.from) !== keyOf(from))
      this.#violations.report(
        "oneLeader",
        `${term} ${keyOf(from)}`,
        `${memberNameOf(before.from)} and ${memberNameOf(from)} both lead term ${term}`,
      );
    else if (before.boot !== boot)
      this.#violations.report(
        "oneLeader",
        `${term} ${boot}`,
        `${memberNameOf(from)} leads term ${term} again after a restart`,
      );
  }

  #voteIs(from: Member, term: Term, candidate: string): void {
    const votes = this.#votes.get(term) ?? new Map<string, string>();
    this.#votes.set(term, votes);
    forgetOldest(this.#votes, TERMS_KEPT);
    const before = votes.get(keyOf(from));
    votes.set(keyOf(from), before ?? candidate);
    if (before !== undefined && before !== candidate)
      this.#violations.report(
        "oneVote",
        `${term} ${keyOf(from)}`,
        `${memberNameOf(from)} votes for ${before} and for ${candidate} in term ${term}`,
      );
  }
}

/** The messages that only the leader of their term sends. */
const LEADERS_ONLY: ReadonlySet<Kind> = new Set(["heartbeat", "appendEntries", "installSnapshot", "timeoutNow"]);

/** The messages that are sent only after their term is durable. */
const PROMISES: ReadonlySet<Kind> = new Set(["voteResponse", "appendAck", "heartbeatAck"]);

/**
 * Keeps a map within `sizeMax` after an insertion. The order of insertion is approximately that
 * of the terms or indexes.
 */
export function forgetOldest<K, V>(map: Map<K, V>, sizeMax: number): void {
  if (map.size <= sizeMax) return;
  const [oldest] = map.keys();
  if (oldest !== undefined) map.delete(oldest);
}
