/**
 * Derives one named cause for a leader change from the nodes' observations.
 *
 * Invariants:
 * - A reason that a node has recorded with its decision, for a transfer or a shutdown, is taken as it is.
 * - A node is blamed only on the evidence of its own report, its supervisor's report, or a quick restart. A late
 *   restart proves nothing, because the node may have been cut off until then, and the same holds for a leader whose
 *   connection did not end.
 * - A silent node may be paused, cut off or dead. So silence alone yields only `unknown` or `gone`, and neither is
 *   final.
 * - A root cause outranks its consequences. For example, a paused leader also loses its quorum, and perhaps its
 *   connection.
 * - The order in which observations arrive does not matter, and an unrelated observation changes nothing.
 *
 * A record is final once the old leader, its next instance or its supervisor has reported what happened. Until then a
 * later observation may refine the record.
 *
 * Clocks are never a cause: a drift of up to 1%, or a jump of the wall clock, can end a lease but not leadership. A
 * leader that was cut off and is restarted before it reconnects loses its report, so that record never becomes final.
 */
import type { Cause } from "../../../raft/core/effect.ts";
import type { NodeId, Term, TransferBy } from "../../../raft/core/types.ts";
import { MEMORY_WARNING_PERCENT } from "../../../service/ports/memory.ts";
import type { Ended, Hint, Leads, Lost, Missed, Observation, Stall, ThreadLoad } from "./observation.ts";
import { isEnd } from "./observation.ts";
import { hasLostContact, missedInChange, timeMissed } from "./relevance.ts";
import { clipped, middleOf, SLACK_MS, stallsAround, type TimeSpan, worstStall } from "./stalls.ts";

/** All causes of a leader change. */
export const WHY_CAUSES = [
  "firstElection",
  "crash",
  "disconnected",
  "brokerDown",
  "partition",
  "eventLoopBlocked",
  "paused",
  "diskStalled",
  "diskFailed",
  "diskFull",
  "transferByRequest",
  "priority",
  "shutdown",
  "removed",
  "gone",
  "unknown",
  "overloaded",
  "lowMemory",
  "diverged",
  "slowWrites",
] as const;

/**
 * The cause of a leader change. `gone` means that the old leader's connection ended, and it is not yet known whether
 * the node died or was cut off.
 */
export type WhyCause = (typeof WHY_CAUSES)[number];

/** The measurements that support a cause. A field is null if the node that measures it has not reported it. */
export interface WhyEvidence {
  /**
   * How long the new leader had been without a message from the old leader when it began to campaign. Null if it never
   * had one.
   */
  readonly silenceMs: number | null;
  readonly hint: Hint | null;
  /** Why the new leader campaigned. */
  readonly campaign: Cause;
  /** The time from the start of the new leader's campaign to its election. */
  readonly askedMs: number;
  /** Why the old leader stepped down, according to its own report. Null if it has not reported. */
  readonly steppedDown: Cause | null;
  /** How long the old leader had been without an answer from a majority. */
  readonly quorumSilenceMs: number | null;
  /** The stalls of the old leader's thread during the change. Stalls from which it had recovered are left out. */
  readonly stops: readonly Stall[];
  readonly diskOwesMs: number | null;
  /** The old leader's slowest sync in the 30 s before it stepped down, which may be unrelated to the change. */
  readonly syncMaxMs: number | null;
  /** How often the old leader had reconnected to NATS since it started. */
  readonly reconnects: number | null;
  /** How long NATS took to answer the old leader. */
  readonly natsEchoMs: number | null;
  readonly errorCode: string | null;
  /**
   * The nodes that lost contact with the old leader during the change. The list leaves out nodes that were stopping,
   * that followed a transfer, or that were on the old leader's side of a partition.
   */
  readonly missedBy: readonly NodeId[];
  /** The old leader's term, if the new leader has never heard from it. The change of that term may explain more. */
  readonly unheardTerm?: Term;
  /** What the old leader's thread was busy with. Absent unless the old leader has reported it. */
  readonly load?: ThreadLoad;
}

