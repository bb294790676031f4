/** Folds the polls in a story, which would otherwise take the room of the events that have decided it. */
import { isFaultEvent, type StoryEvent } from "./story.ts";

const FOLDABLE: readonly StoryEvent["type"][] = ["arrives", "calls", "callFails", "calledBack", "meetsOutage", "log"];

/**
 * Returns the events without those that only repeat an earlier one of their process, with the same outcome. That
 * earlier event counts them. A fault ends all folds, and anything new that a process does ends the folds of that
 * process, so the story keeps the order of every change.
 */
export function foldPolls(events: readonly StoryEvent[]): StoryEvent[] {
  const folded: StoryEvent[] = [];
  /** The outcome that each call of each process had last. */
  const outcomes = new Map<string, string>();
  /** For each process, the positions in `folded` of the calls that may still be repeated. */
  const folds = new Map<string, Map<string, number>>();
  for (const event of events) {
    const { who, type, text, digest, atMs } = event;
    const call = `${who} ${type} ${text} ${digest}`;
    const outcome = `${event.outcome?.text} ${event.outcome?.digest}`;
    if (isFaultEvent(event)) folds.clear();
    if (!FOLDABLE.includes(type) || outcomes.get(call) !== outcome) folds.delete(who);
    outcomes.set(call, outcome);
    const positions = folds.get(who) ?? new Map<string, number>();
    folds.set(who, positions);
    const position = positions.get(call) ?? folded.length;
    positions.set(call, position);
    const first = folded[position];
    folded[position] = first ? { ...first, repeats: { times: (first.repeats?.times ?? 1) + 1, untilMs: atMs } } : event;
  }
  return folded;
}
