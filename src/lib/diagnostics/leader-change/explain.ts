/**
 * Why the lead has passed on: one named cause for one change, from what the witnesses have said.
 *
 * Laws:
 * - A node is blamed only by its own word, by that of who watches over its worker, or by its next life, where that began soon: who
 *   is restarted later may have been cut off until then, and so may a leader whose connection had not ended. That it was silent
 *   proves nothing: it may be paused, cut off or dead, so nothing but `unknown` or `gone` follows from silence, and neither is
 *   final.
 * - A first-hand cause outranks what follows from it: who was paused also lost the majority, and perhaps its connection.
 * - The order in which testimonies came in does not matter, and one that has nothing to do with the change changes nothing.
 *
 * A record is final once the old leader, its next life or its supervisor has said what became of it; until then a later
 * testimony may refine it.
 */
import type { Cause } from "../../core/effect.ts";
import type { NodeId, Term } from "../../core/types.ts";
import type { Hint, NodeHealth, Observation, Stall, TransferBy } from "./observation.ts";
import { clipped, type Interval, SLACK_MS, worstStall } from "./stalls.ts";

/** All that a change of leader can come of. */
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
] as const;

/** gone: its connection ended, so it died or was cut off, and which of the two is not known yet. */
export type WhyCause = (typeof WHY_CAUSES)[number];

/** What the cause rests on. All that is not null was measured by the node that is named beside it. */
export interface WhyEvidence {
  /** The new leader's: since it had heard the old one when it began to ask; null: it never had. */
  readonly silenceMs: number | null;
  readonly hint: Hint | null;
  /** Why the new leader campaigned. */
  readonly campaign: Cause;
  /** The new leader's, from its first question to its election. */
  readonly askedMs: number;
  /** Why the old leader stepped down, by its own word; null: it has not said. */
  readonly steppedDown: Cause | null;
  /** The old leader's, since a majority had answered it. */
  readonly quorumSilenceMs: number | null;
  /** The old leader's stops about that time. */
  readonly stops: readonly Stall[];
  readonly diskOwesMs: number | null;
  readonly syncMaxMs: number | null;
  readonly reconnects: number | null;
  /** How long NATS took to answer the old leader. */
  readonly natsEchoMs: number | null;
  readonly errorCode: string | null;
  /** Who else has said that it missed the old leader. */
  readonly missedBy: readonly NodeId[];
}

export interface Why {
  /** Who leads, since when and in which term. */
  readonly leader: NodeId;
  readonly term: Term;
  readonly atMs: number;
  /** Who led before; null: nobody is known to have. */
  readonly previous: NodeId | null;
  readonly cause: WhyCause;
  /** Whom it befell; empty: nobody in particular. */
  readonly blamed: readonly NodeId[];
  /** How long that lasted, where the cause is one of time. */
  readonly forMs: number | null;
  /** False: somebody may yet say more. */
  readonly final: boolean;
  readonly evidence: WhyEvidence;
}

type Leads = Extract<Observation, { type: "leads" }>;
type Lost = Extract<Observation, { type: "lost" }>;
type Ended = Extract<Observation, { type: "ended" }>;
type Missed = Extract<Observation, { type: "missed" }>;

type Verdict = Pick<Why, "cause" | "blamed" | "forMs" | "final">;

/** By so much a supervisor may learn later of an end than the others elect. */
const EXIT_REPORT_DELAY_MS = 1_000;
/** Who dies is started again within this time by whatever watches over processes; a person takes longer. */
const QUICK_RESTART_MS = 10_000;
/** Of the silence, that a node must have stood still for that to be its cause. */
const STALL_SHARE = 0.5;
/** Of the time that a disk has owed an answer: a thread that stood still for so much of it could not have heard one. */
const DISK_SHARE = 0.8;
/** No server cuts off a connection that has not been served for less. */
const CUT_OFF_MS = 3_000;
/** The same for nodes that are to have kept a leader from its majority: that they were busy besides is no cause. */
const OTHERS_SHARE = 0.8;
/** Within this time all of them lose a broker that goes. */
const TOGETHER_MS = 1_500;
/** A broker that works answers sooner. */
const ECHO_SLOW_MS = 250;

