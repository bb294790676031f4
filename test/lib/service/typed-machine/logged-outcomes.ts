/** Collects the entries of an outcome. */
import type { OutcomeEntries } from "../../../../src/lib/service/typed-machine/outcomes.ts";

export function entriesOf(entries: OutcomeEntries): { parts: Uint8Array[]; last: Uint8Array } {
  if (entries instanceof Uint8Array) return { parts: [], last: entries };
  const parts: Uint8Array[] = [];
  for (let next = entries.next(); ; next = entries.next()) {
    if (next.done) return { parts, last: next.value };
    parts.push(next.value);
  }
}
