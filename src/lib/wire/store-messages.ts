/**
 * The types and enums of the built-in store's messages (proto/store.proto), and a client's side of `store-codec.ts`.
 */
import { storeDecoders, storeEncoders } from "./client-schema.ts";
import { tryDecode } from "./protobuf.ts";
import type { graft } from "./schema.ts";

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
export type StoreRefusal = graft.store.v1.Refusal.$Properties;

export type LockKind = graft.store.v1.LockKind;
export type ChangeKind = graft.store.v1.Change.Kind;
export type RefusalCode = graft.store.v1.Refusal.Code;
export const { LockKind } = storeEncoders;
export const ChangeKind = storeDecoders.Change.Kind;
export const ClaimState = storeDecoders.ClaimStatus.State;
export const ConditionKind = storeEncoders.Condition.Kind;
export const RefusalCode = storeDecoders.Refusal.Code;

export const encodeStoreCommand = (command: ExtendedCommand): Uint8Array =>
  storeEncoders.ExtendedCommand.encode(command).finish();

export const encodeStoreQuery = (query: StoreQuery): Uint8Array => storeEncoders.StoreQuery.encode(query).finish();

/** Returns null for bytes that are not a result. */
export const decodeStoreResult = (bytes: Uint8Array): Decoded<StoreResult> | null =>
  tryDecode(storeDecoders.StoreResult, bytes) as Decoded<StoreResult> | null;
