/** The page's current language, and the messages in it. */
import type { Language } from "../../../i18n/language.ts";
import { pageTranslatorFor, type TranslatePage } from "../../../i18n/page-messages.ts";

export let language: Language = "en";
export let t: TranslatePage = pageTranslatorFor(language);

export function setLanguage(next: Language): void {
  language = next;
  t = pageTranslatorFor(next);
}

/** Formats a time since the start of the process as seconds. */
export const seconds = (atMs: number): string => (atMs / 1000).toFixed(3);

/** Steps of two nodes can be microseconds apart. */
export const exactSeconds = (atMs: number): string => (atMs / 1000).toFixed(6);

/** Formats a time since the start of the process as `m:ss` or `h:mm:ss`. */
export function clockTime(atMs: number): string {
  const total = Math.round(atMs / 1000);
  const hours = Math.floor(total / 3600);
  const minutes = Math.floor(total / 60) % 60;
  const padded = (value: number): string => String(value).padStart(2, "0");
  return `${hours > 0 ? `${hours}:${padded(minutes)}` : minutes}:${padded(total % 60)}`;
}
