/** A logger for the main thread that writes the same lines of JSON as the workers' loggers. */

import { hostWallMs } from "../platform/timers.ts";
import type { Logger } from "../raft/ports/log.ts";
import { LOG_LEVELS, type LogLevel } from "./worker/protocol.ts";

export const toStderr = (line: string): void => void process.stderr.write(`${line}\n`);

/** Returns a logger that adds the fields of `base` to every line. */
export function jsonLog(base: object, level: LogLevel, write: (line: string) => void): Logger {
  const at = (name: "debug" | "info" | "warn" | "error") => {
    const number = 10 * (LOG_LEVELS.indexOf(name) + 1);
    return (values: object, msg: string): void => {
      if (LOG_LEVELS.indexOf(name) < LOG_LEVELS.indexOf(level)) return;
      const { err, ...rest }: { err?: unknown } = values;
      const errorFields = err instanceof Error ? { err: { message: err.message, stack: err.stack } } : {};
      write(JSON.stringify({ level: number, time: hostWallMs(), ...base, ...rest, ...errorFields, msg }));
    };
  };
  return { debug: at("debug"), info: at("info"), warn: at("warn"), error: at("error") };
}
