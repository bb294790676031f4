/**
 * Checks Leader Append-Only: "a leader never overwrites or deletes entries in its log; it only appends new entries"
 * (Figure 3).
 */
import type { LogPosition, Term } from "../../lib/raft/core/types.ts";
import { findTerm, lastOf, type ReportViolation, type ServerView } from "./server-view.ts";

interface Leadership {
  readonly term: Term;
  last: LogPosition;
}

export class LeaderAppendOnly {
  readonly #report: ReportViolation;
  readonly #led = new Map<string, Leadership>();

  constructor(report: ReportViolation) {
    this.#report = report;
  }

  check({ instance, state }: ServerView): void {
    if (state.role.name !== "leader") return;
    const { index, term } = lastOf(state.log);
    const led = this.#led.get(instance);
    if (led === undefined || led.term !== state.term) {
      this.#led.set(instance, { term: state.term, last: { index, term } });
      return;
    }
    const { last } = led;
    const isKept = last.index < state.log.base.index || findTerm(state.log, last.index) === last.term;
    if (!isKept)
      this.#report(`${instance} leads term ${state.term} and removes ${last.index}:t${last.term} from its log`);
    led.last = { index, term };
  }
}
