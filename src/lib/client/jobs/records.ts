/** What the records of schedules and shards have in common. Anybody can write to their keys, so no reader trusts them. */
import { reasonOf } from "../../errors.ts";

/** All keys and claims of schedules and shards begin with this. */
export const JOBS_PREFIX = "_graft/";

const ERROR_CHARACTERS_MAX = 500;
export const CAUSES_MAX = 5;

/** With a slash in its name, the keys of one job would lie among those of another. */
export const escapedName = (name: string): string => name.replace(/[%/]/g, encodeURIComponent);

export const isTime = (ms: unknown): boolean => typeof ms === "number" && !Number.isNaN(new Date(ms).getTime());

export const arrayOrEmpty = (value: unknown): unknown[] => (Array.isArray(value) ? value : []);

export function jsonOrNull(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return null;
  }
}

/** Joins the messages of an error and of its causes. They share the space, so that a long message does not hide its cause. */
export function errorText(error: unknown): string {
  const chain = new Set([error]);
  for (const link of chain) {
    const { cause, errors } = Object(link);
    for (const next of [cause, ...arrayOrEmpty(errors)])
      if (next !== undefined && next !== null && chain.size <= CAUSES_MAX) chain.add(next);
  }
  const messages = [...chain].map((link) => String(reasonOf(link))).filter((message) => message !== "");
  const whole = messages.join(": ");
  if (whole.length <= ERROR_CHARACTERS_MAX) return whole;
  const share = (ERROR_CHARACTERS_MAX + 2) / messages.length - 2;
  return messages.map((message) => message.slice(0, share)).join(": ");
}
