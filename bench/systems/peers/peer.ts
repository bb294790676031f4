/**
 * The interface through which the commit benchmark drives a replicated key-value store. A put counts
 * when its response arrives.
 */

/** Called once, with null on success. */
export type Done = (error: Error | null) => void;

export interface PeerConnection {
  /** Writes the prepared value to the key with this number. */
  put(key: number, done: Done): void;
  /** Reads the key. Reading a key that was never written is an error. */
  get(key: number, done: Done): void;
}

export interface Peer {
  readonly name: string;
  readonly canRead: boolean;
  readonly connections: readonly PeerConnection[];
  /** Returns the CPU time that the servers and clients have used so far, in microseconds. */
  cpuUs(): number;
  /** Stops the servers and removes their data. */
  close(): Promise<void>;
}

export interface PeerOptions {
  readonly nodes: number;
  readonly connections: number;
  readonly valueBytes: number;
}

export interface PeerKind {
  readonly name: string;
  /** Resolves to the reason why this peer cannot run here, or to null if it can. */
  absent(): Promise<string | null>;
  start(options: PeerOptions): Promise<Peer>;
}

/** Keys are numbered from 0 to KEYS - 1. */
export const KEYS = 4096;

export const keyName = (key: number): string => `key-${key}`;

export const filledValue = (bytes: number): Uint8Array => new Uint8Array(bytes).fill(7);

/** Calls `make` for every key in advance, and returns a lookup function. */
export function prepared<T>(make: (key: number) => T): (key: number) => T {
  const all = Array.from({ length: KEYS }, (_, key) => make(key));
  return (key) => {
    const one = all[key % KEYS];
    if (one === undefined) throw new RangeError(`there is no key ${key}`);
    return one;
  };
}
