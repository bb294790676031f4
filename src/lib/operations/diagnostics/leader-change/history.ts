/**
 * Collects observations and keeps one `Why` record for each recent leader change.
 *
 * Invariants:
 * - A record is emitted when it is created and whenever a later observation changes it, and at no other time.
 * - A repeated observation changes nothing. Nodes resend observations that may have been lost.
 * - Memory is bounded. Each observation makes the history explain all open records again, on the thread that sends
 *   heartbeats. So observations that no open record can use are dropped, or each leader change would slow down the
 *   next.
 */
import type { NodeId } from "../../../raft/core/types.ts";
import { explain, type LeaderTerm, type Why } from "./explain.ts";
import { isEnd, type Observation } from "./observation.ts";
import { SLACK_MS } from "./stalls.ts";

const RECORDS_MAX = 32;
const OBSERVATIONS_MAX = 1024;
/** The number of most recent records that can still be refined. */
const OPEN_MAX = 8;

export interface WhyUpdate {
  readonly why: Why;
  /** True if this record replaces an earlier version for the same leader change. */
  readonly refined: boolean;
}

export class WhyHistory {
  readonly #onWhy: (update: WhyUpdate) => void;
  #observations: Observation[] = [];
  /** The records, oldest first. */
  #records: { readonly why: Why; readonly text: string }[] = [];

  constructor(onWhy: (update: WhyUpdate) => void) {
    this.#onWhy = onWhy;
  }

  /** The records, latest first. */
  get whys(): readonly Why[] {
    return this.#records.map(({ why }) => why).reverse();
  }

  /** Returns the nodes that have announced their end at or after `wallMs`, and no error with it. */
  stoppedSince(wallMs: number): NodeId[] {
    const ends = this.#observations.filter((one) => isEnd(one) && one.atMs >= wallMs - SLACK_MS);
    const failed = ends.filter((one) => one.type === "ended" && one.code !== null).map(({ node }) => node);
    return [...new Set(ends.map(({ node }) => node))].filter((node) => !failed.includes(node));
  }

  handle(observation: Observation): void {
    const same = this.#observations.findIndex((one) => isSame(one, observation));
    if (same >= 0) this.#observations.splice(same, 1, observation);
    else this.#observations.push(observation);
    if (this.#observations.length > OBSERVATIONS_MAX) this.#observations = this.#observations.slice(-OBSERVATIONS_MAX);
    this.#update();
  }

  /** Explains the open records again. Older records are settled, and their observations may have been dropped. */
  #update(): void {
    const leads = this.#observations
      .filter((one) => one.type === "leads")
      .sort((a, b) => a.term - b.term)
      .slice(-OPEN_MAX - 1);
    const settled = leads.at(-OPEN_MAX - 1);
    if (settled !== undefined) this.#observations = stillOfUse(this.#observations, settled);
    for (const [at, lead] of leads.entries())
      if (lead !== settled) this.#keep(explain(lead, newer(leads[at - 1], lead.previous), this.#observations));
  }

  #keep(why: Why): void {
    const text = JSON.stringify(why);
    const at = this.#records.findIndex((record) => record.why.term === why.term);
    if (this.#records[at]?.text === text) return;
    if (at >= 0) this.#records[at] = { why, text };
    else this.#records.push({ why, text });
    this.#records.sort((a, b) => a.why.term - b.why.term);
    if (this.#records.length > RECORDS_MAX) this.#records.shift();
    this.#onWhy({ why, refined: at >= 0 });
  }
}

/**
 * Drops the observations from before `lead`, except each node's last one of each type, which shows when the node
 * started or that it is down. Wall clocks can be wrong and messages late, so an observation must be earlier by time, by
 * term and by arrival.
 */
function stillOfUse(all: readonly Observation[], lead: Observation & LeaderTerm): Observation[] {
  const before = all
    .slice(0, all.indexOf(lead))
    .filter((one) => one.atMs < lead.atMs - SLACK_MS && !("term" in one && one.term >= lead.term))
    .sort((a, b) => a.atMs - b.atMs);
  const outdated = new Set(before);
  for (const last of new Map(before.map((one) => [`${one.node} ${one.type}`, one])).values()) outdated.delete(last);
  return all.filter((one) => !outdated.has(one));
}

/** Returns the previous leader from the history or from the new leader's report, whichever has the later term. */
function newer(known: LeaderTerm | undefined, reported: LeaderTerm | null): LeaderTerm | null {
  if (known === undefined) return reported;
  const { node, term } = known;
  return reported !== null && reported.term > term ? reported : { node, term };
}

/** Returns whether two observations describe the same event. The later one then replaces the earlier one. */
function isSame(a: Observation, b: Observation): boolean {
  if (a.type !== b.type || a.node !== b.node || a.boot !== b.boot) return false;
  if (a.type === "ended" || b.type === "ended") return a.atMs === b.atMs;
  if (a.type === "started" || b.type === "started") return true;
  return a.term === b.term;
}
