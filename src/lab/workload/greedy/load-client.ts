/** The calls that greedy clients and bystanders make. The benchmarks also implement them for other systems. */
import type { Graft } from "../../../lib/client/graft.ts";

export interface LoadBatch {
  /** The values that were put. The first batch of a watch without a cursor holds all values of the prefix. */
  readonly values: readonly Uint8Array[];
  readonly cursor: string;
}

export interface LoadClient {
  put(key: string, value: Uint8Array): Promise<unknown>;
  get(key: string): Promise<unknown>;
  /** The iteration ends when `signal` aborts. */
  watch(prefix: string, after: string | null, signal: AbortSignal): AsyncIterable<LoadBatch>;
  /** Waits for the lock, runs `work` and releases the lock. `lost` aborts if the client loses the lock. */
  withLock(name: string, work: (lost: AbortSignal) => Promise<void>): Promise<void>;
  close(): Promise<void>;
}

export const loadClientOf = (graft: Graft): LoadClient => ({
  put: (key, value) => graft.kv.put(key, value),
  get: (key) => graft.kv.get(key),
  async *watch(prefix, after, signal) {
    for await (const batch of graft.kv.watch({ prefix, after, signal })) {
      const puts = batch.type === "reset" ? batch.entries : batch.changes.filter((change) => change.type === "put");
      yield { values: puts.map(({ value }) => value), cursor: batch.cursor };
    }
  },
  withLock: (name, work) => graft.locks.request(name, ({ lost }) => work(lost)),
  close: () => graft.close(),
});

const NUMBER_BYTES = 4;

/** Returns a copy of `filler` that begins with `number`. */
export function numberedValue(number: number, filler: Uint8Array = new Uint8Array(NUMBER_BYTES)): Uint8Array {
  const value = new Uint8Array(filler);
  new DataView(value.buffer).setUint32(0, number);
  return value;
}

export const numberOf = (value: Uint8Array): number => new DataView(value.buffer, value.byteOffset).getUint32(0);

/** Returns `[make(0), ..., make(count - 1)]`. */
export const times = <T>(count: number, make: (index: number) => T): T[] =>
  Array.from({ length: count }, (_, index) => make(index));
