/** What `graft-kv` needs of its process and of the cluster. Tests substitute a fake store. */
import type { WatchBatch, WatchOptions } from "../../../lib/client/watch/watch.ts";
import type { NatsSecurity } from "../../../lib/node/options.ts";
import type { InputSource } from "../../../lib/platform/input.ts";
import type { OutputStream, StoppableEnvironment } from "../../environment.ts";
import type { KvConsistency } from "./arguments.ts";

export interface KvStoreItem {
  readonly key: string;
  readonly revision: number;
  readonly value: Uint8Array;
  /** What is left of the TTL. It is 0 if there is none, and absent if it is not known. */
  readonly ttlMs?: number;
  readonly ephemeral?: boolean;
}

type Expectation = { readonly type: "absent" } | { readonly type: "revision"; readonly revision: number };

type CasOutcome =
  | { readonly done: true; readonly revision: number }
  | { readonly done: false; readonly revision: number | null };

export interface KvPageOptions {
  readonly prefix: string;
  readonly after: string;
  readonly consistency: KvConsistency;
}

interface Page<Item> {
  readonly items: readonly Item[];
  readonly next: string | null;
}

/** The subset of the key-value client that the command needs. */
export interface KvStore {
  put(key: string, value: Uint8Array, options?: { readonly ttlMs: number }): Promise<number>;
  delete(key: string): Promise<number | null>;
  compareAndSet(key: string, expectation: Expectation, value: Uint8Array): Promise<CasOutcome>;
  compareAndDelete(key: string, expectation: Extract<Expectation, { type: "revision" }>): Promise<CasOutcome>;
  get(key: string, consistency: KvConsistency): Promise<KvStoreItem | null>;
  getWithTtl(key: string, consistency: KvConsistency): Promise<KvStoreItem | null>;
  increment(key: string, by: number, options?: { readonly ttlMs: number }): Promise<number>;
  deletePrefix(prefix: string, options: { readonly onProgress: (deleted: number) => void }): Promise<number>;
  listWithTtl(options: KvPageOptions): Promise<Page<KvStoreItem>>;
  listKeys(options: KvPageOptions): Promise<Page<Omit<KvStoreItem, "value">>>;
  watch(options: WatchOptions): AsyncIterable<WatchBatch>;
}

export interface KvConnection {
  readonly client: KvStore;
  /** Returns the size of the store and its limit, which is 0 if there is none. */
  space(): Promise<{ readonly usedBytes: number; readonly storeBytes: number }>;
  close(): Promise<void>;
}

export interface KvTarget extends NatsSecurity {
  readonly servers: readonly string[];
  readonly cluster: string;
  readonly namespace: string;
  /** The timeout of each call. */
  readonly callTimeoutMs?: number;
}

export interface KvCommandEnvironment extends StoppableEnvironment {
  readonly stdout: OutputStream & { write(chunk: string | Uint8Array): unknown };
  /** Returns the standard input for `-`, and any other path as it is. */
  readonly sourceOf: (path: string) => InputSource;
  readonly connect: (target: KvTarget) => Promise<KvConnection>;
}
