/**
 * Encodes and decodes the frames of protocol `raft`.
 *
 * `decode` never throws. It verifies the signature, checks the bounds, decodes, and then validates every field. The
 * result holds no view of the input. `encode` throws on a value that the
 * format cannot represent, so that a bug is never sent as a zero.
 *
 * Unknown fields are skipped, so that a newer node can add fields. An unknown body is rejected, because the body is the
 * whole meaning of a frame.
 */
import type { Message } from "../raft/core/message.ts";
import { type Member, sameMember } from "../raft/core/types.ts";
import { bodyFromWire, putBody } from "./bodies.ts";
import { envelopeProblem, isKnownVersion, PROTOCOL_VERSION } from "./bounds.ts";
import type { Codec, DecodedFrame, DecodeProblem, Frame } from "./codec-types.ts";
import { checkedCount, isCount } from "./counts.ts";
import { envelopeOf, FRAME_BYTES_MAX } from "./frame.ts";
import { checkedName, isName } from "./names.ts";
import { tryDecode, writerFor } from "./protobuf.ts";
import { Envelope, type WireEnvelope } from "./schema.ts";
import { type KeySource, noKeys, signed, tagProblem } from "./signature.ts";

export interface CodecOptions {
  /** Larger frames are rejected without being read. The default is 1 MiB minus 4 KiB. */
  readonly frameBytesMax?: number;
  /** The keys of the cluster. By default there are none, and frames are not signed. */
  readonly keys?: KeySource;
}

export function createCodec(options: CodecOptions = {}): Codec {
  const frameBytesMax = options.frameBytesMax ?? FRAME_BYTES_MAX;
  const { keys = noKeys } = options;
  // The writer keeps its buffer from frame to frame, because large allocations set off full garbage collections.
  const writer = writerFor(0);
  return {
    encode(frame) {
      const bytes = signed(Envelope.encode(wireOf(frame), writer.reset()).finish(true), keys());
      if (bytes.length > frameBytesMax)
        throw new RangeError(`a frame of ${bytes.length} bytes exceeds ${frameBytesMax}`);
      return bytes;
    },
    decode(bytes) {
      if (bytes.length > frameBytesMax) return refused("tooLarge");
      const problem = tagProblem(bytes, keys());
      return problem === null ? decode(envelopeOf(bytes)) : refused(problem);
    },
  };
}

/** No heartbeat is this large. */
const HEARTBEAT_BYTES_MAX = 1024;

/**
 * Returns the cluster id of a heartbeat without verifying its signature, or null for any other frame. It serves only to
 * notice a cluster with another key, and nothing of such a frame may reach Raft.
 */
export function unverifiedHeartbeatCluster(bytes: Uint8Array): string | null {
  const decoded = bytes.length <= HEARTBEAT_BYTES_MAX ? decode(envelopeOf(bytes)) : null;
  return decoded?.ok && decoded.frame.message?.body.type === "heartbeat" ? decoded.frame.clusterId : null;
}

/** Properties are added in a fixed order, because few object shapes keep the encoder fast. */
function wireOf(frame: Frame): WireEnvelope {
  const { clusterId, from, boot, message } = frame;
  if (message !== null && !sameMember(message.from, from))
    throw new TypeError(`${from.id} cannot send a message of ${message.from.id}`);
  const wire: WireEnvelope = {
    version: message?.featureLevel ?? PROTOCOL_VERSION,
    clusterId: checkedName(clusterId, "clusterId"),
    from: checkedName(from.id, "from.id"),
    incarnation: checkedName(from.incarnation, "from.incarnation"),
    boot: checkedName(boot, "boot"),
    to: "",
    term: 0,
  };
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

function decode(envelope: Uint8Array): DecodedFrame {
  const problem = envelopeProblem(envelope);
  if (problem !== null) return refused(problem);
  const wire = tryDecode(Envelope, envelope);
  if (wire === null) return refused("malformed");
  const { version, clusterId, from: id, incarnation, boot } = wire;
  if (!isKnownVersion(version)) return refused("unknownVersion");
  if (!isName(clusterId) || !isName(id) || !isName(incarnation) || !isName(boot)) return refused("malformed");
  const from = { id, incarnation };
  const decoded = messageFrom(wire, from);
  if (typeof decoded === "string") return refused(decoded);
  const message = decoded === null ? null : ofVersion(decoded, version);
  const answers = message === null ? (wire.presence?.answers ?? "") : "";
  if (answers === "") return { ok: true, frame: { clusterId, boot, from, message } };
  return isName(answers) ? { ok: true, frame: { clusterId, boot, from, message, answers } } : refused("malformed");
}

function ofVersion(message: Message, featureLevel: number): Message {
  if (featureLevel === PROTOCOL_VERSION) return message;
  const { from, to, term, body } = message;
  return { from, to, term, body, featureLevel };
}

const refused = (problem: DecodeProblem): DecodedFrame => ({ ok: false, problem });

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
