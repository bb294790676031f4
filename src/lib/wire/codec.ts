/**
 * Encodes and decodes the frames of protocol `raft`.
 *
 * `decode` never throws. It verifies the signature, checks the bounds, decodes, and then validates every field. The
 * result holds no view of the input: commands and snapshot data are copied. `encode` throws on a value that the
 * format cannot represent, so that a bug is never sent as a zero.
 *
 * Unknown fields are skipped, so that a newer node can add fields. An unknown body is rejected, because the body is the
 * whole meaning of a frame.
 */
import type { Message } from "../raft/core/message.ts";
import { type Member, sameMember } from "../raft/core/types.ts";
import type { Codec, DecodedFrame, DecodeProblem, Frame } from "../raft/ports/codec.ts";
import { bodyFromWire, putBody } from "./bodies.ts";
import { envelopeProblem, isKnownVersion, PROTOCOL_VERSION } from "./bounds.ts";
import { checkedCount, isCount } from "./counts.ts";
import { withAppendEntries } from "./entries.ts";
import { envelopeOf, FRAME_BYTES_MAX, frameOf, TAG_BYTES } from "./frame.ts";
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
  return {
    encode(frame) {
      const bytes = encode(frame);
      if (bytes.length > frameBytesMax)
        throw new RangeError(`a frame of ${bytes.length} bytes exceeds ${frameBytesMax}`);
      sign(bytes, keys());
      return bytes;
    },
    decode(bytes) {
      if (bytes.length > frameBytesMax) return refused("tooLarge");
      const problem = tagProblem(bytes, keys());
      return problem === null ? decode(bytes) : refused(problem);
    },
  };
}

const UNSIGNED = new Uint8Array(TAG_BYTES);

function encode(frame: Frame): Uint8Array {
  const envelope = Envelope.encode(wireOf(frame)).finish(true);
  const start = frameOf(UNSIGNED, envelope);
  const body = frame.message?.body;
  return body?.type === "appendEntries" ? withAppendEntries(start, body) : start;
}

function wireOf({ clusterId, from, boot, message, answers }: Frame): WireEnvelope {
  const wire: WireEnvelope = {
    version: message?.featureLevel ?? PROTOCOL_VERSION,
    clusterId: checkedName(clusterId, "clusterId"),
    from: checkedName(from.id, "from.id"),
    incarnation: checkedName(from.incarnation, "from.incarnation"),
    boot: checkedName(boot, "boot"),
    to: "",
    term: 0,
  };
  if (message === null) wire.presence = answers === undefined ? {} : { answers: checkedName(answers, "answers") };
  else if (sameMember(message.from, from)) putMessage(wire, message);
  else throw new TypeError(`${from.id} cannot send a message of ${message.from.id}`);
  return wire;
}

function putMessage(wire: WireEnvelope, message: Message): void {
  if (message.to !== null) wire.to = checkedName(message.to, "to");
  wire.term = checkedCount(message.term, "term");
  putBody(wire, message.body);
}

function decode(bytes: Uint8Array): DecodedFrame {
  const envelope = envelopeOf(bytes);
  const problem = envelopeProblem(envelope);
  if (problem !== null) return refused(problem);
  const wire = tryDecode(Envelope, envelope);
  if (wire === null) return refused("malformed");
  const version = wire.version ?? 0;
  if (!isKnownVersion(version)) return refused("unknownVersion");
  const { clusterId, from: id, incarnation, boot } = wire;
  if (!isName(clusterId) || !isName(id) || !isName(incarnation) || !isName(boot)) return refused("malformed");
  return frameFrom(wire, version, { clusterId, from: { id, incarnation }, boot });
}

function ofVersion(message: Message, featureLevel: number): Message {
  if (featureLevel === PROTOCOL_VERSION) return message;
  const { from, to, term, body } = message;
  return { from, to, term, body, featureLevel };
}

const refused = (problem: DecodeProblem): DecodedFrame => ({ ok: false, problem });

function frameFrom(
  wire: WireEnvelope,
  version: number,
  { clusterId, from, boot }: Omit<Frame, "message">,
): DecodedFrame {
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