export interface LeaderTerm {
  readonly node: NodeId;
  readonly term: Term;
}

export function explain(leads: Leads, previous: LeaderTerm | null, all: readonly Observation[]): Why {
  const lost = previous === null ? null : lostBy(previous, all);
  const ended = previous === null ? null : endOf(previous, leads, lost, all);
  const missed = all.filter(
    (one): one is Missed => one.type === "missed" && one.leader === previous?.node && one.term === previous.term,
  );
  const { node: leader, term, atMs } = leads;
  const verdict = verdictOn({ leads, previous, lost, ended, missed, all });
  const evidence = evidenceOf(leads, lost, ended, missed);
  return { leader, term, atMs, previous: previous?.node ?? null, ...verdict, evidence };
}

interface Facts {
  readonly leads: Leads;
  readonly previous: LeaderTerm | null;
  readonly lost: Lost | null;
  readonly ended: Ended | null;
  readonly missed: readonly Missed[];
  readonly all: readonly Observation[];
}

const lostBy = ({ node, term }: LeaderTerm, all: readonly Observation[]): Lost | null =>
  all.findLast((one): one is Lost => one.type === "lost" && one.node === node && one.term === term) ?? null;

/** The word of who led, of the moment when it won that lead. */
const beginningOf = ({ node, term }: LeaderTerm, all: readonly Observation[]): Leads | undefined =>
  all.find((one): one is Leads => one.type === "leads" && one.node === node && one.term === term);

/**
 * The end of the life that led, if that came before the next lead: not the end of a later life, nor of one that had lost it; nor
 * that of the life before, after which this one has started. Who dies right after it has won says nothing of that any more: then
 * it is the latest life that led.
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
  const { previous, lost, ended } = known;
  if (previous === null) return blame("firstElection", null);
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
  const handed = handOver(known, lost);
  if (handed !== null) return handed;
  const wasCutOff = cause === "disconnected" || known.leads.hint !== null;
  const owedMs = cause === "diskStalled" ? DISK_SHARE * (health.diskOwesMs ?? 0) : 0;
  const lengthMs = Math.max(wasCutOff ? CUT_OFF_MS : 0, owedMs);
  const leastMs = STALL_SHARE * silenceOf(known, lost);
  const stalled = stallVerdict(node, health.stops, timeMissed(known, lost), leastMs, lengthMs);
  if (stalled !== null) return stalled;
  if (cause === "diskStalled")
    return blame(health.diskFull ? "diskFull" : "diskStalled", node, health.diskOwesMs ?? health.syncMaxMs);
  return byTheNetwork(known, lost);
}

const BY: Readonly<Record<TransferBy, WhyCause>> = {
  request: "transferByRequest",
  priority: "priority",
  shutdown: "shutdown",
  diskFull: "diskFull",
};

/** It asked this very node, and that campaigned for being asked. */
function handOver({ leads }: Facts, { node, transfer }: Lost): Verdict | null {
  if (transfer === null || leads.campaign !== "timeoutNow" || transfer.to !== leads.node) return null;
  return blame(BY[transfer.by], node);
}

const silenceOf = ({ leads, missed }: Facts, { quorumSilenceMs }: Lost): number =>
  Math.max(quorumSilenceMs ?? 0, leads.silenceMs ?? Math.max(0, ...missed.map(({ silenceMs }) => silenceMs ?? 0)));

/** From when the followers had last heard it, or a majority had last answered it, until it knew that it led no more. */
function timeMissed({ leads, missed }: Facts, { atMs, quorumSilenceMs }: Lost): Interval {
  const { silenceMs } = leads;
  const since =
    silenceMs === null
      ? missed.map((one) => one.atMs - (one.silenceMs ?? 0))
      : [leads.atMs - leads.askedMs - silenceMs];
  return { fromMs: Math.min(atMs - (quorumSilenceMs ?? 0), ...since), untilMs: Math.max(leads.atMs, atMs) };
}

