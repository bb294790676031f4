/**
 * Describes raft.proto for `bounds.ts`: which fields hold messages, names or 32-bit numbers, and how often they may
 * occur. Every nested message must be listed here, or its numbers are not checked.
 */
import { CONNECTION_BYTES_MAX, ID_BYTES_MAX } from "./names.ts";

export const ENTRIES_MAX = 4096;
export const BATCH_REQUESTS_MAX = 1024;
export const MEMBERS_MAX = 128;
export const TEXT_BYTES_MAX = 1024;
/** The limit of the command names in a heartbeat or its acknowledgement. */
export const COMMANDS_BYTES_MAX = 2048;

const STATE_DIGEST_BYTES_MAX = 16;

/** The indexes of the list counters. The member counters restart in each entry. */
export const ENTRIES = 0;
const BODIES = 1;
export const FIRST_MEMBERS = 2;
export const COUNTERS = 5;

export type Bound =
  | { readonly kind: "version" }
  /** A varint that a decoder would truncate to 32 bits. */
  | { readonly kind: "short" }
  | { readonly kind: "text"; readonly bytesMax: number }
  /** A repeated bytes field, whose items are counted but not examined. */
  | { readonly kind: "bytesList"; readonly counter: number; readonly countMax: number }
  | MessageBound;

interface MessageBound {
  readonly kind: "message";
  readonly shape: Shape;
  readonly counter: number;
  readonly countMax: number;
}

/** The bounds by field number. A field without a bound is skipped. */
export type Shape = readonly (Bound | undefined)[];

const NO_COUNTER = -1;

const shapeOf = (fields: Readonly<Record<number, Bound>>): Shape => {
  const shape: (Bound | undefined)[] = new Array(Math.max(0, ...Object.keys(fields).map(Number)) + 1).fill(undefined);
  for (const [number, bound] of Object.entries(fields)) shape[Number(number)] = bound;
  return shape;
};

const repeated = (shape: Shape, counter: number, countMax: number): Bound => ({
  kind: "message",
  shape,
  counter,
  countMax,
});
const message = (shape: Shape): Bound => repeated(shape, NO_COUNTER, 0);
const text = (bytesMax: number): Bound => ({ kind: "text", bytesMax });
const NAME = text(ID_BYTES_MAX);
const COMMANDS = text(COMMANDS_BYTES_MAX);

/** A message that has only numbers, flags and bytes. */
const PLAIN = message(shapeOf({}));

const MEMBER = shapeOf({ 1: NAME, 2: NAME });

const CONFIGURATION = message(
  shapeOf({
    1: repeated(MEMBER, FIRST_MEMBERS, MEMBERS_MAX),
    2: repeated(MEMBER, FIRST_MEMBERS + 1, MEMBERS_MAX),
    3: repeated(MEMBER, FIRST_MEMBERS + 2, MEMBERS_MAX),
  }),
);

const ENTRY = shapeOf({ 2: PLAIN, 4: CONFIGURATION });

export const ENVELOPE: Shape = shapeOf({
  1: { kind: "version" },
  2: NAME,
  3: NAME,
  4: NAME,
  5: NAME,
  6: NAME,
  16: message(shapeOf({ 1: NAME })),
  17: PLAIN,
  18: PLAIN,
  19: PLAIN,
  20: PLAIN,
  21: message(shapeOf({ 3: NAME, 4: text(CONNECTION_BYTES_MAX), 6: COMMANDS, 7: COMMANDS })),
  22: message(shapeOf({ 9: COMMANDS, 12: text(STATE_DIGEST_BYTES_MAX), 15: COMMANDS })),
  23: PLAIN,
  32: message(shapeOf({ 4: repeated(ENTRY, ENTRIES, ENTRIES_MAX) })),
  33: PLAIN,
  34: PLAIN,
  35: message(shapeOf({ 3: CONFIGURATION })),
  36: PLAIN,
  37: PLAIN,
  38: PLAIN,
});

/** A message needs one member of its oneof. Each further one replaces the earlier ones, which is slow to decode. */
export const BODIES_MAX = 8;

const BODY = repeated(shapeOf({}), BODIES, BODIES_MAX);

const REQUEST_BODIES = { 1: BODY, 2: BODY, 3: BODY, 5: BODY, 6: BODY, 7: BODY };

export const CLIENT_REQUEST: Shape = shapeOf({ ...REQUEST_BODIES, 4: BODY, 12: NAME });

/** A command or a query of store.proto. Their bodies have field numbers below 16. */
export const STORE_REQUEST: Shape = new Array<Bound>(16).fill({
  kind: "bytesList",
  counter: BODIES,
  countMax: BODIES_MAX,
});

export const CLIENT_RESPONSE: Shape = shapeOf({
  8: PLAIN,
  9: message(
    shapeOf({
      1: { kind: "short" },
      2: text(TEXT_BYTES_MAX),
      4: NAME,
      5: text(TEXT_BYTES_MAX),
      6: text(TEXT_BYTES_MAX),
    }),
  ),
});

export const CLIENT_BATCH: Shape = shapeOf({
  ...REQUEST_BODIES,
  4: repeated(
    shapeOf({ 1: { kind: "bytesList", counter: ENTRIES, countMax: BATCH_REQUESTS_MAX } }),
    BODIES,
    BODIES_MAX,
  ),
  12: NAME,
});

export const CLIENT_ANSWERS: Shape = shapeOf({
  10: message(shapeOf({ 1: repeated(shapeOf({ 1: { kind: "short" } }), ENTRIES, BATCH_REQUESTS_MAX) })),
  13: NAME,
  14: NAME,
});

const MEMBERS = repeated(MEMBER, FIRST_MEMBERS, MEMBERS_MAX);

export const FORMATION_MESSAGE: Shape = shapeOf({
  1: { kind: "short" },
  2: NAME,
  3: NAME,
  4: NAME,
  5: { kind: "short" },
  8: PLAIN,
  9: message(shapeOf({ 1: NAME, 2: message(MEMBER) })),
  10: message(shapeOf({ 1: NAME, 2: MEMBERS })),
  11: message(
    shapeOf({
      1: NAME,
      2: MEMBERS,
      3: MEMBERS,
      4: { kind: "short" },
      6: { kind: "short" },
      7: NAME,
      8: NAME,
      10: NAME,
    }),
  ),
  12: message(shapeOf({ 1: NAME })),
  13: PLAIN,
});

/** The shapes of graft.proto. */
export const GO_VOTE_REQUEST: Shape = shapeOf({ 2: NAME });
export const GO_VOTE_RESPONSE: Shape = shapeOf({ 3: NAME });
export const GO_HEARTBEAT: Shape = shapeOf({ 2: NAME });
