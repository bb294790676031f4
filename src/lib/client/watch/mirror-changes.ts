/** The changes that a mirror emits, and how those that wait for a slow listener are merged. */

/** What became of one key of a mirror. An entry is undefined if the key is absent. */
export interface MirrorChange<Entry> {
  readonly key: string;
  readonly entry: Entry | undefined;
  readonly previous: Entry | undefined;
}

/** Returns one change for each key, from the entry that the listener knows to the latest one. */
export function mergedChanges<Entry>(events: readonly (readonly MirrorChange<Entry>[])[]): MirrorChange<Entry>[] {
  const byKey = new Map<string, MirrorChange<Entry>>();
  for (const changes of events)
    for (const change of changes) {
      const { previous } = byKey.get(change.key) ?? change;
      byKey.delete(change.key); // The result is in the order of the latest changes.
      if (previous !== undefined || change.entry !== undefined) byKey.set(change.key, { ...change, previous });
    }
  return [...byKey.values()];
}