/** The record of one leader change, with its cause. */
export interface Why {
  /** The new leader. `term` and `atMs` are the term and the wall-clock time of its election. */
  readonly leader: NodeId;
  readonly term: Term;
  readonly atMs: number;
  /** The previous leader, or null if none is known. */
  readonly previous: NodeId | null;
  readonly cause: WhyCause;
  /** The nodes that the cause affected. The list is empty if the cause concerns no particular node. */
  readonly blamed: readonly NodeId[];
  /**
   * How long the cause was observed, or null if no duration is known. The cause may have gone on, because only a stall
   * of the old leader itself (`paused`, `eventLoopBlocked`) is measured to its end. For `partition` it is the time from
   * the old leader's last contact with a majority until it stepped down. If that leader was deposed first, it is how
   * long its successor had not heard from it. For `brokerDown` it is how long the old leader waited for NATS after it
   * stepped down, up to about 1 s, or null if the connections were closed.
   */
  readonly forMs: number | null;
  /** False if a later observation may still refine this record. */
  readonly final: boolean;
  readonly evidence: WhyEvidence;
}

type Verdict = Pick<Why, "cause" | "blamed" | "forMs" | "final">;

/** A supervisor may notice the end of a worker this long after the other nodes have elected a new leader. */
const EXIT_REPORT_DELAY_MS = 1_000;
/** A process manager restarts a crashed process within this time. A person takes longer. */
const QUICK_RESTART_MS = 10_000;
/** A stall is the cause of a silence only if it covers this share of the silence. */
const STALL_SHARE = 0.5;
/**
 * A stall outranks a slow disk if it lasts this share of the wait for the disk, because the thread could not have seen
 * the write finish.
 */
const DISK_SHARE = 0.8;
/** A NATS server does not drop a connection that has been unresponsive for less than this. */
const CUT_OFF_MS = 3_000;
/**
 * Like STALL_SHARE, for followers whose stalls cost a leader its quorum. It is higher, because followers that were
 * merely busy are not the cause.
 */
const OTHERS_SHARE = 0.8;
/**
 * Clients' work or garbage collection is the cause if it took this share of the old leader's time. Neither is measured
 * in full: the NATS client's parsing and the collector's incremental steps are missing.
 */
const LOAD_SHARE = 0.4;
/**
 * A leader that is busy in short turns still sends heartbeats and sees its writes finish. So load is the cause only if
 * the event loop was also late for this share of the time.
 */
const LOAD_STALL_SHARE = 0.2;
/** When a NATS server fails, all nodes lose their connections within this time. */
const TOGETHER_MS = 1_500;
/** A healthy NATS server answers faster than this. */
const ECHO_SLOW_MS = 250;

export interface LeaderTerm {
  readonly node: NodeId;
  readonly term: Term;
}

/** `lastKnown` is the latest earlier leader that is known. The new leader's log may show that another came after it. */
export function explain(won: Leads, lastKnown: LeaderTerm | null, all: readonly Observation[]): Why {
  const previous = lastKnown !== null && lastKnown.term >= won.lastLedTerm ? lastKnown : null;
  // If the new leader has never followed the old one, its silence and its hint concern an earlier leader.
  const leads = isUnheard(previous, won) ? { ...won, silenceMs: null, hint: null } : won;
  const lost = previous === null ? null : lostBy(previous, all);
  const ended = previous === null ? null : endOf(previous, leads, lost, all);
  const missed = missedInChange(leads, lost, missedInTerm(previous, all));
  const known: Facts = { leads, previous, lost, ended, missed, all };
  const { node: leader, term, atMs } = leads;
  const verdict = verdictOn(known);
  const evidence = evidenceOf(known, verdict.cause);
  return { leader, term, atMs, previous: previous?.node ?? null, ...verdict, evidence };
}

interface Facts {
  readonly leads: Leads;
  readonly previous: LeaderTerm | null;
  readonly lost: Lost | null;
  readonly ended: Ended | null;
  /** The reports of the nodes that lost the old leader during this change. */
  readonly missed: readonly Missed[];
  readonly all: readonly Observation[];
}

const isUnheard = (lead: LeaderTerm | null, { previous }: Leads): lead is LeaderTerm =>
  lead !== null && previous?.term !== lead.term;

const lostBy = ({ node, term }: LeaderTerm, all: readonly Observation[]): Lost | null =>
  all.findLast((one): one is Lost => one.type === "lost" && one.node === node && one.term === term) ?? null;

const missedInTerm = (lead: LeaderTerm | null, all: readonly Observation[]): Missed[] =>
  all.filter((one): one is Missed => one.type === "missed" && one.leader === lead?.node && one.term === lead.term);

