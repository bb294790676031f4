/** Recognizes that the standard output is redirected to a file. */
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
