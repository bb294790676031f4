/** Exports the generated protobuf messages. Only this file and `client-schema.ts` import `generated/`. */
import { graft } from "./generated/messages.js";

export const { Envelope, ClientRequest, ClientResponse, FormationMessage } = graft.raft.v1;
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
