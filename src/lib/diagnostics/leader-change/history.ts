/**
 * The records of why the lead has changed, kept from testimonies as they come in. Laws: a record is told when it is made and
 * again whenever a later testimony changes it, and at no other time; what is kept is bounded; who says the same again (it may
 * not have been heard) changes nothing. Each testimony has the open records explained anew, on a thread that owes heartbeats: so what they
 * cannot rest on is forgotten, or every change of leader would make the next one slower.
 */
import { explain, type LeaderTerm, type Why } from "./explain.ts";
import type { Observation } from "./observation.ts";
import { SLACK_MS } from "./stalls.ts";

const RECORDS_MAX = 32;
const OBSERVATIONS_MAX = 1024;
/** The latest records, which may still be refined. */
const OPEN_MAX = 8;

export interface WhyUpdate {
  readonly why: Why;
  /** It has been told before, and says more now. */
  readonly refined: boolean;
}

export class WhyHistory {
  readonly #onWhy: (update: WhyUpdate) => void;
  #observations: Observation[] = [];
  /** Oldest first. */
  #records: { readonly why: Why; readonly text: string }[] = [];

  constructor(onWhy: (update: WhyUpdate) => void) {
    this.#onWhy = onWhy;
  }

  /** Latest first. */
  get whys(): readonly Why[] {
    return this.#records.map(({ why }) => why).reverse();
  }

  handle(observation: Observation): void {
    const same = this.#observations.findIndex((one) => isSame(one, observation));
    if (same >= 0) this.#observations.splice(same, 1, observation);
    else this.#observations.push(observation);
    if (this.#observations.length > OBSERVATIONS_MAX) this.#observations = this.#observations.slice(-OBSERVATIONS_MAX);
    this.#update();
  }

  /** Older ones are settled, and what they rest on may have been forgotten. */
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
 * Of what came before `lead`, each node's last word of each type: it tells since when that node lives, or that it is down. Calendars
 * may be wrong and words late, so "before" is by calendar, by term and by arrival alike.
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

/** Whom others know to have led, or whom the new leader does: of the later term. */
function newer(known: LeaderTerm | undefined, reported: LeaderTerm | null): LeaderTerm | null {
  if (known === undefined) return reported;
  const { node, term } = known;
  return reported !== null && reported.term > term ? reported : { node, term };
}

/** Of one thing that happened: what is said of it last counts. */
function isSame(a: Observation, b: Observation): boolean {
  if (a.type !== b.type || a.node !== b.node || a.boot !== b.boot) return false;
  if (a.type === "ended" || b.type === "ended") return a.atMs === b.atMs;
  if (a.type === "started" || b.type === "started") return true;
  return a.term === b.term;
}
