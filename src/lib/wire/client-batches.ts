/**
 * Requests that travel in one message, and their answers: `ClientRequest.batch` and `ClientResponse.answers` of raft.proto.
 *
 * Law: what is inside is not looked at here; each request and each answer is bounded and decoded by itself (`client-codec`),
 * so that one of them cannot spoil the others. What is read yields views. As proto3 requires, unknown fields are
 * skipped, fields may come in any order, the parts of a message that comes in several are joined, and the last member of a oneof wins.
 */
import { varintBytes, writeVarint } from "./entries.ts";
import { FieldReader } from "./field-reader.ts";

export const BATCH_REQUESTS_MAX = 1024;

/** More than an answer takes beside its response: two tags of its own and two within, a position, two lengths. */
export const ANSWER_OVERHEAD_BYTES = 16;

/** Tags: field number * 8 + wire type. */
const BATCH = 0x22;
const REQUEST = 0x0a;
const ANSWERS = 0x52;
const ANSWER = 0x0a;
const POSITION = 0x08;
const RESPONSE = 0x12;

/** The other members of the oneofs: register, propose and read; done and failure. */
const OTHER_REQUESTS: readonly number[] = [0x0a, 0x12, 0x1a];
const OTHER_RESPONSES: readonly number[] = [0x42, 0x4a];

const NOTHING = new Uint8Array();

export interface BatchAnswer {
  /** Of its request in the batch, from 0. */
  readonly position: number;
  /** A ClientResponse. */
  readonly response: Uint8Array;
}

/** @throws RangeError where there is none, or more than BATCH_REQUESTS_MAX. */
export function encodeBatch(requests: readonly Uint8Array[]): Uint8Array {
  if (requests.length < 1 || requests.length > BATCH_REQUESTS_MAX)
    throw new RangeError(`${requests.length} requests: allowed are 1 to ${BATCH_REQUESTS_MAX}`);
  let length = 0;
  for (const request of requests) length += fieldBytes(request.length);
  const bytes = Buffer.allocUnsafe(fieldBytes(length));
  let at = writeHead(bytes, 0, BATCH, length);
  for (const request of requests) at = writeField(bytes, at, REQUEST, request);
  return bytes;
}

/** The requests of a batch; null: `bytes` are none. */
export function batchFrom(bytes: Uint8Array): readonly Uint8Array[] | null {
  const requests = itemsOf(bytes, BATCH, OTHER_REQUESTS, REQUEST);
  return requests?.length === 0 ? null : requests;
}

export function encodeAnswers(answers: readonly BatchAnswer[]): Uint8Array {
  let length = 0;
  for (const answer of answers) length += fieldBytes(answerBytes(answer));
  const bytes = Buffer.allocUnsafe(fieldBytes(length));
  let at = writeHead(bytes, 0, ANSWERS, length);
  for (const answer of answers) {
    at = writeHead(bytes, at, ANSWER, answerBytes(answer));
    bytes[at] = POSITION;
    at = writeVarint(bytes, at + 1, answer.position);
    at = writeField(bytes, at, RESPONSE, answer.response);
  }
  return bytes;
}

/** The answers to a batch; null: `bytes` are none. */
export function answersFrom(bytes: Uint8Array): readonly BatchAnswer[] | null {
  const items = itemsOf(bytes, ANSWERS, OTHER_RESPONSES, ANSWER);
  if (items === null) return null;
  const answers: BatchAnswer[] = [];
  for (const item of items) {
    const answer = answerFrom(item);
    if (answer === null) return null;
    answers.push(answer);
  }
  return answers;
}

function answerFrom(bytes: Uint8Array): BatchAnswer | null {
  let position = 0;
  let response: Uint8Array = NOTHING;
  const fields = new FieldReader(bytes);
  while (fields.next()) {
    if (fields.tag === POSITION) position = fields.number;
    if (fields.tag === RESPONSE) response = fields.content();
  }
  return fields.isMalformed || !Number.isSafeInteger(position) ? null : { position, response };
}

/**
 * Returns the repeated field `itemTag` of the oneof member `bodyTag`. Returns null if `bytes` are malformed, hold another member of
 * the oneof or none, or hold more than BATCH_REQUESTS_MAX items.
 */
function itemsOf(
  bytes: Uint8Array,
  bodyTag: number,
  otherTags: readonly number[],
  itemTag: number,
): Uint8Array[] | null {
  let items: Uint8Array[] | null = null;
  const message = new FieldReader(bytes);
  while (message.next()) {
    if (otherTags.includes(message.tag)) items = null;
    if (message.tag !== bodyTag) continue;
    items ??= [];
    const body = new FieldReader(message.content());
    while (body.next()) {
      if (body.tag !== itemTag) continue;
      if (items.length === BATCH_REQUESTS_MAX) return null;
      items.push(body.content());
    }
    if (body.isMalformed) return null;
  }
  return message.isMalformed ? null : items;
}

const fieldBytes = (length: number): number => 1 + varintBytes(length) + length;

const answerBytes = ({ position, response }: BatchAnswer): number =>
  1 + varintBytes(position) + fieldBytes(response.length);

function writeHead(bytes: Uint8Array, at: number, tag: number, length: number): number {
  bytes[at] = tag;
  return writeVarint(bytes, at + 1, length);
}

function writeField(bytes: Uint8Array, start: number, tag: number, content: Uint8Array): number {
  const at = writeHead(bytes, start, tag, content.length);
  bytes.set(content, at);
  return at + content.length;
}
