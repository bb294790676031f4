/**
 * A logger for the main thread that writes the same lines of JSON as pino does in the workers. It takes only pino's
 * serializer of errors, because pino itself cannot load in a program that esbuild has bundled to an ES module.
 */
import serializers from "pino-std-serializers";
import { reasonOf } from "../errors.ts";
import { hostWallMs } from "../platform/timers.ts";
import type { Logger } from "../raft/ports/log.ts";
import { LOG_LEVELS, type LogLevel } from "./worker/protocol.ts";

/** Returns a logger that adds the fields of `base` to every line. */
export function jsonLog(base: object, level: LogLevel, write: (line: string) => void): Logger {
  const at = (name: "debug" | "info" | "warn" | "error") => {
    const number = 10 * (LOG_LEVELS.indexOf(name) + 1);
    return (values: object, msg: string): void => {
      if (LOG_LEVELS.indexOf(name) < LOG_LEVELS.indexOf(level)) return;
      const fields = { level: number, time: hostWallMs(), ...base, ...values, msg };
      write(lineOf(fields));
    };
  };
  return { debug: at("debug"), info: at("info"), warn: at("warn"), error: at("error") };
}

function lineOf(fields: { readonly msg: string; readonly err?: Error }): string {
  const { err } = fields;
  try {
    return JSON.stringify({ ...fields, err: err && serializers.err(err) });
  } catch {
    // An error of the application may be frozen, or hold a cycle or a bigint.
    return JSON.stringify({ ...fields, err: { message: reasonOf(err), stack: err?.stack } });
  }
}

/** Returns a function that logs how many lines a `LogLimit` has dropped. */
export function droppedLinesWarning(write: (line: string) => void): (count: number) => void {
  const log = jsonLog({}, "warn", write);
  return (dropped) => log.warn({ dropped }, "log lines were dropped, because their reader was too slow");
}
