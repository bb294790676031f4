/** The dashboard's page uses this type too, so this file imports nothing. */

/** How long ago a lease or a claim began. */
export interface EntryAge {
  /** A lower bound for the time since the entry was committed. */
  readonly ageMs: number;
  /** The node learned of the entry from its disk or from a snapshot, so the real age may be much greater. */
  readonly mayBeOlder: boolean;
}
