/**
 * Encodes and decodes the envelope in which the log stores a request. Numbers are big-endian.
 *
 *     register    1
 *     in session  2 | client id u64 | sequence u64 | command
 *     no session  3 | command
 *
 * From feature level 2 on:
 *
 *     register    4 | client id u64
 *     pipelined   5 | client id u64 | sequence u64 | floor u64 | is for the store u8 | command
 *                 (client id 0: no session)
 *     leader      6 | the leader's own command for the store
 *
 * From feature level 3 on:
 *
 *     logged      7 | client id u64 | sequence u64 | floor u64 | namespace length u8 | namespace |
 *                     LoggedCommand of proto/store.proto
 *
 * From feature level 4 on, for a typed state machine (store/machine/outcome-format.ts):
 *
 *     outcome     8 | client id u64 | sequence u64 | floor u64 | outcome      (client id 0: no session)
 *     part        9 | part of an outcome
 *
 * Also from feature level 4 on, for a client's ExtendedCommand:
 *
 *     with rule  12 | lifetime rule u8 | envelope 7
 *
 * A client's ExtendedCommand is the field `client_command` of the LoggedCommand, so its bytes are never read as a
 * command of the leader. A registration in a namespace is the field `register_client`, with sequence and floor 0.
 * The namespace `default` is written as an empty one. The commands of the leader have no session and no namespace,
 * so their header is zero.
 *
 * Invariant: the meaning of an envelope never changes once it is released. A leader of any version puts a client's
 * bytes into envelope 2, 3 or 5 without parsing them, so whatever a client must not do needs another envelope.
 */

import { readU64, writeU64 } from "../../platform/big-endian.ts";
import { allocateEntry } from "../../platform/entry-pages.ts";
import type { ClientRequest, Pipelining, Target } from "../ports/client-listener.ts";
import { isLifetimeRule } from "../ports/lifetime-rule.ts";

const REGISTER = 1;
const IN_SESSION = 2;
const NO_SESSION = 3;
const REGISTER_WITH_ID = 4;
const PIPELINED = 5;
const LEADER = 6;
const LOGGED = 7;
const OUTCOME = 8;
const OUTCOME_PART = 9;
const WITH_RULE = 12;
const WITH_RULE_HEADER_BYTES = 2;
const REGISTER_WITH_ID_BYTES = 9;
const IN_SESSION_HEADER_BYTES = 17;
const PIPELINED_HEADER_BYTES = 26;
const LOGGED_HEADER_BYTES = 26;
const OUTCOME_HEADER_BYTES = 25;
/** The protobuf tag of `LoggedCommand.client_command`. */
const CLIENT_COMMAND_TAG = (3 << 3) | 2;
/** The LoggedCommand whose body is `register_client`. */
const REGISTER_CLIENT = Uint8Array.of((4 << 3) | 2, 0);

export type WriteRequest = Exclude<ClientRequest, { type: "read" }>;
export type ProposeRequest = Extract<ClientRequest, { type: "propose" }>;

/** A command's place in its session. */
export interface SessionPlace {
  readonly clientId: number;
  readonly sequence: number;
  /** Without a floor, the command is the only one that its client waits for. */
  readonly pipelining?: Pick<Pipelining, "floor">;
}

export interface OutcomeEnvelope extends SessionPlace {
  readonly type: "outcome";
  readonly outcome: Uint8Array;
}

export type CommandEnvelope =
  /** At feature level 1 a registration holds no id. */
  | { readonly type: "register"; readonly clientId: number | null; readonly namespace?: string }
  | ProposeRequest
  | { readonly type: "leader" | "logged"; readonly command: Uint8Array }
  | OutcomeEnvelope
  | { readonly type: "outcomePart"; readonly part: Uint8Array };

/** Returns the envelope if it holds a command of the namespace `default`, which alone has the state machine. */
export const commandIn = (envelope: CommandEnvelope | null): ProposeRequest | null =>
  envelope?.type === "propose" && envelope.namespace === undefined ? envelope : null;

/** Whether the command goes to the application's state machine, typed or of bytes, and not to the built-in store. */
export const isForStateMachine = ({ pipelining }: ProposeRequest): boolean =>
  (pipelining?.target ?? "machine") === "machine";

