/**
 * Draws the faults of a seed from the survey. All are drawn before the run, so leaving one out
 * does not change the others.
 */
import { Rng } from "../../rng.ts";
import type { ApplicationFault } from "./faults.ts";
import { ANY_CALL, ANY_MOMENT } from "./moments.ts";
import type { SimulatedFault } from "./options.ts";
import type { Survey, SurveyedAim } from "./survey.ts";

const WEIGHTS: Readonly<Record<SimulatedFault, number>> = {
  kill: 3,
  freeze: 3,
  cut: 4,
  deploy: 1,
  nodes: 1,
  nats: 1,
  service: 3,
};
/** The mean time between two faults. */
const INTERVAL_MS = 5000;
/**
 * At most this many faults aim at one interval. More would all hit the one run of a rare job, until it has
 * used up its `maxStarts`.
 */
const AIMED_PER_INTERVAL_MAX = 3;
/** The other faults hit at a random time, because an application that only watches has no moments. */
const AIMED_SHARE = 0.8;
/** A long freeze ends by this time, unless the TTL that it must outlast is nearly as long. */
const LONG_FREEZE_MS_MAX = 120_000;
const LONG_FREEZE_MARGIN_MS = 5000;

export function drawApplicationFaults(seed: number, survey: Survey): ApplicationFault[] {
  const { faults, forMs } = survey.settings;
  const rng = new Rng(`faults ${seed}`);
  const hasCalls = survey.aims.some(({ aim }) => aim === ANY_CALL);
  const possible = faults.filter((kind) => kind !== "service" || hasCalls);
  // The freezes that outlast a TTL come on top of the usual ones.
  const weights = { ...WEIGHTS, ...(hasLongTtl(survey) && { freeze: 3 * WEIGHTS.freeze }) };
  const weighted = possible.flatMap((kind) => Array<SimulatedFault>(weights[kind]).fill(kind));
  if (weighted.length === 0 || forMs === 0) return [];
  // Some seeds have few kinds, because a kill can hide what a freeze would show.
  const kinds = rng.chance(0.5) ? weighted : [rng.pick(weighted), rng.pick(weighted)];
  const count = 2 + Math.round((forMs / INTERVAL_MS) * rng.between(0.5, 1.5));
  const plan: ApplicationFault[] = [];
  const aimedTimesMs: number[] = [];
  for (let drawn = 0; drawn < count; drawn++) {
    const kind = rng.pick(kinds);
    const fault = { kind, seed: rng.hex(), forMs: drawDurationMs(kind, survey, rng) };
    if (survey.aims.length === 0 || (kind !== "service" && !rng.chance(AIMED_SHARE))) {
      plan.push({ ...fault, trigger: null, delayMs: rng.between(0, forMs) });
      continue;
    }
    const { aim, timesMs } = drawAim(survey.aims, kind === "service", rng);
    const position = rng.below(timesMs.length);
    const atMs = timesMs[position] ?? 0;
    if (aimedTimesMs.filter((ms) => Math.abs(ms - atMs) < INTERVAL_MS).length >= AIMED_PER_INTERVAL_MAX) continue;
    aimedTimesMs.push(atMs);
    const delayMs = kind === "service" || rng.chance(0.8) ? 0 : rng.scaled(2, 500);
    plan.push({ ...fault, trigger: { aim, skips: position }, delayMs });
  }
  return plan;
}

/**
 * Each work is as likely as any other, and so is each of its steps. A rare job thus gets as many faults as a busy loop.
 */
function drawAim(aims: readonly SurveyedAim[], needsCall: boolean, rng: Rng): SurveyedAim {
  const general = aims.find(({ aim }) => aim === (needsCall ? ANY_CALL : ANY_MOMENT));
  if (general !== undefined && rng.chance(0.25)) return general;
  const steps = aims.filter(({ work, isCall }) => work !== null && (isCall || !needsCall));
  const chosenWork = rng.pick([...new Set(steps.map(({ work }) => work))]);
  return rng.pick(steps.filter(({ work }) => work === chosenWork));
}

const hasLongTtl = ({ longestTtlMs, clientLimitsMs }: Survey): boolean => longestTtlMs > Math.max(...clientLimitsMs);

/** Most faults outlast a lease or the time limit of a call. Some freezes outlast the application's own TTLs too. */
function drawDurationMs(kind: SimulatedFault, survey: Survey, rng: Rng): number {
  const { clientLimitsMs, longestTtlMs } = survey;
  if (kind === "freeze" && hasLongTtl(survey) && rng.chance(2 / 3)) {
    const longestMs = Math.max(LONG_FREEZE_MS_MAX, longestTtlMs + LONG_FREEZE_MARGIN_MS);
    return Math.min(longestMs, longestTtlMs * rng.between(1.1, 2.2));
  }
  return rng.pick(clientLimitsMs) * (rng.chance(0.75) ? rng.between(1.1, 2.2) : rng.between(0.1, 1.1));
}