/** Returns the observation that the leader made when it won this term. */
const beginningOf = ({ node, term }: LeaderTerm, all: readonly Observation[]): Leads | undefined =>
  all.find((one): one is Leads => one.type === "leads" && one.node === node && one.term === term);

/**
 * Returns the end of the instance that was the leader, if it came before the next election. The ends of earlier and
 * later instances do not count, nor does the end of an instance that had already stepped down. A leader that dies right
 * after winning never reports its win, and then its latest instance is taken as the leader.
 */
function endOf(lead: LeaderTerm, leads: Leads, lost: Lost | null, all: readonly Observation[]): Ended | null {
  if (lost !== null && lost.cause !== "closed") return null;
  const won = beginningOf(lead, all);
  const isStart = (one: Observation): boolean =>
    one.type === "started" &&
    one.node === lead.node &&
    (won === undefined ? one.atMs <= leads.atMs : one.boot === won.boot);
  const startTimes = all.filter(isStart).map(({ atMs }) => atMs);
  if (startTimes.length === 0 && won === undefined) return null;
  const sinceMs = startTimes.length > 0 || won === undefined ? Math.max(...startTimes) : won.atMs - SLACK_MS;
  return (
    all.find(
      (one): one is Ended =>
        one.type === "ended" &&
        one.node === lead.node &&
        one.atMs >= sinceMs &&
        one.atMs <= leads.atMs + EXIT_REPORT_DELAY_MS,
    ) ?? null
  );
}

const blame = (cause: WhyCause, node: NodeId | null, forMs: number | null = null): Verdict => ({
  cause,
  blamed: node === null ? [] : [node],
  forMs,
  final: true,
});

const provisional = (cause: WhyCause, node: NodeId | null): Verdict => ({ ...blame(cause, node), final: false });

function verdictOn(known: Facts): Verdict {
  const { leads, previous, lost, ended } = known;
  if (previous === null) return blame(leads.lastLedTerm === 0 ? "firstElection" : "unknown", null);
  if (ended?.how === "crashed") return endedVerdict(ended);
  if (lost !== null) return fromOwnReport(known, lost);
  if (ended !== null) return endedVerdict(ended);
  return fromSilence(known, previous);
}

const isDiskError = (code: string | null): boolean => code === "STORAGE_FAILED" || code === "DATA_FOLDER_LOST";

const endedVerdict = ({ node, how, code }: Ended): Verdict =>
  isDiskError(code) ? blame("diskFailed", node) : blame(how === "closed" && code === null ? "shutdown" : "crash", node);

function fromOwnReport(known: Facts, lost: Lost): Verdict {
  const { node, cause, errorCode, health } = lost;
  if (cause === "diskFailed" || isDiskError(errorCode)) return blame("diskFailed", node);
  if (cause === "removed") return blame("removed", node);
  if (cause === "closed") return blame(errorCode === null ? "shutdown" : "crash", node);
  const by = reasonOfHandOver(known, lost);
  if (by !== null) return blame(by === "request" ? "transferByRequest" : by, node);
  const wasCutOff = cause === "disconnected" || known.leads.hint !== null;
  const owedMs = cause === "diskStalled" ? DISK_SHARE * (health.diskOwesMs ?? 0) : 0;
  const lengthMs = Math.max(wasCutOff ? CUT_OFF_MS : 0, owedMs);
  const leastMs = STALL_SHARE * silenceOf(known, lost);
  const stalled = stallVerdict(node, health.stops, timeMissed(known.leads, lost, known.missed), leastMs, lengthMs);
  const mayBeLoad = stalled === null ? !wasCutOff : stalled.cause !== "paused";
  const verdict = (mayBeLoad ? loadVerdict(lost) : null) ?? stalled;
  if (verdict !== null) return verdict;
  if (cause === "diskStalled")
    return blame(health.diskFull ? "diskFull" : "diskStalled", node, health.diskOwesMs ?? health.syncMaxMs);
  return byTheNetwork(known, lost);
}

/** Collections also lengthen the work that they interrupt, so a lack of memory outranks overload. */
function loadVerdict({ node, atMs, load, health }: Lost): Verdict | null {
  if (load === undefined) return null;
  const { overMs, clientsMs, collectingMs, memoryPercent } = load;
  const stalls = health.stops.filter(({ kind }) => kind !== "paused");
  if (worstStall(stalls, { fromMs: atMs - overMs, untilMs: atMs }, LOAD_STALL_SHARE * overMs, 0) === null) return null;
  if (memoryPercent >= MEMORY_WARNING_PERCENT && collectingMs >= LOAD_SHARE * overMs)
    return blame("lowMemory", node, collectingMs);
  return clientsMs >= LOAD_SHARE * overMs ? blame("overloaded", node, clientsMs) : null;
}

