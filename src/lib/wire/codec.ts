/**
 * Encodes and decodes the frames of protocol `raft`.
 *
 * `decode` never throws. It verifies the signature, checks the bounds, decodes, and then validates every field. The
 * result holds no view of the input: commands are views of one copy of the frame. `encode` throws on a value that the
 * format cannot represent, so that a bug is never sent as a zero.
 *
 * Replication has a fast path that produces the same bytes as protobufjs with less CPU time. Entries are encoded once
 * for all followers (`entries.ts`), the sender's identity is encoded once and recognized by its bytes (`heads.ts`), and
 * the three most frequent bodies are read and written directly (`hot-frames.ts`). protobufjs handles everything else.
 *
 * Unknown fields are skipped, so that a newer node can add fields. An unknown body is rejected, because the body is the
 * whole meaning of a frame.
 */
import type { AppendEntries, Message } from "../raft/core/message.ts";
import { type Member, sameMember } from "../raft/core/types.ts";
import type { Codec, DecodedFrame, DecodeProblem, Frame } from "../raft/ports/codec.ts";
import { bodyFromWire, putBody } from "./bodies.ts";
import { isKnownVersion, PROTOCOL_VERSION, signsOf } from "./bounds.ts";
import { checkedCount, isCount } from "./counts.ts";
import { EntryRuns } from "./entries.ts";
import { envelopeOf, FRAME_BYTES_MAX, frameOf } from "./frame.ts";
import { type Head, KnownHeads, OwnHead } from "./heads.ts";
import { HotReader, HotWriter } from "./hot-frames.ts";
import { checkedName, isName } from "./names.ts";
import { tryDecode } from "./protobuf.ts";
import { Envelope, type WireEnvelope } from "./schema.ts";
import { type KeySource, noKeys, sign, tagProblem } from "./signature.ts";

export interface CodecOptions {
  /** Larger frames are rejected without being read. The default is 1 MiB minus 4 KiB. */
  readonly frameBytesMax?: number;
  /** The keys of the cluster. By default there are none, and frames are not signed. */
  readonly keys?: KeySource;
}

export function createCodec(options: CodecOptions = {}): Codec {
  const frameBytesMax = options.frameBytesMax ?? FRAME_BYTES_MAX;
  const { keys = noKeys } = options;
  const encoder = { runs: new EntryRuns(), head: new OwnHead(), hot: new HotWriter() };
  const decoder = { heads: new KnownHeads(), hot: new HotReader() };
  return {
    encode(frame) {
      const bytes = encode(frame, encoder);
      if (bytes.length > frameBytesMax)
        throw new RangeError(`a frame of ${bytes.length} bytes exceeds ${frameBytesMax}`);
      sign(bytes, keys());
      return bytes;
    },
    decode(bytes) {
      if (bytes.length > frameBytesMax) return refused("tooLarge");
      const problem = tagProblem(bytes, keys());
      return problem === null ? decode(bytes, decoder) : refused(problem);
    },
  };
}

interface Encoder {
  readonly runs: EntryRuns;
  readonly head: OwnHead;
  readonly hot: HotWriter;
}

interface Decoder {
  readonly heads: KnownHeads;
  readonly hot: HotReader;
}

function encode(frame: Frame, { runs, head, hot }: Encoder): Uint8Array {
  const { start } = head.of(frame);
  const { message } = frame;
  if (message !== null) {
    if (!sameMember(message.from, frame.from))
      throw new TypeError(`${frame.from.id} cannot send a message of ${message.from.id}`);
    const { body } = message;
    const bytes = hot.frame(start, message, body.type === "appendEntries" ? entryBytes(body, runs) : NOTHING);
    if (bytes !== null) return bytes;
  }
  return frameOf(start, Envelope.encode(wireOf(frame)).finish());
}

const NOTHING = new Uint8Array();

function entryBytes({ prev, entries }: AppendEntries, runs: EntryRuns): Uint8Array {
  const first = entries[0];
  if (first === undefined) return NOTHING;
  if (first.index !== prev.index + 1) throw new TypeError(`entry ${first.index} does not follow ${prev.index}`);
  return runs.bytesOf(entries);
}

/**
 * Builds the fields after the head. Properties are added in a fixed order, because few object shapes keep the encoder
 * fast.
 */
