/** Recognizes that this process is a background job of a shell. Node has no `tcgetpgrp`. */
import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";

let hadTerminal = false;

/**
 * A job that has outlived its terminal stays in the background. Returns false if the process never had a terminal, or
 * if the system does not tell.
 */
export function isInBackground(): boolean {
  if (process.platform === "win32") return false;
  try {
    const [own, foreground = 0] = processGroups().map(Number);
    hadTerminal ||= foreground > 0;
    return hadTerminal && foreground !== own;
  } catch {
    return false;
  }
}

/** Returns the group of this process, and the group that is in the foreground of its terminal. */
function processGroups(): (string | undefined)[] {
  if (process.platform === "linux") {
    const stat = readFileSync("/proc/self/stat", "latin1");
    // These are the fields 5 and 8 of proc(5). Field 2 is the program's name in parentheses.
    const { 2: own, 5: foreground } = stat.slice(stat.lastIndexOf(")") + 2).split(" ");
    return [own, foreground];
  }
  const args = ["-o", "pgid=", "-o", "tpgid=", "-p", String(process.pid)];
  const row = execFileSync("/bin/ps", args, { encoding: "latin1", stdio: ["ignore", "pipe", "ignore"] });
  return row.trim().split(/\s+/);
}
