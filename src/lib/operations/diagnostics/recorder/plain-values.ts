/**
 * A compact binary encoding of plain values, used for recordings.
 *
 * Invariant: two values that the core can distinguish have different encodings, and a decoded value behaves in the core
 * like the original. The core never reads the contents of a command or a snapshot chunk, so only the length of a byte
 * array is stored, and it is decoded as zeros. `writeGraph` also preserves object identity, because the core compares a
 * few objects by identity.
 *
 * Strings and shapes (an object's keys, in order) are written out once and then referred to by number, so a reader must
 * read from the beginning. The encoding has no schema, so it covers new fields automatically.
 *
 *   value    tag u8, then
 *     0 null | 1 undefined | 2 false | 3 true
 *     4 number     f64 little-endian, for anything but an integer from 0 to 2^53 - 1
 *     5 number     varint
 *     6 text       length varint | UTF-8; the text gets the next number, from 0
 *     7 text       the number of a known text, varint
 *     8 bytes      length varint
 *     9 array      count varint | elements; a run of commands counts as one element per command
 *    10 object     key count varint | each key as a text | the values; the shape gets the next number, from 0
 *    11 object     the number of a known shape, varint | the values
 *    12 map        count varint | key, value, …
 *    13 set        count varint | elements
 *    14 commands   log entries with consecutive indexes: first index | term | groups of (count | command length),
 *                  all varints; a count of 0 ends the groups
 *    15 same       varint n: the nth object, array, map or set of this graph, from 0
 *    64 to 255     the integer tag - 64
 *   varint   7 bits per byte, least significant first; the highest bit means that more bytes follow
 */

export const TAGS = {
  null: 0,
  undefined: 1,
  false: 2,
  true: 3,
  float: 4,
  whole: 5,
  newText: 6,
  knownText: 7,
  bytes: 8,
  array: 9,
  newShape: 10,
  knownShape: 11,
  map: 12,
  set: 13,
  commands: 14,
  same: 15,
} as const;

/** Tags from this value on encode small integers directly. */
export const SMALL = 64;
export const SMALL_MAX = 255 - SMALL;