/** A transfer counts if its target has campaigned for it, whoever has won. A shutdown counts in any case. */
function reasonOfHandOver({ leads, missed }: Facts, { transfer }: Lost): TransferBy | null {
  if (transfer === null) return null;
  const told = [...missed, { node: leads.node, cause: leads.campaign }].filter(({ cause }) => cause === "timeoutNow");
  return transfer.by === "shutdown" || told.some(({ node }) => node === transfer.to) ? transfer.by : null;
}

const silenceOf = ({ leads, missed }: Facts, { quorumSilenceMs }: Lost): number =>
  Math.max(quorumSilenceMs ?? 0, leads.silenceMs ?? Math.max(0, ...missed.map(({ silenceMs }) => silenceMs ?? 0)));

/** See `worstStall` for `leastMs` and `lengthMs`. */
function stallVerdict(
  node: NodeId,
  stops: readonly Stall[],
  time: TimeSpan,
  leastMs: number,
  lengthMs = 0,
): Verdict | null {
  const worst = worstStall(stops, time, leastMs, lengthMs);
  return worst && blame(worst.kind === "paused" ? "paused" : "eventLoopBlocked", node, worst.forMs);
}

/** The old leader's thread and disk worked, so its messages or the replies to them were lost. */
function byTheNetwork(known: Facts, lost: Lost): Verdict {
  const { node, atMs, cause, health, natsEchoMs, quorumSilenceMs } = lost;
  const { natsLostAtMs } = health;
  const silenceMs = silenceOf(known, lost);
  const fromMs = Math.max(atMs - silenceMs - SLACK_MS, beganAtMsOf(known));
  const wasAway = cause === "disconnected" || (natsLostAtMs !== null && natsLostAtMs >= fromMs);
  if (wasAway) return lostNats(known, natsLostAtMs ?? atMs, node);
  if (natsEchoMs !== null && natsEchoMs >= ECHO_SLOW_MS) {
    // Votes travel over NATS, so an election during the slow echo shows that NATS worked for the other nodes.
    const wonMeanwhile = known.leads.atMs + SLACK_MS < atMs + natsEchoMs;
    return wonMeanwhile ? lostNats(known, atMs, node) : blame("brokerDown", null, natsEchoMs);
  }
  const others = othersThatFailed(known, lost);
  if (others !== null) return others;
  if (cause === "lostQuorum" && endedByNewcomer(known, lost)) return provisional("unknown", null);
  if (cause === "lostQuorum") return blame("partition", node, quorumSilenceMs);
  // A higher term shows no partition by itself. Both sides must have measured the silence.
  const { silenceMs: unheardMs } = known.leads;
  const isCutOff = unheardMs !== null && (quorumSilenceMs ?? 0) >= STALL_SHARE * unheardMs;
  return isCutOff && known.leads.campaign === "electionTimeout"
    ? blame("partition", node, unheardMs)
    : blame("unknown", null);
}

/**
 * Decides whether only this node lost NATS, or other nodes did at the same time. Disconnects from before the old
 * leader's election are ignored.
 */
function lostNats(known: Facts, lostAtMs: number, node: NodeId): Verdict {
  const { leads, missed, all } = known;
  const others = [leads, ...missed, ...all.filter((one): one is Lost => one.type === "lost")];
  const beganAtMs = beganAtMsOf(known);
  const together = others.some(({ node: other, health: { natsLostAtMs: atMs } }) => {
    if (other === node || atMs === null || atMs < beganAtMs) return false;
    return Math.abs(atMs - lostAtMs) < TOGETHER_MS;
  });
  if (together) return blame("brokerDown", null);
  // A node that regains leadership knows nothing about the other nodes until one of them has reported.
  const isAlone = leads.node === node && missed.length === 0;
  return isAlone ? provisional("disconnected", node) : blame("disconnected", node);
}

/** Returns the time of the old leader's election, or -Infinity if that was not reported. */
const beganAtMsOf = ({ previous, all }: Facts): number =>
  (previous === null ? undefined : beginningOf(previous, all)?.atMs) ?? Number.NEGATIVE_INFINITY;