function wireOf(frame: Frame): WireEnvelope {
  const { message } = frame;
  const wire: WireEnvelope = { to: "", term: 0 };
  if (message === null)
    wire.presence = frame.answers === undefined ? {} : { answers: checkedName(frame.answers, "answers") };
  else putMessage(wire, message);
  return wire;
}

function putMessage(wire: WireEnvelope, message: Message): void {
  if (message.to !== null) wire.to = checkedName(message.to, "to");
  wire.term = checkedCount(message.term, "term");
  putBody(wire, message.body);
}

function decode(bytes: Uint8Array, { heads, hot }: Decoder): DecodedFrame {
  const head = heads.find(bytes);
  if (head === null) return decodeWhole(bytes, heads);
  const { version, clusterId, from, boot } = head;
  const message = hot.read(bytes, head.start.length, from);
  if (message !== null) return { ok: true, frame: { clusterId, boot, from, message: ofVersion(message, version) } };
  return decodeBehind(head, bytes) ?? decodeWhole(bytes, heads);
}

/**
 * Decodes the fields after a known head. Returns null if they repeat a field of the head; the frame must then be
 * decoded whole.
 */
function decodeBehind(head: Head, bytes: Uint8Array): DecodedFrame | null {
  const rest = bytes.subarray(head.start.length);
  const { problem, hasHead, holdsBytes } = signsOf(rest);
  if (hasHead) return null;
  if (problem !== null) return refused(problem);
  const wire = wireFrom(rest, holdsBytes);
  return wire === null ? refused("malformed") : frameFrom(wire, head);
}

function decodeWhole(bytes: Uint8Array, heads: KnownHeads): DecodedFrame {
  const envelope = envelopeOf(bytes);
  const { problem, holdsBytes } = signsOf(envelope);
  if (problem !== null) return refused(problem);
  const wire = wireFrom(envelope, holdsBytes);
  if (wire === null) return refused("malformed");
  const version = wire.version ?? 0;
  if (!isKnownVersion(version)) return refused("unknownVersion");
  const { clusterId, from: id, incarnation, boot } = wire;
  if (!isName(clusterId) || !isName(id) || !isName(incarnation) || !isName(boot)) return refused("malformed");
  const decoded = frameFrom(wire, { version, clusterId, from: { id, incarnation }, boot });
  if (decoded.ok) heads.learn(decoded.frame, bytes);
  return decoded;
}

function ofVersion(message: Message, featureLevel: number): Message {
  if (featureLevel === PROTOCOL_VERSION) return message;
  const { from, to, term, body } = message;
  return { from, to, term, body, featureLevel };
}

const refused = (problem: DecodeProblem): DecodedFrame => ({ ok: false, problem });

/**
 * Returns null if protobufjs throws. A frame with commands or snapshot data is copied first, because those bytes
 * outlive the socket buffer that `fields` points into.
 */
function wireFrom(fields: Uint8Array, holdsBytes: boolean): WireEnvelope | null {
  return tryDecode(Envelope, holdsBytes ? new Uint8Array(fields) : fields);
}

/** `wire` holds either the whole envelope or only the fields after the head. */
function frameFrom(wire: WireEnvelope, { version, clusterId, from, boot }: Omit<Head, "start">): DecodedFrame {
  const decoded = messageFrom(wire, from);
  if (typeof decoded === "string") return refused(decoded);
  const message = decoded === null ? null : ofVersion(decoded, version);
  const answers = message === null ? (wire.presence?.answers ?? "") : "";
  if (answers === "") return { ok: true, frame: { clusterId, boot, from, message } };
  return isName(answers) ? { ok: true, frame: { clusterId, boot, from, message, answers } } : refused("malformed");
}

function messageFrom(wire: WireEnvelope, from: Member): Message | null | DecodeProblem {
  const to = wire.to ?? "";
  const term = wire.term ?? 0;
  if (to !== "" && !isName(to)) return "malformed";
  if (!isCount(term)) return "outOfRange";
  // This getter searches all fields of the envelope, so it is read only once.
  const name = wire.body;
  // A presence frame is a broadcast. If it named a receiver, that name could not be checked against the subject.
  if (name === "presence") return to === "" ? null : "malformed";
  if (name === undefined) return "unknownBody";
  const body = bodyFromWire(wire, name, term);
  return typeof body === "string" ? body : { from, to: to === "" ? null : to, term, body };
}
