/**
 * A lock on a folder that is released when its holder dies.
 *
 * Invariant: at most one thread, process or container on this host holds the lock, and a dead holder leaves nothing
 * that needs manual cleanup. The lock is therefore a listening socket, which the kernel closes, rather than a lock
 * file.
 *
 * The socket is named after the folder's device and inode, so all paths to a folder share one lock. Linux uses an
 * abstract socket, which has no file, and Windows uses a named pipe. Other platforms use a socket file in the
 * temporary folder, or in /tmp if that path is too long. A socket file without a listener belongs to a dead
 * holder and is taken over.
 *
 * An abstract socket is visible only in its own network namespace, so it does not exclude containers that share a
 * volume. On Linux the holder therefore also listens on a socket file with a unique name inside the folder, and then
 * checks for other such files. Of two contenders, at least one sees the other; if they start at the same moment, both
 * may be refused. If the volume cannot hold sockets, the two nodes are detected later as duplicates (DUPLICATE_ID).
 */
import { createHash, randomBytes } from "node:crypto";
import { chmodSync, closeSync, openSync } from "node:fs";
import { connect, createServer, type Server } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { PRIVATE_FILE } from "../platform/permissions.ts";
import type { FileLock } from "./file-system.ts";
import { io } from "./io.ts";

const TAKEOVERS_MAX = 3;
/** macOS and the BSDs have 104 bytes for the path and its closing zero. */
const SOCKET_PATH_BYTES_MAX = 103;
const NAME_IN_FOLDER = /^in-use-[0-9a-f]+\.sock$/;

/** Resolves to null if the lock is already held. Rejects if the folder cannot be examined. */
export async function lockFolder(folder: string): Promise<FileLock | null> {
  const address = await addressOf(folder);
  if (process.platform === "linux") return lockOnLinux(folder, address);
  return process.platform === "win32" ? lockByName(address) : lockBySocketFile(address);
}

/** Reports whether the lock is held at this moment. Unlike `lockFolder`, it neither creates nor removes a file. */
export async function isFolderLocked(folder: string): Promise<boolean> {
  if (await isAlive(await addressOf(folder))) return true;
  if (process.platform !== "linux") return false;
  const descriptor = openSync(folder, "r");
  try {
    for (const name of await io("readdir", folder))
      if (NAME_IN_FOLDER.test(name) && (await isAliveIn(folder, `/proc/self/fd/${descriptor}`, name))) return true;
    return false;
  } finally {
    closeSync(descriptor);
  }
}

async function addressOf(folder: string): Promise<string> {
  const { dev, ino } = await io("stat", folder);
  const name = `graft-${createHash("sha256").update(`${dev}:${ino}`).digest("hex").slice(0, 32)}`;
  if (process.platform === "linux") return `\0${name}`;
  return process.platform === "win32" ? `\\\\.\\pipe\\${name}` : socketFileOf(name);
}

/** Node.js cuts a path that is too long, and the file could then not be found and removed. Exported for its test. */
export function socketFileOf(name: string, temporaryFolder: string = tmpdir()): string {
  const path = join(temporaryFolder, `${name}.sock`);
  return Buffer.byteLength(path) <= SOCKET_PATH_BYTES_MAX ? path : `/tmp/${name}.sock`;
}

async function lockOnLinux(folder: string, name: string): Promise<FileLock | null> {
  const named = await lockByName(name);
  if (named === null) return null;
  const within = await lockFromWithin(folder).catch(async (error: unknown) => {
    await named.release();
    throw error;
  });
  if (within === null) await named.release();
  return within && { release: () => within.release().then(named.release) };
}

/** Takes the part of the lock that other network namespaces can see. Exported for its test. */
export async function lockFromWithin(folder: string): Promise<FileLock | null> {
  const descriptor = openSync(folder, "r");
  // A socket's path is limited to 107 bytes, and the folder's path may be longer.
  const shortPath = `/proc/self/fd/${descriptor}`;
  const own = `in-use-${randomBytes(8).toString("hex")}.sock`;
  const server = await listen(join(shortPath, own)).catch(() => null);
  try {
    chmodSync(join(shortPath, own), PRIVATE_FILE);
  } catch {
    // The volume holds no sockets or no modes, or a contender has removed the socket, which is detected below.
  }
  const release = async (): Promise<void> => {
    if (server !== null) await closeServer(server);
    closeSync(descriptor);
  };
  let isAlone = false;
  try {
    const others = (await io("readdir", folder)).filter((name) => NAME_IN_FOLDER.test(name) && name !== own);
    // A contender that probed our socket between `bind` and `listen` has taken it for dead and removed it.
    const isSeen = async () => server === null || (await inodeOf(join(shortPath, own))) !== null;
    isAlone = !(await isAnyAlive(folder, shortPath, others)) && (await isSeen());
  } finally {
    if (!isAlone) await release();
  }
  return isAlone ? { release } : null;
}

/** Also removes the sockets of dead holders. This is safe because a name is never reused. */
async function isAnyAlive(folder: string, shortPath: string, names: readonly string[]): Promise<boolean> {
  for (const name of names) {
    if (await isAliveIn(folder, shortPath, name)) return true;
    await io("unlink", join(shortPath, name)).catch(() => undefined);
  }
  return false;
}

/** Connects through `shortPath`, and adds the socket's real path to an error. */
const isAliveIn = (folder: string, shortPath: string, name: string): Promise<boolean> =>
  isAlive(join(shortPath, name)).catch((error: Error) => {
    throw Object.assign(error, { path: join(folder, name) });
  });

async function lockByName(path: string): Promise<FileLock | null> {
  const server = await listen(path);
  return server === null ? null : { release: () => closeServer(server) };
}

/** Takes the lock on platforms that have only socket files. Exported for its test. */
export async function lockBySocketFile(path: string): Promise<FileLock | null> {
  for (let takeovers = 0; takeovers <= TAKEOVERS_MAX; takeovers++) {
    const server = await listen(path);
    if (server !== null) return { release: () => closeServer(server) };
    const found = await inodeOf(path);
    if (await isAlive(path)) return null;
    // A contender may have replaced the dead socket in the meantime, so remove the file only if its inode is unchanged.
    if (found !== null && (await inodeOf(path)) === found) await io("unlink", path).catch(() => undefined);
  }
  return null;
}

async function inodeOf(path: string): Promise<bigint | null> {
  try {
    return (await io("lstat", path)).ino;
  } catch {
    return null;
  }
}

function isAlive(path: string): Promise<boolean> {
  return new Promise((done, fail) => {
    const socket = connect(path);
    socket.once("connect", () => {
      socket.destroy();
      done(true);
    });
    // ECONNREFUSED and ENOENT mean that there is no holder. EACCES means that another user owns the socket, which is
    // reported as such. Other errors prove nothing, so the holder is assumed to be alive.
    socket.once("error", (error: NodeJS.ErrnoException) =>
      error.code === "EACCES" ? fail(error) : done(error.code !== "ECONNREFUSED" && error.code !== "ENOENT"),
    );
  });
}

/** Resolves to null if the address is in use. */
function listen(path: string): Promise<Server | null> {
  return new Promise((done, fail) => {
    const server = createServer((connection) => connection.destroy());
    server.once("error", (error: NodeJS.ErrnoException) => (error.code === "EADDRINUSE" ? done(null) : fail(error)));
    // Without `exclusive`, the primary of `node:cluster` would share one socket among all its workers.
    server.listen({ path, exclusive: true }, () => {
      server.unref();
      done(server);
    });
  });
}

const closeServer = (server: Server): Promise<void> => new Promise((done) => server.close(() => done()));