/** Copies a request into the envelope that the log stores. A request of a namespace must be an extended command. */
export function encodeEnvelope(request: WriteRequest): Uint8Array {
  if (request.namespace !== undefined && (request.type === "register" || request.pipelining?.target !== "extended"))
    throw new TypeError("only envelope 7 can hold a namespace");
  if (request.type === "register") return Uint8Array.of(REGISTER);
  const { clientId, sequence, command, pipelining } = request;
  if (pipelining === undefined && clientId === 0) return wrapped(NO_SESSION, 1, command);
  const envelope =
    pipelining === undefined
      ? wrapped(IN_SESSION, IN_SESSION_HEADER_BYTES, command)
      : wrappedFor(pipelining.target, command, request.namespace);
  writeU64(envelope, clientId, 1);
  writeU64(envelope, sequence, 9);
  if (pipelining !== undefined) writeU64(envelope, pipelining.floor, 17);
  if (pipelining?.lifetimeRule === undefined) return envelope;
  const withRule = wrapped(WITH_RULE, WITH_RULE_HEADER_BYTES, envelope);
  withRule[1] = pipelining.lifetimeRule;
  return withRule;
}

function wrappedFor(target: Target, command: Uint8Array, namespace = ""): Uint8Array {
  if (target === "extended") return logged(namespace, clientCommandHead(command.length), command);
  const envelope = wrapped(PIPELINED, PIPELINED_HEADER_BYTES, command);
  envelope[25] = target === "store" ? 1 : 0;
  return envelope;
}

/** Returns envelope 7 without a session. Its LoggedCommand is `head` followed by `rest`. */
function logged(namespace: string, head: readonly number[], rest: Uint8Array): Uint8Array {
  const envelope = wrapped(LOGGED, LOGGED_HEADER_BYTES + namespace.length + head.length, rest);
  envelope[25] = namespace.length;
  for (let at = 0; at < namespace.length; at += 1) envelope[LOGGED_HEADER_BYTES + at] = namespace.charCodeAt(at);
  envelope.set(head, LOGGED_HEADER_BYTES + namespace.length);
  return envelope;
}

/** The tag and the length with which protobuf begins the field `client_command`. */
function clientCommandHead(commandBytes: number): number[] {
  const head = [CLIENT_COMMAND_TAG];
  let rest = commandBytes;
  for (; rest > 0x7f; rest >>>= 7) head.push((rest & 0x7f) | 0x80);
  head.push(rest);
  return head;
}

/** The entry that registers a client under `clientId`. */
export function encodeRegistration(clientId: number, namespace?: string): Uint8Array {
  const envelope =
    namespace === undefined
      ? new Uint8Array(REGISTER_WITH_ID_BYTES).fill(REGISTER_WITH_ID, 0, 1)
      : logged(namespace, [], REGISTER_CLIENT);
  writeU64(envelope, clientId, 1);
  return envelope;
}

export const encodeLeaderCommand = (command: Uint8Array): Uint8Array => wrapped(LEADER, 1, command);

export const encodeLoggedCommand = (command: Uint8Array): Uint8Array => wrapped(LOGGED, LOGGED_HEADER_BYTES, command);

export function encodeOutcomeEnvelope(
  { clientId, sequence, pipelining }: SessionPlace,
  outcome: Uint8Array,
): Uint8Array {
  const envelope = wrapped(OUTCOME, OUTCOME_HEADER_BYTES, outcome);
  if (clientId === 0) return envelope;
  writeU64(envelope, clientId, 1);
  writeU64(envelope, sequence, 9);
  writeU64(envelope, pipelining?.floor ?? sequence, 17);
  return envelope;
}

export const encodePartEnvelope = (part: Uint8Array): Uint8Array => wrapped(OUTCOME_PART, 1, part);

function wrapped(kind: number, headerBytes: number, command: Uint8Array): Uint8Array {
  const envelope = allocateEntry(headerBytes + command.length);
  envelope[0] = kind;
  envelope.set(command, headerBytes);
  return envelope;
}

