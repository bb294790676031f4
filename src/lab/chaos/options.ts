/** The options of `runChaos`. They are checked before a client connects or a fault begins. */

import { invalidOption, isRecord } from "../../lib/errors.ts";
import { numberIfNumeric } from "../../lib/given-value.ts";
import { parseDuration } from "../../lib/platform/timer-duration.ts";
import { checkOptionNames } from "../../lib/platform/unknown-options.ts";
import { CHAOS_LEVELS, type ChaosLevel } from "./plan.ts";
import type { TimelineEntry } from "./report.ts";

/** The options of `runChaos`. */
export interface ChaosOptions {
  readonly level: ChaosLevel;
  /** A non-negative number that determines the faults and the clients' calls. Default: random. */
  readonly seed?: number;
  /** How long faults are injected. Default: until `signal` is aborted, or one minute if there is no signal. */
  readonly durationMs?: number;
  /** Aborting the signal ends the faults immediately. The run then recovers and checks what it has recorded. */
  readonly signal?: AbortSignal;
  /**
   * The number of clients that read and write, from 0 to 1,000. Default: 8. As many again, but at most 4, use locks,
   * elections and watches.
   */
  readonly clients?: number;
  /** A file that receives one line of JSON for each client operation (`docs/reference/files.md`). Default: no file. */
  readonly historyFile?: string;
  readonly onTimeline?: (entry: TimelineEntry) => void;
}

const CLIENTS_MAX = 1000;

/**
 * Returns the options with numbers that were given as strings converted, and `durationMs` in ms if it
 * was a text such as "30s".
 * @throws GraftError INVALID_OPTION
 */
export function checkChaosOptions(options: ChaosOptions): ChaosOptions {
  if (!isRecord(options)) throw invalidOption("options", options, 'an object such as { level: "gentle" }');
  const { level, seed, durationMs, clients, signal, historyFile, onTimeline }: ChaosOptions = options;
  checkOptionNames("runChaos", options, [
    "level",
    "seed",
    "durationMs",
    "clients",
    "signal",
    "historyFile",
    "onTimeline",
  ]);
  if (!CHAOS_LEVELS.includes(level)) throw invalidOption("level", level, CHAOS_LEVELS.join(", "));
  if (signal !== undefined && !(signal instanceof AbortSignal)) throw invalidOption("signal", signal, "an AbortSignal");
  if (historyFile !== undefined && !isPath(historyFile)) throw invalidOption("historyFile", historyFile, "a path");
  if (isGiven(onTimeline) && typeof onTimeline !== "function")
    throw invalidOption("onTimeline", onTimeline, "a function");
  return {
    ...options,
    ...(isGiven(seed) ? { seed: checkedNumber("seed", seed, Number.isFinite, "a number") } : {}),
    ...(isGiven(clients) ? { clients: checkedNumber("clients", clients, isClientCount, `0 to ${CLIENTS_MAX}`) } : {}),
    ...(durationMs === undefined ? {} : { durationMs: checkedDuration(durationMs) }),
  };
}

const isGiven = (value: unknown): boolean => value !== undefined && value !== null;

const isClientCount = (count: number): boolean => Number.isInteger(count) && count >= 0 && count <= CLIENTS_MAX;

const isPath = (value: unknown): boolean =>
  value instanceof URL
    ? value.protocol === "file:"
    : (typeof value === "string" || Buffer.isBuffer(value)) && !value.includes("\0");

function checkedDuration(given: unknown): number {
  const value = numberIfNumeric(given);
  const ms = typeof value === "string" ? (parseDuration(value) ?? value) : value;
  return checkedNumber("durationMs", ms, (number) => !Number.isNaN(number), "ms, or a time such as 30s or 2m");
}

function checkedNumber(option: string, given: unknown, holds: (value: number) => boolean, allowed: string): number {
  const value = numberIfNumeric(given);
  if (typeof value !== "number" || !holds(value)) throw invalidOption(option, given, allowed);
  return value;
}
