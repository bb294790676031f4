/**
 * Recognizes that this process runs under `nohup`.
 *
 * `nohup` sets SIGHUP to be ignored, but Node restores the default action before any script runs. Only the other traces
 * of `nohup` remain.
 */
import { closeSync, constants, openSync, readFileSync } from "node:fs";
import { isatty } from "node:tty";

/**
 * Must be called at the start, while the parent and the terminal exist. Returns null if there is no trace of `nohup`,
 * and otherwise a function that tells whether to ignore a SIGHUP that has just arrived.
 */
export function detectNohup(): (() => boolean) | null {
  // bash and zsh put the path of the command that they run into `_`.
  if (/(^|\/)nohup$/.test(process.env._ ?? "") || parentIgnoresHangup()) return () => true;
  // `nohup` also takes the standard streams off the terminal. A plain redirection looks the same, so in this case a
  // SIGHUP is ignored only once the terminal has closed.
  const isRedirected = !isatty(0) && !isatty(1) && !isatty(2) && hasTerminal();
  return isRedirected ? () => !hasTerminal() : null;
}

/** This is true in a script that was started with `nohup`, or that has run `trap "" HUP`. */
function parentIgnoresHangup(): boolean {
  try {
    // SIGHUP is the lowest bit of the hexadecimal mask.
    return /^SigIgn:.*[13579bdf]$/m.test(readFileSync(`/proc/${process.ppid}/status`, "latin1"));
  } catch {
    return false;
  }
}

function hasTerminal(): boolean {
  try {
    closeSync(openSync("/dev/tty", constants.O_RDONLY | constants.O_NONBLOCK));
    return true;
  } catch {
    return false;
  }
}
