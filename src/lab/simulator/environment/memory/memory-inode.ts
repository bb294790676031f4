/**
 * One file of the in-memory file system. A crash never affects synced data, and any combination of the unsynced data
 * may survive.
 */

/** Returns an integer from 0 up to, but not including, `bound`. */
export type Choose = (bound: number) => number;

interface Write {
  readonly bytes: Buffer;
  readonly position: number;
}

export interface Inode {
  /** The file's current path, for reports. A rename updates it. */
  path: string;
  /** The contents that reads return. */
  visible: Buffer;
  /** The contents as of the last sync. */
  durable: Buffer;
  /** The writes that are in `visible` but not in `durable`, in order. */
  unsynced: Write[];
}

const SECTOR_BYTES = 512;

export const newInode = (path: string): Inode => ({
  path,
  visible: Buffer.alloc(0),
  durable: Buffer.alloc(0),
  unsynced: [],
});

/** Returns a durable copy of what a reader of `inode` would see. */
export const syncedInode = ({ path, visible }: Inode): Inode => ({
  path,
  visible: copyOf(visible),
  durable: copyOf(visible),
  unsynced: [],
});

export function changeInode(inode: Inode, change: Write): void {
  inode.visible = applied(inode.visible, change);
  inode.unsynced.push(change);
}

export function syncInode(inode: Inode): void {
  for (const change of inode.unsynced) inode.durable = applied(inode.durable, change);
  inode.unsynced = [];
}

/** Simulates a failed sync. The unsynced writes will never become durable, but reads still return them. */
export function failSyncInode(inode: Inode): void {
  inode.unsynced = [];
}

export function crashInode(inode: Inode, choose: Choose): void {
  for (const change of inode.unsynced) {
    for (const fragment of survivingFragments(change, choose)) inode.durable = applied(inode.durable, fragment);
  }
  inode.unsynced = [];
  inode.visible = copyOf(inode.durable);
}

function survivingFragments(change: Write, choose: Choose): Write[] {
  const fate = choose(4);
  if (fate === 0) return [];
  if (fate === 1) return [change];
  if (fate === 2) return [fragment(change.bytes, change.position, 0, choose(change.bytes.length + 1))];
  return sectors(change.bytes, change.position).filter(() => choose(2) === 1);
}

/** Splits a write at the file's sector boundaries. */
function sectors(bytes: Buffer, position: number): Write[] {
  const fragments: Write[] = [];
  for (let from = 0; from < bytes.length; ) {
    const to = Math.min(bytes.length, from + SECTOR_BYTES - ((position + from) % SECTOR_BYTES));
    fragments.push(fragment(bytes, position, from, to));
    from = to;
  }
  return fragments;
}

const fragment = (bytes: Buffer, position: number, from: number, to: number): Write => ({
  bytes: bytes.subarray(from, to),
  position: position + from,
});

/** Applies a write. `content` is changed in place if it is long enough. */
function applied(content: Buffer, { bytes, position }: Write): Buffer {
  const end = position + bytes.length;
  const result = end <= content.length ? content : grown(content, end);
  bytes.copy(result, position);
  return result;
}

/**
 * A file's contents are the start of an ArrayBuffer of their own, whose rest is zero. That buffer doubles when it is
 * full, because copying the file for each append would take quadratic time.
 */
function grown(content: Buffer, length: number): Buffer {
  const hasRoom = length <= content.buffer.byteLength;
  const { buffer } = hasRoom ? content : copyOf(content, Math.max(length, 2 * content.length));
  return Buffer.from(buffer, 0, length);
}

/** Unlike `Buffer.from`, it never takes its memory from the pool that small buffers share. */
function copyOf(content: Buffer, length = content.length): Buffer {
  const result = Buffer.alloc(length);
  content.copy(result);
  return result;
}
