/**
 * Publishes an AppendEntries once if the core sends the same one to every follower. NATS then makes the copies, as it
 * does for heartbeats, and the leader encodes, signs and sends a value only once.
 *
 * Invariant: each member receives exactly the messages that the core has addressed to it, in their order. So a follower
 * that lags, or whose window is full, gets nothing extra and delays nobody.
 *
 * A node that is not a member, such as a removed one that still runs, receives broadcasts too. Entries are safe there,
 * but no window protects its link. Such a node answers heartbeats, so appends are shared only once none has been heard
 * for an election timeout.
 */
import type { Effect } from "../core/effect.ts";
import type { AppendEntries, Message } from "../core/message.ts";
import { configurationIn, type ServerState } from "../core/state.ts";
import type { Configuration, NodeId, Term } from "../core/types.ts";

interface SendAppend {
  readonly type: "send";
  readonly message: Message & { readonly body: AppendEntries };
}

export class SharedAppends {
  readonly #state: ServerState;
  #term: Term = 0;
  #configuration: Configuration | null = null;
  #messagesOfNonMembers = 0;
  #sharesFromMs = 0;

  constructor(state: ServerState) {
    this.#state = state;
  }

  /** Takes the effects of each step, and returns those to perform. */
  merge(effects: readonly Effect[], nowMs: number): readonly Effect[] {
    const { role } = this.#state;
    if (role.name !== "leader") return effects;
    this.#watchForNonMembers(nowMs);
    if (nowMs < this.#sharesFromMs || !effects.some(isAppend)) return effects;
    return mergeAppends(effects, [...role.progress.keys()]);
  }

  /** In a new term, and after a change of members, the leader does not know yet who else listens. */
  #watchForNonMembers(nowMs: number): void {
    const { term, ignored, timing } = this.#state;
    const configuration = configurationIn(this.#state);
    const isSettled = term === this.#term && configuration === this.#configuration;
    if (isSettled && ignored.notMember === this.#messagesOfNonMembers) return;
    this.#term = term;
    this.#configuration = configuration;
    this.#messagesOfNonMembers = ignored.notMember;
    this.#sharesFromMs = nowMs + timing.electionTimeoutMaxMs;
  }
}

/** Merges the first append of every follower, then the second of each, and so on, until they differ. */
function mergeAppends(effects: readonly Effect[], followers: readonly NodeId[]): readonly Effect[] {
  const appends = effects.filter(isAppend);
  const first = appends.find(({ message }) => message.to !== null);
  if (first === undefined) return effects;
  const copies = followers.map((id) => appends.find(({ message }) => message.to === id));
  if (!copies.every((copy) => copy !== undefined && haveSameEntries(copy.message.body, first.message.body)))
    return effects;
  const broadcast: Effect = { type: "send", message: { ...first.message, to: null } };
  const merged = effects
    .map((effect) => (effect === first ? broadcast : effect))
    .filter((effect) => !isAppend(effect) || !copies.includes(effect));
  return mergeAppends(merged, followers);
}

const isAppend = (effect: Effect): effect is SendAppend =>
  effect.type === "send" && effect.message.body.type === "appendEntries";

/** The appends of one step are cut from the same log, and carry the same commit index. */
const haveSameEntries = (a: AppendEntries, b: AppendEntries): boolean =>
  a.prev.index === b.prev.index && a.entries.length === b.entries.length;
