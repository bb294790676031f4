/** Reads the state of processes from Linux's /proc. */
import { readdirSync, readFileSync } from "node:fs";
import { signalGroup } from "./watchdog.ts";

interface ProcessStat {
  readonly isZombie: boolean;
  readonly parent: number;
  readonly group: number;
  readonly waitStatus: number;
}

/** Returns null if the process is gone, or if /proc does not tell. */
export function processStat(pid: number): ProcessStat | null {
  try {
    const stat = readFileSync(`/proc/${pid}/stat`, "latin1");
    // These are the fields 3, 4, 5 and 52 of proc(5). Field 2 is the program's name in parentheses.
    const { 0: state, 1: parent, 2: group, 49: waitStatus } = stat.slice(stat.lastIndexOf(")") + 2).split(" ");
    return { isZombie: state === "Z", parent: Number(parent), group: Number(group), waitStatus: Number(waitStatus) };
  } catch {
    return null;
  }
}

function processIds(): number[] {
  try {
    return readdirSync("/proc").map(Number).filter(Number.isInteger);
  } catch {
    return [];
  }
}

/** Signal 0 also reaches zombies, so it decides only where /proc does not show the group. */
export function hasLiveProcess(group: number): boolean {
  let hasZombie = false;
  for (const pid of processIds().reverse()) {
    const stat = processStat(pid);
    if (stat?.group !== group) continue;
    if (!stat.isZombie) return true;
    hasZombie = true;
  }
  return !hasZombie && signalGroup(group, 0);
}
