/** Joins the clauses of a sentence with the semicolon of its language. */
import type { Language } from "./language.ts";

const SEMICOLONS: Readonly<Record<Language, string>> = { en: "; ", zh: "；" };

export const joinClauses = (language: Language, clauses: readonly string[]): string =>
  clauses.join(SEMICOLONS[language]);
