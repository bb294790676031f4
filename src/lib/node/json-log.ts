/**
 * A logger for the main thread that writes the same lines of JSON as pino does in the workers. It takes only pino's
 * serializer of errors, because pino itself cannot load in a program that esbuild has bundled to an ES module.
 */
import serializers, { type SerializedError } from "pino-std-serializers";
import { isGraftError, isInstanceOf, reasonOf, textPropertyOf } from "../errors.ts";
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

function lineOf(fields: { readonly msg: string; readonly err?: unknown }): string {
  const { err } = fields;
  if (!isInstanceOf(err, Error)) return JSON.stringify({ ...fields, err: typeof err === "string" ? err : undefined });
  try {
    return JSON.stringify({ ...fields, err: errorFields(serializers.err(err)) });
  } catch {
    return JSON.stringify({ ...fields, err: messageAndStack(err) });
  }
}

/** Replaces pino's serializer of errors in the workers, because that one can throw. */
export function serializeError(err: Error): object {
  try {
    return serializers.err(err);
  } catch {
    return messageAndStack(err);
  }
}

/**
 * Describes an error on which the serializer has failed. The serializer marks each error that it visits, and reads
 * each cause, but an error of the application may be frozen or unreadable.
 */
const messageAndStack = (err: Error): object => ({ message: reasonOf(err), stack: textPropertyOf(err, "stack") });

/** The other properties of an application's error may hold its secrets, or all the output of a child process. */
function errorFields(error: SerializedError): object {
  if (isGraftError(error.raw)) return error;
  const { type, message, stack, code, aggregateErrors } = error;
  return { type, message, stack, code, aggregateErrors: aggregateErrors?.map(errorFields) };
}

/** Returns a function that logs how many lines a `LogLimit` has dropped. */
export function droppedLinesWarning(write: (line: string) => void): (count: number) => void {
  const log = jsonLog({}, "warn", write);
  return (dropped) => log.warn({ dropped }, "log lines were dropped, because their reader was too slow");
}
