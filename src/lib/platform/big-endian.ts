/** Reads and writes the numbers of envelopes, outcomes and session snapshots. */

const HIGH = 2 ** 32;

/** `value` must be a safe integer. BigInt is avoided because it would allocate for every command. */
export function writeU64(bytes: Uint8Array, value: number, at: number): void {
  writeU32(bytes, Math.floor(value / HIGH), at);
  writeU32(bytes, value % HIGH, at + 4);
}

function writeU32(bytes: Uint8Array, value: number, at: number): void {
  bytes[at] = value >>> 24;
  bytes[at + 1] = value >>> 16;
  bytes[at + 2] = value >>> 8;
  bytes[at + 3] = value;
}

export function readU64(bytes: Uint8Array, at: number): number {
  let value = 0;
  for (let place = at; place < at + 8; place += 1) value = value * 256 + (bytes[place] ?? 0);
  return value;
}

export function readU32(bytes: Uint8Array, at: number): number {
  let value = 0;
  for (let place = at; place < at + 4; place += 1) value = value * 256 + (bytes[place] ?? 0);
  return value;
}