/**
 * Checks whether a healthy leader lost its quorum because other nodes ended or stalled. A node that was running and
 * received no heartbeats disproves that. An end outranks a stall, and only nodes with the same cause are blamed
 * together.
 */
function othersThatFailed(known: Facts, lost: Lost): Verdict | null {
  const { node, quorumSilenceMs, atMs, stopped = [] } = lost;
  if (quorumSilenceMs === null || quorumSilenceMs === 0) return null;
  const { leads, missed, all } = known;
  const time = { fromMs: atMs - quorumSilenceMs, untilMs: atMs };
  const indicatesEnd = (one: Observation): boolean =>
    one.atMs >= time.fromMs - SLACK_MS && (one.type === "started" || isEnd(one)) && one.node !== node;
  const ended = new Set([...stopped, ...all.filter(indicatesEnd).map((one) => one.node)]);
  const ends = [...ended].sort().flatMap((id) => endWithin(id, time, known, lost) ?? []);
  const ran = [leads, ...missed].filter((one) => one.node !== node).sort((a, b) => (a.node < b.node ? -1 : 1));
  const stops = ran.filter((one) => !wasAbsent(one.node, lost)).flatMap((one) => stallWithin(one, time) ?? []);
  const isInDoubt = (id: NodeId): boolean => !stopped.includes(id) && mayHaveJustStarted(id, time, known);
  const failed = ends.every(({ blamed }) => blamed.every(isInDoubt)) ? stops : [...ends, ...stops];
  const [first] = failed;
  const newLeaderWasRunning = leads.node !== node && !failed.some(({ blamed }) => blamed.includes(leads.node));
  if (first === undefined || (newLeaderWasRunning && ranWithoutContact(leads, time, all))) return null;
  const alike = failed.filter(({ cause }) => cause === first.cause).flatMap(({ blamed }) => blamed);
  return { ...first, blamed: [...new Set(alike)] };
}

/**
 * Detects that a node ended in the interval, from a report of the node, its supervisor or the leader, or from a
 * restart. A restart does not count if the previous instance had ended, or had stopped answering the leader, earlier.
 *
 * While a cluster starts, there may be no record of a node's previous instance. Its first start can then be taken for
 * a restart after a crash, and its quick restart for a first start, which yields `partition`.
 */
function endWithin(id: NodeId, { fromMs, untilMs }: TimeSpan, { leads, all }: Facts, lost: Lost): Verdict | null {
  if (lost.stopped?.includes(id)) return blame("shutdown", id);
  const ofNode = all.filter(({ node, atMs }) => node === id && atMs <= leads.atMs).sort((a, b) => a.atMs - b.atMs);
  const wasBack = (end: Observation): boolean =>
    end.atMs < fromMs &&
    ofNode.some(({ type, atMs }) => type === "started" && atMs > end.atMs && atMs <= fromMs + SLACK_MS);
  const then = ofNode.filter((one) => one.atMs >= fromMs - SLACK_MS && one.atMs <= untilMs + SLACK_MS && !wasBack(one));
  const ended = then.find((one) => one.type === "ended") ?? then.find(isEnd);
  if (ended !== undefined) return ended.type === "ended" ? endedVerdict(ended) : blame("shutdown", id);
  const start = ofNode.find(({ type, atMs }) => type === "started" && atMs > fromMs);
  const before = ofNode.findLast(({ atMs }) => start !== undefined && atMs < start.atMs);
  const wasDown = (before !== undefined && isEnd(before)) || wasAbsent(id, lost);
  if (start === undefined || wasDown) return null;
  return start.atMs <= untilMs + QUICK_RESTART_MS ? blame("crash", id) : provisional("gone", id);
}

/** Returns whether the leader had been doing without this node before it lost its quorum. */
const wasAbsent = (id: NodeId, { node, answering }: Lost): boolean => id !== node && !answering.includes(id);

/**
 * Returns whether an absent node came back during the outage, while the nodes that had been answering have not reported
 * since. Their silence may then be a crash as well as a partition.
 */
