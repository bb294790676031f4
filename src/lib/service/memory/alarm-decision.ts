/**
 * Decides for one term when the leader raises and ends the memory alarm. Only voters count, because the cluster
 * survives the loss of a learner.
 *
 * Invariant: the alarm ends only on evidence. A voter that is silent or still replays its log may be the one that
 * is short of memory, so the leader waits for its report. The wait is limited, because a cluster must accept
 * writes with a minority down.
 */
import { isResponsive } from "../../raft/core/contact.ts";
import { isVoter } from "../../raft/core/quorum.ts";
import { configurationIn, type Leader, type ServerState } from "../../raft/core/state.ts";
import type { NodeId } from "../../raft/core/types.ts";
import { serviceStatusOf } from "../ports/message-fields.ts";

const RAISE_PERCENT = 100;
/** The alarm ends when every voter has stayed below END_PERCENT for CALM_MS. */
const END_PERCENT = 90;
export const CALM_MS = 5_000;
export const REPORT_WAIT_MS = 30_000;

interface Report {
  readonly id: NodeId;
  readonly percent: number;
  /** False if the voter is silent or still replays its log. */
  readonly isComplete: boolean;
}

export class AlarmDecision {
  readonly leader: Leader;
  readonly #state: ServerState;
  /** When each voter last gave a complete report, or was first seen in this term. */
  readonly #reportedMs = new Map<NodeId, number>();
  #calmSinceMs: number;

  constructor(state: ServerState, leader: Leader, nowMs: number) {
    this.#state = state;
    this.leader = leader;
    this.#calmSinceMs = nowMs;
  }

  /**
   * Returns the node that the alarm should name, or null if there should be none. `alarm` is the one that it names now.
   */
  decide(alarm: NodeId | null, ownPercent: number, nowMs: number): NodeId | null {
    const reports = this.#reports(ownPercent, nowMs);
    for (const { id, isComplete } of reports)
      if (isComplete || !this.#reportedMs.has(id)) this.#reportedMs.set(id, nowMs);
    const high = reports.filter(({ percent }) => percent >= END_PERCENT);
    const isAwaited = ({ id, isComplete }: Report): boolean =>
      !isComplete && nowMs - (this.#reportedMs.get(id) ?? nowMs) < REPORT_WAIT_MS;
    if (high.length > 0 || reports.some(isAwaited)) this.#calmSinceMs = nowMs;
    if (high.some(({ id }) => id === alarm)) return alarm;
    const full = high.find(({ percent }) => percent >= RAISE_PERCENT);
    return full?.id ?? (nowMs - this.#calmSinceMs < CALM_MS ? alarm : null);
  }

  #reports(ownPercent: number, nowMs: number): Report[] {
    const configuration = configurationIn(this.#state);
    const followers = [...this.leader.progress.values()].filter(({ member }) => isVoter(configuration, member));
    return [
      { id: this.#state.self.id, percent: ownPercent, isComplete: true },
      ...followers.map((progress) => {
        const { member } = progress;
        const status = serviceStatusOf(progress);
        return status !== undefined && isResponsive(this.#state, progress, nowMs)
          ? { id: member.id, percent: status.memoryPercent ?? 0, isComplete: !status.isReplaying }
          : { id: member.id, percent: 0, isComplete: false };
      }),
    ];
  }
}
