/**
 * A lock on a folder that dies with its holder.
 *
 * Law: at most one holder at a time on this machine, be it a thread, a process or a container; no holder, however it ended,
 * leaves anything behind that must be cleared away by hand. So the lock is a listening socket, which the kernel closes, and
 * not a file, which stays.
 *
 * The socket is named after the folder's device and inode, so that two paths to one folder meet. Linux: an abstract
 * socket, which has no file at all. Windows: a named pipe. Elsewhere: a socket file in the temporary folder; one that
 * nobody listens on was left by a dead holder, and is taken over.
 *
 * An abstract socket is seen in its own network namespace only, a socket file wherever its folder is. So on Linux, for the
 * containers that share a volume, whoever has the abstract one also listens in the folder itself, under a name never used
 * before, and only then looks for others there: of two, at least one sees the other. Two that come at the same moment may both
 * be refused. Where the volume cannot hold sockets, they are found out as two of one id (DUPLICATE_ID).
 */
import { createHash, randomBytes } from "node:crypto";
import { closeSync, openSync } from "node:fs";
import { connect, createServer, type Server } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { FileLock } from "../ports/file-system.ts";
import { io } from "./io-threads.ts";

const TAKEOVERS_MAX = 3;
const NAME_IN_FOLDER = /^in-use-[0-9a-f]+\.sock$/;

/** null: held by somebody else. Rejects where the folder cannot be examined. */
export async function lockFolder(folder: string): Promise<FileLock | null> {
  const { dev, ino } = await io("stat", folder);
  const name = `graft-${createHash("sha256").update(`${dev}:${ino}`).digest("hex").slice(0, 32)}`;
  if (process.platform === "linux") return lockOnLinux(folder, `\0${name}`);
  if (process.platform === "win32") return lockByName(`\\\\.\\pipe\\${name}`);
  return lockBySocketFile(join(tmpdir(), `${name}.sock`));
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

/** Exported for its test: what is seen from other network namespaces. */
export async function lockFromWithin(folder: string): Promise<FileLock | null> {
  const descriptor = openSync(folder, "r");
  // The path of a socket has 107 bytes at most, that of a folder any number.
  const shortPath = `/proc/self/fd/${descriptor}`;
  const own = `in-use-${randomBytes(8).toString("hex")}.sock`;
  const server = await listen(join(shortPath, own)).catch(() => null);
  const release = async (): Promise<void> => {
    if (server !== null) await closeServer(server);
    closeSync(descriptor);
  };
  let isAlone = false;
  try {
    const others = (await io("readdir", folder)).filter((name) => NAME_IN_FOLDER.test(name) && name !== own);
    // Whoever looked after our socket had its name, and before it listened, took it for dead and has removed it.
    const isSeen = async () => server === null || (await inodeOf(join(shortPath, own))) !== null;
    isAlone = !(await isAnyAlive(shortPath, others)) && (await isSeen());
  } finally {
    if (!isAlone) await release();
  }
  return isAlone ? { release } : null;
}

/** Those left by dead holders go: no name is used twice, so none of them can be another's by now. */
async function isAnyAlive(folder: string, names: readonly string[]): Promise<boolean> {
  for (const name of names) {
    if (await isAlive(join(folder, name))) return true;
    await io("unlink", join(folder, name)).catch(() => undefined);
  }
  return false;
}

async function lockByName(path: string): Promise<FileLock | null> {
  const server = await listen(path);
  return server === null ? null : { release: () => closeServer(server) };
}

/** Exported for its test: the way of the platforms whose sockets are files. */
export async function lockBySocketFile(path: string): Promise<FileLock | null> {
  for (let takeovers = 0; takeovers <= TAKEOVERS_MAX; takeovers++) {
    const server = await listen(path);
    if (server !== null) return { release: () => closeServer(server) };
    const found = await inodeOf(path);
    if (await isAlive(path)) return null;
    // Between the two looks another may have taken the dead one's place: only the file that was seen dead goes.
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
    // Refused: nobody listens. Gone: nobody holds it. Another user's: that is to be told, not that somebody runs. Anything
    // else tells nothing, so the holder is taken for alive.
    socket.once("error", (error: NodeJS.ErrnoException) =>
      error.code === "EACCES" ? fail(error) : done(error.code !== "ECONNREFUSED" && error.code !== "ENOENT"),
    );
  });
}

/** null: the name is taken. */
function listen(path: string): Promise<Server | null> {
  return new Promise((done, fail) => {
    const server = createServer((connection) => connection.destroy());
    server.once("error", (error: NodeJS.ErrnoException) => (error.code === "EADDRINUSE" ? done(null) : fail(error)));
    // Exclusive: in a process of `node:cluster` the primary would otherwise share one socket among all its workers.
    server.listen({ path, exclusive: true }, () => {
      server.unref();
      done(server);
    });
  });
}

const closeServer = (server: Server): Promise<void> => new Promise((done) => server.close(() => done()));
