/**
 * The fast path for the three most frequent bodies: Heartbeat, AppendEntries and AppendAck.
 *
 * Invariant: the writer produces exactly the bytes that protobufjs would, and the reader returns exactly what the
 * general decoder would. The reader accepts only known fields in canonical order, each at most once and within its
 * bounds. For anything else it returns null, and `codec.ts` falls back to protobufjs, which also diagnoses invalid
 * frames.
 */
import type { Entry } from "../raft/core/entry.ts";
import type { AppendEntries, Body, Heartbeat, Message } from "../raft/core/message.ts";
import type { Member, Term } from "../raft/core/types.ts";
import { copyEntries } from "../raft/driver/apply/entry-pages.ts";
import { heartbeatOf } from "./bodies.ts";
import { checkedCount } from "./counts.ts";
import { countBytes, writeCount, writeVarint } from "./entries.ts";
import { Fields } from "./fields.ts";
import { CONNECTION_BYTES_MAX, checkedConnection, checkedName, ID_BYTES_MAX, isConnection, isName } from "./names.ts";
import { ENTRIES_MAX } from "./shapes.ts";

/** A tag is the field number * 8 + the wire type. */
const TO = 0x32;
const TERM = 0x38;
const FIRST = 0x08;
const SECOND = 0x10;
const THIRD = 0x18;
const ENTRIES = 0x22;
const SUCCESSOR = 0x1a;
const CONNECTION = 0x22;
const NO_OP = 0x12;
const COMMAND = 0x1a;

/** These tags take two bytes as varints. */
const HEARTBEAT = 170;
const APPEND_ENTRIES = 258;
const APPEND_ACK = 266;

/** Also reads strings. Most strings repeat from frame to frame, so the previous one is reused where possible. */
class Reader extends Fields {
  /** Reads and validates a name. Returns null if the name is invalid. */
  name(last: string): string | null {
    const name = this.text(last, ID_BYTES_MAX);
    return name !== null && (name === last || isName(name)) ? name : null;
  }

  /**
   * Reads 1 to `bytesMax` bytes as one character each. Returns `last` if the text equals it, and null if the length is
   * invalid.
   */
  text(last: string, bytesMax: number): string | null {
    const length = this.varint();
    const end = this.at + length;
    if (length < 1 || length > bytesMax || end > this.bytes.length) return null;
    const from = this.at;
    this.at = end;
    if (length === last.length && this.#isAt(from, last)) return last;
    let text = "";
    for (let at = from; at < end; at += 1) text += String.fromCharCode(this.bytes[at] ?? 0);
    return text;
  }

  #isAt(from: number, text: string): boolean {
    for (let at = 0; at < text.length; at += 1) if (this.bytes[from + at] !== text.charCodeAt(at)) return false;
    return true;
  }
}

/** Reads the fields after the head of a frame. */
export class HotReader {
  /** The strings of the previous frames, for reuse. */
  #to = "";
  #successor = "";
  #connection = "";

