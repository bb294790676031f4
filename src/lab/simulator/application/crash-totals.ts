/** Counts the crashes in a story, which has room for only a few of them and would otherwise hide a crash loop. */
import type { StoryEvent } from "./story.ts";

/** Returns the events with a `total` on the last of several crashes, and on the last of several `process.exit`. */
export function withCrashTotals(events: readonly StoryEvent[]): StoryEvent[] {
  const counted = [...events];
  for (const type of ["crashes", "exits"]) {
    const alike = events.filter((event) => event.type === type);
    const last = alike.at(-1);
    if (last !== undefined && alike.length > 1) counted[events.lastIndexOf(last)] = { ...last, total: alike.length };
  }
  return counted;
}
