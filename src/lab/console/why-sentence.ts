/**
 * Why the lead has passed on, in a sentence. Law: the cause first, then what it rests on; nothing is said that the record does not
 * hold, and a record that may yet change says so.
 */

import { formatSpan } from "../../i18n/format.ts";
import type { Say } from "../../i18n/messages.ts";
import type { Why } from "../../lib/diagnostics/leader-change/explain.ts";

type Told = { readonly why: Why; readonly refined: boolean };

/** More than may still be refined. */
const TERMS_MAX = 32;

/** Which records are worth a line: one that comes again, and names no cause yet or says what it said before, has nothing for a person. */
export class WhyLines {
  readonly #say: Say;
  /** By term. */
  readonly #said = new Map<number, string>();

  constructor(say: Say) {
    this.#say = say;
  }

  isWorthOne({ why, refined }: Told): boolean {
    if (refined && why.cause === "unknown") return false;
    const sentence = whySentence(this.#say, { ...why, final: true }, false);
    if (this.#said.get(why.term) === sentence) return false;
    this.#said.set(why.term, sentence);
    const [oldest] = this.#said.keys();
    if (this.#said.size > TERMS_MAX && oldest !== undefined) this.#said.delete(oldest);
    return true;
  }
}

export function whySentence(say: Say, why: Why, refined: boolean): string {
  const { leader, term } = why;
  const cause = [causeOf(say, why), ...evidenceOf(say, why)].reduce((first, second) =>
    say("why.join", { first, second }),
  );
  return say(refined ? "why.refined" : "why.leads", { leader, term, cause });
}

function causeOf(say: Say, { cause, blamed, previous, forMs }: Why): string {
  const node = blamed.length > 0 ? blamed.join(", ") : (previous ?? "-");
  const time = forMs === null ? "" : say("why.for", { time: formatSpan(forMs) });
  switch (cause) {
    case "firstElection":
    case "brokerDown":
    case "unknown":
      return say(`why.cause.${cause}`);
    case "partition":
    case "eventLoopBlocked":
    case "paused":
    case "diskStalled":
      return say(`why.cause.${cause}`, { node, time });
    default:
      return say(`why.cause.${cause}`, { node });
  }
}

function evidenceOf(say: Say, { leader, previous, final, evidence }: Why): string[] {
  const { silenceMs, hint } = evidence;
  return [
    ...(silenceMs === null || previous === null
      ? []
      : [say("why.silence", { node: leader, time: formatSpan(silenceMs) })]),
    ...(hint === null ? [] : [say(`why.hint.${hint}`)]),
    ...(final ? [] : [say("why.notFinal")]),
  ];
}
