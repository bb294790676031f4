/**
 * Recognizes the verbs of the NATS client protocol with a transition table.
 *
 * An invalid verb is detected at its first wrong byte, so the parser never buffers garbage while it waits for a
 * newline. The table has one row of 128 entries for each prefix of a verb, and ignores case. No verb is a prefix of
 * another, so a verb is recognized at its last byte.
 */
const VERB_NAMES = ["PUB", "HPUB", "SUB", "UNSUB", "PING", "PONG", "CONNECT", "INFO", "+OK", "-ERR"] as const;
export type Verb = (typeof VERB_NAMES)[number];

const ROW = 128;
const NOWHERE = 0;
/** The row in which each verb begins. */
export const FIRST_ROW = 1;

const rowsMax = VERB_NAMES.join("").length + 2;
const transitions = new Uint8Array(rowsMax * ROW);
const verbOfRow: (Verb | null)[] = new Array<Verb | null>(rowsMax).fill(null);

let rows = FIRST_ROW + 1;
for (const verb of VERB_NAMES) {
  let row = FIRST_ROW;
  for (const letter of verb) {
    const known = transitions[row * ROW + letter.charCodeAt(0)] ?? NOWHERE;
    const next = known === NOWHERE ? rows++ : known;
    for (const form of [letter, letter.toLowerCase()]) transitions[row * ROW + form.charCodeAt(0)] = next;
    row = next;
  }
  verbOfRow[row] = verb;
}

/** Returns the row that follows `byte`, or 0 if no verb continues with that byte. */
export const nextRow = (row: number, byte: number): number =>
  byte < ROW ? (transitions[row * ROW + byte] ?? NOWHERE) : NOWHERE;

/** The verb whose last byte led to `row`, or null while it is incomplete. */
export const verbAt = (row: number): Verb | null => verbOfRow[row] ?? null;
