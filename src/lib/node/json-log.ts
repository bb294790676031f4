/**
 * A logger for the main thread that writes the same lines of JSON as pino does in the workers. It takes only pino's
 * serializer of errors, because pino itself cannot load in a program that esbuild has bundled to an ES module.
 */
import serializers from "pino-std-serializers";
import { isGraftError, isRecord } from "../errors.ts";
import { errorCopy, nodeErrorCopy } from "../platform/error-copy.ts";
import type { Logger } from "../platform/log.ts";
import { hostWallMs } from "../platform/timers.ts";
import { LOG_LEVELS, type LogLevel } from "./worker/protocol.ts";

/** Returns a logger that adds the fields of `base` to every line. */
export function jsonLog(base: object, level: LogLevel, write: (line: string) => void): Logger {
  const at = (name: "debug" | "info" | "warn" | "error") => {
    const number = 10 * (LOG_LEVELS.indexOf(name) + 1);
    return (values: { readonly err?: unknown }, msg: string): void => {
      if (LOG_LEVELS.indexOf(name) < LOG_LEVELS.indexOf(level)) return;
      const err = values.err === undefined ? undefined : serializeError(values.err);
      write(
        JSON.stringify({ level: number, time: hostWallMs(), ...base, ...withoutTakenKeys(values, base), err, msg }),
      );
    };
  };
  return { debug: at("debug"), info: at("info"), warn: at("warn"), error: at("error") };
}

/** Returns the options with which pino writes the same lines. */
export const pinoOptions = (base: object, level: LogLevel) => ({
  level,
  base,
  serializers: { err: serializeError },
  formatters: { log: (values: object) => withoutTakenKeys(values, base) },
});

/** The keys that a logger writes besides those of its `base`. */
const LINE_KEYS = ["level", "time", "msg"];

/**
 * Keeps the values of a line from repeating one of its own keys, such as `node`, which pino would write twice. Such a
 * value is left out if it equals that of `base`, and otherwise its key gets a leading underscore.
 */
function withoutTakenKeys(values: object, base: object): Record<string, unknown> {
  const own = new Map(Object.entries(base));
  const entries = Object.entries(values).filter(([key, value]) => own.get(key) !== value);
  return Object.fromEntries(
    entries.map(([key, value]) => [own.has(key) || LINE_KEYS.includes(key) ? `_${key}` : key, value]),
  );
}

/** Replaces pino's serializer of errors, which prints all their fields. */
export function serializeError(err: unknown): unknown {
  const copy = isGraftError(err) && isRecord(err.values) ? nodeErrorCopy(err) : errorCopy(err);
  return typeof copy === "string" ? copy : serializers.err(copy);
}

/** Returns a function that logs how many lines a `LogLimit` has dropped. */
export function droppedLinesWarning(write: (line: string) => void): (count: number) => void {
  const log = jsonLog({}, "warn", write);
  return (dropped) => log.warn({ dropped }, "log lines were dropped, because their reader was too slow");
}
