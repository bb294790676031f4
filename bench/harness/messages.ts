/** The translator for the benchmarks' messages. The catalogs are in `src/i18n`. */
import { BENCH_EN } from "../../src/i18n/en/bench.ts";
import { createTranslator, textsOf } from "../../src/i18n/messages.ts";
import { BENCH_ZH } from "../../src/i18n/zh/bench.ts";

export const BENCH_CATALOGS = { en: BENCH_EN, zh: BENCH_ZH } as const;

export const benchTranslatorFor = createTranslator(BENCH_CATALOGS);

export type BenchTranslate = ReturnType<typeof benchTranslatorFor>;

export const benchText = textsOf(benchTranslatorFor);

type TermKey = Extract<keyof typeof BENCH_EN, `term.${string}`>;
const TERM_KEYS = Object.keys(BENCH_EN).filter((key): key is TermKey => key.startsWith("term."));

/** Translates a unit or a sync policy, which results hold in English. A term that the catalog lacks stays as it is. */
export function translateTerm(translate: BenchTranslate, english: string): string {
  const key = TERM_KEYS.find((one) => BENCH_EN[one] === english);
  return key === undefined ? english : translate(key);
}
