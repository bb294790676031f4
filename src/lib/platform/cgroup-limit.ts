/**
 * Finds the memory limit that Linux enforces on this process. `process.constrainedMemory()` does not serve: it also
 * reports the soft limit of cgroup v1, which a process may exceed, and it misses the limit of a parent group, such as a
 * pod or a slice of systemd.
 */
import { readFileSync } from "node:fs";
import { codeOf } from "../errors.ts";

const MOUNT = "/sys/fs/cgroup";

/** These errors are temporary, and say nothing about whether a limit exists. */
const SHORTAGES = new Set(["EMFILE", "ENFILE", "ENOMEM"]);

/** Returns the text of a file, or "" if the file is missing or closed to this process. */
type ReadFile = (path: string) => string;

const readOrEmpty: ReadFile = (path) => {
  try {
    return readFileSync(path, "utf8");
  } catch (error) {
    if (SHORTAGES.has(codeOf(error))) throw error;
    return "";
  }
};

/**
 * Returns the lowest limit of the process's group and its ancestors. Without one, it is Infinity, or
 * about 2^63 with cgroup v1. Throws while the host lacks the descriptors or the memory to read a file.
 */
export function cgroupLimitBytes(read: ReadFile = readOrEmpty): number {
  const limits = limitTexts(read).map(Number);
  return Math.min(...limits.filter((bytes) => bytes > 0));
}

function limitTexts(read: ReadFile): (string | undefined)[] {
  const groups = read("/proc/self/cgroup");
  const v1 = /^\d+:(?:\w+,)*memory(?:,\w+)*:(.*)$/m.exec(groups)?.[1];
  if (v1 !== undefined)
    return foldersDownTo(`${MOUNT}/memory`, v1).flatMap((folder) => [
      read(`${folder}/memory.limit_in_bytes`),
      // This covers the ancestors that a container cannot see.
      /^hierarchical_memory_limit (\d+)$/m.exec(read(`${folder}/memory.stat`))?.[1],
    ]);
  const v2 = /^0::(.*)$/m.exec(groups)?.[1];
  if (v2 === undefined) return [];
  // Above memory.high the kernel stalls the process, which would then miss its heartbeats.
  return foldersDownTo(MOUNT, v2).flatMap((folder) => [read(`${folder}/memory.max`), read(`${folder}/memory.high`)]);
}

/** In a container, `mount` may be the process's own group already. The deeper folders then do not exist. */
function foldersDownTo(mount: string, group: string): string[] {
  const names = [mount, ...group.split("/").filter((name) => name !== "")];
  return names.map((_, depth) => names.slice(0, depth + 1).join("/"));
}
