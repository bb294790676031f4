/**
 * Selects the reports and stalls that belong to a leader change. A follower may stop following a leader that is well,
 * and a leader may recover from a stall, long before the term ends for another reason.
 */
import type { Cause } from "../../../raft/core/effect.ts";
import type { Leads, Lost, Missed } from "./observation.ts";
import { SLACK_MS, type TimeSpan } from "./stalls.ts";

/** With these causes a node gives up on its leader by itself, and not because of a message from another node. */
const CAUSES_OF_LOSS: readonly Cause[] = ["electionTimeout", "leaderGone", "disconnected"];

const lastContactMs = ({ atMs, silenceMs }: Missed): number => atMs - (silenceMs ?? 0);

/** Returns when the new leader last had a message from the old leader, or null if it never had one. */
const successorContactMs = ({ atMs, askedMs, silenceMs }: Leads): number | null =>
  silenceMs === null ? null : atMs - askedMs - silenceMs;

const majorityContactMs = ({ atMs, quorumSilenceMs }: Lost): number => atMs - (quorumSilenceMs ?? 0);

/**
 * Returns the reports that were made after the old leader's last contact with a majority or with its successor,
 * whichever came first. If neither is known, its last contact with any follower counts.
 */
export function missedInChange(leads: Leads, lost: Lost | null, missed: readonly Missed[]): Missed[] {
  const contacts = [successorContactMs(leads), lost && majorityContactMs(lost)].filter((atMs) => atMs !== null);
  const fromMs = contacts.length > 0 ? Math.min(...contacts) : Math.max(...missed.map(lastContactMs));
  return missed.filter(({ atMs }) => atMs >= fromMs - SLACK_MS);
}

/**
 * Returns whether a node's report shows that it lost contact with the old leader. A node reports whenever it stops
 * following a leader: also in a transfer, and if it was on the leader's side of a partition until the end.
 */
export function hasLostContact(leads: Leads, lost: Lost | null, report: Missed): boolean {
  if (report.role === "stopped") return false;
  if (leads.campaign === "timeoutNow") return CAUSES_OF_LOSS.includes(report.cause);
  if (report.node === leads.node || report.hint !== null || report.silenceMs === null) return true;
  // Half of the silence that ended the leadership separates the two sides, even if their clocks differ a little.
  const wasInContact = (untilMs: number, silenceMs: number | null): boolean =>
    silenceMs !== null && lastContactMs(report) > untilMs - silenceMs / 2;
  if (lost?.cause === "lostQuorum" && wasInContact(lost.atMs, lost.quorumSilenceMs)) return false;
  return leads.campaign !== "electionTimeout" || !wasInContact(leads.atMs, leads.silenceMs);
}

/**
 * Returns the interval from the old leader's last contact with the followers, or with a majority, until it had stepped
 * down and been replaced.
 */
export function timeMissed(leads: Leads, lost: Lost, missed: readonly Missed[]): TimeSpan {
  const contactMs = successorContactMs(leads);
  const contacts = contactMs === null ? missed.map(lastContactMs) : [contactMs];
  return { fromMs: Math.min(majorityContactMs(lost), ...contacts), untilMs: Math.max(leads.atMs, lost.atMs) };
}
