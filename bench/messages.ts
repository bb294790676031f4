/** What the benchmark command says to people. Law: each sentence stands in both languages, with the same placeholders (a test compares). */
import type { Language } from "../src/i18n/language.ts";
import { BENCH_EN } from "./messages-en.ts";
import { BENCH_ZH } from "./messages-zh.ts";

export type BenchMessageKey = keyof typeof BENCH_EN;
export type BenchTranslate = (key: BenchMessageKey, values?: Readonly<Record<string, string | number>>) => string;

export const BENCH_CATALOGS: Readonly<Record<Language, Readonly<Record<BenchMessageKey, string>>>> = {
  en: BENCH_EN,
  zh: BENCH_ZH,
};

export function benchTranslatorFor(language: Language): BenchTranslate {
  const catalogue = BENCH_CATALOGS[language];
  return (key, values = {}) =>
    catalogue[key].replace(/\{([A-Za-z0-9]+)\}/g, (whole, name: string) => String(values[name] ?? whole));
}
