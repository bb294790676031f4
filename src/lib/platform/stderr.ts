/**
 * Writes to the standard error, which may be on a full disk or have lost its reader. Such a write is dropped, where
 * Node would end the program. No listener stays behind that would hide the failures of the program's own writes.
 */
import { setImmediate } from "./timers.ts";

export function writeToStderr(line: string): void {
  process.stderr.write(`${line}\n`, (error) => {
    if (error) ignoreComingError();
  });
}

/** Works like `process.emitWarning`, which prints in the next tick. */
export function emitWarning(...args: [warning: string | Error, options?: string | NodeJS.EmitWarningOptions]): void {
  process.emitWarning(...(args as Parameters<typeof process.emitWarning>));
  process.nextTick(() => {
    if (process.stderr.errored) ignoreComingError();
  });
}

const ignore = (): void => {};

/** A stream emits one error for all the writes that have failed together, later in the same turn of the event loop. */
function ignoreComingError(): void {
  const { stderr } = process;
  if (stderr.listeners("error").includes(ignore)) return;
  stderr.once("error", ignore);
  setImmediate(() => stderr.off("error", ignore));
}
