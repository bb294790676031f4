/** Recognizes that a standard stream is redirected. */
import { fstatSync } from "node:fs";
import { Socket } from "node:net";

/** Devices such as /dev/null count as files. Terminals and pipes do not. */
export function isFile(stream: typeof process.stdout): boolean {
  const { fd, isTTY } = stream;
  if (isTTY || stream instanceof Socket) return false;
  try {
    const status = fstatSync(fd);
    return status.isFile() || status.isBlockDevice() || status.isCharacterDevice();
  } catch {
    // A worker thread, or a Windows program without a console, has no such descriptor.
    return false;
  }
}

/** A parent in Node.js passes a socket in place of a pipe. Terminals and /dev/null are neither pipes nor files. */
export function isInputPipeOrFile(): boolean {
  try {
    const status = fstatSync(0);
    return status.isFIFO() || status.isSocket() || status.isFile();
  } catch {
    // A Windows program without a console has no such descriptor.
    return false;
  }
}
