/**
 * Encodes and decodes the messages of the built-in store (proto/store.proto).
 *
 * Decoding never throws, and returns null for bytes that are not such a message. Bytes fields are views of the input. A
 * number above 2^53 - 1 arrives rounded, so the caller must check the range of each number that it uses.
 */

import { tryDecode } from "./protobuf.ts";
import { storeSchema } from "./schema.ts";
import type {
  Decoded,
  ExtendedCommand,
  LeaderStoreCommand,
  LoggedStoreCommand,
  StoreCommand,
  StoreQuery,
  StoreRecord,
  StoreResult,
} from "./store-messages.ts";

export * from "./store-messages.ts";

export interface MessageCodec<Message> {
  encode(message: Message): Uint8Array;
  decode(bytes: Uint8Array): Decoded<Message> | null;
}

interface Schema<Message> {
  encode(message: Message): { finish(): Uint8Array };
  decode(bytes: Uint8Array): unknown;
}

const codecOf = <Message>(schema: Schema<Message>): MessageCodec<Message> => ({
  encode: (message) => schema.encode(message).finish(),
  // The generated types declare the fields of nested messages as optional, although decoding
  // gives each of them a value.
  decode: (bytes) => tryDecode(schema, bytes) as Decoded<Message> | null,
});

export const storeCommands: MessageCodec<StoreCommand> = codecOf(storeSchema.StoreCommand);
export const extendedCommands: MessageCodec<ExtendedCommand> = codecOf(storeSchema.ExtendedCommand);
export const storeQueries: MessageCodec<StoreQuery> = codecOf(storeSchema.StoreQuery);
export const storeResults: MessageCodec<StoreResult> = codecOf(storeSchema.StoreResult);
export const leaderCommands: MessageCodec<LeaderStoreCommand> = codecOf(storeSchema.LeaderCommand);
export const loggedCommands: MessageCodec<LoggedStoreCommand> = codecOf(storeSchema.LoggedCommand);
export const storeRecords: MessageCodec<StoreRecord> = codecOf(storeSchema.StoreRecord);
