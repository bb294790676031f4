/** Joins the clauses of a sentence, and the items of a list, with the punctuation of its language. */
import type { Language } from "./language.ts";

const SEMICOLONS: Readonly<Record<Language, string>> = { en: "; ", zh: "；" };

export const joinClauses = (language: Language, clauses: readonly string[]): string =>
  clauses.join(SEMICOLONS[language]);

const COMMAS: Readonly<Record<Language, string>> = { en: ", ", zh: "、" };

export const joinItems = (language: Language, items: readonly string[]): string => items.join(COMMAS[language]);

/** What stands between two sentences. A Chinese full stop brings its own space. */
export const SENTENCE_GAPS: Readonly<Record<Language, string>> = { en: " ", zh: "" };
