/**
 * Explains a leader change in a sentence: first the cause, then the evidence. The sentence states only what the record
 * contains, and says so if the record may still change.
 */

import type { Why } from "../lib/operations/diagnostics/leader-change/explain.ts";
import { joinClauses } from "./clauses.ts";
import { formatSpan } from "./format.ts";
import type { Translate } from "./messages.ts";

type WhyUpdate = { readonly why: Why; readonly refined: boolean };

/** The number of terms to remember. It exceeds the number of records that can still be refined. */
const TERMS_MAX = 32;

/** Whether the old leader has stepped down for a later term, and nothing shows why that term began. */
const wasDeposed = ({ cause, evidence: { steppedDown } }: Why): boolean =>
  cause === "unknown" &&
  (steppedDown === "heardHigherTerm" || steppedDown === "heardLeader" || steppedDown === "votedForOther");

const isUnexplained = (why: Why): boolean => why.cause === "unknown" && !wasDeposed(why);

/**
 * Filters out refined records that tell a reader nothing new, because they name no cause or repeat the previous
 * sentence.
 */
export class WhyLineFilter {
  readonly #translate: Translate;
  readonly #sentenceByTerm = new Map<number, string>();

  constructor(translate: Translate) {
    this.#translate = translate;
  }

  shouldPrint({ why, refined }: WhyUpdate): boolean {
    if (refined && isUnexplained(why)) return false;
    const sentence = whySentence(this.#translate, { ...why, final: true }, false);
    if (this.#sentenceByTerm.get(why.term) === sentence) return false;
    this.#sentenceByTerm.set(why.term, sentence);
    const [oldest] = this.#sentenceByTerm.keys();
    if (this.#sentenceByTerm.size > TERMS_MAX && oldest !== undefined) this.#sentenceByTerm.delete(oldest);
    return true;
  }
}

/** Returns a sentence that stands alone: it names the leader and the term, and then the cause. */
export function whySentence(translate: Translate, why: Why, refined: boolean): string {
  const { leader, term } = why;
  const cause = withEvidence(translate, whyCause(translate, why), why);
  return translate(refined ? "why.refined" : "why.leads", { leader, term, cause });
}

/** Returns the line of `graft node`. Programs read a node's output, so its wording stays without "at least". */
export function whyNodeSentence(translate: Translate, why: Why, refined: boolean): string {
  const { leader, term } = why;
  const cause = withEvidence(translate, causeText(translate, why, "why.for"), why);
  return translate(refined ? "why.refined" : "why.leads", { leader, term, cause });
}

/** Returns the sentence that follows a line such as "n2 leads term 2", and gives its cause. */
export function whyFollowUp(translate: Translate, { why, refined }: WhyUpdate): string {
  const { leader, term } = why;
  const cause = whyCause(translate, why);
  if (refined) return withEvidence(translate, translate("why.updated", { term, cause }), why);
  const key = why.cause === "firstElection" ? why.cause : isUnexplained(why) ? "unknown" : "because";
  return withEvidence(translate, translate(`why.elected.${key}`, { leader, cause }), why);
}

const withEvidence = (translate: Translate, cause: string, why: Why): string =>
  joinClauses(translate.language, [cause, ...evidenceOf(translate, why)]);

/** Returns only the cause, without the evidence. */
export const whyCause = (translate: Translate, why: Why): string =>
  causeText(translate, why, mayHaveGoneOn(why) ? "why.forAtLeast" : "why.for");

/**
 * A leader measures a cause only until it steps down. Its own stall is the exception, because that has ended by the
 * time the leader runs again.
 */
function mayHaveGoneOn({ cause, blamed, previous }: Why): boolean {
  const isStall = cause === "paused" || cause === "eventLoopBlocked";
  return !isStall || blamed.some((node) => node !== previous);
}

function causeText(translate: Translate, why: Why, timeKey: "why.for" | "why.forAtLeast"): string {
  const { cause, blamed, previous, forMs } = why;
  const node = blamed.length > 0 ? blamed.join(", ") : (previous ?? "-");
  const time = forMs === null ? "" : translate(timeKey, { time: formatSpan(forMs, translate.language) });
  if (wasDeposed(why)) {
    const term = why.evidence.unheardTerm;
    return term === undefined
      ? translate("why.deposed", { node })
      : translate("why.deposedUnheard", { node, leader: why.leader, term });
  }
  switch (cause) {
    case "firstElection":
    case "brokerDown":
    case "unknown":
      return translate(`why.cause.${cause}`);
    case "partition":
    case "eventLoopBlocked":
    case "overloaded":
    case "lowMemory":
    case "paused":
    case "diskStalled":
      return translate(`why.cause.${cause}`, { node, time });
    default:
      return translate(`why.cause.${cause}`, { node });
  }
}

function evidenceOf(translate: Translate, { leader, previous, final, evidence }: Why): string[] {
  const { silenceMs, hint } = evidence;
  return [
    ...(silenceMs === null || previous === null
      ? []
      : [translate("why.silence", { node: leader, time: formatSpan(silenceMs, translate.language) })]),
    ...(hint === null ? [] : [translate(`why.hint.${hint}`)]),
    ...(final ? [] : [translate("why.notFinal")]),
  ];
}
