/** Tells whether a process can still run code. */
import { readFileSync } from "node:fs";

/**
 * Returns false for a zombie too, and for a process that has SIGKILL pending or is exiting. Only Linux shows these
 * states.
 */
export function isRunning(pid: number): boolean {
  try {
    if (process.platform !== "linux") return process.kill(pid, 0);
    const fields = readFileSync(`/proc/${pid}/stat`, "latin1").split(") ").at(-1)?.split(" ") ?? [];
    const flags = Number(fields[6]);
    const pending = Number(fields[28]);
    const PF_EXITING = 0x4;
    const PF_SIGNALED = 0x400;
    const SIGKILL_BIT = 1 << 8;
    return (flags & (PF_EXITING | PF_SIGNALED)) === 0 && (pending & SIGKILL_BIT) === 0;
  } catch {
    return false;
  }
}