/** `lengthMs`: see `worstStop`. */
function stallVerdict(
  node: NodeId,
  stops: readonly Stall[],
  time: Interval,
  leastMs: number,
  lengthMs = 0,
): Verdict | null {
  const worst = worstStall(stops, time, leastMs, lengthMs);
  return worst && blame(worst.kind === "paused" ? "paused" : "eventLoopBlocked", node, worst.forMs);
}

/** It ran, and its disk answered: so it was not heard, or did not hear. */
function byTheNetwork(known: Facts, lost: Lost): Verdict {
  const { node, atMs, cause, health, natsEchoMs, quorumSilenceMs } = lost;
  const { natsLostAtMs } = health;
  const silenceMs = silenceOf(known, lost);
  const fromMs = Math.max(atMs - silenceMs - SLACK_MS, beganAtMsOf(known));
  const wasAway = cause === "disconnected" || (natsLostAtMs !== null && natsLostAtMs >= fromMs);
  if (wasAway) return lostNats(known, natsLostAtMs ?? atMs, node);
  if (natsEchoMs !== null && natsEchoMs >= ECHO_SLOW_MS) {
    // Votes go over NATS, so it was there for the others.
    const wonMeanwhile = known.leads.atMs + SLACK_MS < atMs + natsEchoMs;
    return wonMeanwhile ? lostNats(known, atMs, node) : blame("brokerDown", null, natsEchoMs);
  }
  const others = othersThatFailed(known, lost);
  if (others !== null) return others;
  if (cause === "lostQuorum") return blame("partition", node, quorumSilenceMs);
  // It was deposed though it led: nobody campaigns against a leader that is heard, unless it is asked to.
  if (known.leads.campaign === "electionTimeout" || known.missed.length > 0) return deposed(known, node);
  return blame("unknown", null);
}

const deposed = ({ leads }: Facts, node: NodeId): Verdict =>
  leads.silenceMs === null ? blame("unknown", null) : blame("partition", node, leads.silenceMs);

/** Whether it alone lost NATS, or others did at the same time: not what had befallen them before that lead began. */
function lostNats(known: Facts, lostAtMs: number, node: NodeId): Verdict {
  const { leads, missed, all } = known;
  const others = [leads, ...missed, ...all.filter((one): one is Lost => one.type === "lost")];
  const beganAtMs = beganAtMsOf(known);
  const together = others.some(({ node: other, health: { natsLostAtMs: atMs } }) => {
    if (other === node || atMs === null || atMs < beganAtMs) return false;
    return Math.abs(atMs - lostAtMs) < TOGETHER_MS;
  });
  if (together) return blame("brokerDown", null);
  // Who takes the lead back does not know of the others before one of them has spoken.
  const isAlone = leads.node === node && missed.length === 0;
  return isAlone ? provisional("disconnected", node) : blame("disconnected", node);
}

/** When the lead that was lost began; -Infinity: nobody has said. */
const beganAtMsOf = ({ previous, all }: Facts): number =>
  (previous === null ? undefined : beginningOf(previous, all)?.atMs) ?? Number.NEGATIVE_INFINITY;

/**
 * A leader that is well loses its majority where the others end or stand still; but who ran, and did not hear it, disproves that.
 * An end outranks a stop, and nobody is blamed for what befell another.
 */
function othersThatFailed(known: Facts, { node, quorumSilenceMs, atMs }: Lost): Verdict | null {
  if (quorumSilenceMs === null || quorumSilenceMs === 0) return null;
  const { leads, missed, all } = known;
  const time = { fromMs: atMs - quorumSilenceMs, untilMs: atMs };
  const indicatesEnd = (one: Observation): boolean =>
    one.atMs >= time.fromMs - SLACK_MS && (one.type === "started" || isEnd(one)) && one.node !== node;
  const ended = new Set(all.filter(indicatesEnd).map((one) => one.node));
  const ends = [...ended].sort().flatMap((id) => endWithin(id, time, known) ?? []);
  const ran = [leads, ...missed].filter((one) => one.node !== node).sort((a, b) => (a.node < b.node ? -1 : 1));
  const stops = ran.flatMap((one) => stallWithin(one, time) ?? []);
  const failed = [...ends, ...stops];
  const [first] = failed;
  const newLeaderWasRunning = leads.node !== node && !failed.some(({ blamed }) => blamed.includes(leads.node));
  if (first === undefined || (newLeaderWasRunning && ranWithoutContact(leads, time, all))) return null;
  const alike = failed.filter(({ cause }) => cause === first.cause).flatMap(({ blamed }) => blamed);
  return { ...first, blamed: [...new Set(alike)] };
}

