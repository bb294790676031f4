/**
 * Encodes and decodes the messages of the built-in store (proto/store.proto).
 *
 * Decoding never throws, and returns null for bytes that are not such a message. Bytes fields are views of the input. A number
 * above 2^53 - 1 arrives rounded, so the caller must check the range of each number that it uses.
 */
import { type graft, storeSchema, tryDecode } from "./schema.ts";

/** A decoded message. Every scalar has a value, which protobuf fills in if the sender left it out. */
export type Decoded<Message> = {
  readonly [Field in Exclude<keyof Message, "$unknowns" | "body">]: DecodedField<NonNullable<Message[Field]>>;
};

type DecodedField<Value> = Value extends string | number | boolean | Uint8Array
  ? Value
  : Value extends readonly (infer Item)[]
    ? readonly NonNullable<DecodedField<Item>>[]
    : Decoded<Value> | null;

export type StoreCommand = graft.store.v1.StoreCommand.$Properties;
export type ExtendedCommand = graft.store.v1.ExtendedCommand.$Properties;
export type StoreQuery = graft.store.v1.StoreQuery.$Properties;
export type StoreResult = graft.store.v1.StoreResult.$Properties;
export type LeaderStoreCommand = graft.store.v1.LeaderCommand.$Properties;
export type LoggedStoreCommand = graft.store.v1.LoggedCommand.$Properties;
export type NamespaceCommand = graft.store.v1.NamespaceCommand.$Properties;
export type NamespaceChange = graft.store.v1.NamespaceChange.$Properties;
export type DeleteNamespace = graft.store.v1.DeleteNamespace.$Properties;
export type EvictClient = graft.store.v1.EvictClient.$Properties;
export type StoreRecord = graft.store.v1.StoreRecord.$Properties;
export type Transaction = graft.store.v1.Transaction.$Properties;
export type Condition = graft.store.v1.Condition.$Properties;
export type Write = graft.store.v1.Write.$Properties;
export type Fence = graft.store.v1.Fence.$Properties;
export type Increment = graft.store.v1.Increment.$Properties;
export type DeletePrefix = graft.store.v1.DeletePrefix.$Properties;
export type ListKeys = graft.store.v1.ListKeys.$Properties;
export type CountKeys = graft.store.v1.CountKeys.$Properties;
export type GrantLease = graft.store.v1.GrantLease.$Properties;
export type LeaseRef = graft.store.v1.LeaseRef.$Properties;
export type Acquire = graft.store.v1.Acquire.$Properties;
export type AcquireLocks = graft.store.v1.AcquireLocks.$Properties;
export type ClaimRecord = graft.store.v1.ClaimRecord.$Properties;
export type Release = graft.store.v1.Release.$Properties;
export type ClaimStatus = graft.store.v1.ClaimStatus.$Properties;
export type ListLocks = graft.store.v1.ListLocks.$Properties;
export type LockInfo = graft.store.v1.Lock.$Properties;
export type Watch = graft.store.v1.Watch.$Properties;
export type WatchMany = graft.store.v1.WatchMany.$Properties;
export type Change = graft.store.v1.Change.$Properties;
export type WatchResult = graft.store.v1.WatchResult.$Properties;
export type Cursor = graft.store.v1.Cursor.$Properties;
export type Limit = graft.store.v1.Limit.$Properties;
export type StoreRefusal = graft.store.v1.Refusal.$Properties;

export type LockKind = graft.store.v1.LockKind;
export type ChangeKind = graft.store.v1.Change.Kind;
export type RefusalCode = graft.store.v1.Refusal.Code;
export const { LockKind } = storeSchema;
export const ChangeKind = storeSchema.Change.Kind;
export const ClaimState = storeSchema.ClaimStatus.State;
export const ConditionKind = storeSchema.Condition.Kind;
export const RefusalCode = storeSchema.Refusal.Code;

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
  // The generated types declare the fields of nested messages as optional, although decoding gives each of them a value.
  decode: (bytes) => tryDecode(schema, bytes) as Decoded<Message> | null,
});

export const storeCommands: MessageCodec<StoreCommand> = codecOf(storeSchema.StoreCommand);
export const extendedCommands: MessageCodec<ExtendedCommand> = codecOf(storeSchema.ExtendedCommand);
export const storeQueries: MessageCodec<StoreQuery> = codecOf(storeSchema.StoreQuery);
export const storeResults: MessageCodec<StoreResult> = codecOf(storeSchema.StoreResult);
export const leaderCommands: MessageCodec<LeaderStoreCommand> = codecOf(storeSchema.LeaderCommand);
export const loggedCommands: MessageCodec<LoggedStoreCommand> = codecOf(storeSchema.LoggedCommand);
export const storeRecords: MessageCodec<StoreRecord> = codecOf(storeSchema.StoreRecord);
