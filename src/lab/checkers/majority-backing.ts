/**
 * Checks that a majority durably backs each decision of a leader (§5.2, §5.3, §6): its election by votes, and each
 * commitIndex by the entry at that index. The checker counts independently, from confirmed disk writes and the
 * configuration in the leader's log, so it catches a miscount whatever the cause.
 */
import { type Index, type Member, sameMember, type Term } from "../../lib/raft/core/types.ts";
import { type DurableState, isMajority } from "./durable-state.ts";
import { findTerm, type ReportViolation, type ServerView } from "./server-view.ts";

interface Leadership {
  readonly term: Term;
  commitIndex: Index;
  /** The index of the configuration that was in force at the previous check. */
  configurationIndex: Index;
}

export class MajorityBacking {
  readonly #report: ReportViolation;
  readonly #durable: DurableState;
  readonly #led = new Map<string, Leadership>();

  constructor(report: ReportViolation, durable: DurableState) {
    this.#report = report;
    this.#durable = durable;
  }

  check(view: ServerView): void {
    const { instance, state } = view;
    if (state.role.name !== "leader") return;
    const { term, commitIndex, log } = state;
    const configurationIndex = log.configurations.at(-1)?.index ?? 0;
    let led = this.#led.get(instance);
    if (led === undefined || led.term !== term) {
      this.#election(view);
      led = { term, commitIndex: 0, configurationIndex: 0 };
      this.#led.set(instance, led);
      // An index that was committed before this election was counted by an earlier leader.
      if (findTerm(log, commitIndex) !== term) led.commitIndex = commitIndex;
    }
    if (commitIndex > led.commitIndex) this.#commit(view, led);
    led.commitIndex = commitIndex;
    led.configurationIndex = configurationIndex;
  }

  #election({ instance, state: { self, term, log } }: ServerView): void {
    const hasVoted = (voter: Member): boolean => {
      const candidate = this.#durable.voteOf(voter, term);
      return candidate !== null && sameMember(candidate, self);
    };
    const isElected = log.configurations.slice(-2).some(({ configuration }) => isMajority(configuration, hasVoted));
    if (!isElected) this.#report(`${instance} leads term ${term}, for which no majority has voted`);
  }

  /**
   * A step that commits may also append the next configuration, so any configuration in force since the previous check
   * suffices.
   */
  #commit({ instance, state: { term, commitIndex, log } }: ServerView, { configurationIndex }: Leadership): void {
    const committed = findTerm(log, commitIndex);
    if (committed === null) return;
    const inForce = log.configurations.filter(
      ({ index }, at, all) => index >= configurationIndex || at === all.length - 1,
    );
    const isBacked = inForce.some(({ configuration }) =>
      isMajority(configuration, (voter) => this.#durable.holds(voter, commitIndex, committed)),
    );
    if (!isBacked)
      this.#report(`${instance} leads term ${term} and commits ${commitIndex}:t${committed}, which no majority holds`);
  }
}