function endedByNewcomer({ leads, previous, missed, all }: Facts, lost: Lost): boolean {
  const fromMs = lost.atMs - (lost.quorumSilenceMs ?? 0);
  const starts = all.filter(({ type, atMs }) => type === "started" && atMs > fromMs && atMs <= leads.atMs);
  const hasReport = [leads, ...missed].some(({ node }) => lost.answering.includes(node));
  // A node that had lost NATS delivers its earlier report when it comes back.
  const reports = [leads, ...missedInTerm(previous, all)];
  return !hasReport && [...starts, ...reports].some(({ node }) => wasAbsent(node, lost));
}

/**
 * Returns whether the only sign of a node's end is a start in the first half of the interval. That start may have been
 * its first, and it left the node time to answer the leader, so it does not by itself explain a lost quorum.
 */
function mayHaveJustStarted(id: NodeId, time: TimeSpan, { leads, all }: Facts): boolean {
  const ofNode = all.filter(({ node, atMs }) => node === id && atMs <= leads.atMs);
  const start = ofNode.find(({ type, atMs }) => type === "started" && atMs <= middleOf(time));
  return start !== undefined && ofNode.every((one) => one.boot === start.boot && !isEnd(one));
}

function stallWithin({ node, health }: Leads | Missed, time: TimeSpan): Verdict | null {
  const stops = health.stops.flatMap((stall) => clipped(stall, time));
  return stallVerdict(node, stops, time, OTHERS_SHARE * (time.untilMs - time.fromMs));
}

/**
 * Returns whether the new leader was running and yet received nothing from the old leader. That is not the case if it
 * started during the interval, or still received heartbeats in the second half of the interval.
 */
function ranWithoutContact(
  { boot, atMs, askedMs, silenceMs }: Leads,
  time: TimeSpan,
  all: readonly Observation[],
): boolean {
  if (all.some((one) => one.type === "started" && one.boot === boot && one.atMs > time.fromMs)) return false;
  return silenceMs === null || atMs - askedMs - silenceMs < middleOf(time);
}

function fromSilence({ leads, missed, all }: Facts, lead: LeaderTerm): Verdict {
  const { node } = lead;
  const won = beginningOf(lead, all);
  const restarted = all.some(
    (one) =>
      one.type === "started" &&
      one.node === node &&
      won !== undefined &&
      one.boot !== won.boot &&
      one.atMs >= won.atMs &&
      one.atMs <= leads.atMs + QUICK_RESTART_MS,
  );
  // The old instance may have ended much later, with a normal shutdown.
  const outlived = [leads, ...all].some(({ boot, atMs }) => boot === won?.boot && atMs >= leads.atMs);
  const hinted = leads.hint !== null || missed.some(({ hint }) => hint !== null);
  if (!hinted) return provisional("unknown", null);
  return restarted && !outlived ? blame("crash", node) : provisional("gone", node);
}

/** Returns the old leader's stalls while it was missed, waited for its disk, or was under the load that is blamed. */
function stallsInChange({ leads, missed }: Facts, lost: Lost, cause: WhyCause): Stall[] {
  const { atMs, health, load } = lost;
  const { fromMs, untilMs } = timeMissed(leads, lost, missed);
  const isLoad = cause === "overloaded" || cause === "lowMemory";
  const troubledMs = (isLoad ? load?.overMs : health.diskOwesMs) ?? 0;
  return stallsAround(health.stops, { fromMs: Math.min(fromMs, atMs - troubledMs), untilMs });
}

function evidenceOf(known: Facts, cause: WhyCause): WhyEvidence {
  const { leads, previous, lost, ended, missed } = known;
  const withoutContact = missed.filter((report) => hasLostContact(leads, lost, report));
  const health = lost?.health;
  return {
    silenceMs: leads.silenceMs,
    hint: leads.hint,
    campaign: leads.campaign,
    askedMs: leads.askedMs,
    steppedDown: lost?.cause ?? null,
    quorumSilenceMs: lost?.quorumSilenceMs ?? null,
    stops: lost === null ? [] : stallsInChange(known, lost, cause),
    diskOwesMs: health?.diskOwesMs ?? null,
    syncMaxMs: health?.syncMaxMs ?? null,
    reconnects: health?.reconnects ?? null,
    natsEchoMs: lost?.natsEchoMs ?? null,
    errorCode: lost?.errorCode ?? ended?.code ?? null,
    missedBy: [...new Set(withoutContact.map(({ node }) => node))].sort(),
    ...(isUnheard(previous, leads) && { unheardTerm: previous.term }),
    ...(lost?.load && { load: lost.load }),
  };
}