/** By the word of who watches over it, by its own, or by its next life, unless the one before had ended earlier. */
function endWithin(id: NodeId, { fromMs, untilMs }: Interval, { leads, all }: Facts): Verdict | null {
  const ofNode = all.filter(({ node, atMs }) => node === id && atMs <= leads.atMs).sort((a, b) => a.atMs - b.atMs);
  const wasBack = (end: Observation): boolean =>
    end.atMs < fromMs &&
    ofNode.some(({ type, atMs }) => type === "started" && atMs > end.atMs && atMs <= fromMs + SLACK_MS);
  const then = ofNode.filter((one) => one.atMs >= fromMs - SLACK_MS && one.atMs <= untilMs + SLACK_MS && !wasBack(one));
  const ended = then.find((one) => one.type === "ended") ?? then.find(isEnd);
  if (ended !== undefined) return ended.type === "ended" ? endedVerdict(ended) : blame("shutdown", id);
  const start = ofNode.find(({ type, atMs }) => type === "started" && atMs > fromMs);
  const before = ofNode.findLast(({ atMs }) => start !== undefined && atMs < start.atMs);
  const wasDown = before !== undefined && isEnd(before);
  if (start === undefined || wasDown) return null;
  return start.atMs <= untilMs + QUICK_RESTART_MS ? blame("crash", id) : provisional("gone", id);
}

/** Seen by who watches over it, or its own goodbye. */
const isEnd = (one: Observation): boolean =>
  one.type === "ended" || ((one.type === "missed" || one.type === "lost") && one.cause === "closed");

function stallWithin({ node, health }: Leads | Missed, time: Interval): Verdict | null {
  const stops = health.stops.flatMap((stall) => clipped(stall, time));
  return stallVerdict(node, stops, time, OTHERS_SHARE * (time.untilMs - time.fromMs));
}

/** Who began to live meanwhile, or heard the old leader until that gave up, is no witness against it. */
function ranWithoutContact(
  { boot, atMs, askedMs, silenceMs }: Leads,
  time: Interval,
  all: readonly Observation[],
): boolean {
  if (all.some((one) => one.type === "started" && one.boot === boot && one.atMs > time.fromMs)) return false;
  return silenceMs === null || atMs - askedMs - silenceMs < (time.fromMs + time.untilMs) / 2;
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
  // Its end may have come much later, and in good order.
  const outlived = [leads, ...all].some(({ boot, atMs }) => boot === won?.boot && atMs >= leads.atMs);
  const hinted = leads.hint !== null || missed.some(({ hint }) => hint !== null);
  if (!hinted) return provisional("unknown", null);
  return restarted && !outlived ? blame("crash", node) : provisional("gone", node);
}

function evidenceOf(leads: Leads, lost: Lost | null, ended: Ended | null, missed: readonly Missed[]): WhyEvidence {
  const health: NodeHealth | null = lost?.health ?? null;
  return {
    silenceMs: leads.silenceMs,
    hint: leads.hint,
    campaign: leads.campaign,
    askedMs: leads.askedMs,
    steppedDown: lost?.cause ?? null,
    quorumSilenceMs: lost?.quorumSilenceMs ?? null,
    stops: health?.stops ?? [],
    diskOwesMs: health?.diskOwesMs ?? null,
    syncMaxMs: health?.syncMaxMs ?? null,
    reconnects: health?.reconnects ?? null,
    natsEchoMs: lost?.natsEchoMs ?? null,
    errorCode: lost?.errorCode ?? ended?.code ?? null,
    missedBy: [...new Set(missed.map(({ node }) => node))].sort(),
  };
}
