/**
 * Exports the generated protobuf messages. No other file imports `generated/`, so `plain-numbers.ts` always loads
 * first.
 */
import "./plain-numbers.ts";

import { graft } from "./generated/messages.js";

export const { Envelope, AppendEntries, Configuration, ClientRequest, ClientResponse, FormationMessage } =
  graft.raft.v1;
/** The messages of nats-io/graft, for protocol `graft`. */
export const { VoteRequest: GoVoteRequest, VoteResponse: GoVoteResponse, Heartbeat: GoHeartbeat } = graft.compat.v1;
/** The messages of the built-in store. */
export const storeSchema = graft.store.v1;
export type { graft };
export type WireEnvelope = graft.raft.v1.Envelope.$Properties;
export type WireEntry = graft.raft.v1.Entry.$Properties;
export type WireMember = graft.raft.v1.Member.$Properties;
export type WireConfiguration = graft.raft.v1.Configuration.$Properties;
export type WireFormationMessage = graft.raft.v1.FormationMessage.$Properties;
export type WireRequest = graft.raft.v1.ClientRequest.$Properties;
export type WireResponse = graft.raft.v1.ClientResponse.$Properties;

/**
 * Reads a bytes field. For an absent field, protobufjs returns a Buffer that all messages share, so a new array
 * replaces it.
 */
export const bytesFrom = (bytes: Uint8Array | null | undefined): Uint8Array =>
  bytes === null || bytes === undefined || bytes.length === 0 ? new Uint8Array() : bytes;

/** Returns null where protobufjs throws. The bytes fields of the result are views of `bytes`. */
export function tryDecode<T>(schema: { decode(bytes: Uint8Array): T }, bytes: Uint8Array): T | null {
  try {
    return schema.decode(bytes);
  } catch {
    return null;
  }
}

/** Returns a plain Uint8Array copy. Small copies come from Node's buffer pool, which is much cheaper than an allocation. */
export function copyOf(bytes: Uint8Array): Uint8Array {
  const { buffer, byteOffset, length } = Buffer.from(bytes);
  return new Uint8Array(buffer, byteOffset, length);
}
