/** The translator for the benchmarks' messages. The catalogs are in `src/i18n`. */
import { BENCH_EN } from "../src/i18n/en/bench.ts";
import { createTranslator } from "../src/i18n/messages.ts";
import { BENCH_ZH } from "../src/i18n/zh/bench.ts";

export const BENCH_CATALOGS = { en: BENCH_EN, zh: BENCH_ZH } as const;

export const benchTranslatorFor = createTranslator(BENCH_CATALOGS);

export type BenchTranslate = ReturnType<typeof benchTranslatorFor>;