/** Returns null if the envelope has an unknown format. The command is a view of `envelope`. */
export function decodeEnvelope(envelope: Uint8Array): CommandEnvelope | null {
  switch (envelope[0]) {
    case REGISTER:
      return envelope.length === 1 ? { type: "register", clientId: null } : null;
    case REGISTER_WITH_ID:
      return envelope.length === REGISTER_WITH_ID_BYTES ? { type: "register", clientId: readU64(envelope, 1) } : null;
    case NO_SESSION:
      return { type: "propose", clientId: 0, sequence: 0, command: envelope.subarray(1) };
    case IN_SESSION:
      return decodeInSession(envelope);
    case PIPELINED:
      return decodePipelined(envelope);
    case LEADER:
      return { type: "leader", command: envelope.subarray(1) };
    case LOGGED:
      return decodeLogged(envelope);
    case OUTCOME:
      return decodeOutcome(envelope);
    case OUTCOME_PART:
      return { type: "outcomePart", part: envelope.subarray(1) };
    case WITH_RULE:
      return decodeWithRule(envelope);
    default:
      return null;
  }
}

function decodeInSession(envelope: Uint8Array): CommandEnvelope | null {
  if (envelope.length < IN_SESSION_HEADER_BYTES) return null;
  const clientId = readU64(envelope, 1);
  const sequence = readU64(envelope, 9);
  if (!Number.isSafeInteger(clientId) || !Number.isSafeInteger(sequence) || sequence < 1) return null;
  return { type: "propose", clientId, sequence, command: envelope.subarray(IN_SESSION_HEADER_BYTES) };
}

function decodePipelined(envelope: Uint8Array): CommandEnvelope | null {
  if (envelope.length < PIPELINED_HEADER_BYTES) return null;
  const clientId = readU64(envelope, 1);
  const sequence = readU64(envelope, 9);
  const pipelining: Pipelining = { floor: readU64(envelope, 17), target: envelope[25] === 1 ? "store" : "machine" };
  return { type: "propose", clientId, sequence, command: envelope.subarray(PIPELINED_HEADER_BYTES), pipelining };
}

function decodeOutcome(envelope: Uint8Array): CommandEnvelope | null {
  if (envelope.length < OUTCOME_HEADER_BYTES) return null;
  const clientId = readU64(envelope, 1);
  const sequence = readU64(envelope, 9);
  const pipelining = { floor: readU64(envelope, 17) };
  return { type: "outcome", clientId, sequence, pipelining, outcome: envelope.subarray(OUTCOME_HEADER_BYTES) };
}

function decodeLogged(envelope: Uint8Array): CommandEnvelope | null {
  const bodyAt = LOGGED_HEADER_BYTES + (envelope[25] ?? 0);
  if (envelope.length < bodyAt) return null;
  const clientId = readU64(envelope, 1);
  const sequence = readU64(envelope, 9);
  const floor = readU64(envelope, 17);
  const namespace = String.fromCharCode(...envelope.subarray(LOGGED_HEADER_BYTES, bodyAt));
  const body = envelope.subarray(bodyAt);
  if (body[0] === CLIENT_COMMAND_TAG) {
    const command = clientCommandIn(body);
    if (command === null) return null;
    const pipelining: Pipelining = { floor, target: "extended" };
    return namespace === ""
      ? { type: "propose", clientId, sequence, command, pipelining }
      : { type: "propose", clientId, sequence, command, pipelining, namespace };
  }
  if (sequence !== 0 || floor !== 0) return null;
  if (namespace === "") return clientId === 0 ? { type: "logged", command: body } : null;
  return Buffer.compare(body, REGISTER_CLIENT) === 0 ? { type: "register", clientId, namespace } : null;
}

function decodeWithRule(envelope: Uint8Array): CommandEnvelope | null {
  const lifetimeRule = envelope[1];
  const inner = envelope.subarray(WITH_RULE_HEADER_BYTES);
  const request = inner[0] === LOGGED ? decodeLogged(inner) : null;
  if (!isLifetimeRule(lifetimeRule) || request?.type !== "propose" || request.pipelining === undefined) return null;
  return { ...request, pipelining: { ...request.pipelining, lifetimeRule } };
}

/** Returns null unless the field `client_command` fills the whole LoggedCommand. */
function clientCommandIn(body: Uint8Array): Uint8Array | null {
  let at = 1;
  let length = 0;
  for (let byte = 0x80, weight = 1; byte >= 0x80; at += 1, weight *= 0x80) {
    byte = body[at] ?? 0;
    length += (byte & 0x7f) * weight;
  }
  return length === body.length - at ? body.subarray(at) : null;
}