  /** Reads the message from offset `at` to the end of `bytes`. Returns null if the general decoder is needed. */
  read(bytes: Uint8Array, at: number, from: Member): Message | null {
    const reader = new Reader(bytes, at);
    let to: string | null = null;
    if (reader.takes(TO)) {
      to = reader.name(this.#to);
      if (to === null) return null;
      this.#to = to;
    }
    const term = reader.count(TERM);
    if (term < 0) return null;
    const tag = reader.varint();
    if (reader.varint() !== bytes.length - reader.at) return null;
    const body = tag === HEARTBEAT ? this.#heartbeat(reader) : bodyFrom(reader, tag, bytes, term);
    return body === null || reader.at !== bytes.length ? null : { from, to, term, body };
  }

  #heartbeat(reader: Reader): Heartbeat | null {
    const round = reader.count(FIRST);
    const commitIndex = reader.count(SECOND);
    const successor = reader.takes(SUCCESSOR) ? reader.name(this.#successor) : "";
    const connection = reader.takes(CONNECTION) ? reader.text(this.#connection, CONNECTION_BYTES_MAX) : "";
    if (round < 0 || commitIndex < 0 || successor === null || connection === null) return null;
    if (connection !== "" && connection !== this.#connection && !isConnection(connection)) return null;
    this.#successor = successor;
    this.#connection = connection;
    return heartbeatOf(round, commitIndex, successor, connection);
  }
}

function bodyFrom(reader: Reader, tag: number, bytes: Uint8Array, term: Term): Body | null {
  switch (tag) {
    case APPEND_ACK: {
      const matchIndex = reader.count(FIRST);
      return matchIndex < 0 ? null : { type: "appendAck", matchIndex };
    }
    case APPEND_ENTRIES:
      return appendEntriesFrom(reader, bytes, term);
    default:
      return null;
  }
}

function appendEntriesFrom(reader: Reader, bytes: Uint8Array, leaderTerm: Term): AppendEntries | null {
  const index = reader.count(FIRST);
  const term = reader.count(SECOND);
  const commitIndex = reader.count(THIRD);
  if (index < 0 || term < 0 || commitIndex < 0 || term > leaderTerm) return null;
  if (!Number.isSafeInteger(index + ENTRIES_MAX)) return null;
  const entries =
    reader.at === bytes.length ? [] : entriesFrom(reader, bytes, index + 1, Math.max(term, 1), leaderTerm);
  return entries === null ? null : { type: "appendEntries", prev: { index, term }, entries, commitIndex };
}

/**
 * Reads commands and no-ops to the end. Terms must not decrease or exceed `leaderTerm`. Commands are views of one copy.
 */
function entriesFrom(
  reader: Reader,
  bytes: Uint8Array,
  firstIndex: number,
  firstTerm: Term,
  leaderTerm: Term,
): Entry[] | null {
  const from = reader.at;
  let kept: Uint8Array | undefined;
  const entries: Entry[] = [];
  let before = firstTerm;
  while (reader.at < bytes.length && entries.length < ENTRIES_MAX) {
    if (!reader.takes(ENTRIES)) return null;
    const length = reader.varint();
    const end = reader.at + length;
    const term = reader.count(FIRST);
    if (length < 0 || end > bytes.length || term < before || term > leaderTerm) return null;
    before = term;
    const index = firstIndex + entries.length;
    const isNoOp = reader.takes(NO_OP);
    if (!isNoOp && !reader.takes(COMMAND)) return null;
    const contentBytes = reader.varint();
    const isWhole = contentBytes === end - reader.at;
    if (!isWhole || isNoOp !== (contentBytes === 0)) return null;
    kept ??= copyEntries(bytes.subarray(from), contentBytes);
    const start = reader.at - from;
    entries.push(
      isNoOp
        ? { type: "noOp", index, term }
        : { type: "command", index, term, command: kept.subarray(start, start + contentBytes) },
    );
    reader.at = end;
  }
  return entries;
}

/**
 * The largest size without entries: the receiver, the term, the body's tag and length, three counts, and a heartbeat's
 * strings.
 */
const BYTES_MAX = 2 + ID_BYTES_MAX + 9 + 7 + 3 * 9 + 4 + ID_BYTES_MAX + CONNECTION_BYTES_MAX;

/** Writes the fields after the head of a frame. */
export class HotWriter {
  readonly #bytes = new Uint8Array(BYTES_MAX);
  #at = 0;

  /**
   * Returns the whole frame, which begins with `start`, or null if the body needs the general encoder. `entries` holds
   * the encoded entries of an AppendEntries.
   * @throws TypeError or RangeError if a value is invalid
   */
  frame(start: Uint8Array, { to, term, body }: Message, entries: Uint8Array): Uint8Array | null {
    this.#at = 0;
    if (to !== null) this.#text(TO, checkedName(to, "to"));
    this.#count(TERM, checkedCount(term, "term"));
    if (!this.#body(body, entries.length)) return null;
    const frame = Buffer.allocUnsafe(start.length + this.#at + entries.length);
    frame.set(start);
    for (let at = 0; at < this.#at; at += 1) frame[start.length + at] = this.#bytes[at] ?? 0;
    if (entries.length > 0) frame.set(entries, start.length + this.#at);
    return frame;
  }

  #body(body: Body, entryBytes: number): boolean {
    switch (body.type) {
      case "heartbeat":
        this.#heartbeat(body);
        return true;
      case "appendAck":
        this.#fields(APPEND_ACK, 0, checkedCount(body.matchIndex, "matchIndex"));
        return true;
      case "appendEntries":
        this.#fields(
          APPEND_ENTRIES,
          entryBytes,
          checkedCount(body.prev.index, "prev.index"),
          checkedCount(body.prev.term, "prev.term"),
          checkedCount(body.commitIndex, "commitIndex"),
        );
        return true;
      default:
        return false;
    }
  }

  /** Writes a body of up to three counts. Its length includes `moreBytes`, which the caller appends. */
  #fields(tag: number, moreBytes: number, first: number, second = 0, third = 0): void {
    this.#varint(tag);
    this.#varint(countBytes(first) + countBytes(second) + countBytes(third) + moreBytes);
    this.#count(FIRST, first);
    this.#count(SECOND, second);
    this.#count(THIRD, third);
  }

  #heartbeat({ round, commitIndex, successor, connection }: Heartbeat): void {
    const texts =
      (successor === undefined ? 0 : 2 + successor.length) + (connection === undefined ? 0 : 2 + connection.length);
    this.#fields(HEARTBEAT, texts, checkedCount(round, "round"), checkedCount(commitIndex, "commitIndex"));
    if (successor !== undefined) this.#text(SUCCESSOR, checkedName(successor, "successor"));
    if (connection !== undefined) this.#text(CONNECTION, checkedConnection(connection));
  }

  /** `text` must be ASCII and shorter than 128 characters. */
  #text(tag: number, text: string): void {
    this.#bytes[this.#at] = tag;
    this.#bytes[this.#at + 1] = text.length;
    this.#at += 2;
    for (let at = 0; at < text.length; at += 1) this.#bytes[this.#at + at] = text.charCodeAt(at);
    this.#at += text.length;
  }

  #count(tag: number, value: number): void {
    this.#at = writeCount(this.#bytes, this.#at, tag, value);
  }

  #varint(value: number): void {
    this.#at = writeVarint(this.#bytes, this.#at, value);
  }
}
