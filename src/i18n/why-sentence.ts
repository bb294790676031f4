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
    if (refined && why.cause === "unknown") return false;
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

/**
 * Returns the line of `graft node`. Programs read a node's output, so its wording is fixed. It differs from
 * `whySentence` only in the words between the Chinese clauses.
 */
export function whyNodeSentence(translate: Translate, why: Why, refined: boolean): string {
  const { leader, term } = why;
  const cause = [whyCause(translate, why), ...evidenceOf(translate, why)].reduce((first, second) =>
    translate("why.join", { first, second }),
  );
  return translate(refined ? "why.refined" : "why.leads", { leader, term, cause });
}

/** Returns the sentence that follows a line such as "n2 leads term 2", and gives its cause. */
export function whyFollowUp(translate: Translate, { why, refined }: WhyUpdate): string {
  const { leader, term } = why;
  const cause = whyCause(translate, why);
  if (refined) return withEvidence(translate, translate("why.updated", { term, cause }), why);
  const key = why.cause === "firstElection" || why.cause === "unknown" ? why.cause : "because";
  return withEvidence(translate, translate(`why.elected.${key}`, { leader, cause }), why);
}

function withEvidence(translate: Translate, cause: string, why: Why): string {
  const evidence = evidenceOf(translate, why);
  if (evidence.length === 0) return cause;
  return translate("why.join", { first: cause, second: joinClauses(translate.language, evidence) });
}

/** Returns only the cause, without the evidence. */
export function whyCause(translate: Translate, { cause, blamed, previous, forMs }: Why): string {
  const node = blamed.length > 0 ? blamed.join(", ") : (previous ?? "-");
  const time = forMs === null ? "" : translate("why.for", { time: formatSpan(forMs) });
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
      : [translate("why.silence", { node: leader, time: formatSpan(silenceMs) })]),
    ...(hint === null ? [] : [translate(`why.hint.${hint}`)]),
    ...(final ? [] : [translate("why.notFinal")]),
  ];
}
