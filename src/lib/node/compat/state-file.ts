/**
 * Encodes and decodes the state file of nats-io/graft, which holds the term and vote. Each implementation reads the
 * other's files. A file that cannot be read completely is refused rather than treated as new, because it may have held
 * a vote.
 *
 *     {"SHA": base64, "Data": base64 of {"CurrentTerm": 8, "VotedFor": "..."}}
 *
 * Go calls `sha1.New().Sum(data)`, which appends the digest of the empty string to the data. Its SHA field is therefore
 * a second copy of Data plus 20 constant bytes. That detects damage as well as a digest would, and every version of the
 * Go library reads it, so we write the same. The decoder accepts this form and a real digest of Data, each with SHA-1
 * or SHA-256.
 */
import { createHash } from "node:crypto";
import { GraftError } from "../../errors.ts";
import { objectIn } from "../../wire/json.ts";
import type { Ballot } from "./ports.ts";

/** The longest id that is accepted as a vote. The ids of Go nodes have 26 characters. */
const NAME_LENGTH_MAX = 255;

export function encodeBallot({ term, votedFor }: Ballot): Uint8Array {
  const data = Buffer.from(JSON.stringify({ CurrentTerm: term, VotedFor: votedFor ?? "" }));
  const sum = Buffer.concat([data, digest("sha1", "")]);
  return Buffer.from(JSON.stringify({ SHA: sum.toString("base64"), Data: data.toString("base64") }));
}

/** @throws GraftError STATE_EMPTY, STATE_CORRUPT {file} */
export function decodeBallot(bytes: Uint8Array, file: string): Ballot {
  if (bytes.length === 0) throw stateEmpty(file);
  const { SHA, Data } = fieldsOf(bytes, file);
  const sum = bytesOf(SHA, file);
  const data = bytesOf(Data, file);
  if (!sumsOf(data).some((known) => known.equals(sum))) throw stateCorrupt(file);
  const { CurrentTerm: term, VotedFor: votedFor } = fieldsOf(data, file);
  const isTerm = typeof term === "number" && Number.isSafeInteger(term) && term >= 0;
  if (!isTerm || typeof votedFor !== "string" || votedFor.length > NAME_LENGTH_MAX) throw stateCorrupt(file);
  return { term, votedFor: votedFor === "" ? null : votedFor };
}

const digest = (algorithm: "sha1" | "sha256", data: Uint8Array | string): Buffer =>
  createHash(algorithm).update(data).digest();

const sumsOf = (data: Buffer): Buffer[] =>
  (["sha1", "sha256"] as const).flatMap((algorithm) => [
    digest(algorithm, data),
    Buffer.concat([data, digest(algorithm, "")]),
  ]);

function fieldsOf(bytes: Uint8Array, file: string): Readonly<Record<string, unknown>> {
  const fields = objectIn(bytes);
  if (fields === null) throw stateCorrupt(file);
  return fields;
}

function bytesOf(base64: unknown, file: string): Buffer {
  if (typeof base64 !== "string") throw stateCorrupt(file);
  const bytes = Buffer.from(base64, "base64");
  if (bytes.toString("base64") !== base64) throw stateCorrupt(file);
  return bytes;
}

const stateEmpty = (file: string): GraftError =>
  new GraftError("STATE_EMPTY", `${file} is empty, so this node's vote is lost`, { file });

const stateCorrupt = (file: string): GraftError =>
  new GraftError("STATE_CORRUPT", `${file} is damaged, so this node's vote cannot be read`, { file });
